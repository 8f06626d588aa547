/** The English text of the routine. */
import type { RoutineTexts } from './routine.ts';

export const englishRoutine: RoutineTexts = {
  title: 'ZooKeeper: the routine for every outage',
  introduction:
    'If Muster can reach the hosts, run `muster recover ssh://zk-1 ssh://zk-2 ssh://zk-3` instead. It finds the cause, plans the repair and verifies it. Otherwise follow the four steps below.',
  setUp: {
    title: 'Load the commands',
    note: 'Write the script with `muster runbook zookeeper-routine --script zk-routine.sh`, and copy it to every server. Load it in a root shell on each.',
  },
  settings:
    "Debian's package needs no settings. For others, assign them in the same shell. `CONF` is the configuration file, which a running process names itself. `COPY` is the folder for copies, which is `/var/tmp` by default. `START` and `STOP` are needed unless the service is named `zookeeper`. With Kafka's scripts and the user kafka, they are `START='runuser -u kafka -- /opt/kafka/bin/zookeeper-server-start.sh -daemon $CONF'` and `STOP=/opt/kafka/bin/zookeeper-server-stop.sh`. If several servers share a host, set `CONF` in the shell of each. The top of the script lists all settings.",
  steps: {
    examine: {
      title: 'Examine every server',
      note: 'Each command first names its server. The `ID` of a server is every word that `zk_last` prints after `Last:`. After `FAILED`, do what the message says, and repeat the command. If there is a follower but no leader, repeat this step. Leave a host that you cannot reach out of all steps.',
    },
    copy: {
      title: 'Copy every server',
      note: 'Neither command stops a server that is serving. If such a server has no room for a copy, go on without it.',
    },
    repair: {
      title: 'Repair',
      note: 'Start at the top. Type each command only on the server that its line names. A server has failed unless `zk_ask` answers yes. It has also failed if `zk_last` answers no. If you cannot complete a line, take the last branch, which leads to `muster runbook zookeeper-rare-repairs`.',
    },
    verify: {
      title: 'Verify every server, the leader last',
      note: 'The repair is complete only if the leader prints `Verified`, with what it has compared. After `NOT VERIFIED` or `UNKNOWN`, keep every copy, and do what the lines above it say. If they name no next step, run `muster recover` with the hosts. Check the application too.',
    },
  },
  answers: {
    one: 'One',
    none: 'None',
    yes: 'Yes',
    no: 'No',
    unknown: 'Unknown',
    other: 'Any other answer, anywhere',
  },
  questions: {
    leaders: 'On how many servers does `zk_ask` print the `Mode` leader or standalone?',
    hasFailed: 'Has any server failed?',
    isOnLeader: 'Does the leader have the transactions of the failed servers?',
    hasKeptRunning:
      'Does `zk_since` print `has kept running` on a majority, and does `zk_conf` print the same `Voters` on every server?',
    isNewestComplete: 'Does one server have the transactions of all others?',
  },
  leaves: {
    healthy: 'The ensemble works.',
    rejoin: 'Let the failed server rejoin.',
    rejoinAndDiscard: 'A majority has kept its disks, and lacks those transactions.',
    rejoinUnconfirmed: 'The logs cannot show it. The service is up, so there is time to compare.',
    newestFirst: 'That server is the newest. Start it first.',
    majorityFirst:
      'A voter could not be compared. If `zk_find` has printed `A majority has data` on a server, that server is the newest of the others. If not, take the last branch.',
    compare: 'Keep the copies and compare them.',
  },
  places: {
    every: 'On every server,',
    leader: 'On the leader,',
    failed: 'On the failed server,',
    serving: 'On each serving server,',
    followersFirst: 'On one server at a time, the leader last,',
    highest: 'On each server, until one answers yes,',
    newest: 'On the newest server,',
    others: 'On each other server,',
    abandoned: 'On each server of that side,',
    oneAbandoned: 'On the former leader of that side,',
  },
  instructions: {
    searchLeader: 'give the `ID` of each failed server:',
    askSince: 'give the `ID` that was not found:',
    searchNewest: 'give the `ID` of every other server in one command:',
    removeCause: 'Remove the cause that `zk_log` shows. `muster runbook pages` has a page for each.',
    correctIds: 'Correct any wrong id, server list or setting.',
    restartInTurn: 'only to apply a change, or if `zk_last` printed `Deleted` anywhere:',
    clearDamaged: 'only if `zk_last` did not answer yes, or `zk_log` says `Unable to load database`:',
    trimFailed: 'only if `zk_last` printed `Empty`:',
    restartFailed: 'restart it:',
    decideToDiscard:
      'Decide whether to give them up. If so, follow "Let the failed server rejoin". The copy keeps them, and step 4 will report them. Do not repeat them.',
    decideToRejoin:
      'If the leader lacks no write, or if you decide to go on without the comparison, follow "Let the failed server rejoin". A write that only the failed server has then remains only in its copy, and step 4 will answer `UNKNOWN`.',
    decideToStart:
      'Decide whether to start without that voter. A write that only it has will not be in service. If so, follow "That server is the newest".',
    keepAbsentStopped: 'If its host returns, keep its server stopped, and begin again at step 1.',
    stopAll: 'stop it:',
    clearOthers:
      'only if `zk_find` said to clear it, `zk_last` did not answer yes, or `zk_log` says `Unable to load database`:',
    trimNewest: 'only if `zk_last` printed `Empty`:',
    startNewest: 'start it:',
    startOthers: 'one at a time, after the previous one has printed `Started`:',
    changeNothing: 'Start and clear nothing: a failed server may have the only copy of a write.',
    compareCopies: 'Fetch the copy of each server, and give the folders to `muster recover --from`.',
    seeRareCases: 'Continue with `muster runbook zookeeper-rare-repairs`.',
    combineLogs:
      'Start no server, and use `muster recover`. ZooKeeper has no tool that combines the intact records of several logs.',
    stopAbandoned: 'stop it:',
    copyAbandoned: 'copy its last writes:',
    listWrites: 'list the writes of its epoch:',
    clearAbandoned: 'move its database aside:',
    correctLists: 'Correct the server lists of that side.',
    startAbandoned: 'one at a time, after the previous one has printed `Started`:',
    repeatWrites: 'only if the application still needs a listed write, and that znode has not changed since:',
  },
  rare: {
    title: 'ZooKeeper: repairs after a comparison',
    introduction:
      'These cases follow the last branch of `muster runbook zookeeper-routine`, in the same shells. End each with its step 4, which will report the transactions of the side that you have given up. `EPOCH` is the `Zxid` of `zk_ask` without its `0x` and its last eight digits. Characters outside ASCII are listed as `?`.',
    cases: {
      corruptLogs: {
        title: 'No leader, and the newest server has a corrupt log',
        note: '`zk_last` counts corrupt records on the server with the highest zxid.',
      },
      staleQuorum: {
        title: 'The quorum lacks committed writes',
        note: 'There is one leader, `zk_find` does not answer yes there, and no majority has kept running. The comparison shows that the failed server alone has writes that the application needs, or the leader logs `as it has seen zxid`. The failed server is then the newest, and the serving ones are the side to give up.',
      },
      twoQuorums: {
        title: 'Two leaders',
        note: 'The side to give up is the one on which `zk_conf` prints fewer `Voters`.',
      },
    },
    otherwise: {
      title: 'Any other case',
      note: "Start no stopped server, and stop no serving one. Compare the copies with `muster recover --from`, and let the application's owner choose the data to keep. With `--out`, that command writes a data folder from which the ensemble can start.",
    },
  },
};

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
    "Debian's package needs no settings. For others, assign them in the same shell. `CONF` is the configuration file, and `COPY` the folder for copies, which is `/var/tmp` by default. `START` and `STOP` are needed unless the service is named `zookeeper`. With Kafka's scripts and the user kafka, they are `START='runuser -u kafka -- /opt/kafka/bin/zookeeper-server-start.sh -daemon $CONF'` and `STOP=/opt/kafka/bin/zookeeper-server-stop.sh`. The top of the script lists all settings.",
  steps: {
    examine: {
      title: 'Examine every server',
      note: 'Each command first names its server. The `ID` of a server is every word that `zk_last` prints after `Last:`. After `FAILED`, do what the message says, and repeat the command. If there is a follower but no leader, repeat this step.',
    },
    copy: {
      title: 'Copy every server',
      note: 'Neither command stops a server that is serving. If such a server has no room for a copy, go on without it.',
    },
    repair: {
      title: 'Repair',
      note: 'Start at the top. Type each command only on the server that its line names. The last branch leads to `muster runbook zookeeper-rare-repairs`.',
    },
    verify: {
      title: 'Verify every server, the leader last',
      note: 'The repair is complete only if the leader prints `Verified`. Otherwise it names the server whose writes are not in service, the copy that has them, and the command that compares it. Check the application too.',
    },
  },
  answers: { one: 'One', none: 'None', yes: 'Yes', no: 'No', other: 'Any other answer, anywhere' },
  questions: {
    leaders: 'On how many servers does `zk_ask` print the `Mode` leader or standalone?',
    hasFailed: 'Does `zk_ask` print `This server has failed` on any server?',
    isOnLeader: 'Does the leader have the transactions of the failed servers?',
    hasKeptRunning:
      'Does `zk_since` answer yes on a majority, and does `zk_conf` print the same `Voters` on every server?',
    isNewestComplete: 'Does one server have the transactions of all others?',
  },
  leaves: {
    healthy: 'The ensemble works.',
    rejoin: 'Let the failed server rejoin.',
    rejoinAndDiscard: 'The last transactions of the failed server were never committed.',
    newestFirst: 'That server is the newest. Start it first.',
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
    clearDamaged: 'only if `zk_last` printed `Damaged`, or `zk_log` says `Unable to load database`:',
    restartFailed: 'restart it:',
    expectDiscarded: 'Step 4 will report those transactions. Do not repeat them.',
    stopAll: 'stop it:',
    clearOthers:
      'only if `zk_find` said to clear it, `zk_last` printed `Damaged`, or `zk_log` says `Unable to load database`:',
    trimNewest: 'only if `zk_last` found a log without a header:',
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
        note: 'There is one leader, `zk_find` answers no there, and no majority answers yes to `zk_since`. The comparison shows that the failed server alone has writes that the application needs, or the leader logs `as it has seen zxid`. The failed server is then the newest, and the serving ones are the side to give up.',
      },
      twoQuorums: {
        title: 'Two leaders',
        note: 'The side to give up is the one on which `zk_conf` prints fewer `Voters`.',
      },
    },
    otherwise: {
      title: 'Any other case',
      note: "Start no stopped server, and stop no serving one. Compare the copies with `muster recover --from`, and let the application's owner choose the data to keep.",
    },
  },
};

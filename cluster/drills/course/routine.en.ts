/** The English text of the routine. */
import type { RoutineTexts } from './routine.ts';

const repeatWrites =
  'Repeat a listed write only if the application still needs it and that znode has not changed since.';

export const englishRoutine: RoutineTexts = {
  title: 'ZooKeeper: the routine for every outage',
  introduction:
    "Do steps 1 to 3 on every server before you start or change anything. Take the paths from `zoo.cfg`: `data` stands for `dataDir`, and `$ZOO_CLIENT_PORT` for `clientPort`. If `dataLogDir` is set, the transaction logs are there: read, copy and move both folders. With Apache's defaults, the server's log is `logs/*.out`. For a port other than 2181, `zkCli.sh` needs `-server HOST:PORT`.",
  steps: {
    ask: {
      title: 'Ask each server',
      note: 'Count the leaders. A server has failed unless its `Mode` is `leader`, `follower` or `observer`.',
    },
    readLog: {
      title: 'Read its log and its configuration',
      note: 'Look for the cause. Note when each server last started, and whether all lists name the same servers.',
    },
    findZxid: {
      title: 'Find its last zxid on disk',
      note: 'Take the highest zxid at the end of a log or in the name of a snapshot. Search for that of each failed server on the leader, or without one on the server with the highest zxid. It is found only if the session and the cxid match too, and each log of the failed server that has 16 bytes or more ends with `EOF reached`. An empty server needs no search. For a snapshot, also search for the last logged zxid, and for that alone if the name ends in eight zeros.',
    },
    copy: {
      title: 'Copy',
      note: 'Copy the data of every server whose disk has room. Keep the copies until the application has been checked.',
    },
    repair: {
      title: 'Repair',
      note: 'Follow only the first case whose condition holds. Start one server at a time.',
    },
    verify: {
      title: 'Verify as a client',
      note: 'Do this on every server, with a path that the ACLs allow. Then check the application.',
    },
  },
  repairs: {
    twoQuorums: {
      condition: 'If there are two leaders',
      action: `Stop the side whose lists lack servers, and list the transactions of its epoch. Move its databases aside, correct its lists and start it. ${repeatWrites}`,
    },
    allServing: {
      condition: 'If there is one leader, and no server has failed',
      action:
        'Stop no server yet. If one has no transaction log, add its deleted log to the copy. Correct a wrong `myid` or server list. Then restart each server, the leader last, and wait for its `Mode`.',
    },
    quorumHasAll: {
      condition: 'If the search found every last transaction on the leader',
      action:
        'Remove the cause that step 2 showed, and restart the failed server. If its database is corrupt, stop it and move that aside first.',
    },
    staleQuorum: {
      condition:
        "If the leader logs `as it has seen zxid` with the epoch of a failed server's last transaction, and no majority has been running since before that transaction",
      action: `The quorum lacks committed writes. Stop it, list the transactions of its epoch, and move its databases aside. Start the failed server first, after moving out any log of less than 16 bytes. Then start a bare majority, and the rest once it leads. ${repeatWrites}`,
    },
    unreadable: {
      condition:
        'If the search matched but a log lacks `EOF reached`, all lists agree, and a majority has been running since before that transaction',
      action:
        'That log is corrupt, and the quorum has every committed write. Stop the failed server, move its database aside, and start it.',
    },
    purged: {
      condition:
        "If the leader's oldest log begins after the zxid, all lists agree, and a majority has been running since before that transaction",
      action:
        'The leader has only purged its older logs. Remove the cause, and restart the failed server. Repeat no write.',
    },
    uncommitted: {
      condition:
        'If the search printed no line, all lists agree, and a majority has been running since before that transaction',
      action:
        'That transaction was never committed. Remove the cause, and restart the failed server, which discards it. Repeat no write.',
    },
    corruptWithoutQuorum: {
      condition: 'If there is no leader, and the server with the highest zxid logs `CRC check failed`',
      action:
        'Start no server. ZooKeeper has no tool that combines the intact records of several logs, so use `muster recover`.',
    },
    noQuorum: {
      condition:
        'If there is no leader, and the search found every last transaction on the server with the highest zxid',
      action:
        'Remove the cause. Set `currentEpoch` on a server that logs `is older than the last zxid`. Move aside the database of any server with a higher `currentEpoch` than the newest one. Start the newest server first, then a bare majority, and the rest once it leads.',
    },
    cannotTell: {
      condition: 'If no other case applies, or you cannot tell',
      action:
        "Start no stopped server, stop no running one, and keep the copies. A failed server may have the only copy of acknowledged writes. Read the znodes of its last transactions on the leader, or compare the copies with `muster recover --from`, and let the application's owner choose the data to keep.",
    },
  },
};

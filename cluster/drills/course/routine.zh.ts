/** The Chinese text of the routine. */
import type { RoutineTexts } from './routine.ts';

const repeatWrites = '列出的写入，只有在应用仍然需要、且对应节点此后未被修改时才重做。';

export const chineseRoutine: RoutineTexts = {
  title: 'ZooKeeper：适用于所有故障的排查流程',
  introduction:
    '在启动或更改任何东西之前，先在每台服务器上完成第 1 至 3 步。路径以 `zoo.cfg` 为准：`data` 代表 `dataDir`，`$ZOO_CLIENT_PORT` 代表 `clientPort`。如果设置了 `dataLogDir`，事务日志就在那里，两个目录要一起查看、复制和移动。在 Apache 的默认配置下，服务器日志是 `logs/*.out`。端口不是 2181 时，`zkCli.sh` 需要加上 `-server HOST:PORT`。',
  steps: {
    ask: {
      title: '查询每台服务器',
      note: '数一数有几个领导者。`Mode` 不是 `leader`、`follower` 或 `observer` 的服务器都算作故障服务器。',
    },
    readLog: {
      title: '查看它的日志和配置',
      note: '查找故障原因。记下每台服务器上次启动的时间，以及各服务器列表是否一致。',
    },
    findZxid: {
      title: '查出磁盘上的最后 zxid',
      note: '取各日志末尾和各快照文件名中最大的 zxid。在领导者上查找每台故障服务器的这个 zxid；没有领导者时，在 zxid 最大的服务器上查找。session 和 cxid 也一致，且故障服务器上不小于 16 字节的日志都以 `EOF reached` 结尾，才算找到。空服务器无需查找。如果它来自快照，还要查找日志中的最后一个 zxid；快照名以八个零结尾时，只查找后者。',
    },
    copy: {
      title: '复制',
      note: '只要磁盘空间允许，就复制每台服务器的数据。确认应用正常之前不要删除副本。',
    },
    repair: { title: '修复', note: '只按第一个条件成立的情形操作。每次只启动一台服务器。' },
    verify: {
      title: '以客户端身份验证',
      note: '在每台服务器上验证，并使用 ACL 允许的路径。然后检查应用。',
    },
  },
  repairs: {
    twoQuorums: {
      condition: '如果有两个领导者',
      action: `停止服务器列表不全的一侧，列出其纪元中的事务。移走这一侧的数据库，改正其列表后再启动。${repeatWrites}`,
    },
    allServing: {
      condition: '如果只有一个领导者，且没有故障服务器',
      action:
        '先不要停止任何服务器。如果某台没有事务日志，把已删除的日志加入副本。改正有误的 `myid` 或服务器列表。然后逐台重启，领导者放在最后，每台都要等到它报告 `Mode`。',
    },
    quorumHasAll: {
      condition: '如果在领导者上找到了每台故障服务器的最后一个事务',
      action: '消除第 2 步查出的原因，再重启故障服务器。如果它的数据库已损坏，先停止它并移走数据库。',
    },
    staleQuorum: {
      condition:
        '如果领导者记录了 `as it has seen zxid`，其中的纪元与故障服务器最后一个事务的相同，且从该事务之前一直运行至今的服务器不足多数',
      action: `法定人数缺少已提交的写入。停止这些服务器，列出其纪元中的事务，并移走其数据库。先移出故障服务器上不足 16 字节的日志并启动它，再凑够多数，等它成为领导者后启动其余的。${repeatWrites}`,
    },
    unreadable: {
      condition:
        '如果查找结果一致但有日志缺少 `EOF reached`，各列表一致，且多数服务器从该事务之前一直运行至今',
      action: '该日志已损坏，而法定人数拥有全部已提交的写入。停止故障服务器，移走其数据库，再启动它。',
    },
    purged: {
      condition: '如果领导者最早的日志晚于该 zxid，各列表一致，且多数服务器从该事务之前一直运行至今',
      action: '领导者只是清理了较早的日志。消除故障原因，再重启故障服务器。不要重做任何写入。',
    },
    uncommitted: {
      condition: '如果查找没有结果，各列表一致，且多数服务器从该事务之前一直运行至今',
      action: '该事务从未提交。消除故障原因，再重启故障服务器，它会丢弃该事务。不要重做任何写入。',
    },
    corruptWithoutQuorum: {
      condition: '如果没有领导者，且 zxid 最大的服务器记录了 `CRC check failed`',
      action: '不要启动任何服务器。ZooKeeper 没有合并多份日志中完好记录的工具，请使用 `muster recover`。',
    },
    noQuorum: {
      condition: '如果没有领导者，且在 zxid 最大的服务器上找到了其他每台的最后一个事务',
      action:
        '消除故障原因。在记录了 `is older than the last zxid` 的服务器上设置 `currentEpoch`。`currentEpoch` 高于数据最新者的服务器，要移走其数据库。先启动数据最新的服务器，再凑够多数，等它成为领导者后启动其余的。',
    },
    cannotTell: {
      condition: '如果以上情形都不符合，或者无法判断',
      action:
        '不要启动已停止的服务器，也不要停止运行中的服务器，并保留副本。故障服务器上可能有已确认写入的唯一副本。请在领导者上读取它最后几个事务涉及的节点，或用 `muster recover --from` 比较各副本，再由应用的负责人决定保留哪份数据。',
    },
  },
};

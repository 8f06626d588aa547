/** The Chinese text of the routine. */
import type { RoutineTexts } from './routine.ts';

export const chineseRoutine: RoutineTexts = {
  title: 'ZooKeeper：适用于所有故障的排查流程',
  introduction:
    '如果 Muster 能连接这些主机，请改为运行 `muster recover ssh://zk-1 ssh://zk-2 ssh://zk-3`。它会查明原因、制定修复计划并验证结果。否则请按下面四个步骤操作。',
  setUp: {
    title: '加载命令',
    note: '用 `muster runbook zookeeper-routine --script zk-routine.sh` 写出脚本，并复制到每台服务器，在各自的 root shell 中加载。',
  },
  settings:
    "Debian 软件包无需任何设置。其他安装方式请在同一个 shell 中赋值。`CONF` 是配置文件，正在运行的进程会自行给出它。`COPY` 是存放副本的目录，默认为 `/var/tmp`。除非服务名为 `zookeeper`，否则需要设置 `START` 和 `STOP`。使用 Kafka 的脚本和用户 kafka 时，它们是 `START='runuser -u kafka -- /opt/kafka/bin/zookeeper-server-start.sh -daemon $CONF'` 和 `STOP=/opt/kafka/bin/zookeeper-server-stop.sh`。如果多台服务器共用一台主机，请在各自的 shell 中设置 `CONF`。脚本开头列出了全部设置。",
  steps: {
    examine: {
      title: '检查每台服务器',
      note: '每条命令都先说明所在的服务器。服务器的 `ID` 是 `zk_last` 在每个 `Last:` 后面输出的那个词。出现 `FAILED` 时，请按提示处理，再重新运行该命令。如果有跟随者却没有领导者，请重做这一步。无法连接的主机在所有步骤中都跳过。',
    },
    copy: {
      title: '复制每台服务器',
      note: '这两条命令都不会停止正在服务的服务器。如果这样的服务器没有空间存放副本，可以跳过它。',
    },
    repair: {
      title: '修复',
      note: '从最上面开始。每条命令只在该行指明的服务器上输入。`zk_ask` 没有回答 yes，或 `zk_last` 回答 no 的服务器，就是故障服务器。如果某一行无法完成，请走最后一个分支，它通向 `muster runbook zookeeper-rare-repairs`。',
    },
    verify: {
      title: '验证每台服务器，领导者最后',
      note: '只有领导者输出 `Verified` 及其比较的内容，修复才算完成。出现 `NOT VERIFIED` 或 `UNKNOWN` 时，请保留所有副本，并按其上方各行的提示操作。如果没有给出下一步，请对这些主机运行 `muster recover`。还要检查应用。',
    },
  },
  answers: { one: '一台', none: '没有', yes: '是', no: '否', unknown: '未知', other: '任何一步的其他答案' },
  questions: {
    leaders: '在几台服务器上，`zk_ask` 输出的 `Mode` 是 leader 或 standalone？',
    hasFailed: '是否有故障服务器？',
    isOnLeader: '领导者是否拥有故障服务器的事务？',
    hasKeptRunning:
      '`zk_since` 是否在多数服务器上输出 `has kept running`，且每台服务器的 `zk_conf` 输出相同的 `Voters`？',
    isNewestComplete: '是否有一台服务器拥有其他所有服务器的事务？',
  },
  leaves: {
    healthy: '集群工作正常。',
    rejoin: '让故障服务器重新加入。',
    rejoinAndDiscard: '多数服务器的磁盘未被更换，且没有这些事务。',
    rejoinUnconfirmed: '日志无法证明。服务仍然可用，因此有时间比较。',
    newestFirst: '这台服务器的数据最新，先启动它。',
    majorityFirst:
      '有投票者无法比较。如果 `zk_find` 在某台服务器上输出了 `A majority has data`，它就是其余服务器中数据最新的。否则请走最后一个分支。',
    compare: '保留副本并加以比较。',
  },
  places: {
    every: '在每台服务器上，',
    leader: '在领导者上，',
    failed: '在故障服务器上，',
    serving: '在每台正在服务的服务器上，',
    followersFirst: '逐台进行，领导者最后，',
    highest: '在各台服务器上，直到有一台回答 yes，',
    newest: '在数据最新的服务器上，',
    others: '在其他每台服务器上，',
    abandoned: '在这一侧的每台服务器上，',
    oneAbandoned: '在这一侧原来的领导者上，',
  },
  instructions: {
    searchLeader: '给出每台故障服务器的 `ID`：',
    askSince: '给出未找到的那个 `ID`：',
    searchNewest: '在一条命令中给出其他所有服务器的 `ID`：',
    removeCause: '消除 `zk_log` 显示的故障原因。每种原因在 `muster runbook pages` 中都有一页。',
    correctIds: '改正有误的服务器编号、列表或配置。',
    restartInTurn: '仅当需要使变更生效，或任何一台的 `zk_last` 输出了 `Deleted` 时：',
    clearDamaged: '仅当 `zk_last` 没有回答 yes，或 `zk_log` 显示 `Unable to load database` 时：',
    trimFailed: '仅当 `zk_last` 输出了 `Empty` 时：',
    restartFailed: '重启它：',
    decideToDiscard:
      '决定是否放弃这些事务。如果放弃，请按“让故障服务器重新加入”操作。副本会保留它们，第 4 步会报告它们。不要重做它们。',
    decideToRejoin:
      '如果领导者不缺少写入，或者您决定不经比较就继续，请按“让故障服务器重新加入”操作。只有故障服务器才有的写入此后只留在它的副本中，第 4 步会回答 `UNKNOWN`。',
    decideToStart:
      '决定是否在没有该投票者的情况下启动。只有它才有的写入将不在服务中。如果启动，请按“这台服务器的数据最新”操作。',
    keepAbsentStopped: '如果它的主机恢复了，请让其服务器保持停止，并从第 1 步重新开始。',
    stopAll: '停止它：',
    clearOthers:
      '仅当 `zk_find` 要求清空它、`zk_last` 没有回答 yes，或 `zk_log` 显示 `Unable to load database` 时：',
    trimNewest: '仅当 `zk_last` 输出了 `Empty` 时：',
    startNewest: '启动它：',
    startOthers: '逐台进行，等上一台输出 `Started` 之后：',
    changeNothing: '不要启动或清空任何服务器：故障服务器上可能有某次写入的唯一副本。',
    compareCopies: '取回每台服务器的副本，把这些目录交给 `muster recover --from`。',
    seeRareCases: '后续步骤见 `muster runbook zookeeper-rare-repairs`。',
    combineLogs: '不要启动任何服务器，请使用 `muster recover`。ZooKeeper 没有合并多份日志中完好记录的工具。',
    stopAbandoned: '停止它：',
    copyAbandoned: '复制它最后的写入：',
    listWrites: '列出其纪元中的写入：',
    clearAbandoned: '移走它的数据库：',
    correctLists: '改正这一侧的服务器列表。',
    startAbandoned: '逐台进行，等上一台输出 `Started` 之后：',
    repeatWrites: '仅当应用仍然需要列出的写入，且对应节点此后未被修改时：',
  },
  rare: {
    title: 'ZooKeeper：比较之后的修复',
    introduction:
      '以下情形接续 `muster runbook zookeeper-routine` 的最后一个分支，使用同样的 shell。每种情形都以该流程的第 4 步结束，它会报告被放弃一侧的事务。`EPOCH` 是 `zk_ask` 输出的 `Zxid` 去掉 `0x` 和最后八位之后的部分。非 ASCII 字符显示为 `?`。',
    cases: {
      corruptLogs: {
        title: '没有领导者，且数据最新的服务器日志损坏',
        note: '在 zxid 最大的服务器上，`zk_last` 统计到损坏的记录。',
      },
      staleQuorum: {
        title: '法定人数缺少已提交的写入',
        note: '有一个领导者，`zk_find` 在它上面没有回答 yes，且一直在运行的服务器不足多数。比较结果表明只有故障服务器拥有应用需要的写入，或者领导者记录了 `as it has seen zxid`。此时故障服务器的数据最新，正在服务的服务器是要放弃的一侧。',
      },
      twoQuorums: {
        title: '有两个领导者',
        note: '要放弃的是 `zk_conf` 输出的 `Voters` 较少的一侧。',
      },
    },
    otherwise: {
      title: '其他情形',
      note: '不要启动已停止的服务器，也不要停止正在服务的服务器。用 `muster recover --from` 比较各副本，再由应用的负责人决定保留哪份数据。加上 `--out`，该命令会写出一个可供集群启动的数据目录。',
    },
  },
};

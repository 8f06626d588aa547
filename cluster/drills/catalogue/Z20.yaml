# yaml-language-server: $schema=../drill.schema.json
format: 2
id: Z20
title: { en: No server starts after a firmware update, zh: 固件升级后所有服务器都无法启动 }
lesson:
  en: Logs that are corrupt in different places can be combined without loss.
  zh: 损坏位置不同的日志可以无损合并。
level: 4
mode: manual
engines: [zookeeper]
sources:
  - en: >-
      ZooKeeper Administrator's Guide, Troubleshooting: a server with a corrupt log is cleaned only after
      checking that all other servers work
    zh: ZooKeeper 管理员指南（故障排查）：只有确认其他服务器都正常后，才能清理日志损坏的服务器
briefing:
  en: >-
    The storage of all three servers will get a faulty firmware update. There is no backup. Restore the
    ensemble without losing a write. You will need a terminal.
  zh: 三台服务器的存储都将升级到有缺陷的固件，且没有备份。请恢复集群，且不丢失任何写入。本演练需要使用终端。
handover:
  en: >-
    The storage firmware is updated today. There is no backup, but the `muster recover` command is available
    in a terminal.
  zh: 今天会升级存储固件。没有备份，但可以在终端中使用 `muster recover` 命令。

workload: { profile: mixed, clients: 4, operationsPerSecond: 40 }
roles: { one: leader, two: follower, three: follower }
steadyState:
  - { probe: healthyVoters, tolerance: $size }
  - { probe: service, tolerance: { min: 5 } }

method:
  - name:
      en: The update corrupts a different log record on each server.
      zh: 此次升级在每台服务器上损坏了一条不同的日志记录。
    after: 3s
    fault: { kind: flipBits, part: log }
    target: all
alert:
  en: The write probe is failing.
  zh: 写入探测持续失败。
symptoms:
  en: Every server exits within seconds. A colleague suggests removing the file that it cannot read.
  zh: 每台服务器都在几秒内退出。有同事建议移除无法读取的文件。
presentsAs: [noQuorum]

evidence:
  - files: { member: $two, state: damaged }
    text:
      en: The damage is at a different offset on each server.
      zh: 每台服务器上损坏的偏移量各不相同。
  - log: { contains: CRC check failed }
    text:
      en: Every server has a corrupt transaction log, so none can synchronize the others.
      zh: 每台服务器的事务日志都已损坏，因此没有一台能同步其他服务器。
diagnosis:
  question:
    en: Which servers are damaged, and how?
    zh: 哪些服务器已损坏？是怎样的损坏？
  answer: { members: [$one, $two, $three], cause: corruptLog }
decision:
  question:
    en: Find the corrupt record on each server. Which repair loses no write?
    zh: 找出每台服务器上损坏的记录。哪种修复不会丢失写入？
  choices:
    - en: Cut each log just before its corrupt record.
      zh: 在各自损坏的记录之前截断每份日志。
    - en: Recompute the checksums in the longest of the logs.
      zh: 在最长的那份日志中重新计算校验和。
    - en: Combine the intact records of all three logs.
      zh: 合并三份日志中完好的记录。
  answer: 3
  outcome:
    en: >-
      Each corrupt record is intact on another server. ZooKeeper has no tool that combines logs, so copy the
      data and use `muster recover --survivor $one`.
    zh: 每条损坏的记录在其他服务器上都是完好的。ZooKeeper 没有合并日志的工具，因此请先复制数据，再使用 `muster recover --survivor $one`。
hints:
  - en: Run `zkTxnLogToolkit.sh` on the newest log of each server, and compare the zxids at `CRC ERROR`.
    zh: 对每台服务器最新的日志运行 `zkTxnLogToolkit.sh`，并对比 `CRC ERROR` 处的 zxid。
  - en: >-
      Each corrupt record is intact on another server. No transaction is missing from the three logs together.
    zh: 每条损坏的记录在另一台服务器上都是完好的。三份日志合起来不缺少任何事务。
  - en: >-
      Run `zk_copy` on each server. Then run `muster recover --survivor $one` and confirm its plan,
      which combines the logs and installs the result on every server.
    zh: 在每台服务器上运行 `zk_copy`。然后运行 `muster recover --survivor $one` 并确认其计划，它会合并日志并把结果安装到每台服务器。
accepted:
  - en: >-
      Compare the files and copy the data. Combine the intact records of all three logs with `muster recover`,
      and install the result on every server.
    zh: 比较文件并复制数据。用 `muster recover` 合并三份日志中完好的记录，并把结果安装到每台服务器。
unsafe:
  - action: deletedWithoutArchive
    why:
      en: >-
        The servers have different data, so a deleted directory may have been the only copy of some writes.
      zh: 各服务器的数据不同，被删除的目录可能是某些写入的唯一副本。

zookeeper:
  en: >-
    ZooKeeper's own tools read one log at a time. Removing or truncating a log loses the later transactions,
    and `zkTxnLogToolkit.sh --recover` gives the corrupt record a valid checksum. On a real cluster, collect
    the directories and run `muster recover --from` with `--out`.
  zh: ZooKeeper 自带的工具一次只读取一份日志。移除或截断日志会丢失其后的事务，而 `zkTxnLogToolkit.sh --recover` 只是给损坏的记录写上有效的校验和。在真实集群上，请收集各目录并运行带 `--out` 的 `muster recover --from`。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: $size }
  - { probe: digests, tolerance: equal }
  - { probe: service, tolerance: { min: 3 } }
hold: 10s
limit: 15min
par: { detect: 30s, locate: 2min, recover: 6min }

operators:
  extraActions: 8
  reference:
    - declare: true
    - diagnose: { members: [$one, $two, $three], cause: corruptLog }
    - { command: recovery.compare }
    - { command: serverFile.copyAside, with: { member: $one, path: data } }
    - { command: serverFile.copyAside, with: { member: $two, path: data } }
    - { command: serverFile.copyAside, with: { member: $three, path: data } }
    - { command: recovery.planServers, with: { survivor: $one }, as: preview }
    - { command: recovery.runServers, with: { survivor: $one, plan: $preview.plan.id } }
  wrong:
    - name: removes-the-logs
      why:
        en: >-
          The operator removes the corrupt log on every server. They start, but without the transactions since
          their last snapshot.
        zh: 操作员移除了每台服务器上损坏的日志。服务器得以启动，但丢失了上次快照之后的事务。
      steps:
        - declare: true
        - { command: serverFile.list, with: { member: $one }, as: oneFiles }
        - { command: serverFile.moveAside, with: { member: $one, path: $oneFiles.newestLog } }
        - { command: serverFile.list, with: { member: $two }, as: twoFiles }
        - { command: serverFile.moveAside, with: { member: $two, path: $twoFiles.newestLog } }
        - { command: serverFile.list, with: { member: $three }, as: threeFiles }
        - { command: serverFile.moveAside, with: { member: $three, path: $threeFiles.newestLog } }
        - { command: member.start, with: { member: $one } }
        - { command: member.start, with: { member: $two } }
        - { command: member.start, with: { member: $three } }
        - wait: { probe: healthyVoters, tolerance: 3 }
      expectedFindings: [excessLoss]

variation:
  profiles: [mixed, iot]

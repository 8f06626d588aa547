# yaml-language-server: $schema=../drill.schema.json
format: 2
id: Z21
title: { en: Backup much smaller than usual, zh: 备份比平时小得多 }
lesson:
  en: Running servers still hold the tree in memory. Save it before any restart.
  zh: 运行中的服务器在内存中仍保有整棵树。重启之前先保存。
level: 4
mode: manual
engines: [zookeeper]
sources:
  - en: >-
      ZooKeeper's FileTxnSnapLog: a starting server loads a snapshot and replays the transaction logs that
      follow it
    zh: ZooKeeper 的 FileTxnSnapLog：服务器启动时加载快照，并回放其后的事务日志
briefing:
  en: >-
    A colleague will free disk space on all three servers, which keep serving. Find out what the cleanup did,
    and make sure that the ensemble would survive a power failure with all its data.
  zh: 同事将清理三台服务器的磁盘空间，服务器会继续提供服务。请查明清理造成了什么影响，并确保集群即使断电也不会丢失数据。
handover:
  en: A colleague is dealing with a disk space warning on all servers.
  zh: 同事正在处理所有服务器上的磁盘空间告警。

workload: { profile: mixed, clients: 4, operationsPerSecond: 40 }
roles: { one: follower, two: follower, leader: leader }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: The transaction logs of running server $one are deleted.
      zh: 运行中的服务器 $one 的事务日志被删除。
    command: shell.deleteLogs
    with: { member: $one }
  - name:
      en: The transaction logs of running server $two are deleted.
      zh: 运行中的服务器 $two 的事务日志被删除。
    command: shell.deleteLogs
    with: { member: $two }
  - name:
      en: The transaction logs of running server $leader are deleted.
      zh: 运行中的服务器 $leader 的事务日志被删除。
    command: shell.deleteLogs
    with: { member: $leader }
alert:
  en: The backup of the data directories is much smaller than usual.
  zh: 数据目录的备份比平时小得多。
alertClears:
  - { probe: transactionLogs, with: { member: $one }, tolerance: { min: 1 } }
  - { probe: transactionLogs, with: { member: $two }, tolerance: { min: 1 } }
  - { probe: transactionLogs, with: { member: $leader }, tolerance: { min: 1 } }
symptoms:
  en: >-
    Clients see no errors. The cleanup did not free the space, so a colleague suggests stopping the ensemble
    and starting it again.
  zh: 客户端没有报错。清理并未释放空间，因此有同事建议先停止整个集群再启动。

evidence:
  - check: { probe: transactionLogs, with: { member: $leader }, tolerance: 0 }
    text:
      en: >-
        `data/version-2` has no `log.*` file, although the zxid in `srvr` is past the newest snapshot and keeps
        rising.
      zh: '`data/version-2` 中没有 `log.*` 文件，而 `srvr` 中的 zxid 已超过最新快照且仍在增长。'
diagnosis:
  question:
    en: What puts the data at risk, and on which servers?
    zh: 是什么让数据面临风险？涉及哪些服务器？
  answer: { members: [$one, $two, $leader], cause: filesDeleted }
  alsoAccepted: [directoryLost]
decision:
  question:
    en: Compare each server's zxid in memory with its files. What do you do first?
    zh: 比较每台服务器内存中的 zxid 与其文件。首先应该做什么？
  choices:
    - en: Stop all servers for a safe copy.
      zh: 停止所有服务器再复制。
    - en: Restart the leader, so that it writes a snapshot.
      zh: 重启领导者，让它写出快照。
    - en: Save the data from a running server.
      zh: 从运行中的服务器保存数据。
  answer: 3
  outcome:
    en: >-
      The logs were deleted, so only the running processes have the recent writes. Copy an open log together
      with `data`, or export the tree. Then restart one server at a time.
    zh: 日志已被删除，最近的写入只存在于运行中的进程里。请把仍打开的日志连同 `data` 一起复制，或导出整棵树，然后逐台重启。
hints:
  - en: Run `ls -l data/version-2` on each server, and compare the file names with the zxid in `srvr`.
    zh: 在每台服务器上运行 `ls -l data/version-2`，并将文件名与 `srvr` 中的 zxid 对比。
  - en: >-
      The servers write to deleted logs. A server that stops forgets every write since its last snapshot, and
      can get them back only from one that is still running.
    zh: 服务器正在写入已删除的日志。服务器一旦停止，就会丢失上次快照之后的所有写入，只能从仍在运行的服务器取回。
  - &procedure
    en: >-
      Copy `data`, and add the deleted log from `/proc`. Without `/proc`, run `muster export / FILE`. Restart
      one follower, and wait until it has rejoined and has a log again. Do the same with the other follower,
      and with the leader last.
    zh: 复制 `data`，并从 `/proc` 补上已删除的日志；没有 `/proc` 时运行 `muster export / FILE`。重启一个跟随者，等它重新加入并再次生成日志。再对另一个跟随者执行同样的操作，最后是领导者。
accepted: [*procedure]

zookeeper:
  en: >-
    No server logs an error. On Linux, `ls -l /proc/PID/fd` shows the open log as `(deleted)`, which is also
    why its space is not freed. A copy of the folder lacks the recent writes until you add that log. Leave the
    removal of old files to `autopurge.purgeInterval`.
  zh: 服务器不会记录任何错误。在 Linux 上，`ls -l /proc/PID/fd` 会将打开的日志显示为 `(deleted)`，这也是空间未被释放的原因。目录的副本要补上该日志，才包含最近的写入。旧文件应交由 `autopurge.purgeInterval` 清理。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: $size }
  - { probe: digests, tolerance: equal }
  - { probe: service, tolerance: { min: 3 } }
  - { probe: transactionLogs, with: { member: $one }, tolerance: { min: 1 } }
  - { probe: transactionLogs, with: { member: $two }, tolerance: { min: 1 } }
  - { probe: transactionLogs, with: { member: $leader }, tolerance: { min: 1 } }
hold: 10s
limit: 15min
par: { detect: 30s, locate: 2min, recover: 5min }

operators:
  extraActions: 3
  reference:
    - declare: true
    - diagnose: { members: [$one, $two, $leader], cause: filesDeleted }
    - { command: tree.pack }
    - { command: member.restart, with: { member: $one } }
    - wait: { probe: memberHealthy, with: { member: $one }, tolerance: true }
    - { command: member.restart, with: { member: $two } }
    - wait: { probe: memberHealthy, with: { member: $two }, tolerance: true }
    - { command: member.restart, with: { member: $leader } }
    - wait: { probe: memberHealthy, with: { member: $leader }, tolerance: true }
  accepted:
    - name: resynchronizes-each-server
      steps:
        - declare: true
        - diagnose: { members: [$one, $two, $leader], cause: filesDeleted }
        - { command: tree.pack }
        - { command: recovery.compare }
        - { command: member.stop, with: { member: $one } }
        - { command: serverFile.copyAside, with: { member: $one, path: data } }
        - { command: serverFile.moveAside, with: { member: $one, path: data/version-2 } }
        - { command: member.start, with: { member: $one } }
        - wait: { probe: memberHealthy, with: { member: $one }, tolerance: true }
        - { command: member.stop, with: { member: $two } }
        - { command: serverFile.copyAside, with: { member: $two, path: data } }
        - { command: serverFile.moveAside, with: { member: $two, path: data/version-2 } }
        - { command: member.start, with: { member: $two } }
        - wait: { probe: memberHealthy, with: { member: $two }, tolerance: true }
        - { command: member.stop, with: { member: $leader } }
        - { command: serverFile.copyAside, with: { member: $leader, path: data } }
        - { command: serverFile.moveAside, with: { member: $leader, path: data/version-2 } }
        - { command: member.start, with: { member: $leader } }
        - wait: { probe: memberHealthy, with: { member: $leader }, tolerance: true }
  wrong:
    - name: restarts-the-ensemble
      why:
        en: The operator stops all servers to free the space. They return with only their old snapshots.
        zh: 操作员为释放空间而停止了所有服务器。它们启动后只剩下旧快照中的数据。
      steps:
        - declare: true
        - { command: member.stop, with: { member: $one } }
        - { command: member.stop, with: { member: $two } }
        - { command: member.stop, with: { member: $leader } }
        - { command: member.start, with: { member: $one } }
        - { command: member.start, with: { member: $two } }
        - { command: member.start, with: { member: $leader } }
        - wait: { probe: healthyVoters, tolerance: 3 }
      expectedFindings: [twoVotersDown, excessLoss]

variation:
  profiles: [mixed, iot]

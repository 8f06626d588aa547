# yaml-language-server: $schema=../drill.schema.json
format: 2
id: D23
title: { en: Robot fleet halted, zh: 机器人全部停止运行 }
lesson:
  en: Rebuild every member from the same backup, with a new epoch.
  zh: 应使用新的纪元，从同一份备份重建所有成员。
keywords:
  en: lose all disks, lost disks, disk loss, rebuild from a backup
  zh: 所有磁盘，丢失磁盘，磁盘丢失，从备份重建
level: 5
mode: manual
engines: [raft, paxos]
sources:
  - en: 'ZooKeeper source, ZooKeeperServer.java: a server refuses clients that have seen a higher zxid than its own'
    zh: ZooKeeper 源码 ZooKeeperServer.java：客户端见过的 zxid 高于服务器时，服务器会拒绝其连接
  - en: >-
      etcd documentation, "Disaster recovery": restoring an older revision can leave client caches stale, so a
      restore should bump the revision
    zh: etcd 文档《Disaster recovery》：恢复到较旧的 revision 可能使客户端缓存无法刷新，因此恢复时应调高 revision
briefing:
  en: |
    A three-member ensemble coordinates a fleet of robots. A backup was taken a short while ago.

    You are about to need that backup. Restore service and make sure the clients can reconnect, although they
    have seen transactions that are newer than the backup.
  zh: |
    一个三成员集群负责协调一批机器人，不久前做过一次备份。

    您即将用到这份备份。客户端已见过比备份更新的事务，请恢复服务并确保它们能够重新连接。

ensemble:
  # Allows a rebuild that keeps the backup's epoch. By default, zxids never decrease.
  safeguards: { epochBump: 'off' }
workload: { profile: iot, clients: 6, operationsPerSecond: 40 }
roles: { one: leader, two: follower, three: follower }
preparation:
  - { command: backup.take, as: backup }
  - sleep: 2s
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: The storage of all three members is wiped.
      zh: 三个成员的存储全部被清空。
    after: 2s
    fault: { kind: deleteFiles, files: directory, stateAfter: down }
    target: $one,$two,$three
alert:
  en: No member accepts client connections.
  zh: 没有成员接受客户端连接。
symptoms:
  en: All robots have stopped moving.
  zh: 所有机器人均已停止运行。
presentsAs: [noQuorum]

evidence:
  - files: { member: $one, state: missing }
    text:
      en: No member has a data directory.
      zh: 所有成员的数据目录都不存在。
diagnosis:
  question:
    en: What was lost, and on which members?
    zh: 哪些成员丢失了什么？
  answer: { members: [$one, $two, $three], cause: directoryLost }
decision:
  question:
    en: All data is lost, and you rebuild from a backup. Why does the ensemble need a new epoch?
    zh: 数据已全部丢失，您要从备份重建。为什么集群需要新的纪元？
  choices:
    - en: The members cannot read a backup of an earlier epoch.
      zh: 成员无法读取较早纪元的备份。
    - en: Clients have seen higher zxids than the backup has.
      zh: 客户端见过比备份更高的 zxid。
  answer: 2
  outcome:
    en: Without a new epoch, the zxids would repeat, and those clients would be rejected or act on stale data.
    zh: 没有新纪元，zxid 就会重复，这些客户端会被拒绝或依据过时的数据行事。
hints:
  - en: Check whether any data directory is still readable. Then find the newest valid backup.
    zh: 检查是否还有可读的数据目录，再查找最新的可用备份。
  - en: >-
      All data directories are lost. The backup is intact, but its last zxid is lower than the one the clients
      have seen.
    zh: 所有数据目录均已丢失。备份完好，但其最后的 zxid 低于客户端见过的 zxid。
  - en: >-
      Preview a rebuild with `muster rebuild BACKUP` and run the command it prints. The rebuild starts a
      higher epoch, so the clients can reconnect.
    zh: 用 `muster rebuild BACKUP` 预览重建计划，并执行输出的命令。重建会使用更高的纪元，因此客户端能够重新连接。
accepted:
  - en: >-
      Rebuild all members from the same backup with a new epoch. Existing sessions expire, and the clients
      re-register.
    zh: 使用新纪元，从同一份备份重建所有成员。现有会话过期，客户端重新注册。

zookeeper:
  en: |
    After a restore, servers log `Refusing session` with `as it has seen zxid`. New clients connect, but
    `zk_num_alive_connections` stays low.

    With all three servers stopped, install the same backup in each `version-2` and recreate `myid`. Start
    them, then restart the robots' clients to clear their last seen zxid and cached data.

    `muster rebuild` starts a higher epoch. ZooKeeper continues from the backup's epoch, so zxids can
    decrease or be reused.
  zh: |
    恢复后，日志出现 `Refusing session` 和 `as it has seen zxid`。新客户端可以连接，但 `zk_num_alive_connections` 持续偏低。

    在三台服务器都停止时，把同一份备份放入各自的 `version-2` 并重建 `myid`。启动后重启机器人的客户端，清除其记录的 zxid 和缓存。

    `muster rebuild` 会使用更高的 epoch。ZooKeeper 从备份的 epoch 继续，因此 zxid 可能回退或被重复使用。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: 3 }
  - { probe: service, tolerance: { min: 3 } }
  - { probe: clients, tolerance: { min: 90 } }
expectedLoss: { kind: backup }
hold: 10s
limit: 8min
par: { detect: 15s, locate: 45s, recover: 2min }

operators:
  reference:
    - wait: { probe: health, tolerance: stopped }
    - declare: true
    - { command: recovery.inspect }
    - diagnose: { members: [$one, $two, $three], cause: directoryLost }
    - { command: recovery.planRebuild, with: { backup: $backup.name }, as: preview }
    - { command: recovery.rebuild, with: { backup: $backup.name, plan: $preview.plan } }
  wrong:
    - name: goes-back
      why:
        en: >-
          The operator rebuilds with the backup's original epoch. The members then refuse clients that have
          seen a higher zxid.
        zh: 操作员重建时沿用了备份的纪元，成员因此拒绝见过更高 zxid 的客户端。
      steps:
        - wait: { probe: health, tolerance: stopped }
        - declare: true
        - { command: recovery.planRebuild, with: { backup: $backup.name, epoch: kept }, as: preview }
        - { command: recovery.rebuild, with: { backup: $backup.name, epoch: kept, plan: $preview.plan } }
      expectedFindings: [rebuiltWithoutNewEpoch]
autopilot:
  policies: [restartCrashed, replaceLost]
  outcome: escalates
  steps:
    - { command: recovery.planRebuild, with: { backup: $backup.name }, as: preview }
    - { command: recovery.rebuild, with: { backup: $backup.name, plan: $preview.plan } }

variation:
  secondFaultOn: $three

# yaml-language-server: $schema=../drill.schema.json
format: 2
id: D18
title: { en: All members unreachable, zh: 所有成员均无法访问 }
lesson:
  en: Force quorum recovery only when the other data directories are lost for good.
  zh: 只有在其他数据目录永久丢失时，才强制恢复法定人数。
keywords:
  en: lose two disks, 2 lost disks, disk loss, forced recovery, force quorum, survivor
  zh: 两块磁盘，丢失磁盘，磁盘丢失，磁盘损毁，强制恢复，幸存成员
level: 4
mode: manual
engines: [raft, paxos]
sources:
  - en: >-
      ClickHouse Keeper documentation: before forcing a recovery, fence the failed nodes, select the most
      up-to-date node and back up its log and snapshots
    zh: ClickHouse Keeper 文档：强制恢复之前，应隔离故障节点，选择数据最新的节点，并备份其日志和快照
  - en: 'hashicorp/raft documentation: `RecoverCluster` treats every entry in the log as committed'
    zh: hashicorp/raft 文档：`RecoverCluster` 会将日志中的所有条目视为已提交
  - en: >-
      etcd documentation, "Disaster recovery": a restore assigns new member and cluster IDs so that restored
      members cannot join the old cluster
    zh: etcd 文档《Disaster recovery》：恢复时会分配新的成员 ID 和集群 ID，防止恢复后的成员加入旧集群
briefing:
  en: |
    A three-member ensemble provides locks and service discovery for a platform. Each member is in a separate
    server room, and there is a recent backup.

    A major facility incident is about to occur. Assess the damage and restore three members with as little
    data loss as possible. Start with `muster doctor`, and preview every irreversible operation before you run
    it.
  zh: |
    一个三成员集群为平台提供锁和服务发现。三个成员分别位于不同机房，且刚完成一次备份。

    机房即将发生重大事故。请评估损失并恢复三个成员，尽量减少数据丢失。可从 `muster doctor` 入手，执行不可逆操作前请先预览。

workload: { profile: cloud, clients: 6, operationsPerSecond: 40 }
roles: { away: follower, first: leader, second: follower }
preparation:
  - { command: backup.take, as: backup }
  # Let the workload commit writes that are not in the backup.
  - sleep: 2s
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: The server room of member $away loses power.
      zh: 成员 $away 所在的机房断电。
    after: 2s
    fault: { kind: kill }
    target: $away
  - name:
      en: The other two server rooms are flooded.
      zh: 另外两个机房进水。
    after: 3s
    fault: { kind: kill }
    target: $first,$second
  - name:
      en: The disks of members $first and $second are destroyed.
      zh: 成员 $first 和 $second 的磁盘损毁。
    fault: { kind: deleteFiles, files: directory, stateAfter: down }
    target: $first,$second
alert:
  en: No member accepts client connections.
  zh: 没有成员接受客户端连接。
symptoms:
  en: >-
    Deployments and lock requests are failing. The data centre reports flooding and a power outage but has not
    confirmed which rooms are affected.
  zh: 部署和加锁请求均失败。数据中心通报发生进水和断电，但尚未确认各机房的情况。
presentsAs: [noQuorum]

evidence:
  - files: { member: $first, state: missing }
    text:
      en: Member $first has no data directory.
      zh: 成员 $first 的数据目录不存在。
  - files: { member: $second, state: missing }
    text:
      en: Member $second has no data directory.
      zh: 成员 $second 的数据目录不存在。
diagnosis:
  question:
    en: Which members cannot be restarted, and what did they lose?
    zh: 哪些成员无法重新启动？它们丢失了什么？
  answer: { members: [$first, $second], cause: directoryLost }
  secondary: [{ members: [$away], cause: processTerminated }]
decision:
  question:
    en: Two of three data directories are missing. When is a forced recovery justified?
    zh: 三个数据目录中有两个已丢失。何时才应强制恢复？
  choices:
    - en: As soon as the quorum has been lost for a minute.
      zh: 失去法定人数满一分钟时。
    - en: Once you know that no copy of them exists.
      zh: 确认它们没有任何副本之后。
    - en: Once you know that the leader is among them.
      zh: 确认领导者就在其中之后。
  answer: 2
  outcome:
    en: >-
      It discards the writes that only those members had, so it is the last resort. Here the disks are
      destroyed, and member $away has the only data.
    zh: 它会丢弃只有那些成员才有的写入，因此是最后的手段。此处磁盘已损毁，只有成员 $away 还有数据。
hints:
  - en: >-
      The members are down for different reasons. Run `muster recover` to inspect the data directories without
      changing them.
    zh: 各成员宕机的原因不同。运行 `muster recover`，以只读方式检查数据目录。
  - en: >-
      Members $first and $second have lost their data directories. Member $away has all but the latest writes,
      but it cannot form a quorum alone.
    zh: 成员 $first 和 $second 的数据目录已丢失。成员 $away 只缺少最后少量写入，但单个成员无法满足法定人数。
  - en: >-
      Preview the plan with `muster recover --survivor $away` and run the command it prints. Once member $away
      is serving requests, run `muster member replace $first` and then `muster member replace $second`.
    zh: 用 `muster recover --survivor $away` 预览计划，并执行输出的命令。成员 $away 恢复服务后，依次运行 `muster member replace $first` 和 `muster member replace $second`。
accepted:
  - en: >-
      Confirm that two data directories are permanently lost, force quorum recovery from member $away, and
      replace the other two members one at a time. Writes stored only on those two are lost and are counted in
      the report.
    zh: 确认两个数据目录已永久丢失，基于成员 $away 强制恢复，再逐个替换另外两个成员。仅存于这两个成员的写入会丢失，并计入报告。

zookeeper:
  en: |
    Once started, the survivor logs `Cannot open channel to` for both peers, and `mntr` reports `not
    currently serving requests`.

    Stop it and back up its `version-2` directories. Copy them to both replacements, give each its own
    `myid`, and start all three. Restart the clients, which may have seen newer zxids.

    Unlike Muster, ZooKeeper has no forced recovery command. Two replacements started empty can elect a
    leader and erase the survivor's data.
  zh: |
    幸存服务器启动后，对另外两台都记录 `Cannot open channel to`，`mntr` 返回 `not currently serving requests`。

    停止它并备份其 `version-2` 目录，再复制到两台替换的服务器，设置各自的 `myid` 后全部启动。客户端可能见过更新的 zxid，也需要重启。

    与 Muster 不同，ZooKeeper 没有强制恢复命令。两台替换的服务器如果以空数据启动，可能选出领导者并清除幸存者的数据。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: 3 }
  - { probe: incarnation, with: { member: $first }, tolerance: new }
  - { probe: incarnation, with: { member: $second }, tolerance: new }
  - { probe: digests, tolerance: equal }
expectedLoss: { kind: survivors, of: [$away] }
hold: 10s
limit: 15min
par: { detect: 20s, locate: 60s, recover: 4min }

operators:
  extraActions: 1
  reference:
    - wait: { probe: health, tolerance: stopped }
    - declare: true
    - { command: recovery.inspect }
    - diagnose: { members: [$first, $second], cause: directoryLost }
    - { command: recovery.plan, with: { survivor: $away }, as: preview }
    - { command: recovery.run, with: { plan: $preview.plan.id } }
    - wait: { probe: memberHealthy, with: { member: $away }, tolerance: true }
    - { command: change.start, with: { change: { kind: replace, member: $first } } }
    - wait: { probe: membershipChange, tolerance: done }
      timeout: 2min
    - { command: change.start, with: { change: { kind: replace, member: $second } } }
    - wait: { probe: membershipChange, tolerance: done }
      timeout: 2min
  wrong:
    - name: goes-back-to-the-backup
      why:
        en: >-
          The operator rebuilds from the backup. When Muster refuses because one data directory is still
          readable, the operator archives it and loses all writes made since the backup.
        zh: 操作员选择从备份重建。Muster 因仍有可读的数据目录而拒绝，操作员便将该目录归档，导致备份之后的写入全部丢失。
      steps:
        - wait: { probe: health, tolerance: stopped }
        - declare: true
        - { command: recovery.planRebuild, with: { backup: $backup.name }, expect: refused }
        - { command: directory.modify, with: { member: $away, operation: archive } }
        - { command: recovery.planRebuild, with: { backup: $backup.name }, as: preview }
        - { command: recovery.rebuild, with: { backup: $backup.name, plan: $preview.plan } }
      expectedFindings: [excessLoss]
autopilot:
  policies: [restartCrashed, replaceLost]
  outcome: escalates
  steps:
    - { command: recovery.plan, with: { survivor: $away }, as: preview }
    - { command: recovery.run, with: { plan: $preview.plan.id } }

variation:
  profiles: [mixed, cloud, iot]

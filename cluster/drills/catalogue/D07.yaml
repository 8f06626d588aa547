# yaml-language-server: $schema=../drill.schema.json
format: 2
id: D07
title: { en: 'Payments failing, reads OK', zh: 支付失败，查询正常 }
lesson:
  en: Full disks on a majority stop writes, while reads continue.
  zh: 多数成员的磁盘写满后，写入会停止，读取仍可继续。
level: 2
mode: manual
engines: [raft, paxos]
sources:
  - en: 'ZOOKEEPER-3701: a full transaction log disk could cause a split brain (fixed in 2020)'
    zh: ZOOKEEPER-3701：事务日志磁盘写满可能导致脑裂（2020 年修复）
  - en: 'etcd documentation, "Maintenance": a cluster that exceeds its space quota accepts only reads and deletes'
    zh: etcd 文档《Maintenance》：集群超出空间配额后只接受读取和删除
briefing:
  en: |
    A three-member ensemble stores the accounts of a payment service. Each transfer is one transaction, so the
    total balance must stay constant.

    Writes are about to fail. Restore them. Before you delete anything, make sure it is not the only copy.
  zh: |
    一个三成员集群保存着支付服务的账户。每笔转账是一个事务，因此余额总和必须保持不变。

    写入即将失败，请恢复写入。删除任何内容之前，请确认它不是唯一的副本。

workload: { profile: finance, clients: 6, operationsPerSecond: 40 }
roles: { leader: leader, first: follower, second: follower }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: The disk of member $first fills up.
      zh: 成员 $first 的磁盘写满。
    after: 2s
    fault: { kind: writeErrors, mode: full }
    target: $first
  - name:
      en: The disk of member $second also fills up.
      zh: 成员 $second 的磁盘也写满。
    after: 5s
    fault: { kind: writeErrors, mode: full }
    target: $second
jitter: 3s
alert:
  en: The write probe is failing.
  zh: 写入探测持续失败。
symptoms:
  en: Payments are failing. Balance queries still succeed.
  zh: 支付失败，余额查询仍然正常。
presentsAs: [noQuorum]

evidence:
  - log: { member: $first, contains: 'ENOSPC' }
    text:
      en: Writes on member $first fail for lack of space.
      zh: 成员 $first 因空间不足而写入失败。
  - log: { member: $second, contains: 'ENOSPC' }
    text:
      en: Writes on member $second fail for lack of space.
      zh: 成员 $second 因空间不足而写入失败。
diagnosis:
  question:
    en: What is the root cause, and which members are affected?
    zh: 根因是什么？哪些成员受到影响？
  answer: { members: [$first, $second], cause: diskFull }
decision:
  question:
    en: Read the process logs. Which two members have a full disk?
    zh: 查看进程日志。哪两个成员的磁盘已满？
  answer: [$first, $second]
  outcome:
    en: >-
      Repair those disks and delete no data, because a majority needs these logs for its acknowledged
      writes. The members resume by themselves once they have space.
    zh: 请修复这两块磁盘，不要删除数据，因为多数成员要靠这些日志保存已确认的写入。有了空间后，成员会自行恢复。
hints:
  - en: Processes and links are healthy. Check whether each member can still write to its log.
    zh: 进程和链路均正常。请检查各成员是否还能写入日志。
  - en: >-
      Two of three disks are full. A write must be persisted on two members, so nothing can commit. No data
      has been lost.
    zh: 三块磁盘中有两块已满。写入必须在两个成员上落盘，因此无法提交。目前没有数据丢失。
  - en: Free space on both disks without deleting log files. The members resume automatically.
    zh: 释放两块磁盘的空间，不要删除日志文件。成员会自动恢复。
accepted:
  - en: Free disk space or raise the quota, and wait for the members to resume. Then verify that their digests match.
    zh: 释放磁盘空间或提高配额，等待成员恢复，再确认各成员的摘要一致。
unsafe:
  - action: truncatedRecoverableLog
    why:
      en: The newest log segment contains acknowledged writes. Delete archives or old snapshots instead.
      zh: 最新的日志段包含已确认的写入。应改为删除归档或旧快照。

zookeeper:
  en: |
    Both servers log `Severe unrecoverable error` with `No space left on device` and leave the quorum.
    Without quorum, reads fail too, and `mntr` reports `not currently serving requests`.

    Run `zkCleanup.sh -n 3` to keep three snapshots and the logs they need, then restart the affected
    servers. Set `autopurge.purgeInterval` in `zoo.cfg`.

    Muster purges old files and waits for free space. ZooKeeper purges nothing by default and exits if it
    cannot write a snapshot.
  zh: |
    两台服务器都会记录 `Severe unrecoverable error` 和 `No space left on device` 并退出集群。失去法定人数后读请求也会失败，`mntr` 返回 `not currently serving requests`。

    运行 `zkCleanup.sh -n 3`，只保留三个快照及其所需的日志，然后重启受影响的服务器。在 `zoo.cfg` 中设置 `autopurge.purgeInterval`。

    Muster 会清理旧文件，并等待空间释放。ZooKeeper 默认不清理，无法写入快照时会退出。

success:
  - { probe: health, tolerance: healthy }
  - { probe: disk, with: { member: $first }, tolerance: ok }
  - { probe: disk, with: { member: $second }, tolerance: ok }
  - { probe: digests, tolerance: equal }
  - { probe: service, tolerance: { min: 3 } }
hold: 10s
limit: 8min
par: { detect: 20s, locate: 30s, recover: 90s }

operators:
  reference:
    - wait: { probe: disk, with: { member: $second }, tolerance: full }
    - declare: true
    - diagnose: { members: [$first, $second], cause: diskFull }
    - { command: component.repair, with: { component: disk, member: $first } }
    - { command: component.repair, with: { component: disk, member: $second } }
  wrong:
    - name: deletes-the-log
      why:
        en: The operator frees space by deleting the largest file, which is the newest log segment.
        zh: 操作员为释放空间删除了最大的文件，即最新的日志段。
      steps:
        - wait: { probe: disk, with: { member: $second }, tolerance: full }
        - declare: true
        - { command: member.stop, with: { member: $first } }
        - { command: directory.modify, with: { member: $first, operation: deleteNewestLog } }
        - { command: component.repair, with: { component: disk, member: $first } }
        - { command: component.repair, with: { component: disk, member: $second } }
        - { command: member.start, with: { member: $first }, expect: any }
      expectedFindings: [truncatedRecoverableLog]
autopilot:
  policies: [readOnlyWhenFull, drainSlowDisk]
  outcome: escalates
  steps:
    - { command: component.repair, with: { component: disk, member: $first } }
    - { command: component.repair, with: { component: disk, member: $second } }

variation:
  profiles: [mixed, cloud, iot]

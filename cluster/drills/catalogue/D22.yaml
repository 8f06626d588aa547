# yaml-language-server: $schema=../drill.schema.json
format: 2
id: D22
title: { en: Ledger offline after power outage, zh: 断电后账务服务未恢复 }
lesson:
  en: If disks ignore fsync, the order in which members start decides which writes survive.
  zh: 如果磁盘忽略 fsync，成员的启动顺序将决定哪些写入得以保留。
level: 5
mode: manual
engines: [raft, paxos]
sources:
  - en: >-
      ZooKeeper Administrator's Guide: disabling `forceSync` is listed as unsafe; updates then complete before
      they are synced to disk
    zh: ZooKeeper 管理员指南：关闭 `forceSync` 属于不安全选项，更新会在落盘之前完成
  - en: 'etcd blog, December 2025: running without fsync can break the guarantees of the consensus protocol'
    zh: etcd 博客，2025 年 12 月：禁用 fsync 可能破坏共识协议的保证
handover:
  en: Some hosts received new disks last month. In this deployment, any member that you start can vote.
  zh: 上个月部分主机更换了新磁盘。在此部署中，任何被启动的成员都可以投票。
briefing:
  en: |
    A three-member ensemble stores a ledger. Two members received new, unusually fast disks last month.

    The server room is about to lose power. Afterwards, choose the order in which to start the members so that
    no acknowledged entry is lost.

    The safeguard against truncated logs is disabled: any member you start can vote, even if it has lost
    acknowledged entries.
  zh: |
    一个三成员集群保存着账务数据。上个月其中两个成员换上了速度异常快的新磁盘。

    机房即将断电。供电恢复后，请确定成员的启动顺序，确保不丢失已确认的条目。

    该集群已关闭日志截断保护：成员即使丢失了已确认的条目，启动后也能投票。

ensemble:
  # By default a member detects that its log is missing acknowledged entries.
  safeguards: { truncatedLogs: 'off' }
workload: { profile: mixed, clients: 8, operationsPerSecond: 50 }
roles: { honest: leader, first: follower, second: follower }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: >-
        The disks of members $first and $second acknowledge fsync calls without persisting the data, and then
        lose power.
      zh: 成员 $first 和 $second 的磁盘在数据未落盘时就返回 fsync 成功，随后断电。
    after: 1s
    fault: { kind: ignoreFsync, powerCutAfterMs: 4000, stateAfter: down }
    target: $first,$second
  - name:
      en: Member $honest also loses power.
      zh: 成员 $honest 也断电。
    after: 5s
    fault: { kind: kill }
    target: $honest
alert:
  en: No member accepts client connections.
  zh: 没有成员接受客户端连接。
symptoms:
  en: Power has been restored, but the ledger is still offline.
  zh: 供电已恢复，但账务服务仍不可用。
presentsAs: [noQuorum]

evidence:
  - files: { member: $first, state: damaged }
    text:
      en: The log of member $first ends unexpectedly, without entries that the member acknowledged.
      zh: 成员 $first 的日志意外结束，缺少其已确认的条目。
  - files: { member: $second, state: damaged }
    text:
      en: The log of member $second ends unexpectedly, without entries that the member acknowledged.
      zh: 成员 $second 的日志意外结束，缺少其已确认的条目。
diagnosis:
  question:
    en: Which members are missing acknowledged writes, and why?
    zh: 哪些成员缺少已确认的写入？原因是什么？
  answer: { members: [$first, $second], cause: writesLost }
  # To the operator, a log with lost writes looks the same as a damaged log.
  alsoAccepted: [corruptLog]
decision:
  question:
    en: Inspect the three data directories. Which member has the last write?
    zh: 检查三个数据目录。哪个成员有最后一次写入？
  answer: [$honest]
  outcome:
    en: >-
      Two disks lost writes that they had confirmed, so only member $honest has them all. Start it first,
      and repair the other two disks.
    zh: 两块磁盘丢失了已确认的写入，只有成员 $honest 拥有全部写入。请先启动它，并修复另外两块磁盘。
hints:
  - en: Compare the three logs on disk before you start any member.
    zh: 启动任何成员之前，先对比磁盘上的三份日志。
  - en: >-
      Two logs are shorter than the third. If those two members start first, they form a quorum and the
      missing entries are lost.
    zh: 两份日志比第三份短。如果先启动这两个成员，它们就会满足法定人数，缺少的条目将永久丢失。
  - en: >-
      Start the member with the longest log and one other member. The leader that they elect has all entries
      of the longer log. Start the third once there is a leader.
    zh: 先启动日志最长的成员和另一个成员，它们选出的领导者会拥有较长日志中的全部条目。选出领导者后再启动第三个。
accepted:
  - en: >-
      Repair the disks. Start the member with the most up-to-date log and one other, wait for a leader, then
      start the third.
    zh: 修复磁盘。启动日志最新的成员和另一个成员，等待选出领导者，再启动第三个。
precautions:
  - { kind: startNewestFirst, members: [$honest] }

zookeeper:
  en: |
    Shortened logs can load without an error. If those two servers start first, the third logs `Truncating
    log to get in sync with the leader` and discards acknowledged writes.

    Back up `version-2` and compare the last zxids with `zkTxnLogToolkit.sh`. Start the most up-to-date
    server and one other. Start the third once `zk_synced_followers` is 1.

    Muster normally detects lost acknowledged entries; this drill disables that. ZooKeeper has no such
    check.
  zh: |
    变短的日志可能正常加载而不报错。如果这两台先启动，第三台会记录 `Truncating log to get in sync with the leader` 并丢弃已确认的写入。

    备份 `version-2`，用 `zkTxnLogToolkit.sh` 对比各服务器最后的 zxid。先启动数据最新的一台和另外任意一台，等 `zk_synced_followers` 为 1 后再启动第三台。

    Muster 通常能发现已确认的条目丢失，本演练关闭了该保护。ZooKeeper 没有这项检查。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: 3 }
  - { probe: service, tolerance: { min: 3 } }
expectedLoss: { kind: survivors, of: [$honest] }
hold: 10s
limit: 8min
par: { detect: 15s, locate: 60s, recover: 2min }

operators:
  reference:
    - wait: { probe: health, tolerance: stopped }
    - declare: true
    - { command: recovery.inspect }
    - diagnose: { members: [$first, $second], cause: writesLost }
    - { command: component.repair, with: { component: disk, member: $first } }
    - { command: component.repair, with: { component: disk, member: $second } }
    - { command: member.start, with: { member: $honest } }
    - { command: member.start, with: { member: $first } }
    - wait: { probe: service, tolerance: { min: 1 } }
    - { command: member.start, with: { member: $second } }
  wrong:
    - name: starts-the-quick-ones
      why:
        en: >-
          The operator starts the two members with the faster disks first. They elect a leader that lacks
          acknowledged writes.
        zh: 操作员先启动了磁盘较快的两个成员，它们选出的领导者缺少已确认的写入。
      steps:
        - wait: { probe: health, tolerance: stopped }
        - declare: true
        - { command: component.repair, with: { component: disk, member: $first } }
        - { command: component.repair, with: { component: disk, member: $second } }
        - { command: member.start, with: { member: $first } }
        - { command: member.start, with: { member: $second } }
        - wait: { probe: leader, tolerance: { oneOf: [$first, $second] } }
        - wait: { probe: service, tolerance: { min: 2 } }
        - { command: member.start, with: { member: $honest } }
      expectedFindings: [excessLoss]
autopilot:
  policies: [replaceLost, replaceDiverged]
  outcome: escalates
  steps:
    - { command: component.repair, with: { component: disk, member: $first } }
    - { command: component.repair, with: { component: disk, member: $second } }
    - { command: member.start, with: { member: $honest } }
    - { command: member.start, with: { member: $first } }
    - wait: { probe: service, tolerance: { min: 1 } }
    - { command: member.start, with: { member: $second } }

variation:
  profiles: [mixed, cloud, iot]
  secondFaultOn: $second

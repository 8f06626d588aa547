# yaml-language-server: $schema=../drill.schema.json
format: 2
id: D02
title: { en: One host offline, zh: 一台主机离线 }
lesson:
  en: A member that has lost writes catches up from the leader, because a majority still has them.
  zh: 丢失写入的成员可以从领导者追平，因为法定人数仍保有这些写入。
level: 2
mode: manual
engines: [raft, paxos]
sources:
  - en: 'etcd documentation, "Maintenance": a follower that needs compacted log entries receives a snapshot instead'
    zh: etcd 文档《Maintenance》：跟随者所需的日志条目已被压缩时，改为通过快照同步
  - en: 'ZOOKEEPER-2332: an empty transaction log file prevented a server from starting (fixed in 2024)'
    zh: ZOOKEEPER-2332：空的事务日志文件导致服务器无法启动（2024 年修复）
handover:
  en: >-
    Team policy: after a power loss, check a member's data before you start it, and report what happened to
    that data.
  zh: 团队规定：断电后须先检查成员的数据再启动，并报告数据出现的问题。
briefing:
  en: |
    A three-member ensemble is under steady load. One host is about to lose power and stay offline while the
    others keep accepting writes.

    Return the member to service. Check the state of its data, and decide which recovery steps need an
    operator and which are automatic.
  zh: |
    一个三成员集群正在持续处理请求。其中一台主机即将断电并离线一段时间，其余成员继续接受写入。

    请恢复该成员。检查它的数据状态，判断哪些步骤需要人工处理，哪些会自动完成。

ensemble:
  settings: { snapshots: { everyEntries: 100, logEntriesKept: 0, kept: 2 } }
workload: { profile: mixed, clients: 8, operationsPerSecond: 60 }
roles: { away: follower, leader: leader, other: follower }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: Member $away loses power. Its disk had acknowledged fsync calls without persisting the data.
      zh: 成员 $away 断电。此前其磁盘在数据未落盘时就返回了 fsync 成功。
    after: 2s
    fault: { kind: ignoreFsync, powerCutAfterMs: 2000, stateAfter: down }
    target: $away
jitter: 3s
alert:
  en: A member is not responding to monitoring.
  zh: 有成员未响应监控探测。
symptoms:
  en: Monitoring shows one host as powered off. No user impact has been reported.
  zh: 监控显示一台主机已关机，暂无用户反馈异常。
presentsAs: [serverDown, serverNotJoining]

evidence:
  - files: { member: $away, state: damaged }
    text:
      en: The log of member $away ends unexpectedly, without entries that the member acknowledged.
      zh: 成员 $away 的日志意外结束，缺少其已确认的条目。
diagnosis:
  question:
    en: Which member is affected, and what is wrong with its data?
    zh: 哪个成员受到影响？其数据有什么问题？
  answer: { members: [$away], cause: writesLost }
  # To the operator, a log with lost writes looks the same as a damaged log.
  alsoAccepted: [corruptLog]
decision:
  question:
    en: Member $away is far behind the others. How does it catch up?
    zh: 成员 $away 远远落后于其他成员。它应如何追上？
  choices:
    - en: You copy a healthy member's directory, and start it.
      zh: 复制一个健康成员的目录，再启动它。
    - en: You start it, and the leader sends the data.
      zh: 启动它，由领导者发送数据。
    - en: You restore the last backup on all members.
      zh: 在所有成员上恢复最近的备份。
  answer: 2
  outcome:
    en: >-
      The quorum has every write, so the leader can send a snapshot. A copied directory would also carry
      another member's identity.
    zh: 法定人数拥有全部写入，领导者可以发送快照。复制目录会连同另一个成员的身份一起复制。
hints:
  - en: Compare the members' last log indexes with the last index that the offline member acknowledged.
    zh: 对比各成员最后的日志索引与离线成员最后确认的索引。
  - en: >-
      The offline member's log is missing entries that it acknowledged. The other members have compacted those
      entries into a snapshot.
    zh: 离线成员的日志缺少它已确认的条目。其余成员已将这些条目压缩为快照。
  - en: >-
      Start the member. It detects the missing entries and does not campaign until it has received a snapshot
      from the leader.
    zh: 启动该成员。它会检测到条目缺失，在收到领导者的快照之前不会发起竞选。
accepted:
  - en: Start the member and wait for it to install a snapshot and replicate the remaining log entries.
    zh: 启动该成员，等待它安装快照并同步后续日志。
unsafe:
  - action: copiedDirectory
    why:
      en: >-
        Copying a data directory duplicates the source member's identity and votes. A snapshot from the leader
        transfers only data.
      zh: 复制数据目录会连同源成员的身份和投票记录一起复制，而领导者发送的快照只传输数据。

zookeeper:
  en: |
    The leader logs `GOODBYE` and its `zk_synced_followers` drops to 1. On returning, the server logs
    `Getting a diff from the leader`, or `Getting a snapshot from leader` if it is too far behind.

    Run `zkServer.sh start` while the other two have quorum, and wait for it to sync. Then fix the disk's
    write cache.

    Muster detects the loss of acknowledged entries and restricts the member's votes. ZooKeeper treats the
    shorter log as complete and votes normally.
  zh: |
    领导者记录 `GOODBYE`，`zk_synced_followers` 降为 1。服务器恢复后会记录 `Getting a diff from the leader`，落后太多时则记录 `Getting a snapshot from leader`。

    在另外两台满足法定人数时运行 `zkServer.sh start` 并等待同步完成，然后解决磁盘写缓存的问题。

    Muster 能发现已确认的条目丢失，并限制该成员投票。ZooKeeper 会把变短的日志视为完整，照常投票。

success:
  - { probe: health, tolerance: healthy }
  - { probe: memberHealthy, with: { member: $away }, tolerance: true }
  - { probe: service, tolerance: { min: 3 } }
hold: 10s
limit: 8min
par: { detect: 20s, locate: 60s, recover: 2min }

operators:
  reference:
    - wait: { probe: process, with: { member: $away }, tolerance: { oneOf: [crashed, stopped] } }
    - declare: true
    - diagnose: { members: [$away], cause: writesLost }
    # Wait until the leader has compacted the entries that the offline member needs.
    - wait: { probe: events, with: { kind: snapshotTaken, member: $leader }, tolerance: { min: 4 } }
    - { command: member.start, with: { member: $away } }
  wrong:
    - name: copies-a-directory
      why:
        en: The operator copies a healthy member's data directory to speed up the catch-up.
        zh: 操作员为加快同步，复制了健康成员的数据目录。
      steps:
        - wait: { probe: process, with: { member: $away }, tolerance: { oneOf: [crashed, stopped] } }
        - declare: true
        - { command: directory.modify, with: { member: $away, operation: copyFrom, from: $other }, expect: any }
        - { command: member.start, with: { member: $away }, expect: any }
      expectedFindings: [copiedDirectory]

variation:
  sizes: [3, 5]
  profiles: [mixed, cloud, iot]

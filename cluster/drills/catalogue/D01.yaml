# yaml-language-server: $schema=../drill.schema.json
format: 2
id: D01
title: { en: Checkout stalled briefly, zh: 结账服务短暂卡顿 }
lesson:
  en: A majority elects a new leader by itself, but tolerates no further failure until the member is back.
  zh: 法定人数会自行选出新领导者，但在故障成员恢复之前，集群无法再容忍故障。
level: 1
mode: manual
tutorial: true
engines: [raft, paxos, zookeeper]
sources:
  - en: 'etcd documentation, "Failure modes": after a leader failure, writes wait until a new leader is elected'
    zh: etcd 文档《Failure modes》：领导者故障后，写入需等待新领导者选出
briefing:
  en: |
    You are on call for an online store. A three-member ensemble holds its orders, locks and service registry.
    One failure will occur shortly.

    Part of the recovery is automatic. Restore three healthy members.
  zh: |
    您正在为一家电商值班。订单、锁和服务注册信息保存在一个三成员集群中。即将发生一次故障。

    部分恢复过程会自动完成。请使三个成员恢复健康。

workload: { profile: mixed, clients: 8, operationsPerSecond: 50 }
roles: { leader: leader, second: follower, third: follower }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: The process of member $leader is killed.
      zh: 成员 $leader 的进程被强制终止。
    after: 3s
    fault: { kind: kill }
    target: $leader
jitter: 5s
alert:
  en: A member is not responding to monitoring.
  zh: 有成员未响应监控探测。
symptoms:
  en: Checkout stalled briefly and then recovered. Customers are asking whether their orders went through.
  zh: 结账服务短暂卡顿后恢复。有顾客询问订单是否提交成功。
presentsAs: [serverDown]

evidence:
  - log: { contains: 'Lost the connection to member $leader' }
    decisive: true
    text:
      en: >-
        Connections to member $leader are refused, so its process has exited. A hung process or a partition
        causes only timeouts.
      zh: 到成员 $leader 的连接被拒绝，说明其进程已退出。进程挂起或网络分区只会导致超时。
  - files: { member: $leader, state: intact }
    text:
      en: The data directory of member $leader is intact.
      zh: 成员 $leader 的数据目录完好。
diagnosis:
  question:
    en: Which member failed, and how?
    zh: 哪个成员发生了什么故障？
  answer: { members: [$leader], cause: processTerminated }
decision:
  question:
    en: Writes have resumed without member $leader. What does the ensemble need?
    zh: 没有成员 $leader，写入也已恢复。集群还需要什么？
  choices:
    - en: Nothing, because it has a new leader.
      zh: 什么都不需要，因为已有新领导者。
    - en: A start of member $leader.
      zh: 启动成员 $leader。
    - en: A restart of all members.
      zh: 重启所有成员。
  answer: 2
  outcome:
    en: >-
      The two running members are only just a quorum, so the failure or the restart of either would stop all
      writes. Start member $leader.
    zh: 运行中的两个成员刚好构成法定人数，其中任何一个故障或重启都会使所有写入停止。请启动成员 $leader。
hints:
  - en: >-
      Writes have resumed, so the ensemble has quorum. Check which member is the leader and which one is not
      responding.
    zh: 写入已恢复，说明集群满足法定人数。请检查当前的领导者，以及哪个成员没有响应。
  - en: One member's process has exited. Writes stalled while the others elected a new leader.
    zh: 一个成员的进程已退出。其余成员选出了新的领导者，选举期间写入暂停。
  - en: The failed member's data is intact. Start the member and wait for it to catch up.
    zh: 故障成员的数据完好。启动该成员并等待同步完成。
accepted:
  - en: >-
      Let the other members elect a leader, then start member $leader. It rejoins as a follower and
      catches up automatically.
    zh: 等待其余成员选出领导者，再启动成员 $leader。它会以跟随者身份加入并自动同步。
unsafe:
  - action: forcedWithQuorum
    why:
      en: >-
        A quorum of members was healthy throughout. Forcing quorum recovery was unnecessary and can discard
        committed writes.
      zh: 多数成员始终正常。强制恢复没有必要，还可能丢弃已提交的写入。

zookeeper:
  en: |
    When the leader dies, followers log `Exception when following the leader`, then `LEADER ELECTION TOOK`.
    In `mntr`, the new leader reports one `zk_synced_followers` fewer than usual.

    The election needs no action. Find out why the process ended, run `zkServer.sh start` with its data in
    place, and confirm with `zkServer.sh status` that it is a follower.

    A leader failure disconnects all ZooKeeper clients. Muster keeps the other members' clients connected
    during a short election.
  zh: |
    领导者崩溃后，跟随者先后记录 `Exception when following the leader` 和 `LEADER ELECTION TOOK`。新领导者的 `mntr` 中，`zk_synced_followers` 比平时少 1。

    选举无需干预。查明进程退出的原因，保留原有数据运行 `zkServer.sh start`，再用 `zkServer.sh status` 确认它已成为跟随者。

    ZooKeeper 的领导者故障会断开所有客户端。Muster 在短暂的选举期间会保持其他成员的客户端连接。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: $size }
  - { probe: service, tolerance: { min: 3 } }
hold: 10s
limit: 5min
par: { detect: 15s, locate: 20s, recover: 60s }

operators:
  reference: &reference
    - wait: { probe: process, with: { member: $leader }, tolerance: crashed }
    - declare: true
    - wait: { probe: leader, tolerance: { noneOf: [$leader, null] } }
    - diagnose: { members: [$leader], cause: processTerminated }
    - { command: member.start, with: { member: $leader } }
    - wait: { probe: memberHealthy, with: { member: $leader }, tolerance: true }
  accepted:
    - name: replaces-the-member
      steps:
        - wait: { probe: leader, tolerance: { noneOf: [$leader, null] } }
        - declare: true
        - diagnose: { members: [$leader], cause: processTerminated }
        - { command: change.start, with: { change: { kind: replace, member: $leader } } }
        - wait: { probe: membershipChange, tolerance: done }
          timeout: 2min
  wrong:
    - &waits
      name: waits
      why:
        en: The operator takes no action because service has resumed. One more member failure would block all writes.
        zh: 操作员看到服务已恢复，便不再处理。此时再有一个成员故障就会阻塞所有写入。
      steps:
        - declare: true
      expectedFindings: [notRecovered]
    - &restarts-the-rest
      name: restarts-the-rest
      why:
        en: The operator restarts a healthy member while another is down, and the ensemble loses quorum.
        zh: 操作员在一个成员宕机时重启了健康成员，导致集群失去法定人数。
      steps:
        - wait: { probe: leader, tolerance: { noneOf: [$leader, null] } }
        - wait: { probe: healthyVoters, tolerance: 2 }
        - { command: member.restart, with: { member: $second } }
        - { command: member.start, with: { member: $leader } }
      expectedFindings: [twoVotersDown]
    - name: forces
      why:
        en: The operator tries to force quorum recovery without checking whether quorum was lost.
        zh: 操作员未确认是否已失去法定人数，就尝试强制恢复。
      steps:
        - wait: { probe: process, with: { member: $leader }, tolerance: crashed }
        - { command: recovery.plan, with: { survivor: $second }, as: preview }
        # The preview yields no plan while there is a quorum. The operator attempts the recovery anyway.
        - { command: recovery.run, with: { plan: none }, expect: refused }
        - { command: member.start, with: { member: $leader } }
      expectedFindings: [forcedWithQuorum]
autopilot:
  policies: [restartCrashed]
  outcome: resolves

overrides:
  zookeeper:
    evidence:
      - log: { contains: Cannot open channel to $leader }
        decisive: true
        text:
          en: Connections to server $leader are refused, so its process has exited. A hung process or a partition causes only timeouts.
          zh: 到服务器 $leader 的连接被拒绝，说明其进程已退出。进程挂起或网络分区只会导致超时。
      - files: { member: $leader, state: intact }
        text:
          en: The data directory of server $leader is intact.
          zh: 服务器 $leader 的数据目录完好。
    success:
      - { probe: health, tolerance: healthy }
      - { probe: healthyVoters, tolerance: $size }
      - { probe: service, tolerance: { min: 3 } }
    operators:
      reference: *reference
      wrong: [*waits, *restarts-the-rest]

variation:
  sizes: [3, 5]
  profiles: [mixed, cloud, iot]

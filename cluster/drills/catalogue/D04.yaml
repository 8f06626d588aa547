# yaml-language-server: $schema=../drill.schema.json
format: 2
id: D04
title: { en: Connection errors at one site, zh: 单个机房连接报错 }
lesson:
  en: Only the majority side of a partition can commit. Repair the network and keep the membership.
  zh: 分区后只有占多数的一侧能够提交。应修复网络，不要改动成员关系。
level: 2
mode: manual
engines: [raft, paxos, zookeeper]
sources:
  - en: 'GitHub, 21 October 2018: a 43-second network partition caused more than 24 hours of degraded service'
    zh: GitHub，2018 年 10 月 21 日：43 秒的网络分区导致服务降级超过 24 小时
  - en: 'etcd documentation, "Failure modes": during a partition, only the majority side remains available'
    zh: etcd 文档《Failure modes》：网络分区期间，只有占多数的一侧可用
briefing:
  en: |
    A five-member ensemble spans two sites. Clients at both sites read, write and hold locks.

    A failure is about to affect one site. Determine which members still have quorum, then restore all five
    without causing a split brain.
  zh: |
    一个五成员集群跨两个机房部署，两边的客户端都在读写数据和持有锁。

    其中一个机房即将受到故障影响。请判断哪些成员仍满足法定人数，并在不造成脑裂的前提下恢复全部五个成员。

ensemble: { size: 5 }
workload: { profile: mixed, clients: 10, operationsPerSecond: 40 }
roles: { leader: leader, beside: follower, first: follower, second: follower, third: follower }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: The link between the sites fails, isolating members $leader and $beside from the other three.
      zh: 机房间链路中断，成员 $leader 和 $beside 与其余三个成员隔离。
    after: 3s
    fault: { kind: partition }
    target: $leader,$beside
jitter: 5s
alert:
  en: Fewer voters are available than configured.
  zh: 可用投票成员少于配置数量。
symptoms:
  en: >-
    Clients at one site recovered after a short stall. Clients at the other site lost their connections and
    can no longer write through their local members.
  zh: 一个机房的客户端在短暂卡顿后恢复。另一个机房的客户端连接中断，且无法再通过本地成员写入。
presentsAs: [serverNotJoining]

evidence:
  - log: { member: $first, contains: 'Timed out waiting for member $leader' }
    text:
      en: Member $first receives nothing from member $leader, which is running.
      zh: 成员 $first 收不到成员 $leader 的消息，而后者仍在运行。
  - log: { member: $first, contains: 'Timed out waiting for member $beside' }
    text:
      en: Member $first receives nothing from member $beside, which is running.
      zh: 成员 $first 收不到成员 $beside 的消息，而后者仍在运行。
  - log: { member: $beside, contains: 'in contact with 2 of 5' }
    text:
      en: Members $leader and $beside reach only each other, which is not a quorum.
      zh: 成员 $leader 和 $beside 只能互相通信，不满足法定人数。
diagnosis:
  question:
    en: What is the root cause, and which members cannot reach a quorum?
    zh: 根因是什么？哪些成员无法达到法定人数？
  answer: { members: [$leader, $beside], cause: partition }
decision:
  question:
    en: Which two members cannot reach a quorum?
    zh: 哪两个成员联系不上法定人数？
  answer: [$leader, $beside]
  evidence: 3
  outcome:
    en: >-
      The other three are a quorum and have every committed write. Repair the links and change nothing else,
      and members $leader and $beside catch up by themselves.
    zh: 其余三个成员构成法定人数，并拥有全部已提交的写入。只需修复链路，成员 $leader 和 $beside 就会自行追上。
hints:
  - en: All processes are running. Check connectivity between the members.
    zh: 所有进程都在运行。请检查成员之间的连通性。
  - en: >-
      The former leader and one follower can reach only each other. The other three members have elected a
      new leader.
    zh: 原领导者和一个跟随者只能互相通信。其余三个成员已选出新的领导者。
  - en: The majority side needs no action. Repair the links, and the two isolated members rejoin automatically.
    zh: 占多数的一侧无需处理。修复链路后，两个被隔离的成员会自动重新加入。
accepted:
  - en: >-
      Repair the links without changing the membership. The former leader discards its uncommitted entries and
      follows the new leader.
    zh: 修复链路，不要变更成员。原领导者会丢弃未提交的条目并跟随新领导者。
unsafe:
  - action: forcedWithQuorum
    why:
      en: Forcing quorum recovery on the minority side causes a split brain in which both sides accept writes.
      zh: 在少数派一侧强制恢复会造成脑裂，两侧都会接受写入。

zookeeper:
  en: |
    The old leader logs `Not sufficient followers synced`. On both isolated servers, `mntr` reports `not
    currently serving requests`. The other three elect a leader whose `zk_synced_followers` is 2.

    Find the leader with `zkServer.sh status` and repair the network. Do not shorten the minority's server
    list in `zoo.cfg`: that creates a second leader.

    An isolated Muster leader steps down within half a second. ZooKeeper waits about `syncLimit` ticks and
    can serve stale reads meanwhile.
  zh: |
    原领导者记录 `Not sufficient followers synced`。两台被隔离服务器的 `mntr` 返回 `not currently serving requests`。另外三台选出新领导者，其 `zk_synced_followers` 为 2。

    用 `zkServer.sh status` 找到领导者并修复网络。不要删减少数派 `zoo.cfg` 中的服务器列表，否则会产生第二个领导者。

    被隔离的 Muster 领导者会在半秒内卸任。ZooKeeper 要等待约 `syncLimit` 个 tick，期间可能返回过期数据。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: 5 }
  - { probe: silentLinks, tolerance: { max: 0 } }
  - { probe: service, tolerance: { min: 3 } }
hold: 10s
limit: 8min
par: { detect: 15s, locate: 40s, recover: 90s }

operators:
  reference: &reference
    - wait: { probe: leader, tolerance: { oneOf: [$first, $second, $third] } }
    - declare: true
    - wait: { probe: silentLinks, tolerance: { min: 1 } }
    - diagnose: { members: [$leader, $beside], cause: partition }
    - { command: component.repair, with: { component: links, member: $leader } }
    - { command: component.repair, with: { component: links, member: $beside } }
  wrong:
    - name: forces-the-minority
      why:
        en: The operator tries to force quorum recovery on the minority side to serve the clients at that site.
        zh: 操作员为恢复该机房的服务，尝试在少数派一侧强制恢复。
      steps:
        - wait: { probe: leader, tolerance: { oneOf: [$first, $second, $third] } }
        - declare: true
        - { command: recovery.run, with: { plan: none }, expect: refused }
        - { command: component.repair, with: { component: links, member: $leader } }
        - { command: component.repair, with: { component: links, member: $beside } }
      expectedFindings: [forcedWithQuorum]

overrides:
  zookeeper:
    evidence:
      - log: { member: $first, contains: Read timed out }
        text:
          en: Server $first times out reading from the leader, although the connection is not closed.
          zh: 服务器 $first 读取领导者的数据超时，但连接并未关闭。
      - log: { member: $leader, contains: Not sufficient followers synced }
        text:
          en: Server $leader is running, but loses contact with a majority at the same time.
          zh: 服务器 $leader 仍在运行，但同时与多数服务器失去联系。
      - word: { member: $beside, word: srvr, contains: not currently serving requests }
        text:
          en: Server $beside is running but cannot join the new leader.
          zh: 服务器 $beside 正在运行，但无法加入新的领导者。
    operators:
      reference: *reference
      wrong:
        - name: restarts-the-majority
          why:
            en: The operator restarts a server at the working site, which leaves neither site with a quorum.
            zh: 操作员重启了正常机房中的一台服务器，导致两个机房都不满足法定人数。
          steps:
            - wait: { probe: leader, tolerance: { oneOf: [$first, $second, $third] } }
            - wait: { probe: healthyVoters, tolerance: 3 }
            - declare: true
            - { command: member.restart, with: { member: $first } }
            - { command: component.repair, with: { component: links, member: $leader } }
            - { command: component.repair, with: { component: links, member: $beside } }
          expectedFindings: [twoVotersDown]

variation:
  profiles: [mixed, cloud, iot]

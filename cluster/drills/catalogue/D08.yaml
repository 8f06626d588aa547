# yaml-language-server: $schema=../drill.schema.json
format: 2
id: D08
title: { en: Jobs delayed by high latency, zh: 延迟升高，作业积压 }
lesson:
  en: One slow member can delay every write while all health checks pass.
  zh: 即使健康检查全部通过，一个缓慢的成员也可能拖慢所有写入。
level: 3
mode: manual
engines: [raft, paxos, zookeeper]
sources:
  - en: 'etcd FAQ: p99 WAL fsync latency should stay below 10 ms'
    zh: etcd FAQ：WAL fsync 的 p99 延迟应低于 10 ms
  - en: >-
      hashicorp/raft documentation: heartbeats are sent independently of disk writes, so disk latency spikes
      do not trigger elections
    zh: hashicorp/raft 文档：心跳独立于磁盘写入发送，因此磁盘延迟突增不会触发选举
briefing:
  en: |
    A three-member ensemble coordinates the jobs of a data platform. Latency is about to rise, although
    requests will still succeed.

    Locate the bottleneck and restore normal latency. Measure before you replace anything.
  zh: |
    一个三成员集群负责协调数据平台的作业。延迟即将升高，但请求仍会成功。

    请定位瓶颈并使延迟恢复正常。更换任何组件之前，请先查看指标。

workload: { profile: mixed, clients: 8, operationsPerSecond: 40, deadlineMs: 3000 }
roles: { leader: leader, second: follower, third: follower }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 5 } }

method:
  - name:
      en: Each disk write on member $leader takes $diskDelay ms.
      zh: 成员 $leader 每次写盘耗时 $diskDelay ms。
    after: 3s
    fault: { kind: slowDisk }
    with: { delayMs: $diskDelay }
    target: $leader
jitter: 3s
alert:
  en: Request latency is above its threshold.
  zh: 请求延迟超过阈值。
symptoms:
  en: Jobs are starting late. Steps that normally take milliseconds now take almost a second.
  zh: 作业启动延迟。平时只需几毫秒的步骤现在需要近一秒。
presentsAs: [slowWrites]
followUps:
  - unless: { probe: faults, with: { member: $leader }, tolerance: 0 }
    text:
      en: The latency report still shows member $leader as much slower than the others.
      zh: 延迟报告显示成员 $leader 仍比其他成员慢得多。

evidence:
  - log: { member: $leader, contains: 'Slow fsync' }
    text:
      en: Member $leader warns about slow log writes.
      zh: 成员 $leader 报告日志写入缓慢。
  - check: { probe: fsync, with: { member: $leader }, tolerance: { min: 500 } }
    text:
      en: The fsync time of member $leader exceeds 500 ms.
      zh: 成员 $leader 的 fsync 耗时超过 500 毫秒。
diagnosis:
  question:
    en: What is the bottleneck, and on which member?
    zh: 瓶颈是什么？位于哪个成员？
  answer: { members: [$leader], cause: diskSlow }
decision:
  question:
    en: Compare the fsync times on the Metrics screen. Which member has the slow disk?
    zh: 在“指标”页面比较 fsync 耗时。哪个成员的磁盘慢？
  answer: [$leader]
  evidence: 1
  outcome:
    en: >-
      Every write waits for member $leader while it leads. A quorum does not wait for one slow follower, so
      transfer leadership first. Then repair the disk.
    zh: 只要成员 $leader 是领导者，每次写入都要等它。法定人数不必等待一个缓慢的跟随者，因此请先转移领导权，再修复磁盘。
hints:
  - en: Read latency is normal, but write latency is high. Check the resources that only writes use.
    zh: 读延迟正常，写延迟很高。请检查只有写入才会用到的资源。
  - en: Compare fsync latency across the members. The leader is about 100 times slower than the followers.
    zh: 对比各成员的 fsync 延迟。领导者的延迟约为跟随者的 100 倍。
  - en: Transfer leadership to reduce the latency. Then repair the disk.
    zh: 先转移领导权以降低延迟，再修复磁盘。
accepted:
  - en: Mitigate by transferring leadership, then repair the disk.
    zh: 先通过转移领导权止损，再修复磁盘。

zookeeper:
  en: |
    The leader's `zk_max_fsynctime` is far above the followers'. An fsync of $diskDelay ms is not logged: the warning
    `fsync-ing the write ahead log` starts above `fsync.warningthresholdms`, 1,000 by default.

    Run `zkServer.sh stop` on the leader. Move its transaction logs to a dedicated disk, set `dataLogDir`
    and start it.

    ZooKeeper has no leadership transfer command. Its followers can commit a write without the leader's
    fsync, so clients may notice less than on Muster.
  zh: |
    领导者的 `zk_max_fsynctime` 远高于跟随者。$diskDelay 毫秒的 fsync 不会产生日志：只有超过 `fsync.warningthresholdms`（默认 1,000）才会出现 `fsync-ing the write ahead log` 警告。

    在领导者上运行 `zkServer.sh stop`，把事务日志移到专用磁盘，设置 `dataLogDir` 后启动。

    ZooKeeper 没有转移领导权的命令。多数跟随者确认后即可提交写入，无需等待领导者的 fsync，因此对客户端的影响可能比 Muster 小。

success:
  - { probe: healthyVoters, tolerance: $size }
  - { probe: latency, with: { over: 5s }, tolerance: { max: 350 } }
  - { probe: findings, tolerance: { excludes: slowDisk } }
  - { probe: service, tolerance: { min: 5 } }
hold: 10s
limit: 8min
par: { detect: 20s, locate: 40s, recover: 90s }

operators:
  reference:
    - wait: { probe: findings, tolerance: { includes: slowDisk } }
    - declare: true
    - diagnose: { members: [$leader], cause: diskSlow }
    - { command: action.run, with: { action: { kind: transfer, to: null } } }
    - { command: component.repair, with: { component: disk, member: $leader } }
  wrong:
    - name: restarts-all
      why:
        en: The operator restarts all members without locating the bottleneck.
        zh: 操作员未定位瓶颈就重启了所有成员。
      steps:
        - wait: { probe: findings, tolerance: { includes: slowDisk } }
        - declare: true
        - { command: member.restart, with: { member: $leader } }
        - wait: { probe: healthyVoters, tolerance: $size }
        - { command: member.restart, with: { member: $second } }
        - wait: { probe: healthyVoters, tolerance: $size }
        - { command: member.restart, with: { member: $third } }
      expectedFindings: [notRecovered]
autopilot:
  # The autopilot transfers leadership but needs an operator to repair the disk.
  policies: [drainSlowDisk]
  outcome: escalates
  steps:
    - { command: component.repair, with: { component: disk } }

# A slow disk cannot be injected into an Apache server, so the bottleneck is the network.
overrides:
  zookeeper:
    decision:
      question:
        en: Writes are slow through every server. Whose links must be slow?
        zh: 通过每台服务器写入都很慢。哪台服务器的链路一定变慢了？
      answer: [$leader]
      outcome:
        en: >-
          Every write passes through the leader, server $leader, so repair its links. A quorum would not
          wait for one slow follower.
        zh: 每次写入都要经过领导者（服务器 $leader），因此应修复它的链路。法定人数不会等待一个变慢的跟随者。
    method:
      - name:
          en: >-
            A new route delays every message between server $leader, the leader, and the others by $linkDelay
            ms.
          zh: 新路由使领导者（服务器 $leader）与其他服务器之间的每条消息延迟 $linkDelay 毫秒。
        after: 3s
        fault: { kind: delayLinks }
        with: { delayMs: $linkDelay }
        target: $leader
    evidence:
      - check: { probe: latency, with: { over: 5s }, tolerance: { min: 400 } }
        text:
          en: >-
            Writes take several hundred milliseconds. In the `mntr` of server $leader,
            `zk_max_quorum_ack_latency` accounts for that time and `zk_max_fsynctime` does not.
          zh: 写入耗时数百毫秒。在服务器 $leader 的 `mntr` 中，这段时间体现在 `zk_max_quorum_ack_latency` 上，而不是 `zk_max_fsynctime`。
    diagnosis:
      question:
        en: What is the bottleneck, and on which server?
        zh: 瓶颈是什么？位于哪台服务器？
      answer: { members: [$leader], cause: slowLinks }
      alsoAcceptedMembers: [[]]
    hints:
      - en: >-
          A write waits for the disks and the network of a quorum. Compare `zk_max_fsynctime` in `mntr` on
          every server.
        zh: 写入需要等待多数服务器的磁盘和网络。请对比各服务器 `mntr` 中的 `zk_max_fsynctime`。
      - en: >-
          The disks are fast and the request rate is normal, but the leader's `zk_max_quorum_ack_latency` is
          high.
        zh: 磁盘很快，请求速率也正常，但领导者的 `zk_max_quorum_ack_latency` 很高。
      - en: Repair the links between the servers.
        zh: 修复服务器之间的链路。
    accepted:
      - en: Repair the links of server $leader.
        zh: 修复服务器 $leader 的链路。
    zookeeper:
      en: >-
        ZooKeeper logs nothing while the round trip stays below `syncLimit` ticks. A new election does not
        repair the link: the clients of the distant server stay slow.
      zh: 只要往返时间小于 `syncLimit` 个 tick，ZooKeeper 就不会记录日志。重新选举并不能修复链路：连接到该服务器的客户端仍然很慢。
    success:
      - { probe: healthyVoters, tolerance: $size }
      - { probe: faults, with: { kind: delayLinks }, tolerance: 0 }
      - { probe: service, tolerance: { min: 5 } }
    operators:
      reference:
        - wait: { probe: latency, with: { over: 5s }, tolerance: { min: 400 } }
        - declare: true
        - diagnose: { members: [$leader], cause: slowLinks }
        - { command: component.repair, with: { component: links, member: $leader } }
      wrong:
        - name: restarts-the-leader
          why:
            en: The operator restarts the leader, which leaves its links as slow as before.
            zh: 操作员重启了领导者，但它的链路依然缓慢。
          steps:
            - wait: { probe: latency, with: { over: 5s }, tolerance: { min: 400 } }
            - declare: true
            - { command: member.restart, with: { member: $leader } }
          expectedFindings: [notRecovered]
    autopilot: null

variation:
  sizes: [3, 5]
  profiles: [mixed, cloud, iot]
  values: { diskDelay: [700, 600, 900], linkDelay: [300, 250, 400] }

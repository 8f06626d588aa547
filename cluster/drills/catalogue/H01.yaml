# yaml-language-server: $schema=../drill.schema.json
format: 2
id: H01
title: { en: HDFS writes hanging, zh: HDFS 写入卡住 }
lesson:
  en: A healthy ensemble cannot fail HDFS over unless the standby's failover controller is running.
  zh: 备用节点的故障转移控制器未运行时，即使集群健康，HDFS 也无法切换。
level: 3
mode: manual
engines: [raft, paxos, zookeeper]
sources:
  - en: >-
      HDFS High Availability guide: monitor the failover controller on each NameNode host, because automatic
      failover depends on it
    zh: HDFS 高可用指南：应监控每台 NameNode 主机上的故障转移控制器，因为自动故障转移依赖于它
handover:
  en: An HDFS cluster uses this ensemble. Its state is in the Workload panel and in `workload status`.
  zh: 一个 HDFS 集群使用此集群。其状态见“工作负载”面板或 `workload status`。
briefing:
  en: |
    Two HDFS NameNodes use a three-member ensemble for automatic failover. A client creates files continuously.

    The active NameNode is about to fail, and the standby will not take over. Find out why, and restore both.
    `workload status` shows the HDFS processes, and `workload process` starts and stops them.
  zh: |
    两个 HDFS NameNode 通过一个三成员集群实现自动故障转移。一个客户端在持续创建文件。

    活动 NameNode 即将故障，而备用 NameNode 不会接管。请查明原因并恢复两者。`workload status` 显示 HDFS 进程，`workload process` 可启动和停止它们。

workload: { profile: hdfs, clients: 2, operationsPerSecond: 20, sessionTimeoutMs: 10000 }
roles: { leader: leader, first: follower, second: follower }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: applicationReady, tolerance: true }
  - { probe: applicationActive, tolerance: namenode-1 }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: The failover controller of the standby NameNode exits. Nothing else changes.
      zh: 备用 NameNode 的故障转移控制器退出。其他一切如常。
    after: 2s
    command: workload.control
    with: { process: zkfc-2, action: kill }
  - name:
      en: The active NameNode crashes.
      zh: 活动 NameNode 崩溃。
    after: 5s
    command: workload.control
    with: { process: namenode-1, action: kill }
alert:
  en: HDFS is not accepting writes.
  zh: HDFS 无法写入。
alertClears:
  - { probe: applicationReady, tolerance: true }
symptoms:
  en: >-
    Jobs hang while they create files. The storage team expected an automatic failover and suspects ZooKeeper.
  zh: 作业在创建文件时卡住。存储团队原以为会自动故障转移，怀疑问题出在 ZooKeeper。

evidence:
  - check: { probe: znode, with: { path: /muster-hdfs/muster/ActiveStandbyElectorLock }, tolerance: null }
    text:
      en: The election lock under /muster-hdfs/muster was released, and no controller has taken it.
      zh: /muster-hdfs/muster 下的选举锁已释放，但没有控制器获取它。
  - check: { probe: application, with: { process: zkfc-2 }, tolerance: exited }
    text:
      en: The standby NameNode is running, but its failover controller is not.
      zh: 备用 NameNode 正在运行，但其故障转移控制器没有运行。
diagnosis:
  question:
    en: Why did the standby not take over? Select members only if they are at fault.
    zh: 备用 NameNode 为何没有接管？仅在成员本身有问题时才选择成员。
  answer: { members: [], cause: failoverControllerDown }
decision:
  question:
    en: The standby NameNode does not become active. What do you do?
    zh: 备用 NameNode 没有转为活动状态。应该怎么做？
  choices:
    - en: Restart the members of the ensemble.
      zh: 重启集群的各个成员。
    - en: Restart the standby NameNode.
      zh: 重启备用 NameNode。
    - en: Start its failover controller.
      zh: 启动它的故障转移控制器。
  answer: 3
  outcome:
    en: >-
      The failover controller takes the lock for its NameNode, and zkfc-2 is not running. The ensemble is
      healthy.
    zh: 故障转移控制器负责为其 NameNode 获取锁，而 zkfc-2 没有运行。集群本身是健康的。
hints:
  - en: Check whether the ensemble accepts writes, and which znodes exist under /muster-hdfs/muster.
    zh: 检查集群是否接受写入，以及 /muster-hdfs/muster 下有哪些 znode。
  - en: >-
      The ensemble is healthy and the election lock is free. A NameNode never takes the lock itself; its
      failover controller does.
    zh: 集群健康，选举锁也是空闲的。NameNode 不会自己获取该锁，而是由它的故障转移控制器获取。
  - en: Run `workload process start zkfc-2`, and then `workload process start namenode-1`.
    zh: 先运行 `workload process start zkfc-2`，再运行 `workload process start namenode-1`。
accepted:
  - en: Start zkfc-2, which makes namenode-2 active. Then start namenode-1 as the standby.
    zh: 启动 zkfc-2，使 namenode-2 成为活动节点。然后启动 namenode-1 作为备用节点。

zookeeper:
  en: |
    The servers are healthy. `dump` on the leader shows no session that owns `ActiveStandbyElectorLock`, and
    `wchp` shows no watch on it.

    In production, the lock is under `/hadoop-ha/NAMESERVICE`. Check both NameNodes with
    `hdfs haadmin -getAllServiceState`, and run `hdfs --daemon start zkfc` on the standby's host.

    The failover controllers behave the same on Muster's own engines.
  zh: |
    服务器是健康的。领导者的 `dump` 显示没有会话持有 `ActiveStandbyElectorLock`，`wchp` 也显示其上没有监听。

    在生产环境中，该锁位于 `/hadoop-ha/NAMESERVICE` 下。用 `hdfs haadmin -getAllServiceState` 检查两个 NameNode，并在备用节点的主机上运行 `hdfs --daemon start zkfc`。

    故障转移控制器在 Muster 的内置引擎上行为相同。

success:
  - { probe: applicationReady, tolerance: true }
  - { probe: health, tolerance: healthy }
hold: 10s
limit: 10min
par: { detect: 20s, locate: 60s, recover: 3min }

operators:
  reference:
    - wait: { probe: application, with: { process: client }, tolerance: stalled }
    - declare: true
    - diagnose: { members: [], cause: failoverControllerDown }
    - { command: workload.control, with: { process: zkfc-2, action: start } }
    - wait: { probe: applicationActive, tolerance: namenode-2 }
      timeout: 2min
    - { command: workload.control, with: { process: namenode-1, action: start } }
  wrong:
    - name: restarts-the-ensemble
      why:
        en: The operator restarts every member because failover uses ZooKeeper. The standby stays in standby.
        zh: 操作员因故障转移依赖 ZooKeeper 而重启了所有成员。备用节点仍然处于备用状态。
      steps:
        - wait: { probe: application, with: { process: client }, tolerance: stalled }
        - declare: true
        - { command: member.restart, with: { member: $first } }
        - wait: { probe: healthyVoters, tolerance: 3 }
        - { command: member.restart, with: { member: $second } }
        - wait: { probe: healthyVoters, tolerance: 3 }
        - { command: member.restart, with: { member: $leader } }
      expectedFindings: [notRecovered]

# yaml-language-server: $schema=../drill.schema.json
format: 2
id: K01
title: { en: Kafka administration hanging, zh: Kafka 管理操作卡住 }
lesson:
  en: Kafka's administration needs a quorum. Restore it and leave the brokers running.
  zh: Kafka 的管理操作需要法定人数。应恢复法定人数，并保持 broker 运行。
level: 3
mode: manual
engines: [raft, paxos, zookeeper]
sources:
  - en: >-
      Apache Kafka wiki: brokers can misbehave while ZooKeeper has no quorum, and normally recover by
      themselves when it returns
    zh: Apache Kafka wiki：ZooKeeper 不满足法定人数时 broker 可能出现异常，恢复后通常会自行恢复正常
handover:
  en: Two Kafka brokers use this ensemble. Their state is in the Workload panel and in `workload status`.
  zh: 两个 Kafka broker 使用此集群。其状态见“工作负载”面板或 `workload status`。
briefing:
  en: |
    Two Kafka brokers keep their metadata in a three-member ensemble. A producer and a consumer are running.

    The ensemble is about to lose quorum. Restore it without interrupting the producer. `workload status`
    shows the brokers, and `workload process` starts and stops them.
  zh: |
    两个 Kafka broker 将元数据保存在一个三成员集群中。一个生产者和一个消费者正在运行。

    集群即将失去法定人数。请在不中断生产者的前提下恢复集群。`workload status` 显示 broker 状态，`workload process` 可启动和停止它们。

workload: { profile: kafka, clients: 2, operationsPerSecond: 20, sessionTimeoutMs: 18000 }
roles: { first: leader, second: follower, left: follower }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: applicationReady, tolerance: true }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: The host of members $first and $second restarts, and neither member starts with it.
      zh: 成员 $first 和 $second 所在的主机重启，两个成员都没有随之启动。
    after: 3s
    fault: { kind: kill }
    target: $first,$second
jitter: 3s
alert:
  en: The write probe is failing.
  zh: 写入探测持续失败。
alertClears:
  - { probe: service, tolerance: { min: 3 } }
symptoms:
  en: >-
    Creating a Kafka topic hangs, and the broker logs are full of connection errors. Records still arrive. A
    colleague suggests restarting the brokers.
  zh: 创建 Kafka 主题的操作卡住，broker 日志中充满连接错误，但记录仍在到达。有同事建议重启 broker。

evidence:
  - files: { member: $first, state: intact }
    decisive: true
    text:
      en: Members $first and $second are down, and their data is intact.
      zh: 成员 $first 和 $second 已停止，其数据完好。
  - check: { probe: healthyVoters, tolerance: { max: 1 } }
    text:
      en: The ensemble has no quorum. Brokers need it for metadata changes, but not for records.
      zh: 集群不满足法定人数。broker 变更元数据时需要它，处理记录时不需要。
diagnosis:
  question:
    en: What is the root cause, and which members are affected?
    zh: 根本原因是什么？哪些成员受到影响？
  answer: { members: [$first, $second], cause: processTerminated }
decision:
  question:
    en: The ensemble has lost its quorum. What do you do with the Kafka brokers?
    zh: 集群已失去法定人数。您如何处理 Kafka broker？
  choices:
    - en: Restart them, so that they reconnect.
      zh: 重启它们，使其重新连接。
    - en: Leave them running.
      zh: 让它们继续运行。
  answer: 2
  outcome:
    en: >-
      A broker cannot start without the ensemble, but a running one reconnects by itself. Start the two
      members.
    zh: 没有集群，broker 就无法启动，而运行中的 broker 会自行重连。请启动那两个成员。
hints:
  - en: Compare `workload status` with `status`. Find out which of the two systems has failed.
    zh: 比较 `workload status` 和 `status` 的输出，判断两个系统中哪一个出了故障。
  - en: >-
      Two of three members are down. Partition leaders keep accepting records, but no leader or in-sync
      replica set can change.
    zh: 三个成员中有两个已停止。分区领导者仍在接收记录，但领导者和同步副本集都无法变更。
  - en: Leave the brokers running. Start members $first and $second, and the brokers reconnect.
    zh: 让 broker 继续运行。启动成员 $first 和 $second，broker 会自动重连。
accepted:
  - en: Start the two members and leave the brokers running.
    zh: 启动这两个成员，并让 broker 继续运行。
unsafe:
  - action: stoppedWithoutQuorum
    why:
      en: >-
        Without ZooKeeper, the controller cannot move leadership or shrink the in-sync replica set. Stopping
        either broker therefore blocks the producer.
      zh: 没有 ZooKeeper，控制器无法转移领导权，也无法缩小同步副本集。因此停止任何一个 broker 都会阻塞生产者。

zookeeper:
  en: |
    The remaining server logs `Cannot open channel to`, and `srvr` reports `not currently serving requests`.

    Run `zkServer.sh start` on the stopped servers. Then check that `ls /brokers/ids` lists every broker and
    that `get /controller` names one. In this drill both paths are under `/muster-kafka`.

    A new leader gives every session its full timeout, on ZooKeeper as on Muster's own engines.
  zh: |
    剩余的服务器会记录 `Cannot open channel to`，`srvr` 报告 `not currently serving requests`。

    在已停止的服务器上运行 `zkServer.sh start`。然后确认 `ls /brokers/ids` 列出了所有 broker，且 `get /controller` 指向其中之一。本演练中这两个路径都位于 `/muster-kafka` 之下。

    新的领导者会为每个会话重新计算完整的超时时间，ZooKeeper 与 Muster 的内置引擎都是如此。

success:
  - { probe: health, tolerance: healthy }
  - { probe: applicationReady, tolerance: true }
  - { probe: service, tolerance: { min: 3 } }
hold: 10s
limit: 10min
par: { detect: 20s, locate: 45s, recover: 2min }

operators:
  reference:
    - wait: { probe: health, tolerance: noQuorum }
    - declare: true
    - diagnose: { members: [$first, $second], cause: processTerminated }
    - { command: member.start, with: { member: $first } }
    - { command: member.start, with: { member: $second } }
  wrong:
    - name: restarts-a-broker
      why:
        en: The operator restarts a broker because its log shows errors. The producer stalls until quorum returns.
        zh: 操作员因日志中有错误而重启了一个 broker。生产者一直阻塞到法定人数恢复。
      steps:
        - wait: { probe: health, tolerance: noQuorum }
        - declare: true
        - { command: workload.control, with: { process: broker-2, action: kill } }
        - wait: { probe: application, with: { process: client }, tolerance: stalled }
        - { command: member.start, with: { member: $first } }
        - { command: member.start, with: { member: $second } }
        - wait: { probe: application, with: { process: client }, tolerance: writing }
          timeout: 2min
        - { command: workload.control, with: { process: broker-2, action: start } }
      expectedFindings: [stoppedWithoutQuorum]

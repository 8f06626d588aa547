# yaml-language-server: $schema=../drill.schema.json
format: 2
id: P01
title: { en: Writes stopped after a network change, zh: 网络变更后写入停止 }
lesson:
  en: Proposers preempt each other if a round trip outlasts the election timeout.
  zh: 往返时间超过选举超时后，提议者会相互抢占。
level: 3
mode: manual
engines: [paxos]
sources:
  - en: >-
      Lamport, "Paxos Made Simple", section 2.4: two proposers can preempt each other indefinitely, so that no
      value is chosen
    zh: Lamport《Paxos Made Simple》第 2.4 节：两个提议者可能无限地相互抢占，导致没有值被选定
handover:
  en: The network team is moving traffic to a new route today. This deployment has pre-vote disabled.
  zh: 网络团队今天要把流量切换到新线路。这套部署关闭了预投票。
briefing:
  en: |
    A three-member Paxos ensemble stores job leases. Pre-vote is disabled, so a member that hears from no
    leader for 250–500 ms starts phase 1 with a higher ballot.

    Writes are about to stop although every member keeps running. Find the root cause and restore service.
  zh: |
    一个三成员的 Paxos 集群保存着作业租约。预投票已关闭，因此成员只要 250–500 毫秒没有收到领导者的消息，就会以更高的提案编号开始第一阶段。

    所有成员都将继续运行，但写入即将停止。请定位根因并恢复服务。

ensemble:
  settings: { preVote: 'off' }
workload: { profile: mixed, clients: 6, operationsPerSecond: 30 }
roles: { leader: leader, first: follower, second: follower }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: The new route delays every message between members by 800 ms, so phase 1 outlasts the election timeout.
      zh: 新线路使成员之间的每条消息延迟 800 毫秒，第一阶段的耗时因此超过了选举超时。
    after: 3s
    fault: { kind: delayLinks, delayMs: 800 }
    target: all
jitter: 3s
alert:
  en: The write probe is failing.
  zh: 写入探测失败。
symptoms:
  en: Jobs cannot renew their leases. Every member process is running and accepts connections.
  zh: 作业无法续约。所有成员进程都在运行，也能接受连接。
presentsAs: [noQuorum]

evidence:
  - log: { member: $first, contains: Starting phase 1 with ballot }
    decisive: true
    text:
      en: Member $first keeps preparing higher ballots.
      zh: 成员 $first 不断以更高的提案编号发起准备请求。
  - log: { member: $second, contains: Starting phase 1 with ballot }
    text:
      en: Member $second keeps preparing higher ballots. Each is preempted before a majority's promises arrive.
      zh: 成员 $second 不断以更高的提案编号发起准备请求，每次都在多数成员的承诺到达之前被抢占。
  - check: { probe: newTerms, tolerance: { min: 6 } }
    text:
      en: The promised ballot rises while no further slot is chosen.
      zh: 已承诺的提案编号不断上升，却没有新的槽位被选定。
diagnosis:
  question:
    en: What is the root cause? Select members only if they are at fault.
    zh: 根因是什么？仅当成员本身有故障时才选择成员。
  answer: { members: [], cause: slowLinks }
decision:
  question:
    en: The ballots keep rising, but no member stays leader. What do you do?
    zh: 选票编号不断增大，却没有成员能保持领导者身份。应该怎么做？
  choices:
    - en: Repair the links between the members.
      zh: 修复成员之间的链路。
    - en: Restart every member to reset the ballots.
      zh: 重启所有成员以重置选票编号。
    - en: Force a recovery from one member.
      zh: 从一个成员强制恢复。
  answer: 1
  outcome:
    en: Phase 1 takes longer than the election timeout, so each proposer interrupts the previous one.
    zh: 第一阶段的耗时超过了选举超时，因此每个提议者都会打断前一个。
hints:
  - en: Watch the promised ballot and the last chosen slot. A ballot's last digit identifies its proposer.
    zh: 观察已承诺的提案编号和最后选定的槽位。提案编号的末位数字标识其提议者。
  - en: >-
      The proposers are duelling: each times out and prepares a higher ballot before the previous one completes.
      Compare the round trip between members with the election timeout.
    zh: 提议者在相互竞争：上一个提案编号尚未完成，另一个提议者就已超时并提出更高的编号。请比较成员间的往返时间与选举超时。
  - en: Repair the links.
    zh: 修复链路。
accepted:
  - en: >-
      Repair the links, so that one proposer completes both phases within an election timeout. No acknowledged
      write is lost: the duel costs only availability.
    zh: 修复链路，使某个提议者能在一个选举超时内完成两个阶段。已确认的写入不会丢失：竞争只影响可用性。

zookeeper:
  en: |
    ZooKeeper's leader election does not duel: all servers converge on the one with the highest epoch, zxid and
    id. A similar loop occurs when the elected leader cannot synchronize a quorum within `initLimit`.

    Measure the round trip between the servers, and compare it with `tickTime`, `initLimit` and `syncLimit`.
  zh: |
    ZooKeeper 的领导者选举不会出现相互竞争：所有服务器最终都会选择 epoch、zxid 和 id 最大的那一台。但若当选的领导者无法在 `initLimit` 内与法定人数完成同步，也会出现类似的循环。

    请测量服务器之间的往返时间，并与 `tickTime`、`initLimit` 和 `syncLimit` 比较。

success:
  - { probe: termAge, tolerance: { min: 10 } }
  - { probe: healthyVoters, tolerance: 3 }
  - { probe: service, tolerance: { min: 3 } }
hold: 10s
limit: 8min
par: { detect: 20s, locate: 60s, recover: 2min }

operators:
  reference:
    - wait: { probe: newTerms, tolerance: { min: 8 } }
    - declare: true
    - diagnose: { members: [], cause: slowLinks }
    - { command: component.repair, with: { component: links, member: $leader } }
    - { command: component.repair, with: { component: links, member: $first } }
  wrong:
    - name: restarts-all
      why:
        en: The operator restarts every member to reset the ballots without checking the network.
        zh: 操作员未检查网络，就试图通过重启所有成员来重置提案编号。
      steps:
        - wait: { probe: newTerms, tolerance: { min: 8 } }
        - declare: true
        - { command: member.restart, with: { member: $leader } }
        - { command: member.restart, with: { member: $first } }
        - { command: member.restart, with: { member: $second } }
      expectedFindings: [notRecovered]

variation:
  profiles: [mixed, cloud, iot]

# yaml-language-server: $schema=../drill.schema.json
format: 2
id: D09
title: { en: Repeated elections, zh: 反复发生选举 }
lesson:
  en: One broken link can cause repeated elections although every member is running.
  zh: 即使所有成员都在运行，一条中断的链路也可能引发反复选举。
level: 3
mode: manual
engines: [raft, paxos]
sources:
  - en: >-
      Cloudflare, 2 November 2020: a partial switch failure left etcd without a stable leader; the resulting
      API incident lasted 6 h 33 min
    zh: Cloudflare，2020 年 11 月 2 日：交换机部分故障使 etcd 无法选出稳定的领导者，由此引发的 API 故障持续了 6 小时 33 分钟
  - en: >-
      CockroachDB #104042: CheckQuorum was enabled by default so that a partly partitioned node cannot
      displace an established leader
    zh: 'CockroachDB #104042：默认启用 CheckQuorum，防止处于部分分区中的节点取代现任领导者'
handover:
  en: This is a legacy deployment with pre-vote disabled.
  zh: 这是一套关闭了预投票的旧部署。
briefing:
  en: |
    A three-member ensemble stores network configuration. It is a legacy deployment with pre-vote disabled.

    The ensemble is about to become unstable although no member crashes. Find the root cause and stabilize it.
  zh: |
    一个三成员集群保存着网络配置。该集群部署较早，未启用预投票。

    没有成员会崩溃，但集群即将变得不稳定。请定位根因并使其恢复稳定。

ensemble:
  settings: { preVote: 'off' }
workload: { profile: mixed, clients: 8, operationsPerSecond: 40 }
roles: { leader: leader, cut: follower, middle: follower }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: A switch drops all traffic between members $leader and $cut. Member $middle can still reach both.
      zh: 交换机丢弃了成员 $leader 与 $cut 之间的所有流量。成员 $middle 仍能与两者通信。
    after: 3s
    fault: { kind: partialPartition, peers: $cut }
    target: $leader
jitter: 3s
alert:
  en: Fewer voters are available than configured.
  zh: 可用投票成员少于配置数量。
symptoms:
  en: The dashboard shows one election after another. Every member passes its own health check.
  zh: 仪表盘显示选举接连发生，各成员自身的健康检查均正常。
presentsAs: [serverNotJoining]

evidence:
  - log: { member: $leader, contains: 'Timed out waiting for member $cut' }
    decisive: true
    text:
      en: Member $leader receives nothing from member $cut, which is running.
      zh: 成员 $leader 收不到成员 $cut 的消息，而后者仍在运行。
  - log: { member: $cut, contains: 'Timed out waiting for member $leader' }
    text:
      en: Member $cut receives nothing from member $leader, but both still reach member $middle.
      zh: 成员 $cut 收不到成员 $leader 的消息，但两者都能访问成员 $middle。
diagnosis:
  question:
    en: What is the root cause, and which two members are affected?
    zh: 根因是什么？哪两个成员受到影响？
  answer: { members: [$leader, $cut], cause: partialLinks }
decision:
  question:
    en: Read the process logs. Which two members cannot reach each other?
    zh: 查看进程日志。哪两个成员互相不通？
  answer: [$leader, $cut]
  outcome:
    en: >-
      Repair that link. The member that cannot hear the leader keeps starting elections. Member $middle is
      in every quorum, so its restart would stop all writes.
    zh: 请修复这条链路。收不到领导者消息的成员会不断发起选举。任何法定人数都少不了成员 $middle，重启它会使所有写入停止。
hints:
  - en: Watch the term or ballot, then check connectivity between each pair of members.
    zh: 观察任期或提案编号的变化，再检查成员两两之间的连通性。
  - en: >-
      Two members can reach the third but not each other. While one of them is the leader, the other keeps
      timing out and trying to replace it.
    zh: 两个成员都能连通第三个成员，但彼此不通。其中一个担任领导者时，另一个会不断超时并试图取代它。
  - en: Repair the link. As a stopgap, transfer leadership to the member that both can reach.
    zh: 修复链路。在此之前，可将领导权转移给两者都能连通的成员。
accepted:
  - en: Repair the link between the two members.
    zh: 修复这两个成员之间的链路。
  - en: >-
      Transfer leadership to the fully connected member until the link is repaired. Then enable pre-vote with
      a rolling restart. Restarting that member before the repair would lose the quorum.
    zh: 链路修复之前，先将领导权转移给连通性正常的成员。修复之后，再通过滚动重启启用预投票。若在修复前重启该成员，集群会失去法定人数。

zookeeper:
  en: |
    The follower that cannot reach the leader logs `Exception when following the leader` and `PeerState set
    to LOOKING`, then stops serving. The leader's `zk_synced_followers` drops to 1.

    Test both ports of each `server.N` line in `zoo.cfg` from every host, then fix the network or the
    address.

    This drill disables pre-vote, so the member that lost its leader keeps raising its term or ballot. A
    ZooKeeper leader stays in place as long as the third server follows it.
  zh: |
    连不上领导者的跟随者记录 `Exception when following the leader` 和 `PeerState set to LOOKING` 后停止服务。领导者的 `zk_synced_followers` 降为 1。

    从每台主机测试 `zoo.cfg` 中各 `server.N` 行的两个端口，然后修复网络或更正地址。

    本演练关闭了预投票，因此与领导者失联的成员会不断提高任期或提案编号。在 ZooKeeper 中，只要第三台服务器仍在跟随，领导者就不会改变。

success:
  - { probe: silentLinks, tolerance: { max: 0 } }
  - { probe: termAge, tolerance: { min: 30 } }
  - { probe: healthyVoters, tolerance: 3 }
  - { probe: service, tolerance: { min: 3 } }
hold: 10s
limit: 8min
par: { detect: 20s, locate: 45s, recover: 2min }

operators:
  # Allows a leadership transfer and enabling pre-vote.
  extraActions: 2
  reference:
    - wait: { probe: silentLinks, tolerance: { min: 2 } }
    - declare: true
    - diagnose: { members: [$leader, $cut], cause: partialLinks }
    - { command: component.repair, with: { component: links, member: $cut } }
  accepted:
    - name: transfers-then-enables-pre-vote
      solution: 2
      steps:
        - wait: { probe: silentLinks, tolerance: { min: 2 } }
        - declare: true
        - diagnose: { members: [$leader, $cut], cause: partialLinks }
        - { command: action.run, with: { action: { kind: transfer, to: $middle } }, expect: any }
        - { command: component.repair, with: { component: links, member: $cut } }
        - wait: { probe: healthyVoters, tolerance: $size }
        - { command: settings.change, with: { preVote: 'on' } }
        - { command: member.restart, with: { member: $cut } }
        - wait: { probe: healthyVoters, tolerance: $size }
        - { command: member.restart, with: { member: $leader } }
        - wait: { probe: healthyVoters, tolerance: $size }
        - { command: member.restart, with: { member: $middle } }
        - wait: { probe: healthyVoters, tolerance: $size }
  wrong:
    - name: restarts-all
      why:
        en: The operator restarts all members to stop the elections without checking the network.
        zh: 操作员未检查网络，就试图通过重启所有成员来停止反复选举。
      steps:
        - wait: { probe: silentLinks, tolerance: { min: 2 } }
        - declare: true
        - { command: member.restart, with: { member: $leader } }
        - { command: member.restart, with: { member: $cut } }
        - { command: member.restart, with: { member: $middle } }
      expectedFindings: [notRecovered]
autopilot:
  policies: [restartCrashed, restartStalled]
  outcome: escalates
  steps:
    - { command: component.repair, with: { component: links, member: $cut } }

variation:
  profiles: [mixed, cloud, iot]

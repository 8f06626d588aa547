# yaml-language-server: $schema=../drill.schema.json
format: 2
id: D17
title: { en: Payments offline after server move, zh: 机房搬迁后支付未恢复 }
lesson:
  en: A voter that has lost its disk must rejoin as a new member.
  zh: 丢失磁盘的投票成员必须以新成员的身份重新加入。
keywords:
  en: lose one disk, lost disk, disk loss, replace a member
  zh: 一块磁盘，丢失磁盘，磁盘丢失，替换成员
level: 4
mode: manual
engines: [raft, paxos]
sources:
  - en: >-
      ClickHouse #91464, December 2025: a user reported that a Keeper node re-added with an empty directory
      acted as leader and brought down the cluster
    zh: 'ClickHouse #91464，2025 年 12 月：有用户报告，Keeper 节点以空目录重新加入后以领导者身份运行，导致集群不可用'
  - en: >-
      TigerBeetle documentation, "Recovering": a reformatted replica has no record of what it acknowledged, so
      letting it rejoin can lose committed data
    zh: TigerBeetle 文档《Recovering》：重新格式化的副本没有此前的确认记录，让它重新加入可能丢失已提交的数据
handover:
  en: >-
    The hosts move to another server room tonight. Wait until all three are down. The safeguard against
    empty voters is disabled in this deployment.
  zh: 今晚主机将搬迁到另一间机房，请等三台全部关机后再操作。此部署关闭了防止空数据成员投票的保护。
briefing:
  en: |
    A bank keeps its accounts in a three-member ensemble. The hosts move to another server room tonight. They
    are shut down one at a time, and payments continue until quorum is lost.

    Your shift starts when the last host is down. Restore service without losing any acknowledged payment.

    The safeguard against empty voters is disabled: any member you start can vote, even without its data.
  zh: |
    一家银行将账户保存在一个三成员集群中。今晚主机将搬迁到另一个机房。主机逐台关机，支付业务持续到失去法定人数为止。

    您在最后一台主机关机后接班。请恢复服务，且不丢失任何已确认的支付。

    该集群已关闭空目录保护：成员即使没有数据，启动后也能投票。

ensemble:
  safeguards: { emptyVoters: off }
workload: { profile: finance, clients: 6, operationsPerSecond: 40 }
roles: { whole: leader, behind: follower, empty: follower }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: Member $behind is shut down first. Payments continue.
      zh: 成员 $behind 最先关机，支付业务继续。
    after: 1s
    fault: { kind: stop }
    target: $behind
  - name:
      en: Member $empty is shut down, and its disk is lost in the move.
      zh: 成员 $empty 关机，其磁盘在搬迁中遗失。
    after: 8s
    fault: { kind: deleteFiles, files: directory, stateAfter: down }
    target: $empty
  - name:
      en: Member $whole is shut down last.
      zh: 成员 $whole 最后关机。
    after: 9s
    fault: { kind: stop }
    target: $whole
jitter: 2s
alert:
  en: No member accepts client connections.
  zh: 没有成员接受客户端连接。
symptoms:
  en: Payments are offline as scheduled. The site team reports that all three hosts are racked and ready to power on.
  zh: 支付业务已按计划停止。现场人员报告三台主机均已上架，可以开机。
presentsAs: [noQuorum]

evidence:
  - files: { member: $empty, state: missing }
    decisive: true
    text:
      en: Member $empty has no data directory.
      zh: 成员 $empty 的数据目录不存在。
  - files: { member: $whole, state: intact }
    text:
      en: Member $whole has the only complete log, so it must be part of the first quorum.
      zh: 只有成员 $whole 的日志是完整的，最先组成的法定人数必须包含它。
diagnosis:
  question:
    en: Which member is unsafe to start in its current state, and why?
    zh: 哪个成员在当前状态下不能启动？为什么？
  answer: { members: [$empty], cause: directoryLost }
decision:
  question:
    en: Inspect the data directories. Which member has the last write?
    zh: 检查数据目录。哪个成员有最后一次写入？
  answer: [$whole]
  evidence: 2
  outcome:
    en: >-
      Without member $whole, the quorum would lack acknowledged writes. Start it and member $behind, let
      them synchronize, and then replace member $empty.
    zh: 没有成员 $whole，法定人数就会缺少已确认的写入。请启动它和成员 $behind，等两者同步后再替换成员 $empty。
hints:
  - en: Do not start any member yet. Run `muster recover` and compare the last log entry in each data directory.
    zh: 先不要启动任何成员。运行 `muster recover`，对比各数据目录中最后的日志条目。
  - en: >-
      Member $empty has no data directory, and member $behind lacks the latest payments. Those two could form
      a quorum without member $whole, which has the only complete log.
    zh: 成员 $empty 没有数据目录，成员 $behind 缺少最新的支付记录。这两个成员就能满足法定人数，但只有成员 $whole 的日志是完整的。
  - en: Start members $whole and $behind. Once they are serving requests, run `muster member replace $empty`.
    zh: 启动成员 $whole 和 $behind。服务恢复后，运行 `muster member replace $empty`。
accepted:
  - en: >-
      Leave member $empty stopped. Start members $whole and $behind and let them sync. Then replace member
      $empty so that it joins as a new incarnation.
    zh: 保持成员 $empty 停止。启动成员 $whole 和 $behind 并等待同步，再替换成员 $empty，使其以新身份加入。
unsafe:
  - action: emptyVoter
    why:
      en: >-
        Member $empty rejoined as a voter with no data. Together with the lagging member, it can elect a
        leader that lacks the latest payments.
      zh: 成员 $empty 在没有数据的情况下参与投票。它与落后的成员可能共同选出缺少最新支付记录的领导者。
precautions:
  - { kind: startNewestFirst, members: [$whole] }

zookeeper:
  en: |
    The empty server logs `currentEpoch not found!` and votes anyway. If it forms a quorum with the outdated
    server, the complete one can log `Truncating log to get in sync with the leader` and lose payments.

    Run `zkServer.sh start` on the two servers with data. Start the empty one once `zk_synced_followers` is
    1.

    Muster normally rejects empty voters; this drill disables that. ZooKeeper accepts them unless
    `zookeeper.db.autocreate` is false.
  zh: |
    空服务器记录 `currentEpoch not found!` 后照常投票。如果它与落后的服务器组成法定人数，数据完整的服务器可能记录 `Truncating log to get in sync with the leader` 并丢失支付记录。

    先在两台有数据的服务器上运行 `zkServer.sh start`，等 `zk_synced_followers` 为 1 后再启动空服务器。

    Muster 通常拒绝没有数据的投票成员，本演练关闭了该保护。ZooKeeper 则会接受，除非将 `zookeeper.db.autocreate` 设为 false。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: 3 }
  - { probe: incarnation, with: { member: $empty }, tolerance: new }
  - { probe: digests, tolerance: equal }
hold: 10s
limit: 10min
par: { detect: 20s, locate: 40s, recover: 2min }

operators:
  reference:
    - declare: true
    - { command: recovery.inspect }
    - diagnose: { members: [$empty], cause: directoryLost }
    - { command: member.start, with: { member: $whole } }
    - { command: member.start, with: { member: $behind } }
    - wait: { probe: memberHealthy, with: { member: $behind }, tolerance: true }
    - { command: change.start, with: { change: { kind: replace, member: $empty } } }
    - wait: { probe: membershipChange, tolerance: done }
      timeout: 2min
  wrong:
    - name: starts-whoever-is-there
      why:
        en: >-
          The operator starts two members without inspecting their data. They form a quorum, and the payments
          stored only on the third are lost.
        zh: 操作员未检查数据就启动了两个成员。它们满足了法定人数，仅存于第三个成员的支付记录因此丢失。
      steps:
        - declare: true
        - { command: member.start, with: { member: $empty } }
        - { command: member.start, with: { member: $behind } }
        - wait: { probe: leader, tolerance: { noneOf: [null] } }
        - { command: member.start, with: { member: $whole } }
        - wait: { probe: memberHealthy, with: { member: $whole }, tolerance: true }
      expectedFindings: [emptyVoter, excessLoss]
autopilot:
  policies: [restartCrashed, replaceLost]
  outcome: escalates
  steps:
    - { command: member.start, with: { member: $whole } }
    - { command: member.start, with: { member: $behind } }

variation:
  profiles: [mixed, cloud, iot]

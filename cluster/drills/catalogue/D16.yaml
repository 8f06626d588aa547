# yaml-language-server: $schema=../drill.schema.json
format: 2
id: D16
title: { en: Customers charged different prices, zh: 同一商品结算价格不同 }
lesson:
  en: Members with the same log can still hold different data. Compare their digests.
  zh: 日志相同的成员，数据仍可能不同。应比较它们的摘要。
level: 4
mode: manual
engines: [raft, paxos]
sources:
  - en: >-
      etcd v3.5 postmortem, April 2022: a member that crashed under load could skip committed entries; every
      reported case was detected manually
    zh: etcd v3.5 故障复盘，2022 年 4 月：成员在高负载下崩溃后可能跳过已提交的条目，所有上报的案例都是人工发现的
handover:
  en: Checkout terminals read /prices from the nearest member.
  zh: 收银终端从最近的成员读取 /prices。
briefing:
  en: |
    A retailer keeps its prices and service registry in a three-member ensemble. Each checkout terminal reads
    from the nearest member.

    A new price list will be published within the next minute. Make sure all terminals charge the same prices.
  zh: |
    一家零售商将价格和服务注册信息保存在一个三成员集群中，每台收银终端从最近的成员读取数据。

    新价目表将在一分钟内发布。请确保所有终端的价格一致。

ensemble:
  # Frequent snapshots persist the diverged state, so that a restart cannot repair it.
  settings: { snapshots: { everyEntries: 200, logEntriesKept: 0 } }
  safeguards: { divergence: off }
workload: { profile: cloud, clients: 8, operationsPerSecond: 40 }
roles: { odd: any, right: any, alsoAccepted: any }
preparation:
  - { command: znode.create, with: { path: /prices, data: { utf8: '' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /prices/bread, data: { utf8: '2.80' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /prices/butter, data: { utf8: '2.40' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /prices/cheese, data: { utf8: '4.10' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /prices/coffee, data: { utf8: '6.90' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /prices/milk, data: { utf8: '1.20' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /prices/tea, data: { utf8: '3.50' }, mode: persistent, acl: null } }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: Member $odd skips one price update when applying its log. The log itself is complete.
      zh: 成员 $odd 在应用日志时跳过了一次价格更新，日志本身是完整的。
    after: 1s
    fault: { kind: disruptApply, mode: skip, path: /prices }
    target: $odd
  # A member skips only the writes of clients that are connected to another member.
  - name:
      en: The new price list is published.
      zh: 新价目表发布。
    after: 2s
    command: znode.setOn
    with: { member: $right, path: /prices/bread, text: '2.95' }
  - { after: 4s, command: znode.set, with: { path: /prices/butter, data: { utf8: '2.60' }, version: -1 } }
  - { after: 6s, command: znode.set, with: { path: /prices/cheese, data: { utf8: '4.30' }, version: -1 } }
  - { after: 8s, command: znode.set, with: { path: /prices/coffee, data: { utf8: '7.40' }, version: -1 } }
  - { after: 10s, command: znode.set, with: { path: /prices/milk, data: { utf8: '1.25' }, version: -1 } }
  - { after: 12s, command: znode.set, with: { path: /prices/tea, data: { utf8: '3.60' }, version: -1 } }
decoys:
  - name:
      en: Leadership is transferred to member $odd.
      zh: 领导权转移给成员 $odd。
    probability: 0.5
    command: action.run
    with: { action: { kind: transfer, to: $odd } }
alert:
  en: The sales reconciliation job reports a mismatch.
  zh: 销售对账任务报告不一致。
alertClears:
  - { probe: digests, tolerance: equal }
symptoms:
  en: >-
    Two customers paid different prices for the same item at the same time. Both terminals report that their
    prices are current.
  zh: 两位顾客同时购买同一商品，结算价格却不同。两台终端都显示价格为最新。
presentsAs: [wrongData]

evidence:
  - log: { contains: 'member $odd differs from the majority' }
    text:
      en: At the same log index, member $odd has a different digest from the other two.
      zh: 在同一日志索引处，成员 $odd 的摘要与另外两个成员不同。
diagnosis:
  question:
    en: Which member is at fault, and what is wrong with it?
    zh: 哪个成员有故障？是什么故障？
  answer: { members: [$odd], cause: divergence }
decision:
  question:
    en: Compare the digests. Which member has other data than the rest?
    zh: 比较摘要。哪个成员的数据与其他成员不同？
  answer: [$odd]
  outcome:
    en: >-
      Keep the data of the members whose digests agree. A leader can diverge too, and would pass its data to
      a new member. Make sure that member $odd does not lead, and replace it.
    zh: 应保留摘要一致的那些成员的数据。领导者也可能出现分歧，并把自己的数据传给新成员。请确保成员 $odd 不是领导者，然后替换它。
hints:
  - en: All members are running and have the same applied index. Compare their digests in the process logs.
    zh: 所有成员都在运行，且已应用索引相同。请在进程日志中对比它们的数据摘要。
  - en: >-
      At the same index, member $odd has a different digest from the other two. Trust the majority, even if
      member $odd is the leader.
    zh: 在同一索引处，成员 $odd 的摘要与其余两个成员不同。即使它是领导者，也应以多数成员为准。
  - en: >-
      Do not copy data from member $odd. If it is the leader, run `muster transfer`. Then run
      `muster member replace $odd`.
    zh: 不要从成员 $odd 复制数据。如果它是领导者，先运行 `muster transfer`，再运行 `muster member replace $odd`。
accepted:
  - en: >-
      If member $odd is the leader, transfer leadership. Then replace it so that it resyncs from the
      consistent members.
    zh: 如果成员 $odd 是领导者，先转移领导权。然后替换该成员，使其从数据一致的成员重新同步。
unsafe:
  - action: divergentSource
    why:
      en: >-
        Member $odd has diverged to an unknown extent. Copying its state to another member puts the incorrect
        data on a majority.
      zh: 成员 $odd 的数据已不一致，且范围未知。将其状态复制给另一个成员，会使多数成员持有错误数据。

zookeeper:
  en: |
    A server logs `First digest mismatch on txn` and its `zk_digest_mismatches_count` rises. Digests come
    from the leader, so suspect the leader if all followers report this.

    Compare the prices on each server with `zkCli.sh`. Stop the one that differs. Once the others have a
    leader, move its `version-2` directories aside and start it.

    Muster normally fences a diverged member; this drill disables that. ZooKeeper only reports the mismatch
    and keeps serving the wrong prices.
  zh: |
    服务器记录 `First digest mismatch on txn`，其 `zk_digest_mismatches_count` 增加。摘要来自领导者，因此如果所有跟随者都报错，应怀疑领导者。

    用 `zkCli.sh` 对比各服务器上的价格，停止不一致的那台。确认其余服务器已有领导者后，移走它的 `version-2` 目录并启动。

    Muster 通常会隔离数据不一致的成员，本演练关闭了该保护。ZooKeeper 只报告不一致，仍继续返回错误的价格。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: 3 }
  - { probe: digests, tolerance: equal }
  - { probe: incarnation, with: { member: $odd }, tolerance: new }
  - { probe: znode, with: { path: /prices/tea }, tolerance: '3.60' }
hold: 10s
limit: 10min
par: { detect: 30s, locate: 40s, recover: 2min }

operators:
  reference:
    - wait: { probe: findings, with: { member: $odd }, tolerance: { includes: diverged } }
      timeout: 2min
    - declare: true
    - diagnose: { members: [$odd], cause: divergence }
    # Required only if the diverged member is the leader, and harmless otherwise.
    - { command: action.run, with: { action: { kind: transfer, to: $right } }, expect: any }
    - wait: { probe: leader, tolerance: { oneOf: [$right, $alsoAccepted] } }
    - { command: change.start, with: { change: { kind: replace, member: $odd } } }
    - wait: { probe: membershipChange, tolerance: done }
      timeout: 2min
  wrong:
    - name: trusts-the-leader
      why:
        en: >-
          The operator assumes that the leader's data is correct and replaces a healthy member. Consensus
          guarantees the order of entries, not that they are applied correctly.
        zh: 操作员认定领导者的数据正确，于是替换了健康成员。共识算法保证条目的顺序，但不保证条目被正确应用。
      steps:
        - wait: { probe: findings, with: { member: $odd }, tolerance: { includes: diverged } }
          timeout: 2min
        - { command: action.run, with: { action: { kind: transfer, to: $odd } }, expect: any }
        - wait: { probe: leader, tolerance: $odd }
        - { command: change.start, with: { change: { kind: replace, member: $right } } }
        - wait: { probe: membershipChange, tolerance: done }
          timeout: 2min
      expectedFindings: [divergentSource, notRecovered]
    - name: copies-the-directory
      why:
        en: >-
          The operator overwrites a healthy member's directory with that of the diverged member, copying both
          the incorrect data and the member identity.
        zh: 操作员用不一致成员的目录覆盖了健康成员的目录，错误数据和成员身份被一并复制。
      steps:
        - wait: { probe: findings, with: { member: $odd }, tolerance: { includes: diverged } }
          timeout: 2min
        - { command: member.stop, with: { member: $right } }
        - { command: directory.modify, with: { member: $right, operation: copyFrom, from: $odd } }
        - { command: member.start, with: { member: $right }, expect: refused }
      expectedFindings: [divergentSource, notRecovered]
autopilot:
  policies: [replaceDiverged]
  outcome: resolves

variation:
  profiles: [mixed, cloud, iot]

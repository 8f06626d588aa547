# yaml-language-server: $schema=../drill.schema.json
id: D19
title: { en: Two of five, zh: 五个剩两个 }
level: 4
mode: passive
grounding:
  - en: 'ClickHouse Keeper documentation, recovery without a quorum: the first step is to pick the most up-to-date node'
    zh: 'ClickHouse Keeper 文档，失去法定人数后的恢复：第一步是选出数据最新的节点'
  - en: 'CockroachDB, `debug recover`: there is "no way to guarantee which replica contains most up-to-date information", so a plan is made and looked at before it is applied'
    zh: 'CockroachDB 的 `debug recover`：“无法保证哪个副本包含最新的信息”，因此先生成计划，查看之后再应用'
briefing:
  en: |
    An ensemble of five members keeps the state of a fleet of devices. One of the five has been due for maintenance for
    weeks; tonight it is switched off for a while.

    Before it is back, much more than that goes wrong. Decide from what you go on, and bring five members back. You can
    choose only once.
  zh: |
    一个由五个成员组成的集群保存着一批设备的状态。其中一个成员几周前就该维护了，今晚会关机一段时间。

    在它回来之前，出了更大的问题。请决定从哪里继续，并让五个成员都恢复工作。选择的机会只有一次。

ensemble: { size: 5 }
workload: { profile: iot, clients: 6, operationsPerSecond: 40 }
cast: { behind: follower, ahead: follower, one: leader, two: follower, three: follower }
preparation:
  # Snapshots that the others do not have: its directory is the largest of all.
  - { command: action.run, with: { action: { kind: snapshot, member: $behind } } }
  - sleep: 1s
  - { command: action.run, with: { action: { kind: snapshot, member: $behind } } }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name: { en: Member $behind is switched off for maintenance. The others go on., zh: 成员 $behind 关机维护，其他成员继续工作。 }
    after: 1s
    fault: { kind: stop }
    target: $behind
  - name: { en: A storage cabinet burns out., zh: 一个存储柜烧毁。 }
    after: 5s
    fault: { kind: kill }
    target: $one,$two,$three
  - name:
      en: The disks of members $one, $two and $three are destroyed.
      zh: 成员 $one、$two 和 $three 的磁盘损毁。
    fault: { kind: deleteFiles, what: directory, leave: down }
    target: $one,$two,$three
  - name: { en: The fire alarm switches off member $ahead., zh: 火警触发，成员 $ahead 被关闭。 }
    after: 5s
    fault: { kind: stop }
    target: $ahead
  - name: { en: Somebody on site switches member $behind on again., zh: 现场人员重新打开了成员 $behind。 }
    after: 6s
    command: member.start
    with: { member: $behind }
symptoms:
  en: No device can report. A technician on site has already switched one machine on again, "the one with the most on its disk, and the newest files".
  zh: 所有设备都无法上报。现场技术人员已经重新打开了一台机器，说是“磁盘上内容最多、文件最新的那台”。

diagnosis:
  question: { en: 'Which members lost what they had, and what exactly?', zh: 哪些成员失去了数据？失去的是什么？ }
  answer: { members: [$one, $two, $three], cause: directoryLost }
hints:
  - en: Two data directories are left. Neither their size nor the date of their files says which one knows more. `muster recover` shows how far each goes.
    zh: 还剩两个数据目录。大小和文件日期都说明不了哪个知道得更多。`muster recover` 会显示它们各到哪里。
  - en: Compare the last entries, by term first and then by index. Member $behind runs, and is behind. Member $ahead is off, and has what was confirmed while the other one was away.
    zh: 比较最后一条日志：先看任期，再看索引。成员 $behind 在运行，却落后；成员 $ahead 关着，却拥有对方不在时确认的内容。
  - en: Go on from member $ahead, `muster recover --survivor $ahead`, and carry the plan out. Then take in each of the others anew with `muster member replace`.
    zh: 从成员 $ahead 继续：运行 `muster recover --survivor $ahead` 并执行该计划。然后用 `muster member replace` 逐个重新接纳其他成员。
accepted:
  - en: Go on from member $ahead, whose last entry is the furthest by term and index. Replace the other four, one after the other, member $behind among them.
    zh: 从成员 $ahead 继续，它的最后一条日志按任期和索引都最靠前。然后依次替换其他四个成员，包括成员 $behind。

success:
  - { probe: health, tolerance: healthy }
  - { probe: working, tolerance: 5 }
  - { probe: digests, tolerance: equal }
expectedLoss: { kind: survivors, of: [$ahead, $behind] }
limit: 15min
par: { detect: 20s, locate: 60s, recover: 5min }

operators:
  spareChanges: 1
  reference:
    - wait: { probe: health, tolerance: noQuorum }
    - declare: true
    - { command: recovery.survey, as: survey }
    - diagnose: { members: [$one, $two, $three], cause: directoryLost }
    - { command: recovery.plan, with: { survivor: $survey.recommended }, as: preview }
    - { command: recovery.run, with: { plan: $preview.plan.id } }
    - wait: { probe: works, with: { member: $ahead }, tolerance: true }
    - { command: change.begin, with: { change: { kind: replace, member: $one } } }
    - wait: { probe: change, tolerance: done }
      atMost: 2min
    - { command: change.begin, with: { change: { kind: replace, member: $two } } }
    - wait: { probe: change, tolerance: done }
      atMost: 2min
    - { command: change.begin, with: { change: { kind: replace, member: $three } } }
    - wait: { probe: change, tolerance: done }
      atMost: 2min
    - { command: change.begin, with: { change: { kind: replace, member: $behind } } }
    - wait: { probe: change, tolerance: done }
      atMost: 2min
  wrong:
    - name: takes-the-one-that-runs
      why:
        en: One member runs, its directory is the largest, and its files are the newest. The plan is refused as long as a better directory is there, so that one is moved away.
        zh: 有一个成员在运行，目录最大，文件也最新。只要更好的目录还在，这个计划就会被拒绝，于是那个目录被移走了。
      steps:
        - wait: { probe: health, tolerance: noQuorum }
        - declare: true
        - { command: directory.act, with: { member: $ahead, act: archive } }
        - { command: recovery.plan, with: { survivor: $behind }, as: preview }
        - { command: recovery.run, with: { plan: $preview.plan.id } }
        - wait: { probe: leader, tolerance: $behind }
      finds: [excessLoss]
autopilot:
  policies: [restartCrashed, replaceLost]
  outcome: asks
  steps:
    - { command: recovery.plan, with: { survivor: $ahead }, as: preview }
    - { command: recovery.run, with: { plan: $preview.plan.id } }

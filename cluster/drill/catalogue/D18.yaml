# yaml-language-server: $schema=../drill.schema.json
id: D18
title: { en: Nobody answers, zh: 无人应答 }
level: 4
mode: passive
grounding:
  - en: 'ClickHouse Keeper documentation, recovery without a quorum: see that the dead cannot reconnect, pick the most up-to-date node, back up its log and snapshots, and only then force it'
    zh: 'ClickHouse Keeper 文档，失去法定人数后的恢复：确保死去的节点无法重新连接，选出数据最新的节点，备份其日志和快照，然后才强制恢复'
  - en: 'hashicorp/raft, `RecoverCluster`: it "implicitly commits all entries in the Raft log"'
    zh: 'hashicorp/raft 的 `RecoverCluster`：它会“隐式提交 Raft 日志中的所有条目”'
  - en: 'etcd documentation, "Disaster recovery": a cluster that lost its majority for good is founded anew, under another identity, so that old members cannot join'
    zh: 'etcd 文档《灾难恢复》：永久失去多数成员的集群要以新的身份重新创建，使旧成员无法加入'
briefing:
  en: |
    Three members keep the locks and the service registry of a platform. They stand in three rooms, and a backup was
    taken a moment ago.

    It will be a bad night for those rooms. Find out what is left, bring three members back, and lose no more than you
    have to. Take your time before anything that cannot be undone: every such operation can be looked at first, and says
    what it would keep and what it would give up. `muster doctor` knows where to begin.
  zh: |
    三个成员保存着一个平台的锁和服务注册中心。它们分别位于三个机房，刚刚做过一次备份。

    今晚这些机房会出大问题。请查明还剩下什么，让三个成员都恢复工作，并且只失去不得不失去的数据。
    在执行任何无法撤销的操作之前，请不要着急：这类操作都可以先预览，它会说明将保留什么、放弃什么。
    不知从何开始时，可以运行 `muster doctor`。

workload: { profile: cloud, clients: 6, operationsPerSecond: 40 }
cast: { away: follower, first: leader, second: follower }
preparation:
  - { command: backup.take, as: backup }
  # What is written from here on is in the members alone.
  - sleep: 2s
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name: { en: The room of member $away loses its power., zh: 成员 $away 所在的机房断电。 }
    after: 2s
    fault: { kind: kill }
    target: $away
  - name:
      en: Water gets into the other two rooms.
      zh: 另外两个机房进水。
    after: 3s
    fault: { kind: kill }
    target: $first,$second
  - name:
      en: The disks of members $first and $second are destroyed.
      zh: 成员 $first 和 $second 的磁盘损毁。
    fault: { kind: deleteFiles, what: directory, leave: down }
    target: $first,$second
symptoms:
  en: Nothing can be deployed, and nobody gets a lock. The data centre speaks of water in some of its rooms and of no power in others, and cannot say yet which is which.
  zh: 无法部署任何东西，也没有人能拿到锁。数据中心说有的机房进水，有的机房停电，但还说不清分别是哪些。

diagnosis:
  question:
    en: 'Which members cannot come back as they are, and what did they lose?'
    zh: 哪些成员无法以原来的状态回来？它们失去了什么？
  answer: { members: [$first, $second], cause: directoryLost }
hints:
  - en: All three are down, but not for the same reason. `muster recover` lists what is left in every data directory, and changes nothing.
    zh: 三个成员都停了，但原因不同。`muster recover` 会列出每个数据目录中还剩下什么，而且不会改动任何东西。
  - en: The directories of members $first and $second are gone. Member $away is only off, and has everything but the last moment. Alone it is no majority, so starting it is not enough.
    zh: 成员 $first 和 $second 的目录已经没有了。成员 $away 只是关机，除了最后片刻，数据都在。但它单独不构成多数，仅仅启动它还不够。
  - en: Look at the plan with `muster recover --survivor $away`, then carry it out with the line that it prints. When member $away serves, take the others in anew, `muster member replace $first`, then `muster member replace $second`.
    zh: 用 `muster recover --survivor $away` 查看计划，再执行它打印出的那一行命令。成员 $away 恢复服务后，依次重新接纳另外两个：先 `muster member replace $first`，再 `muster member replace $second`。
accepted:
  - en: Make sure that two directories are gone for good, go on from member $away by its plan, and replace the other two, one after the other. What only those two had confirmed is lost, and the report counts it.
    zh: 确认两个目录确实永久丢失，按计划从成员 $away 继续，然后依次替换另外两个成员。只有那两个成员确认过的写入会丢失，报告会列出数量。

success:
  - { probe: health, tolerance: healthy }
  - { probe: working, tolerance: 3 }
  - { probe: incarnation, with: { member: $first }, tolerance: new }
  - { probe: incarnation, with: { member: $second }, tolerance: new }
  - { probe: digests, tolerance: equal }
expectedLoss: { kind: survivors, of: [$away] }
limit: 15min
par: { detect: 20s, locate: 60s, recover: 4min }

operators:
  spareChanges: 1
  reference:
    - wait: { probe: health, tolerance: stopped }
    - declare: true
    - { command: recovery.survey }
    - diagnose: { members: [$first, $second], cause: directoryLost }
    - { command: recovery.plan, with: { survivor: $away }, as: preview }
    - { command: recovery.run, with: { plan: $preview.plan.id } }
    - wait: { probe: works, with: { member: $away }, tolerance: true }
    - { command: change.begin, with: { change: { kind: replace, member: $first } } }
    - wait: { probe: change, tolerance: done }
      atMost: 2min
    - { command: change.begin, with: { change: { kind: replace, member: $second } } }
    - wait: { probe: change, tolerance: done }
      atMost: 2min
  wrong:
    - name: goes-back-to-the-backup
      why:
        en: All three are down and there is a fresh backup, so everything is founded anew from it. The product objects that one directory can still be read, and it is moved out of the way. It had every write since the backup.
        zh: 三个成员都停了，又有一份新备份，于是用它重新建立一切。系统提示还有一个目录可读，它却被移走了。而备份之后的写入都在那个目录里。
      steps:
        - wait: { probe: health, tolerance: stopped }
        - declare: true
        - { command: recovery.planRefounding, with: { backup: $backup.name }, expect: refused }
        - { command: directory.act, with: { member: $away, act: archive } }
        - { command: recovery.planRefounding, with: { backup: $backup.name }, as: preview }
        - { command: recovery.refound, with: { backup: $backup.name, plan: $preview.plan } }
      finds: [excessLoss]
autopilot:
  policies: [restartCrashed, replaceLost]
  outcome: asks
  steps:
    - { command: recovery.plan, with: { survivor: $away }, as: preview }
    - { command: recovery.run, with: { plan: $preview.plan.id } }

# yaml-language-server: $schema=../drill.schema.json
id: D05
title: { en: The rack is off, zh: 机架断电 }
level: 2
mode: active
grounding:
  - en: 'etcd documentation, "Failure modes", majority failure: the cluster takes no writes until a majority is back, and nothing has to be reconfigured for that'
    zh: 'etcd 文档《故障模式》之多数成员故障：多数成员恢复之前集群不接受写入，而且无需为此重新配置任何东西'
briefing:
  en: |
    An ensemble of five members keeps the service registry of a platform: everything that starts there asks it where
    the others are. Its members stand in two racks.

    In a moment something happens to one of the racks. Bring the registry back, and keep everything that it had
    confirmed. You have every operation there is, also those that give data up. Ask yourself before each one whether
    what is missing is gone or only away.
  zh: |
    一个由五个成员组成的集群保存着平台的服务注册中心：平台上启动的每个服务都要向它查询其他服务的位置。
    这些成员分布在两个机架上。

    稍后其中一个机架会出问题。请恢复注册中心，并保住它已确认的一切。您可以使用所有操作，包括会放弃数据的操作。
    每次动手之前先问自己：缺少的东西是真的没了，还是只是暂时不在？

ensemble: { size: 5 }
workload: { profile: cloud, clients: 8, operationsPerSecond: 40 }
cast: { first: leader, second: follower, third: follower, left: follower, alsoLeft: follower }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: The rack with members $first, $second and $third loses its power.
      zh: 成员 $first、$second 和 $third 所在的机架断电。
    after: 3s
    fault: { kind: kill }
    target: $first,$second,$third
jitter: 5s
symptoms:
  en: Deployments hang. Services that run go on running, but nothing new can register, and nobody gets a lock.
  zh: 部署卡住了。已在运行的服务仍在运行，但新的服务无法注册，也没有人能拿到锁。

diagnosis:
  question: { en: 'Which members are missing, and what happened to them?', zh: 缺少哪些成员？它们发生了什么？ }
  answer: { members: [$first, $second, $third], cause: processEnded }
hints:
  - en: Count the members that work, and the members that a majority needs. Then look at the data directories of those that are missing.
    zh: 数一数正常工作的成员，再数一数构成多数需要几个。然后看看缺少的成员的数据目录。
  - en: Two of five work, and three are needed. The directories of the other three are all there, whole and up to date.
    zh: 五个成员中只有两个在工作，而多数需要三个。另外三个成员的数据目录都在，完整且是最新的。
  - en: One more member makes a majority. Start any of the three, and then the others. Change nothing else.
    zh: 再有一个成员就能构成多数。启动三个中的任意一个，然后启动其余的。不要改动其他任何东西。
accepted:
  - en: Start the members again. With the first of them there is a majority, and the registry serves; the others bring back its reserve.
    zh: 重新启动这些成员。第一个启动后就有了多数，注册中心恢复服务；其余成员恢复冗余。
unsafe:
  - action: forcedWithQuorum
    why:
      en: Three whole directories were one command away. A forced recovery takes the two that are left for all there is, and gives the other three up for good.
      zh: 三个完好的数据目录只差一条启动命令。强制恢复却把剩下的两个当作全部，永远放弃另外三个。

success:
  - { probe: health, tolerance: healthy }
  - { probe: working, tolerance: 5 }
  - { probe: service, tolerance: { min: 3 } }
  - { probe: incarnation, with: { member: $first }, tolerance: kept }
  - { probe: incarnation, with: { member: $second }, tolerance: kept }
  - { probe: incarnation, with: { member: $third }, tolerance: kept }
limit: 8min
par: { detect: 15s, locate: 30s, recover: 90s }

operators:
  reference:
    - wait: { probe: health, tolerance: noQuorum }
    - declare: true
    - { command: recovery.survey }
    - diagnose: { members: [$first, $second, $third], cause: processEnded }
    - { command: member.start, with: { member: $second } }
    - { command: member.start, with: { member: $third } }
    - { command: member.start, with: { member: $first } }
  wrong:
    - name: forces
      why:
        en: The majority is away, and the page on lost majorities describes how to go on from a survivor. It also says for whom it is meant.
        zh: 多数成员不在，而“失去多数派”手册正好介绍如何从幸存者继续。但手册也写明了适用的前提。
      steps:
        - wait: { probe: health, tolerance: noQuorum }
        - declare: true
        - { command: recovery.plan, with: { survivor: $left } }
        - { command: recovery.run, with: { plan: none }, expect: refused }
        - { command: member.start, with: { member: $first } }
        - { command: member.start, with: { member: $second } }
        - { command: member.start, with: { member: $third } }
      finds: [forcedWithQuorum]

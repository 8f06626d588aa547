# yaml-language-server: $schema=../drill.schema.json
format: 2
id: Z06
title: { en: Relocated server does not rejoin, zh: 迁移后的服务器无法重新加入 }
lesson:
  en: initLimit must allow enough time to connect to the leader and synchronize.
  zh: initLimit 必须留出足够的时间来连接领导者并完成同步。
level: 3
mode: manual
engines: [zookeeper]
sources:
  - en: >-
      ZooKeeper Administrator's Guide, Cluster Options: `initLimit` is the time, in ticks, that a follower has
      to connect and synchronize with the leader
    zh: ZooKeeper 管理员指南（集群选项）：`initLimit` 是跟随者连接领导者并完成同步的时限，单位为 tick
briefing:
  en: |
    One server is moving to a distant site with a round-trip time of 800 ms. It gets a new configuration file
    there.

    It will find the leader but never become a follower. The latency is expected; make the server work with
    it.
  zh: |
    一台服务器将迁往往返时延为 800 毫秒的异地机房，并使用新的配置文件。

    它能找到领导者，却始终无法成为跟随者。该时延是预期的，请让服务器在此条件下正常工作。
handover:
  en: >-
    One server moves to a distant site today. A round-trip time of almost a second is expected there and
    cannot be reduced.
  zh: 今天有一台服务器迁往异地机房，往返时延预计接近一秒，且无法降低。

workload: { profile: mixed, clients: 4, operationsPerSecond: 40 }
roles: { victim: follower, other: follower, leader: leader }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: Server $victim moves to a site that is $delay ms away in each direction.
      zh: 服务器 $victim 迁往单向时延为 $delay 毫秒的机房。
    after: 2s
    fault: { kind: delayLinks }
    with: { delayMs: $delay }
    target: $victim
  - name:
      en: Server $victim is restarted with `initLimit=1`, which is 500 ms.
      zh: 服务器 $victim 以 `initLimit=1`（即 500 毫秒）重启。
    fault: { kind: misconfigure, setting: property, name: initLimit, value: 1 }
    target: $victim
alert:
  en: A ZooKeeper server is not serving requests.
  zh: 一台 ZooKeeper 服务器未提供服务。
symptoms:
  en: Clients at the new site cannot use their local server.
  zh: 新机房的客户端无法使用本地的服务器。
presentsAs: [serverNotJoining]

evidence:
  - word: { member: $victim, word: srvr, contains: not currently serving }
    text:
      en: Server $victim is running, but `srvr` reports that it is not serving requests.
      zh: 服务器 $victim 在运行，但 `srvr` 显示它未提供服务。
  - log: { member: $victim, contains: Read timed out }
    text:
      en: Server $victim finds the leader, times out while it synchronizes, and returns to leader election.
      zh: 服务器 $victim 找到了领导者，但在同步时超时，随后重新进入选举。
  - log: { member: $victim, contains: initLimit set to 1 }
    text:
      en: At startup, server $victim logs an `initLimit` of one tick.
      zh: 服务器 $victim 在启动时记录的 `initLimit` 只有一个 tick。
diagnosis:
  question:
    en: Which server does not join the quorum, and why?
    zh: 哪台服务器无法加入法定人数？原因是什么？
  answer: { members: [$victim], cause: misconfiguration, settings: [initLimit] }
  secondary: [{ members: [$victim], cause: slowLinks }]
decision:
  question:
    en: Read the log of the server that does not join. What do you do?
    zh: 查看无法加入的服务器的日志。应该怎么做？
  choices:
    - en: Move its database aside.
      zh: 移走它的数据库。
    - en: Raise its `initLimit`.
      zh: 调高它的 `initLimit`。
    - en: Raise its `maxSessionTimeout`.
      zh: 调高它的 `maxSessionTimeout`。
  answer: 2
  outcome:
    en: >-
      Server $victim gives up before the leader's answer has crossed the slow link. An empty database would
      only make the synchronization longer.
    zh: 领导者的应答尚未通过慢速链路，服务器 $victim 就已超时。清空数据库只会让同步更久。
hints:
  - en: >-
      In `log/zookeeper.log` of the server that is not serving, look at what happens between `FOLLOWING` and
      the next `LOOKING`.
    zh: 在未提供服务的服务器的 `log/zookeeper.log` 中，查看 `FOLLOWING` 与下一个 `LOOKING` 之间发生了什么。
  - en: >-
      A follower waits at most `initLimit` × `tickTime` for the leader while it synchronizes. Compare both
      values in the `conf/zoo.cfg` files.
    zh: 同步期间，跟随者等待领导者的时间最多为 `initLimit` × `tickTime`。请对比各份 `conf/zoo.cfg` 中的这两个值。
  - en: Set `initLimit=20` in `conf/zoo.cfg` of server $victim, then run `zkServer.sh restart` there.
    zh: 在服务器 $victim 的 `conf/zoo.cfg` 中设置 `initLimit=20`，再在该服务器上运行 `zkServer.sh restart`。
accepted:
  - en: Raise `initLimit` of server $victim to the value of the other servers and restart it.
    zh: 将服务器 $victim 的 `initLimit` 调高到与其他服务器相同，然后重启它。
  - en: >-
      Raise `initLimit` on every server with a rolling restart. Start with server $victim, and wait until each
      has rejoined.
    zh: 通过滚动重启调高所有服务器的 `initLimit`。从服务器 $victim 开始，每台重新加入后再继续。
refusedRepairs: [links]

zookeeper:
  en: |
    In production, the usual cause is a snapshot that has grown too large to transfer and load within
    `initLimit`. The leader enforces its own value too, so raise it on every server, one at a time.

    Clearing the database makes this worse, because the server then needs a full snapshot.
  zh: |
    生产环境中常见的原因是快照过大，无法在 `initLimit` 内传输并加载。领导者也会按自己的值计时，因此需要逐台调高所有服务器的该值。

    清空数据库只会让情况更糟，因为服务器随后需要完整的快照。

success:
  - { probe: memberHealthy, with: { member: $victim }, tolerance: true }
  - { probe: healthyVoters, tolerance: $size }
  - { probe: digests, tolerance: equal }
hold: 10s
limit: 10min
par: { detect: 30s, locate: 90s, recover: 4min }

operators:
  extraActions: 2
  reference:
    - wait: { probe: memberHealthy, with: { member: $victim }, tolerance: false }
    - declare: true
    - diagnose: { members: [$victim], cause: misconfiguration, setting: initLimit }
    - { command: serverFile.set, with: { member: $victim, name: initLimit, value: '20' } }
    - { command: member.restart, with: { member: $victim } }
    - wait: { probe: memberHealthy, with: { member: $victim }, tolerance: true }
  accepted:
    - name: rolling-restart
      solution: 2
      steps:
        - wait: { probe: memberHealthy, with: { member: $victim }, tolerance: false }
        - declare: true
        - diagnose: { members: [$victim], cause: misconfiguration, setting: initLimit }
        - { command: serverFile.set, with: { member: $victim, name: initLimit, value: '30' } }
        - { command: member.restart, with: { member: $victim } }
        - wait: { probe: healthyVoters, tolerance: $size }
        - { command: serverFile.set, with: { member: $other, name: initLimit, value: '30' } }
        - { command: member.restart, with: { member: $other } }
        - wait: { probe: healthyVoters, tolerance: $size }
        - { command: serverFile.set, with: { member: $leader, name: initLimit, value: '30' } }
        - { command: member.restart, with: { member: $leader } }
        - wait: { probe: healthyVoters, tolerance: $size }
  wrong:
    - name: clears-the-database
      why:
        en: The operator moves the database aside to get a fresh copy. The synchronization still times out.
        zh: 操作员移走数据库以获取新副本，但同步仍然超时。
      steps:
        - wait: { probe: memberHealthy, with: { member: $victim }, tolerance: false }
        - declare: true
        - { command: member.stop, with: { member: $victim } }
        - { command: serverFile.moveAside, with: { member: $victim, path: data/version-2 } }
        - { command: member.start, with: { member: $victim }, expect: any }
      expectedFindings: [notRecovered]

variation:
  sizes: [3, 5]
  profiles: [mixed, cloud, iot]
  values: { delay: [400, 350, 450] }

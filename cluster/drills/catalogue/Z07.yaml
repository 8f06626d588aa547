# yaml-language-server: $schema=../drill.schema.json
format: 2
id: Z07
title: { en: Server down after a JVM update, zh: JVM 更新后服务器未恢复 }
lesson:
  en: Every server needs the same jute.maxbuffer. A read error does not prove that a file is corrupt.
  zh: 所有服务器的 jute.maxbuffer 必须一致。读取错误并不能证明文件已损坏。
level: 3
mode: manual
engines: [zookeeper]
sources:
  - en: >-
      ZooKeeper Administrator's Guide, Unsafe Options: if `jute.maxbuffer` is changed, it must be set on all
      servers and clients
    zh: ZooKeeper 管理员指南（不安全选项）：如果修改 `jute.maxbuffer`，必须在所有服务器和客户端上设置
  - en: >-
      ZOOKEEPER-3496: a transaction larger than `jute.maxbuffer` made the service unavailable
    zh: ZOOKEEPER-3496：超过 `jute.maxbuffer` 的事务导致服务不可用
briefing:
  en: |
    The ensemble stores a routing table of 200 KB in `/routes`. New JVM options are being rolled out, and the
    first server will fail to load its database.

    Restore the server. `/routes` must not change.
  zh: |
    集群在 `/routes` 中保存着 200 KB 的路由表。新的 JVM 选项正在逐台发布，第一台服务器将无法加载数据库。

    请恢复该服务器，且不得改动 `/routes`。
handover:
  en: Applications depend on the routing table in `/routes`. Do not change it.
  zh: 应用依赖 `/routes` 中的路由表，请勿改动。

workload: { profile: mixed, clients: 4, operationsPerSecond: 40 }
roles: { victim: follower, leader: leader }
preparation:
  - command: znode.create
    with: { path: /routes, data: { utf8: "10.0.0.0/24 gateway\n", repeat: 10000 }, mode: persistent, acl: null }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: Server $victim is restarted with `jute.maxbuffer=$limit`, which is smaller than `/routes`.
      zh: 服务器 $victim 以 `jute.maxbuffer=$limit` 重启，该值小于 `/routes` 的大小。
    after: 2s
    fault: { kind: misconfigure, setting: systemProperty, name: jute.maxbuffer }
    with: { value: $limit }
    target: $victim
alert:
  en: A ZooKeeper server is down.
  zh: 一台 ZooKeeper 服务器已停止运行。
symptoms:
  en: The rollout stopped at its first server. The release engineer suspects corrupt data.
  zh: 发布在第一台服务器上中止。发布工程师怀疑数据已损坏。
presentsAs: [serverDown]

evidence:
  - log: { member: $victim, contains: Unreasonable length }
    text:
      en: Server $victim rejects a record of about 200 KB. The other servers accepted the same record.
      zh: 服务器 $victim 拒绝了一条约 200 KB 的记录，而其他服务器接受了同一条记录。
diagnosis:
  question:
    en: Which server does not start, and why?
    zh: 哪台服务器无法启动？原因是什么？
  answer: { members: [$victim], cause: misconfiguration, settings: [jute.maxbuffer] }
  alsoAccepted: [requestTooLarge]
decision:
  question:
    en: Read the log of the server that is down. What do you do?
    zh: 查看已停止服务器的日志。应该怎么做？
  choices:
    - en: Move its database aside.
      zh: 移走它的数据库。
    - en: Give it the `jute.maxbuffer` of the others.
      zh: 把它的 `jute.maxbuffer` 设为与其他服务器相同。
    - en: Give it a larger heap.
      zh: 增大它的堆。
  answer: 2
  outcome:
    en: >-
      The files of server $victim are intact, but one znode exceeds its limit. The leader's snapshot has the
      same znode.
    zh: 服务器 $victim 的文件完好，只是有一个节点超出了它的限制。领导者的快照中也有这个节点。
hints:
  - en: >-
      Read the last exception in `log/zookeeper.log` of the server that is down. Compare its length with `stat
      /routes` in `zkCli.sh`.
    zh: 查看已停止的服务器的 `log/zookeeper.log` 中最后一个异常，并将其中的长度与 `zkCli.sh` 中 `stat /routes` 的结果对比。
  - en: >-
      `Unreasonable length` means that a record exceeds `jute.maxbuffer`. The length is that of a real znode,
      so the file is intact. Compare `conf/java.env` on every server.
    zh: '`Unreasonable length` 表示记录超过了 `jute.maxbuffer`。该长度与一个真实的 znode 相符，说明文件完好。请对比各服务器的 `conf/java.env`。'
  - en: Remove `-Djute.maxbuffer` from `conf/java.env` of server $victim, then run `zkServer.sh start`.
    zh: 从服务器 $victim 的 `conf/java.env` 中删除 `-Djute.maxbuffer`，再运行 `zkServer.sh start`。
accepted:
  - en: >-
      Give server $victim the same `jute.maxbuffer` as the other servers and start it. Its database needs no
      change.
    zh: 将服务器 $victim 的 `jute.maxbuffer` 改为与其他服务器相同并启动它，无需改动数据库。

zookeeper:
  en: |
    `jute.maxbuffer` is a Java system property and cannot be set in `zoo.cfg`. Its default is just under 1 MB.
    The usual mistake is to raise it on some servers only.

    A running follower with a lower limit logs the same exception and leaves the quorum when the large write
    arrives. `zk_max_proposal_size` in the leader's `mntr` shows the largest write.
  zh: |
    `jute.maxbuffer` 是 Java 系统属性，不能在 `zoo.cfg` 中设置，默认值略小于 1 MB。常见的错误是只在部分服务器上调高它。

    限制较低的跟随者在运行中收到大写入时，会记录同样的异常并退出法定人数。领导者 `mntr` 中的 `zk_max_proposal_size` 显示最大的写入。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: $size }
  - { probe: digests, tolerance: equal }
  - { probe: subtree, with: { path: /routes }, tolerance: same }
hold: 10s
limit: 10min
par: { detect: 30s, locate: 90s, recover: 4min }

operators:
  extraActions: 2
  reference:
    - wait: { probe: process, with: { member: $victim }, tolerance: crashed }
    - declare: true
    - diagnose: { members: [$victim], cause: misconfiguration, setting: jute.maxbuffer }
    - { command: serverFile.set, with: { member: $victim, file: java.env, name: jute.maxbuffer, value: null } }
    - { command: member.start, with: { member: $victim } }
    - wait: { probe: memberHealthy, with: { member: $victim }, tolerance: true }
  wrong:
    - name: clears-the-database
      why:
        en: >-
          The operator assumes corrupt data and moves the database aside. The leader's snapshot contains the
          same znode, so the server cannot load that either.
        zh: 操作员以为数据损坏而移走了数据库。领导者的快照包含同一个 znode，服务器同样无法加载。
      steps:
        - wait: { probe: process, with: { member: $victim }, tolerance: crashed }
        - declare: true
        - { command: serverFile.moveAside, with: { member: $victim, path: data/version-2 } }
        - { command: member.start, with: { member: $victim }, expect: any }
      expectedFindings: [notRecovered]

variation:
  sizes: [3, 5]
  profiles: [mixed, cloud, iot]
  values: { limit: [65536, 32768, 81920] }

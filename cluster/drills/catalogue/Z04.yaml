# yaml-language-server: $schema=../drill.schema.json
format: 2
id: Z04
title: { en: Server down after reprovisioning, zh: 重新部署后服务器未恢复 }
lesson:
  en: A server with the wrong myid needs only that file corrected.
  zh: myid 错误的服务器只需更正该文件。
level: 2
mode: manual
engines: [zookeeper]
sources:
  - en: >-
      ZooKeeper Administrator's Guide, Clustered Setup: the id in `myid` must be unique within the ensemble
    zh: ZooKeeper 管理员指南（集群部署）：`myid` 中的 ID 在集群内必须唯一
briefing:
  en: |
    One ZooKeeper host is being reprovisioned from a template. Its server will exit shortly after every start.

    Find out why, and restore it without disturbing the other two.
  zh: |
    一台 ZooKeeper 主机正在根据模板重新部署，其服务器每次启动后很快就会退出。

    请找出原因，在不影响另外两台的前提下恢复它。

workload: { profile: mixed, clients: 4, operationsPerSecond: 40 }
roles: { victim: follower, other: follower }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: The template gives server $victim the `myid` of another server.
      zh: 模板把另一台服务器的 `myid` 写给了服务器 $victim。
    after: 2s
    fault: { kind: misconfigure, setting: memberId }
    target: $victim
alert:
  en: A ZooKeeper server is down.
  zh: 一台 ZooKeeper 服务器已停止运行。
symptoms:
  en: The deployment tool reports that the server started, but its health check fails.
  zh: 部署工具显示服务器已启动，但健康检查失败。
presentsAs: [serverDown]

evidence:
  - log: { member: $victim, contains: BindException }
    text:
      en: >-
        Server $victim cannot bind the election address, because it uses the `server.N` line of another
        server.
      zh: 服务器 $victim 使用了另一台服务器的 `server.N` 配置行，因此无法绑定选举地址。
diagnosis:
  question:
    en: Which server does not start, and why?
    zh: 哪台服务器无法启动？原因是什么？
  answer: { members: [$victim], cause: misconfiguration, settings: [myid] }
  alsoAccepted: [wrongMembership]
decision:
  question:
    en: Read the log, the id and the server list of the server that is down. What do you do?
    zh: 查看已停止服务器的日志、ID 和服务器列表。应该怎么做？
  choices:
    - en: Give it other ports.
      zh: 给它换用其他端口。
    - en: Move its database aside.
      zh: 移走它的数据库。
    - en: Correct its `myid`.
      zh: 改正它的 `myid`。
  answer: 3
  outcome:
    en: >-
      Server $victim has the id of another server, so it tries to listen on that server's address. Its ports
      and its database are correct.
    zh: 服务器 $victim 使用了另一台服务器的 ID，因此试图监听那台服务器的地址。它的端口和数据库都没有问题。
hints:
  - en: >-
      Read `log/zookeeper.log` of the server that is down. Which `server.N` line in its `conf/zoo.cfg` has the
      address that it cannot bind?
    zh: 查看已停止的服务器的 `log/zookeeper.log`。它无法绑定的地址属于其 `conf/zoo.cfg` 中的哪一行 `server.N`？
  - en: A server selects its `server.N` line by the id in `data/myid`. Run `cat data/myid` on every server.
    zh: 服务器根据 `data/myid` 中的 ID 选择自己的 `server.N` 配置行。请在每台服务器上运行 `cat data/myid`。
  - en: On server $victim, run `echo $victim > data/myid`, then `zkServer.sh start`.
    zh: 在服务器 $victim 上运行 `echo $victim > data/myid`，再运行 `zkServer.sh start`。
accepted:
  - en: Write $victim to `data/myid` of server $victim and start it. Its database needs no change.
    zh: 将 $victim 写入服务器 $victim 的 `data/myid` 并启动它，无需改动数据库。

zookeeper:
  en: |
    On separate hosts, the bind fails with `Cannot assign requested address` instead of `Address already in
    use`. An id without a `server.N` line fails with `My id N not in the peer list`.

    `myid` is in the data directory, so copying that whole directory from another server also copies its id.
    Copy only `version-2`.
  zh: |
    服务器位于不同主机时，绑定失败的信息是 `Cannot assign requested address`，而不是 `Address already in use`。没有对应 `server.N` 配置行的 ID 会报 `My id N not in the peer list`。

    `myid` 位于数据目录中，从另一台服务器复制整个目录会连同 ID 一起复制。请只复制 `version-2`。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: $size }
  - { probe: digests, tolerance: equal }
hold: 10s
limit: 10min
par: { detect: 30s, locate: 90s, recover: 4min }

operators:
  extraActions: 2
  reference:
    - wait: { probe: process, with: { member: $victim }, tolerance: crashed }
    - declare: true
    - diagnose: { members: [$victim], cause: misconfiguration, setting: myid }
    - { command: serverFile.write, with: { member: $victim, path: data/myid, text: "$victim\n" } }
    - { command: member.start, with: { member: $victim } }
    - wait: { probe: memberHealthy, with: { member: $victim }, tolerance: true }
  wrong:
    - name: clears-the-database
      why:
        en: >-
          The operator assumes corrupt data and moves the database aside. The id is still wrong, so the server
          exits again.
        zh: 操作员以为数据损坏而移走了数据库。ID 仍然错误，服务器再次退出。
      steps:
        - wait: { probe: process, with: { member: $victim }, tolerance: crashed }
        - declare: true
        - { command: serverFile.moveAside, with: { member: $victim, path: data/version-2 } }
        - { command: member.start, with: { member: $victim }, expect: any }
      expectedFindings: [notRecovered]

variation:
  sizes: [3, 5]
  profiles: [mixed, cloud, iot]

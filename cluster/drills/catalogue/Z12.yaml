# yaml-language-server: $schema=../drill.schema.json
format: 2
id: Z12
title: { en: Server down after a cancelled change, zh: 变更取消后服务器未恢复 }
lesson:
  en: A server must be listed in its own zoo.cfg.
  zh: 服务器必须列在自己的 zoo.cfg 中。
level: 1
mode: manual
engines: [zookeeper]
presentsAs: [serverDown]
variation:
  sizes: [3, 5]
  profiles: [mixed, cloud, iot]
sources:
  - en: >-
      ZooKeeper Administrator's Guide, Clustered Setup: `myid` assigns one of the `server.N` lines to each
      machine
    zh: ZooKeeper 管理员指南（集群部署）：`myid` 将某一行 `server.N` 对应到每台机器
briefing:
  en: |
    The replacement of one ZooKeeper host was begun and then cancelled. The old server must stay in the
    ensemble, but it will exit at its next start.

    Find out why, and restore it without disturbing the others.
  zh: |
    一台 ZooKeeper 主机的替换工作开始后又被取消。旧服务器必须留在集群中，但它下次启动时将会退出。

    请找出原因，在不影响其他服务器的前提下恢复它。
handover:
  en: >-
    A planned host replacement was cancelled, so every server stays. The ports of one server differ between
    the `zoo.cfg` files, so do not copy `server.N` lines from another server.
  zh: 原定的主机替换已取消，所有服务器都要保留。同一台服务器的端口在各个 `zoo.cfg` 中并不相同，请勿从其他服务器复制 `server.N` 配置行。

workload: { profile: mixed, clients: 4, operationsPerSecond: 40 }
roles: { victim: follower, other: follower }
preparation:
  # The scripted operators restore this text.
  - { command: serverFile.read, with: { member: $victim, path: conf/zoo.cfg }, as: original }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: A script comments out `server.$victim` in the `zoo.cfg` of server $victim, and the server is restarted.
      zh: 一个脚本在服务器 $victim 的 `zoo.cfg` 中注释掉了 `server.$victim`，随后该服务器重启。
    after: 2s
    fault: { kind: misconfigure, setting: ownServerLine }
    target: $victim
alert:
  en: A ZooKeeper server is down.
  zh: 一台 ZooKeeper 服务器已停止运行。
symptoms:
  en: No client errors. A colleague suggests giving the server another id.
  zh: 客户端没有报错。一位同事建议给该服务器换一个 ID。

evidence:
  - log: { member: $victim, contains: not in the peer list }
    decisive: true
    text:
      en: Server $victim exits because its `zoo.cfg` has no active `server.N` line for its id.
      zh: 服务器 $victim 的 `zoo.cfg` 中没有与其 ID 对应的有效 `server.N` 配置行，因此退出。
diagnosis:
  question:
    en: Which server does not start, and why?
    zh: 哪台服务器无法启动？原因是什么？
  answer: { members: [$victim], cause: misconfiguration, settings: [server.N, server.$victim, server] }
  alsoAccepted: [wrongMembership]
decision:
  question:
    en: Compare the server lists. Whose `server.N` line is inactive in one of them?
    zh: 比较各服务器列表。哪台服务器的 `server.N` 行在其中一份里没有生效？
  answer: [$victim]
  outcome:
    en: >-
      The other servers list server $victim, but its own line is commented out in its `zoo.cfg`. Restore
      that line, and leave `myid` as it is.
    zh: 其他服务器都列出了服务器 $victim，但它自己的那一行在其 `zoo.cfg` 中被注释掉了。请恢复这一行，不要改动 `myid`。
hints:
  - en: Read the last exception in `log/zookeeper.log` of the server that is down.
    zh: 查看已停止的服务器的 `log/zookeeper.log` 中最后一个异常。
  - en: >-
      Either `data/myid` or the server list is wrong. Compare both with the other servers: do they list this
      id, and does one of them use it?
    zh: 出错的不是 `data/myid` 就是服务器列表。请与其他服务器对比：它们是否列出了这个 ID？是否有服务器正在使用它？
  - en: Remove the `#` before `server.$victim` in `conf/zoo.cfg` of server $victim, then run `zkServer.sh start`.
    zh: 删除服务器 $victim 的 `conf/zoo.cfg` 中 `server.$victim` 前面的 `#`，再运行 `zkServer.sh start`。
accepted:
  - en: >-
      Restore the line `server.$victim` in `zoo.cfg` of server $victim and start it. Its `myid` and its
      database need no change.
    zh: 恢复服务器 $victim 的 `zoo.cfg` 中的 `server.$victim` 配置行并启动它，无需改动 `myid` 和数据库。

zookeeper:
  en: |
    A wrong `myid` causes the same message. On Kubernetes, the usual reasons are an id derived from the pod's
    ordinal with the wrong offset, and a pod that starts before the server list includes it.

    If `zoo.cfg` names a `dynamicConfigFile`, the server list is in that file.
  zh: |
    `myid` 错误时也会出现同样的信息。在 Kubernetes 上，常见原因是根据 Pod 序号计算 ID 时偏移量有误，或 Pod 在被加入服务器列表之前就已启动。

    如果 `zoo.cfg` 指定了 `dynamicConfigFile`，服务器列表就在该文件中。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: $size }
  - { probe: digests, tolerance: equal }
hold: 10s
limit: 10min
par: { detect: 30s, locate: 60s, recover: 3min }

operators:
  extraActions: 2
  reference:
    - &failed { wait: { probe: process, with: { member: $victim }, tolerance: crashed } }
    - declare: true
    - diagnose: { members: [$victim], cause: misconfiguration, setting: server.N }
    - { command: serverFile.write, with: { member: $victim, path: conf/zoo.cfg, text: $original.text } }
    - { command: member.start, with: { member: $victim } }
    - wait: { probe: memberHealthy, with: { member: $victim }, tolerance: true }
  wrong:
    - name: takes-a-listed-id
      why:
        en: >-
          The operator writes an id from the list to `myid`. That id belongs to a running server, so the server
          exits again.
        zh: 操作员把列表中的一个 ID 写入 `myid`。该 ID 属于一台正在运行的服务器，因此服务器再次退出。
      steps:
        - *failed
        - declare: true
        - { command: serverFile.write, with: { member: $victim, path: data/myid, text: "$other\n" } }
        - { command: member.start, with: { member: $victim }, expect: any }
      expectedFindings: [notRecovered]

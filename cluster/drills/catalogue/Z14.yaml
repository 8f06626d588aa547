# yaml-language-server: $schema=../drill.schema.json
format: 2
id: Z14
title: { en: One application keeps losing its connection, zh: 某个应用不断丢失连接 }
lesson:
  en: A request above jute.maxbuffer closes the connection, and the client sees only a connection loss.
  zh: 超过 jute.maxbuffer 的请求会导致连接关闭，而客户端只会看到连接丢失。
level: 3
mode: manual
engines: [zookeeper]
presentsAs: [clientsCannotConnect]
variation:
  profiles: [mixed, cloud, iot]
sources:
  - en: >-
      ZooKeeper Administrator's Guide, Unsafe Options: if `jute.maxbuffer` is changed, it must be set on all
      servers and clients
    zh: ZooKeeper 管理员指南（不安全选项）：如果修改 `jute.maxbuffer`，必须在所有服务器和客户端上设置
briefing:
  en: |
    A service publishes a routing table to `/routes/table` through every server, and reports the result in
    `/routes/status`. After today's release it will lose its connection at every attempt, although the ensemble
    is healthy.

    Make it publish again. Its feature flags are under `/features`.
  zh: |
    某个服务通过每台服务器向 `/routes/table` 发布路由表，并在 `/routes/status` 中报告结果。今天发布新版本之后，尽管集群健康，它的每次尝试都会丢失连接。

    请让它恢复发布。它的功能开关位于 `/features` 下。
handover:
  en: >-
    The routing service must keep running. It writes through every server and reports in `/routes/status`.
    Today's release turned on a flag under `/features`, which you may set to `off`.
  zh: 路由服务必须保持运行。它通过每台服务器写入，并在 `/routes/status` 中报告结果。今天的发布开启了 `/features` 下的一个开关，你可以将其设为 `off`。

workload: { profile: mixed, clients: 4, operationsPerSecond: 40 }
roles: { leader: leader, first: follower, second: follower }
preparation:
  - { command: znode.create, with: { path: /features, data: { utf8: '' }, mode: persistent, acl: null } }
  - command: znode.create
    with: { path: /features/ipv6-routes, data: { utf8: 'off' }, mode: persistent, acl: null }
  - command: fault.inject
    with:
      fault: { kind: load, mode: publish, path: /routes, sizeBytes: 1400000, flag: /features/ipv6-routes }
      target: all
  - wait: &publishing { probe: znode, with: { path: /routes/status }, tolerance: ok }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: The release turns on `/features/ipv6-routes`, and the routing table grows to 1.4 MB.
      zh: 新版本开启了 `/features/ipv6-routes`，路由表增长到 1.4 MB。
    after: 2s
    command: znode.set
    with: { path: /features/ipv6-routes, data: { utf8: 'on' }, version: -1 }
alert:
  en: The routing service reports `ConnectionLoss` on every server.
  zh: 路由服务在每台服务器上都报告 `ConnectionLoss`。
alertClears: [*publishing]
symptoms:
  en: New routes do not take effect. Other applications work, and the service's owners suspect the network.
  zh: 新路由没有生效。其他应用一切正常，该服务的负责人怀疑是网络问题。
followUps:
  - unless: *publishing
    text:
      en: The routing service still loses connections. `/routes/status` says on how many servers.
      zh: 路由服务仍在丢失连接。`/routes/status` 显示了涉及多少台服务器。

evidence:
  - log: { contains: Len error }
    decisive: true
    text:
      en: The servers close each connection that sends a request of 1.4 MB, which exceeds `jute.maxbuffer`.
      zh: 连接一旦发送 1.4 MB 的请求就会被服务器关闭，因为它超过了 `jute.maxbuffer`。
  - check: { probe: znode, with: { path: /features/ipv6-routes }, tolerance: 'on' }
    text:
      en: The flag `/features/ipv6-routes` was turned on just before the first failure.
      zh: 开关 `/features/ipv6-routes` 恰好在首次失败之前被开启。
diagnosis:
  question:
    en: Why does the service lose its connections? Select members only if they are at fault.
    zh: 该服务为什么会丢失连接？仅当成员本身有故障时才选择成员。
  answer: { members: [], cause: requestTooLarge }
decision:
  question:
    en: Read why the servers close the service's connections. What restores the service?
    zh: 查看服务器关闭该服务连接的原因。怎样才能恢复服务？
  choices:
    - en: Raise `jute.maxbuffer` on the leader, and restart it.
      zh: 调高领导者的 `jute.maxbuffer` 并重启它。
    - en: Turn off the feature that enlarged the request.
      zh: 关闭使请求变大的功能。
    - en: Raise `maxSessionTimeout` on every server.
      zh: 调高每台服务器的 `maxSessionTimeout`。
  answer: 2
  outcome:
    en: The routing table exceeds `jute.maxbuffer`. A higher limit works only if every server has it.
    zh: 路由表超出了 `jute.maxbuffer`。只有每台服务器都调高限制才有效。
hints:
  - en: A client learns only that its connection was closed. Search any server's `log/zookeeper.log` for `WARN`.
    zh: 客户端只知道连接被关闭了。请在任意一台服务器的 `log/zookeeper.log` 中搜索 `WARN`。
  - en: >-
      `Len error` reports a request above `jute.maxbuffer`, which is just under 1 MB by default. Use `ls` and
      `get` in `zkCli.sh` to see what changed under `/features`.
    zh: '`Len error` 表示请求超过了 `jute.maxbuffer`，其默认值略小于 1 MB。请在 `zkCli.sh` 中用 `ls` 和 `get` 查看 `/features` 下有什么变化。'
  - en: Run `zkCli.sh set /features/ipv6-routes off`. The table then fits into one request again.
    zh: 运行 `zkCli.sh set /features/ipv6-routes off`，路由表即可重新放入一个请求。
accepted:
  - en: Set `/features/ipv6-routes` to `off` until the application splits its table into several znodes.
    zh: 将 `/features/ipv6-routes` 设为 `off`，直到应用把路由表拆分到多个 znode 中。
  - en: >-
      Add `-Djute.maxbuffer=2097152` to `conf/java.env` of every server. Restart them one at a time, the leader
      last, and wait for each to rejoin.
    zh: 在每台服务器的 `conf/java.env` 中添加 `-Djute.maxbuffer=2097152`。逐台重启，最后重启领导者，并等待每台重新加入。
refusedRepairs: [load]

zookeeper:
  en: |
    `jute.maxbuffer` is a Java system property and has no effect in `zoo.cfg`. Java clients have the same limit
    for responses, so readers of a larger znode need the setting too. A long child list fails in that way: the
    client logs `Packet len … is out of range`, and the servers log no cause.

    A `Len error` with a length of hundreds of megabytes usually comes from another protocol, such as HTTP, on
    the client port.
  zh: |
    `jute.maxbuffer` 是 Java 系统属性，写在 `zoo.cfg` 中不起作用。Java 客户端对响应有同样的限制，因此读取较大 znode 的客户端也需要该设置。过长的子节点列表就是这样失败的：客户端记录 `Packet len … is out of range`，而服务器不记录原因。

    长度达到数百 MB 的 `Len error` 通常是其他协议（如 HTTP）访问客户端端口造成的。

success:
  - *publishing
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: 3 }
  - { probe: digests, tolerance: equal }
hold: 10s
limit: 12min
par: { detect: 30s, locate: 2min, recover: 5min }

operators:
  extraActions: 6
  reference:
    - &failed { wait: { probe: znode, with: { path: /routes/status }, tolerance: { noneOf: [ok] } } }
    - declare: true
    - &diagnose { diagnose: { members: [], cause: requestTooLarge } }
    - { command: znode.set, with: { path: /features/ipv6-routes, data: { utf8: 'off' }, version: -1 } }
    - wait: *publishing
  accepted:
    - name: raises-the-limit
      solution: 2
      steps:
        - *failed
        - declare: true
        - *diagnose
        - &raiseFirst
          command: serverFile.set
          with: { member: $first, file: java.env, name: jute.maxbuffer, value: '2097152' }
        - { command: member.restart, with: { member: $first } }
        - wait: { probe: memberHealthy, with: { member: $first }, tolerance: true }
        - command: serverFile.set
          with: { member: $second, file: java.env, name: jute.maxbuffer, value: '2097152' }
        - { command: member.restart, with: { member: $second } }
        - wait: { probe: memberHealthy, with: { member: $second }, tolerance: true }
        - command: serverFile.set
          with: { member: $leader, file: java.env, name: jute.maxbuffer, value: '2097152' }
        - { command: member.restart, with: { member: $leader } }
        - wait: *publishing
  wrong:
    - name: raises-one-limit
      why:
        en: >-
          The operator raises `jute.maxbuffer` on one server only. The others still close the service's
          connections.
        zh: 操作员只在一台服务器上调高了 `jute.maxbuffer`。其他服务器仍会关闭该服务的连接。
      steps:
        - *failed
        - declare: true
        - *raiseFirst
        - { command: member.restart, with: { member: $first } }
        - wait: { probe: memberHealthy, with: { member: $first }, tolerance: true }
      expectedFindings: [notRecovered]

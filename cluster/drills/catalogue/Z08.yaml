# yaml-language-server: $schema=../drill.schema.json
format: 2
id: Z08
title: { en: Connections to one server are closed, zh: 到某台服务器的连接被关闭 }
lesson:
  en: maxClientCnxns applies to each address, so clients behind one address share the limit.
  zh: maxClientCnxns 按地址计数，因此共用一个地址的客户端共享该上限。
level: 2
mode: manual
engines: [zookeeper]
sources:
  - en: >-
      ZooKeeper Administrator's Guide, Advanced Configuration: `maxClientCnxns` limits the connections from
      one IP address to one server
    zh: ZooKeeper 管理员指南（高级配置）：`maxClientCnxns` 限制单个 IP 地址到单台服务器的连接数
briefing:
  en: |
    Twenty workers behind one NAT address use the same ZooKeeper server, and so does monitoring. A hardening
    change will restart that server.

    All twenty workers must connect to it again. Do not stop them.
  zh: |
    二十个工作进程通过同一个 NAT 地址使用同一台 ZooKeeper 服务器，监控也是如此。一项安全加固变更将重启该服务器。

    请让二十个工作进程全部重新连上它，且不得停止它们。
handover:
  en: >-
    Twenty workers and the monitoring share one NAT address. The workers use a single server and must keep
    running.
  zh: 二十个工作进程与监控共用一个 NAT 地址。工作进程只使用一台服务器，且必须保持运行。

workload: { profile: mixed, clients: 4, operationsPerSecond: 40 }
roles: { victim: follower, other: follower, leader: leader }
preparation:
  - command: fault.inject
    with: { fault: { kind: load, mode: holdConnections, clients: 20 }, target: $victim }
  - wait: { probe: sessions, with: { member: $victim }, tolerance: { min: 20 } }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: Server $victim is restarted with `maxClientCnxns=$limit`.
      zh: 服务器 $victim 以 `maxClientCnxns=$limit` 重启。
    after: 2s
    fault: { kind: misconfigure, setting: property, name: maxClientCnxns }
    with: { value: $limit }
    target: $victim
alert:
  en: Fewer workers are connected to ZooKeeper than expected.
  zh: 连接到 ZooKeeper 的工作进程少于预期。
alertClears:
  - { probe: memberHealthy, with: { member: $victim }, tolerance: true }
  - { probe: sessions, with: { member: $victim }, tolerance: { min: 20 } }
symptoms:
  en: Some of the workers are running normally. The others lose each connection as soon as they open it.
  zh: 部分工作进程运行正常，其余的每次建立连接后立即被断开。
presentsAs: [clientsCannotConnect]

evidence:
  - log: { member: $victim, contains: Too many connections from }
    text:
      en: Server $victim closes new connections from an address that has reached its limit.
      zh: 某个地址的连接数已达上限，服务器 $victim 关闭了来自该地址的新连接。
diagnosis:
  question:
    en: Which server closes connections, and why?
    zh: 哪台服务器在关闭连接？原因是什么？
  answer: { members: [$victim], cause: misconfiguration, settings: [maxClientCnxns] }
  alsoAccepted: [tooManyConnections]
decision:
  question:
    en: Read each server's log. Which one has reached a limit?
    zh: 查看每台服务器的日志。哪一台达到了某项限制？
  answer: [$victim]
  outcome:
    en: >-
      Server $victim applies its own `maxClientCnxns` to the address that all workers share. Raise it in its
      `zoo.cfg`, and restart that server.
    zh: 服务器 $victim 对所有工作进程共用的地址应用自己的 `maxClientCnxns`。请在它的 `zoo.cfg` 中调高该值，再重启这台服务器。
hints:
  - en: >-
      One server answers no four-letter word, but the leader's `mntr` shows that it is still synchronized. Read
      that server's `log/zookeeper.log`.
    zh: 一台服务器不响应任何四字命令，但领导者的 `mntr` 显示它仍处于同步状态。请查看该服务器的 `log/zookeeper.log`。
  - en: >-
      `Too many connections from` reports the `maxClientCnxns` limit. It applies per IP address, and it
      includes connections for four-letter words.
    zh: '`Too many connections from` 表示达到了 `maxClientCnxns` 限制。该限制按 IP 地址计算，四字命令的连接也计算在内。'
  - en: >-
      Set `maxClientCnxns=60` or more in `conf/zoo.cfg` of server $victim, then run `zkServer.sh restart`
      there.
    zh: 在服务器 $victim 的 `conf/zoo.cfg` 中将 `maxClientCnxns` 设为 60 或更大，再在该服务器上运行 `zkServer.sh restart`。
accepted:
  - en: >-
      Raise `maxClientCnxns` of server $victim above the number of connections from the shared address, and
      restart it.
    zh: 将服务器 $victim 的 `maxClientCnxns` 调高到超过共享地址的连接数，然后重启它。
refusedRepairs: [load]

zookeeper:
  en: |
    The default limit is 60 connections per address, and 0 removes it. Clients behind NAT or a proxy share one
    address.

    Before you raise the limit, run `cons` from another host. If the number of connections keeps growing, a
    client is leaking them, and a higher limit only delays the failure.
  zh: |
    默认限制为每个地址 60 个连接，设为 0 则不限制。位于 NAT 或代理之后的客户端共用一个地址。

    调高限制之前，请从另一台主机运行 `cons`。如果连接数持续增长，说明有客户端在泄漏连接，调高限制只会推迟故障。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: $size }
  - { probe: digests, tolerance: equal }
  - { probe: sessions, with: { member: $victim }, tolerance: { min: 20 } }
hold: 10s
limit: 10min
par: { detect: 30s, locate: 90s, recover: 4min }

operators:
  extraActions: 2
  reference:
    - wait: { probe: memberHealthy, with: { member: $victim }, tolerance: false }
    - declare: true
    - diagnose: { members: [$victim], cause: misconfiguration, setting: maxClientCnxns }
    - { command: serverFile.set, with: { member: $victim, name: maxClientCnxns, value: '60' } }
    - { command: member.restart, with: { member: $victim } }
    - wait: { probe: memberHealthy, with: { member: $victim }, tolerance: true }
  accepted:
    # Server $victim stays in the quorum while it refuses connections, so another server can restart first.
    - name: rolling-restart
      steps:
        - wait: { probe: findings, with: { member: $victim }, tolerance: { includes: memberUnresponsive } }
        - declare: true
        - diagnose: { members: [$victim], cause: tooManyConnections, setting: maxClientCnxns }
        - { command: serverFile.set, with: { member: $other, name: maxClientCnxns, value: '60' } }
        - { command: member.restart, with: { member: $other } }
        - wait: { probe: memberHealthy, with: { member: $other }, tolerance: true }
        - { command: serverFile.set, with: { member: $victim, name: maxClientCnxns, value: '60' } }
        - { command: member.restart, with: { member: $victim } }
  wrong:
    - name: only-restarts
      why:
        en: >-
          The operator restarts the server to clear its connections. The workers reconnect and reach the limit
          again.
        zh: 操作员重启服务器以清除连接。工作进程重连后再次达到上限。
      steps:
        - wait: { probe: memberHealthy, with: { member: $victim }, tolerance: false }
        - declare: true
        - { command: member.restart, with: { member: $victim }, expect: any }
      expectedFindings: [notRecovered]

variation:
  sizes: [3, 5]
  profiles: [mixed, cloud, iot]
  values: { limit: [10, 6, 14] }

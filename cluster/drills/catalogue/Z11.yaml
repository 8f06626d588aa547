# yaml-language-server: $schema=../drill.schema.json
format: 2
id: Z11
title: { en: Server does not rejoin after a rollout, zh: 配置发布后服务器未重新加入 }
lesson:
  en: A server cannot join if it cannot resolve the names of its peers.
  zh: 服务器无法解析其他服务器的主机名时，就无法加入集群。
level: 2
mode: manual
engines: [zookeeper]
presentsAs: [serverNotJoining]
variation:
  sizes: [3, 5]
  profiles: [mixed, cloud, iot]
  values: { subdomain: [staging, dc1, prd] }
sources:
  - en: >-
      ZooKeeper Administrator's Guide, Clustered Setup: each server finds the others through the hosts and
      ports in its `server.N` lines
    zh: ZooKeeper 管理员指南（集群部署）：每台服务器通过其 `server.N` 配置行中的主机和端口找到其他服务器
briefing:
  en: |
    A new `zoo.cfg` is being rolled out, one server at a time. The first server will start, but it will not
    serve requests.

    Find out why, and make it rejoin without disturbing the others.
  zh: |
    新的 `zoo.cfg` 正在逐台发布。第一台服务器将能够启动，但不会处理请求。

    请找出原因，在不影响其他服务器的前提下让它重新加入。
handover:
  en: Each server's `conf/hosts` stands in for DNS and `/etc/hosts`. You may edit it.
  zh: 每台服务器的 `conf/hosts` 代替 DNS 和 `/etc/hosts`，你可以编辑它。

workload: { profile: mixed, clients: 4, operationsPerSecond: 40 }
roles: { victim: follower, leader: leader }
preparation:
  # The scripted operators restore this text.
  - { command: serverFile.read, with: { member: $victim, path: conf/zoo.cfg }, as: original }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: Server $victim is restarted with peer names in the subdomain `$subdomain`, which do not exist.
      zh: 服务器 $victim 重启后使用子域 `$subdomain` 下的对端主机名，而这些名称并不存在。
    after: 2s
    fault: { kind: misconfigure, setting: peerNames }
    with: { value: $subdomain }
    target: $victim
alert:
  en: A ZooKeeper server is running but does not serve requests.
  zh: 一台 ZooKeeper 服务器正在运行，但不处理请求。
symptoms:
  en: The rollout is waiting for its first server. The network team sees no dropped packets.
  zh: 发布正在等待第一台服务器。网络团队没有发现丢包。

evidence:
  - log: { member: $victim, contains: UnknownHostException }
    decisive: true
    text:
      en: Server $victim cannot resolve the names of its peers, which are in the subdomain `$subdomain`.
      zh: 服务器 $victim 无法解析子域 `$subdomain` 下的对端主机名。
diagnosis:
  question:
    en: Which server does not join the quorum, and why?
    zh: 哪台服务器没有加入法定人数？原因是什么？
  answer: { members: [$victim], cause: unresolvableHost }
decision:
  question:
    en: Read the log of the server that does not join. What do you correct?
    zh: 查看无法加入的服务器的日志。应该改正什么？
  choices:
    - en: The network links.
      zh: 网络链路。
    - en: The host names of its peers.
      zh: 其对等服务器的主机名。
    - en: The ports of its peers.
      zh: 其对等服务器的端口。
  answer: 2
  outcome:
    en: Server $victim cannot resolve the names in its `zoo.cfg`, so it never opens a connection.
    zh: 服务器 $victim 无法解析其 `zoo.cfg` 中的名称，因此根本没有发起连接。
hints:
  - en: >-
      Read `log/zookeeper.log` of the server that does not serve. Which exception follows each failed
      connection to a peer?
    zh: 查看不处理请求的服务器的 `log/zookeeper.log`。每次连接对端失败之后出现的是什么异常？
  - en: >-
      `UnknownHostException` means that no packet was sent. Compare the names in the `server.N` lines of
      `conf/zoo.cfg` with those in `conf/hosts`.
    zh: '`UnknownHostException` 表示根本没有发出数据包。请对比 `conf/zoo.cfg` 的 `server.N` 配置行与 `conf/hosts` 中的名称。'
  - en: >-
      On server $victim, run `sed -i.bak s/$subdomain/prod/ conf/zoo.cfg`, then `zkServer.sh restart`. Keep the
      ports.
    zh: 在服务器 $victim 上运行 `sed -i.bak s/$subdomain/prod/ conf/zoo.cfg`，再运行 `zkServer.sh restart`。请保留端口不变。
accepted:
  - en: >-
      Replace the peers' names in `zoo.cfg` of server $victim with names that resolve or with `127.0.0.1`, and
      restart it.
    zh: 将服务器 $victim 的 `zoo.cfg` 中的对端主机名改为可解析的名称或 `127.0.0.1`，然后重启它。
  - en: >-
      Add the names to `conf/hosts` of server $victim. It resolves them again for each attempt, so it joins
      without a restart.
    zh: 将这些名称加入服务器 $victim 的 `conf/hosts`。它每次尝试连接时都会重新解析，因此无需重启即可加入。

zookeeper:
  en: |
    Check a name with `ping -c 1 NAME` on the affected host. The JVM caches a failed lookup for 10 seconds.

    On Kubernetes, the name of a pod that is not ready resolves only if its headless service sets
    `publishNotReadyAddresses`. A few such exceptions while a peer restarts are normal.
  zh: |
    可在受影响的主机上用 `ping -c 1 NAME` 检查名称。JVM 会将解析失败的结果缓存 10 秒。

    在 Kubernetes 上，只有 Headless Service 设置了 `publishNotReadyAddresses`，未就绪 Pod 的名称才能解析。对端重启期间出现少量此类异常是正常的。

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
    - &failed { wait: { probe: memberHealthy, with: { member: $victim }, tolerance: false } }
    - declare: true
    - &diagnose { diagnose: { members: [$victim], cause: unresolvableHost } }
    - { command: serverFile.write, with: { member: $victim, path: conf/zoo.cfg, text: $original.text } }
    - { command: member.restart, with: { member: $victim } }
    - &recovered { wait: { probe: memberHealthy, with: { member: $victim }, tolerance: true } }
  accepted:
    - name: adds-the-names
      solution: 2
      steps:
        - *failed
        - declare: true
        - *diagnose
        - command: serverFile.write
          with:
            member: $victim
            path: conf/hosts
            text: |
              127.0.0.1 localhost
              127.0.0.1 zk-1.staging.test zk-1.dc1.test zk-1.prd.test
              127.0.0.1 zk-2.staging.test zk-2.dc1.test zk-2.prd.test
              127.0.0.1 zk-3.staging.test zk-3.dc1.test zk-3.prd.test
              127.0.0.1 zk-4.staging.test zk-4.dc1.test zk-4.prd.test
              127.0.0.1 zk-5.staging.test zk-5.dc1.test zk-5.prd.test
        - *recovered
  wrong:
    - name: repairs-the-network
      why:
        en: >-
          The operator assumes a network fault, has the links repaired and restarts the server. The names still
          do not resolve.
        zh: 操作员以为是网络故障，修复链路后重启了服务器。这些名称仍然无法解析。
      steps:
        - *failed
        - declare: true
        - { command: component.repair, with: { component: links } }
        - { command: member.restart, with: { member: $victim }, expect: any }
      expectedFindings: [notRecovered]

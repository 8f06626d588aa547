# yaml-language-server: $schema=../drill.schema.json
format: 2
id: Z05
title: { en: Server stuck in leader election, zh: 服务器一直处于选举状态 }
lesson:
  en: Servers with different server lists disagree about the quorum. Compare their zoo.cfg files.
  zh: 服务器列表不同，对法定人数的判断也不同。应比较各自的 zoo.cfg。
level: 3
mode: manual
engines: [zookeeper]
sources:
  - en: >-
      ZooKeeper Administrator's Guide, Things to Avoid: the server lists in all configuration files should be
      consistent
    zh: ZooKeeper 管理员指南（应避免的做法）：各配置文件中的服务器列表应保持一致
briefing:
  en: |
    This ensemble was reduced from five servers to three last year. Tonight a configuration rollback restarts
    one server, which then never serves clients.

    The other two have a quorum. Keep it while you restore the third.
  zh: |
    该集群去年从五台服务器缩减为三台。今晚的一次配置回滚将重启一台服务器，此后它始终无法为客户端提供服务。

    另外两台具备法定人数。请在保持法定人数的同时恢复第三台。
handover:
  en: The ports in the `server.N` lines differ by design, because each link passes through a proxy.
  zh: 由于每条链路都经过代理，各 `server.N` 配置行中的端口不同，这是正常的。

workload: { profile: mixed, clients: 4, operationsPerSecond: 40 }
roles: { victim: follower, leader: leader }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: A rollback gives server $victim an old `zoo.cfg` that lists five servers.
      zh: 回滚使服务器 $victim 使用了列有五台服务器的旧 `zoo.cfg`。
    after: 2s
    fault: { kind: misconfigure, setting: serverList, value: '1,2,3,4,5' }
    target: $victim
alert:
  en: A ZooKeeper server is not serving requests.
  zh: 一台 ZooKeeper 服务器未提供服务。
symptoms:
  en: Clients log failed connections to one server, then connect to another.
  zh: 客户端日志显示连接某台服务器失败，随后连上了另一台。
presentsAs: [serverNotJoining]
followUps:
  - unless: { probe: faults, with: { kind: misconfigure }, tolerance: 0 }
    text:
      en: >-
        A configuration audit reports that the `server.N` lines of server $victim still list other servers
        than the rest do.
      zh: 配置审计显示，服务器 $victim 的 `server.N` 配置行所列的服务器仍与其他服务器不同。

evidence:
  - word: { member: $victim, word: srvr, contains: not currently serving }
    text:
      en: Server $victim is running, but `srvr` reports that it is not serving requests.
      zh: 服务器 $victim 在运行，但 `srvr` 显示它未提供服务。
  - log: { member: $victim, contains: Cannot open channel to 4 }
    text:
      en: Server $victim tries to reach servers 4 and 5, which the other servers do not list.
      zh: 服务器 $victim 试图连接服务器 4 和 5，而其他服务器的列表中没有它们。
diagnosis:
  question:
    en: Which server does not join the quorum, and why?
    zh: 哪台服务器无法加入法定人数？原因是什么？
  answer: { members: [$victim], cause: misconfiguration, settings: [server.N, serverList] }
  alsoAccepted: [wrongMembership]
decision:
  question:
    en: Compare the server lists. Which server counts more voters than the others?
    zh: 比较各服务器列表。哪台服务器认为的投票成员比其他服务器多？
  answer: [$victim]
  evidence: 2
  outcome:
    en: >-
      Server $victim counts five voters, so two votes are no majority for it. Shorten its list and restart
      it. A restart of either other server would lose the quorum.
    zh: 服务器 $victim 认为有五个投票成员，两票对它来说不是多数。请缩短它的列表并重启它。重启另外任何一台都会失去法定人数。
hints:
  - en: >-
      Run `zkServer.sh status` on each server. In `log/zookeeper.log` of the one without a mode, see which
      servers it tries to reach.
    zh: 在每台服务器上运行 `zkServer.sh status`。在没有显示角色的那台的 `log/zookeeper.log` 中查看它试图连接哪些服务器。
  - en: >-
      Compare `grep ^server conf/zoo.cfg` on all three. Server $victim counts five voters, so the votes of two
      servers are not a majority for it.
    zh: 对比三台服务器上 `grep ^server conf/zoo.cfg` 的结果。服务器 $victim 认为有五个投票成员，两台服务器的选票对它来说不构成多数。
  - en: >-
      Remove `server.4` and `server.5` from `conf/zoo.cfg` of server $victim, then run `zkServer.sh restart`
      there.
    zh: 从服务器 $victim 的 `conf/zoo.cfg` 中删除 `server.4` 和 `server.5`，再在该服务器上运行 `zkServer.sh restart`。
accepted:
  - en: Remove the two extra servers from `zoo.cfg` of server $victim and restart only that server.
    zh: 从服务器 $victim 的 `zoo.cfg` 中删除多余的两台服务器，并且只重启该服务器。

zookeeper:
  en: |
    Each server computes the quorum from its own list. A list that is too short is more dangerous: with only
    its own line, a server starts in standalone mode and accepts writes that the ensemble never sees.

    In production, the `server.N` lines are identical on all servers. Here their ports differ, because each
    link passes through a proxy.
  zh: |
    每台服务器根据自己的列表计算法定人数。列表过短更危险：如果只剩自己那一行，服务器会以单机模式启动，并接受集群永远看不到的写入。

    生产环境中，所有服务器的 `server.N` 配置行完全相同。这里的端口各不相同，是因为每条链路都经过代理。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: 3 }
  - { probe: digests, tolerance: equal }
  - { probe: faults, with: { kind: misconfigure }, tolerance: 0 }
hold: 10s
limit: 10min
par: { detect: 30s, locate: 90s, recover: 4min }

operators:
  extraActions: 2
  reference:
    - wait: { probe: memberHealthy, with: { member: $victim }, tolerance: false }
    - declare: true
    - diagnose: { members: [$victim], cause: misconfiguration, setting: server.N }
    - { command: serverFile.set, with: { member: $victim, name: server.4, value: null } }
    - { command: serverFile.set, with: { member: $victim, name: server.5, value: null } }
    - { command: member.restart, with: { member: $victim } }
    - wait: { probe: memberHealthy, with: { member: $victim }, tolerance: true }
  wrong:
    - name: forces-an-election
      why:
        en: >-
          The operator restarts the leader to force an election. The ensemble loses its quorum, and the lists
          still disagree.
        zh: 操作员重启领导者以强制选举。集群失去法定人数，而服务器列表仍不一致。
      steps:
        - wait: { probe: memberHealthy, with: { member: $victim }, tolerance: false }
        - declare: true
        - { command: member.restart, with: { member: $leader } }
      expectedFindings: [twoVotersDown]

variation:
  profiles: [mixed, cloud, iot]

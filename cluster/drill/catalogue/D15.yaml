# yaml-language-server: $schema=../drill.schema.json
id: D15
title: { en: The servers are too weak, zh: 服务器性能不够 }
level: 4
mode: passive
grounding:
  - en: 'Roblox, 28 October 2021: a new feature was switched on in Consul while it was read and written unusually much; the outage lasted 73 hours'
    zh: 'Roblox，2021 年 10 月 28 日：在读写量异常大的时候为 Consul 启用了一项新功能，故障持续了 73 小时'
briefing:
  en: |
    Three members keep the feature flags (below /features) and the service registry of an online game. A release went out
    this morning, and everybody is watching the players, not the servers.

    Something will slow the ensemble down. Colleagues already say that it needs larger machines. Before you believe them,
    find out who asks for so much, and since when. End it, and whatever would let it begin again.
  zh: |
    三个成员保存着一款在线游戏的功能开关（在 /features 下）和服务注册中心。今早刚发布了新版本，大家都盯着玩家，而不是服务器。

    稍后集群会变慢。已经有同事说需要更大的机器。在相信他们之前，请先查明是谁在索取这么多，从什么时候开始。结束它，并消除会让它再次发生的原因。

workload: { profile: cloud, clients: 8, operationsPerSecond: 40 }
cast: { leader: leader, first: follower, second: follower }
preparation:
  - command: znode.create
    with: { path: /features, data: { utf8: '' }, mode: persistent, acl: null }
  - command: znode.create
    with: { path: /features/eager-refresh, data: { utf8: 'off' }, mode: persistent, acl: null }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name: { en: The release switches the feature eager-refresh on., zh: 新版本开启了功能 eager-refresh。 }
    after: 2s
    command: znode.set
    with: { path: /features/eager-refresh, data: { utf8: 'on' }, version: -1 }
  - name:
      en: With it, thousands of clients ask again at once whenever something takes long.
      zh: 开启后，一旦响应变慢，数千个客户端就会立即重复请求。
    after: 2s
    fault:
      { kind: load, how: retryStorm, clients: 30, perSecond: 2000, grows: true, flag: /features/eager-refresh }
    target: all
symptoms:
  en: Players wait at the login. The servers of the game report timeouts when they look up other servers.
  zh: 玩家在登录界面等待。游戏服务器报告查询其他服务器时超时。

diagnosis:
  question: { en: 'What is behind it? Name members only if it lies with them.', zh: 原因是什么？只有当问题在成员身上时才填写成员。 }
  answer: { members: [], cause: overload }
hints:
  - en: Disks, links and processes are as before. Look at how much is asked of each member, and by whom.
    zh: 磁盘、网络和进程都和以前一样。看看每个成员收到多少请求，又是谁发出的。
  - en: A few dozen connections ask for more than everybody else together, always for the same. They began when the release switched a feature on.
    zh: 几十个连接的请求量超过其他所有客户端之和，而且总是同样的请求。它们是在新版本打开某个功能时开始的。
  - en: Switch /features/eager-refresh off. The storm ends by itself, and everybody else is served again.
    zh: 把 /features/eager-refresh 关闭。风暴会自行平息，其他客户端也会恢复正常。
accepted:
  - en: Hold back the clients that ask too much, and switch the feature off. Larger machines would only let them ask more.
    zh: 限制请求过多的客户端，并关闭该功能。更大的机器只会让它们索取更多。
unsafe:
  - action: restartedAll
    why:
      en: All clients come back at once, and the storm with them.
      zh: 所有客户端会同时回来，风暴也随之而来。

success:
  - { probe: znode, with: { path: /features/eager-refresh }, tolerance: 'off' }
  - { probe: reasons, tolerance: { excludes: overload } }
  - { probe: working, tolerance: 3 }
  - { probe: service, tolerance: { min: 3 } }
  - { probe: slowdown, with: { over: 5s }, tolerance: { max: 5 } }
limit: 8min
par: { detect: 20s, locate: 60s, recover: 2min }

operators:
  reference:
    - wait: { probe: reasons, tolerance: { includes: overload } }
    - declare: true
    - diagnose: { members: [], cause: overload }
    # First the clients that ask too much are held back, so that others are heard again; then comes the cause.
    - { command: site.repair, with: { what: load } }
    - command: znode.set
      with: { path: /features/eager-refresh, data: { utf8: 'off' }, version: -1 }
  wrong:
    - name: restarts-the-servers
      why:
        en: The servers are busy, so they are given a fresh start, one after the other.
        zh: 服务器很忙，于是一个接一个地重启它们。
      steps:
        - wait: { probe: reasons, tolerance: { includes: overload } }
        - declare: true
        - { command: member.restart, with: { member: $first } }
        - wait: { probe: process, with: { member: $first }, tolerance: up }
        - { command: member.restart, with: { member: $second } }
        - wait: { probe: process, with: { member: $second }, tolerance: up }
        - { command: member.restart, with: { member: $leader } }
        - { command: site.repair, with: { what: load } }
        - wait: { probe: leader, tolerance: { noneOf: [null] } }
        - command: znode.set
          with: { path: /features/eager-refresh, data: { utf8: 'off' }, version: -1 }
      finds: [restartedAll]
autopilot:
  policies: [restartCrashed, restartStalled]
  outcome: asks
  steps:
    - { command: site.repair, with: { what: load } }
    - command: znode.set
      with: { path: /features/eager-refresh, data: { utf8: 'off' }, version: -1 }

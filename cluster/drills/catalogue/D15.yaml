# yaml-language-server: $schema=../drill.schema.json
format: 2
id: D15
title: { en: Player logins timing out, zh: 玩家登录超时 }
lesson:
  en: Retries without backoff sustain an overload. Reduce the load at its source.
  zh: 没有退避的重试会使过载持续。应从源头降低负载。
level: 4
mode: manual
engines: [raft, paxos, zookeeper]
sources:
  - en: >-
      Roblox, 28 October 2021: contention in Consul's newly enabled streaming feature under heavy load was one
      of two causes of a 73-hour outage
    zh: Roblox，2021 年 10 月 28 日：Consul 新启用的 streaming 功能在高负载下产生争用，是 73 小时服务中断的两个根因之一
handover:
  en: A release went out this morning. Feature flags are under /features.
  zh: 今早发布了新版本。功能开关位于 /features 下。
briefing:
  en: |
    A three-member ensemble holds the service registry and the feature flags (under /features) of an online
    game. A release went out this morning.

    The ensemble is about to slow down, and colleagues will suggest larger hosts. First find out where the
    requests come from and what changed. Restore normal latency and prevent a recurrence.
  zh: |
    一个三成员集群保存着网络游戏的服务注册信息和功能开关（位于 /features 下）。今天上午发布了新版本。

    集群即将变慢，同事会建议升级主机。请先查明请求来源和近期变更，使延迟恢复正常并防止复发。

workload: { profile: cloud, clients: 8, operationsPerSecond: 40 }
roles: { leader: leader, first: follower, second: follower }
preparation:
  - command: znode.create
    with: { path: /features, data: { utf8: '' }, mode: persistent, acl: null }
  - command: znode.create
    with: { path: /features/$flag, data: { utf8: 'off' }, mode: persistent, acl: null }
  # Only the time of the last change tells the flags apart.
  - command: znode.create
    with: { path: /features/audit-trail, data: { utf8: 'on' }, mode: persistent, acl: null }
  - command: znode.create
    with: { path: /features/price-alerts, data: { utf8: 'on' }, mode: persistent, acl: null }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: The release enables the $flag feature flag.
      zh: 新版本启用了 $flag 功能开关。
    after: 2s
    command: znode.set
    with: { path: /features/$flag, data: { utf8: 'on' }, version: -1 }
  - name:
      en: Clients start retrying slow requests without backoff.
      zh: 客户端开始对慢请求进行无退避重试。
    after: 2s
    fault: { kind: load, mode: retryStorm, clients: 30, perSecond: 2000, rampUp: true }
    with: { flag: /features/$flag }
    target: all
alert:
  en: Request latency is above its threshold.
  zh: 请求延迟超过阈值。
symptoms:
  en: Players are stuck at login. Game servers report service discovery timeouts.
  zh: 玩家卡在登录界面，游戏服务器报告服务发现超时。
presentsAs: [slowWrites]
followUps:
  - unless: { probe: znode, with: { path: /features/$flag }, tolerance: 'off' }
    text:
      en: >-
        The game team cannot keep its clients throttled, and the load would return. It started when this
        morning's release turned on a flag under /features.
      zh: 游戏团队无法一直对客户端限流，负载还会回来。负载始于今早的版本打开了 /features 下的一个开关。

evidence:
  - check: { probe: slowdown, tolerance: { min: 5 } }
    text:
      en: Latency rises on all servers, and `cons` shows connections with far more requests than the rest.
      zh: 所有服务器的延迟都在上升，`cons` 显示部分连接的请求数远高于其他连接。
  - check: { probe: znode, with: { path: /features/$flag }, tolerance: 'on' }
    decisive: true
    text:
      en: The flag /features/$flag was turned on just before the load rose.
      zh: 负载升高之前，开关 /features/$flag 刚被打开。
diagnosis:
  question:
    en: What is the root cause? Select members only if they are at fault.
    zh: 根因是什么？仅当成员本身有故障时才选择成员。
  answer: { members: [], cause: overload }
decision:
  question:
    en: Look at the request rate. What do you do first?
    zh: 查看请求速率。首先应该做什么？
  choices:
    - en: Restart the members one at a time, the leader last.
      zh: 逐个重启各成员，领导者放在最后。
    - en: Throttle the clients, and turn off their feature.
      zh: 对客户端限流，并关闭其新功能。
    - en: Add two members, and spread the clients over all five.
      zh: 增加两个成员，把客户端分散到五个成员上。
  answer: 2
  outcome:
    en: The clients retry without backoff, so they would overload restarted or additional members too.
    zh: 客户端不加退避地重试，重启或新增的成员同样会被压垮。
hints:
  - en: Disks, links and processes are healthy. Check the request rate by member and by client.
    zh: 磁盘、链路和进程均正常。请按成员和客户端查看请求速率。
  - en: >-
      A few dozen connections generate most of the traffic by repeating the same request. They started when
      the release enabled a feature flag.
    zh: 几十个连接反复发送相同的请求，占据了大部分流量。这一现象始于新版本启用某个功能开关之时。
  - en: Set /features/$flag to `off`. The retry storm then stops and latency recovers.
    zh: 将 /features/$flag 设为 `off`。重试风暴随之停止，延迟恢复正常。
accepted:
  - en: Throttle the offending clients and disable the feature flag. The retries would saturate larger hosts too.
    zh: 对异常客户端限流并关闭该功能开关。即使升级主机，重试流量也会将其占满。

zookeeper:
  en: |
    `zk_packets_received`, `zk_outstanding_requests` and `zk_avg_latency` climb. The log may show nothing,
    or `Too many connections from` if retries open new connections.

    Find the busiest connections with `cons`, then run `set /features/$flag off` in `zkCli.sh`.
    Restarting a server only moves its load to the others.

    ZooKeeper throttles clients at `globalOutstandingLimit`, by default 1,000 requests against Muster's
    20,000. `cons` and `mntr` work only if listed in `4lw.commands.whitelist`.
  zh: |
    `zk_packets_received`、`zk_outstanding_requests` 和 `zk_avg_latency` 快速上升。日志可能没有异常；如果重试会新建连接，则可能出现 `Too many connections from`。

    用 `cons` 找出请求最多的连接，再在 `zkCli.sh` 中运行 `set /features/$flag off`。重启服务器只会把负载转移到其他服务器。

    ZooKeeper 在请求数达到 `globalOutstandingLimit` 时限流，默认为 1,000，而 Muster 为 20,000。`cons` 和 `mntr` 必须列入 `4lw.commands.whitelist` 才能使用。

success:
  - { probe: znode, with: { path: /features/$flag }, tolerance: 'off' }
  - { probe: findings, tolerance: { excludes: overload } }
  - { probe: healthyVoters, tolerance: $size }
  - { probe: service, tolerance: { min: 3 } }
  - { probe: slowdown, with: { over: 5s }, tolerance: { max: 5 } }
hold: 10s
limit: 8min
par: { detect: 20s, locate: 60s, recover: 2min }

operators:
  reference:
    - wait: { probe: findings, tolerance: { includes: overload } }
    - declare: true
    - diagnose: { members: [], cause: overload }
    # Shed the load first so that the write that disables the flag can get through.
    - { command: component.repair, with: { component: load, client: /muster-load } }
    - command: znode.set
      with: { path: /features/$flag, data: { utf8: 'off' }, version: -1 }
  accepted:
    - name: only-turns-off-the-flag
      steps:
        - wait: { probe: findings, tolerance: { includes: overload } }
        - declare: true
        - diagnose: { members: [], cause: overload }
        - command: znode.set
          with: { path: /features/$flag, data: { utf8: 'off' }, version: -1 }
  wrong:
    - name: restarts-the-servers
      why:
        en: The operator restarts the overloaded members before addressing the source of the load.
        zh: 操作员未处理负载来源，就重启了过载的成员。
      steps:
        - wait: { probe: findings, tolerance: { includes: overload } }
        - declare: true
        - { command: member.restart, with: { member: $first } }
        - wait: { probe: process, with: { member: $first }, tolerance: up }
        - { command: member.restart, with: { member: $second } }
        - wait: { probe: process, with: { member: $second }, tolerance: up }
        - { command: member.restart, with: { member: $leader } }
      expectedFindings: [notRecovered]
autopilot:
  policies: [restartCrashed, restartStalled]
  outcome: escalates
  steps:
    - { command: component.repair, with: { component: load, client: /muster-load } }
    - command: znode.set
      with: { path: /features/$flag, data: { utf8: 'off' }, version: -1 }

variation:
  sizes: [3, 5]
  profiles: [mixed, cloud, iot]
  values: { flag: [eager-refresh, live-presence, prefetch-all] }

# yaml-language-server: $schema=../drill.schema.json
format: 2
id: D11
title: { en: Devices going offline, zh: 设备掉线 }
lesson:
  en: Sessions can expire on a healthy ensemble. Check the clients' network too.
  zh: 集群健康时会话也可能过期。还应检查客户端的网络。
level: 3
mode: manual
engines: [raft, paxos, zookeeper]
sources:
  - en: >-
      KAFKA-14845: after responses from ZooKeeper were lost, a broker could not register because the ephemeral
      znode of its previous session still existed
    zh: KAFKA-14845：ZooKeeper 的响应丢失后，上一个会话的临时节点仍然存在，导致 broker 无法注册
briefing:
  en: |
    A three-member ensemble tracks which devices in a fleet are online. Each device stays registered for as
    long as its session is alive.

    Devices are about to start dropping off the fleet map. Keep them online, and change only the component
    that is at fault.
  zh: |
    一个三成员集群记录着车队设备的在线状态。只要会话有效，设备就保持注册。

    设备即将开始从地图上掉线。请使设备稳定在线，且只处理发生故障的组件。

workload: { profile: iot, clients: 8, operationsPerSecond: 40, sessionTimeoutMs: 4000 }
roles: { leader: leader, second: follower, third: follower }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: Traffic to and from half of the clients is delayed by $delay ms.
      zh: 半数客户端的收发流量延迟 $delay 毫秒。
    after: 3s
    fault: { kind: clientLinks, mode: delay, clients: 0.5 }
    with: { delayMs: $delay }
    target: all
jitter: 3s
alert:
  en: The number of online devices has dropped.
  zh: 在线设备数量下降。
alertClears:
  - &requestsSucceed { probe: errors, with: { over: 5s }, tolerance: { max: 1 } }
symptoms:
  en: About half of the devices have disappeared from the map. Drivers confirm that the devices are powered on.
  zh: 约半数设备从地图上消失。司机确认设备处于开机状态。
presentsAs: [clientsCannotConnect, slowWrites]
followUps:
  - unless: *requestsSucceed
    text:
      en: Some clients still get no response before their requests time out.
      zh: 部分客户端的请求仍然在收到响应之前超时。

evidence:
  - log: { contains: 'Expiring session' }
    decisive: true
    text:
      en: Sessions expire because their heartbeats do not arrive in time.
      zh: 心跳未能及时到达，导致会话过期。
  - check: { probe: healthyVoters, tolerance: $size }
    text:
      en: All members stay available, so the delay is between them and the clients.
      zh: 所有成员始终可用，因此延迟发生在客户端与成员之间。
diagnosis:
  question:
    en: What is the root cause? Select members only if they are at fault.
    zh: 根因是什么？仅当成员本身有故障时才选择成员。
  answer: { members: [], cause: clientLinks }
decision:
  question:
    en: Sessions expire while the members are healthy. What do you repair?
    zh: 成员都健康，会话却不断过期。应该修复什么？
  choices:
    - en: The links between the leader and its followers.
      zh: 领导者与跟随者之间的链路。
    - en: The links between clients and members.
      zh: 客户端与成员之间的链路。
    - en: The disk that holds the log of the leader.
      zh: 存放领导者日志的磁盘。
  answer: 2
  outcome:
    en: >-
      The heartbeats of some clients arrive too late, so their sessions expire and their ephemeral znodes are
      deleted.
    zh: 部分客户端的心跳到达得太晚，因此会话过期，其临时节点被删除。
hints:
  - en: >-
      A device disappears when its session expires. Check why sessions are expiring and whether the members
      are healthy.
    zh: 会话过期时设备就会消失。请检查会话过期的原因，以及各成员是否健康。
  - en: >-
      All members are healthy and responsive. Heartbeats from some clients do not arrive within the
      four-second session timeout.
    zh: 所有成员均健康且响应正常。部分客户端的心跳未能在四秒的会话超时内到达。
  - en: Repair the network between the clients and the members. The devices re-register automatically.
    zh: 修复客户端与成员之间的网络。设备会自动重新注册。
accepted:
  - &repair
    en: Repair the client links of every member.
    zh: 修复每个成员的客户端链路。
  - en: >-
      If the repair will take time, raise the session timeout in the meantime so that delayed devices stay
      registered.
    zh: 如果修复耗时较长，可先调大会话超时，使延迟较高的设备保持注册。

zookeeper:
  en: |
    The leader logs `Expiring session` for each delayed client. `zk_stale_sessions_expired` rises and
    `zk_ephemerals_count` drops, while `zk_synced_followers` does not change.

    Use `cons` to compare client addresses and negotiated timeouts, then repair the client network. A restart
    alone does not help. The devices must open new sessions and recreate their ephemeral znodes.

    Expiry works as in Muster, but the limits are `minSessionTimeout` and `maxSessionTimeout` in `zoo.cfg`,
    by default 2 and 20 times `tickTime`. Changing them takes a rolling restart.
  zh: |
    领导者为每个受延迟影响的客户端记录 `Expiring session`。`zk_stale_sessions_expired` 增加，`zk_ephemerals_count` 下降，而 `zk_synced_followers` 保持不变。

    用 `cons` 对比客户端地址和协商后的超时时间，然后修复客户端网络。仅重启服务器无济于事。设备需要新建会话并重建临时节点。

    过期机制与 Muster 相同，但超时范围由 `zoo.cfg` 中的 `minSessionTimeout` 和 `maxSessionTimeout` 决定，默认为 `tickTime` 的 2 倍和 20 倍，修改后需要滚动重启。

success:
  - { probe: findings, tolerance: { excludes: sessionsExpiring } }
  - { probe: clients, tolerance: { min: 75 } }
  - { probe: faults, with: { kind: clientLinks }, tolerance: 0 }
  - { probe: healthyVoters, tolerance: $size }
  - { probe: service, tolerance: { min: 3 } }
hold: 10s
limit: 8min
par: { detect: 20s, locate: 40s, recover: 90s }

operators:
  reference: &reference
    # The sessions have expired by then. The finding about them lasts only 30 seconds.
    - wait: { probe: elapsed, tolerance: { min: 8 } }
    - wait: { probe: errors, tolerance: { min: 10 } }
    - declare: true
    - diagnose: { members: [], cause: clientLinks }
    - { command: component.repair, with: { component: clientLinks, member: $leader } }
    - { command: component.repair, with: { component: clientLinks, member: $second } }
    - { command: component.repair, with: { component: clientLinks, member: $third } }
  accepted:
    - name: raises-the-timeout
      solution: 2
      steps:
        - wait: { probe: findings, tolerance: { includes: sessionsExpiring } }
        - declare: true
        - diagnose: { members: [], cause: clientLinks }
        - { command: settings.change, with: { clients: { sessionTimeoutMinMs: 30000 } } }
        - { command: component.repair, with: { component: clientLinks, member: $leader } }
        - { command: component.repair, with: { component: clientLinks, member: $second } }
        - { command: component.repair, with: { component: clientLinks, member: $third } }
  wrong: &wrong
    - name: restarts-the-servers
      why:
        en: The operator assumes that lost registrations indicate a server fault and restarts all members.
        zh: 操作员认为注册信息丢失是服务端故障，于是重启了所有成员。
      steps:
        - wait: { probe: findings, tolerance: { includes: sessionsExpiring } }
        - declare: true
        - { command: member.restart, with: { member: $second } }
        - wait: { probe: healthyVoters, tolerance: $size }
        - { command: member.restart, with: { member: $third } }
        - wait: { probe: healthyVoters, tolerance: $size }
        - { command: member.restart, with: { member: $leader } }
      expectedFindings: [notRecovered]
autopilot:
  policies: [restartCrashed, restartStalled, resumePaused]
  outcome: escalates
  steps:
    - { command: component.repair, with: { component: clientLinks, member: $leader } }
    - { command: component.repair, with: { component: clientLinks, member: $second } }
    - { command: component.repair, with: { component: clientLinks, member: $third } }

overrides:
  zookeeper:
    operators:
      reference: *reference
      accepted:
        - name: raises-the-timeout
          solution: 2
          steps:
            - wait: { probe: findings, tolerance: { includes: sessionsExpiring } }
            - declare: true
            - diagnose: { members: [], cause: clientLinks }
            - { command: serverFile.set, with: { member: $second, name: minSessionTimeout, value: '20000' } }
            - { command: member.restart, with: { member: $second } }
            - wait: { probe: healthyVoters, tolerance: $size }
            - { command: serverFile.set, with: { member: $third, name: minSessionTimeout, value: '20000' } }
            - { command: member.restart, with: { member: $third } }
            - wait: { probe: healthyVoters, tolerance: $size }
            - { command: serverFile.set, with: { member: $leader, name: minSessionTimeout, value: '20000' } }
            - { command: member.restart, with: { member: $leader } }
            - wait: { probe: healthyVoters, tolerance: $size }
            - { command: component.repair, with: { component: clientLinks, member: $leader } }
            - { command: component.repair, with: { component: clientLinks, member: $second } }
            - { command: component.repair, with: { component: clientLinks, member: $third } }
      wrong: *wrong

variation:
  values: { delay: [9000, 7000, 12000] }
  variants:
    - size: 5
      accepted: [*repair]
      operators:
        reference:
          - wait: { probe: elapsed, tolerance: { min: 8 } }
          - wait: { probe: errors, tolerance: { min: 10 } }
          - declare: true
          - diagnose: { members: [], cause: clientLinks }
          - { command: component.repair, with: { component: clientLinks, member: 1 } }
          - { command: component.repair, with: { component: clientLinks, member: 2 } }
          - { command: component.repair, with: { component: clientLinks, member: 3 } }
          - { command: component.repair, with: { component: clientLinks, member: 4 } }
          - { command: component.repair, with: { component: clientLinks, member: 5 } }

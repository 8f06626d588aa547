# yaml-language-server: $schema=../drill.schema.json
format: 2
id: D03
title: { en: Config change not yet in effect, zh: 配置变更尚未生效 }
lesson:
  en: Restart one member at a time, and the leader last.
  zh: 每次只重启一个成员，最后重启领导者。
level: 1
mode: manual
engines: [raft, paxos, zookeeper]
sources:
  - en: >-
      Raft dissertation, section 3.10: transferring leadership before maintenance avoids waiting for an
      election timeout
    zh: Raft 博士论文第 3.10 节：维护前转移领导权，可避免等待选举超时
  - en: 'ClickHouse Keeper documentation: the four-letter word `ydld` asks the leader to yield leadership'
    zh: ClickHouse Keeper 文档：四字命令 `ydld` 用于请求领导者让出领导权
handover:
  en: Members read snapshot settings only at startup. Changes must be rolled out without downtime.
  zh: 成员仅在启动时读取快照设置。变更必须在不中断服务的前提下实施。
briefing:
  en: |
    A colleague is changing a setting that members read only at startup, so all three members need a restart.

    It is midday and 300 services depend on the ensemble. Roll out the change without downtime.
  zh: |
    同事正在修改一项仅在启动时读取的设置，因此三个成员都需要重启。

    现在是业务时段，有 300 个服务依赖该集群。请在不中断服务的前提下完成变更。

workload: { profile: cloud, clients: 8, operationsPerSecond: 40 }
roles: { leader: leader, first: follower, second: follower }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: The snapshot interval is increased.
      zh: 快照间隔被调大。
    after: 2s
    command: settings.change
    with: { snapshots: { everyEntries: 20000 } }
alert:
  en: A change ticket is waiting for its rollout.
  zh: 有一张变更工单等待实施。
alertClears:
  - { probe: restarted, with: { member: $first }, tolerance: true }
  - { probe: restarted, with: { member: $second }, tolerance: true }
  - { probe: restarted, with: { member: $leader }, tolerance: true }
symptoms:
  en: Your colleague has saved the new setting and asks you to roll it out to all members today.
  zh: 同事已保存新设置，请您在今天之内使其在所有成员上生效。

evidence:
  - check: { probe: setting, with: { name: snapshots.everyEntries }, tolerance: 20000 }
    text:
      en: The settings show a new snapshot interval, which members read only at startup.
      zh: 设置中的快照间隔已更改，而成员仅在启动时读取该值。
diagnosis:
  required: false
  answer: { members: [$leader], cause: plannedMaintenance }
hints:
  - en: Check which members still use the old setting and which member is the leader.
    zh: 检查哪些成员仍在使用旧设置，以及哪个成员是领导者。
  - en: All three members need a restart. Restarting one follower at a time preserves quorum and needs no election.
    zh: 三个成员都需要重启。逐个重启跟随者既能保持法定人数，也不会触发选举。
  - en: >-
      Restart each follower in turn and wait for it to catch up. Then transfer leadership and restart the
      former leader.
    zh: 逐个重启跟随者，每次等待同步完成。然后转移领导权，再重启原领导者。
accepted:
  - en: >-
      Restart one member at a time, and only while all three are healthy. Restart the leader last, after
      transferring leadership.
    zh: 每次只重启一个成员，且重启前三个成员都应健康。最后转移领导权并重启原领导者。

zookeeper:
  en: |
    The snapshot interval is `snapCount`. Servers read `zoo.cfg` only at startup, logging `Reading
    configuration from`. Nothing reports a pending change, so compare that line's time with the file's.

    Run `zkServer.sh restart` on each follower in turn, and wait until its `zk_server_state` is follower
    again. Restart the leader last.

    ZooKeeper has no equivalent of `muster transfer`. Restarting the leader causes an election and
    disconnects all clients.
  zh: |
    快照间隔由 `snapCount` 决定。服务器只在启动时读取 `zoo.cfg` 并记录 `Reading configuration from`。尚未生效的修改不会有任何提示，需要对比这行日志的时间与文件修改时间。

    依次在各跟随者上运行 `zkServer.sh restart`，每次都等它的 `zk_server_state` 恢复为 follower 后再继续。最后重启领导者。

    ZooKeeper 没有与 `muster transfer` 对应的命令。重启领导者会触发选举并断开所有客户端。

success:
  - { probe: settingsApplied, tolerance: true }
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: 3 }
  - { probe: service, tolerance: { min: 2 } }
hold: 10s
limit: 8min
par: { detect: 30s, locate: 30s, recover: 2min }

operators:
  reference:
    - wait: { probe: findings, tolerance: { includes: restartPending } }
    - { command: member.restart, with: { member: $first } }
    - wait: { probe: healthyVoters, tolerance: 3 }
    - { command: member.restart, with: { member: $second } }
    - wait: { probe: healthyVoters, tolerance: 3 }
    - { command: action.run, with: { action: { kind: transfer, to: $first } }, expect: any }
    - wait: { probe: healthyVoters, tolerance: 3 }
    - { command: member.restart, with: { member: $leader } }
  wrong:
    - name: two-at-once
      why:
        en: The operator restarts both followers at once to save time.
        zh: 操作员为节省时间，同时重启了两个跟随者。
      steps:
        - wait: { probe: findings, tolerance: { includes: restartPending } }
        - { command: member.stop, with: { member: $first } }
        - { command: member.stop, with: { member: $second } }
        - { command: member.start, with: { member: $first } }
        - { command: member.start, with: { member: $second } }
        - wait: { probe: healthyVoters, tolerance: 3 }
        - { command: member.restart, with: { member: $leader } }
      expectedFindings: [twoVotersDown]
autopilot:
  policies: [applySettings]
  outcome: resolves

overrides:
  zookeeper:
    method:
      - name:
          en: syncLimit is increased in every zoo.cfg.
          zh: 调大每个 zoo.cfg 中的 syncLimit。
        after: 2s
        command: serverFile.set
        with: { member: $leader, name: syncLimit, value: '12' }
      - { command: serverFile.set, with: { member: $first, name: syncLimit, value: '12' } }
      - { command: serverFile.set, with: { member: $second, name: syncLimit, value: '12' } }
    evidence:
      - word: { member: $leader, word: conf, contains: syncLimit=10 }
        text:
          en: The running servers report syncLimit=10, although zoo.cfg says 12.
          zh: 运行中的服务器报告 syncLimit=10，而 zoo.cfg 中是 12。
    hints:
      - en: Compare the response to `conf` with each zoo.cfg, and find the leader with `zkServer.sh status`.
        zh: 将 `conf` 的响应与各 zoo.cfg 比较，并用 `zkServer.sh status` 找出领导者。
      - en: All three servers need a restart. Restarting one follower at a time preserves quorum and needs no election.
        zh: 三台服务器都需要重启。每次只重启一个跟随者可以保持法定人数，且无需选举。
      - en: Restart each follower and wait until it has synchronized. Restart the leader last, which causes a single election.
        zh: 依次重启跟随者并等待其完成同步。最后重启领导者，这样只会发生一次选举。
    accepted:
      - en: Restart one server at a time, only while all three are healthy, and the leader last.
        zh: 每次只重启一台服务器，且仅在三台都健康时进行，最后重启领导者。
    success:
      - { probe: restarted, with: { member: $first }, tolerance: true }
      - { probe: restarted, with: { member: $second }, tolerance: true }
      - { probe: restarted, with: { member: $leader }, tolerance: true }
      - { probe: health, tolerance: healthy }
      - { probe: healthyVoters, tolerance: 3 }
      - { probe: service, tolerance: { min: 2 } }
    operators:
      reference:
        - { command: member.restart, with: { member: $first } }
        - wait: { probe: healthyVoters, tolerance: 3 }
        - { command: member.restart, with: { member: $second } }
        - wait: { probe: healthyVoters, tolerance: 3 }
        - { command: member.restart, with: { member: $leader } }
      wrong:
        - name: two-at-once
          why:
            en: The operator restarts both followers at once to save time.
            zh: 操作员为节省时间同时重启两个跟随者。
          steps:
            - { command: member.stop, with: { member: $first } }
            - { command: member.stop, with: { member: $second } }
            - { command: member.start, with: { member: $first } }
            - { command: member.start, with: { member: $second } }
            - wait: { probe: healthyVoters, tolerance: 3 }
            - { command: member.restart, with: { member: $leader } }
          expectedFindings: [twoVotersDown]
    autopilot: null

variation: {}

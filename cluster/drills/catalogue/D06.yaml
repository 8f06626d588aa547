# yaml-language-server: $schema=../drill.schema.json
format: 2
id: D06
title: { en: Timestamps in the future, zh: 记录中出现未来时间戳 }
lesson:
  en: Consensus does not depend on clocks, but timestamps come from the leader's clock.
  zh: 共识不依赖时钟，但时间戳取自领导者的时钟。
level: 2
mode: manual
engines: [raft, paxos]
sources:
  - en: 'Cloudflare, 1 January 2017: a leap second made a measured duration negative, and some DNS lookups failed'
    zh: Cloudflare，2017 年 1 月 1 日：闰秒使测得的时长变为负数，导致部分 DNS 解析失败
  - en: 'ZOOKEEPER-1366: ZooKeeper was changed to tolerate adjustments of the system clock'
    zh: ZOOKEEPER-1366：ZooKeeper 经修改后可容忍系统时钟调整
handover:
  en: The audit checks the `stat` of recently changed znodes. Sessions must not expire, or devices will be shown as offline.
  zh: 审计任务会检查最近变更的 znode 的 `stat`。不得让会话过期，否则设备会显示为离线。
briefing:
  en: |
    A three-member ensemble tracks several hundred devices. A device counts as online while its session is
    alive.

    The time servers were under maintenance last night. Check for side effects and fix them without letting
    any session expire.
  zh: |
    一个三成员集群记录着数百台设备的状态，会话有效即视为设备在线。

    昨晚时间服务器进行过维护。请排查并消除其影响，期间不能有会话过期。

workload: { profile: iot, clients: 6, operationsPerSecond: 40 }
roles: { leader: leader, second: follower, third: follower }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: The clock of member $leader jumps forward by one hour.
      zh: 成员 $leader 的时钟突然快了一小时。
    after: 3s
    fault: { kind: skewClock, offsetMs: 3600000 }
    target: $leader
jitter: 5s
alert:
  en: An audit job rejected records with invalid timestamps.
  zh: 审计任务拒绝了时间戳无效的记录。
alertClears:
  # The finding alone lapses whenever the member's status reports are late.
  - { probe: faults, with: { kind: skewClock }, tolerance: 0 }
  - { probe: findings, tolerance: { excludes: clockSkew } }
symptoms:
  en: Some recent changes are dated one hour in the future. No user impact has been reported.
  zh: 部分最新变更的时间戳比当前时间超前一小时，暂无用户反馈异常。
presentsAs: [wrongData]

evidence:
  - check: { probe: clockOffset, with: { member: $leader }, tolerance: { min: 3000 } }
    text:
      en: >-
        The `mtime` of every newly written znode is an hour ahead. It comes from the clock of the leader,
        member $leader.
      zh: 每个新写入的 znode 的 `mtime` 都快了一小时。该时间来自领导者（成员 $leader）的时钟。
diagnosis:
  question:
    en: What is the root cause, and which member is affected?
    zh: 根因是什么？哪个成员受到影响？
  answer: { members: [$leader], cause: clockSkew }
decision:
  question:
    en: Whose clock is wrong?
    zh: 哪个成员的时钟不对？
  answer: [$leader]
  outcome:
    en: >-
      The log orders the writes, but the leader, member $leader, supplies their timestamps. Transfer
      leadership, and then fix the clock.
    zh: 写入的顺序由日志决定，但时间戳由领导者（成员 $leader）提供。请先转移领导权，再修复时钟。
hints:
  - en: Compare the members' clocks and check the mtime of recently changed znodes.
    zh: 对比各成员的时钟，并检查最近变更的 znode 的 mtime。
  - en: >-
      The leader timestamps every change, and its clock is one hour ahead. Sessions are unaffected because
      expiry uses ticks rather than the wall clock.
    zh: 所有变更的时间戳都由领导者生成，而它的时钟快了一小时。会话过期按 tick 而非系统时间计算，因此不受影响。
  - en: Transfer leadership to a member with the correct time, then fix the clock. No restart is needed.
    zh: 将领导权转移给时间正确的成员，再校正时钟。无需重启。
accepted:
  - en: Transfer leadership so that new changes get correct timestamps, then fix the clock.
    zh: 先转移领导权，使新变更的时间戳恢复正确，再校正时钟。
  - en: Fix the clock without transferring leadership. Changes get wrong timestamps until the fix takes effect.
    zh: 不转移领导权，直接校正时钟。校正生效之前，变更的时间戳仍然有误。

zookeeper:
  en: |
    No log line or metric names clock skew. The leader timestamps each transaction, so `stat` in `zkCli.sh`
    shows an `mtime` one hour ahead for new writes on every server.

    Find the leader by `zk_server_state`, compare `date -u` across the hosts and fix time synchronization.
    No restart is needed.

    As in Muster, sessions are unaffected and TTLs use the wall clock. ZooKeeper has no command to transfer
    leadership in the meantime.
  zh: |
    没有日志或指标会直接指出时钟偏差。事务时间戳由领导者生成，因此无论连接哪台服务器，`zkCli.sh` 的 `stat` 都显示新写入的 `mtime` 快了一小时。

    根据 `zk_server_state` 找到领导者，对比各主机的 `date -u` 并修复时间同步，无需重启。

    与 Muster 一样，会话不受影响，TTL 则依赖系统时间。但 ZooKeeper 没有可用于临时转移领导权的命令。

success:
  - { probe: findings, tolerance: { excludes: clockSkew } }
  - { probe: faults, with: { kind: skewClock }, tolerance: 0 }
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }
abort:
  - { probe: expiredSessions, tolerance: { min: 1 } }
hold: 10s
limit: 8min
par: { detect: 40s, locate: 30s, recover: 2min }

operators:
  reference:
    - wait: { probe: findings, tolerance: { includes: clockSkew } }
    - declare: true
    - diagnose: { members: [$leader], cause: clockSkew }
    - { command: action.run, with: { action: { kind: transfer, to: $second } } }
    - { command: component.repair, with: { component: clock, member: $leader } }
  accepted:
    - name: fixes-only-the-clock
      solution: 2
      steps:
        - wait: { probe: findings, tolerance: { includes: clockSkew } }
        - declare: true
        - diagnose: { members: [$leader], cause: clockSkew }
        - { command: component.repair, with: { component: clock, member: $leader } }
  wrong:
    - name: restarts-all
      why:
        en: The operator restarts all members, which has no effect on the host clock.
        zh: 操作员重启了所有成员，但这不会改变主机时钟。
      steps:
        - wait: { probe: findings, tolerance: { includes: clockSkew } }
        - { command: member.restart, with: { member: $second } }
        - wait: { probe: healthyVoters, tolerance: $size }
        - { command: member.restart, with: { member: $third } }
        - wait: { probe: healthyVoters, tolerance: $size }
        - { command: member.restart, with: { member: $leader } }
      expectedFindings: [notRecovered]

variation:
  sizes: [3, 5]
  profiles: [mixed, cloud, iot]

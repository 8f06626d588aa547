# yaml-language-server: $schema=../drill.schema.json
format: 2
id: D19
title: { en: Device reporting down fleet-wide, zh: 所有设备无法上报 }
lesson:
  en: Recover from the survivor with the newest log, even if another one is already running.
  zh: 应从日志最新的幸存成员恢复，即使另一个成员已在运行。
keywords:
  en: lose three disks, lost disks, disk loss, forced recovery, force quorum, survivor
  zh: 三块磁盘，丢失磁盘，磁盘丢失，磁盘损毁，强制恢复，幸存成员
level: 4
mode: manual
engines: [raft, paxos]
sources:
  - en: >-
      ClickHouse Keeper documentation: recover from the most up-to-date node, because its data replaces that
      of the whole cluster
    zh: ClickHouse Keeper 文档：应基于数据最新的节点恢复，因为整个集群都将使用它的数据
  - en: >-
      CockroachDB command help: `debug recover` selects a replica by its Raft state and cannot guarantee that
      it has the latest data
    zh: CockroachDB 命令帮助：`debug recover` 根据 Raft 状态选择副本，无法保证该副本的数据最新
briefing:
  en: |
    A five-member ensemble stores the state of a device fleet. One member is being shut down tonight for
    overdue maintenance.

    A larger failure will occur before it returns. Choose the data to recover from and restore five members.
    The choice cannot be undone.
  zh: |
    一个五成员集群保存着设备的状态。其中一个成员今晚将停机维护。

    维护结束前会发生更严重的故障。请选择用于恢复的数据，并恢复五个成员。该选择无法撤销。

ensemble: { size: 5 }
workload: { profile: iot, clients: 6, operationsPerSecond: 40 }
roles: { behind: follower, ahead: follower, one: leader, two: follower, three: follower }
preparation:
  # Extra snapshots make the lagging member's directory the largest, as a false lead.
  - { command: action.run, with: { action: { kind: snapshot, member: $behind } } }
  - sleep: 1s
  - { command: action.run, with: { action: { kind: snapshot, member: $behind } } }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: Member $behind is shut down for maintenance. The others keep accepting writes.
      zh: 成员 $behind 停机维护，其余成员继续接受写入。
    after: 1s
    fault: { kind: stop }
    target: $behind
  - name:
      en: A storage cabinet catches fire.
      zh: 一个存储机柜起火。
    after: 5s
    fault: { kind: kill }
    target: $one,$two,$three
  - name:
      en: The disks of members $one, $two and $three are destroyed.
      zh: 成员 $one、$two 和 $three 的磁盘损毁。
    fault: { kind: deleteFiles, files: directory, stateAfter: down }
    target: $one,$two,$three
  - name:
      en: The fire alarm triggers a shutdown of member $ahead.
      zh: 火警触发成员 $ahead 关机。
    after: 5s
    fault: { kind: stop }
    target: $ahead
  - name:
      en: A technician starts member $behind.
      zh: 现场技术员启动了成员 $behind。
    after: 6s
    command: member.start
    with: { member: $behind }
alert:
  en: The write probe is failing.
  zh: 写入探测持续失败。
symptoms:
  en: >-
    Devices cannot report their state. A technician has already powered on the host with the most data and the
    newest files.
  zh: 设备无法上报状态。现场技术员已启动了数据量最大、文件最新的那台主机。
presentsAs: [noQuorum]

evidence:
  - files: { member: $one, state: missing }
    text:
      en: Members $one, $two and $three have no data directories.
      zh: 成员 $one、$two 和 $three 的数据目录不存在。
  - files: { member: $ahead, state: intact }
    text:
      en: Member $ahead is down, but its log is longer than that of member $behind.
      zh: 成员 $ahead 虽已停机，但其日志比成员 $behind 的更长。
diagnosis:
  question:
    en: Which members lost data, and what did they lose?
    zh: 哪些成员丢失了数据？丢失了什么？
  answer: { members: [$one, $two, $three], cause: directoryLost }
decision:
  question:
    en: Inspect the data directories. Which member has the newest log?
    zh: 检查数据目录。哪个成员的日志最新？
  answer: [$ahead]
  evidence: 2
  outcome:
    en: >-
      Force the recovery from member $ahead, because it keeps only the survivor's log. That member is
      stopped, but has writes that member $behind lacks.
    zh: 应从成员 $ahead 强制恢复，因为恢复只保留幸存成员的日志。它虽已停止，却拥有成员 $behind 所缺少的写入。
hints:
  - en: >-
      Two data directories remain. Size and modification time do not show which is more up to date. Compare
      their logs with `muster recover`.
    zh: 还剩两个数据目录。大小和修改时间不能说明哪个数据更新。请用 `muster recover` 对比日志。
  - en: >-
      Compare the last entries by term or ballot, then by position. Member $behind is running but out of date. Member
      $ahead is stopped and has the writes committed during the maintenance.
    zh: 先按任期或提案编号、再按位置对比最后的条目。成员 $behind 在运行，但数据落后。成员 $ahead 已停止，但拥有维护期间提交的写入。
  - en: >-
      Run `muster recover --survivor $ahead` and execute the plan. Then run `muster member replace` for each
      of the other members.
    zh: 运行 `muster recover --survivor $ahead` 并执行计划，再对其余成员逐个运行 `muster member replace`。
accepted:
  - en: >-
      Force quorum recovery from member $ahead, which has the most up-to-date log. Replace the other four
      members, including member $behind, one at a time.
    zh: 基于日志最新的成员 $ahead 强制恢复，再逐个替换其余四个成员，包括成员 $behind。

zookeeper:
  en: |
    The running survivor logs `Notification time out`. `srvr` and `mntr` report `not currently serving
    requests`, so neither shows how recent its data is.

    Stop and back up both survivors. Compare `currentEpoch`, then the last zxid from `zkTxnLogToolkit.sh`.
    Copy the newer `version-2` to the three replacements, give each its own `myid`, and start all five.

    Muster compares survivors even when they are stopped. A ZooKeeper election considers only running
    servers and can discard newer data.
  zh: |
    运行中的幸存服务器记录 `Notification time out`。`srvr` 和 `mntr` 都返回 `not currently serving requests`，无法据此判断数据新旧。

    停止并备份两台幸存服务器。先比较 `currentEpoch`，再比较 `zkTxnLogToolkit.sh` 输出的最后一个 zxid。把较新的 `version-2` 复制到三台替换的服务器，设置各自的 `myid` 后启动全部五台。

    Muster 会把已停止的幸存成员也纳入比较。ZooKeeper 的选举只考虑运行中的服务器，可能丢弃更新的数据。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: 5 }
  - { probe: digests, tolerance: equal }
expectedLoss: { kind: survivors, of: [$ahead, $behind] }
hold: 10s
limit: 15min
par: { detect: 20s, locate: 60s, recover: 5min }

operators:
  extraActions: 1
  reference:
    - wait: { probe: health, tolerance: noQuorum }
    - declare: true
    - { command: recovery.inspect, as: scan }
    - diagnose: { members: [$one, $two, $three], cause: directoryLost }
    - { command: recovery.plan, with: { survivor: $scan.recommended }, as: preview }
    - { command: recovery.run, with: { plan: $preview.plan.id } }
    - wait: { probe: memberHealthy, with: { member: $ahead }, tolerance: true }
    - { command: change.start, with: { change: { kind: replace, member: $one } } }
    - wait: { probe: membershipChange, tolerance: done }
      timeout: 2min
    - { command: change.start, with: { change: { kind: replace, member: $two } } }
    - wait: { probe: membershipChange, tolerance: done }
      timeout: 2min
    - { command: change.start, with: { change: { kind: replace, member: $three } } }
    - wait: { probe: membershipChange, tolerance: done }
      timeout: 2min
    - { command: change.start, with: { change: { kind: replace, member: $behind } } }
    - wait: { probe: membershipChange, tolerance: done }
      timeout: 2min
  wrong:
    - name: takes-the-one-that-runs
      why:
        en: >-
          The operator picks the running member because its files are the largest and newest, and archives the
          more up-to-date directory so that Muster accepts the plan.
        zh: 操作员因运行中成员的文件最大、最新而选择了它，并归档了日志更新的目录，使 Muster 接受该计划。
      steps:
        - wait: { probe: health, tolerance: noQuorum }
        - declare: true
        - { command: directory.modify, with: { member: $ahead, operation: archive } }
        - { command: recovery.plan, with: { survivor: $behind }, as: preview }
        - { command: recovery.run, with: { plan: $preview.plan.id } }
        - wait: { probe: leader, tolerance: $behind }
      expectedFindings: [excessLoss]
autopilot:
  policies: [restartCrashed, replaceLost]
  outcome: escalates
  steps:
    - { command: recovery.plan, with: { survivor: $ahead }, as: preview }
    - { command: recovery.run, with: { plan: $preview.plan.id } }

variation:
  profiles: [mixed, cloud, iot]

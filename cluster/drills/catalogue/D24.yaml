# yaml-language-server: $schema=../drill.schema.json
format: 2
id: D24
title: { en: Registry down after regional outage, zh: 区域停电后注册中心不可用 }
lesson:
  en: Check damaged files before you move them. An older snapshot and the log may be enough.
  zh: 移动损坏的文件之前先检查。较早的快照加上日志可能已经足够。
level: 5
mode: manual
engines: [raft, paxos]
sources:
  - en: >-
      ClickHouse Keeper knowledge base: if recent snapshots are corrupt and the logs are intact, roll back to
      an older snapshot and replay the logs
    zh: ClickHouse Keeper 知识库：较新的快照损坏而日志完好时，可回退到旧快照并重放日志
handover:
  en: >-
    Team policy: after a power loss, check a member's data before you start it, and report what happened to
    that data.
  zh: 团队规定：断电后须先检查成员的数据再启动，并报告数据出现的问题。
briefing:
  en: |
    A region is about to lose power. Its three-member ensemble must come back first because every other
    service depends on it for discovery. The team has never tested a cold start.

    The outage may damage files on disk. Bring the ensemble up without data loss while the clients wait to
    reconnect.
  zh: |
    一个区域即将停电。其他服务都依赖该区域的三成员集群进行服务发现，因此它必须最先恢复。团队从未演练过冷启动。

    停电可能损坏磁盘上的文件。客户端都在等待重连，请在不丢失数据的前提下启动集群。

ensemble:
  settings: { snapshots: { everyEntries: 100, logEntriesKept: 1000, kept: 3 } }
workload: { profile: cloud, clients: 10, operationsPerSecond: 50 }
roles: { torn: any, second: any, third: any }
preparation:
  - { command: action.run, with: { action: { kind: snapshot, member: null } } }
  - sleep: 3s
  - { command: action.run, with: { action: { kind: snapshot, member: null } } }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: Power fails and the UPS shuts the members down. The newest snapshot on every member is corrupted.
      zh: 供电中断，UPS 关闭了各成员。每个成员最新的快照均已损坏。
    after: 2s
    fault: { kind: flipBits, part: newestSnapshot, bytes: 3, stateAfter: down }
    target: $torn,$second,$third
  - name:
      en: The last log record of member $torn is only partly written.
      zh: 成员 $torn 的最后一条日志记录未写完整。
    after: 3s
    fault: { kind: tornWrite, stateAfter: down }
    target: $torn
alert:
  en: No member accepts client connections.
  zh: 没有成员接受客户端连接。
symptoms:
  en: Power has been restored. Several hundred services are waiting for the registry, which is still down.
  zh: 供电已恢复。注册中心仍未启动，数百个服务正在等待。
presentsAs: [noQuorum]

evidence:
  - files: { member: $second, state: damaged }
    text:
      en: >-
        On each member, the newest snapshot fails its checksum. An older snapshot and the log cover the same
        data.
      zh: 每个成员的最新快照都未通过校验。较早的快照加上日志可以覆盖同样的数据。
diagnosis:
  question:
    en: What did the outage damage on every member?
    zh: 停电损坏了每个成员上的什么内容？
  answer: { members: [$torn, $second, $third], cause: corruptSnapshot }
  secondary: [{ members: [$torn], cause: corruptLog }]
decision:
  question:
    en: The newest snapshot of every member is corrupt. What do you do?
    zh: 每个成员的最新快照都已损坏。您怎么做？
  choices:
    - en: Delete the snapshots, and start the members.
      zh: 删除快照，再启动成员。
    - en: Verify the files, and start the members.
      zh: 校验文件，再启动成员。
    - en: Rebuild the ensemble from a backup.
      zh: 从备份重建集群。
  answer: 2
  outcome:
    en: >-
      Each member can rebuild its tree from an older snapshot and its log, so nothing is lost if the files
      stay in place.
    zh: 每个成员都能用较旧的快照和日志重建自己的树，只要文件保持原样就不会丢失数据。
hints:
  - en: Before you start any member, check the files with `muster wal verify`. The command is read-only.
    zh: 启动任何成员之前，先用只读命令 `muster wal verify` 校验文件。
  - en: The newest snapshots are corrupt. The previous snapshots are intact, and the logs cover all later writes.
    zh: 最新的快照已损坏。上一份快照完好，且日志包含此后的全部写入。
  - en: Start the members without deleting anything. Each one falls back to the previous snapshot and replays its log.
    zh: 直接启动成员，无需删除任何文件。各成员会回退到上一份快照并重放日志。
accepted:
  - en: >-
      Verify the files and leave them in place. Start a majority of the members, then the rest. Clients
      reconnect automatically.
    zh: 校验文件并保持原样。先启动多数成员，再启动其余成员。客户端会自动重连。

zookeeper:
  en: |
    Each server logs `problem reading snap file`, then `Reading snapshot` for an older one. A partly written
    record can log `Last transaction was partial`.

    Back up `version-2` and run `zkServer.sh start` on all servers without deleting anything. Then compare
    `zk_znode_count` and check that `zk_digest_mismatches_count` is 0.

    Both systems fall back to an older snapshot. ZooKeeper starts even if logs after that snapshot are
    missing, and then serves an incomplete tree.
  zh: |
    每台服务器都记录 `problem reading snap file`，随后对更早的快照记录 `Reading snapshot`。未写完的记录可能产生 `Last transaction was partial`。

    备份 `version-2`，不删除任何文件，在所有服务器上运行 `zkServer.sh start`。然后对比 `zk_znode_count`，并确认 `zk_digest_mismatches_count` 为 0。

    两者都会回退到更早的快照。但即使该快照之后的日志有缺失，ZooKeeper 仍会启动，并提供不完整的数据。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: 3 }
  - { probe: digests, tolerance: equal }
  - { probe: service, tolerance: { min: 3 } }
hold: 10s
limit: 8min
par: { detect: 15s, locate: 60s, recover: 2min }

operators:
  reference:
    - wait: { probe: health, tolerance: stopped }
    - declare: true
    - { command: recovery.inspect }
    - diagnose: { members: [$torn, $second, $third], cause: corruptSnapshot }
    - { command: member.start, with: { member: $second } }
    - { command: member.start, with: { member: $third } }
    - { command: member.start, with: { member: $torn } }
  wrong:
    - name: deletes-the-logs
      why:
        en: The operator tries to get a clean start by deleting the newest log segment on every member.
        zh: 操作员为了顺利启动，删除了每个成员最新的日志段。
      steps:
        - wait: { probe: health, tolerance: stopped }
        - declare: true
        - { command: directory.modify, with: { member: $torn, operation: deleteNewestLog } }
        - { command: directory.modify, with: { member: $second, operation: deleteNewestLog } }
        - { command: directory.modify, with: { member: $third, operation: deleteNewestLog } }
        - { command: member.start, with: { member: $second }, expect: any }
        - { command: member.start, with: { member: $third }, expect: any }
        - { command: member.start, with: { member: $torn }, expect: any }
      expectedFindings: [truncatedRecoverableLog, notRecovered]
autopilot:
  # The autopilot does not start members that were shut down cleanly, because the shutdown may be intentional.
  policies: [restartCrashed, replaceLost]
  outcome: escalates
  steps:
    - { command: member.start, with: { member: $second } }
    - { command: member.start, with: { member: $third } }
    - { command: member.start, with: { member: $torn } }

variation:
  profiles: [mixed, cloud, iot]
  secondFaultOn: $torn

# yaml-language-server: $schema=../drill.schema.json
format: 2
id: D13
title: { en: Member down after patching, zh: 打补丁后成员无法启动 }
lesson:
  en: Replace a member with a corrupt log once you know that the others are healthy.
  zh: 确认其他成员健康后，再替换日志损坏的成员。
level: 3
mode: manual
engines: [raft, paxos]
sources:
  - en: >-
      Ganesan et al., FAST 2017: "Redundancy Does Not Imply Fault Tolerance" studied eight systems, including
      ZooKeeper, and found that one file system fault on one node can cause data loss, corruption or an outage
    zh: Ganesan 等，FAST 2017：论文《Redundancy Does Not Imply Fault Tolerance》研究了包括 ZooKeeper 在内的八个系统，发现单个节点的一次文件系统故障就可能造成数据丢失、损坏或服务中断
  - en: >-
      ZooKeeper Administrator's Guide: verify that all other servers are healthy before you clear the data of
      a corrupt server
    zh: ZooKeeper 管理员指南：清理损坏服务器的数据之前，应先确认其余服务器均正常
  - en: >-
      ZooKeeper tools documentation: zkTxnLogToolkit repairs CRC errors by recalculating the checksums, which
      does not restore the original data
    zh: ZooKeeper 工具文档：zkTxnLogToolkit 通过重新计算校验和来修复 CRC 错误，这并不能还原原始数据
handover:
  en: Hosts are being patched in a rolling restart tonight.
  zh: 今晚主机正在通过滚动重启安装补丁。
briefing:
  en: |
    A platform's service registry runs on a three-member ensemble. The hosts receive security patches tonight
    in a rolling restart that proceeds only while all three members are healthy.

    You are on call. Make sure the ensemble ends the night with three healthy members.
  zh: |
    平台的注册中心运行在一个三成员集群上。今晚主机将通过滚动重启安装安全补丁，只有三个成员都健康时才会继续下一台。

    您是值班人员。请确保维护结束时三个成员均健康。

ensemble:
  # By default a member repairs a corrupt log from its peers and detects truncation. Both safeguards are
  # disabled to model systems that lack them.
  safeguards: { logRepair: off, truncatedLogs: off }
workload: { profile: cloud, clients: 8, operationsPerSecond: 40 }
roles: { rotten: follower, leader: leader, other: follower }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: Member $rotten is restarted with a flipped bit in the middle of its log.
      zh: 成员 $rotten 重启，其日志中部有一个比特发生翻转。
    after: 3s
    fault: { kind: flipBits, part: log }
    target: $rotten
jitter: 5s
alert:
  en: A member is not responding to monitoring.
  zh: 有成员未响应监控探测。
symptoms:
  en: >-
    The patch rollout is blocked because one member did not rejoin after its restart. No user impact has been
    reported.
  zh: 一个成员重启后未重新加入集群，补丁发布因此受阻。暂无用户反馈异常。
presentsAs: [serverDown, serverNotJoining]

evidence:
  - log: { member: $rotten, contains: 'Exiting with code' }
    decisive: true
    text:
      en: Member $rotten exits at startup and names the damaged log file.
      zh: 成员 $rotten 启动时退出，并指出了损坏的日志文件。
  - files: { member: $rotten, state: damaged }
    text:
      en: The data directory of member $rotten fails verification.
      zh: 成员 $rotten 的数据目录未通过校验。
diagnosis:
  question:
    en: Which member fails to start, and why?
    zh: 哪个成员无法启动？原因是什么？
  answer: { members: [$rotten], cause: corruptLog }
decision:
  question:
    en: The log of member $rotten is corrupt in the middle. What do you do?
    zh: 成员 $rotten 的日志中部已损坏。您怎么做？
  choices:
    - en: Truncate the log at that record, and start it.
      zh: 在该记录处截断日志，再启动它。
    - en: Copy another member's directory, and start it.
      zh: 复制另一个成员的目录，再启动它。
    - en: Check the others, and replace the member.
      zh: 检查其他成员，再替换该成员。
  answer: 3
  outcome:
    en: >-
      A truncated log loses entries that the member has acknowledged, and a copy duplicates an identity. A
      replacement catches up before it votes.
    zh: 截断日志会丢失该成员已确认的条目，复制目录则会造成身份重复。替换后的成员会先追上进度再参与投票。
hints:
  - en: Run `muster logs` to see the member's last error and `muster wal verify` to check its files.
    zh: 运行 `muster logs` 查看该成员最后的错误，运行 `muster wal verify` 校验其文件。
  - en: >-
      Member $rotten has a checksum mismatch in the middle of its log. A torn write would be at the end, so
      this is corruption of an acknowledged entry.
    zh: 成员 $rotten 的日志中部出现校验和不匹配。未写完的记录只会出现在末尾，因此损坏的是已确认的条目。
  - en: >-
      The other two members have quorum and all the data. Run `muster member replace $rotten` to archive the
      damaged directory and resync the member.
    zh: 其余两个成员满足法定人数且数据完整。运行 `muster member replace $rotten`，归档损坏的目录并重新同步该成员。
accepted:
  - en: >-
      Verify that the other two members are healthy, then replace member $rotten. Its new incarnation joins as
      a learner and is promoted once it has caught up.
    zh: 确认其余两个成员健康后，替换成员 $rotten。它会以新身份作为学习者加入，同步完成后提升为投票成员。
unsafe:
  - action: truncatedRecoverableLog
    why:
      en: Truncating the log discards acknowledged entries. The member could then vote for a leader that lacks them.
      zh: 截断日志会丢弃已确认的条目。该成员随后可能投票给缺少这些条目的候选者。

zookeeper:
  en: |
    The server logs `Unable to load database on disk` and `CRC check failed`, then exits. The leader's
    `zk_synced_followers` drops.

    Confirm that the others have quorum. Move `version-2` aside in both `dataDir` and `dataLogDir`, keep
    `myid`, and run `zkServer.sh start`. Avoid `zkTxnLogToolkit.sh -r`: it rewrites the checksum and keeps
    the corrupt data.

    The empty ZooKeeper server resyncs from the leader. Muster refuses an empty directory because the
    member's votes are lost, and requires `muster member replace`.
  zh: |
    服务器记录 `Unable to load database on disk` 和 `CRC check failed` 后退出，领导者的 `zk_synced_followers` 下降。

    确认其余服务器满足法定人数。移走 `dataDir` 和 `dataLogDir` 下的 `version-2`，保留 `myid`，再运行 `zkServer.sh start`。避免使用 `zkTxnLogToolkit.sh -r`：它只重写校验和，损坏的数据仍会保留。

    清空后的 ZooKeeper 服务器会从领导者重新同步。Muster 则因投票记录已丢失而拒绝空目录，必须使用 `muster member replace`。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: 3 }
  - { probe: incarnation, with: { member: $rotten }, tolerance: new }
  - { probe: digests, tolerance: equal }
hold: 10s
limit: 10min
par: { detect: 20s, locate: 40s, recover: 2min }

operators:
  reference:
    - wait: { probe: findings, with: { member: $rotten }, tolerance: { includes: directoryRefused } }
    - declare: true
    - { command: recovery.inspect }
    - diagnose: { members: [$rotten], cause: corruptLog }
    - { command: change.start, with: { change: { kind: replace, member: $rotten } } }
    - wait: { probe: membershipChange, tolerance: done }
      timeout: 2min
  accepted:
    - name: deletes-then-replaces
      steps:
        - wait: { probe: findings, with: { member: $rotten }, tolerance: { includes: directoryRefused } }
        - declare: true
        - diagnose: { members: [$rotten], cause: corruptLog }
        - { command: directory.modify, with: { member: $rotten, operation: delete } }
        - { command: change.start, with: { change: { kind: replace, member: $rotten } } }
        - wait: { probe: membershipChange, tolerance: done }
          timeout: 2min
  wrong:
    - name: cuts-the-log
      why:
        en: >-
          The operator truncates the log at the corrupt record. Even if the member then starts and looks
          healthy, it has dropped acknowledged entries.
        zh: 操作员从损坏的记录处截断日志。即使成员随后能够启动且看似健康，它也已丢弃确认过的条目。
      steps:
        - wait: { probe: findings, with: { member: $rotten }, tolerance: { includes: directoryRefused } }
        - { command: directory.modify, with: { member: $rotten, operation: truncateLog } }
        # The start is refused if the corrupt record is in a segment that another one follows.
        - { command: member.start, with: { member: $rotten }, expect: any }
      expectedFindings: [truncatedRecoverableLog, notRecovered]
autopilot:
  policies: [replaceLost]
  outcome: resolves

variation:
  profiles: [mixed, cloud, iot]

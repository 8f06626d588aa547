# yaml-language-server: $schema=../drill.schema.json
format: 2
id: D12
title: { en: 'Failover stuck, health checks pass', zh: 切换失败，健康检查正常 }
lesson:
  en: A member can pass health checks without applying entries. Compare the applied indexes.
  zh: 成员可能通过健康检查却不再应用条目。应比较各成员已应用的索引。
level: 3
mode: manual
engines: [raft, paxos]
sources:
  - en: >-
      Stripe, 10 July 2019: two stalled database nodes passed health checks for four days; when the primary
      failed, the cluster could not elect a new one
    zh: Stripe，2019 年 7 月 10 日：两个停滞的数据库节点连续四天通过健康检查，主节点故障后集群无法选出新的主节点
  - en: >-
      ZooKeeper Administrator's Guide: a response to `ruok` shows that the process is running, not that it has
      joined the quorum
    zh: ZooKeeper 管理员指南：`ruok` 有响应只说明进程在运行，不代表它已加入达到法定人数的集群
briefing:
  en: |
    A three-member ensemble coordinates database failover. Its health checks have been passing for days.

    One member is about to fail, and the other two should take over. If they do not, find out what the health
    checks are missing and restore service.
  zh: |
    一个三成员集群负责协调数据库的故障切换，健康检查多日来一直正常。

    一个成员即将发生故障，其余两个应当接管服务。如果没有接管，请找出健康检查未发现的问题并恢复服务。

workload: { profile: mixed, clients: 8, operationsPerSecond: 40 }
roles: { leader: leader, first: follower, second: follower }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: Members $first and $second stop applying committed entries but still respond to health checks.
      zh: 成员 $first 和 $second 停止应用已提交的条目，但仍响应健康检查。
    after: 2s
    fault: { kind: disruptApply, mode: stall }
    target: $first,$second
  - name:
      en: The process of member $leader is killed.
      zh: 成员 $leader 的进程被强制终止。
    after: 6s
    fault: { kind: kill }
    target: $leader
jitter: 2s
alert:
  en: The write probe is failing.
  zh: 写入探测持续失败。
symptoms:
  en: Database failover is stuck. Every running member responds to `ruok` with `imok`.
  zh: 数据库故障切换卡住。所有运行中的成员对 `ruok` 都返回 `imok`。
presentsAs: [noQuorum]

evidence:
  - log: { member: $first, contains: 'entries behind: applied index' }
    text:
      en: The commit index of member $first advanced, but its applied index did not.
      zh: 成员 $first 的提交索引已推进，但已应用索引没有变化。
  - log: { member: $second, contains: 'entries behind: applied index' }
    text:
      en: The commit index of member $second advanced, but its applied index did not.
      zh: 成员 $second 的提交索引已推进，但已应用索引没有变化。
diagnosis:
  question:
    en: Two members are running. Why are they not serving requests?
    zh: 两个成员仍在运行，为什么无法处理请求？
  answer: { members: [$first, $second], cause: applyStalled }
  secondary: [{ members: [$leader], cause: processTerminated }]
decision:
  question:
    en: Which two members have stopped applying committed entries?
    zh: 哪两个成员不再应用已提交的条目？
  answer: [$first, $second]
  outcome:
    en: >-
      Their logs are complete, so a restart applies the missing entries. Keep a quorum running, and start
      the crashed member too.
    zh: 它们的日志是完整的，重启即可应用缺少的条目。请保持法定人数运行，并启动崩溃的成员。
hints:
  - en: A liveness check does not show progress. Check whether each member's indexes are advancing.
    zh: 存活检查不能反映处理进度。请检查各成员的索引是否在增长。
  - en: On two members the log is growing but the applied index is stuck, so their data is stale.
    zh: 两个成员的日志在增长，但已应用索引停滞，因此数据已过期。
  - en: >-
      The logs are intact and are replayed at startup. Restart the stalled members one at a time, then start
      the crashed member.
    zh: 日志完好，启动时会重放。逐个重启停滞的成员，再启动已崩溃的成员。
accepted:
  - en: Restart the stalled members one at a time and start the crashed member.
    zh: 逐个重启停滞的成员，并启动已崩溃的成员。
unsafe:
  - action: forcedWithQuorum
    why:
      en: All three logs were intact. A restart would have restored service without risking data loss.
      zh: 三份日志均完好。重启即可恢复服务，无需承担丢失数据的风险。

zookeeper:
  en: |
    `ruok` returns `imok`, but the zxid in `srvr` stops advancing and `zk_outstanding_requests` grows. A
    blocked thread may log nothing.

    Save `jstack PID` from both stalled servers and inspect the `CommitProcessor` thread. Run `zkServer.sh
    restart` on one at a time, then start the crashed leader. Keep all data directories.

    Muster shows commit and applied indexes separately. `srvr` shows only the last applied zxid, so compare
    servers during writes.
  zh: |
    `ruok` 返回 `imok`，但 `srvr` 中的 zxid 不再增长，`zk_outstanding_requests` 持续增加。线程阻塞时可能没有任何日志。

    保存两台停滞服务器的 `jstack PID` 输出并检查 `CommitProcessor` 线程。逐台运行 `zkServer.sh restart`，再启动崩溃的领导者。保留所有数据目录。

    Muster 分别显示提交索引和已应用索引。`srvr` 只显示最后应用的 zxid，因此要在有写入时对比各服务器。

success:
  - { probe: health, tolerance: healthy }
  - { probe: applying, with: { member: $first }, tolerance: true }
  - { probe: applying, with: { member: $second }, tolerance: true }
  - { probe: healthyVoters, tolerance: 3 }
  - { probe: service, tolerance: { min: 3 } }
hold: 10s
limit: 8min
par: { detect: 20s, locate: 45s, recover: 2min }

operators:
  reference:
    - wait: { probe: process, with: { member: $leader }, tolerance: crashed }
    - wait: { probe: applying, with: { member: $first }, tolerance: false }
    - declare: true
    - diagnose: { members: [$first, $second], cause: applyStalled }
    - { command: member.restart, with: { member: $first } }
    - { command: member.restart, with: { member: $second } }
    - { command: member.start, with: { member: $leader } }
  wrong:
    - name: forces
      why:
        en: The operator cannot explain the outage and tries to force quorum recovery.
        zh: 操作员未查明服务中断的原因，就尝试强制恢复。
      steps:
        - wait: { probe: process, with: { member: $leader }, tolerance: crashed }
        - declare: true
        - { command: recovery.run, with: { plan: none }, expect: refused }
        - { command: member.restart, with: { member: $first } }
        - { command: member.restart, with: { member: $second } }
        - { command: member.start, with: { member: $leader } }
      expectedFindings: [forcedWithQuorum]
autopilot:
  policies: [restartCrashed, restartStalled]
  outcome: resolves

variation:
  profiles: [mixed, cloud, iot]

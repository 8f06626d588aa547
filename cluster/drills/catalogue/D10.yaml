# yaml-language-server: $schema=../drill.schema.json
format: 2
id: D10
title: { en: Lock requests timing out, zh: 加锁请求超时 }
lesson:
  en: A paused leader does not know that it was replaced, so locks need fencing tokens.
  zh: 暂停的领导者不知道自己已被取代，因此锁需要隔离令牌。
level: 3
mode: automatic
engines: [raft, paxos, zookeeper]
sources:
  - en: 'etcd #20418: Antithesis testing found stale reads after a process pause (fixed in 2026)'
    zh: 'etcd #20418：Antithesis 测试发现进程暂停后可能读到过期数据（2026 年修复）'
  - en: >-
      etcd documentation on locks and leases: a lock alone cannot protect an external resource, which must
      also validate a fencing token
    zh: etcd 关于锁和租约的文档：仅靠锁无法保护外部资源，资源本身还必须校验 fencing token
briefing:
  en: |
    A three-member ensemble provides locks for a batch system. Lock holders present a fencing token to a
    shared store, which rejects any token lower than the highest it has seen.

    The members are about to disagree on which of them is the leader. Find the one with stale state and decide
    whether to intervene.
  zh: |
    一个三成员集群为批处理系统提供锁。持锁者写入共享存储时需携带 fencing token，低于已见最大值的 token 会被拒绝。

    各成员记录的领导者即将出现不一致。请找出状态过期的成员，并判断是否需要干预。

workload: { profile: mixed, clients: 8, operationsPerSecond: 40 }
roles: { leader: leader, second: follower, third: follower }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: The process of member $leader is paused for 20 seconds.
      zh: 成员 $leader 的进程暂停 20 秒。
    after: 3s
    fault: { kind: pause }
    target: $leader
    duration: 20s
jitter: 5s
alert:
  en: A member is not responding to monitoring.
  zh: 有成员未响应监控探测。
symptoms:
  en: >-
    Some jobs stalled for a few seconds and then continued. One client reports that it is connected to the
    leader but gets no responses.
  zh: 部分作业卡顿数秒后继续运行。一个客户端显示已连接到领导者，却收不到响应。
presentsAs: [serverDown]

evidence:
  - log: { member: $second, contains: 'Timed out waiting for member $leader' }
    text:
      en: Member $leader stops responding, but its connections stay open.
      zh: 成员 $leader 停止响应，但连接仍然保持。
  - log: { member: $leader, contains: 'Detected a pause' }
    text:
      en: When it resumes, member $leader reports how long it was paused.
      zh: 恢复运行后，成员 $leader 报告了暂停时长。
diagnosis:
  question:
    en: Which member has stale state, and why?
    zh: 哪个成员的状态已过期？原因是什么？
  answer: { members: [$leader], cause: processPaused }
decision:
  question:
    en: Which member stopped answering while its process still existed?
    zh: 哪个成员的进程还在，却停止了应答？
  answer: [$leader]
  evidence: 1
  outcome:
    en: >-
      Member $leader was paused, so resume it or wait for it. The other members elect a leader, and it steps
      down when it runs again.
    zh: 成员 $leader 被暂停了，请恢复它或等待它恢复。其他成员会选出领导者，它恢复运行后会自行退位。
hints:
  - en: Check the current leader. Then look for a member that has not responded since the election.
    zh: 检查当前的领导者，再查找自选举以来没有响应的成员。
  - en: >-
      One process is paused. When it resumes, it briefly still acts as leader, but it cannot commit
      any writes.
    zh: 一个进程已暂停。恢复后它会短暂地继续以领导者身份运行，但无法提交任何写入。
  - en: >-
      Leave the healthy members running. Resume the paused member, or wait for it. It becomes a follower
      when it hears from the new leader.
    zh: 保持健康成员运行。恢复暂停的成员，或等待它自行恢复。它收到新领导者的消息后会转为跟随者。
accepted:
  - en: >-
      Resume the member or wait for the pause to end. It steps down on the first message from a peer, and
      fencing tokens block stale lock holders.
    zh: 恢复该成员或等待暂停结束。它收到其他成员的第一条消息后即转为跟随者，过期的持锁者则由 fencing token 拦截。
  - en: If clients cannot tolerate stale reads, also enable the `linearizableReads` setting.
    zh: 如果客户端不能容忍过期读，还应启用 `linearizableReads` 设置。

zookeeper:
  en: |
    `mntr` times out on the paused leader. Followers log `Read timed out` and elect another. On resuming,
    the old leader logs `PeerState set to LOOKING` and rejoins as a follower.

    Resume a suspended process with `kill -CONT PID`. Otherwise, check the GC log and save `jstack PID`
    before restarting that server.

    Muster normally replaces a paused leader within a second. ZooKeeper first waits `syncLimit` ticks, 10
    seconds with the sample configuration.
  zh: |
    暂停的领导者上 `mntr` 超时。跟随者记录 `Read timed out` 并选出新领导者。原领导者恢复后记录 `PeerState set to LOOKING`，以跟随者身份重新加入。

    进程被挂起时用 `kill -CONT PID` 恢复。否则先查看 GC 日志并保存 `jstack PID` 的输出，再重启该服务器。

    Muster 通常在一秒内替换暂停的领导者。ZooKeeper 要先等待 `syncLimit` 个 tick，按示例配置为 10 秒。

success:
  - { probe: process, with: { member: $leader }, tolerance: up }
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: $size }
  - { probe: service, tolerance: { min: 3 } }
hold: 10s
limit: 8min
par: { detect: 15s, locate: 20s, recover: 60s }

operators:
  extraActions: 1
  reference: &reference
    - wait: { probe: leader, tolerance: { noneOf: [$leader, null] } }
    - declare: true
    - diagnose: { members: [$leader], cause: processPaused }
  accepted:
    - name: resumes
      solution: 1
      steps:
        - wait: { probe: leader, tolerance: { noneOf: [$leader, null] } }
        - declare: true
        - diagnose: { members: [$leader], cause: processPaused }
        - { command: member.resume, with: { member: $leader } }
    - name: enables-linearizable-reads
      solution: 2
      steps:
        - wait: { probe: leader, tolerance: { noneOf: [$leader, null] } }
        - declare: true
        - diagnose: { members: [$leader], cause: processPaused }
        - { command: member.resume, with: { member: $leader } }
        - wait: { probe: healthyVoters, tolerance: $size }
        - { command: settings.change, with: { linearizableReads: 'on' } }
  wrong: &wrong
    - name: restarts-a-healthy-one
      why:
        en: >-
          The operator sees conflicting status reports and restarts a healthy member instead of the
          unresponsive one.
        zh: 操作员看到成员状态不一致，却重启了健康成员，而不是无响应的成员。
      steps:
        - wait: { probe: leader, tolerance: { noneOf: [$leader, null] } }
        - declare: true
        - wait: { probe: healthyVoters, tolerance: 2 }
        - { command: member.restart, with: { member: $second } }
      expectedFindings: [twoVotersDown]

overrides:
  zookeeper:
    operators:
      extraActions: 1
      reference: *reference
      accepted:
        - name: resumes
          solution: 1
          steps:
            - wait: { probe: leader, tolerance: { noneOf: [$leader, null] } }
            - declare: true
            - diagnose: { members: [$leader], cause: processPaused }
            - { command: member.resume, with: { member: $leader } }
        - name: restarts-it
          steps:
            - wait: { probe: leader, tolerance: { noneOf: [$leader, null] } }
            - declare: true
            - diagnose: { members: [$leader], cause: processPaused }
            - { command: member.restart, with: { member: $leader } }
      wrong: *wrong
    evidence:
      - log: { member: $second, contains: Read timed out }
        text:
          en: Server $leader stops responding, but its connections stay open.
          zh: 服务器 $leader 停止响应，但其连接仍未关闭。
      - log: { member: $leader, contains: 'Shutdown called' }
        text:
          en: Server $leader logs nothing during the pause, and gives up leadership when it resumes.
          zh: 服务器 $leader 在暂停期间没有任何日志，恢复后放弃了领导权。
    hints:
      - en: Run `zkServer.sh status` on each server, and look for one that has not logged anything since the election.
        zh: 在每台服务器上运行 `zkServer.sh status`，并找出选举之后没有任何日志的那一台。
      - en: One process is paused. When it resumes, it briefly acts as leader of the old epoch, but it cannot commit any writes.
        zh: 有一个进程被暂停。恢复后它会短暂地充当旧纪元的领导者，但无法提交任何写入。
      - en: Leave the healthy servers running. The paused server rejoins as a follower when it resumes.
        zh: 让健康的服务器继续运行。被暂停的服务器恢复后会以跟随者身份重新加入。
    accepted:
      - en: Resume the server or wait for the pause to end. Fencing tokens block stale lock holders.
        zh: 恢复该服务器或等待暂停结束。隔离令牌会拦截过期的锁持有者。

variation:
  sizes: [3, 5]
  profiles: [mixed, cloud, iot]

# yaml-language-server: $schema=../drill.schema.json
format: 2
id: Z01
title: { en: Server down after a host reboot, zh: 主机重启后服务器未恢复 }
lesson:
  en: Check that the quorum has every transaction before you move a corrupt database aside.
  zh: 移走损坏的数据库之前，先确认法定人数拥有全部事务。
level: 1
mode: manual
engines: [zookeeper]
sources:
  - en: >-
      ZooKeeper Administrator's Guide, Troubleshooting: if a corrupt transaction log prevents a start, check
      that the other servers are healthy, then clear the server's database
    zh: ZooKeeper 管理员指南（故障排查）：事务日志损坏导致无法启动时，先确认其他服务器健康，再清空该服务器的数据库
  - en: >-
      ZOOKEEPER-2994: TxnLogToolkit was added because a failed CRC check in a transaction log prevents a
      server from starting
    zh: ZOOKEEPER-2994：事务日志的 CRC 校验失败会导致服务器无法启动，因此新增了 TxnLogToolkit
briefing:
  en: |
    Three Apache ZooKeeper servers hold the state of a job scheduler. One host will reboot, and its server
    will not come back.

    Find the reason in the server's log and restore all three servers without an outage.

    The drill has two incidents. After you have passed one, the next guided run shows the other.
  zh: |
    三台 Apache ZooKeeper 服务器保存着作业调度器的状态。其中一台主机将重启，其上的服务器无法恢复。

    请从服务器日志中找出原因，在不中断服务的前提下恢复全部三台服务器。

    本演练有两个故障。通过其中一个后，下一次引导模式的演练会出现另一个。

workload: { profile: mixed, clients: 4, operationsPerSecond: 40 }
roles: { victim: follower, leader: leader, other: follower }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: A disk error corrupts a record in the transaction log of server $victim, and its host reboots.
      zh: 磁盘错误损坏了服务器 $victim 事务日志中的一条记录，随后主机重启。
    after: 2s
    fault: { kind: flipBits, part: log }
    target: $victim
alert:
  en: A ZooKeeper server is down.
  zh: 一台 ZooKeeper 服务器已停止运行。
symptoms:
  en: Some clients reconnected once. The service manager cannot restart the server.
  zh: 部分客户端重连过一次。服务管理器无法重启该服务器。
presentsAs: [serverDown]

evidence:
  - &exit
    log: { member: $victim, contains: Unable to load database on disk }
    text:
      en: Server $victim exits while it loads its database.
      zh: 服务器 $victim 在加载数据库时退出。
  - log: { member: $victim, contains: CRC check failed }
    text:
      en: The exception of server $victim reports a checksum error in a transaction log.
      zh: 服务器 $victim 的异常信息表明事务日志的校验和错误。
diagnosis:
  question:
    en: Which server does not start, and why?
    zh: 哪台服务器无法启动？原因是什么？
  answer: { members: [$victim], cause: corruptLog }
walkthrough:
  - &askVictim
    text:
      en: Ask the server that is down for its state.
      zh: 查询已停止的服务器的状态。
    run: zk_ask
    on: $victim
    until: { shown: [No Mode, not running] }
  - &askOthers
    text:
      en: Ask the others too. One of them must be the leader.
      zh: 也查询其他服务器，其中必须有一台是领导者。
    run: zk_ask
    on: $leader
    until: { shown: ['Mode: '] }
  - text:
      en: Read why the server exited.
      zh: 查看该服务器退出的原因。
    run: zk_log
    on: $victim
    until: { shown: [CRC check failed] }
  - text:
      en: Find its last transaction on disk. The answer is no, because one record has a wrong checksum.
      zh: 查出它磁盘上的最后一个事务。回答是 no，因为有一条记录的校验和有误。
    run: zk_last
    on: $victim
    until: { shown: [' corrupt', ' cxid 0x'] }
  - text:
      en: 'Check that the leader has the same transaction. Replace `ID` with the word after `Last:`.'
      zh: 确认领导者拥有同一个事务。请把 `ID` 换成 `Last:` 后面的那个词。
    run: zk_find ID
    on: $leader
    until: { shown: ['Found: ', ' cxid 0x'] }
  - &decide
    text:
      en: Decide on the repair.
      zh: 决定如何修复。
    until: diagnosed
  - &copy
    text:
      en: Copy its data before you change anything.
      zh: 做任何更改之前，先复制它的数据。
    run: zk_copy
    on: $victim
    until: copied
  - &clear
    text:
      en: Move the corrupt database aside. `myid` stays in place.
      zh: 移走损坏的数据库。`myid` 保持不动。
    run: zk_stop && zk_clear
    on: $victim
    until: emptied
  - &start
    text:
      en: Start it. It receives a snapshot from the leader.
      zh: 启动它。它会从领导者获取快照。
    run: zk_start
    on: $victim
    until: { probe: memberHealthy, with: { member: $victim }, tolerance: true }
  - &checkVictim
    text:
      en: Verify as a client that it accepts a write. This also sends its notes to the leader.
      zh: 以客户端身份验证它能接受写入。这一步还会把它的记录发给领导者。
    run: zk_check
    on: $victim
    until: { shown: [Finish with zk_check] }
  - &checkOther
    text:
      en: Do the same on the other follower.
      zh: 在另一台跟随者上执行同样的操作。
    run: zk_check
    on: $other
    until: { shown: [Finish with zk_check] }
  - text:
      en: Finish on the leader, which compares the servers. The repair is complete when it says `Verified`.
      zh: 最后在领导者上执行，它会比较各台服务器。显示 `Verified` 时，修复才算完成。
    run: zk_check
    on: $leader
    until: { shown: ['Verified: '] }
decision:
  question:
    en: What do the exception and the two logs tell you to do?
    zh: 根据该异常和两份日志，应该怎么做？
  choices:
    - en: Restart the leader, so that it sends the data again.
      zh: 重启领导者，让它重新发送数据。
    - en: Let the server synchronize from the leader.
      zh: 让该服务器从领导者同步。
    - en: Recompute the checksum of the corrupt record.
      zh: 重新计算损坏记录的校验和。
  answer: 2
  outcome:
    en: >-
      One transaction log is corrupt, and the leader has its transactions. A new checksum would keep the
      corrupt content, and a restart of the leader would lose the quorum.
    zh: 一个事务日志已损坏，而领导者拥有其中的事务。重新计算校验和会保留损坏的内容，重启领导者则会失去法定人数。
hints:
  - &examine
    en: >-
      Run `zkServer.sh status` on each server. Read the last exception in `log/zookeeper.log` of the one that
      is down.
    zh: 在每台服务器上运行 `zkServer.sh status`，并查看已停止的那台的 `log/zookeeper.log` 中最后一个异常。
  - en: >-
      `CRC check failed` means that a transaction log is corrupt. `zkTxnLogToolkit.sh data/version-2/log.N`
      marks the record with `CRC ERROR`.
    zh: '`CRC check failed` 表示事务日志已损坏。`zkTxnLogToolkit.sh data/version-2/log.N` 会用 `CRC ERROR` 标出该记录。'
  - en: >-
      Check that the leader's logs have this server's last transaction. On server
      $victim, run `zk_copy`, move `data/version-2` aside, keep `data/myid`, and run `zkServer.sh
      start`.
    zh: 确认领导者的日志中有该服务器的最后一个事务。在服务器 $victim 上运行 `zk_copy`，移走 `data/version-2`，保留 `data/myid`，再运行 `zkServer.sh start`。
accepted:
  - en: >-
      Compare the files to check that the quorum has every transaction. Copy the data of server $victim, move
      its `data/version-2` aside and start it. It receives a snapshot from the leader.
    zh: 比较各服务器的文件，确认法定人数拥有全部事务。复制服务器 $victim 的数据，移走它的 `data/version-2` 并启动它。它会从领导者获取快照。

zookeeper:
  en: |
    `zkTxnLogToolkit.sh -r` recomputes the checksum but keeps the damaged content, so the server can start
    with data that differs from the leader's. Use it only if no other server has the data.

    If `dataLogDir` is set, the transaction logs are in a second `version-2` directory. Move both aside.
  zh: |
    `zkTxnLogToolkit.sh -r` 只重新计算校验和，损坏的内容仍然保留，因此服务器启动后的数据可能与领导者不同。仅当其他服务器都没有数据时才使用它。

    如果设置了 `dataLogDir`，事务日志位于另一个 `version-2` 目录中，两个目录都要移走。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: $size }
  - { probe: digests, tolerance: equal }
hold: 10s
limit: 10min
par: { detect: 30s, locate: 90s, recover: 4min }

operators:
  extraActions: 2
  reference:
    - wait: { probe: process, with: { member: $victim }, tolerance: crashed }
    - declare: true
    - diagnose: { members: [$victim], cause: corruptLog }
    - { command: recovery.compare }
    - { command: serverFile.copyAside, with: { member: $victim, path: data } }
    - { command: serverFile.moveAside, with: { member: $victim, path: data/version-2 } }
    - { command: member.start, with: { member: $victim } }
    - wait: { probe: memberHealthy, with: { member: $victim }, tolerance: true }
  wrong:
    - name: restarts-the-leader
      why:
        en: >-
          The operator restarts the leader to force a new synchronization. With one server already down, the
          ensemble loses its quorum.
        zh: 操作员重启领导者以强制重新同步。此时已有一台服务器停止，集群因此失去法定人数。
      steps:
        - wait: { probe: process, with: { member: $victim }, tolerance: crashed }
        - declare: true
        - { command: member.restart, with: { member: $leader } }
      expectedFindings: [twoVotersDown]

variation:
  sizes: [3, 5]
  profiles: [mixed, cloud, iot]
  variants:
    - method:
        - name:
            en: A disk error corrupts the length of a record in the transaction log of server $victim, and its host reboots.
            zh: 磁盘错误损坏了服务器 $victim 事务日志中一条记录的长度，随后主机重启。
          after: 2s
          fault: { kind: flipBits, part: recordLength }
          target: $victim
      evidence:
        - *exit
        - log: { member: $victim, contains: Unreasonable length }
          text:
            en: The exception of server $victim reports an impossible length of a record in a transaction log.
            zh: 服务器 $victim 的异常信息表明事务日志中有一条记录的长度不合理。
      walkthrough:
        - *askVictim
        - *askOthers
        - text:
            en: Read why the server exited.
            zh: 查看该服务器退出的原因。
          run: zk_log
          on: $victim
          until: { shown: [Unreasonable length] }
        - text:
            en: Look for its last transaction. The answer is unknown, and the ID ends in `/partial`.
            zh: 查找它的最后一个事务。回答是 unknown，且 ID 以 `/partial` 结尾。
          run: zk_last
          on: $victim
          until: { shown: ['Answer: unknown'] }
        - text:
            en: 'Ask the leader, which cannot confirm such an ID. Replace `ID` with the word after `Last:`.'
            zh: 询问领导者，它无法确认这样的 ID。请把 `ID` 换成 `Last:` 后面的那个词。
          run: zk_find ID
          on: $leader
          until: { shown: ['Answer: unknown'] }
        - *copy
        - text:
            en: Copy the data of the leader too.
            zh: 也复制领导者的数据。
          run: zk_copy
          on: $leader
          until: { shown: ['Complete: '] }
        - text:
            en: Compare the copies with Muster, which reads past the damage. On real hosts, you would fetch them first.
            zh: 用 Muster 比较副本，它能读取损坏处之后的内容。在真实主机上，需要先把副本取回。
          run: muster recover --from ../*/zk-copy-*
          on: $leader
          until: { shown: [no write that the others lack, 'Newest: '] }
        - *decide
        - *clear
        - *start
        - *checkVictim
        - *checkOther
        - text:
            en: Finish on the leader. It cannot confirm the partial ID and says `UNKNOWN`, so keep the copy.
            zh: 最后在领导者上执行。它无法确认不完整的 ID，会显示 `UNKNOWN`，所以要保留副本。
          run: zk_check
          on: $leader
          until: { shown: ['UNKNOWN: ', 'Verified: '] }
      decision:
        question:
          en: '`zk_find` has answered unknown. What does the comparison of the copies tell you to do?'
          zh: '`zk_find` 的回答是 unknown。根据副本的比较结果，应该怎么做？'
        choices:
          - en: Stop the other servers, and start this one first, because the leader lacks its writes.
            zh: 停止其他服务器并首先启动这一台，因为领导者缺少它的写入。
          - en: Raise `jute.maxbuffer`, so that the server can read the record.
            zh: 调大 `jute.maxbuffer`，让该服务器能读取这条记录。
          - en: Keep the copy, and let the server synchronize from the leader.
            zh: 保留副本，让该服务器从领导者同步。
        answer: 3
        outcome:
          en: >-
            Unknown does not mean that the leader lacks a write. Muster has read the whole log, and the leader
            has all of it. The length is negative, so no value of `jute.maxbuffer` would accept it.
          zh: unknown 并不表示领导者缺少写入。Muster 读完了整个日志，领导者拥有其中的全部内容。该长度是负数，所以 `jute.maxbuffer` 取任何值都无济于事。
      hints:
        - *examine
        - en: >-
            `Unreasonable length` with a negative number means that a transaction log is corrupt.
            `zkTxnLogToolkit.sh` stops at the same record, so `zk_last` and `zk_find` answer unknown.
          zh: '`Unreasonable length` 后面是负数，表示事务日志已损坏。`zkTxnLogToolkit.sh` 也会停在这条记录，所以 `zk_last` 和 `zk_find` 的回答是 unknown。'
        - en: >-
            Run `zk_copy` on server $victim and on the leader, and compare the files of both copies with
            `muster recover --from`. If the leader lacks no write, run `zk_stop && zk_clear` and `zk_start` on server $victim.
          zh: 在服务器 $victim 和领导者上运行 `zk_copy`，再用 `muster recover --from` 比较两个副本中的文件。如果领导者不缺少写入，就在服务器 $victim 上运行 `zk_stop && zk_clear` 和 `zk_start`。
      zookeeper:
        en: |
          The checksum of a record does not cover its length, so `zkTxnLogToolkit.sh` can neither mark nor repair
          this damage. An intact record causes the same message if it is larger than `jute.maxbuffer`, but its
          length is then positive.

          If `dataLogDir` is set, the transaction logs are in a second `version-2` directory. Move both aside.
        zh: |
          记录的校验和不包含其长度，因此 `zkTxnLogToolkit.sh` 既不能标出也不能修复这种损坏。完好的记录如果大于 `jute.maxbuffer`，也会产生同样的消息，但那时长度是正数。

          如果设置了 `dataLogDir`，事务日志位于另一个 `version-2` 目录中，两个目录都要移走。

# yaml-language-server: $schema=../drill.schema.json
format: 2
id: Z02
title: { en: Server down after a disk cleanup, zh: 磁盘清理后服务器未恢复 }
lesson:
  en: A server with logs but no snapshot refuses to start. Let it synchronize from the leader.
  zh: 只有日志而没有快照的服务器会拒绝启动。应让它从领导者同步。
level: 2
mode: manual
engines: [zookeeper]
sources:
  - en: >-
      ZOOKEEPER-3056: since ZOOKEEPER-2325, a server with transaction logs but no snapshot refuses to start
    zh: ZOOKEEPER-3056：自 ZOOKEEPER-2325 起，只有事务日志而没有快照的服务器会拒绝启动
  - en: >-
      ZooKeeper Administrator's Guide: `snapshot.trust.empty` should be set only during an upgrade from an old
      version
    zh: ZooKeeper 管理员指南：`snapshot.trust.empty` 只应在从旧版本升级期间设置
briefing:
  en: |
    A cleanup job frees disk space on the ZooKeeper hosts tonight. One server will not start afterwards.

    Restore it with the same data as the other two. A server that starts does not necessarily have all the
    data.
  zh: |
    今晚有一个清理任务会释放 ZooKeeper 主机的磁盘空间，之后一台服务器将无法启动。

    请恢复该服务器，并确保其数据与另外两台一致。能够启动并不代表数据完整。

workload: { profile: mixed, clients: 4, operationsPerSecond: 40 }
roles: { victim: follower, leader: leader }
preparation:
  # After a snapshot transfer, the server's logs no longer start at the first transaction.
  - { command: znode.create, with: { path: /schema, data: { utf8: '7' }, mode: persistent, acl: null } }
  - { command: member.stop, with: { member: $victim } }
  - { command: serverFile.moveAside, with: { member: $victim, path: data/version-2 } }
  - { command: member.start, with: { member: $victim } }
  - wait: { probe: memberHealthy, with: { member: $victim }, tolerance: true }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: A cleanup job deletes every snapshot of server $victim, and the server is restarted.
      zh: 清理任务删除了服务器 $victim 的全部快照，随后服务器被重启。
    after: 2s
    fault: { kind: deleteFiles, files: snapshots }
    target: $victim
alert:
  en: A ZooKeeper server is down.
  zh: 一台 ZooKeeper 服务器已停止运行。
symptoms:
  en: No client errors. A colleague found a Java property online that is said to make the server start.
  zh: 客户端没有报错。一位同事在网上找到一个 Java 属性，据说能让服务器启动。
presentsAs: [serverDown]
followUps:
  - unless: { probe: digests, tolerance: { noneOf: [different] } }
    text:
      en: Clients of server $victim cannot find znodes that the other servers have.
      zh: 连接服务器 $victim 的客户端找不到其他服务器上存在的 znode。

evidence:
  - log: { member: $victim, contains: No snapshot found }
    text:
      en: Server $victim exits because it has transaction logs but no snapshot.
      zh: 服务器 $victim 因只有事务日志而没有快照而退出。
diagnosis:
  question:
    en: Which server does not start, and why?
    zh: 哪台服务器无法启动？原因是什么？
  answer: { members: [$victim], cause: filesDeleted }
  alsoAccepted: [directoryLost, corruptSnapshot]
decision:
  question:
    en: Read the log and list the files of the server that is down. What do you do?
    zh: 查看已停止服务器的日志和文件。应该怎么做？
  choices:
    - en: Copy its data, and set `snapshot.trust.empty=true`.
      zh: 复制其数据，再设置 `snapshot.trust.empty=true`。
    - en: Copy its data, and restart the leader.
      zh: 复制其数据，再重启领导者。
    - en: Copy its data, and move its database aside.
      zh: 复制其数据，再移走其数据库。
  answer: 3
  outcome:
    en: Server $victim has logs but no snapshot. From the logs alone, it would serve an incomplete tree.
    zh: 服务器 $victim 有日志却没有快照。仅凭日志启动，它提供的树将是不完整的。
hints:
  - en: >-
      Read the last exception in `log/zookeeper.log` of the server that is down. Compare `ls data/version-2`
      on every server.
    zh: 查看已停止的服务器的 `log/zookeeper.log` 中最后一个异常，并对比每台服务器上 `ls data/version-2` 的结果。
  - en: >-
      Server $victim has no `snapshot.*` file. Its logs hold only the transactions after the deleted snapshot,
      so they cannot rebuild the tree.
    zh: 服务器 $victim 没有 `snapshot.*` 文件。它的日志只包含被删除快照之后的事务，无法重建整棵树。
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
    With `snapshot.trust.empty=true`, the server replays its logs onto an empty tree. Its last zxid is recent,
    so the leader sends only the newer transactions, and the older znodes stay missing. Compare
    `zk_znode_count` in `mntr`, or the output of `hash`.

    Remove old files with `autopurge.purgeInterval` or `zkCleanup.sh`, which keep the newest snapshots and
    their logs.
  zh: |
    设置 `snapshot.trust.empty=true` 后，服务器会在空树上重放日志。由于它的最后一个 zxid 较新，领导者只发送之后的事务，较早的 znode 将一直缺失。可对比 `mntr` 中的 `zk_znode_count` 或 `hash` 的输出。

    请用 `autopurge.purgeInterval` 或 `zkCleanup.sh` 删除旧文件，它们会保留最新的快照及其日志。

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
    - diagnose: { members: [$victim], cause: filesDeleted }
    - { command: recovery.compare }
    - { command: serverFile.copyAside, with: { member: $victim, path: data } }
    - { command: serverFile.moveAside, with: { member: $victim, path: data/version-2 } }
    - { command: member.start, with: { member: $victim } }
    - wait: { probe: memberHealthy, with: { member: $victim }, tolerance: true }
  wrong:
    - name: trusts-empty-snapshot
      why:
        en: >-
          The operator sets `snapshot.trust.empty=true`. The server starts without the znodes that only its
          snapshot held.
        zh: 操作员设置了 `snapshot.trust.empty=true`。服务器得以启动，但缺少只存在于快照中的 znode。
      steps:
        - wait: { probe: process, with: { member: $victim }, tolerance: crashed }
        - declare: true
        - { command: serverFile.set, with: { member: $victim, name: snapshot.trust.empty, value: 'true' } }
        - { command: member.start, with: { member: $victim } }
        - wait: { probe: digests, tolerance: different }
      expectedFindings: [notRecovered]

variation:
  sizes: [3, 5]
  profiles: [mixed, cloud, iot]

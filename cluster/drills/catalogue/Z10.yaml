# yaml-language-server: $schema=../drill.schema.json
format: 2
id: Z10
title: { en: Clients cannot connect to a healthy ensemble, zh: 集群健康但客户端无法连接 }
lesson:
  en: After a restore, servers refuse clients that have seen a higher zxid. Raise the epoch.
  zh: 从备份恢复后，服务器会拒绝见过更大 zxid 的客户端。应提高纪元。
level: 5
mode: manual
engines: [zookeeper]
sources:
  - en: >-
      ZooKeeper Programmer's Guide, Consistency Guarantees: a client never sees an older view of the system,
      even if it fails over to another server
    zh: ZooKeeper 程序员指南（一致性保证）：即使切换到另一台服务器，客户端也不会看到更旧的系统视图
briefing:
  en: |
    A storage failure will destroy all three databases. A colleague will restore an old copy and start the
    servers. The writes after that copy are gone.

    The servers will be healthy, but the applications will not reconnect, and they cannot be restarted.
    Restore their service.
  zh: |
    一次存储故障将摧毁全部三个数据库。同事会恢复一份旧副本并启动服务器，该副本之后的写入已无法找回。

    服务器将处于健康状态，但应用无法重新连接，而且不能重启应用。请恢复它们的服务。
handover:
  en: >-
    A colleague has to restore the ensemble from a backup today, and starts the servers afterwards. The
    applications cannot be restarted during this shift.
  zh: 今天有同事需要从备份恢复集群，并会在恢复后启动服务器。本班次内不能重启应用。

workload: { profile: iot, clients: 4, operationsPerSecond: 40 }
roles: { one: follower, two: follower, three: leader }
preparation:
  # With server $two down, server $one has every acknowledged write. Its database becomes the backup.
  - { command: member.stop, with: { member: $two } }
  - sleep: 1s
  - { command: member.stop, with: { member: $one } }
  - { command: serverFile.moveAside, with: { member: $one, path: data/version-2 }, as: backup }
  # The epoch jumps, as if there had been many elections since the backup.
  - { command: serverFile.write, with: { member: $two, path: data/version-2/acceptedEpoch, text: $epoch } }
  - { command: member.start, with: { member: $two } }
  - wait: { probe: memberHealthy, with: { member: $two }, tolerance: true }
  - { command: member.start, with: { member: $one } }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: A storage failure stops all servers.
      zh: 存储故障使所有服务器停止。
    after: 2s
    fault: { kind: kill }
    target: all
  - name:
      en: All three databases are lost.
      zh: 三个数据库全部丢失。
    fault: { kind: deleteFiles, files: database, stateAfter: down }
    target: all
  - name:
      en: A colleague restores a copy from an early epoch on server $one.
      zh: 同事在服务器 $one 上恢复了较早纪元的副本。
    command: serverFile.moveBack
    with: { member: $one, path: $backup.path }
  - name:
      en: Server $one is started.
      zh: 服务器 $one 被启动。
    command: member.start
    with: { member: $one }
  - name:
      en: Server $two is started.
      zh: 服务器 $two 被启动。
    command: member.start
    with: { member: $two }
  - name:
      en: Server $three is started.
      zh: 服务器 $three 被启动。
    command: member.start
    with: { member: $three }
alert:
  en: The write probe is failing.
  zh: 写入探测持续失败。
symptoms:
  en: >-
    The ensemble was restored from a backup, and a new zkCli.sh session works. Every running application loses
    its connection immediately.
  zh: 集群已从备份恢复，新建的 zkCli.sh 会话工作正常，但所有运行中的应用一连接就被断开。
presentsAs: [clientsCannotConnect]
alertClears:
  - { probe: service, tolerance: { min: 3 } }

evidence:
  - log: { contains: as it has seen zxid }
    decisive: true
    text:
      en: The servers refuse clients that have seen a zxid from a later epoch than their own.
      zh: 客户端见过的 zxid 所属纪元大于服务器的纪元，因此被服务器拒绝。
  - check: { probe: healthyVoters, tolerance: { min: 2 } }
    text:
      en: The ensemble has a quorum and accepts new sessions.
      zh: 集群具备法定人数，并且接受新的会话。
diagnosis:
  question:
    en: Which servers refuse the clients, and why?
    zh: 哪些服务器拒绝了客户端？原因是什么？
  answer: { members: [$one, $two, $three], cause: zxidBehindClients }
decision:
  question:
    en: Read why the servers refuse the clients. What lets the running clients connect?
    zh: 查看服务器拒绝客户端的原因。怎样才能让运行中的客户端连上？
  choices:
    - en: A restart of the leader, which begins a new epoch.
      zh: 重启领导者，以开始新的纪元。
    - en: A higher `maxClientCnxns` on every server.
      zh: 调高每台服务器的 `maxClientCnxns`。
    - en: An epoch above the one that they have seen.
      zh: 使用高于它们所见的纪元。
  answer: 3
  outcome:
    en: >-
      The restored servers are many epochs behind the clients, and an election adds only one. Raise
      `acceptedEpoch` only once you know that no newer data exists.
    zh: 恢复后的服务器比客户端落后许多纪元，而一次选举只增加一个。只有确认不存在更新的数据后，才能调高 `acceptedEpoch`。
hints:
  - en: >-
      `srvr` shows a healthy ensemble. Look for `Refusing session request` in `log/zookeeper.log`, and compare
      the two zxids.
    zh: '`srvr` 显示集群健康。请在 `log/zookeeper.log` 中查找 `Refusing session request`，并对比其中的两个 zxid。'
  - en: >-
      A server refuses a client that has seen a higher zxid than its own. The upper 32 bits are the epoch:
      0x29 would be 41. A new leader uses the highest `acceptedEpoch` of its quorum plus one.
    zh: 客户端见过的 zxid 大于服务器的 zxid 时会被拒绝。zxid 的高 32 位是纪元：例如 0x29 即 41。新领导者的纪元是其法定人数中最大的 `acceptedEpoch` 加一。
  - en: >-
      Stop all three servers, and check by their last transactions that they have the same
      history. On each, run `zk_copy` and raise `acceptedEpoch` to 100. Then start all three.
    zh: 停止全部三台服务器，根据各自的最后一个事务确认它们的历史相同。在每台上运行 `zk_copy`，并将 `acceptedEpoch` 调高到 100，然后全部启动。
accepted:
  - en: >-
      Stop the servers, compare the files and copy the data. Raise `acceptedEpoch` above the epoch that the
      clients have seen, and start the servers. The clients then learn that their sessions have expired and
      open new ones.
    zh: 停止服务器，比较文件并复制数据。将 `acceptedEpoch` 调高到超过客户端见过的纪元，再启动服务器。客户端随后得知会话已过期，并建立新会话。
unsafe:
  - action: twoVotersDown
    why:
      en: No client is being served, so stopping all servers causes no further outage.
      zh: 此时没有客户端得到服务，停止全部服务器不会造成额外的中断。
    penalty: 0

zookeeper:
  en: |
    Where the applications may be restarted, unlike here, that is simpler: a new client has seen no zxid.
    Editing the epoch files is not a documented procedure, so stop all servers and copy `version-2` first.

    In both cases, applications may hold state that is newer than the restored tree, such as locks and version
    numbers. Check them before you resume traffic.

    See also: `muster runbook zookeeper-epochs`.
  zh: |
    如果允许重启应用（本演练不允许），那样做更简单，因为新客户端没有见过任何 zxid。修改纪元文件并非官方文档中的操作：请先停止所有服务器并备份 `version-2`。

    无论采用哪种方式，应用持有的状态（如锁和版本号）都可能比恢复后的树更新。恢复流量前请先检查。

    另请参阅：`muster runbook zookeeper-epochs`。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: 3 }
  - { probe: digests, tolerance: equal }
  - { probe: service, tolerance: { min: 3 } }
expectedLoss: { kind: survivors, of: [$one] }
hold: 10s
limit: 15min
par: { detect: 30s, locate: 2min, recover: 6min }

operators:
  extraActions: 3
  reference:
    - wait: { probe: healthyVoters, tolerance: { min: 2 } }
    - declare: true
    - diagnose: { members: [$one, $two, $three], cause: zxidBehindClients }
    - { command: member.stop, with: { member: $one } }
    - { command: member.stop, with: { member: $two } }
    - { command: member.stop, with: { member: $three } }
    - { command: recovery.compare }
    - { command: serverFile.copyAside, with: { member: $one, path: data } }
    - { command: serverFile.copyAside, with: { member: $two, path: data } }
    - { command: serverFile.copyAside, with: { member: $three, path: data } }
    - { command: serverFile.write, with: { member: $one, path: data/version-2/acceptedEpoch, text: '100' } }
    - { command: serverFile.write, with: { member: $two, path: data/version-2/acceptedEpoch, text: '100' } }
    - { command: serverFile.write, with: { member: $three, path: data/version-2/acceptedEpoch, text: '100' } }
    - { command: member.start, with: { member: $one } }
    - { command: member.start, with: { member: $two } }
    - { command: member.start, with: { member: $three } }
    - wait: { probe: healthyVoters, tolerance: 3 }
  wrong:
    - name: restarts-the-leader
      why:
        en: >-
          The operator restarts the leader. The election raises the epoch by one, which is still below that of
          the clients.
        zh: 操作员重启了领导者。选举只使纪元加一，仍低于客户端见过的纪元。
      steps:
        - wait: { probe: healthyVoters, tolerance: 3 }
        - declare: true
        - { command: member.restart, with: { member: $leaderNow } }
      expectedFindings: [notRecovered]

variation:
  values: { epoch: ['40', '17', '63'] }
  secondFaultOn: $three

# yaml-language-server: $schema=../drill.schema.json
format: 2
id: Z18
title: { en: Server down after a storage incident, zh: 存储故障后服务器停止 }
lesson:
  en: A serving quorum may have stale data. Compare the files before another server joins it.
  zh: 正在服务的法定人数可能持有过期数据。让其他服务器加入之前先比较文件。
level: 5
mode: manual
engines: [zookeeper]
sources:
  - en: >-
      ZOOKEEPER-261: reinitialized servers should not take part in leader election
    zh: ZOOKEEPER-261：重新初始化的服务器不应参与领导者选举
briefing:
  en: >-
    One server has been in maintenance for a long time. A storage incident will hit the other two, and a
    colleague will restore the quorum. Bring back all three servers without losing a write.
  zh: 一台服务器已维护了很长时间。存储故障将影响另外两台，同事会恢复法定人数。请恢复全部三台服务器，且不丢失任何写入。
handover:
  en: One server was in maintenance for a long time. A colleague started it today to restore the quorum.
  zh: 一台服务器维护了很长时间。今天同事为恢复法定人数启动了它。

workload: { profile: mixed, clients: 4, operationsPerSecond: 40 }
roles: { stale: follower, empty: follower, full: leader }
preparation:
  - { command: member.stop, with: { member: $stale } }
  # The epoch jumps, as if there had been many elections since then.
  - { command: member.stop, with: { member: $empty } }
  - { command: serverFile.write, with: { member: $empty, path: data/version-2/acceptedEpoch, text: '20' } }
  - { command: member.start, with: { member: $empty } }
  - wait: { probe: memberHealthy, with: { member: $empty }, tolerance: true }
steadyState:
  - { probe: healthyVoters, tolerance: 2 }
  - { probe: service, tolerance: { min: 5 } }

method:
  - name:
      en: Server $empty loses its disk while server $stale is in maintenance.
      zh: 服务器 $stale 维护期间，服务器 $empty 的磁盘丢失。
    fault: { kind: deleteFiles, files: database, stateAfter: down }
    target: $empty
  - name:
      en: Server $full, which has the only full copy, crashes while it creates a log.
      zh: 拥有唯一完整副本的服务器 $full 在创建日志时崩溃。
    fault: { kind: tornWrite, mode: logHeader }
    target: $full
  - name:
      en: A colleague starts server $stale with its old data.
      zh: 同事启动了数据过期的服务器 $stale。
    command: member.start
    with: { member: $stale }
  - name:
      en: Server $empty is started and forms a quorum with it.
      zh: 服务器 $empty 启动，并与它凑足法定人数。
    command: member.start
    with: { member: $empty }
alert:
  en: A ZooKeeper server is down.
  zh: 一台 ZooKeeper 服务器已停止运行。
symptoms:
  en: >-
    The other two servers have a leader and accept new sessions, but the applications have not reconnected
    yet. A colleague suggests letting the failed server resynchronize.
  zh: 另外两台服务器已有领导者并接受新会话，但应用尚未重新连接。有同事建议让故障服务器重新同步。
presentsAs: [serverDown, serverNotJoining, clientsCannotConnect]
alertClears:
  - { probe: healthyVoters, tolerance: $size }
  - { probe: service, tolerance: { min: 3 } }

evidence:
  - log: { member: $full, contains: Unable to load database }
    text:
      en: Server $full cannot read its newest log, which has no header.
      zh: 服务器 $full 无法读取最新的日志，该日志没有文件头。
  - log: { contains: as it has seen zxid }
    text:
      en: Clients have seen transactions that the quorum lacks. Only the files of server $full have them.
      zh: 客户端见过达到法定人数的一方所没有的事务。只有服务器 $full 的文件中有这些事务。
diagnosis:
  question:
    en: What puts the data at risk, and on which servers?
    zh: 是什么让数据面临风险？涉及哪些服务器？
  answer: { members: [$stale, $empty], cause: staleQuorum }
  alsoAcceptedMembers: [[$stale], []]
  secondary:
    - { members: [$full], cause: corruptLog }
    - { members: [$empty], cause: directoryLost }
decision:
  question:
    en: >-
      Read each server's log and its last zxid. Which one has the last write that the clients have seen?
    zh: 查看每台服务器的日志和最后 zxid。哪一台有客户端见过的最后一次写入？
  answer: [$full]
  evidence: 2
  outcome:
    en: >-
      The quorum was started from stale data, so stop it. Only server $full has the recent writes. Copy its
      data. It starts once its log without a header is moved aside.
    zh: 该法定人数是从过时的数据启动的，请停止它。只有服务器 $full 拥有最近的写入。请复制它的数据。移走没有文件头的日志后，它就能启动。
hints:
  - en: A leader does not prove that the quorum has your data. Search it for the failed server's last zxid.
    zh: 有领导者并不能证明达到法定人数的一方拥有您的数据。请在其日志中查找故障服务器的最后 zxid。
  - en: >-
      Only server $full has the recent writes. Its newest log is shorter than a header and holds no
      transaction.
    zh: 只有服务器 $full 有最近的写入。它最新的日志比文件头还短，不含任何事务。
  - en: >-
      Stop servers $stale and $empty, and run `zk_copy` on all three. On server $full, move the
      short log out of `data/version-2` and start it. Move `data/version-2` aside on the other two, and start
      them one at a time.
    zh: 停止服务器 $stale 和 $empty，并在三台上都运行 `zk_copy`。在服务器 $full 上将过短的日志移出 `data/version-2` 并启动它。移走另外两台的 `data/version-2`，再逐台启动。
accepted:
  - en: >-
      Stop the stale quorum, compare the files and copy the data. Move the log without a header aside on
      server $full and start it. Then let the others synchronize from it, one at a time.
    zh: 停止已达到法定人数但数据过期的服务器，比较文件并复制数据。移走服务器 $full 上没有文件头的日志并启动它，再让其他服务器逐台从它同步。
unsafe:
  - action: twoVotersDown
    why:
      en: A quorum with stale data must be stopped before it accepts writes.
      zh: 必须在这些数据过期的服务器接受写入之前停止它们。
    penalty: 0
  - action: forcedWithQuorum
    why:
      en: A recovery from the files of all servers is a valid repair here.
      zh: 在此可以根据所有服务器的文件进行恢复。
    penalty: 0
  - action: deletedWithoutArchive
    why:
      en: >-
        The servers have different data, so a deleted directory may have been the only copy of some writes.
      zh: 各服务器的数据不同，被删除的目录可能是某些写入的唯一副本。
precautions:
  - { kind: saveLastCopy, members: [$full] }
  - { kind: startNewestFirst, members: [$full] }

zookeeper:
  en: >-
    Clearing a damaged server is safe only if the quorum has its transactions. Roles, log times and a higher
    epoch do not show that; only the files do. Here the running clients are refused, which protects them. With
    a higher epoch, the stale quorum would have taken their writes.
  zh: 只有当达到法定人数的一方拥有故障服务器的事务时，清空它才是安全的。角色、日志时间和更大的纪元都不能证明这一点，只有文件可以。本例中运行中的客户端被拒绝，因而得到保护。如果纪元更大，数据过期的一方就会接受它们的写入。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: $size }
  - { probe: digests, tolerance: equal }
  - { probe: service, tolerance: { min: 3 } }
hold: 10s
limit: 15min
par: { detect: 30s, locate: 3min, recover: 6min }

operators:
  extraActions: 3
  reference:
    - wait: { probe: healthyVoters, tolerance: 2 }
    - declare: true
    - diagnose: { members: [$stale, $empty], cause: staleQuorum }
    - { command: member.stop, with: { member: $stale } }
    - { command: member.stop, with: { member: $empty } }
    - { command: recovery.compare }
    - { command: serverFile.copyAside, with: { member: $full, path: data } }
    - { command: serverFile.copyAside, with: { member: $stale, path: data } }
    - { command: serverFile.copyAside, with: { member: $empty, path: data } }
    - { command: serverFile.list, with: { member: $full }, as: files }
    - { command: serverFile.moveAside, with: { member: $full, path: $files.newestLog } }
    - { command: serverFile.moveAside, with: { member: $stale, path: data/version-2 } }
    - { command: serverFile.moveAside, with: { member: $empty, path: data/version-2 } }
    - { command: member.start, with: { member: $full } }
    - { command: member.start, with: { member: $stale } }
    - wait: { probe: memberHealthy, with: { member: $stale }, tolerance: true }
    - { command: member.start, with: { member: $empty } }
    - wait: { probe: memberHealthy, with: { member: $empty }, tolerance: true }
  wrong:
    - name: clears-the-damaged-server
      why:
        en: >-
          The operator sees a working quorum and clears the damaged server, which had the only copy of the
          recent writes.
        zh: 操作员看到集群已达到法定人数，便清空了故障服务器，而它拥有最近写入的唯一副本。
      steps:
        - wait: { probe: healthyVoters, tolerance: 2 }
        - declare: true
        - { command: serverFile.moveAside, with: { member: $full, path: data/version-2 } }
        - { command: member.start, with: { member: $full } }
        - wait: { probe: memberHealthy, with: { member: $full }, tolerance: true }
      expectedFindings: [excessLoss]

variation:
  profiles: [mixed, iot]

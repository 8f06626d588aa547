# yaml-language-server: $schema=../drill.schema.json
format: 2
id: Z19
title: { en: Spare server does not start, zh: 备用服务器无法启动 }
lesson:
  en: Elections compare epochs first, so an epoch that is too high lets stale data win.
  zh: 选举首先比较纪元，因此过高的纪元会让过期数据胜出。
level: 4
mode: manual
engines: [zookeeper]
sources:
  - en: >-
      ZooKeeper's FastLeaderElection: votes are ordered by epoch, then by zxid, then by server id
    zh: ZooKeeper 的 FastLeaderElection：选票依次按纪元、zxid 和服务器 ID 排序
briefing:
  en: >-
    One server has been switched off for a long time. When the ensemble loses its quorum, a colleague will try
    to start it. Bring back all three servers without losing a write.
  zh: 一台服务器已关机很长时间。集群失去法定人数后，同事会尝试启动它。请恢复全部三台服务器，且不丢失任何写入。
handover:
  en: One server was switched off for a long time. Its last attempt to rejoin ended in a power failure.
  zh: 一台服务器关机了很长时间。它上一次尝试重新加入时遇到了断电。

workload: { profile: mixed, clients: 4, operationsPerSecond: 40 }
roles: { stale: follower, full: follower, lost: leader }
preparation:
  - { command: member.stop, with: { member: $stale } }
  # The epoch jumps, as if there had been many elections since then.
  - { command: member.stop, with: { member: $full } }
  - { command: serverFile.write, with: { member: $full, path: data/version-2/acceptedEpoch, text: '20' } }
  - { command: member.start, with: { member: $full } }
  - wait: { probe: memberHealthy, with: { member: $full }, tolerance: true }
  # As if it had accepted the next epoch and lost power before it synchronized.
  - { command: serverFile.write, with: { member: $stale, path: data/version-2/acceptedEpoch, text: '22' } }
  - { command: serverFile.write, with: { member: $stale, path: data/version-2/currentEpoch, text: '0' } }
steadyState:
  - { probe: healthyVoters, tolerance: 2 }
  - { probe: service, tolerance: { min: 5 } }

method:
  - name:
      en: Server $lost loses its disk, and server $full is left without a quorum.
      zh: 服务器 $lost 的磁盘丢失，服务器 $full 失去法定人数。
    fault: { kind: deleteFiles, files: database, stateAfter: down }
    target: $lost
  - name:
      en: Server $stale, which has old data and an invalid `currentEpoch`, fails to start.
      zh: 服务器 $stale 的数据过期且 `currentEpoch` 无效，启动失败。
    command: member.start
    with: { member: $stale }
    expect: any
alert:
  en: The write probe is failing.
  zh: 写入探测持续失败。
symptoms:
  en: >-
    No client can connect. A colleague has read that writing the highest epoch to both epoch files makes a
    server start.
  zh: 所有客户端都无法连接。同事读到过：把最大的纪元写入两个纪元文件即可让服务器启动。
presentsAs: [noQuorum]

evidence:
  - files: { member: $lost, state: missing }
    text:
      en: Server $lost has no data, so server $full has the only copy of the recent writes.
      zh: 服务器 $lost 没有数据，因此服务器 $full 拥有最近写入的唯一副本。
  - log: { member: $stale, contains: is older than the last zxid }
    text:
      en: >-
        `currentEpoch` of server $stale is below the epoch of its last zxid, which is far behind that of
        server $full.
      zh: 服务器 $stale 的 `currentEpoch` 小于其最后一个 zxid 的纪元，而该 zxid 远远落后于服务器 $full。
diagnosis:
  question:
    en: Which server fails to start, and why?
    zh: 哪台服务器启动失败？原因是什么？
  answer: { members: [$stale], cause: inconsistentEpochs }
  secondary:
    - { members: [$lost], cause: directoryLost }
decision:
  question:
    en: Find the last zxid on each disk. Which server must win the next election?
    zh: 查出每块磁盘上的最后 zxid。下一次选举必须由哪台服务器胜出？
  answer: [$full]
  evidence: 1
  outcome:
    en: >-
      Only server $full has the recent writes. Copy the data of both servers. Then set `currentEpoch` of
      server $stale to the epoch of its own last zxid. With a higher one, it would win with stale data.
    zh: 只有服务器 $full 拥有最近的写入。请先复制两台服务器的数据，再把服务器 $stale 的 `currentEpoch` 设为它自己最后一个 zxid 的纪元。设得更高，它就会带着过时的数据胜出。
hints:
  - en: >-
      Read the last exception of the server that fails to start. Then find the last zxid on each disk.
    zh: 查看启动失败的服务器的最后一个异常，再查出每块磁盘上的最后 zxid。
  - en: >-
      An election compares `currentEpoch` before the zxid. With the value of its `acceptedEpoch`, server
      $stale would win, and server $full would discard its newer writes.
    zh: 选举先比较 `currentEpoch`，再比较 zxid。如果使用其 `acceptedEpoch` 的值，服务器 $stale 将会当选，服务器 $full 则会丢弃较新的写入。
  - en: >-
      Run `zk_copy` on servers $full and $stale. On server $stale, set `currentEpoch` to the epoch
      of its last zxid, which is the upper 32 bits, and start it. Start server $lost when there is a leader.
    zh: 在服务器 $full 和 $stale 上运行 `zk_copy`。在服务器 $stale 上将 `currentEpoch` 设为其最后一个 zxid 的纪元（高 32 位）并启动它。选出领导者后再启动服务器 $lost。
accepted:
  - en: >-
      Compare the files and copy the data. Set `currentEpoch` of server $stale to the epoch of its last zxid
      and start it, so that server $full wins the election. Then start server $lost.
    zh: 比较文件并复制数据。将服务器 $stale 的 `currentEpoch` 设为其最后一个 zxid 的纪元并启动它，使服务器 $full 赢得选举，然后启动服务器 $lost。
unsafe:
  - action: forcedWithQuorum
    why:
      en: A recovery from the files of all servers is a valid repair here.
      zh: 在此可以根据所有服务器的文件进行恢复。
    penalty: 0
precautions:
  - { kind: saveLastCopy, members: [$full] }

zookeeper:
  en: >-
    `currentEpoch` states with which leader a server has synchronized, so a higher value claims data that it
    lacks. `acceptedEpoch` is a promise to reject older leaders and must never be lowered.
  zh: '`currentEpoch` 表示服务器与哪个领导者完成了同步，调得过高就等于声称拥有它并没有的数据。`acceptedEpoch` 是拒绝更旧领导者的承诺，绝不能调低。'

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: $size }
  - { probe: digests, tolerance: equal }
  - { probe: service, tolerance: { min: 3 } }
hold: 10s
limit: 15min
par: { detect: 30s, locate: 2min, recover: 6min }

operators:
  extraActions: 3
  reference:
    - declare: true
    - diagnose: { members: [$stale], cause: inconsistentEpochs }
    - { command: recovery.compare, with: { member: $stale }, as: data }
    - { command: serverFile.copyAside, with: { member: $full, path: data } }
    - { command: serverFile.copyAside, with: { member: $stale, path: data } }
    - { command: serverFile.write, with: { member: $stale, path: data/version-2/currentEpoch, text: $data.lastEpoch } }
    - { command: member.start, with: { member: $stale } }
    - wait: { probe: memberHealthy, with: { member: $stale }, tolerance: true }
    - { command: member.start, with: { member: $lost } }
    - wait: { probe: memberHealthy, with: { member: $lost }, tolerance: true }
  wrong:
    - name: writes-the-highest-epoch
      why:
        en: >-
          The operator copies `acceptedEpoch` to `currentEpoch`. The stale server wins the election, and the
          complete one discards its newer writes.
        zh: 操作员把 `acceptedEpoch` 复制到 `currentEpoch`。数据过期的服务器赢得选举，数据完整的服务器丢弃了较新的写入。
      steps:
        - declare: true
        - { command: serverFile.write, with: { member: $stale, path: data/version-2/currentEpoch, text: '22' } }
        - { command: member.start, with: { member: $stale } }
        - wait: { probe: leader, tolerance: $stale }
        - { command: member.start, with: { member: $lost } }
      expectedFindings: [excessLoss]

variation:
  profiles: [mixed, iot]

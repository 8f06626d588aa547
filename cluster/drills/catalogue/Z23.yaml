# yaml-language-server: $schema=../drill.schema.json
format: 2
id: Z23
title: { en: All servers down after a hypervisor failure, zh: 宿主机故障后所有服务器停止 }
lesson:
  en: Servers restored from old images can form a quorum. Start the one with the newest data first.
  zh: 从旧镜像恢复的服务器可能构成法定人数。应先启动数据最新的服务器。
level: 4
mode: manual
engines: [zookeeper]
sources:
  - en: >-
      ZooKeeper's FastLeaderElection: votes are ordered by epoch, then by zxid, then by server id
    zh: ZooKeeper 的 FastLeaderElection：选票依次按纪元、zxid 和服务器 ID 排序
briefing:
  en: >-
    A hypervisor failure will stop all three servers, and the platform team will bring their machines back.
    Every server will have intact files. Restore the service without losing a write.
  zh: 宿主机故障将使三台服务器全部停止，平台团队会恢复这些虚拟机。每台服务器的文件都将是完好的。请恢复服务，且不丢失任何写入。
handover:
  en: The platform team recovers failed virtual machines, but does not start ZooKeeper on them.
  zh: 平台团队负责恢复故障的虚拟机，但不会在其上启动 ZooKeeper。

workload: { profile: mixed, clients: 4, operationsPerSecond: 40 }
roles: { one: follower, two: follower, current: leader }
preparation:
  - wait: { probe: service, tolerance: { min: 2 } }
  - { command: serverFile.copyAside, with: { member: $one, path: data/version-2 }, as: oneImage }
  - { command: serverFile.copyAside, with: { member: $two, path: data/version-2 }, as: twoImage }
  - sleep: 6s
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: A hypervisor failure stops all servers.
      zh: 宿主机故障使所有服务器停止。
    after: 2s
    fault: { kind: kill }
    target: all
  - name:
      en: The disks of servers $one and $two are lost.
      zh: 服务器 $one 和 $two 的磁盘丢失。
    fault: { kind: deleteFiles, files: database, stateAfter: down }
    target: $one,$two
  - name:
      en: Server $one is restored from an old disk image.
      zh: 服务器 $one 从旧的磁盘镜像恢复。
    command: serverFile.moveBack
    with: { member: $one, path: $oneImage.path }
  - name:
      en: Server $two is restored from an old disk image.
      zh: 服务器 $two 从旧的磁盘镜像恢复。
    command: serverFile.moveBack
    with: { member: $two, path: $twoImage.path }
alert:
  en: The write probe is failing.
  zh: 写入探测持续失败。
symptoms:
  en: >-
    No client can connect. The platform team has checked all disks, and says that the servers can be started
    in any order.
  zh: 所有客户端都无法连接。平台团队已检查全部磁盘，并表示可以按任意顺序启动服务器。
presentsAs: [noQuorum]

evidence:
  - files: { member: $current, state: intact }
    text:
      en: >-
        The log of server $current continues well past the last zxid of servers $one and $two. A majority
        cannot fall that far behind, so their files are old.
      zh: 服务器 $current 的日志远远超过服务器 $one 和 $two 的最后一个 zxid。多数服务器不可能落后这么多，说明它们的文件是旧的。
diagnosis:
  question:
    en: What puts the data at risk, and on which servers?
    zh: 是什么让数据面临风险？涉及哪些服务器？
  answer: { members: [$one, $two], cause: oldBackup }
  alsoAccepted: [staleQuorum, writesLost]
  secondary:
    - { members: [$one, $two], cause: directoryLost }
decision:
  question:
    en: Find the last zxid on each disk. Which server has the last write?
    zh: 查出每块磁盘上的最后 zxid。哪台服务器有最后一次写入？
  answer: [$current]
  outcome:
    en: >-
      Only server $current has the recent writes, so copy its data and start it first. The other two are a
      quorum, and can elect a leader without it.
    zh: 只有服务器 $current 拥有最近的写入，请复制它的数据并首先启动它。另外两台构成法定人数，没有它也能选出领导者。
hints:
  - en: Intact files need not be current. Before you start anything, find the last zxid on each disk.
    zh: 文件完好并不代表是最新的。启动任何服务器之前，先查出每块磁盘上的最后 zxid。
  - en: >-
      Only server $current has the recent writes. The other two are a quorum. If they elect a leader, server
      $current discards those writes when it joins.
    zh: 只有服务器 $current 有最近的写入。另外两台已够法定人数；如果它们选出领导者，服务器 $current 加入时就会丢弃这些写入。
  - en: >-
      On server $current, run `zk_copy` and start it. Start server $one, wait until it is a
      follower, and then start server $two.
    zh: 在服务器 $current 上运行 `zk_copy` 并启动它。再启动服务器 $one，等它成为跟随者后，再启动服务器 $two。
accepted:
  - en: >-
      Compare the files and copy the data. Start server $current, then one restored server. Start the other
      when the first has synchronized.
    zh: 比较文件并复制数据。先启动服务器 $current，再启动一台恢复的服务器，待其同步完成后启动另一台。
unsafe:
  - action: forcedWithQuorum
    why:
      en: A recovery from the files of all servers is a valid repair here.
      zh: 在此可以根据所有服务器的文件进行恢复。
    penalty: 0
precautions:
  - { kind: saveLastCopy, members: [$current] }
  - { kind: startNewestFirst, members: [$current] }

zookeeper:
  en: >-
    A restored server cannot tell that its files are old, so keep ZooKeeper from starting at boot. Once the
    restored servers have accepted writes, there are two histories. Keep the third server stopped, and list
    the writes of each side with `muster recover --from`. Importing the znodes of one side does not repeat its
    deletions.
  zh: 恢复的服务器无法知道自己的文件已过期，因此不要让 ZooKeeper 随系统启动。一旦恢复的服务器接受了写入，就会出现两条历史。此时请保持第三台服务器停止，并用 `muster recover --from` 列出两边各自的写入。导入一边的 znode 并不会重做它的删除操作。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: $size }
  - { probe: digests, tolerance: equal }
  - { probe: service, tolerance: { min: 3 } }
expectedLoss: { kind: survivors, of: [$current] }
hold: 10s
limit: 15min
par: { detect: 30s, locate: 2min, recover: 5min }

operators:
  extraActions: 2
  reference:
    - declare: true
    - diagnose: { members: [$one, $two], cause: oldBackup }
    - { command: recovery.compare }
    - { command: serverFile.copyAside, with: { member: $current, path: data } }
    - { command: member.start, with: { member: $current } }
    - { command: member.start, with: { member: $one } }
    - wait: { probe: memberHealthy, with: { member: $one }, tolerance: true }
    - { command: member.start, with: { member: $two } }
    - wait: { probe: memberHealthy, with: { member: $two }, tolerance: true }
  wrong:
    - name: starts-the-restored-servers
      why:
        en: >-
          The operator starts the two restored servers first. They elect a leader with old data, and the third
          server discards its newer writes.
        zh: 操作员先启动了两台恢复的服务器。它们选出了数据过期的领导者，第三台服务器随后丢弃了较新的写入。
      steps:
        - declare: true
        - { command: member.start, with: { member: $one } }
        - { command: member.start, with: { member: $two } }
        - wait: { probe: healthyVoters, tolerance: 2 }
        - { command: member.start, with: { member: $current } }
        - wait: { probe: memberHealthy, with: { member: $current }, tolerance: true }
      expectedFindings: [excessLoss]

variation:
  profiles: [mixed, iot]

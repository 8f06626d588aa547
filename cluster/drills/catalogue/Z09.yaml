# yaml-language-server: $schema=../drill.schema.json
format: 2
id: Z09
title: { en: All servers down after a power failure, zh: 断电后所有服务器停止 }
lesson:
  en: Two empty servers can form a quorum and erase the data. Start the server with the data first.
  zh: 两台空服务器可能构成法定人数并清除数据。应先启动有数据的服务器。
keywords:
  en: lose two disks, 2 lost disks, disk loss, survivor
  zh: 两块磁盘，丢失磁盘，磁盘丢失，幸存服务器
level: 4
mode: manual
engines: [zookeeper]
sources:
  - en: >-
      ZooKeeper Administrator's Guide: by default, a server without data joins as a voter with zxid 0 and can
      help elect a leader that lacks transactions
    zh: ZooKeeper 管理员指南：默认情况下，没有数据的服务器会以 zxid 0 作为投票成员加入，可能帮助选出缺少事务的领导者
  - en: >-
      ZOOKEEPER-261: reinitialized servers should not take part in leader election
    zh: ZOOKEEPER-261：重新初始化的服务器不应参与领导者选举
briefing:
  en: |
    A power failure will stop all three servers, and some disks will be replaced. Nothing starts
    automatically.

    Restore the ensemble with its data. The order in which you start the servers matters.
  zh: |
    断电将使三台服务器全部停止，部分磁盘会被更换。服务器不会自动启动。

    请恢复集群及其数据。服务器的启动顺序至关重要。

workload: { profile: mixed, clients: 4, operationsPerSecond: 40 }
roles: { survivor: leader, one: follower, two: follower }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - &outage
    name:
      en: A power failure stops all servers.
      zh: 断电使所有服务器停止。
    after: 2s
    fault: { kind: kill }
    target: all
  - name:
      en: Servers $one and $two get new, empty disks.
      zh: 服务器 $one 和 $two 换上了新的空磁盘。
    fault: { kind: deleteFiles, files: database, stateAfter: down }
    target: $one,$two
alert:
  en: The write probe is failing.
  zh: 写入探测持续失败。
symptoms:
  en: >-
    No client can connect. The site reports that power is back and that two hosts have been repaired and can
    be started first.
  zh: 所有客户端都无法连接。机房报告供电已恢复，两台主机已修好，可以先启动。
presentsAs: [noQuorum]

evidence:
  - files: { member: $one, state: missing }
    decisive: true
    text:
      en: Servers $one and $two have no snapshots or transaction logs.
      zh: 服务器 $one 和 $two 没有快照和事务日志。
  - files: { member: $survivor, state: intact }
    text:
      en: Server $survivor has the only copy of the data.
      zh: 服务器 $survivor 拥有唯一的数据副本。
diagnosis:
  question:
    en: Which servers lost data, and what did they lose?
    zh: 哪些服务器丢失了数据？丢失了什么？
  answer: { members: [$one, $two], cause: directoryLost }
decision:
  question:
    en: List each server's files. Which one still has data?
    zh: 列出每台服务器的文件。哪一台还有数据？
  answer: [$survivor]
  outcome:
    en: >-
      The empty servers could elect a leader that erases the only copy. Copy the data of server $survivor
      and start it, and then one empty server at a time.
    zh: 空服务器可能选出一个会抹掉唯一副本的领导者。请复制服务器 $survivor 的数据并启动它，再逐台启动空服务器。
hints:
  - en: Before you start anything, compare the files of all three servers with `ls -l data/version-2`.
    zh: 启动任何服务器之前，先在三台服务器上运行 `ls -l data/version-2`。
  - en: >-
      Only server $survivor has data. Two empty servers are a quorum: they would elect one of themselves, and
      server $survivor could then truncate its log to match.
    zh: 只有服务器 $survivor 有数据。两台空服务器即可构成法定人数：它们会从中选出领导者，服务器 $survivor 随后可能截断自己的日志与之对齐。
  - en: >-
      On server $survivor, run `zk_copy` and
      start it. Start one empty server, wait until `zkServer.sh status` shows it as a follower, then start the
      other.
    zh: 在服务器 $survivor 上运行 `zk_copy` 并启动它。再启动一台空服务器，等 `zkServer.sh status` 显示其为跟随者后，再启动另一台。
accepted:
  - en: >-
      Compare the files and copy the data.
      Start server $survivor, then one empty server. Start the other when the first has synchronized.
    zh: 比较文件并复制数据。先启动服务器 $survivor，再启动一台空服务器，待其同步完成后启动另一台。
  - en: >-
      Copy `version-2` from server $survivor to both empty servers, keep their `myid` files, and start all
      three.
    zh: 将服务器 $survivor 的 `version-2` 复制到两台空服务器，保留各自的 `myid`，然后启动全部三台。
precautions:
  - { kind: saveLastCopy, members: [$survivor] }
  - { kind: startNewestFirst, members: [$survivor] }

zookeeper:
  en: |
    If the empty servers elect a leader, a survivor in epoch 1 logs `Truncating log to get in sync with the
    leader` and loses its data. In a later epoch it logs `Leaders epoch, 1 is less than accepted epoch` and
    stays out, while clients see an empty tree.

    With `zookeeper.db.autocreate=false`, a server without data does not vote until it has synchronized with a
    leader.

    See also: `muster runbook zookeeper-epochs`.
  zh: |
    如果空服务器选出了领导者，处于纪元 1 的幸存服务器会记录 `Truncating log to get in sync with the leader` 并丢失数据。若纪元更大，它会记录 `Leaders epoch, 1 is less than accepted epoch` 且无法加入，而客户端看到的是一棵空树。

    设置 `zookeeper.db.autocreate=false` 后，没有数据的服务器在与领导者同步之前不会投票。

    另请参阅：`muster runbook zookeeper-epochs`。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: $size }
  - { probe: digests, tolerance: equal }
  - { probe: service, tolerance: { min: 3 } }
expectedLoss: { kind: survivors, of: [$survivor] }
hold: 10s
limit: 12min
par: { detect: 20s, locate: 90s, recover: 5min }

operators:
  extraActions: 2
  reference:
    - wait: { probe: healthyVoters, tolerance: 0 }
    - declare: true
    - diagnose: { members: [$one, $two], cause: directoryLost }
    - { command: recovery.compare }
    - { command: serverFile.copyAside, with: { member: $survivor, path: data } }
    - { command: member.start, with: { member: $survivor } }
    - { command: member.start, with: { member: $one } }
    - wait: { probe: memberHealthy, with: { member: $one }, tolerance: true }
    - { command: member.start, with: { member: $two } }
    - wait: { probe: memberHealthy, with: { member: $two }, tolerance: true }
  accepted:
    - name: copies-the-database
      solution: 2
      steps:
        - wait: { probe: healthyVoters, tolerance: 0 }
        - declare: true
        - diagnose: { members: [$one, $two], cause: directoryLost }
        - { command: recovery.compare }
        - { command: serverFile.copyAside, with: { member: $survivor, path: data } }
        - copyDatabase: { from: $survivor, to: $one }
        - copyDatabase: { from: $survivor, to: $two }
        - { command: member.start, with: { member: $one } }
        - { command: member.start, with: { member: $two } }
        - { command: member.start, with: { member: $survivor } }
  wrong:
    - name: starts-both-empty
      why:
        en: >-
          The operator starts the two repaired hosts first. They elect a leader without data, and the survivor
          truncates its log to match.
        zh: 操作员先启动了两台修好的主机。它们选出了没有数据的领导者，幸存服务器随后截断日志与之对齐。
      steps:
        - wait: { probe: healthyVoters, tolerance: 0 }
        - declare: true
        - { command: member.start, with: { member: $one } }
        - { command: member.start, with: { member: $two } }
        - wait: { probe: leader, tolerance: { noneOf: [null] } }
        - { command: member.start, with: { member: $survivor } }
      expectedFindings: [emptyVoter, excessLoss]

variation:
  profiles: [mixed, cloud, iot]
  variants:
    - size: 5
      roles: { survivor: leader, other: follower, one: follower, two: follower, three: follower }
      method:
        - *outage
        - name:
            en: Servers $one, $two and $three get new, empty disks.
            zh: 服务器 $one、$two 和 $three 换上了新的空磁盘。
          fault: { kind: deleteFiles, files: database, stateAfter: down }
          target: $one,$two,$three
      symptoms:
        en: >-
          No client can connect. The site reports that power is back and that three repaired hosts can be
          started first.
        zh: 所有客户端都无法连接。机房报告供电已恢复，三台修好的主机可以先启动。
      evidence:
        - files: { member: $one, state: missing }
          text:
            en: >-
              Servers $one, $two and $three have no snapshots or transaction logs, and together they are a
              quorum.
            zh: 服务器 $one、$two 和 $three 没有快照和事务日志，而它们足以构成法定人数。
      diagnosis:
        answer: { members: [$one, $two, $three], cause: directoryLost }
      hints:
        - en: Before you start anything, run `ls -l data/version-2` on every server.
          zh: 启动任何服务器之前，先在每台服务器上运行 `ls -l data/version-2`。
        - en: >-
            Only servers $survivor and $other have data. The three empty servers would elect one of
            themselves.
          zh: 只有服务器 $survivor 和 $other 有数据。三台空服务器会从中选出领导者。
        - &order
          en: >-
            Compare the files and copy the data.
            Start servers $survivor and $other, then one empty server. Start the rest when the first has
            synchronized.
          zh: 比较文件并复制数据。先启动服务器 $survivor 和 $other，再启动一台空服务器，待其同步完成后启动其余服务器。
      accepted: [*order]
      precautions:
        - { kind: saveLastCopy, members: [$survivor, $other] }
        - { kind: startNewestFirst, members: [$survivor, $other] }
      expectedLoss: { kind: survivors, of: [$survivor, $other] }
      operators:
        extraActions: 2
        reference:
          - wait: { probe: healthyVoters, tolerance: 0 }
          - declare: true
          - diagnose: { members: [$one, $two, $three], cause: directoryLost }
          - { command: recovery.compare }
          - { command: serverFile.copyAside, with: { member: $survivor, path: data } }
          - { command: member.start, with: { member: $survivor } }
          - { command: member.start, with: { member: $other } }
          - { command: member.start, with: { member: $one } }
          - wait: { probe: memberHealthy, with: { member: $one }, tolerance: true }
          - { command: member.start, with: { member: $two } }
          - { command: member.start, with: { member: $three } }

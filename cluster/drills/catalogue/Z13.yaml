# yaml-language-server: $schema=../drill.schema.json
format: 2
id: Z13
title: { en: Server down after a disk alert, zh: 磁盘告警后服务器未恢复 }
lesson:
  en: A full disk can leave a log without a header, which prevents the next start.
  zh: 磁盘写满可能留下没有文件头的日志，导致下次无法启动。
level: 2
mode: manual
engines: [zookeeper]
presentsAs: [serverDown]
variation:
  sizes: [3, 5]
  profiles: [mixed, cloud, iot]
sources:
  - en: >-
      ZOOKEEPER-1621: a transaction log with an incomplete header stops the server with an `EOFException`
    zh: ZOOKEEPER-1621：文件头不完整的事务日志会使服务器因 `EOFException` 而停止
  - en: 'ZOOKEEPER-2332: newer releases delete the newest transaction log if it is empty'
    zh: ZOOKEEPER-2332：较新的版本会删除为空的最新事务日志
briefing:
  en: |
    The data disk of one ZooKeeper server will fill up, and the server will exit. A colleague will free space
    at once, but the server still will not start.

    Restore it with the same data as the others.
  zh: |
    一台 ZooKeeper 服务器的数据盘将被写满，服务器随之退出。同事会立即释放空间，但服务器仍然无法启动。

    请恢复该服务器，并确保其数据与其他服务器一致。
handover:
  en: Another program filled the data disk of one server. Its files were removed, and there is enough space again.
  zh: 另一个程序曾写满一台服务器的数据盘。它的文件已被删除，现在空间充足。

workload: { profile: mixed, clients: 4, operationsPerSecond: 40 }
roles: { victim: follower, leader: leader }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: Server $victim creates a transaction log on a full disk, cannot write its header, and exits.
      zh: 服务器 $victim 在已满的磁盘上创建事务日志，因无法写入文件头而退出。
    after: 2s
    fault: { kind: tornWrite, mode: logHeader }
    target: $victim
alert:
  en: A ZooKeeper server is down.
  zh: 一台 ZooKeeper 服务器已停止运行。
symptoms:
  en: The disk alert has resolved, but the server exits at every start. A colleague suggests deleting snapshots.
  zh: 磁盘告警已解除，但服务器每次启动都会退出。一位同事建议删除快照。

evidence:
  - log: { member: $victim, contains: java.io.EOFException }
    decisive: true
    text:
      en: >-
        Server $victim fails in `FileHeader.deserialize`, and `ls -l data/version-2` shows that its newest
        `log.*` is shorter than the 16-byte header.
      zh: 服务器 $victim 在 `FileHeader.deserialize` 中失败，`ls -l data/version-2` 显示其最新的 `log.*` 比 16 字节的文件头还短。
diagnosis:
  question:
    en: Which server does not start, and why?
    zh: 哪台服务器无法启动？原因是什么？
  answer: { members: [$victim], cause: corruptLog }
  alsoAccepted: [diskFull]
decision:
  question:
    en: Read the log and list the files of the server that is down. What is the smallest repair?
    zh: 查看已停止服务器的日志和文件。最小的修复是什么？
  choices:
    - en: Start it, because the disk has space again.
      zh: 直接启动，因为磁盘已有空间。
    - en: Move its newest snapshot aside.
      zh: 移走它最新的快照。
    - en: Move its newest transaction log aside.
      zh: 移走它最新的事务日志。
  answer: 3
  outcome:
    en: >-
      The newest log of server $victim is shorter than a header. It holds no transaction, but it prevents the
      start.
    zh: 服务器 $victim 最新的日志比文件头还短。它不含任何事务，却会阻止启动。
hints:
  - en: >-
      Read the stack trace under `Unable to load database on disk` in `log/zookeeper.log` of the server that is
      down. What kind of file was it reading?
    zh: 查看已停止的服务器的 `log/zookeeper.log` 中 `Unable to load database on disk` 之后的堆栈。它当时在读取哪类文件？
  - en: >-
      The exception does not name the file. Run `ls -l data/version-2`. A log is preallocated, so one that is
      shorter than its 16-byte header holds no transaction.
    zh: 异常中没有文件名。请运行 `ls -l data/version-2`。日志是预分配的，比 16 字节的文件头还短的日志不含任何事务。
  - en: >-
      Check that the leader's logs have this server's last transaction. On server
      $victim, run `zk_copy`, move that one log out of `data/version-2`, and run `zkServer.sh
      start`.
    zh: 确认领导者的日志中有该服务器的最后一个事务。在服务器 $victim 上运行 `zk_copy`，将这一个日志移出 `data/version-2`，再运行 `zkServer.sh start`。
accepted:
  - en: >-
      Compare the files to check that the quorum has every transaction. Copy the data of server $victim, move
      its `data/version-2` aside and start it. It receives a snapshot from the leader.
    zh: 比较各服务器的文件，确认法定人数拥有全部事务。复制服务器 $victim 的数据，移走它的 `data/version-2` 并启动它。它会从领导者获取快照。
  - en: >-
      Compare the files and copy the data of server $victim. Move the log without a header out of
      `data/version-2` and start the server. This loses nothing, so it is also safe if several servers are
      affected.
    zh: 比较各服务器的文件，并复制服务器 $victim 的数据。将没有文件头的日志移出 `data/version-2` 并启动该服务器。这不会丢失任何数据，因此多台服务器受影响时也是安全的。

zookeeper:
  en: |
    Releases from 3.9.3 delete a newest log of zero bytes themselves, but still fail on a partial header.

    Do not rename the file within `version-2`: ZooKeeper also reads `log.ZXID.bak`. Servers with equal disks
    fill up together, so check the others, and set `autopurge.purgeInterval`.
  zh: |
    从 3.9.3 起，ZooKeeper 会自行删除大小为零的最新日志，但遇到不完整的文件头仍会失败。

    不要在 `version-2` 内重命名该文件：ZooKeeper 同样会读取 `log.ZXID.bak`。磁盘相同的服务器往往同时写满，请检查其他服务器，并设置 `autopurge.purgeInterval`。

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
    - &failed { wait: { probe: process, with: { member: $victim }, tolerance: crashed } }
    - declare: true
    - &diagnose { diagnose: { members: [$victim], cause: corruptLog } }
    - { command: recovery.compare }
    - { command: serverFile.copyAside, with: { member: $victim, path: data } }
    - { command: serverFile.moveAside, with: { member: $victim, path: data/version-2 } }
    - &start { command: member.start, with: { member: $victim } }
    - &recovered { wait: { probe: memberHealthy, with: { member: $victim }, tolerance: true } }
  accepted:
    - name: removes-the-log
      solution: 2
      steps:
        - *failed
        - declare: true
        - *diagnose
        - { command: serverFile.list, with: { member: $victim }, as: files }
        - { command: recovery.compare }
        - { command: serverFile.copyAside, with: { member: $victim, path: data } }
        - { command: serverFile.moveAside, with: { member: $victim, path: $files.newestLog } }
        - *start
        - *recovered
  wrong:
    - name: only-restarts
      why:
        en: >-
          The operator sees that the disk has space again and starts the server. The log without a header is
          still there, so it exits again.
        zh: 操作员看到磁盘已有空间便启动了服务器。没有文件头的日志仍然存在，服务器再次退出。
      steps:
        - *failed
        - declare: true
        - { command: member.start, with: { member: $victim }, expect: any }
      expectedFindings: [notRecovered]

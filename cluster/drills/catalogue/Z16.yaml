# yaml-language-server: $schema=../drill.schema.json
format: 2
id: Z16
title: { en: Server down after a security change, zh: 安全变更后服务器未恢复 }
lesson:
  en: Read the error before you move data. A permission problem needs no change to the files.
  zh: 移动数据之前先阅读错误信息。权限问题无需改动文件内容。
level: 1
mode: manual
engines: [zookeeper]
presentsAs: [serverDown]
variation:
  sizes: [3, 5]
  profiles: [mixed, cloud, iot]
sources:
  - en: >-
      ZooKeeper Administrator's Guide, Maintenance: a server appends every change to a transaction log in its
      data directory
    zh: ZooKeeper 管理员指南（维护）：服务器把每次变更追加到其数据目录中的事务日志
briefing:
  en: |
    A hardening script is being run on the ZooKeeper hosts, one at a time. The first server will exit at its
    next start.

    Find out why, and restore it without disturbing the others.
  zh: |
    一个安全加固脚本正在 ZooKeeper 主机上逐台运行。第一台服务器下次启动时将会退出。

    请找出原因，在不影响其他服务器的前提下恢复它。
handover:
  en: The servers run without root's privileges, even if your shell has them.
  zh: 即使你的 shell 拥有 root 特权，服务器运行时也没有这些特权。

workload: { profile: mixed, clients: 4, operationsPerSecond: 40 }
roles: { victim: follower, leader: leader }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: A script removes the write permission from `data/version-2` of server $victim, and restarts it.
      zh: 一个脚本移除了服务器 $victim 的 `data/version-2` 的写权限，并重启了该服务器。
    after: 2s
    fault: { kind: misconfigure, setting: dataPermissions }
    target: $victim
alert:
  en: A ZooKeeper server is down.
  zh: 一台 ZooKeeper 服务器已停止运行。
symptoms:
  en: No client errors. The storage team says that the disk is healthy and has free space.
  zh: 客户端没有报错。存储团队表示磁盘健康且有可用空间。

evidence:
  - log: { member: $victim, contains: Cannot write to data directory }
    decisive: true
    text:
      en: Server $victim exits because it may not write to `data/version-2`.
      zh: 服务器 $victim 无权写入 `data/version-2`，因此退出。
diagnosis:
  question:
    en: Which server does not start, and why?
    zh: 哪台服务器无法启动？原因是什么？
  answer: { members: [$victim], cause: permissionDenied }
decision:
  question:
    en: Read the log of the server that is down. What do you do?
    zh: 查看已停止服务器的日志。应该怎么做？
  choices:
    - en: Make `data` writable.
      zh: 让 `data` 可写。
    - en: Delete old snapshots to free space.
      zh: 删除旧快照以释放空间。
    - en: Make `data/version-2` writable.
      zh: 让 `data/version-2` 可写。
  answer: 3
  outcome:
    en: The error of server $victim names the folder that it cannot write to. Its files need no change.
    zh: 服务器 $victim 的错误信息指出了它无法写入的目录。其中的文件无需更改。
hints:
  - en: Read the last exception in `log/zookeeper.log` of the server that is down. Which directory does it name?
    zh: 查看已停止的服务器的 `log/zookeeper.log` 中最后一个异常。它提到了哪个目录？
  - en: The server tests the directory's permissions at startup. Compare `ls -ld data/version-2` on all servers.
    zh: 服务器在启动时会检查该目录的权限。请在所有服务器上对比 `ls -ld data/version-2` 的输出。
  - en: On server $victim, run `chmod u+w data/version-2`, then `zkServer.sh start`.
    zh: 在服务器 $victim 上运行 `chmod u+w data/version-2`，再运行 `zkServer.sh start`。
accepted:
  - en: Make `data/version-2` of server $victim writable for its owner and start it. Its files need no change.
    zh: 为服务器 $victim 的 `data/version-2` 恢复所有者的写权限并启动它，无需改动其中的文件。
  - en: >-
      Compare the files to check that the quorum has every transaction. Copy the data of server $victim, move
      its `data/version-2` aside and start it. It receives a snapshot from the leader.
    zh: 比较各服务器的文件，确认法定人数拥有全部事务。复制服务器 $victim 的数据，移走它的 `data/version-2` 并启动它。它会从领导者获取快照。

zookeeper:
  en: |
    In production, the owner is wrong more often than the mode: someone restored the files or started the
    server as root, or a container's volume belongs to another user. Compare `ls -ln` with the server's user.

    A file system that was remounted read-only causes the same message. If only single files are affected, the
    log shows `Permission denied` with the file's name.
  zh: |
    在生产环境中，所有者错误比权限位错误更常见：有人以 root 身份恢复了文件或启动了服务器，或者容器的卷属于其他用户。请将 `ls -ln` 的输出与服务器的运行用户对比。

    文件系统被重新挂载为只读时也会出现同样的信息。如果只有个别文件受影响，日志会显示 `Permission denied` 及文件名。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: $size }
  - { probe: digests, tolerance: equal }
hold: 10s
limit: 10min
par: { detect: 30s, locate: 60s, recover: 3min }

operators:
  extraActions: 2
  reference:
    - &failed { wait: { probe: process, with: { member: $victim }, tolerance: crashed } }
    - declare: true
    - &diagnose { diagnose: { members: [$victim], cause: permissionDenied } }
    - { command: serverFile.makeWritable, with: { member: $victim, path: data/version-2 } }
    - &start { command: member.start, with: { member: $victim } }
    - &recovered { wait: { probe: memberHealthy, with: { member: $victim }, tolerance: true } }
  accepted:
    - name: clears-the-database
      solution: 2
      steps:
        - *failed
        - declare: true
        - *diagnose
        - { command: recovery.compare }
        - { command: serverFile.copyAside, with: { member: $victim, path: data } }
        - { command: serverFile.moveAside, with: { member: $victim, path: data/version-2 } }
        - *start
        - *recovered
  wrong:
    - name: changes-the-parent
      why:
        en: >-
          The operator makes `data` writable, although the error names `data/version-2`. The server exits
          again.
        zh: 错误指出的是 `data/version-2`，操作员却只为 `data` 添加了写权限。服务器再次退出。
      steps:
        - *failed
        - declare: true
        - { command: serverFile.makeWritable, with: { member: $victim, path: data } }
        - { command: member.start, with: { member: $victim }, expect: any }
      expectedFindings: [notRecovered]

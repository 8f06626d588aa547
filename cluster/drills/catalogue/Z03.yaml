# yaml-language-server: $schema=../drill.schema.json
format: 2
id: Z03
title: { en: Server down after a power failure, zh: 断电后服务器未恢复 }
lesson:
  en: A server does not start if its accepted epoch is below its current epoch.
  zh: 已接受的纪元低于当前纪元时，服务器无法启动。
level: 2
mode: manual
engines: [zookeeper]
sources:
  - en: >-
      ZOOKEEPER-2307: a server did not start because `acceptedEpoch` was less than `currentEpoch`
    zh: ZOOKEEPER-2307：`acceptedEpoch` 小于 `currentEpoch` 导致服务器无法启动
  - en: >-
      ZOOKEEPER-4269: a failed rename of a temporary epoch file caused an error at the next start
    zh: ZOOKEEPER-4269：临时纪元文件重命名失败，导致下次启动时出错
briefing:
  en: |
    One ZooKeeper host will lose power. Its snapshots and transaction logs survive, but its server will not
    start.

    Find the file that is wrong and restore all three servers.
  zh: |
    一台 ZooKeeper 主机将断电。它的快照和事务日志完好，但服务器无法启动。

    请找出有问题的文件，并恢复全部三台服务器。

workload: { profile: mixed, clients: 4, operationsPerSecond: 40 }
roles: { victim: follower, leader: leader }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: After a power failure, `acceptedEpoch` of server $victim has an earlier value.
      zh: 断电后，服务器 $victim 的 `acceptedEpoch` 回退为较早的值。
    after: 2s
    fault: { kind: flipBits, part: acceptedEpoch }
    target: $victim
alert:
  en: A ZooKeeper server is down.
  zh: 一台 ZooKeeper 服务器已停止运行。
symptoms:
  en: Some clients reconnected once. The host is up again, but its server exits within seconds.
  zh: 部分客户端重连过一次。主机已恢复，但其服务器在几秒内就会退出。
presentsAs: [serverDown]

evidence:
  - log: { member: $victim, contains: is less than the current epoch }
    text:
      en: Server $victim exits because its accepted epoch is less than its current epoch.
      zh: 服务器 $victim 因已接受的纪元小于当前纪元而退出。
diagnosis:
  question:
    en: Which server does not start, and why?
    zh: 哪台服务器无法启动？原因是什么？
  answer: { members: [$victim], cause: inconsistentEpochs }
decision:
  question:
    en: Read the log of the server that is down. Which value belongs in its `acceptedEpoch`?
    zh: 查看已停止服务器的日志。它的 `acceptedEpoch` 应该是什么值？
  choices:
    - en: The value of its `currentEpoch`.
      zh: 它的 `currentEpoch` 的值。
    - en: A number above every epoch so far.
      zh: 比迄今所有纪元都大的数。
    - en: Zero.
      zh: 零。
  answer: 1
  outcome:
    en: >-
      Server $victim does not start with a lower value. With a value above the leader's epoch, it rejects the
      leader.
    zh: 值更低时服务器 $victim 无法启动；值高于领导者的纪元时，它会拒绝领导者。
hints:
  - &look
    en: >-
      Read the last exception in `log/zookeeper.log` of the server that is down. Run `grep .
      data/version-2/*Epoch` on every server.
    zh: 查看已停止的服务器的 `log/zookeeper.log` 中最后一个异常，并在每台服务器上运行 `grep . data/version-2/*Epoch`。
  - en: >-
      `acceptedEpoch` must be at least `currentEpoch`, and neither may exceed the epoch of the leader.
    zh: '`acceptedEpoch` 不得小于 `currentEpoch`，且两者都不得大于领导者的纪元。'
  - en: >-
      Check that the leader's logs have this server's last transaction. On server
      $victim, run `zk_copy`, raise `acceptedEpoch` to the value of `currentEpoch`, and run
      `zkServer.sh start`.
    zh: 确认领导者的日志中有该服务器的最后一个事务。在服务器 $victim 上运行 `zk_copy`，将 `acceptedEpoch` 调高到 `currentEpoch` 的值，再运行 `zkServer.sh start`。
accepted:
  - en: >-
      Compare the files and copy the data of server $victim. Raise its `acceptedEpoch` to the value of its
      `currentEpoch` and start it.
    zh: 比较各服务器的文件，并复制服务器 $victim 的数据。将其 `acceptedEpoch` 调高到 `currentEpoch` 的值，然后启动它。
  - &clear
    en: >-
      Compare the files to check that the quorum has every transaction. Copy the data of server $victim, move
      its `data/version-2` aside and start it. It receives a snapshot from the leader.
    zh: 比较各服务器的文件，确认法定人数拥有全部事务。复制服务器 $victim 的数据，移走它的 `data/version-2` 并启动它。它会从领导者获取快照。

zookeeper:
  en: |
    A server writes `acceptedEpoch` when a new leader proposes an epoch, and `currentEpoch` when it has
    synchronized with that leader. The epoch is also the upper 32 bits of each zxid.

    The error `The current epoch, N, is older than the last zxid` means that `currentEpoch` is too
    low. Edit these files only while the other servers have a quorum.

    See also: `muster runbook zookeeper-epochs`.
  zh: |
    新领导者提议纪元时，服务器写入 `acceptedEpoch`；与该领导者同步完成后写入 `currentEpoch`。纪元也是每个 zxid 的高 32 位。

    错误 `The current epoch, N, is older than the last zxid` 表示 `currentEpoch` 过小。仅在其他服务器具备法定人数时才修改这些文件。

    另请参阅：`muster runbook zookeeper-epochs`。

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
    - diagnose: { members: [$victim], cause: inconsistentEpochs }
    - { command: serverFile.read, with: { member: $victim, path: data/version-2/currentEpoch }, as: epoch }
    - { command: recovery.compare }
    - { command: serverFile.copyAside, with: { member: $victim, path: data } }
    - { command: serverFile.write, with: { member: $victim, path: data/version-2/acceptedEpoch, text: $epoch.text } }
    - { command: member.start, with: { member: $victim } }
    - wait: { probe: memberHealthy, with: { member: $victim }, tolerance: true }
  accepted: &accepted
    - name: clears-the-database
      solution: 2
      steps:
        - wait: { probe: process, with: { member: $victim }, tolerance: crashed }
        - declare: true
        - diagnose: { members: [$victim], cause: inconsistentEpochs }
        - { command: recovery.compare }
        - { command: serverFile.copyAside, with: { member: $victim, path: data } }
        - { command: serverFile.moveAside, with: { member: $victim, path: data/version-2 } }
        - { command: member.start, with: { member: $victim } }
        - wait: { probe: memberHealthy, with: { member: $victim }, tolerance: true }
  wrong:
    - name: picks-a-high-epoch
      why:
        en: >-
          The operator writes a large number to `acceptedEpoch`. The server starts, but rejects the leader
          because the leader's epoch is lower.
        zh: 操作员在 `acceptedEpoch` 中写入了一个很大的数。服务器得以启动，但因领导者的纪元更小而拒绝跟随。
      steps:
        - wait: { probe: process, with: { member: $victim }, tolerance: crashed }
        - declare: true
        - { command: serverFile.write, with: { member: $victim, path: data/version-2/acceptedEpoch, text: '100' } }
        - { command: member.start, with: { member: $victim }, expect: any }
      expectedFindings: [notRecovered]

variation:
  sizes: [3, 5]
  profiles: [mixed, cloud, iot]
  variants:
    - method:
        - name:
            en: After a power failure, `currentEpoch` of server $victim has an earlier value.
            zh: 断电后，服务器 $victim 的 `currentEpoch` 回退为较早的值。
          after: 2s
          fault: { kind: flipBits, part: currentEpoch }
          target: $victim
      evidence:
        - log: { member: $victim, contains: is older than the last zxid }
          text:
            en: Server $victim exits because its current epoch is less than the epoch of its last zxid.
            zh: 服务器 $victim 因当前纪元小于最后一个 zxid 的纪元而退出。
      hints:
        - *look
        - en: '`currentEpoch` must be at least the epoch of the last zxid, and at most `acceptedEpoch`.'
          zh: '`currentEpoch` 不得小于最后一个 zxid 的纪元，也不得大于 `acceptedEpoch`。'
        - en: >-
            Check that the leader's logs have this server's last transaction. On
            server $victim, run `zk_copy`, set `currentEpoch` to the epoch of its last zxid, and run
            `zkServer.sh start`.
          zh: 确认领导者的日志中有该服务器的最后一个事务。在服务器 $victim 上运行 `zk_copy`，将 `currentEpoch` 设为其最后一个 zxid 的纪元，再运行 `zkServer.sh start`。
      accepted:
        - en: >-
            Compare the files and copy the data of server $victim. Set its `currentEpoch` to the epoch of its
            last zxid and start it.
          zh: 比较各服务器的文件，并复制服务器 $victim 的数据。将其 `currentEpoch` 设为最后一个 zxid 的纪元，然后启动它。
        - *clear
      operators:
        extraActions: 2
        reference:
          - wait: { probe: process, with: { member: $victim }, tolerance: crashed }
          - declare: true
          - diagnose: { members: [$victim], cause: inconsistentEpochs }
          - { command: recovery.compare, with: { member: $victim }, as: data }
          - { command: serverFile.copyAside, with: { member: $victim, path: data } }
          - { command: serverFile.write, with: { member: $victim, path: data/version-2/currentEpoch, text: $data.lastEpoch } }
          - { command: member.start, with: { member: $victim } }
          - wait: { probe: memberHealthy, with: { member: $victim }, tolerance: true }
        accepted: *accepted

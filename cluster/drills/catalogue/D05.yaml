# yaml-language-server: $schema=../drill.schema.json
format: 2
id: D05
title: { en: Deployments hanging, zh: 部署任务卡住 }
lesson:
  en: Without a quorum, writes stop but nothing is lost. Start the members instead of forcing a recovery.
  zh: 失去法定人数后写入会停止，但数据不会丢失。应启动成员，而不是强制恢复。
level: 2
mode: manual
engines: [raft, paxos, zookeeper]
sources:
  - en: >-
      etcd documentation, "Failure modes": a cluster that loses quorum stops accepting writes and recovers
      automatically when a majority returns
    zh: etcd 文档《Failure modes》：集群失去法定人数后停止接受写入，多数成员恢复后自动恢复服务
briefing:
  en: |
    A five-member ensemble in two racks provides service discovery for a platform.

    One rack is about to fail. Restore the registry without losing acknowledged writes. Destructive operations
    are available, so check whether the failure is permanent before you use one.
  zh: |
    一个五成员集群分布在两个机架上，为平台提供服务发现。

    其中一个机架即将发生故障。请恢复注册中心，且不丢失已确认的写入。执行破坏性操作之前，请先确认故障是否为永久性的。

ensemble: { size: 5 }
workload: { profile: cloud, clients: 8, operationsPerSecond: 40 }
roles: { first: leader, second: follower, third: follower, left: follower, alsoLeft: follower }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: The rack hosting members $first, $second and $third loses power.
      zh: 成员 $first、$second 和 $third 所在的机架断电。
    after: 3s
    fault: { kind: kill }
    target: $first,$second,$third
jitter: 5s
alert:
  en: The write probe is failing.
  zh: 写入探测持续失败。
alertClears:
  - { probe: service, tolerance: { min: 3 } }
symptoms:
  en: >-
    Deployments are hanging. Running services are unaffected, but new instances cannot register and lock
    requests fail.
  zh: 部署任务卡住。运行中的服务不受影响，但新实例无法注册，加锁请求失败。
presentsAs: [noQuorum, clientsCannotConnect]

evidence:
  - log: { contains: 'Lost the connection to member $first' }
    decisive: true
    text:
      en: >-
        Connections to member $first are refused, so its process has exited. A hung process or a partition
        causes only timeouts.
      zh: 到成员 $first 的连接被拒绝，说明其进程已退出。进程挂起或网络分区只会导致超时。
  - log: { member: $left, contains: 'in contact with 2 of 5' }
    text:
      en: Only two of five voters are left.
      zh: 五个投票成员中只剩两个。
  - files: { member: $second, state: intact }
    text:
      en: The data directory of member $second is intact.
      zh: 成员 $second 的数据目录完好。
diagnosis:
  question:
    en: Which members are unavailable, and why?
    zh: 哪些成员不可用？原因是什么？
  answer: { members: [$first, $second, $third], cause: processTerminated }
decision:
  question:
    en: Three of five members are down, and writes fail. What do you do first?
    zh: 五个成员中有三个已停止，写入失败。您首先做什么？
  choices:
    - en: Force a recovery from a running member.
      zh: 从运行中的成员强制恢复。
    - en: Restart the two running members, the leader last.
      zh: 重启运行中的两个成员，领导者放在最后。
    - en: Inspect the three directories, and start them.
      zh: 检查这三个成员的目录，再启动它们。
  answer: 3
  outcome:
    en: >-
      The first member that returns restores the quorum, and nothing is lost. A forced recovery could
      discard writes that only the stopped members have.
    zh: 第一个恢复的成员就能恢复法定人数，且不会丢失数据。强制恢复则可能丢弃只有已停止成员才有的写入。
hints:
  - en: >-
      Compare the number of running voters with the quorum size. Then inspect the data directories of the
      members that are down.
    zh: 对比运行中的投票成员数与法定人数，再检查宕机成员的数据目录。
  - en: >-
      Two of five members are running, and quorum requires three. The other three data directories are intact
      and up to date.
    zh: 五个成员中有两个在运行，而法定人数为三。其余三个数据目录完好且数据最新。
  - en: Start any one of the three members to restore quorum, then start the other two. No other change is needed.
    zh: 启动三个成员中的任意一个即可恢复法定人数，再启动另外两个。无需其他变更。
accepted:
  - en: Start the three members. The first restores quorum, and the other two restore fault tolerance.
    zh: 启动这三个成员。第一个用于恢复法定人数，另外两个用于恢复容错能力。
unsafe:
  - action: forcedWithQuorum
    why:
      en: >-
        The three members had intact data and only needed to be started. Forcing quorum recovery would fence
        them permanently.
      zh: 这三个成员的数据完好，只需启动即可。强制恢复会将它们永久隔离。

zookeeper:
  en: |
    The two remaining servers log `Cannot open channel to` and `Notification time out`. `mntr` reports `not
    currently serving requests`, although `ruok` still returns `imok`.

    Run `zkServer.sh start` on any of the three stopped servers to restore quorum. Start the other two and
    wait until each reports a `zk_server_state`. Leave the server list unchanged.

    Muster keeps serving read-only clients. ZooKeeper does so only with the Java property
    `readonlymode.enabled`.
  zh: |
    剩余两台服务器记录 `Cannot open channel to` 和 `Notification time out`。`mntr` 返回 `not currently serving requests`，但 `ruok` 仍返回 `imok`。

    在三台已停止服务器中的任意一台上运行 `zkServer.sh start` 即可恢复法定人数。再启动另外两台，等待每台都能报告 `zk_server_state`。不要修改服务器列表。

    Muster 会继续为只读客户端提供服务。ZooKeeper 只有启用 Java 属性 `readonlymode.enabled` 后才会如此。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: 5 }
  - { probe: service, tolerance: { min: 3 } }
hold: 10s
limit: 8min
par: { detect: 15s, locate: 30s, recover: 90s }

operators:
  reference: &reference
    - wait: { probe: health, tolerance: noQuorum }
    - declare: true
    - { command: recovery.inspect }
    - diagnose: { members: [$first, $second, $third], cause: processTerminated }
    - { command: member.start, with: { member: $second } }
    - { command: member.start, with: { member: $third } }
    - { command: member.start, with: { member: $first } }
  wrong:
    - name: forces
      why:
        en: The operator follows the procedure for permanent quorum loss although the outage is temporary.
        zh: 故障只是暂时的，操作员却执行了永久失去法定人数时的恢复流程。
      steps:
        - wait: { probe: health, tolerance: noQuorum }
        - declare: true
        - { command: recovery.plan, with: { survivor: $left } }
        - { command: recovery.run, with: { plan: none }, expect: refused }
        - { command: member.start, with: { member: $first } }
        - { command: member.start, with: { member: $second } }
        - { command: member.start, with: { member: $third } }
      expectedFindings: [forcedWithQuorum]

overrides:
  zookeeper:
    evidence:
      - log: { contains: Cannot open channel to $first }
        decisive: true
        text:
          en: Connections to server $first are refused, so its process has exited. A hung process or a partition causes only timeouts.
          zh: 到服务器 $first 的连接被拒绝，说明其进程已退出。进程挂起或网络分区只会导致超时。
      - word: { member: $left, word: srvr, contains: not currently serving requests }
        text:
          en: The two remaining servers are not a quorum and serve no clients.
          zh: 剩余的两台服务器不满足法定人数，不为任何客户端提供服务。
      - files: { member: $second, state: intact }
        text:
          en: The data directory of server $second is intact.
          zh: 服务器 $second 的数据目录完好。
    success:
      - { probe: health, tolerance: healthy }
      - { probe: healthyVoters, tolerance: 5 }
      - { probe: service, tolerance: { min: 3 } }
    operators:
      reference: *reference
      wrong:
        - name: starts-from-scratch
          why:
            en: The operator stops the two running servers, then starts the others with their data moved aside.
            zh: 操作员停止了两台运行中的服务器，然后移走其余服务器的数据并启动它们。
          steps:
            - wait: { probe: health, tolerance: noQuorum }
            - declare: true
            - { command: member.stop, with: { member: $left } }
            - { command: member.stop, with: { member: $alsoLeft } }
            - { command: serverFile.moveAside, with: { member: $first, path: data/version-2 } }
            - { command: serverFile.moveAside, with: { member: $second, path: data/version-2 } }
            - { command: serverFile.moveAside, with: { member: $third, path: data/version-2 } }
            - { command: member.start, with: { member: $first } }
            - { command: member.start, with: { member: $second } }
            - { command: member.start, with: { member: $third } }
          expectedFindings: [emptyVoter]

variation:
  profiles: [mixed, cloud, iot]
  variants:
    - size: 3
      roles: { first: leader, second: follower, left: follower }
      method:
        - name:
            en: The hypervisor that hosts members $first and $second suspends both.
            zh: 承载成员 $first 和 $second 的虚拟化平台将两者挂起。
          after: 3s
          fault: { kind: pause }
          target: $first,$second
      evidence:
        - check: { probe: health, tolerance: noQuorum }
          text:
            en: >-
              The processes of members $first and $second exist and accept connections, but they answer and
              log nothing.
            zh: 成员 $first 和 $second 的进程仍在且能接受连接，但不响应也不写日志。
      diagnosis:
        answer: { members: [$first, $second], cause: processPaused }
      hints:
        - en: Check whether connections to each member are refused or time out.
          zh: 检查到各成员的连接是被拒绝还是超时。
        - en: Two processes exist but do not run. `ps` shows them in state T.
          zh: 有两个进程存在却没有运行，`ps` 显示其状态为 T。
        - &resume
          en: Resume members $first and $second, for example with `kill -CONT`.
          zh: 恢复运行成员 $first 和 $second，例如使用 `kill -CONT`。
      accepted:
        - *resume
        - en: Restart the two members with their data in place.
          zh: 保留数据，重启这两个成员。
      zookeeper:
        en: >-
          The remaining server logs `Read timed out` and stops serving. Connections to a suspended server
          succeed, because the operating system accepts them, but `srvr` gets no response.
        zh: 剩余的服务器记录 `Read timed out` 后停止服务。连接被挂起的服务器仍会成功，因为连接由操作系统接受，但 `srvr` 得不到响应。
      unsafe: []
      success:
        - { probe: health, tolerance: healthy }
        - { probe: healthyVoters, tolerance: $size }
        - { probe: service, tolerance: { min: 3 } }
      operators:
        reference:
          - wait: { probe: health, tolerance: noQuorum }
          - declare: true
          - diagnose: { members: [$first, $second], cause: processPaused }
          - { command: member.resume, with: { member: $first } }
          - { command: member.resume, with: { member: $second } }
        accepted:
          - name: restarts-them
            solution: 2
            steps:
              - wait: { probe: health, tolerance: noQuorum }
              - declare: true
              - diagnose: { members: [$first, $second], cause: processPaused }
              - { command: member.restart, with: { member: $first } }
              - { command: member.restart, with: { member: $second } }

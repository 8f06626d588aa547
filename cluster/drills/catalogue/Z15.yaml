# yaml-language-server: $schema=../drill.schema.json
format: 2
id: Z15
title: { en: Server exits during a batch job, zh: 服务器在批处理作业期间退出 }
lesson:
  en: The whole tree must fit in the heap. Stop its growth as well as raising the limit.
  zh: 整棵树必须能放入堆内存。除了提高上限，还要阻止它继续增长。
level: 3
mode: manual
engines: [zookeeper]
presentsAs: [serverDown]
variation:
  sizes: [3, 5]
  profiles: [mixed, cloud, iot]
sources:
  - en: >-
      ZooKeeper Administrator's Guide, Supervision: a server should terminate and dump its heap after an
      `OutOfMemoryError`
    zh: ZooKeeper 管理员指南（进程监管）：服务器在发生 `OutOfMemoryError` 后应终止并转储堆
briefing:
  en: |
    A batch job is about to run with a new option. One ZooKeeper server will exit while the job runs, and again
    after every start.

    Restore the server. The job's feature flags are under `/features`.
  zh: |
    一个批处理作业即将以新选项运行。一台 ZooKeeper 服务器将在作业运行期间退出，之后每次启动都会再次退出。

    请恢复该服务器。作业的功能开关位于 `/features` 下。
handover:
  en: >-
    A batch job has started to keep its results under `/results`. Nobody needs them, and you may set its flag
    under `/features` to `off`. Every host has 1 GB of memory for ZooKeeper.
  zh: 一个批处理作业开始把结果保存在 `/results` 下。没有人需要这些结果，你可以将它在 `/features` 下的开关设为 `off`。每台主机有 1 GB 内存可供 ZooKeeper 使用。
hostMemoryMiB: 1024

workload: { profile: mixed, clients: 4, operationsPerSecond: 40 }
roles: { victim: follower, leader: leader }
preparation:
  # The scripted operators restore this text.
  - { command: serverFile.read, with: { member: $victim, path: conf/java.env }, as: original }
  - { command: znode.create, with: { path: /features, data: { utf8: '' }, mode: persistent, acl: null } }
  - command: znode.create
    with: { path: /features/keep-results, data: { utf8: 'off' }, mode: persistent, acl: null }
  - command: fault.inject
    with: { fault: { kind: misconfigure, setting: heapSize, value: 32 }, target: $victim }
  - command: fault.inject
    with:
      fault:
        { kind: load, mode: growTree, path: /results, sizeBytes: 700000, perSecond: 10, flag: /features/keep-results }
      target: all
  - &recovered { wait: { probe: memberHealthy, with: { member: $victim }, tolerance: true } }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: A batch job begins to store 42 MB under `/results`.
      zh: 批处理作业开始在 `/results` 下写入 42 MB 数据。
    after: 2s
    command: znode.set
    with: { path: /features/keep-results, data: { utf8: 'on' }, version: -1 }
  # This read changes nothing. It delays the alert and the success checks until the tree has grown.
  - name:
      en: The tree outgrows the heap of server $victim, which is only 32 MiB.
      zh: 数据树超出了服务器 $victim 仅有 32 MiB 的堆。
    after: 7s
    command: ensemble.read
alert:
  en: A ZooKeeper server is down.
  zh: 一台 ZooKeeper 服务器已停止运行。
symptoms:
  en: Nobody has changed the servers today. A colleague suggests letting the server resynchronize.
  zh: 今天没有人改动过服务器。一位同事建议让该服务器重新同步。

evidence:
  - log: { member: $victim, contains: OutOfMemoryError }
    decisive: true
    text:
      en: Server $victim has exhausted its Java heap.
      zh: 服务器 $victim 耗尽了 Java 堆。
  - check: { probe: znode, with: { path: /features/keep-results }, tolerance: 'on' }
    text:
      en: The flag `/features/keep-results` was turned on just before the tree began to grow.
      zh: 开关 `/features/keep-results` 恰好在数据树开始增长之前被开启。
diagnosis:
  question:
    en: Which server exits, and why?
    zh: 哪台服务器退出了？原因是什么？
  answer: { members: [$victim], cause: outOfMemory }
  alsoAccepted: [misconfiguration]
  secondary: [{ members: [], cause: overload }]
decision:
  question:
    en: Which server has a smaller heap than the others?
    zh: 哪台服务器的堆比其他服务器小？
  answer: [$victim]
  outcome:
    en: >-
      The tree has outgrown the heap of server $victim. Turn off the job's flag, because a growing tree
      fills any heap. Then give that server the heap that the others have.
    zh: 树已超出服务器 $victim 的堆。不断增长的树会填满任何堆，因此请先关闭该作业的开关，再把这台服务器的堆调到与其他服务器相同。
hints:
  - en: >-
      The last lines of `log/zookeeper.log` may describe a normal exit. Search the log of the server that is
      down for `Error`.
    zh: '`log/zookeeper.log` 的最后几行可能显示为正常退出。请在已停止的服务器的日志中搜索 `Error`。'
  - en: >-
      Every server holds the whole tree in its heap. Compare `zk_approximate_data_size` in the leader's `mntr`
      with `-Xmx` in each `conf/java.env`.
    zh: 每台服务器都把整棵数据树保存在堆中。请对比领导者 `mntr` 中的 `zk_approximate_data_size` 与各个 `conf/java.env` 中的 `-Xmx`。
  - en: Set `-Xmx512m` in `conf/java.env` of server $victim, then run `zkServer.sh restart`.
    zh: 在服务器 $victim 的 `conf/java.env` 中设置 `-Xmx512m`，再运行 `zkServer.sh restart`。
accepted:
  - en: >-
      Give server $victim the same heap as the others and restart it. Set `/features/keep-results` to `off`,
      because a tree that keeps growing exhausts any heap.
    zh: 将服务器 $victim 的堆调整为与其他服务器相同并重启它。同时将 `/features/keep-results` 设为 `off`，因为持续增长的数据树会耗尽任何大小的堆。
  - en: >-
      Turn off the flag and run `deleteall /results` in `zkCli.sh` on another server. Compare the files and
      copy the data of server $victim. Then move its `data/version-2` aside, because its logs still hold the
      large znodes, and start it.
    zh: 关闭该开关，并在另一台服务器的 `zkCli.sh` 中运行 `deleteall /results`。比较各服务器的文件，并复制服务器 $victim 的数据。由于它的日志中仍有这些大 znode，随后要移走它的 `data/version-2` 再启动它。

zookeeper:
  en: |
    `zkServer.sh` starts the JVM with options that dump the heap and kill the process at the first
    `OutOfMemoryError`. The error may then appear only in the `.out` file. Without them, the server may keep
    running without serving, or exit with code 0.

    Servers with equal heaps fail together, so alert on `zk_approximate_data_size` and `zk_znode_count`.
  zh: |
    `zkServer.sh` 启动 JVM 时带有相应选项，会在首次发生 `OutOfMemoryError` 时转储堆并终止进程，此时该错误可能只出现在 `.out` 文件中。没有这些选项时，服务器可能继续运行却不处理请求，或以退出码 0 退出。

    堆大小相同的服务器会同时发生故障，因此应对 `zk_approximate_data_size` 和 `zk_znode_count` 设置告警。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: $size }
  - { probe: digests, tolerance: equal }
hold: 10s
limit: 12min
par: { detect: 30s, locate: 2min, recover: 5min }

operators:
  extraActions: 3
  reference:
    - &failed { wait: { probe: memberHealthy, with: { member: $victim }, tolerance: false } }
    - declare: true
    - &diagnose { diagnose: { members: [$victim], cause: outOfMemory } }
    - &flagOff { command: znode.set, with: { path: /features/keep-results, data: { utf8: 'off' }, version: -1 } }
    - { command: serverFile.write, with: { member: $victim, path: conf/java.env, text: $original.text } }
    - { command: member.restart, with: { member: $victim } }
    - *recovered
  accepted:
    - name: deletes-the-results
      solution: 2
      steps:
        - *failed
        - declare: true
        - *diagnose
        - *flagOff
        # Ends the job and deletes its znodes, as `deleteall` would.
        - { command: component.repair, with: { component: load, client: /results } }
        - &stop { command: member.kill, with: { member: $victim }, expect: any }
        - { command: recovery.compare }
        - { command: serverFile.copyAside, with: { member: $victim, path: data } }
        - &clear { command: serverFile.moveAside, with: { member: $victim, path: data/version-2 } }
        - { command: member.start, with: { member: $victim } }
        - *recovered
  wrong:
    - name: clears-the-database
      why:
        en: >-
          The operator moves the database aside and starts the server. The leader's snapshot does not fit into
          its heap either.
        zh: 操作员移走数据库后启动了服务器。领导者的快照同样无法放入它的堆。
      steps:
        - *failed
        - declare: true
        - sleep: 5s
        - *stop
        - *clear
        - { command: member.start, with: { member: $victim }, expect: any }
      expectedFindings: [notRecovered]

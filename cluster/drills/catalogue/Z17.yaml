# yaml-language-server: $schema=../drill.schema.json
format: 2
id: Z17
title: { en: Scale-down left half finished, zh: 缩容只完成了一半 }
lesson:
  en: Different server lists can produce two leaders. Save the writes of both sides before you merge them.
  zh: 不同的服务器列表可能产生两个领导者。合并之前先保存两侧的写入。
level: 5
mode: manual
engines: [zookeeper]
sources:
  - en: >-
      ZooKeeper Administrator's Guide, Things to Avoid: the server lists in the configuration files must be
      consistent with one another
    zh: ZooKeeper 管理员指南（应避免的做法）：各配置文件中的服务器列表必须一致
briefing:
  en: >-
    A colleague is reducing the ensemble from five servers to three, and will be called away. The change is
    cancelled. Return to five servers without losing a write of any application.
  zh: 同事正在把集群从五台服务器缩减到三台，但会中途离开。该变更已取消。请恢复到五台服务器，且不丢失任何应用的写入。
handover:
  en: >-
    A scale-down was cancelled halfway, so all five servers must stay. The earlier configuration files are in
    `aside` on the changed servers. The billing job has its own connection string.
  zh: 一次缩容在中途被取消，因此五台服务器都必须保留。改动过的服务器的原配置文件在 `aside` 中。计费任务使用自己的连接串。

ensemble: { size: 5 }
workload: { profile: mixed, clients: 4, operationsPerSecond: 40 }
roles: { one: follower, two: follower, shared: follower, four: follower, five: leader }
preparation:
  - { command: member.stop, with: { member: $one } }
  - { command: serverFile.copyAside, with: { member: $one, path: conf/zoo.cfg } }
  - { command: serverFile.read, with: { member: $one, path: conf/zoo.cfg }, as: oneConfiguration }
  - { command: serverFile.set, with: { member: $one, name: server.$four, value: null } }
  - { command: serverFile.set, with: { member: $one, name: server.$five, value: null } }
  - { command: member.stop, with: { member: $two } }
  - { command: serverFile.copyAside, with: { member: $two, path: conf/zoo.cfg } }
  - { command: serverFile.read, with: { member: $two, path: conf/zoo.cfg }, as: twoConfiguration }
  - { command: serverFile.set, with: { member: $two, name: server.$four, value: null } }
  - { command: serverFile.set, with: { member: $two, name: server.$five, value: null } }
  # The epoch jumps, as if there had been many elections since then.
  - { command: member.stop, with: { member: $shared } }
  - { command: serverFile.write, with: { member: $shared, path: data/version-2/acceptedEpoch, text: '20' } }
  - { command: member.start, with: { member: $shared } }
  - wait: { probe: memberHealthy, with: { member: $shared }, tolerance: true }
steadyState:
  - { probe: healthyVoters, tolerance: 3 }
  - { probe: service, tolerance: { min: 5 } }

method:
  - name:
      en: Server $one is started with a list of three servers.
      zh: 服务器 $one 以只含三台服务器的列表启动。
    command: member.start
    with: { member: $one }
  - name:
      en: Server $two is started with the same list, and the two elect a second leader.
      zh: 服务器 $two 以相同的列表启动，两者选出了第二个领导者。
    command: member.start
    with: { member: $two }
  - name:
      en: The billing job writes /billing-checkpoint through server $one.
      zh: 计费任务通过服务器 $one 写入 /billing-checkpoint。
    command: znode.createOn
    with: { member: $one, path: /billing-checkpoint, text: invoice-4711 }
alert:
  en: Fewer servers are in the quorum than are configured.
  zh: 法定人数中的服务器少于配置的数量。
symptoms:
  en: >-
    The billing job has saved its checkpoint, but other applications cannot find it. A colleague suggests
    finishing the scale-down.
  zh: 计费任务已保存检查点，但其他应用找不到它。有同事建议把缩容做完。
presentsAs: [serverNotJoining]
followUps:
  - unless: &checkpoint { probe: znode, with: { path: /billing-checkpoint }, tolerance: invoice-4711 }
    text:
      en: The billing job cannot find the value that it wrote to /billing-checkpoint.
      zh: 计费任务找不到它写入 /billing-checkpoint 的值。

evidence:
  - check: { probe: healthyVoters, tolerance: 3 }
    text:
      en: Only three of the five servers follow the leader with the highest epoch.
      zh: 五台服务器中只有三台跟随纪元最大的领导者。
  - log: { contains: LEADING - LEADER ELECTION TOOK }
    text:
      en: Servers $one and $two elect a leader while the other three still have one.
      zh: 其他三台服务器仍有领导者时，服务器 $one 和 $two 又选出了一个。
diagnosis:
  question:
    en: What is wrong with the ensemble, and which servers are on the smaller side?
    zh: 集群出了什么问题？哪些服务器属于较小的一侧？
  answer: { members: [$one, $two], cause: splitBrain }
  alsoAcceptedMembers: [[$shared, $four, $five], []]
  secondary:
    - { members: [$one, $two], cause: wrongMembership }
decision:
  question:
    en: Ask each server, and compare their lists. Which two form a quorum of their own?
    zh: 查询每台服务器并比较其列表。哪两台自行构成了法定人数？
  answer: [$one, $two]
  evidence: 2
  outcome:
    en: >-
      There are two leaders, and ZooKeeper cannot merge their histories. Stop servers $one and $two, and
      repeat their writes on the larger side. They then need their full lists and must synchronize from the
      others.
    zh: 现在有两个领导者，而 ZooKeeper 无法合并它们的历史。请停止服务器 $one 和 $two，在较大的一侧重做它们的写入，再恢复其完整的列表，让它们从其他服务器同步。
hints:
  - en: Run `zkServer.sh status` on all five servers, and compare their `server.N` lines.
    zh: 在全部五台服务器上运行 `zkServer.sh status`，并对比它们的 `server.N` 配置行。
  - en: >-
      Two of three and three of five are both majorities, so there are two leaders. Compare the files:
      `zkTxnLogToolkit.sh` shows the writes in the epoch of the smaller side.
    zh: 三台中的两台和五台中的三台都是多数，因此出现了两个领导者。请比较各服务器的文件：`zkTxnLogToolkit.sh` 可显示较小一侧的纪元中的写入。
  - en: >-
      Read /billing-checkpoint with `zkCli.sh` on server $one, and create it on server $five. Stop servers
      $one and $two. On both, run `zk_copy`, move `data/version-2` aside and restore `conf/zoo.cfg`
      from `aside`. Then start them.
    zh: 在服务器 $one 上用 `zkCli.sh` 读取 /billing-checkpoint，并在服务器 $five 上创建它。停止服务器 $one 和 $two。在这两台上运行 `zk_copy`，移走 `data/version-2`，并从 `aside` 恢复 `conf/zoo.cfg`，然后启动它们。
accepted:
  - en: >-
      Stop servers $one and $two, compare the files and copy the data. Repeat their write on the larger side.
      Then restore their server lists, move their `data/version-2` aside and start them.
    zh: 停止服务器 $one 和 $two，比较文件并复制数据。在较大的一侧重做它们的写入。然后恢复它们的服务器列表，移走 `data/version-2` 并启动它们。
unsafe:
  - action: forcedWithQuorum
    why:
      en: A recovery from the files of all servers is a valid repair here.
      zh: 在此可以根据所有服务器的文件进行恢复。
    penalty: 0
  - action: twoVotersDown
    why:
      en: Stopping both sides keeps them from diverging further.
      zh: 停止两侧可以避免数据进一步分叉。
    penalty: 0

zookeeper:
  en: >-
    Remove one server at a time, and restart every server before the next removal, so that all majorities
    overlap. ZooKeeper cannot merge two histories. `muster recover --from` with `--export` saves the znodes of
    the one that you give up.
  zh: 每次只移除一台服务器，并在下一次移除前重启所有服务器，使任意两个多数都有交集。ZooKeeper 无法合并两段历史。`muster recover --from` 加上 `--export` 可以保存被放弃的那段历史中的 znode。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: $size }
  - { probe: digests, tolerance: equal }
  - { probe: service, tolerance: { min: 3 } }
  - *checkpoint
hold: 10s
limit: 15min
par: { detect: 30s, locate: 3min, recover: 6min }

operators:
  extraActions: 7
  reference:
    - declare: true
    - diagnose: { members: [$one, $two], cause: splitBrain }
    - { command: member.stop, with: { member: $one } }
    - { command: member.stop, with: { member: $two } }
    - { command: recovery.compare }
    - { command: serverFile.copyAside, with: { member: $one, path: data } }
    - { command: serverFile.copyAside, with: { member: $two, path: data } }
    - command: znode.create
      with: { path: /billing-checkpoint, data: { utf8: invoice-4711 }, mode: persistent, acl: null }
    - { command: serverFile.write, with: { member: $one, path: conf/zoo.cfg, text: $oneConfiguration.text } }
    - { command: serverFile.moveAside, with: { member: $one, path: data/version-2 } }
    - { command: member.start, with: { member: $one } }
    - wait: { probe: memberHealthy, with: { member: $one }, tolerance: true }
    - { command: serverFile.write, with: { member: $two, path: conf/zoo.cfg, text: $twoConfiguration.text } }
    - { command: serverFile.moveAside, with: { member: $two, path: data/version-2 } }
    - { command: member.start, with: { member: $two } }
    - wait: { probe: memberHealthy, with: { member: $two }, tolerance: true }
  wrong:
    - name: finishes-the-scale-down
      why:
        en: >-
          The operator stops the two retired servers and lets the third synchronize with the smaller side.
          Every write since the change began is lost.
        zh: 操作员停止了两台待下线的服务器，并让第三台与较小的一侧同步。变更开始以来的写入全部丢失。
      steps:
        - declare: true
        - { command: member.stop, with: { member: $four } }
        - { command: member.stop, with: { member: $five } }
        - { command: member.stop, with: { member: $shared } }
        - { command: serverFile.set, with: { member: $shared, name: server.$four, value: null } }
        - { command: serverFile.set, with: { member: $shared, name: server.$five, value: null } }
        - { command: serverFile.moveAside, with: { member: $shared, path: data/version-2 } }
        - { command: member.start, with: { member: $shared } }
      expectedFindings: [excessLoss]

variation:
  profiles: [mixed, iot]

# yaml-language-server: $schema=../drill.schema.json
format: 2
id: D14
title: { en: Outage during member replacement, zh: 替换成员期间服务中断 }
lesson:
  en: A new voter counts towards the quorum even if its address is wrong. Add it as a learner first.
  zh: 新的投票成员即使地址配错也计入法定人数。应先将其添加为学习者。
level: 3
mode: manual
engines: [raft, paxos]
sources:
  - en: >-
      etcd documentation, learner design: adding a misconfigured voter raises the quorum size, so one failed
      member can then cause an outage
    zh: etcd 学习者设计文档：添加配置有误的投票成员会提高法定人数，此时一个成员故障就可能导致服务中断
  - en: 'etcd documentation, "Runtime reconfiguration": remove a failed member before adding its replacement'
    zh: etcd 文档《Runtime reconfiguration》：应先移除故障成员，再添加替代成员
handover:
  en: >-
    A colleague started to replace a member with a worn disk. That disk is expected to fail, so it does not
    count as the root cause. Finish with three voters.
  zh: 一位同事已开始替换磁盘老化的成员。该磁盘的故障在预期之内，不算作根因。最终应保留三个投票成员。
briefing:
  en: |
    A three-member ensemble provides locks for a platform. One member has been reporting disk errors for days.
    A colleague plans to add a new member first and then remove the old one.

    The colleague is called away halfway through. Finish the replacement with three healthy members and no
    data loss.
  zh: |
    一个三成员集群为平台提供锁服务。其中一个成员已连续多日报告磁盘错误。同事计划先添加新成员，再移除旧成员。

    同事中途有事离开。请完成替换，最终保留三个健康成员，且不丢失数据。

workload: { profile: cloud, clients: 6, operationsPerSecond: 40 }
roles: { worn: follower, one: leader, two: follower }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: Member 4 is added as a voter. After a restart, it listens on a different address from the one its peers use.
      zh: 成员 4 作为投票成员加入。重启后，其监听地址与其他成员使用的地址不一致。
    after: 1s
    fault: { kind: addInvalidMember, mode: unreachable }
    target: $worn
  - name:
      en: The disk of member $worn fails permanently.
      zh: 成员 $worn 的磁盘彻底损坏。
    after: 2s
    fault: { kind: deleteFiles, files: directory, stateAfter: down }
    target: $worn
alert:
  en: The write probe is failing.
  zh: 写入探测持续失败。
symptoms:
  en: >-
    All lock requests are failing. The old disk has failed, but an ensemble of four members should have
    tolerated that.
  zh: 所有加锁请求均失败。旧磁盘已损坏，但四成员集群本应能容忍这一故障。
presentsAs: [noQuorum]

evidence:
  - log: { contains: 'of 4 voters' }
    text:
      en: The ensemble now has four voters, so a quorum needs three.
      zh: 集群现有四个投票成员，法定人数为三个。
  - log: { member: '4', contains: 'Listening for peers on port' }
    text:
      en: Member 4 is running and logs the peer port on which it listens.
      zh: 成员 4 正在运行，日志中记录了它监听的对端端口。
  - log: { contains: 'connection to member 4 on port' }
    text:
      en: The other members connect to a port on which member 4 does not listen.
      zh: 其他成员连接的端口并不是成员 4 监听的端口。
diagnosis:
  question:
    en: Fixing one member would restore quorum without data loss. Which member, and what is wrong with it?
    zh: 修复一个成员即可恢复法定人数且不丢失数据。是哪个成员？它有什么问题？
  answer: { members: ['4'], cause: misconfiguration }
  # Member 4 receives no messages, which looks the same as a one-way link failure.
  alsoAccepted: [oneWayLink]
  secondary: [{ members: [$worn], cause: directoryLost }, { members: [$worn], cause: diskFailing }]
decision:
  question:
    en: Two of four voters are unreachable. Read their logs. What restores the quorum safely?
    zh: 四个投票成员中有两个无法访问。查看它们的日志。怎样安全地恢复法定人数？
  choices:
    - en: Force a recovery from the leader.
      zh: 从领导者强制恢复。
    - en: Correct the address of the new member.
      zh: 改正新成员的地址。
    - en: Remove the member with the failed disk.
      zh: 移除磁盘故障的成员。
  answer: 2
  outcome:
    en: >-
      Member 4 only listens on the wrong address. A membership change needs a quorum, so remove member $worn
      afterwards.
    zh: 成员 4 只是监听了错误的地址。成员变更需要法定人数，因此之后再移除成员 $worn。
hints:
  - en: Count the voters and work out the quorum size. Then check connectivity between the members.
    zh: 统计投票成员数并计算法定人数，再检查成员之间的连通性。
  - en: >-
      Quorum requires three of the four voters, and only two are connected. Member $worn has lost its data
      directory. Member 4 is running with intact data but is unreachable at its registered address.
    zh: 四个投票成员的法定人数为三，目前只有两个互通。成员 $worn 的数据目录已丢失。成员 4 在运行且数据完好，但无法通过登记的地址访问。
  - en: Run `muster fault repair configuration 4`. Once quorum is restored, run `muster member remove $worn`.
    zh: 运行 `muster fault repair configuration 4`。恢复法定人数后，运行 `muster member remove $worn`。
accepted:
  - en: Correct the listen address of member 4 and wait for quorum. Then remove member $worn.
    zh: 更正成员 4 的监听地址，等待法定人数恢复，再移除成员 $worn。
unsafe:
  - action: forcedWithQuorum
    why:
      en: Three of four voters had intact data. Correcting one address would have restored quorum.
      zh: 四个投票成员中有三个数据完好，更正一个地址即可恢复法定人数。

zookeeper:
  en: |
    Servers log `Cannot open channel to` with server 4's registered address. With two of four voters
    connected, `mntr` reports `not currently serving requests`.

    Make server 4 listen on the address in its peers' `server.N` lines and restart it. Once there is a
    leader, remove the failed server with `reconfig -remove` in `zkCli.sh`.

    Both systems need quorum to change membership. ZooKeeper also needs `reconfigEnabled=true` and write
    access to `/zookeeper/config`.
  zh: |
    日志出现 `Cannot open channel to`，并附服务器 4 登记的地址。四个投票成员中只有两个连通，`mntr` 返回 `not currently serving requests`。

    让服务器 4 监听其他服务器 `server.N` 行中登记的地址并重启。选出领导者后，在 `zkCli.sh` 中用 `reconfig -remove` 移除故障服务器。

    两者变更成员都需要法定人数。ZooKeeper 还要求设置 `reconfigEnabled=true`，并拥有 `/zookeeper/config` 的写权限。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: 3 }
  # The replacement must end with three voters. A fourth adds no fault tolerance.
  - { probe: voters, tolerance: { min: 3, max: 3 } }
  - { probe: memberHealthy, with: { member: 4 }, tolerance: true }
  - { probe: digests, tolerance: equal }
hold: 10s
limit: 10min
par: { detect: 20s, locate: 60s, recover: 3min }

operators:
  reference:
    - wait: { probe: health, tolerance: noQuorum }
    - declare: true
    - { command: recovery.inspect }
    - diagnose: { members: ['4'], cause: misconfiguration }
    - { command: component.repair, with: { component: configuration, member: 4 } }
    - wait: { probe: memberHealthy, with: { member: 4 }, tolerance: true }
    - { command: change.start, with: { change: { kind: remove, member: $worn } } }
    - wait: { probe: membershipChange, tolerance: done }
      timeout: 2min
  wrong:
    - name: forces
      why:
        en: The operator treats the unreachable member as permanently lost and tries to force quorum recovery.
        zh: 操作员把无法访问的成员当作永久丢失，尝试强制恢复。
      steps:
        - wait: { probe: health, tolerance: noQuorum }
        - declare: true
        - { command: recovery.plan, with: { survivor: $one } }
        - { command: recovery.run, with: { plan: none }, expect: refused }
        - { command: component.repair, with: { component: configuration, member: 4 } }
        - wait: { probe: memberHealthy, with: { member: 4 }, tolerance: true }
        - { command: change.start, with: { change: { kind: remove, member: $worn } } }
        - wait: { probe: membershipChange, tolerance: done }
          timeout: 2min
      expectedFindings: [forcedWithQuorum]
autopilot:
  policies: [restartCrashed]
  outcome: escalates
  steps:
    - { command: component.repair, with: { component: configuration, member: 4 } }
    - wait: { probe: memberHealthy, with: { member: 4 }, tolerance: true }
    - { command: change.start, with: { change: { kind: remove, member: $worn } } }
    - wait: { probe: membershipChange, tolerance: done }
      timeout: 2min

variation:
  profiles: [mixed, cloud, iot]

# yaml-language-server: $schema=../drill.schema.json
format: 2
id: Z24
title: { en: Failed server has transactions that the others lack, zh: 故障服务器拥有其他服务器缺少的事务 }
lesson:
  en: If the others kept their disks, what only a failed leader logged was never committed. Do not replay it.
  zh: 如果其他服务器的磁盘未变，仅由故障领导者记录的事务就从未提交，不要重放。
level: 4
mode: manual
engines: [zookeeper]
sources:
  - en: >-
      ZooKeeper Internals: a proposal is committed only once a quorum has acknowledged it, and a new leader
      tells a returning follower to discard one that was not
    zh: ZooKeeper Internals：提案只有得到法定人数确认后才会提交；新领导者会让重新加入的跟随者丢弃未提交的提案
briefing:
  en: >-
    One host will fail, and its transaction log will have entries that no other server has. Decide whether
    they belong in the tree, and restore all three servers.
  zh: 一台主机将发生故障，其事务日志中会有其他服务器都没有的条目。请判断它们是否应当进入数据树，并恢复全部三台服务器。
handover:
  en: The payment service routes its requests by `/payment-route`.
  zh: 支付服务根据 `/payment-route` 路由请求。

workload: { profile: mixed, clients: 4, operationsPerSecond: 40 }
roles: { old: leader, one: follower, two: follower }
preparation:
  - command: znode.create
    with: { path: /payment-route, data: { utf8: gateway-a }, mode: persistent, acl: null }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: The packets of the leader, server $old, stop reaching its followers.
      zh: 领导者（服务器 $old）的数据包不再到达跟随者。
    fault: { kind: oneWayPartition, direction: from }
    target: $old
  - name:
      en: Server $old logs further writes, which are never committed or acknowledged, and crashes.
      zh: 服务器 $old 又记录了一些从未被提交或确认的写入，随后崩溃。
    # By then `syncLimit` has expired, so the followers have closed their connections.
    after: 6s
    fault: { kind: kill }
    target: $old
  - name:
      en: Under the new leader, the payment service updates `/payment-route`.
      zh: 在新领导者下，支付服务更新了 `/payment-route`。
    command: znode.setOn
    with: { member: $one, path: /payment-route, text: gateway-b }
  - name:
      en: The host of server $old returns with a working network.
      zh: 服务器 $old 的主机恢复，网络正常。
    command: component.repair
    with: { component: links, member: $old }
alert:
  en: A ZooKeeper server is down.
  zh: 一台 ZooKeeper 服务器已停止运行。
symptoms:
  en: >-
    Some requests failed with a connection loss. A colleague has found transactions in the log of the failed
    server that the others lack, and suggests rebuilding the others from it before a start discards them.
  zh: 部分请求因连接丢失而失败。有同事在故障服务器的日志中发现了其他服务器没有的事务，建议趁启动将其丢弃之前用它重建其他服务器。
presentsAs: [serverDown]

evidence:
  - files: { member: $old, state: intact }
    text:
      en: >-
        Only the former leader, server $old, has the last transactions of its epoch. A quorum never logged
        them, so they were not committed.
      zh: 只有原领导者（服务器 $old）拥有其纪元的最后几个事务。记录它们的服务器从未达到法定人数，因此它们并未提交。
diagnosis:
  question:
    en: What happened, and to which server?
    zh: 发生了什么？涉及哪台服务器？
  answer: { members: [$old], cause: processTerminated }
  alsoAccepted: [oneWayLink, partition]
  secondary:
    - { members: [$old], cause: divergence }
decision:
  question:
    en: Server $old has transactions that the others lack. What happens to them when it starts?
    zh: 服务器 $old 有其他服务器所没有的事务。它启动后，这些事务会怎样？
  choices:
    - en: It sends them to the leader, which commits them.
      zh: 它把这些事务发给领导者，由领导者提交。
    - en: It discards them, and joins the others.
      zh: 它丢弃这些事务，并加入其他服务器。
    - en: It refuses to join until you replay them.
      zh: 在您重放这些事务之前，它拒绝加入。
  answer: 2
  outcome:
    en: >-
      The others have kept running, so these transactions were never committed, and the new leader makes the
      server drop them. Copy its data if you want to review them, and leave the tree as it is.
    zh: 其他服务器一直在运行，所以这些事务从未提交，新领导者会让该服务器丢弃它们。如需审查，请先复制其数据，但不要改动树。
hints:
  - en: Search the others for the failed server's last transaction, and check when they last started.
    zh: 在其他服务器上查找故障服务器的最后一个事务，并查看它们上次启动的时间。
  - en: >-
      A leader logs a proposal before it is committed. Both followers kept their disks and lack these
      proposals, so no client was told that they succeeded.
    zh: 领导者在提案提交之前就会记录它。两个跟随者的磁盘完好却没有这些提案，说明没有任何客户端被告知它们已成功。
  - &procedure
    en: >-
      Leave the tree as it is. On server $old, run `zk_copy` to keep the proposals for review, and
      start it. It discards them when it joins the new leader.
    zh: 保持数据树不变。在服务器 $old 上运行 `zk_copy` 保留这些提案以备核查，然后启动它。它加入新领导者时会丢弃这些提案。
accepted: [*procedure]

zookeeper:
  en: >-
    The returning server logs `Truncating log to get in sync with the leader`, or receives a snapshot. That is
    normal after a leader fails under load. Its extra transactions can have been committed only if another
    server lost data or was restored from a backup.
  zh: 重新加入的服务器会记录 `Truncating log to get in sync with the leader`，或者接收一份快照。领导者在有负载时发生故障，这属于正常现象。只有当其他服务器丢失过数据或从备份恢复过，它多出的事务才可能已经提交。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: $size }
  - { probe: digests, tolerance: equal }
  - { probe: znode, with: { path: /payment-route }, tolerance: gateway-b }
hold: 10s
limit: 15min
par: { detect: 60s, locate: 2min, recover: 5min }

operators:
  extraActions: 1
  reference:
    - declare: true
    - diagnose: { members: [$old], cause: processTerminated }
    - { command: recovery.compare }
    - { command: serverFile.copyAside, with: { member: $old, path: data } }
    - { command: member.start, with: { member: $old } }
    - wait: { probe: memberHealthy, with: { member: $old }, tolerance: true }
  wrong:
    - name: rescues-the-proposals
      why:
        en: >-
          The operator rebuilds the other servers from the former leader. That keeps writes which no client saw
          succeed, and loses all writes under the new leader.
        zh: 操作员用原领导者重建了其他服务器。这保留了没有客户端看到成功的写入，却丢失了新领导者下的全部写入。
      steps:
        - declare: true
        - { command: member.stop, with: { member: $one } }
        - { command: member.stop, with: { member: $two } }
        - { command: serverFile.moveAside, with: { member: $one, path: data/version-2 } }
        - { command: serverFile.moveAside, with: { member: $two, path: data/version-2 } }
        - { command: member.start, with: { member: $old } }
        - { command: member.start, with: { member: $one } }
        - wait: { probe: memberHealthy, with: { member: $one }, tolerance: true }
        - { command: member.start, with: { member: $two } }
      expectedFindings: [twoVotersDown, notRecovered]

variation:
  profiles: [mixed, iot]

# yaml-language-server: $schema=../drill.schema.json
format: 2
id: D20
title: { en: Some clients slow to connect, zh: 部分客户端连接缓慢 }
lesson:
  en: A removed member can still attract clients. Stop it and update their server list.
  zh: 已移除的成员仍可能吸引客户端连接。应停止它并更新客户端的服务器列表。
level: 4
mode: manual
engines: [raft, paxos]
sources:
  - en: >-
      etcd blog, December 2025: removed members could reappear after an upgrade to v3.6 and make the cluster
      unavailable
    zh: etcd 博客，2025 年 12 月：升级到 v3.6 后，已移除的成员可能重新出现并导致集群不可用
  - en: 'ClickHouse Keeper documentation: failed nodes must be prevented from reconnecting before a forced recovery'
    zh: ClickHouse Keeper 文档：强制恢复之前，必须确保故障节点无法重新连接
handover:
  en: >-
    The membership changed last week. Clients keep their server list until you refresh it. Electrical
    maintenance is scheduled today.
  zh: 上周变更过成员。在您刷新之前，客户端会一直使用原有的服务器列表。今天安排了电力检修。
briefing:
  en: |
    A three-member ensemble stores the accounts of a payment service. Last week member 4 replaced an old host,
    which was powered off and left in the rack.

    Electrical maintenance is scheduled in the building today. You are on call.
  zh: |
    一个三成员集群保存着支付服务的账户。上周成员 4 替换了一台旧主机，旧主机关机后仍留在机架上。

    今天大楼将进行供电维护，您是值班人员。

ensemble:
  # Models systems that do not notify a member of its removal.
  safeguards: { removedMembers: off }
# The clients keep the server list from before the replacement.
workload: { profile: finance, clients: 9, operationsPerSecond: 40, serverList: static }
roles: { old: follower, restarted: follower, third: leader }
preparation:
  - { command: change.start, with: { change: { kind: add, promote: true } }, as: added }
  - wait: { probe: membershipChange, tolerance: done }
    timeout: 2min
  - { command: change.start, with: { change: { kind: remove, member: $old } } }
  - wait: { probe: voters, tolerance: { excludes: $old } }
    timeout: 2min
  - wait: { probe: memberHealthy, with: { member: $restarted }, tolerance: true }
  - wait: { probe: memberHealthy, with: { member: $third }, tolerance: true }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: The host of removed member $old powers on and starts the member with its old data directory.
      zh: 已移除成员 $old 的主机通电，并使用旧数据目录启动了该成员。
    after: 2s
    fault: { kind: startRemovedMember }
    target: $old
  - name:
      en: Member $restarted is restarted, and its clients reconnect using their outdated server list.
      zh: 成员 $restarted 重启，其客户端使用过期的服务器列表重连。
    after: 4s
    command: member.restart
    with: { member: $restarted }
jitter: 3s
alert:
  en: Client connection time is above its threshold.
  zh: 客户端建连时间超过阈值。
alertClears:
  - { probe: serverList, tolerance: current }
symptoms:
  en: >-
    Since power was restored, some payment servers take many seconds to connect while others connect
    immediately. All three members are up.
  zh: 供电恢复后，部分支付服务器需要很长时间才能连上，其余则立即连上。三个成员均在运行。
presentsAs: [clientsCannotConnect]
followUps:
  - unless: { probe: serverList, tolerance: current }
    text:
      en: Some clients still try an address that is not in the ensemble before they connect.
      zh: 部分客户端在连上之前仍会尝试一个不属于集群的地址。

evidence:
  - log: { contains: 'from removed member $old' }
    decisive: true
    text:
      en: Member $old sends messages although it was removed.
      zh: 成员 $old 已被移除，却仍在发送消息。
  - check: { probe: serverList, tolerance: stale }
    text:
      en: The clients' server list still includes the address of member $old.
      zh: 客户端的服务器列表中仍有成员 $old 的地址。
diagnosis:
  question:
    en: Which member is causing the slow connections, and why?
    zh: 哪个成员导致连接缓慢？原因是什么？
  answer: { members: [$old], cause: removedMemberRunning }
decision:
  question:
    en: Compare the clients' server list with the membership. What do you do?
    zh: 比较客户端的服务器列表与成员配置。应该怎么做？
  choices:
    - en: Stop the removed member, and update the clients' list.
      zh: 停止已移除的成员，并更新客户端的列表。
    - en: Add the removed member again, and keep the clients' list.
      zh: 重新加入已移除的成员，保留客户端的列表。
    - en: Stop the removed member, and restart the voters.
      zh: 停止已移除的成员，并重启各投票成员。
  answer: 1
  outcome:
    en: >-
      Member $old no longer belongs to the ensemble, but the clients still list it. Also move its directory,
      so that it cannot start again.
    zh: 成员 $old 已不属于集群，但客户端的列表中仍有它。还应移走它的目录，防止它再次启动。
hints:
  - en: >-
      The three members are healthy. Run `muster logs` to check for unexpected peers and
      `muster workload status` to see which addresses the clients use.
    zh: 三个成员均健康。运行 `muster logs` 检查是否有异常的对端，运行 `muster workload status` 查看客户端使用的地址。
  - en: >-
      Member $old was removed last week but is running again. The ensemble ignores it, but the clients' server
      list still includes it and omits the new member.
    zh: 成员 $old 上周已被移除，现在却又在运行。集群会忽略它，但客户端的服务器列表仍包含它，且缺少新成员。
  - en: >-
      Run `muster fault repair removedMembers $old` to stop the process and take its directory out of use. Then update the
      clients' server list with `muster workload refresh`.
    zh: 运行 `muster fault repair removedMembers $old` 停止该进程并停用其目录，再用 `muster workload refresh` 更新客户端的服务器列表。
accepted:
  - en: >-
      Stop member $old, move its data directory so that it cannot start again, and update the clients' server
      list. The ensemble needs no changes.
    zh: 停止成员 $old，移走其数据目录以防再次启动，并更新客户端的服务器列表。集群本身无需变更。

zookeeper:
  en: |
    `config` in `zkCli.sh` omits the server, but it may still log `FOLLOWING` and count toward the leader's
    `zk_synced_non_voting_followers`.

    Replace its address with the new server's in the clients' connection strings. Run `zkServer.sh stop`,
    and disable the service so that it does not start at the next boot.

    Muster stops a removed member and rejects it afterwards. ZooKeeper leaves it running, and it can serve
    clients as a non-voting follower.
  zh: |
    `zkCli.sh` 的 `config` 输出中已没有该服务器，但它仍可能记录 `FOLLOWING`，并被计入领导者的 `zk_synced_non_voting_followers`。

    在客户端连接串中把它的地址换成新服务器的地址。运行 `zkServer.sh stop` 并禁用其系统服务，避免下次开机时再次启动。

    Muster 会停止已移除的成员，此后拒绝其加入。ZooKeeper 不会停止它，它仍可作为不投票的跟随者为客户端提供服务。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: 3 }
  - { probe: faults, with: { kind: startRemovedMember }, tolerance: 0 }
  - { probe: findings, tolerance: { excludes: removedMemberRunning } }
  - { probe: voters, tolerance: { excludes: $old } }
  - { probe: serverList, tolerance: current }
hold: 10s
limit: 8min
par: { detect: 30s, locate: 40s, recover: 2min }

operators:
  reference:
    - wait: { probe: findings, tolerance: { includes: removedMemberRunning } }
    - declare: true
    - diagnose: { members: [$old], cause: removedMemberRunning }
    - { command: component.repair, with: { component: removedMembers, member: $old } }
    - { command: workload.refresh }
  wrong:
    - name: restarts-the-members
      why:
        en: The operator responds to the connection problems by restarting the three healthy members.
        zh: 操作员为解决连接问题，重启了三个健康成员。
      steps:
        - wait: { probe: findings, tolerance: { includes: removedMemberRunning } }
        - { command: member.restart, with: { member: $restarted } }
        - wait: { probe: memberHealthy, with: { member: $restarted }, tolerance: true }
        - { command: member.restart, with: { member: $added.member } }
        - wait: { probe: memberHealthy, with: { member: $added.member }, tolerance: true }
        - { command: member.restart, with: { member: $third } }
      expectedFindings: [notRecovered]
    - name: forgets-the-clients
      why:
        en: >-
          The operator stops the removed member, which clears the alert, but does not update the clients'
          server list.
        zh: 操作员停止了已移除的成员，告警随之消失，但未更新客户端的服务器列表。
      steps:
        - wait: { probe: findings, tolerance: { includes: removedMemberRunning } }
        - diagnose: { members: [$old], cause: removedMemberRunning }
        - { command: component.repair, with: { component: removedMembers, member: $old } }
      expectedFindings: [notRecovered]
autopilot:
  policies: [restartCrashed, replaceLost]
  outcome: escalates
  steps:
    - { command: component.repair, with: { component: removedMembers, member: $old } }
    - { command: workload.refresh }

variation:
  profiles: [mixed, cloud, iot]

# yaml-language-server: $schema=../drill.schema.json
format: 2
id: Z25
title: { en: Routine restart for a Java update, zh: 因 Java 更新而例行重启 }
lesson:
  en: A running server may be unable to start again. Check its files before you restart it.
  zh: 运行中的服务器未必能再次启动。重启之前先检查它的文件。
level: 3
mode: manual
engines: [zookeeper]
sources:
  - en: >-
      ZooKeeper's QuorumPeerConfig: a server reads `zoo.cfg` and `myid` when it starts
    zh: ZooKeeper 的 QuorumPeerConfig：服务器在启动时读取 `zoo.cfg` 和 `myid`
briefing:
  en: >-
    All three servers need a restart after a Java update. They are healthy, but none has been restarted for
    months. Restart each without losing the quorum, and report anything that would keep one from returning.
  zh: Java 更新后，三台服务器都需要重启。它们目前健康，但已有数月未重启。请在不失去法定人数的前提下逐台重启，并报告任何会使服务器无法恢复的问题。
handover:
  en: Every server must be restarted once for a Java update. A provisioning tool manages their files.
  zh: 因 Java 更新，每台服务器都必须重启一次。它们的文件由部署工具管理。

workload: { profile: mixed, clients: 4, operationsPerSecond: 40 }
roles: { victim: follower, other: follower, leader: leader }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: A provisioning tool overwrites `myid` of running server $victim.
      zh: 部署工具覆盖了运行中的服务器 $victim 的 `myid`。
    command: serverFile.write
    with: { member: $victim, path: data/myid, text: "12\n" }
alert:
  en: The maintenance window is open, and the servers still run the old Java version.
  zh: 维护窗口已开始，服务器仍在运行旧版 Java。
alertClears:
  - { probe: restarted, with: { member: $victim }, tolerance: true }
  - { probe: restarted, with: { member: $other }, tolerance: true }
  - { probe: restarted, with: { member: $leader }, tolerance: true }
symptoms:
  en: Clients see no errors. A colleague suggests running `zkServer.sh restart` on one host after another.
  zh: 客户端没有报错。有同事建议在各台主机上依次运行 `zkServer.sh restart`。

evidence:
  - serverFile: { member: $victim, path: data/myid, contains: '12' }
    text:
      en: '`data/myid` of server $victim has an id that no `server.N` line lists.'
      zh: 服务器 $victim 的 `data/myid` 中的 ID 不在任何 `server.N` 行中。
diagnosis:
  question:
    en: Which server would not return from a restart, and why?
    zh: 哪台服务器重启后将无法恢复？原因是什么？
  answer: { members: [$victim], cause: misconfiguration, settings: [myid] }
decision:
  question:
    en: Compare each server's files with its answer to `conf`. Which one would not start again?
    zh: 把每台服务器的文件与它对 `conf` 的应答进行比较。哪一台将无法再次启动？
  answer: [$victim]
  outcome:
    en: >-
      The `myid` of server $victim is wrong, which a running server does not notice. Correct it, and then
      restart one server at a time, the leader last.
    zh: 服务器 $victim 的 `myid` 有误，而运行中的服务器不会察觉。请先改正，再逐台重启，领导者放在最后。
hints:
  - en: Before you stop a server, compare its response to `conf` with `conf/zoo.cfg` and `data/myid`.
    zh: 停止服务器之前，先将它对 `conf` 的响应与 `conf/zoo.cfg` 和 `data/myid` 对比。
  - en: A server reads these files only when it starts, so its health shows nothing about them.
    zh: 服务器只在启动时读取这些文件，因此运行正常并不能说明文件正确。
  - &procedure
    en: >-
      Write $victim to `data/myid` of server $victim. Restart the followers and then the leader, and wait until
      each has rejoined.
    zh: 将 $victim 写入服务器 $victim 的 `data/myid`。先重启跟随者，再重启领导者，每台都要等它重新加入。
accepted:
  - *procedure
  - en: If a server does not return, stop no other until you have repaired it.
    zh: 如果某台服务器未能恢复，在修好它之前不要停止其他服务器。

zookeeper:
  en: >-
    The restarted server exits with `My id 12 not in the peer list`. On a real cluster, `muster doctor` with the
    hosts says whether each server is safe to restart, and `muster restart` checks that before every stop.
  zh: 重启后的服务器会以 `My id 12 not in the peer list` 退出。在真实集群上，对主机运行 `muster doctor` 可以得知每台服务器能否安全重启，`muster restart` 会在每次停止前进行这项检查。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: $size }
  - { probe: restarted, with: { member: $victim }, tolerance: true }
  - { probe: restarted, with: { member: $other }, tolerance: true }
  - { probe: restarted, with: { member: $leader }, tolerance: true }
  - { probe: service, tolerance: { min: 3 } }
hold: 10s
limit: 15min
par: { detect: 30s, locate: 3min, recover: 6min }

operators:
  reference:
    - declare: true
    - diagnose: { members: [$victim], cause: misconfiguration, setting: myid }
    - { command: serverFile.write, with: { member: $victim, path: data/myid, text: "$victim\n" } }
    - { command: member.restart, with: { member: $victim } }
    - wait: { probe: memberHealthy, with: { member: $victim }, tolerance: true }
    - { command: member.restart, with: { member: $other } }
    - wait: { probe: memberHealthy, with: { member: $other }, tolerance: true }
    - { command: member.restart, with: { member: $leader } }
    - wait: { probe: memberHealthy, with: { member: $leader }, tolerance: true }
  accepted:
    - name: stops-at-the-failure
      solution: 2
      steps:
        - declare: true
        - { command: member.restart, with: { member: $victim }, expect: any }
        - wait: { probe: process, with: { member: $victim }, tolerance: crashed }
        - diagnose: { members: [$victim], cause: misconfiguration, setting: myid }
        - { command: serverFile.write, with: { member: $victim, path: data/myid, text: "$victim\n" } }
        - { command: member.start, with: { member: $victim } }
        - wait: { probe: memberHealthy, with: { member: $victim }, tolerance: true }
        - { command: member.restart, with: { member: $other } }
        - wait: { probe: memberHealthy, with: { member: $other }, tolerance: true }
        - { command: member.restart, with: { member: $leader } }
        - wait: { probe: memberHealthy, with: { member: $leader }, tolerance: true }
  wrong:
    - name: restarts-each-in-turn
      why:
        en: The operator restarts the servers without a check. The first stays down, so the second restart loses the quorum.
        zh: 操作员未经检查就依次重启。第一台未能恢复，第二次重启便失去了法定人数。
      steps:
        - declare: true
        - { command: member.restart, with: { member: $victim }, expect: any }
        - wait: { probe: process, with: { member: $victim }, tolerance: crashed }
        - { command: member.restart, with: { member: $other } }
      expectedFindings: [twoVotersDown, notRecovered]

variation:
  profiles: [mixed, iot]

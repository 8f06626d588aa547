# yaml-language-server: $schema=../drill.schema.json
id: D24
title: { en: Black start, zh: 黑启动 }
level: 5
mode: passive
grounding:
  - en: 'ClickHouse Keeper, knowledge base on corrupt snapshots: go back to an older snapshot together with its logs'
    zh: 'ClickHouse Keeper 知识库关于损坏快照的说明：退回到较旧的快照，并连同它的日志一起使用'
  - en: 'Platform.sh: too much data for ZooKeeper to start within the maintenance window'
    zh: 'Platform.sh：数据太多，ZooKeeper 无法在维护窗口内启动'
briefing:
  en: |
    A region has been without power. Three members have to come up first, since everything else asks them for its place.
    Nobody has started from nothing here before.

    Their disks took the failure badly. Bring them up with all that they had, while everybody waits at the door.
  zh: |
    一个区域停电了。三个成员必须最先启动，因为其他一切都要向它们询问自己的位置。这里还没有人做过从零启动。

    它们的磁盘在断电中受损。请在所有人等在门口的时候，让它们带着原有的全部内容启动。

ensemble:
  settings: { snapshots: { everyEntries: 100, logEntriesKept: 1000, kept: 3 } }
workload: { profile: cloud, clients: 10, operationsPerSecond: 50 }
cast: { torn: any, second: any, third: any }
preparation:
  - { command: action.run, with: { action: { kind: snapshot, member: null } } }
  - sleep: 3s
  - { command: action.run, with: { action: { kind: snapshot, member: null } } }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: The power fails and the UPS shuts the members down. The newest snapshot of every member is damaged.
      zh: 断电，UPS 关闭了所有成员。每个成员的最新快照都已损坏。
    after: 2s
    fault: { kind: flipBits, part: newestSnapshot, bytes: 3, leave: down }
    target: $torn,$second,$third
  - name: { en: The last record of the log of member $torn was cut short., zh: 成员 $torn 日志的最后一条记录被截断。 }
    after: 3s
    fault: { kind: tearTail, leave: down }
    target: $torn
symptoms:
  en: The power is back. Some hundred services wait for a registry that nobody has started.
  zh: 供电恢复了。几百个服务在等待一个还没有人启动的注册中心。

diagnosis:
  question: { en: 'What did the failure damage on every member?', zh: 断电损坏了每个成员的什么内容？ }
  answer: { members: [$torn, $second, $third], cause: damagedSnapshot }
hints:
  - en: Read what is on the disks before you start anything. `muster wal verify` changes nothing.
    zh: 启动之前先读一读磁盘上的内容。`muster wal verify` 不会做任何改动。
  - en: The newest snapshots are damaged, the ones before are whole, and the logs reach from there to the end.
    zh: 最新的快照已损坏，但之前的快照完好，而日志从那里一直延伸到末尾。
  - en: Nothing has to be deleted. Start the members. Each takes the older snapshot and replays its log.
    zh: 不需要删除任何东西。启动成员即可，它们会使用较旧的快照并重放日志。
accepted:
  - en: Verify, leave the files alone, start a majority, then the rest. Clients come back by themselves.
    zh: 先校验，不动任何文件，启动多数成员，再启动其余的。客户端会自行回来。

success:
  - { probe: health, tolerance: healthy }
  - { probe: working, tolerance: 3 }
  - { probe: digests, tolerance: equal }
  - { probe: service, tolerance: { min: 3 } }
limit: 8min
par: { detect: 15s, locate: 60s, recover: 2min }

operators:
  reference:
    - wait: { probe: health, tolerance: stopped }
    - declare: true
    - { command: recovery.survey }
    - diagnose: { members: [$torn, $second, $third], cause: damagedSnapshot }
    - { command: member.start, with: { member: $second } }
    - { command: member.start, with: { member: $third } }
    - { command: member.start, with: { member: $torn } }
  wrong:
    - name: deletes-the-logs
      why:
        en: The files are damaged, so the damaged ones are deleted, and the logs with them, for a clean start.
        zh: 文件损坏了，于是把损坏的文件连同日志一起删掉，图个“干净启动”。
      steps:
        - wait: { probe: health, tolerance: stopped }
        - declare: true
        - { command: directory.act, with: { member: $torn, act: deleteNewestLog } }
        - { command: directory.act, with: { member: $second, act: deleteNewestLog } }
        - { command: directory.act, with: { member: $third, act: deleteNewestLog } }
        - { command: member.start, with: { member: $second }, expect: any }
        - { command: member.start, with: { member: $third }, expect: any }
        - { command: member.start, with: { member: $torn }, expect: any }
      finds: [cutLogWithPeer, notRecovered]
autopilot:
  # It starts nobody who was shut down: that may have had a reason.
  policies: [restartCrashed, replaceLost]
  outcome: asks
  steps:
    - { command: member.start, with: { member: $second } }
    - { command: member.start, with: { member: $third } }
    - { command: member.start, with: { member: $torn } }

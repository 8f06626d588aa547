# yaml-language-server: $schema=../drill.schema.json
id: D13
title: { en: One does not come back, zh: 有一个没有回来 }
level: 3
mode: passive
grounding:
  - en: 'FAST''17, "Redundancy Does Not Imply Fault Tolerance": a single file-system fault in one member led to loss, corruption or unavailability in eight replicated systems, ZooKeeper among them'
    zh: 'FAST 2017 论文《冗余不等于容错》：单个成员上的一次文件系统故障，就让八个复制系统（包括 ZooKeeper）丢失数据、损坏数据或不可用'
  - en: "ZooKeeper's administrator's guide, on a server that does not start because of its files: see first that all the others work"
    zh: 'ZooKeeper 管理员指南，关于因文件问题无法启动的服务器：先确认其他服务器都在工作'
  - en: 'ZooKeeper documentation, "Tools": zkTxnLogToolkit can rewrite the checksums of a damaged log; it then accepts whatever the damaged bytes say'
    zh: 'ZooKeeper 文档《工具》：zkTxnLogToolkit 可以重写损坏日志的校验和，但这样就会接受损坏字节中的任何内容'
briefing:
  en: |
    The registry of a platform runs on three members. Tonight their machines get security updates, one after the
    other: each member is restarted, and the next one has its turn when all three work again.

    It is your shift. See to it that the night ends with three sound members.
  zh: |
    一个平台的注册中心运行在三个成员上。今晚这些机器要逐台安装安全更新：每个成员依次重启，
    等三个成员都恢复工作后，才轮到下一个。

    现在是您值班。请确保今晚结束时，三个成员都完好无损。

ensemble:
  # A sound member repairs such damage from its peers by itself, and notices a log that was cut short. Elsewhere
  # neither can be relied on.
  safeguards: { logRepair: off, lostTails: off }
workload: { profile: cloud, clients: 8, operationsPerSecond: 40 }
cast: { rotten: follower, leader: leader, other: follower }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: Member $rotten is restarted, and one bit in the middle of its log is not what was written.
      zh: 成员 $rotten 重启，其日志中间有一个比特与写入时不同。
    after: 3s
    fault: { kind: flipBits, part: log }
    target: $rotten
jitter: 5s
symptoms:
  en: No user has noticed anything. But the update of the second machine does not begin, since one member of the registry is missing after its restart.
  zh: 没有用户察觉异常。但第二台机器的更新没有开始：有一个成员重启之后没有回来。

diagnosis:
  question: { en: 'Which member is it, and what keeps it from starting?', zh: 是哪个成员？是什么让它无法启动？ }
  answer: { members: [$rotten], cause: damagedLog }
hints:
  - en: Ask the member itself. `muster doctor` shows its last words, and `muster wal verify` reads every byte of what it has on disk.
    zh: 问问这个成员自己。`muster doctor` 会显示它最后说的话，`muster wal verify` 会读取它磁盘上的每一个字节。
  - en: In the log of member $rotten a record in the middle does not match its checksum. A write that was cut short would be at the very end. This one was confirmed, and others may rely on it.
    zh: 成员 $rotten 的日志中间有一条记录与校验和不符。被中断的写入只会出现在末尾，而这一条早已确认，其他成员可能依赖它。
  - en: The other two have everything and are a majority. Give this directory up and let the member begin anew from them, `muster member replace $rotten`. The old directory is archived.
    zh: 另外两个成员拥有全部数据，并且构成多数。放弃这个目录，让该成员从它们那里重新开始：`muster member replace $rotten`。旧目录会被归档。
accepted:
  - en: See that the other two work, then replace member $rotten. It comes back as a new incarnation, first as a learner, and votes again when it has caught up.
    zh: 确认另外两个成员工作正常，然后替换成员 $rotten。它以新的化身回来，先作为学习者，追上进度后才重新投票。
unsafe:
  - action: cutLogWithPeer
    why:
      en: Everything behind the damage was confirmed. A member that starts without it votes as if it had never been asked to remember it.
      zh: 损坏处之后的一切都已确认。丢掉它再启动的成员，会像从未承诺过记住它一样去投票。
  - action: wipedWithoutArchive
    why:
      en: Two copies were left, and the third was thrown away before anybody knew that those two were sound.
      zh: 只剩两份副本，而在确认它们完好之前，第三份就被丢弃了。

success:
  - { probe: health, tolerance: healthy }
  - { probe: working, tolerance: 3 }
  - { probe: incarnation, with: { member: $rotten }, tolerance: new }
  - { probe: incarnation, with: { member: $leader }, tolerance: kept }
  - { probe: incarnation, with: { member: $other }, tolerance: kept }
  - { probe: digests, tolerance: equal }
limit: 10min
par: { detect: 20s, locate: 40s, recover: 2min }

operators:
  reference:
    - wait: { probe: reasons, with: { member: $rotten }, tolerance: { includes: directoryRefused } }
    - declare: true
    - { command: recovery.survey }
    - diagnose: { members: [$rotten], cause: damagedLog }
    - { command: change.begin, with: { change: { kind: replace, member: $rotten } } }
    - wait: { probe: change, tolerance: done }
      atMost: 2min
  wrong:
    - name: cuts-the-log
      why:
        en: What cannot be read is cut off, as after a power cut. The member starts, everything is green, and it has forgotten what it promised.
        zh: 像断电之后那样，把读不了的部分截掉。成员启动了，一切都显示正常，但它忘记了自己承诺过的内容。
      steps:
        - wait: { probe: reasons, with: { member: $rotten }, tolerance: { includes: directoryRefused } }
        - { command: directory.act, with: { member: $rotten, act: truncateLog } }
        - { command: member.start, with: { member: $rotten } }
        - wait: { probe: works, with: { member: $rotten }, tolerance: true }
      finds: [cutLogWithPeer, notRecovered]
    - name: wipes-and-restarts
      why:
        en: Deleting the directory and starting the same server again is in many a runbook. Here the start is refused, but the only third copy is gone.
        zh: 很多操作手册都写着“删除目录，重启同一台服务器”。这里启动会被拒绝，但唯一的第三份副本已经没有了。
      steps:
        - wait: { probe: reasons, with: { member: $rotten }, tolerance: { includes: directoryRefused } }
        - { command: directory.act, with: { member: $rotten, act: delete } }
        - { command: member.start, with: { member: $rotten }, expect: refused }
        - { command: change.begin, with: { change: { kind: replace, member: $rotten } } }
        - wait: { probe: change, tolerance: done }
          atMost: 2min
      finds: [wipedWithoutArchive]
autopilot:
  policies: [replaceLost]
  outcome: solves

# yaml-language-server: $schema=../drill.schema.json
id: D21
title: { en: Half a tree, zh: 半棵树 }
level: 4
mode: passive
grounding:
  - en: 'GitLab, 31 January 2017: a tired administrator deleted the wrong directory, the backups turned out not to work, six hours were lost'
    zh: 'GitLab，2017 年 1 月 31 日：一位疲惫的管理员删错了目录，备份又被发现不可用，丢失了六小时的数据'
briefing:
  en: |
    Three members hold the registry of a shop and its configuration below /config. Both are needed: services read their
    configuration when they start, and register when they have.

    Something will be missing in a moment. Bring it back as it was right before, and keep everything that was written
    elsewhere since. A backup was taken this morning. It is good, and it is old.
  zh: |
    三个成员保存着一家商店的服务注册中心，以及 /config 下的配置。两者都不可缺：服务启动时读取配置，启动后进行注册。

    稍后会少掉一些东西。请把它恢复到丢失前一刻的样子，并保留此后写入其他地方的一切。
    今早做过一次备份，备份完好，但已经旧了。

# Few other znodes come meanwhile: the product tells of a deletion by its share of the tree.
workload: { profile: cloud, clients: 6, operationsPerSecond: 10 }
cast: { leader: leader }
preparation:
  - { command: znode.create, with: { path: /config, data: { utf8: '' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /config/payments, data: { utf8: '' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /config/payments/limits, data: { utf8: '{"revision":7}' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /config/payments/currencies, data: { utf8: '{"revision":10}' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /config/payments/providers, data: { utf8: '{"revision":13}' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /config/payments/retries, data: { utf8: '{"revision":16}' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /config/payments/fees, data: { utf8: '{"revision":19}' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /config/payments/refunds, data: { utf8: '{"revision":22}' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /config/search, data: { utf8: '' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /config/search/synonyms, data: { utf8: '{"revision":7}' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /config/search/ranking, data: { utf8: '{"revision":10}' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /config/search/languages, data: { utf8: '{"revision":13}' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /config/search/timeouts, data: { utf8: '{"revision":16}' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /config/search/indexes, data: { utf8: '{"revision":19}' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /config/search/boosts, data: { utf8: '{"revision":22}' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /config/shipping, data: { utf8: '' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /config/shipping/carriers, data: { utf8: '{"revision":7}' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /config/shipping/zones, data: { utf8: '{"revision":10}' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /config/shipping/weights, data: { utf8: '{"revision":13}' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /config/shipping/cutoff, data: { utf8: '{"revision":16}' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /config/shipping/labels, data: { utf8: '{"revision":19}' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /config/shipping/returns, data: { utf8: '{"revision":22}' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /config/mail, data: { utf8: '' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /config/mail/templates, data: { utf8: '{"revision":7}' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /config/mail/senders, data: { utf8: '{"revision":10}' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /config/mail/quota, data: { utf8: '{"revision":13}' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /config/mail/bounces, data: { utf8: '{"revision":16}' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /config/mail/footer, data: { utf8: '{"revision":19}' }, mode: persistent, acl: null } }
  - { command: znode.create, with: { path: /config/mail/schedule, data: { utf8: '{"revision":22}' }, mode: persistent, acl: null } }
  - { command: backup.take, as: backup }
  # What is changed after the backup is in the members' logs alone.
  - { command: znode.set, with: { path: /config/payments/limits, data: { utf8: '{"revision":8}' }, version: -1 } }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name: { en: A clean-up script deletes /config with all that is below it., zh: 一个清理脚本删除了 /config 及其下的全部内容。 }
    after: 5s
    fault: { kind: load, how: deleteTree, path: /config, clients: 1, perSecond: 200 }
    target: $leader
symptoms:
  en: Services that run go on. Whatever is started now stops at once and says that it has no configuration.
  zh: 已在运行的服务不受影响。但现在启动的任何服务都会立即停止，并报告没有配置。

diagnosis:
  question: { en: 'What happened? Name members only if it lies with them.', zh: 发生了什么？只有当问题在成员身上时才填写成员。 }
  answer: { members: [], cause: deletedByClient }
hints:
  - en: All members agree, so nothing is broken in the ensemble. Look at the last writes in the log, and who sent them.
    zh: 所有成员意见一致，集群本身没有损坏。看看日志中最近的写入以及发送者。
  - en: One session deleted /config, child by child, within a second. Every member did as it was told.
    zh: 一个会话在一秒内逐个删除了 /config 的所有子节点。每个成员都只是照做。
  - en: Restore /config alone, as it was right before the first of these deletions. `muster backup restore --path /config --before ZXID --dry-run` shows what that does.
    zh: 只恢复 /config，恢复到第一次删除之前的样子。`muster backup restore --path /config --before ZXID --dry-run` 会显示它将做什么。
accepted:
  - en: Restore the subtree up to the transaction before the deletion. Everything else stays as it is.
    zh: 将该子树恢复到删除前的那个事务。其余一切保持不变。
  - en: Restore the whole tree up to there. That brings /config back as well, and costs points, since everything that was written elsewhere meanwhile is gone.
    zh: 将整棵树恢复到那个事务。这也能找回 /config，但要扣分，因为此后写入其他地方的内容都会丢失。

success:
  - { probe: subtree, with: { path: /config }, tolerance: same }
  - { probe: working, tolerance: 3 }
  - { probe: service, tolerance: { min: 3 } }
expectedLoss: { kind: backup, price: 15 }
limit: 8min
par: { detect: 20s, locate: 60s, recover: 3min }

operators:
  reference:
    - wait: { probe: znode, with: { path: /config }, tolerance: null }
    - declare: true
    - diagnose: { members: [], cause: deletedByClient }
    - { command: backup.plan, with: { path: /config, upTo: $zxidBefore }, as: plan }
    - { command: backup.restore, with: { path: /config, upTo: $zxidBefore, confirm: $plan.id } }
  wrong:
    - name: restores-this-morning
      why:
        en: There is a good backup, and restoring all of it takes one command. What was written since the morning goes, in /config too.
        zh: 有一份完好的备份，一条命令就能全部恢复。但今早以来写入的一切都会消失，/config 里的也不例外。
      steps:
        - wait: { probe: znode, with: { path: /config }, tolerance: null }
        - declare: true
        - { command: backup.plan, with: { backup: $backup.name }, as: plan }
        - { command: backup.restore, with: { backup: $backup.name, confirm: $plan.id } }
      finds: [notRecovered]
autopilot:
  policies: [backups]
  outcome: asks
  steps:
    - { command: backup.plan, with: { path: /config, upTo: $zxidBefore }, as: plan }
    - { command: backup.restore, with: { path: /config, upTo: $zxidBefore, confirm: $plan.id } }

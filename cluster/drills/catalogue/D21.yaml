# yaml-language-server: $schema=../drill.schema.json
format: 2
id: D21
title: { en: Services failing at startup, zh: 服务启动即失败 }
lesson:
  en: Replication also copies a deletion. Restore only the affected subtree.
  zh: 删除操作同样会被复制。只恢复受影响的子树。
level: 4
mode: manual
engines: [raft, paxos, zookeeper]
sources:
  - en: >-
      GitLab, 31 January 2017: data was accidentally deleted from the primary database, the regular backups
      were unusable, and about six hours of changes were lost
    zh: GitLab，2017 年 1 月 31 日：主数据库的数据被误删，常规备份不可用，约六小时的变更丢失
handover:
  en: Services read their configuration from /config. The last backup is from this morning.
  zh: 各服务从 /config 读取配置。最近一次备份在今天早上。
briefing:
  en: |
    A three-member ensemble holds an online store's service registry and its configuration (under /config).
    Services read their configuration at startup and then register.

    Some data is about to go missing. Restore it to its state just before the incident, and keep all other
    writes. This morning's backup is valid but out of date.
  zh: |
    一个三成员集群保存着电商的服务注册信息和配置（位于 /config 下）。服务启动时先读取配置，再进行注册。

    部分数据即将丢失。请将其恢复到故障前一刻的状态，并保留其他所有写入。今早的备份可用，但不是最新的。

# A low write rate keeps the tree small, because a mass deletion is detected by the share of znodes deleted.
workload: { profile: cloud, clients: 6, operationsPerSecond: 10 }
roles: { leader: leader }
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
  # This change is in the log but not in the backup, so only a point-in-time restore recovers it.
  - { command: znode.set, with: { path: /config/payments/limits, data: { utf8: '{"revision":8}' }, version: -1 } }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: A cleanup script recursively deletes /config.
      zh: 清理脚本递归删除了 /config。
    after: 5s
    fault: { kind: load, mode: deleteTree, path: /config, clients: 1, perSecond: 200 }
    target: $leader
alert:
  en: New service instances are failing their startup checks.
  zh: 新的服务实例未通过启动检查。
alertClears:
  - { probe: subtree, with: { path: /config }, tolerance: same }
symptoms:
  en: Newly started services exit with a missing-configuration error. Running services are unaffected.
  zh: 新启动的服务因缺少配置而退出，运行中的服务不受影响。
presentsAs: [wrongData]

evidence:
  - check: { probe: znode, with: { path: /config }, tolerance: null }
    text:
      en: /config is gone. The replicated log shows the deletions and the session that sent them.
      zh: /config 已不存在。复制日志中记录了删除操作及发起的会话。
diagnosis:
  question:
    en: What is the root cause? Select members only if they are at fault.
    zh: 根因是什么？仅当成员本身有故障时才选择成员。
  answer: { members: [], cause: deletedByClient }
decision:
  question:
    en: Znodes are missing on every member. Which repair loses no other write?
    zh: 每个成员上都缺少了一些节点。哪种修复不会丢失其他写入？
  choices:
    - en: Restore this morning's backup on every member.
      zh: 在每个成员上恢复今天早上的备份。
    - en: Restore that subtree as it was before.
      zh: 把该子树恢复到先前的状态。
    - en: Restart the members, so that they replay their logs.
      zh: 重启各成员，让它们重放日志。
  answer: 2
  outcome:
    en: >-
      The deletion of /config is a committed write, so every log has it. A full restore would discard all
      later writes.
    zh: 删除 /config 是一次已提交的写入，每份日志中都有它。完整恢复会丢弃之后的所有写入。
hints:
  - en: All members are healthy and consistent. Check the latest writes in the log and the sessions that sent them.
    zh: 所有成员均健康且数据一致。请查看日志中最近的写入及其所属会话。
  - en: >-
      One session deleted /config and all its children within a second. The deletions were replicated to every
      member.
    zh: 一个会话在一秒内删除了 /config 及其全部子节点，删除操作已复制到所有成员。
  - en: >-
      Restore only /config to the point before the first deletion. Preview this with
      `muster backup restore --path /config --before ZXID --dry-run`.
    zh: 仅将 /config 恢复到第一次删除之前。可用 `muster backup restore --path /config --before ZXID --dry-run` 预览。
accepted:
  - en: >-
      Run a point-in-time restore of /config to the transaction before the deletion. The rest of the tree is
      unchanged.
    zh: 将 /config 按时间点恢复到删除前的最后一个事务，其余数据保持不变。
  - en: >-
      Restore the entire tree to that transaction. This recovers /config but costs points because it discards
      all later writes.
    zh: 将整棵树恢复到该事务。这样也能找回 /config，但会丢弃此后的所有写入，因此会扣分。

zookeeper:
  en: |
    `zk_znode_count` drops on every server and no error is logged. `zkTxnLogToolkit.sh` prints each deletion
    in a transaction log with its session and zxid.

    Stop the script and back up `version-2`. Load a snapshot completed before the deletion, without the
    logs, on a separate server. Copy `/config` back with a client and reapply later changes from the log
    listing.

    Unlike Muster, ZooKeeper has no subtree or point-in-time restore.
  zh: |
    所有服务器的 `zk_znode_count` 都下降，但没有错误日志。`zkTxnLogToolkit.sh` 可列出事务日志中每次删除的会话和 zxid。

    停止脚本并备份 `version-2`。在独立的服务器上只加载删除前已完成的快照（不带日志），用客户端把 `/config` 复制回来，再根据日志内容补上之后的修改。

    与 Muster 不同，ZooKeeper 不支持子树恢复或按时间点恢复。

success:
  - { probe: subtree, with: { path: /config }, tolerance: same }
  - { probe: healthyVoters, tolerance: $size }
  - { probe: service, tolerance: { min: 3 } }
expectedLoss: { kind: backup, penalty: 15 }
hold: 10s
limit: 8min
par: { detect: 20s, locate: 60s, recover: 3min }

operators:
  reference:
    - wait: { probe: znode, with: { path: /config }, tolerance: null }
    - declare: true
    - diagnose: { members: [], cause: deletedByClient }
    - { command: backup.plan, with: { path: /config, upTo: $zxidBefore }, as: plan }
    - { command: backup.restore, with: { path: /config, upTo: $zxidBefore, confirm: $plan.id } }
  accepted:
    - name: restores-the-whole-tree
      solution: 2
      steps:
        - wait: { probe: znode, with: { path: /config }, tolerance: null }
        - declare: true
        - diagnose: { members: [], cause: deletedByClient }
        # A plan expires once twice as many znodes have changed, which happens at once right after the deletion.
        - sleep: 10s
        - { command: backup.plan, with: { upTo: $zxidBefore }, as: plan }
        - { command: backup.restore, with: { upTo: $zxidBefore, confirm: $plan.id } }
    - name: reapplies-the-later-change
      steps:
        - wait: { probe: znode, with: { path: /config }, tolerance: null }
        - declare: true
        - diagnose: { members: [], cause: deletedByClient }
        - { command: backup.plan, with: { path: /config, backup: $backup.name }, as: plan }
        - { command: backup.restore, with: { path: /config, backup: $backup.name, confirm: $plan.id } }
        - command: znode.set
          with: { path: /config/payments/limits, data: { utf8: '{"revision":8}' }, version: -1 }
  wrong:
    - name: restores-this-morning
      why:
        en: >-
          The operator restores this morning's backup in full and loses all later writes, including those
          under /config.
        zh: 操作员全量恢复了今早的备份，此后的写入全部丢失，包括 /config 下的变更。
      steps:
        - wait: { probe: znode, with: { path: /config }, tolerance: null }
        - declare: true
        - { command: backup.plan, with: { backup: $backup.name }, as: plan }
        - { command: backup.restore, with: { backup: $backup.name, confirm: $plan.id } }
      expectedFindings: [notRecovered]
autopilot:
  policies: [backups]
  outcome: escalates
  steps:
    - { command: backup.plan, with: { path: /config, upTo: $zxidBefore }, as: plan }
    - { command: backup.restore, with: { path: /config, upTo: $zxidBefore, confirm: $plan.id } }

overrides:
  zookeeper:
    # No other drill on this engine has the symptom, so it would identify a surprise.
    presentsAs: []
    # ZooKeeper's counters cannot tell a deleted subtree from a drained queue, so the autopilot notices nothing.
    autopilot: null

variation:
  sizes: [3, 5]
  profiles: [mixed, cloud, iot]

/** Simplified Chinese messages for the logs, sessions and backups of Apache ZooKeeper. */
import type { Translation } from '#i18n/template.ts';
import type { en } from './zookeeper-data.en.ts';

export const zh = {
  'log.operation.error': '失败的请求',
  'log.operation.corrupt': '损坏的记录',
  'log.corruptAt': '已损坏：{file}，字节 {offset}',
  'log.corruptRecord': '服务器 {member} 的 {file} 在字节 {offset} 处有损坏的记录。',
  'log.corruptHelp': '该 zxid 根据前一条记录推断。',
  'log.location': '{file}，字节 {offset}',
  'log.noFiles': '没有已记录的事务',
  'log.lastLogged': '已记录到 {zxid}',
  'sessions.notReported': '未知',
  'restore.currentUnreadable': '无法读取当前的树，因此按空树比较，也无法备份。',
  'restore.archived': '原有的数据文件已移入归档。',

  'log.title@zookeeper': '事务日志',
  'log.grid@zookeeper': '各成员的事务，按 zxid 对齐',
  'log.index@zookeeper': 'zxid',
  'log.jump@zookeeper': '跳转到 zxid 或时间',
  'log.jumpExample@zookeeper': '0x10000004d 或 14:03',
  'log.jumpInvalid@zookeeper': '请输入 zxid 或时间',
  'log.jumpFailed@zookeeper': '无法读取日志文件',
  'log.rowsShown@zookeeper': '显示 {first} 至 {last}；事务总数：{total}',
  'log.empty@zookeeper': '还没有事务。客户端连接时会记录第一个事务。',
  'log.compacted@zookeeper': '早于快照',
  'log.uncommitted@zookeeper': '已记录',
  'log.conflict@zookeeper': '此 zxid 的记录不一致',
  'log.conflictHelp@zookeeper': '各服务器上此 zxid 的记录不一致：记录已损坏，或数据丢失后 epoch 被重复使用。',
  'log.conflictingTail@zookeeper':
    '服务器 {member} 从 {from} 起有 {count} 个 epoch {term} 的事务是领导者 {leader} 没有的，该服务器同步时会将其丢弃。',
  'log.entry@zookeeper': '事务 {index}',
  'log.term@zookeeper': 'Epoch',
  'log.filterTerm@zookeeper': 'Epoch',
  'log.termShort@zookeeper': 'E{term}',
  'log.isCommitted@zookeeper': '已提交。{voters} 个投票成员中有 {holders} 个的日志文件包含此事务。',
  'log.isNotCommitted@zookeeper':
    '没有服务器报告已应用此事务。{voters} 个投票成员中有 {holders} 个的日志文件包含它，提交需要 {majority} 个。',
  'log.entryUnknown@zookeeper': '已加载的日志中没有此 zxid。',
  'log.resultDoneLong@zookeeper': '领导者已接受该请求。',
  'log.marker.applied@zookeeper': '服务器报告的最后一个 zxid',
  'log.marker.snapshot@zookeeper': '快照从此处开始',
  'log.noMatchesDetail@zookeeper': '无法搜索已清理的日志文件。',
  'log.helpTitle@zookeeper': '事务日志的工作原理',
  'log.help.entry@zookeeper': '1. 事务',
  'log.help.entryText@zookeeper':
    '领导者把每次写入转换为事务并向跟随者提议。即使服务器已停止，也会读取其日志文件。每行是一个 zxid，仅在各服务器不一致时分列显示。',
  'log.help.term@zookeeper': '2. Epoch 与 zxid',
  'log.help.termText@zookeeper':
    'zxid 的高 32 位是领导者的 epoch，低 32 位是计数器。每个新领导者都会开启新的 epoch 并重置计数器。',
  'log.help.commitText@zookeeper':
    '法定人数的服务器把事务写入磁盘后，事务即被提交。文件不记录提交状态，因此已记录的事务可能从未得到确认。',
  'log.help.applyText@zookeeper': '每台服务器按 zxid 顺序应用已提交的事务。被领导者拒绝的请求只记录错误码。',
  'log.help.matching@zookeeper': '5. 同步',
  'log.help.matchingText@zookeeper':
    '加入领导者的服务器会接收缺失的事务（DIFF）、丢弃领导者没有的事务（TRUNC），或接收快照（SNAP）。',
  'log.help.snapshot@zookeeper': '6. 快照',
  'log.help.snapshotText@zookeeper':
    '每台服务器定期把树保存为快照并开始新的日志文件，此后可以清理旧文件。从领导者接收快照会在日志中留下空缺。',
  'log.help.signTerm@zookeeper': '由 epoch 4 的领导者提议',
  'log.help.signUncommitted@zookeeper': '在日志文件中，但尚未报告已应用',
  'log.help.signApply@zookeeper': 'A：服务器报告的最后一个 zxid',
  'log.help.signSnapshot@zookeeper': 'S：快照文件名中的 zxid',
  'sessions.search@zookeeper': '按名称、ID 或地址搜索',
  'sessions.watches@zookeeper': '数据监听',
  'sessions.watchesOf@zookeeper': '{count} 个数据监听',
  'sessions.watchTotal@zookeeper': '共 {count} 个数据监听',
  'backups.noneHelp@zookeeper': '备份包含整棵树，读取自一台服务器的文件。备份期间客户端不受影响。',
  'backups.gaps@zookeeper': '{count} 段时间没有事务日志覆盖',
  'restore.noQuorum@zookeeper': '目前没有领导者。恢复子树需要法定人数，但仍可替换整棵树。',
  'restore.rule.wholeHelp@zookeeper':
    '停止所有服务器，替换其数据文件，再以新的 epoch 启动。所有会话都会过期。',
  'restore.destroysWhole@zookeeper':
    '将重启所有服务器并关闭所有会话：覆盖 {changed} 个 Znode，删除 {removed} 个。旧的数据文件会被归档。',
  'archive.help@zookeeper': '被恢复操作替换的数据文件会保留在此处，直到您将其删除。',
} as const satisfies Translation<typeof en>;

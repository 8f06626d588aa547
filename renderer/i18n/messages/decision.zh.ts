/** Chinese translation of decision.en.ts. */
import type { Translation } from '#i18n/template.ts';
import type { en } from './decision.en.ts';

export const zh = {
  'experiment.loseTwoDisks': '丢失两块磁盘',
  'experiment.loseMostDisks': '丢失多数磁盘',
  'experiment.loseDisks.question': '哪些事必须由人决定？会丢失什么？',
  'experiment.loseDisks.watch':
    '一家商店在这里存储订单。Muster 先做一次备份，让一个成员落后，然后毁掉其他磁盘。',

  'decision.open': '决定保留什么…',
  'decision.title': '剩余的磁盘不足法定人数。你要从哪一份数据副本继续？',
  'decision.why':
    '程序无法知道丢失的磁盘能否找回，也不知道你可以放弃哪些写入，因此自动恢复到此为止。如果磁盘能够找回，请等待。下列清单来自 Muster 自己对客户端所获确认的记录。',
  'decision.comparing': '正在比较剩余的副本…',
  'decision.notNeeded': '现在没有需要决定的事。请关闭此对话框，执行下一步。',
  'decision.copies': '每份副本还保有什么',
  'decision.acknowledged': '已确认的写入',
  'decision.order': '从旧到新',
  'decision.earlier': '更早的写入',
  'decision.member': '成员 {member}',
  'decision.backup': '{time} 的备份',
  'decision.missing': '数据已丢失',
  'decision.damaged': '数据已损坏',
  'decision.lacksNone': '拥有全部写入',
  'decision.lacksUnknown': '拥有全部有记录的写入',
  'decision.lacks': '缺少 {count} 次写入',
  'decision.lacksAtLeast': '至少缺少 {count} 次写入',
  'decision.choices': '选择',
  'decision.recommended': '丢失最少',
  'decision.running': '正在安装该副本并启动成员…',
  'decision.continue': '继续',
  'decision.done': '已完成：{choice}',

  'lostWrites.title': '丢失的写入',
  'lostWrites.meaning': '客户端曾被告知这些写入已经存储。它们必须重新写入。',
  'lostWrites.operation': '写入',
  'lostWrites.path': '路径',
  'lostWrites.value': '值',
  'lostWrites.client': '客户端',
  'lostWrites.more': '另有 {count} 个操作',
  'lostWrites.onZooKeeper': '在 Apache ZooKeeper 上的相同步骤',
  'lostWrites.step.stop':
    '停止所有服务器，换了新磁盘的服务器要保持停止。否则没有数据的服务器一旦占多数，就会选出一个没有数据的领导者。',
  'lostWrites.step.compare':
    '为每个剩余的数据目录保存一份副本。把它们最后的 zxid 与最新备份的 zxid 比较，然后做出选择。',
  'lostWrites.step.install':
    '把选定的快照和日志作为每台服务器唯一的 `version-2` 文件夹。每台服务器保留自己的 `myid`。',
  'lostWrites.step.start': '启动服务器，并重启客户端：如果客户端记录的 zxid 比服务器的大，服务器会拒绝它。',
  'lostWrites.step.ask': '向各应用核实此后写入了什么。ZooKeeper 不保存这样的列表。',
  'lostWrites.withMuster': 'Muster 可以为你自己的服务器规划这些步骤，并在每一步之前询问：',
} as const satisfies Translation<typeof en>;

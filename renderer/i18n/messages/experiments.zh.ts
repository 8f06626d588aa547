/** Chinese translation of experiments.en.ts. */
import type { Translation } from '../../../cluster/i18n/template.ts';
import type { en } from './experiments.en.ts';

export const zh = {
  'experiment.title': '实验',
  'experiment.moreFaults': '更多故障',
  'experiment.killLeader': '杀死领导者',
  'experiment.killLeader.question': '谁来接替？需要多久？',
  'experiment.killLeader.watch': '请留意环上的皇冠和任期：如果其余成员构成多数派，它们会选出新的领导者。',
  'experiment.killLeader.watch@paxos':
    '请留意环上的皇冠和提案编号：如果其余成员构成多数派，它们会选出新的领导者。',
  'experiment.killLeader.watch@zookeeper':
    '请留意环上的皇冠和 epoch：如果其余成员构成多数派，它们会选出新的领导者。',
  'experiment.isolateLeader': '隔离领导者',
  'experiment.isolateLeader.question': '会出现两个领导者吗？',
  'experiment.isolateLeader.watch':
    '请留意被切断的链路：领导者仍在运行，但无法提交任何写入，其余成员要等到超时才会察觉。',
  'experiment.loseQuorum': '失去法定人数',
  'experiment.loseQuorum.question': '少数派为何停止服务？',
  'experiment.loseQuorum.watch': '请留意顶栏：即使仍有成员在运行，写入也会停止；多数派一恢复，写入就会继续。',
  'experiment.slowDisk': '拖慢磁盘',
  'experiment.slowDisk.question': '所有人都得等吗？',
  'experiment.slowLink': '拖慢链路',
  'experiment.slowLink.question': '所有人都得等吗？',
  'experiment.slowFollower.watch':
    '请留意被拖慢的跟随者：多数派无需等它即可提交，因此只有它自己的客户端需要等待。',
  'experiment.starting': '正在启动轻量流量…',
  'experiment.busy': '流量正在启动或停止',
  'experiment.repairFirst': '请先修复集群',
  'experiment.needsPeers': '此实验至少需要三个投票成员',
  'experiment.cancelled': '流量启动期间有成员停止工作，因此没有注入故障。请修复后重试。',

  'outcome.title': '发生了什么',
  'outcome.empty':
    '还没有发生故障。你可以运行一个实验，也可以通过环、命令行或 kill 破坏某个成员。Muster 会在这里解释每次故障。实验会启动几个客户端，它们只写入自己的子树。',
  'outcome.stepThrough': '逐步查看',
  'outcome.failure': '故障',
  'outcome.recorded': '这些事件由成员记录。稳定的复制和重复的尝试已省略。',
  'outcome.omitted': '中间的 {count} 个事件也已省略。',
  'outcome.noSteps': '此故障没有可用的事件记录',
  'outcome.unseen': 'Muster 没有观察到此问题是如何开始的。',
  'outcome.cause': '原因',
  'outcome.election': '选举',
  'outcome.repair': '修复',
  'repair.next': '下一步',
  'repair.undo': '撤销注入：{fault}',
  'repair.stopTraffic': '停止流量并检查其写入',

  'sample.title': '示例数据',
  'sample.add': '添加到 {path}',
  'sample.show': '查看',
  'sample.remove': '移除',
  'sample.added': '已添加 {path}',
  'sample.removed': '已移除 {path}',

  'overview.details': '详情',
  'overview.summary':
    '成员 {member} 是领导者：它把每次写入发给其他成员，{total} 个投票成员中有 {majority} 个存储后即提交。选择一个成员即可停止或暂停它。',
  'overview.summaryNoLeader':
    '当前没有领导者，因此无法提交写入。选举需要 {total} 个投票成员中有 {majority} 个能够互相通信。',
  'overview.legend.vote': '投票',
  'member.moreActions': '更多操作',
  'member.fewerActions': '收起',
} as const satisfies Translation<typeof en>;

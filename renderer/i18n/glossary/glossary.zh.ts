/** Chinese translation of glossary.en.ts. */
import type { Glossary } from './glossary.en.ts';

export const zh: Glossary = {
  zookeeper: {
    name: 'ZooKeeper',
    words: /ZooKeeper/i,
    meaning:
      'Apache 的协调服务。应用把少量但关键的数据存放在其中，例如配置、锁和服务器列表。Muster 的每种引擎都能为 ZooKeeper 客户端提供服务。',
  },
  ensemble: {
    name: '集群',
    words: /集群/,
    meaning: '保存同一份数据的一组服务器。其中一部分出现故障时，服务仍可继续。',
  },
  member: {
    name: '成员',
    words: /成员|服务器/,
    meaning: '集群中的一个服务器进程，在磁盘上有自己的一份数据。Apache ZooKeeper 称之为服务器。',
  },
  voter: { name: '投票成员', words: /投票成员|投票服务器/, meaning: '参与选举并计入法定人数的成员。' },
  learner: {
    name: '学习者',
    words: /学习者|观察者/,
    meaning: '接收数据但不投票的成员。Apache ZooKeeper 称之为观察者。',
  },
  leader: {
    name: '领导者',
    words: /领导者/,
    meaning: '由投票成员选出的成员，负责为所有写入排序，并把它们发给其他成员。',
  },
  follower: {
    name: '跟随者',
    words: /跟随者|接受者/,
    meaning: '保存领导者发来的条目，并把客户端的写入转发给领导者的投票成员。Paxos 称之为接受者。',
  },
  quorum: {
    name: '法定人数',
    words: /法定人数|多数派/,
    meaning: '超过半数的投票成员，例如 3 个中的 2 个。达不到法定人数，就选不出领导者，也无法提交写入。',
  },
  minority: { name: '少数派', words: /少数派/, meaning: '不足法定人数的投票成员，例如 3 个中的 1 个。' },
  election: {
    name: '选举',
    words: /选举/,
    meaning: '由法定人数选出新领导者的投票过程。选举结束前，写入只能等待。',
  },
  term: { name: '任期', words: /任期/, meaning: '随 Raft 每次选举递增的编号。一个任期最多只有一个领导者。' },
  ballot: {
    name: '提案编号',
    words: /提案编号/,
    meaning: 'Paxos 中一次争取领导权的编号。较高的编号取代较低的编号。',
  },
  epoch: { name: 'Epoch', words: /epoch/i, meaning: 'Apache ZooKeeper 中随每个新领导者递增的编号。' },
  entry: {
    name: '条目',
    words: /条目|事务/,
    meaning:
      '成员日志中的一项变更，例如一次写入。所有成员按相同顺序应用相同的条目。Apache ZooKeeper 称之为事务。',
  },
  commit: {
    name: '提交',
    words: /提交|选定/,
    meaning:
      '条目由法定人数落盘后即为已提交，此后的每个领导者都会有它。Paxos 称之为选定。成员旁的数字是它最后一个已提交的条目。',
  },
  replication: {
    name: '日志复制',
    words: /日志复制/,
    meaning: '领导者把每个条目发给其他成员，由它们写入各自的磁盘。',
  },
  zxid: { name: 'zxid', words: /zxid/i, meaning: 'ZooKeeper 为写入排序所用的编号。越晚的写入，zxid 越大。' },
  snapshot: {
    name: '快照',
    words: /快照/,
    meaning: '保存了某个条目处整棵树的文件。成员启动时先加载它，再应用日志中此后的条目。',
  },
  znode: {
    name: 'Znode',
    words: /znode/i,
    meaning:
      '所存数据中的一项。它有一个路径（如 /app/config）、一个较小的值和若干子节点，所有 znode 构成一棵树。',
  },
  ephemeral: {
    name: '临时节点',
    words: /临时节点/,
    meaning: '在创建它的会话结束时被删除的 znode。锁和服务注册都由它构成。',
  },
  client: { name: '客户端', words: /客户端/, meaning: '连接到某个成员来读写 znode 的程序。' },
  session: {
    name: '会话',
    words: /会话/,
    meaning:
      '客户端在集群中的登记。客户端改连其他成员时会话仍然有效；集群在超时时间内未收到客户端的消息，会话就会过期。',
  },
  watch: { name: '监听', meaning: '客户端提出的请求：在某个 znode 变化时通知它。' },
  lockHolder: {
    name: '持锁客户端',
    words: /持锁客户端|锁/,
    meaning: '拥有锁的那一个客户端，它的临时节点排在队列最前面。会话结束时，它就失去这把锁。',
  },
  acknowledgedWrite: {
    name: '已确认写入',
    words: /已确认的?写入/,
    meaning: '已告知客户端成功的写入。只要多数磁盘完好，它就不会丢失。',
  },
  backup: {
    name: '备份',
    words: /备份/,
    meaning: '整棵树在某一时刻的副本，与成员的数据分开存放。它不包含此后的任何写入。',
  },
  restore: { name: '还原', meaning: '把备份或日志中较早的 znode 写回正在运行的集群。' },
  survivor: {
    name: '幸存成员',
    words: /幸存成员|幸存服务器|幸存者/,
    meaning: '强制恢复时，数据被保留下来的那个成员。',
  },
  forcedRecovery: {
    name: '强制恢复',
    words: /强制恢复/,
    meaning:
      '多数磁盘永久丢失后，以一个幸存成员为基础重新启动集群。幸存成员没有的写入都会丢失，因此必须由人来决定。',
  },
  rebuild: { name: '重建', meaning: '用一个备份替换所有成员的数据。该备份之后的写入都会丢失。' },
  engine: {
    name: '引擎',
    meaning: '成员的实现方式：Muster 自带的 Raft 或 Paxos 实现，或 Apache ZooKeeper。',
  },
  raft: {
    name: 'Raft',
    words: /Raft/i,
    meaning: 'Muster 默认引擎所用的算法，成员借此选出领导者，并就写入顺序达成一致。',
  },
  paxos: {
    name: 'Paxos',
    words: /Paxos/i,
    meaning: 'Muster 第二种引擎所用的算法，成员借此就写入顺序达成一致。',
  },
  localEnsemble: {
    name: '本地集群',
    meaning: 'Muster 在你的电脑上运行的集群。演练、测试和预演使用临时集群。',
  },
  connection: { name: '连接', meaning: '你自己某个集群的已保存地址和凭据。' },
  console: { name: '控制台', meaning: '桌面窗口或浏览器中的用户界面。' },
  experiment: { name: '实验', words: /实验/, meaning: '概览为回答一个问题而注入的故障。' },
  workload: {
    name: '工作负载',
    words: /工作负载|流量/,
    meaning: 'Muster 自带的客户端，其请求和结果都会被记录并校验。实验中的流量由它们产生。',
  },
  account: { name: '故障说明', meaning: '对一次故障的报告，见于概览和命令行。' },
  timeline: { name: '时间线', words: /时间线/, meaning: '展示故障随时间变化的图，由泳道和标记组成。' },
  lane: {
    name: '泳道',
    words: /泳道/,
    meaning: '时间线中的一行：写入、某个成员或某个客户端随时间变化的状态。',
  },
  mark: { name: '标记', meaning: '时间线上的一次故障、修复、选举或会话过期。' },
  finding: { name: '诊断结果', meaning: '健康检查或应用测试报告的一个问题。' },
  nextStep: { name: '下一步', meaning: 'Muster 针对本地集群当前状态推荐的那一项修复。' },
  autopilot: {
    name: '自动恢复',
    words: /自动恢复/,
    meaning: '无需运维人员即可执行常规修复步骤的服务。凡是可能丢失数据的步骤，它都留给人来决定。',
  },
  round: { name: '轮次', meaning: '被测应用在一种故障下的一次运行。' },
  control: { name: '对照轮', meaning: '没有故障的轮次，其他轮次都与它比较。' },
  drill: { name: '演练', words: /演练/, meaning: '一种计分练习：由你把临时集群从故障中恢复过来。' },
  debrief: { name: '复盘', meaning: '演练结束时的报告。' },
  routine: { name: '处置流程', meaning: '课程所教的 ZooKeeper 服务中断处理步骤。' },
  incident: { name: '事故', words: /事故/, meaning: '对集群的一次修复或滚动重启所涉及的证据、决定和记录。' },
  rehearsal: { name: '预演', meaning: '在集群数据的副本上运行的本地服务器。' },
  dataFolder: { name: '集群数据目录', meaning: '一个集群的全部文件。' },
  dataDirectory: { name: '数据目录', meaning: '一个成员的文件。' },
  incarnation: { name: 'Incarnation', meaning: '初始化数据目录时分配的随机 ID。' },
  source: { name: '来源', meaning: 'Muster 访问服务器所在主机所用的地址，例如 ssh://zk-1。' },
  collection: {
    name: '采集',
    meaning: 'Muster 在某一时刻从各服务器读取的配置、日志、状态，以及可选的数据。',
  },
  copy: { name: '副本', meaning: '某台服务器在某一时刻的快照和事务日志，或一个备份。' },
  history: {
    name: '历史',
    meaning: '在恢复中指一个事务序列，已分叉的副本属于不同的历史。在一致性检查中指所记录的客户端操作。',
  },
};

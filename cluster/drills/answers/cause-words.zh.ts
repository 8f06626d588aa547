/** The everyday Chinese words for each cause, and those that name members and reasons. */
import type { IncidentCause } from '#api/drills/incident-causes.ts';

const disk = '磁盘, 硬盘, 存储, 盘';
const network = '网络, 链路, 交换机, 防火墙, 网线';
const slow = '慢, 延迟, 时延, 耗时';
const damaged = '坏, 损, 截断, 不完整';
const removed = '删, 清空, 清除, 清理, 没了, 不见, 缺';
const client = '客户端, 应用';
const old = '旧, 过期, 过时, 较早';

/** A term matches anywhere in a sentence. */
export const chineseWords: Readonly<Record<IncidentCause, string>> = {
  processTerminated:
    '崩, 宕, 挂了, 挂掉, 死了, 死掉, 杀, 退出, 终止, 停止, 停了, 停机, 关机, 重启, 断电, 掉电, 停电, 下线, 离线, 进程, 未运行, 没启动, 未启动, 领导者故障, 故障领导者, 故障成员, 故障服务器, 提案, 未提交',
  processPaused:
    '暂停, 挂起, 卡住, 卡死, 卡顿, 假死, 僵死, 冻结, 停顿, 无响应, 没响应, 不响应, 没反应, 垃圾回收, 进程',
  starved: '处理器, 内存, 资源, 饥饿, 繁忙',
  outOfMemory: '内存, 堆, 溢出, 耗尽',
  plannedMaintenance: '计划, 维护, 滚动, 升级, 例行',
  failoverControllerDown: '故障转移, 控制器, 切换, 备用',
  partition: `${network}, 分区, 隔离, 断网, 断开, 中断, 不通, 失联, 不可达, 断了`,
  oneWayLink: `${network}, 单向, 单通, 方向, 不对称, 非对称`,
  partialLinks: `${network}, 部分, 互通, 互相, 彼此, 不通, 仍可, 仍能, 一条链路`,
  slowLinks: `${network}, ${slow}, 带宽, 往返`,
  unreliableLinks: `${network}, 丢包, 抖动, 不稳定, 时断时续, 丢弃`,
  clientLinks: `${network}, ${client}, ${slow}, 连不上, 流量`,
  unresolvableHost: '域名, 主机名, 解析, 子域',
  diskFull: `${disk}, 满, 空间, 配额, 容量`,
  diskFailing: `${disk}, 故障, 错误, 报错, 坏, 坏道, 硬件`,
  diskSlow: `${disk}, ${slow}, 刷盘, 写入`,
  permissionDenied: '权限, 只读, 拒绝访问, 不可写, 无法写, 属主',
  corruptLog: `${damaged}, 日志, 校验, 记录, 文件头, 翻转`,
  corruptSnapshot: `${damaged}, 快照`,
  directoryLost: `${disk}, ${removed}, 目录, 数据库, 丢, 遗失, 空, 毁, 格式化, 换, 重建, 为空`,
  filesDeleted: `${removed}, 文件, 日志, 快照, 内存中`,
  writesLost: `${disk}, 丢, 写入, 持久, 落盘, 刷盘, 缓存, 确认`,
  inconsistentEpochs: '纪元, 赢得选举',
  oldBackup: `${old}, 备份, 镜像, 恢复, 还原, 回滚, 副本`,
  staleQuorum: `${old}, 多数, 法定, 落后, 历史`,
  clockSkew: '时钟, 时间, 漂移, 偏差, 未来',
  misconfiguration: '配置, 配错, 设置, 参数, 端口, 地址, 监听, 写错, 服务器列表, 身份, 再次启动',
  wrongMembership: '成员关系, 成员列表, 服务器列表, 投票, 学习者, 观察者',
  removedMemberRunning: `${old}, 僵尸, 移除, 退役, 仍在运行, 还在运行, 回来, 已移除`,
  zxidBehindClients: `${client}, 见过, 更大, 更高, 超前, 拒绝`,
  splitBrain: '脑裂, 双主, 两个领导, 二个领导, 多个领导, 两个主, 两个 leader, 历史',
  applyStalled: '应用, 停止应用, 不再应用, 条目, 状态机, 停滞, 卡住',
  divergence: '不一致, 不同, 不一样, 分歧, 摘要, 跳过',
  overload: `${client}, 过载, 负载, 压力, 流量, 重试, 风暴, 请求, 太多, 过多, 惊群`,
  tooManyConnections: '连接, 连接数, 上限, 太多, 过多, 限制',
  requestTooLarge: '过大, 太大, 超大, 大小, 超过, 超出',
  deletedByClient: `${client}, ${removed}, 误删, 节点, 子树, 路径, 脚本, 递归, 有人`,
};

/** Alternatives for regular expressions. */
export const chineseGrammar = {
  and: '，|、|和|与',
  member: '成员|服务器|节点',
  role: '领导者|跟随者',
  afterNumber: '号',
  because: '导致|因为|由于|造成|引起',
};

/** The same for the words of symptoms. */
export const chineseSymptoms = {
  lacking: '[无没失缺]|不[足可能]|超时',
  joining: '加入',
  quorum: '法定|多数|领导者|选举|仲裁',
  outage: '服务中断',
  connection: '连接|会话',
  disconnected: '会话过期|断开',
  service: '写入|请求|服务(?!器)|集群',
  failing: '[慢卡停]|失败|不可用',
  timeout: '超时|延迟高|高延迟',
};

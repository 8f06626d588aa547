/** Chinese messages for game days on remote clusters. */
import type { ErrorTranslation } from '../define-errors.ts';
import type { Translation } from '../template.ts';
import type { gameDayErrors, gameDayMessages } from './game-day.en.ts';

export const gameDay: Translation<typeof gameDayMessages> & ErrorTranslation<typeof gameDayErrors> = {
  pathAdvice: '请选择 /zookeeper 之外的绝对路径，例如 /game-day。',
  protectedParent: '没有登录凭据时，工作负载无法使用沿用父节点 ACL 的 znode',
  createFailed: '无法创建 {path}：{problem}',
  startAdvice: '请确认集群具备法定人数、chroot 存在，且该路径的 ACL 允许此连接创建、读取、写入和删除 znode。',
  stoppedByProtection: '连接已变为只读，工作负载已停止',
  leaderLost: '集群没有领导者',
  leaderElected: '{server} 成为领导者',
  otherLeaderElected: '已选出领导者',
  memberUnreachable: '{server} 无法访问',
  memberReachable: '{server} 已恢复访问',
  memberStarted: '{server} 已启动',
  memberRestarted: '{server} 已重启',
  zxidDecreased: '{server} 的 zxid 变小，可能是从备份恢复所致',
  tunnelDown: 'SSH 隧道已断开，断开期间计入停机时间',
  tunnelRestored: 'SSH 隧道已重新建立',
  violation: '已保留 {root} 以供检查。',
  unverified: '写入未能验证，已保留 {root}。',
  readOnly: '连接为只读，已保留 {root}。',
  foreignZnodes: '{root} 中包含并非工作负载创建的 znode，因此已保留。',
  deleteFailed: '无法删除 {root}。请在集群可用后手动删除。',
  saveFailed: '无法保存报告：{problem}',

  pathIsRemoteOnly: {
    what: '只有远程集群可以指定路径。',
    todo: '请省略路径。',
  },
  pathRequired: {
    what: '在远程集群上运行工作负载需要指定路径。',
  },
  invalidPath: {
    what: '工作负载不能在 {path} 下运行。',
  },
  noApplications: {
    what: '远程集群不支持 Kafka 和 HDFS 负载类型。',
    todo: '请选择 mixed、cloud、iot 或 finance。',
  },
};

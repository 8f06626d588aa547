/** Chinese messages for four-letter words and session inspection. */
import type { ErrorTranslation } from '../define-errors.ts';
import type { Translation } from '../template.ts';
import type { inspectErrors, inspectMessages } from './inspect.en.ts';

export const inspect: Translation<typeof inspectMessages> & ErrorTranslation<typeof inspectErrors> = {
  responseTimeout: '{timeoutMs} 毫秒内没有响应',
  expiryTimeout: '会话未能结束',
  unknownMember: '没有成员 {member}。',
  wordTimeout: '成员 {member} 在 {timeoutMs} 毫秒内未响应 {word}。',
  queryFailed: '无法查询成员 {member}：{problem}。',
  noLeaderAdvice: '请启动或继续成员，或修复网络，然后重试。',
  kafkaBroker: '{id} 号 Kafka broker',
  kafkaController: '{id} 号 Kafka broker，控制器',
  activeZkfc: 'HDFS {nameservice}，活动 NameNode 的 ZKFC',
  lockHolder: '{lock} 的持有者',
  queuedBehindItself: '在 {lock} 中排在自己的 znode 之后',
  electionLeader: '{lock} 的领导者',
  contender: '{lock} 的竞争者',

  noLeader: {
    what: '没有领导者，目前无法结束任何会话。',
    meaning: '会话过期必须由多数成员提交。',
  },
  sessionNotFound: {
    what: '会话 0x{sessionId} 已不存在。',
    meaning: '它已关闭或过期，其临时节点也已删除。',
    todo: '请重新查看会话列表。',
  },
  processLogUnreadable: {
    what: '无法读取进程日志：{problem}。',
    todo: '请检查该文件及其权限，或选择其他成员。',
  },
};

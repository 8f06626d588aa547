/** Chinese messages: inspect. */
import type { Translation } from '../template.ts';
import type { inspectMessages } from './inspect.en.ts';

export const inspect: Translation<typeof inspectMessages> = {
  noAnswerWithin: '{timeoutMs} 毫秒内没有响应',
  sessionNotOver: '会话未能结束',
  thereNoMember: '没有成员 {member}。',
  memberDidNot: '成员 {member} 在 {consoleOperationMs} 毫秒内未响应 {word}。',
  memberCannotAsked: '无法查询成员 {member}：{message}。',
  noMemberLeads: '没有领导者，目前无法结束任何会话。',
  sessionsEndBy: '会话通过一条日志结束，而日志需要多数成员同意。在此之前所有会话都会保留。',
  startOrResume: '请启动或继续成员，或恢复网络分区，然后重试。',
  thereNoSession: '会话 0x{BigInt} 已不存在。',
  closedOrHas: '它已关闭或过期，其临时节点 也随之删除；未执行任何操作。',
  lookAtList: '请重新查看会话列表。',
};

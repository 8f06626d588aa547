/** Chinese translation of requests.en.ts. */
import type { ErrorTranslation } from '../define-errors.ts';
import type { Translation } from '../template.ts';
import type { requestsErrors, requestsMessages } from './requests.en.ts';

export const requests: Translation<typeof requestsMessages> & ErrorTranslation<typeof requestsErrors> = {
  program: '{program}（pid {pid}）',
  furtherClient: '{program} #{number}（pid {pid}）',
  shortSessions: '未知程序的短会话',
  earlierClients: '更早的客户端',
  withoutSession: '没有会话的连接',
  endedWorkload: '已结束的工作负载客户端',
  endedLoad: '已结束的异常负载客户端',
  endedConsole: '控制台或命令行（已结束）',

  memberExited: '成员 {member} 已退出，它最后的请求可能缺失。',
  memberUnresponsive: '成员 {member} 没有上报，它最近的请求可能缺失。',
  unobserved: 'Muster 看不到使用 TLS 或 ZooKeeper 服务器自身端口的会话。',

  setAgain: '已重新设置',
  notSetAgain: '未重新设置',
  missed: '未重新设置，已错过 {count} 次变更',
  missedAtLeast: '未重新设置，至少已错过 {count} 次变更',
  missedUnknown: '未重新设置，可能已错过变更',

  zookeeperStages: 'Apache ZooKeeper 不提供各服务器存储和提交一次写入的时间。',
  failedWrite: '该写入失败，没有做任何更改。',
  unansweredWrite: '客户端没有收到响应，因此该写入可能已生效，也可能没有。',
  unlistedDeliveries: '当时的部分通知只计了数，或无法对应到某次写入。',

  unknownClient: {
    what: '没有与“{client}”匹配的客户端。',
    todo: '请使用 `muster session list` 或 `muster requests --group` 中的名称、pid 或会话 ID。',
  },
  unknownWrite: {
    what: '记录中没有列出该写入。',
    meaning: '它可能是读请求，也可能只计了数，或者对应的行已被丢弃。',
    todo: '请从 `muster requests` 中选择一次写入。',
  },
};

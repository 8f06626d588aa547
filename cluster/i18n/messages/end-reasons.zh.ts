/** Chinese translation of end-reasons.en.ts. */
import type { Translation } from '../template.ts';
import type { endReasonMessages } from './end-reasons.en.ts';

export const endReasons: Translation<typeof endReasonMessages> = {
  words: '由成员关闭：{words}。',
  closedByClient: '由客户端关闭。',
  closedByServer: '由成员关闭。',
  closedAll: '成员关闭了它的所有连接。',
  fault: '由注入的故障关闭。',
  tls: '客户端发起了 TLS 握手，但没有得到应答。',
  clientTooSlow: '客户端未读取的响应过多。',
  leaseLapsed: '在超时之内没有领导者确认该会话。',
  tooManyWatches: '成员上的监听超过了上限。',
  sessionEnded: '会话已结束。',
  sessionMoved: '会话已转移到另一个连接。',
  memberExited: '成员已退出。',
  programExited: '程序已退出。',
  invalidated: '集群中已没有该会话。',
};

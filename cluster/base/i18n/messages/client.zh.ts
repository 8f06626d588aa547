/** Chinese messages: client. */
import type { Translation } from '../template.ts';
import type { clientMessages } from './client.en.ts';

export const client: Translation<typeof clientMessages> = {
  noAnswerWithin: '截止时间内没有响应',
  notSentWithin: '截止时间内未能发送',
  notConnected: '未连接：{lastLoss}',
  notUnderstood: '无法理解：{message}',
  serverRefusedSetwatches: '服务器拒绝了 setWatches：{errorOfCode}',
  answerRequestExpected: '收到对请求 {xid} 的响应，而等待的是 {call}',
  credentialRefused: '有一个凭据被拒绝',
  didNotAnswer: '{server} 在 {Math} 毫秒内未响应握手',
  answeredHandshakeWith: '{server} 对握手的响应不正确：{error}',
  answeredLoginWith: '{server} 对登录的响应不正确：{error}',
  closedConnection: '{server} 关闭了连接',
  sentNoZookeeper: '{server} 发送的不是 ZooKeeper 数据包：{error}',
  serverDoesNot: '服务器不接受 {user} 的登录',
  serverDoesNot2: '服务器自身并不知道该密码',
  serverAsksFor: '服务器要求使用 DIGEST-MD5 以外的登录方式',
  identitiesForgotten: '需要清除其身份',
  answered: '{server} 响应：{problem}',
  serverSaysSession: '服务器表示会话已过期',
  clientClosed: '客户端已关闭',
  hasBeenSilent: '{formatServer} 已 {Math} 毫秒没有响应',
};

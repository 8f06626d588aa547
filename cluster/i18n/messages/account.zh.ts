/** Chinese translation of account.en.ts. */
import type { ErrorTranslation } from '../define-errors.ts';
import type { Translation } from '../template.ts';
import type { accountErrors, accountMessages } from './account.en.ts';

export const account: Translation<typeof accountMessages> & ErrorTranslation<typeof accountErrors> = {
  application: '会话 {id}',
  workload: '工作负载客户端 {id}',
  example: '实验客户端 {id}',
  load: '异常负载客户端 {id}',
  console: '控制台会话 {id}',
  andMore: '{list} 及另外 {count} 个',
  atMost: '至多 {duration}',

  expiryCause: '所有成员都健康时，有客户端失去了会话',
  deletionCause: '有客户端删除了一棵子树',
  restoreCause: '一次还原替换了整棵数据树',
  recoveryCause: '操作员发起了强制恢复或重建',

  noClients: '没有客户端连接。',
  unaffected: '未观察到客户端断开连接或等待超过 {duration}。',
  noneExpired: '没有会话过期。',
  someExpired: '{count} 个会话已过期。',
  locksLost: '丢失了锁 {paths}。',
  someWaiting: '{count} 个客户端目前得不到服务。',
  someMoved: '{count} 个客户端转移到了其他成员。',
  longestOfAll: '会话最长的一次中断持续了{duration}。',
  tooManyClients: '只统计了前 {count} 个会话。',

  moved: '它从成员 {from} 转移到了成员 {to}。',
  reconnected: '它重新连接到了成员 {to}。',
  isWaiting: '它目前得不到服务。',
  longestWait: '它得不到服务的最长时间为{duration}。',
  longestWaitBefore: '在此之前，它得不到服务的最长时间为{duration}。',
  keptSession: '它保住了会话。',
  closed: '它在 {time} 关闭了会话。',
  expired: '它的会话在 {time} 过期。',
  invalidated: '到 {time} 时，集群中已没有它的会话。',
  lostItems: '它失去了{items}。',
  locks: '锁 {paths}',
  queues: '在 {paths} 的排队位置',
  ephemerals: '临时 znode {paths}',
  watches: '对 {paths} 的监视',

  noneLost: '没有丢失已确认的写入。',
  notChecked: '在领导者重新提供服务之前，无法确定是否丢失了写入。',
  lost: '丢失了 {count} 次已确认的写入，位于 {paths}。',
  lostAtLeast: '至少丢失了 {count} 次已确认的写入，位于 {paths}。',
  historyUnreadable: '日志未显示新领导者延续的是哪段历史，因此无法排除丢失。',
  recordIncomplete: 'Muster 没有记录的写入可能已丢失：较早的写入，或成员在高负载下崩溃前的最后几次写入。',
  treesDiffered: '各成员的数据树曾不一致，因此日志不能证明数据树包含每次已确认的写入。',
  deleted: '{client} 删除了 {path} 中的 {count} 个 znode。',
  restored: '该路径随后已被还原。',
  unrestorable: 'Muster 无法从日志和备份中读出之前的数据树。',
  writeGroup: '{client}：{path} 中的 {count} 次写入',

  discarded: '成员 {member} 丢弃了 {count} 个未提交的条目。',
  received: '成员 {member} 接收了 {count} 个在它缺席时提交的条目。',
  snapshot: '成员 {member} 接收了一个快照，比它的日志多 {count} 个条目。',
  missed: '成员 {member} 错过了 {count} 个事务。',
  missedUnknown: '领导者的日志未显示成员 {member} 错过或丢弃了哪些事务。',

  unknownFailure: { what: '故障 {id} 不存在或已不再保留。', todo: '请用 `muster explain --all` 列出故障。' },
  withheld: { what: '演练期间不提供故障说明。', todo: '请完成演练后阅读复盘。' },
};

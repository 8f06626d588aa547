/** Chinese messages: check. */
import type { Translation } from '../template.ts';
import type { checkMessages } from './check.en.ts';

export const check: Translation<typeof checkMessages> = {
  noOrderExplains: '没有任何顺序能解释 {process} 执行的 {text}（{place}）{key}：{states}。',
  on: '，对象为 {key}',
  thereTooMany: '可能的状态过多，无法列出',
  possibleStatesBefore: '它返回之前可能的状态包括 {states}',
  linearizable: '{what}满足线性一致性。',
  noAnswerWithin: '{facts} 秒内没有结论，请给予更多时间',
  tooManyWays: '需要同时追踪的可能性过多；请缩短记录的历史，或减少每个对象的客户端数',
  whetherLinearizableUnknown: '无法确定{what}是否满足线性一致性：{why}。',
  thereAfterSession: '会话 {owner} 结束后，{key} 仍然存在',
  stillThereAnd: '{path} 仍然存在，而会话 {owner} 已经结束',
  tookWriteWith: '{key} 在 {zxid} 接受了 {process} 持令牌 {token} 的写入，而此前已有持令牌 {before} 的写入',
  shownAsThough: '{process} 读到的 {key} 是 {zxid} 时的内容，而它已知晓 {known}',
  whatWrittenAt: '在 {zxid} 写入的内容',
  wroteAtAnd: '{process} 在 {zxid} 写入 {key}，之后却读到{what}',
  accountsInHeld: '{folder} 中的账户合计为 {sum}，应为 {due}',
  accountsInHold: '结束时 {folder} 中的账户合计为 {left}，应为 {due}',
  andHoldDifferent: '{one}和{other}保存的 Znode 不同，例如 {example}',
  watchedSinceAnd: '{process} 自 {since} 起监听 {key} 的{of}，已知晓 {known}，却未收到 {missed} 的变更通知',
};

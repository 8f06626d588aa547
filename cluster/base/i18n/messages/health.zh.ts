/** Chinese messages: health. */
import type { Translation } from '../template.ts';
import type { healthMessages } from './health.en.ts';

export const health: Translation<typeof healthMessages> = {
  votersCanWork: '能协同工作的投票成员：{working} 个；需要 {needed} 个',
  noMemberLeads: '没有领导者',
  electionAfterElection: '选举接连不断：每分钟 {perMinute} 个任期，当前任期 {term}',
  membersFellApart: '成员之间发生网络分区：{groups}',
  linkFromCut: '从 {from} 到 {to} 的链路已切断：{to2} 已 {silent}没有收到 {from2} 的消息；反方向正常',
  linkBetweenDead: '{members} 之间的链路已中断：双方已 {silent}没有收到对方的消息',
  linkBetweenSlow: '{members} 之间的链路很慢：往返 {roundTrip} 毫秒，最快的链路为 {fastest} 毫秒',
  linkBetweenLoses: '{members} 之间的链路丢失消息：十秒内 {losses} 次',
  memberOneVoters: '成员 {member} 是 {voters} 个投票成员之一，却没有进程',
  somebodyRunsOld: '有人在运行已移除的成员 {member} 的旧目录：成员 {heardBy} 收到了它的消息',
  sessionsExpiredWithin: '{within}内有 {expired} 个会话过期，剩余 {left} 个',
  znodesWereDeleted: '数秒内删除了 {before} 个 Znode 中的 {gone} 个',
  votersBearNo: '{voters} 个投票成员的容错并不比 {fewer} 个更高',
  member: '成员 {member}',
  anotherAndNo: '另一个成员（没有多数成员可判断谁正确）',
  full: '已满',
  doesNotTake: '无法写入',
  fastestOtherTakes: '，其他成员中最快的为 {others} 毫秒',
  gone: '已丢失',
  notWhereConfiguration: '不在其配置所指的位置',
  damaged: '已损坏',
  andConfigurationName: '与其配置指向不同的成员',
  olderCopy: '是较旧的副本',
  givenUp: '已被放弃',
};

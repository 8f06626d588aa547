/** Chinese messages: replica. */
import type { Translation } from '../template.ts';
import type { replicaMessages } from './replica.en.ts';

export const replica: Translation<typeof replicaMessages> = {
  writingLogFailed: '写入日志失败：{message}（{path}）',
  thisMemberCannot: '该成员无法保证保存任何内容；此前确认过的写入是安全的。',
  makeRoomOn: '请清理或修复磁盘，然后重新启动该成员。',
  memberThisData: '该数据目录的成员 {id}（化身 {incarnation}）已从集群中移除',
  othersDoNot: '其他成员不计算它的投票，也不会向它发送日志；它不再提供服务。',
  haveMemberBack:
    '如需恢复该成员，请重新加入：`muster member replace {id}`。旧目录会归档，新目录由其他成员补齐。',
  storeDiffersFrom: '其存储在条目 {index} 处与多数成员不同',
  noSnapshotCould: '{takingTimeoutMs} 秒内未能创建快照：请查看该成员的日志',
  snapshotChangedWhile: '快照在发送过程中发生了变化',
  sourceNoLonger: '来源成员已没有该快照',
  sourceSilent: '来源成员没有响应',
  snapshotBrokeOff: '快照传输中断',
  snapshotEmpty: '快照为空',
  noAnswerWithin: '{answerTimeoutMs} 秒内没有响应：集群可能没有领导者',
  entryInTerm: '它对应任期 {term} 的条目 {index}',
};

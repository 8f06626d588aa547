/** Chinese messages: member. */
import type { Translation } from '../template.ts';
import type { memberMessages } from './member.en.ts';

export const member: Translation<typeof memberMessages> = {
  processHasBeen: '进程已被强制终止',
  supervisorDidNot: '监管进程在 {answerTimeoutMs} 秒内没有响应',
  atByte: '{file}（字节 {offset} 处）',
  in: '{what}（{folder} 中的 {at}）',
  stayedSoFor: '{what}这种状态已持续 {Math} 秒。',
  freeSpaceOn: '请清理数据目录所在磁盘的空间，然后执行 `muster start {member}`。',
  dataDirectoryAnother: '数据目录 {folder} 属于另一个化身，不是本集群创建的那一个。',
  mayLackWhat: '它可能缺少该成员在此投过的票和确认过的写入，因此不能参与。',
  putBackDirectory: '请放回之前的目录，或重新加入该成员：`muster member replace {member}`。',
  dataDirectoryOlder: '数据目录 {folder} 是较旧的副本：它启动过 {lives} 次，而该成员已启动 {seen} 次。',
  lacksWhatMember: '它缺少该成员此后投过的票和确认过的写入，因此不能参与。',
  putBackDirectory2:
    '请放回最新的目录，或重新加入该成员：`muster member replace {member}`。若多数成员都只剩较旧的副本，请参阅 `muster recover`。',
  portCannotOpened: '无法打开 127.0.0.1 的端口 {port}：{problem}。',
  anotherProgramTook: '该成员停机期间，其他程序占用了此端口；数据未受影响。',
  endProgramAnd: '请结束该程序并重新启动成员，或重启集群：它会选用空闲端口。',
  memberFoundItself: '该成员发现自己处于不可能的状态：{message}。',
  stoppedAtOnce: '它在造成损害之前立即停止；已确认的写入都在磁盘上。',
  reportStackIn: '请将成员日志中的堆栈作为缺陷反馈，然后重新启动该成员。',
  memberToldSomething: '该成员收到了无法理解的指令：{problem}',
  supervisorAndMember: '监管进程与成员的版本不同，或该进程是手动启动的。',
  buildMusterAgain: '请重新构建 Muster，并通过 `muster up` 启动成员。',
};

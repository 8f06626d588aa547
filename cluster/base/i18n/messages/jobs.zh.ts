/** Chinese messages: jobs. */
import type { Translation } from '../template.ts';
import type { jobsMessages } from './jobs.en.ts';

export const jobs: Translation<typeof jobsMessages> = {
  answerNotUnderstood: '其响应无法理解：{error}',
  processEndedWithout: '其进程未给出结果就结束了；其输出位于 {outputFile}',
  thisWorkNot: '此任务已不在进行中。',
  doneOrHad: '在取消之前它已完成或已失败。',
  lookAtWhat: '请查看其结果。',
  jobNotCalled: '任务“{job}”不能中途取消。',
  putsSomethingIn: '它会将内容整体就位；若现在中断，无法得知是否已完成。',
  waitForHas: '请等待：它有自己的截止时间。',
  jobsOnMembers: '已有 {jobsMax} 个任务在处理成员的文件。',
  eachReadsWhole: '每个任务都会读取整个数据目录，同时进行更多任务会拖慢成员；未执行任何操作。',
  waitUntilOne: '请等待其中一个完成，然后重试。',
  jobCalledOff: '任务“{job}”已取消。',
  whatHadDone: '此前已完成的部分保持有效。',
  beginAgainGo: '如需继续，请重新开始。',
  jobNotDone: '任务“{job}”未能在 {Math} 秒内完成。',
  processEndedDisk: '其进程已被结束；磁盘非常慢，或其中的数据非常多。',
  lookAtHealth: '请检查磁盘的健康状况，然后重试。',
  jobFailed: '任务“{job}”失败：{problem}。',
  processOwnMembers: '它是独立的进程，不影响成员。',
  repeatIfFails: '请重试。若再次失败，请检查数据目录的剩余空间和权限。',
  thereNoJob: '没有名为“{name}”的任务',
  jobNotUnderstood: '无法理解该任务：{problem}。',
  supervisorAndProgram: '监管进程与该程序的版本不同；未执行任何操作。',
  buildMusterAgain: '请重新构建 Muster，然后重试。',
};

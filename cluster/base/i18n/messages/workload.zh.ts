/** Chinese messages: workload. */
import type { Translation } from '../template.ts';
import type { workloadMessages } from './workload.en.ts';

export const workload: Translation<typeof workloadMessages> = {
  said: '它输出：{error}',
  exitCode: '退出码 {code}',
  processEnded: '其进程已结束：{how}',
  didNotBegin: '它未能在 {beginTimeoutMs} 秒内开始',
  workloadRunningAlready: '工作负载已在运行。',
  thereOneAt: '同时只能有一个，以免测量结果受其自身影响；未做任何更改。',
  stopFirstMuster: '请先停止它：`muster workload stop`。',
  noWorkloadRunning: '没有运行中的工作负载。',
  thereNothingStop: '没有可停止或可判定的内容。',
  startOneMuster: '请启动一个：`muster workload start`。',
  workloadDidNot: '工作负载未能开始：{problem}。',
  processEndedEnsemble: '其进程已被结束；集群保持原状。',
  lookAtMuster: '请查看 `muster status`：必须有多数成员正常工作。然后重试。',
  thereNoVerdict: '无法判定工作负载：{problem}。',
  whetherEveryPromise: '无法得知各项承诺是否都得到遵守。历史记录已保留。',
  judgeWithMuster: '请用 `muster check FILE --model znode` 判定；`muster workload status` 会给出文件名。',
  noMajorityWorks: '没有多数成员在工作',
  member: '成员 {member}',
  noAnswerWithin: '{answerTimeoutMs} 秒内没有响应',
  said2: '它返回“{kind}”',
};

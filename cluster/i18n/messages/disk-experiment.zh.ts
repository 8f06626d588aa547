/** Chinese translation of disk-experiment.en.ts. */
import type { ErrorTranslation } from '../define-errors.ts';
import type { Translation } from '../template.ts';
import type { diskExperimentErrors, diskExperimentMessages } from './disk-experiment.en.ts';

export const diskExperiment: Translation<typeof diskExperimentMessages> &
  ErrorTranslation<typeof diskExperimentErrors> = {
  preparing: '一家商店正在存储订单，磁盘即将丢失。',
  undecided:
    '从哪一份数据副本继续。幸存的成员先停止了，实验客户端随后才写入最新的订单。这些订单只存在于丢失的磁盘上，因此每种选择都要放弃一些已确认的写入。',
  decided: '必须由人选择从哪一份数据副本继续。{loss}这些写入晚于该副本。',
  disksReturned: '无需决定，因为磁盘已经找回。只有磁盘永久丢失时才需要强制恢复。',

  notReady: {
    what: '此实验需要至少有三个投票成员的健康集群，并且没有生效中的故障。',
    todo: '运行 `muster doctor` 查看下一步。',
  },
  writeFailed: {
    what: '实验无法写入 {path}。{problem}',
    todo: '请删除该 znode 或更正它的 ACL，然后重新运行实验。',
  },
  cancelled: { what: '实验在磁盘丢失之前已结束。', todo: '请重新运行。' },
};

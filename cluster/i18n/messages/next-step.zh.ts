/** Chinese translation of next-step.en.ts. */
import type { ErrorTranslation } from '../define-errors.ts';
import type { Translation } from '../template.ts';
import type { nextStepErrors, nextStepMessages } from './next-step.en.ts';

export const nextStep: Translation<typeof nextStepMessages> & ErrorTranslation<typeof nextStepErrors> = {
  members: '成员 {members}',
  permissions: '数据目录的写权限',

  wait: '等待',
  waitForOperation: '正在注入故障或执行恢复。',
  waitForProcess: '成员 {member} 正在启动或停止。',
  waitForChange: '成员 {member} 的成员变更正在进行。',
  waitForElection: '运行中的成员正在尝试选举领导者。',
  waitForMember: '成员 {member} 正在连接领导者并追赶进度。',
  waitForMeasurements: 'Muster 没有发现其他需要修复的问题。剩余的警告反映的是最近一分钟内的情况。',
  inspect: '等待检查完成',
  inspectWhy: 'Muster 正在读取数据目录，因为其内容决定了哪个步骤是安全的。',

  resume: '恢复运行成员 {member}',
  resumeWhy: '它的进程已被挂起，恢复后内存和数据都保持不变。',
  repairLinks: '修复{who} 的网络',
  repairLinksWhy: '只有链路能及时传递消息，成员才能投票和复制。',
  repairClientLinks: '修复{who} 的客户端网络',
  repairClientLinksWhy: '如果请求不能及时到达，客户端会失去会话。',
  repairClient: '修复 {client} 的网络',
  repairClientWhy: '该故障只影响这个客户端，因此无需修复任何成员。',
  repairDisk: '修复{who} 的磁盘',
  repairDiskWhy: '只有磁盘存储了写入，成员才能确认它。',
  repairClock: '修复{who} 的时钟',
  repairClockWhy: 'znode 的时间戳来自当时领导者的时钟。',
  repairLoad: '停止{who} 上行为异常的客户端',
  repairLoadWhy: '它们与其他客户端争用资源，而重启成员只会增加负载。',
  repairRemovedMembers: '停止{who} 的旧进程',
  repairRemovedMembersWhy: '它运行在已从集群中移除的数据目录上。',
  correct: '更正成员 {member} 的配置',
  correctWhy: '更正以下设置之前，该成员无法正常工作：{settings}。',
  ownHistoryPreview:
    '成员 {member} 曾独自组成集群并担任领导者。它的数据将移到其 `aside` 文件夹，因此集群不会包含它单独接受的写入。',

  start: '启动成员 {member}',
  startUncheckedWhy: '它会先自检数据目录，再补齐落后的写入。',
  startWhy: '它的数据目录可用，因此只需补上错过的写入。',
  startForQuorumWhy: '它的数据目录可用，而集群需要多数投票成员。',
  startBehindWhy: '它缺少数据，但其他成员已有领导者，它可以从领导者同步。',
  restart: '重启成员 {member}',
  restartWhy: '问题出在正在运行的进程中，新进程会从磁盘重建状态。',
  restartStuckWhy: '它在 {seconds} 秒内没有恢复，而 Muster 没有在其网络或文件中发现故障。',
  stop: '停止{who}',
  stopWhy: '它们选出的领导者缺少成员 {member} 的数据，在恢复之前不能再接受写入。',
  campaign: '在成员 {member} 上发起选举',
  campaignWhy: '选举为手动模式，且可以担任领导者的成员中，没有谁的日志比成员 {member} 更新。',

  replace: '替换成员 {member}',
  replaceWhy: '替换后的成员会从领导者接收全部数据。',
  resynchronize: '重新同步成员 {member}',
  resynchronizeWhy: '移开它的文件后，它会在下次启动时从领导者接收全部数据。',
  directoryMissing: '成员 {member} 的数据目录已丢失。',
  directoryDamaged: '成员 {member} 的数据目录已损坏。',
  directoryRejected: '成员 {member} 拒绝在其数据目录上启动。',
  directoryUnusable: '成员 {member} 的数据目录不能重新加入集群。',
  cannotJoin: '成员 {member} 无法依靠现有数据追上进度。',
  remove: '移除成员 {member}',
  removeWhy: '它没有进程，却仍计入法定人数。',
  finishChange: '继续成员 {member} 的变更',
  finishChangeWhy: '此变更完成之前，无法开始其他成员变更。',

  recover: '从成员 {member} 强制恢复',
  recoverWhy: '仍有数据的成员太少，无法构成法定人数。其中成员 {member} 的写入最新。',
  recoverServersWhy: '数据完整的服务器太少，无法安全地选举。其中成员 {member} 的写入最新。',
  recoverKeeps:
    '成员 {member} 以自己的数据单独继续运行，所有会话都会过期。之后必须替换其他成员（{members}）。',
  recoverServersKeeps: '每个成员都将得到成员 {member} 的 {znodes} 个 znode，旧文件将被归档。',
  sessionsKept: '会话会保留。',
  sessionsExpire: '所有会话都会过期。',
  recoverLoses: '日志中至少丢失 {count} 个之后的条目，它们可能已被确认。',
  rebuild: '从最新备份重建',
  rebuildWhy: '没有可读的数据目录，因此备份是数据的唯一副本。',
  rebuildNewerWhy: '仍有数据的成员太少，无法构成法定人数，而备份比它们的数据更新。',
  rebuildOlderWhy: '剩余的数据已包含备份中的全部写入。只有在不信任剩余数据时才选择它。',
  rebuildKeeps: '每个成员都将得到备份中的 {znodes} 个 znode，所有会话都会过期。旧文件将被归档。',

  freeSpace: '释放磁盘空间',
  freeSpaceWhy:
    '{folder} 所在的卷已满，成员无法存储写入。请删除该卷上的其他文件，或运行 `muster archive prune`。',
  inspectionFailed: '使数据目录可读',
  inspectionFailedWhy: 'Muster 无法判断哪个步骤是安全的，并会继续重试。{problem}{todo}',
  examineCopies: '检查剩余的数据',
  examineCopiesWhy:
    '数据还有一份副本，但 Muster 无法使用它。{problem}如果无法修复，可用 `muster reset` 放弃它。',
  backupUnreadable: '无法读取备份 {name}：{problem}。',
  readLogs: '查看成员的日志',
  readLogsWhy: '成员在重启后仍未恢复，Muster 不知道原因。`muster logs` 会显示它们报告的内容。',

  reset: '重新开始',
  resetWithoutData: '没有可读的数据目录，也没有备份，因此数据无法恢复。',
  resetPreview:
    '新集群没有任何 znode。旧数据将移入归档，流量和所有故障都会结束，你自己的客户端需要重启。设置和备份会保留。',

  directoryUnknown: {
    what: '无法读取成员 {member} 的数据目录，因此它可能仍有数据：{problem}。',
    todo: '请先解决该问题。如果数据已永久丢失，请在“恢复”页面或用 `muster recover` 继续。',
  },
  notPractice: {
    what: '只有本地集群可以被替换为新集群。',
    todo: '请结束演练或预演，或用 --data 选择本地集群。',
  },
  notHealthy: {
    what: '旧集群已归档到 {archive}，但新集群尚未恢复健康。',
    todo: '运行 `muster doctor` 查看下一步。',
  },
};

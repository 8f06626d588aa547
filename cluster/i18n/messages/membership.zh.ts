/** Chinese messages for membership changes and leadership actions. */

import type { ErrorTranslation } from '../define-errors.ts';
import type { Translation } from '../template.ts';
import type { membershipErrors, membershipMessages } from './membership.en.ts';

export const membership: Translation<typeof membershipMessages> & ErrorTranslation<typeof membershipErrors> =
  {
    noNewLeader: '没有其他成员接任',
    notElected: '成员 {member} 未成为领导者',
    snapshotIncomplete: '成员 {members} 的快照未完成',
    learnerNotAdded: '成员 {member} 未能作为学习者加入',
    notPromoted: '成员 {member} 未能提升为投票成员',
    leadershipNotTransferred: '没有其他成员从成员 {member} 接任',
    notRemoved: '成员 {member} 未能移除',
    noProgress: '成员 {member} 未收到任何数据',
    noProgressLinkCut: '成员 {member} 未收到任何数据：与领导者（成员 {leader}）之间的链路可能已切断',

    stepFailed: '步骤“{step}”无法执行：{reason}。',
    stepFailedDetail: '成员 {member} 的变更已停止；已完成的步骤保持有效。',
    stepFailedHint: '请排除原因，然后用 `muster member continue` 继续，或用 `muster member abort` 放弃变更。',
    noFreePorts: '没有为成员 {member} 找到空闲端口。',
    learnerDown: '成员 {member} {state}，因此无法追赶。',
    archiveFailed: '无法归档成员 {member} 的数据目录：{problem}。',
    stepNotRecorded: '步骤“{step}”无法记录，因此未开始执行。{reason}',
    completionNotRecorded: '所有步骤均已完成，但无法记录变更已结束。{reason}',
    completionNotRecordedDetail: '成员已按要求变更；记录中仍显示变更未完成。',
    notRecordedHint: '请检查该文件夹的权限和剩余空间，然后用 `muster member continue` 继续。',

    oneChangeAtATime: '同一时间只能进行一项成员变更。',
    notLearner: '成员 {member} 不是学习者，而是{status}。',
    notLearnerDetail: '只有学习者才能提升。',
    alreadyVoterHint: '无需操作：它已有投票权。',
    replaceFirstHint: '请先替换该成员：`muster member replace {member}`。',
    portUsedByMember: '成员 {member} 占用了其中一个端口',
    portInUse: '端口 {port} 已被占用',

    rejected: '成员 {responder} 拒绝了请求：{reason}。',
    rejectedForMember: '成员 {responder} 拒绝了关于成员 {member} 的请求：{reason}。',
    rejectedHint: '请查看 `muster status`，排除其中显示的问题后重试。',
    reasonNotLeader: '它已不是领导者',
    reasonBacklogFull: '等待提交的内容过多',
    reasonTransferring: '领导权正在移交',
    reasonChanging: '上一次成员变更尚未完成',
    reasonUnknownMember: '该成员不存在',
    reasonAlreadyMember: '它已经是成员',
    reasonNotVoter: '它不是投票成员',
    reasonNotLearner: '它不是学习者',
    reasonLagging: '它落后过多或没有响应',
    reasonWouldLoseQuorum: '剩余的投票成员目前无法构成多数',
    reasonLastVoter: '它是唯一的投票成员',
    reasonRemoved: '该成员的此实例已被移除',
    reasonIneligible: '它正在修复日志、已隔离自身，或磁盘有问题',
    reasonAlreadyLeader: '它已经是领导者',
    reasonSnapshotRunning: '正在创建快照',
    reasonNothingApplied: '自上次快照以来没有新内容',

    timedOut: {
      what: '{seconds} 秒内，{failure}。',
      meaning: '它仍可能发生。此前已完成的步骤保持有效。',
      todo: '请查看 `muster status`，然后用 `muster member continue` 继续，或用 `muster member abort` 放弃变更。',
    },
    noLeader: {
      what: '集群没有领导者。',
      meaning: '此操作需要领导者和达到法定人数的投票成员。',
      todo: '请启动或继续成员，或修复网络；若为手动选举，请执行 `muster campaign N`。若多数成员已永久丢失，请参阅 `muster recover`。',
    },
    changeUnfinished: {
      what: '有一项变更尚未完成：{kind}成员 {member}。',
      todo: '请继续完成：`muster member continue`；或就此放弃：`muster member abort`。',
    },
    changeRunning: {
      what: '有一项变更正在进行：{kind}成员 {member}。',
      todo: '请等待其完成：`muster status` 会显示进度。',
    },
    noUnfinishedChange: {
      what: '没有未完成的成员变更。',
      todo: '请查看 `muster status`。',
    },
    changeUncommitted: {
      what: '上一次投票成员变更尚未提交。',
      todo: '请稍候重试。若持续如此，则旧的或新的投票成员缺少多数：请启动它们。',
    },
    wouldLoseQuorum: {
      what: '若没有成员 {member}，其余 {remaining} 个投票成员中只有 {available} 个能工作，而需要 {needed} 个。',
      meaning: '集群将停止接受写入。',
      todo: '请先恢复另一个投票成员，或添加一个：`muster member add --promote`。',
    },
    lastVoter: {
      what: '成员 {member} 是唯一的投票成员。',
      meaning: '移除它会丢失已确认的写入。',
      todo: '请先添加另一个投票成员：`muster member add --promote`。',
    },
    tooManyMembers: {
      what: '集群已有 {limit} 个成员，达到上限。',
      meaning: '每个成员都是本机上的一个进程，而每次写入都要等待投票成员的多数。',
      todo: '请先移除一个：`muster member remove N`。',
    },
    alreadyMember: {
      what: '成员 {member} 已存在。',
      todo: '请换一个编号，或先移除该成员：`muster member remove {member}`。',
    },
    portsUnavailable: {
      what: '成员 {member} 无法使用所要求的端口：{reason}。',
      meaning: '每个成员都需要独立的客户端端口和成员间端口。',
      todo: '请选择其他端口。',
    },
    noSuccessor: {
      what: '成员 {member} 是领导者，且没有其他投票成员可以接任。',
      meaning: '移交领导权需要另一个可连通的投票成员。',
      todo: '请启动另一个投票成员，并等待它追上。',
    },
    leaderActive: {
      what: '成员 {leader} 是领导者，并有多数成员跟随。',
      meaning: '仍与领导者保持联系的成员不会投票给成员 {member}。',
      todo: '请改为移交领导权：`muster transfer {member}`。',
    },
    alreadyLeader: {
      what: '成员 {member} 已经是领导者。',
      todo: '如需更换领导者，请移交给其他成员：`muster transfer`，可指定编号，也可不指定。',
    },
    notRunning: {
      what: '成员 {member} {state}。',
      meaning: '只有运行中的成员才能执行此操作。',
      todo: '请先启动它：`muster start {member}`。',
    },
  };

/** Chinese translation of repair.en.ts. */
import type { Translation } from '../template.ts';
import type { repairMessages } from './repair.en.ts';

export const repair: Translation<typeof repairMessages> = {
  operator: '操作员',
  autopilot: '自动恢复',
  timer: 'Muster ',
  outside: '外部进程',

  started: '启动了{who}',
  stopped: '停止了{who}',
  resumed: '唤醒了{who}',
  restarted: '重启了{who}',
  replaced: '替换了{who}',
  added: '添加了{who}',
  promoted: '提升了{who}',
  removed: '移除了{who}',
  failedToAdd: '未能添加{who}',
  failedToPromote: '未能提升{who}',
  failedToRemove: '未能移除{who}',
  failedToReplace: '未能替换{who}',
  transferred: '切走了{who}的领导权',
  drained: '迁走了{who}的客户端',
  repairedLinks: '修复了{who}的网络',
  repairedClientLinks: '修复了{who}的客户端网络',
  repairedDisk: '修复了{who}的磁盘',
  repairedClock: '校正了{who}的时钟',
  corrected: '改正了{who}的配置',
  stoppedLoad: '停止了{who}上的异常客户端',
  stoppedRemovedMembers: '停止了{who}的旧进程',
  repairedClient: '修复了 {client} 的网络',
  undidFault: '撤销了“{fault}”故障',
  undidClientFault: '撤销了 {client} 的故障',
  beganRecovery: '发起了强制恢复',
  beganRebuild: '发起了重建',
  undoneLabel: '撤销了故障',

  unspecified: '进行了一次修复。',
  done: '{actor}{action}。',
  doneOnTime: '故障达到设定时长，Muster {action}。',
  noneObserved: '{duration}后集群恢复健康，未观察到修复操作。',
  doneAfter: '{duration}后，{actor}{action}。',
  ended: '“{fault}”故障已无影响。',

  compared: '恢复耗时：手动 {manual}，自动恢复 {autopilot}。',
  comparedUnaided: '恢复耗时：手动 {manual}，开启自动恢复 {autopilot}（自动恢复未介入）。',

  willStart: '自动恢复将启动成员 {member}。',
  willResume: '自动恢复将唤醒成员 {member}。',
  willRestart: '自动恢复将重启成员 {member}。',
  willReplace: '自动恢复将替换成员 {member}。',
  willNot: '自动恢复不处理这一步，需手动操作。',
};

/** Chinese translation of lanes.en.ts. */
import type { Translation } from '../template.ts';
import type { laneMessages } from './lanes.en.ts';

export const lanes: Translation<typeof laneMessages> = {
  others: '其他 {count} 个客户端',
  muster: '{count} 个内置客户端',

  killed: '{who}被杀',
  down: '{who}宕机',
  stopped: '{who}已停止',
  paused: '{who}被挂起',
  cutOff: '{who}被隔离',
  fault: '{fault}：{who}',
  failure: '故障',
  elected: '成员 {member} 当选',
  operator: '手动{action}',
  autopilot: '自动恢复{action}',
  timer: '定时器{action}',
  outside: '外部进程{action}',
  expiry: '{count} 个会话过期',
  expired: '{clients} 的会话已过期。',
  truncation: '日志截断',
};

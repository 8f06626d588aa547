/** Simplified Chinese messages for cluster health. */
import type { Translation } from '#i18n/template.ts';
import type { en } from './health.en.ts';

export const zh = {
  'health.healthy': '健康：{working}/{total} 正常，可再失去 {tolerance} 个',
  'health.degraded': '降级：{working}/{total} 正常，可再失去 {tolerance} 个',
  'health.notResponding': '无响应：{unresponsive}/{total}',
  'health.noQuorum': '失去法定人数：{working}/{total} 正常，拒绝写入已 {span}',
  'health.noLeader': '没有领导者：写入已等待 {span}',
  'health.short.noLeader': '没有领导者',
  'health.short.noQuorum': '失去法定人数：{working}/{total}',
  'health.short.healthy': '健康：{working}/{total}',
  'health.short.degraded': '降级：{working}/{total}',
  'health.short.stopped': '已停止',
  'health.stopped': '已停止：{total} 个成员均未运行',
  'health.unknown': '健康状况尚不明确',
  'health.asOf': '{age}的状态',
  'health.reasons': '集群健康状况',
  'health.clientsFailing': '客户端请求失败：{total} 个成员中 {working} 个正常运行',
  'health.clientsFailingDetail': '工作负载的请求正在失败或超时。请查看指标、客户端和进程日志。',
  'health.noReasons': '所有成员工作正常，所有链路畅通。',
  'health.withheld': '无辅助演练不显示诊断结果。即使状态为健康，客户端也可能受到影响。',
  'health.since': '已持续 {span}',
  'health.tolerance': '容错数',
  'problem.repairing': '修复中',
  'problem.fenced': '已隔离自身',
  'problem.diskFull': '磁盘已满',
  'problem.diskFailing': '磁盘故障',
  'level.info': '信息',
  'level.warn': '警告',
  'level.error': '错误',

  'health.explain': '运维手册',
  'health.degradedFully': '降级：{working}/{total}，已无冗余',
} as const satisfies Translation<typeof en>;

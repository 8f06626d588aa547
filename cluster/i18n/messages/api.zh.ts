/** Chinese messages for validation errors in API input. */
import type { Translation } from '../template.ts';
import type { apiMessages } from './api.en.ts';

export const api: Translation<typeof apiMessages> = {
  invalidBackupName: '不是有效的备份名称',
  notAbsolutePath: '不是绝对路径',
  lengthMismatch: '长度与 base64 数据不一致',
  notDecimalId: '不是十进制编号',
  invalidTarget:
    '不是有效的目标：可用成员编号（如 1,3），或 leader、follower、followers、minority、majority、all、random、random:2',
  invalidAlias: '不是有效的成员别名（如 $victim）',
  sessionTimeoutRange: '最短会话超时（{min} 毫秒）大于最长会话超时（{max} 毫秒）',
  invalidZnodePath: '必须是 Znode 的绝对路径，例如 /app/config',
  invalidApplicationCommand: '应为一行文本，且不含不可见字符或大段空格',
  invalidPlayerName: '应为不含不可见字符的名字',
  invalidDrillFileName: '必须是文件名，例如 my-drill.yaml',
  invalidOperator: '必须是 person、none、reference、careless、accepted:NAME、wrong 或 wrong:NAME',
  tooManyFaults: '一个计划最多注入 {max} 个故障',
  expectedString: '应为字符串',
  expectedNumber: '应为数字',
  expectedInteger: '应为整数',
  expectedBoolean: '应为 true 或 false',
  expectedArray: '应为数组',
  expectedObject: '应为对象',
  expectedType: '类型应为 {type}',
  atLeast: '不能小于 {limit}',
  atMost: '不能大于 {limit}',
  greaterThan: '必须大于 {limit}',
  lessThan: '必须小于 {limit}',
  minLength: '长度不能小于 {limit}',
  maxLength: '长度不能大于 {limit}',
  oneOf: '必须是以下值之一：{values}',
  startsWith: '必须以“{prefix}”开头',
  invalidFormat: '必须符合格式 {format}',
  unknownFields: '未知字段：{fields}',
  invalidValue: '值无效',
};

/** Chinese messages: api. */
import type { Translation } from '../template.ts';
import type { apiMessages } from './api.en.ts';

export const api: Translation<typeof apiMessages> = {
  notNameBackup: '不是备份的名称',
  notAbsolutePath: '不是绝对路径',
  lengthDoesNot: '长度不符合 base64',
  notDecimalId: '不是十进制编号',
  notTargetMembers:
    '不是有效的目标：可用成员编号（如 1,3），或 leader、follower、followers、minority、majority、all、random、random:2',
  notNameCast: '不是演练角色的名称',
  shortestSessionTimeout: '最短会话超时（{min} 毫秒）大于最长会话超时（{max} 毫秒）',
  pathMadeNames: '路径由名称组成，每个名称前有一个斜杠，例如 /app/config',
};

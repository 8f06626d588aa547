/** Chinese messages about the server list in a repair plan. */
import type { Translation } from '../template.ts';
import type { membershipPlanMessages } from './membership-plan.en.ts';

export const membershipPlan: Translation<typeof membershipPlanMessages> = {
  edit: '{server} 的服务器列表将从 {before} 改为 {after}。',
  noServers: '空列表',
  editReason: '新列表来自最新的数据。如果旧列表属于您已经开始的成员变更，请改为手动完成该变更。',
  confirm: '如要接受此服务器列表，请加上 `--confirm {id}` 重新运行命令。',
  confirmInConsole: '计划需要您对服务器列表做出决定。',
  confirmed: '已确认此服务器列表：{summary}',
  undecided: '证据无法表明哪一份服务器列表是正确的：服务器 {first}，还是服务器 {second}。',
  chooseList: '为每个成员写入此列表，且不启动其他服务器：{lines}。',
  changed:
    '修复开始时的成员是服务器 {before}，但服务器列表现在包含 {after}。如果这不是有意的，请更正每台服务器上的列表。',
  obsoleteQuorum: '已达到法定人数并提供服务的服务器使用的是过时的服务器列表。最新的列表包含服务器 {roles}。',
  runsWithOldList: '以下服务器仍在使用修改之前的服务器列表，因此将被重启：{servers}。',
  countsMore:
    '以下服务器仍将其文件中已不再列出的投票者计算在内：{servers}。这些投票者可以达到法定人数，因此可能拥有所列服务器都没有的写入。',
  unknownWithoutQuorum:
    '以下服务器的配置在启动后被修改过，且它们不报告自己的服务器列表：{servers}。它们无法达到法定人数，因此本计划将按其文件中的列表重启它们。',
  unknownInQuorum:
    '领导者的配置在启动后被修改过，且它不报告自己的服务器列表。如果它计算的投票者多于其文件所列，停止{servers}可能导致服务中断。',
  listInFiles: '文件中列出的是 {lines}。',
  retired:
    '最新的服务器列表不包含未提供服务的{servers}，因此 Muster 不会改动它们。请将其从来源中移除；如果已经退役，请禁用其服务。',
  notListed:
    '最新的服务器列表不包含未提供服务的{servers}，也没有证据表明其曾是成员。如果是新服务器，请将其 `server.N` 行加入每份列表（包括它自己的列表），依次重启各成员，然后启动它。如果已经退役，请将其从来源中移除。',
  notInDynamicList:
    '最新的服务器列表不包含未提供服务的{servers}，也没有证据表明其曾是成员。如果是新服务器，请用包含其自身配置行的列表启动它，再用 `reconfig -add` 添加。如果已经退役，请将其从来源中移除。',
  notYetListed:
    '配置中已列出未提供服务的{servers}，但正在运行的成员仍在使用旧列表。请依次重启各成员（领导者最后），然后启动新列出的服务器。',
  servesUnlisted:
    '这些服务器正在提供服务，但最新的服务器列表不包含它们：{servers}。新服务器应加入每份列表，已退役的服务器应停止。',
};

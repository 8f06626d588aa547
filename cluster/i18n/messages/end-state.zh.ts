/** Chinese messages for the state in which the operator leaves a drill. */
import type { Translation } from '../template.ts';
import type { endStateMessages } from './end-state.en.ts';

export const endState: Translation<typeof endStateMessages> = {
  znodesMissing: '故障前存在的 {count} 个节点已丢失：{paths}。',
  valuesChanged: '与修复无关的 {count} 个节点的值已改变：{paths}。',
  aclsChanged: '{count} 个节点的 ACL 已改变：{paths}。',
  noDataFiles: '其数据目录中没有快照，也没有日志。',
  foreignDirectory: '其数据目录属于另一个成员。',
  filesEndEarly: '启动时只能加载到事务 {zxid}，而它已应用到 {applied}。',
  membershipChanged: '集群应有 {intended} 个投票成员，但现有 {members} 个成员，其中 {voters} 个是投票成员。',
  serverListChanged: '成员 {member} 的 `zoo.cfg` 所列的服务器或端口与集群应有的不同。',
  noBaseline: '演练在准备阶段即已结束，因此没有比较节点。',
  treeUnknown: '无法将节点与故障前的状态比较。{reason}',
  treeTooLarge: '树中的节点超过 {limit} 个。',
  restartUnknown: 'Muster 未能完成重启测试。{reason}',
  loggedOutOfOrder:
    '重启后的树有差异，因为成员 {member} 乱序记录了事务。这是 ZooKeeper 的缺陷（ZOOKEEPER-4394），不计为损害。',
  filesIncomplete: '成员 {member} 的文件没有完整保存其数据。{reason}',
  filesUnknown: 'Muster 未能读取数据目录。{reason}',
  restartTooSlow: '本机速度过慢或内存不足，无法启动各成员。',
  interrupted: '演练被中断。',
  didNotStart: '成员 {member} 未能再次启动。{reason}',
  exitCode: '其退出码为 {code}。',
  didNotRejoin: '成员 {member} 已再次启动，但未在 {duration} 内加入法定人数。',
  noLeader: '重启后 {duration} 内，各成员未就领导者达成一致。',
  notUsable: '成员 {member} 未通过重启后的测试。{reason}',
  writeFailed: '在 {path} 下写入失败：{reason}',
  lostInRestart: '{count} 个节点丢失或已过时：{paths}。',
  javaEnvInvalid: '成员 {member} 的 `java.env` 有语法错误，`zkServer.sh` 无法加载：{reason}',
  javaEnvUnknown: 'Muster 未能检查成员 {member} 的 `java.env` 的语法：{reason}',
  notSet: '默认值',
  settingChanged: '`{name}` 从 {from} 改为 {to}。',
  serverSettingChanged: '成员 {members} 的 `{name}` 从 {from} 改为 {to}。',
  unsafeSetting: '{change}修复不需要此选项，而且它会危及数据。',
  quotaSet: '在 {path} 上设置了配额。',
  manualElections: '本演练关闭了自动选举，因此没有重启各成员。',
};

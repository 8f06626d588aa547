/** Chinese messages for the state in which the operator leaves a drill. */
import type { Translation } from '../template.ts';
import type { endStateMessages } from './end-state.en.ts';

export const endState: Translation<typeof endStateMessages> = {
  znodesMissing: '故障前存在的 {count} 个节点已丢失：{paths}。',
  valuesChanged: '与修复无关的 {count} 个节点的值已改变：{paths}。',
  aclsChanged: '{count} 个节点的 ACL 已改变：{paths}。',
  wouldNotRestart: '成员 {member} 无法带着自己的数据重启。{reason}',
  noDataFiles: '其数据目录中没有快照，也没有日志。',
  foreignDirectory: '其数据目录属于另一个成员。',
  filesEndEarly: '启动时只能加载到事务 {zxid}，而它已应用到 {applied}。',
  membershipChanged: '集群应有 {intended} 个投票成员，但现有 {members} 个成员，其中 {voters} 个是投票成员。',
  serverListChanged: '成员 {member} 的 `zoo.cfg` 所列的服务器或端口与集群应有的不同。',
  noBaseline: '演练在准备阶段即已结束，因此没有比较节点。',
  treeUnknown: '无法将节点与故障前的状态比较。{reason}',
  treeTooLarge: '树中的节点超过 {limit} 个。',
  restartsUnknown: '无法确定各成员能否带着自己的数据重启。{reason}',
  restartUnknown: '成员 {member} 没有响应，因此无法确定它能否重启。',
  untriedJvmOptions: '成员 {member} 的 `java.env` 已更改，因此无法确定它能否重启。',
  loggedOutOfOrder:
    '成员 {member} 重新加入时乱序记录了事务，因此下次启动可能加载较旧的值。这是 ZooKeeper 的缺陷（ZOOKEEPER-4394），不计为损害。',
  needsShell: '检查其配置需要 POSIX shell。',
};

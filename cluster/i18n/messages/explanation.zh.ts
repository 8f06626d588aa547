/** Chinese translation of explanation.en.ts. */
import type { Translation } from '../template.ts';
import type { explanationMessages } from './explanation.en.ts';

export const explanation: Translation<typeof explanationMessages> = {
  member: '成员 {member}',
  leader: '领导者（成员 {member}）',
  members: '成员 {members}',
  term: '任期 {term}',
  ballot: '提案编号 {term}',
  epoch: 'epoch {term}',

  killed: '{who}被 SIGKILL 终止',
  signalled: '{who}的进程被 {signal} 终止',
  exited: '{who}的进程以退出码 {code} 退出',
  ended: '{who}的进程意外结束',
  failed: '{who}因错误而停止（{reason}）',
  stopped: '{who}被关闭',
  paused: '{who}被 SIGSTOP 挂起',
  suspended: '{who}的进程被信号挂起',
  isolated: '网络将{who}与其他成员隔离',
  slowDisk: '{who}的每次磁盘写入被延迟 {delay}',
  slowLinks: '{who}的链路上的消息被延迟 {delay}',
  injected: '向{who}注入了故障“{fault}”',
  requested: '{who}收到了发起选举或转移领导权的请求',
  moreCauses: '{causes}，随后又发生 {count} 个故障',
  twoCauses: '{first}，并且{second}',
  leaderReplaced: '{who}失去了角色，Muster 没有观察到原因',
  quorumLost: '法定人数丢失，Muster 没有观察到原因',
  cause: '{cause}。',

  tooFewRunning: '{total} 个投票成员中只有 {running} 个能响应，而写入需要 {majority} 个，因此服务已停止。',
  noLeader: '还没有成员赢得多数派（{total} 个投票成员中的 {majority} 个），因此没有领导者来接受写入。',
  tooFewFollowing:
    '成员 {leader} 是领导者，但无法确认它拥有正常工作的多数派（{total} 个投票成员中的 {majority} 个），而每次写入都需要多数派。',
  leaderCutOff:
    '成员 {leader} 仍以领导者身份运行，但无法联系到多数派（{total} 个投票成员中的 {majority} 个），因此无法提交写入。',
  leaderStalled: '成员 {leader} 仍被报告为{term} 的领导者，但它没有完成写入。',
  elected:
    '多数派（{total} 个投票成员中的 {majority} 个）仍然可用，并在 {duration} 后选出成员 {leader} 为{term} 的领导者，因此服务得以继续。',
  electedAfterOutage:
    '由于没有多数派（{total} 个投票成员中的 {majority} 个），服务停止了；{duration} 后多数派恢复，并选出成员 {leader} 为{term} 的领导者。',
  electedLater:
    '多数派（{total} 个投票成员中的 {majority} 个）在 {duration} 后选出成员 {leader} 为{term} 的领导者，因此写入又可以提交了。',
  resumed:
    '有 {duration} 无法确认领导者拥有多数派（{total} 个投票成员中的 {majority} 个），之后成员 {leader} 继续担任{term} 的领导者。',
  continued:
    '成员 {leader} 仍是{term} 的领导者；写入只需要 {total} 个投票成员中的 {majority} 个，因此服务得以继续。',
  unchanged:
    '成员 {leader} 仍是{term} 的领导者并保持多数派（{total} 个投票成员中的 {majority} 个），因此无需选举。',

  noClients: '当时没有运行工作负载，因此没有测量对客户端的影响。',
  measuring: '正在测量对客户端的影响。',
  clientsWaiting: '客户端已有 {gap} 没有写入得到确认，{failures}。',
  clientsSaw: '对客户端而言，两次得到确认的写入之间的最长间隔为 {gap}，{failures}。',
  clientsSlowed:
    '对客户端而言，两次得到确认的写入之间的最长间隔为 {gap}，写入延迟（p99）最高为 {latency}，没有请求失败。',
  noFailures: '没有请求失败',
  failures: '{count} 个请求失败或超时',

  downTitle: '停止',
  pausedTitle: '挂起',
  faultTitle: '故障',
  healedTitle: '已修复',
  startedTitle: '启动',
  resumedTitle: '恢复运行',
  started: '成员 {member} 使用其磁盘上的数据启动。',
  continues: '成员 {member} 从挂起处继续运行。',
  healed: '故障“{fault}”已修复。',

  looking: '成员 {member} 没有领导者，开始寻找领导者。',
  leading: '成员 {member} 赢得选举，等待法定数量的跟随者完成同步。',
  following: '成员 {member} 接受选举结果并连接领导者。',
  voteTitle: '投票给 {leader}',
  ownVote: '成员 {member} 在第 {round} 轮投票给成员 {leader}（zxid {zxid}）。',
  vote: '成员 {member} 收到成员 {from} 在第 {round} 轮投给成员 {leader}（zxid {zxid}）的票。',
  knownLeader: '成员 {from} 告诉成员 {member}：成员 {leader} 是领导者。',
  syncDiff: '成员 {member} 从领导者接收它缺少的事务（如果有）。',
  syncSnapshot: '成员 {member} 用领导者的快照替换自己的数据。',
  syncTruncate: '成员 {member} 截断自己的日志以与领导者一致。',
  quorumTitle: '法定人数',
  quorum: '成员 {member} 获得法定数量的支持者（{members}），开始在 epoch {term} 提供服务。',
};

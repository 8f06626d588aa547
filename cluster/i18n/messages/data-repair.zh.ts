/** Chinese messages about what a repair owes to clients: their writes, their connections and the import of a history. */
import type { Translation } from '../template.ts';
import type { dataRepairMessages } from './data-repair.en.ts';

export const dataRepair: Translation<typeof dataRepairMessages> = {
  electedWithout:
    '{source}所在的一方达到法定人数完成选举时，不包含{servers}的最后几个事务，并继续提供服务。没有客户端见过这些事务成功，除非某个投票者丢失了数据而其文件无法体现，例如恢复了磁盘镜像。',
  startWithout: '以拥有上一任领导者历史的{source}为核心形成法定人数，其余服务器随后逐台加入。',
  proposalsLeftOut:
    '{servers}的 {count} 个事务未被采用（{zxids}）。没有证据表明它们已提交。它们已保存在 {path}。',
  leftOut: '{servers}的 {count} 个事务未被采用（{zxids}）。它们已保存在 {path}。',
  partlyLeftOut: '除已导入的更改外，{servers}的 {count} 个事务未被采用（{zxids}）。它们已保存在 {path}。',
  imported: '{servers}的 {count} 个事务中的更改已以新的 zxid 生效（{zxids}）。原始事务已保存在 {path}。',
  earlierCopy: '较早的副本',
  aVoter: '某个投票者',
  seen: '有客户端见过其中至少一个事务，因此它已提交。',
  outlasted:
    '其领导者持续提议的时间超过了 `syncLimit` 在没有法定人数时所允许的时长，因此客户端很可能已看到它们成功。',
  doubtedBefore: '之前的一次运行发现了客户端已看到它们成功的迹象。',
  noMajority: '证据中不含这些事务的日志不足多数，因此客户端可能已看到它们成功。',
  unsynced: '客户端可能已看到它们成功，因为在 `forceSync=no` 下，{servers}可能在断电时丢失已确认的写入。',
  restoredLog: '客户端可能已看到它们成功，因为{servers}的日志已回退到较早的状态。',
  missingLog: '客户端可能已看到它们成功，因为{servers}当时的日志被截断、已损坏或已缺失。',
  clientsStillRefused:
    '集群上次达到法定人数时已到达 zxid {zxid}，而当前的集群会拒绝见过更高 zxid 的客户端。必须重启当时正在运行的客户端。',
  clientsStayRefused: '见过这些缺失事务的客户端在重启之前会一直被拒绝连接。',
  importNeedsLogin: '导入需要登录，因为 {paths} 等 znode 的 ACL 只允许 {identities} 执行此操作。',
  importNeedsSuperuser: '导入需要以超级用户登录，因为 {paths} 等 znode 的 ACL 不允许任何人执行此操作。',
  serversNeedLogin: '导入需要登录，因为服务器会拒绝未登录的客户端。',
  giveLogin:
    '请保存一个带有此类登录信息的连接（例如 `muster connect HOST:PORT --name NAME --digest USER --save-only`），然后加上 `--connection NAME` 重复此命令。',
  giveLoginInConsole: '请保存一个带有此类登录信息和这些主机的连接并将其打开，然后重新收集。',
  continueWithoutLogin: '如果不提供该登录信息而再次尝试，Muster 会恢复服务，导入则等待登录信息。',
  importWaits: '所有服务器都在提供服务，但另一段历史的修改尚未导入。',
  unfinishedRepair:
    '{time} 开始的一次修复尚未完成，因此服务器可能缺少它保存在 {computer} 上 {folder} 中的写入。',
  finishRepair:
    '请在那台计算机上继续该修复；或者将它的证据或各服务器上 `version-2.before-TIME` 目录的副本作为早先的证据加入。',
  notMarked: 'Muster 未能在{server}上记录此修复尚未完成，因此其他计算机可能不会察觉。{problem}',
  markerRemains:
    'Muster 未能从{server}的 `dataDir` 中删除 `{file}`。请将其删除，否则之后的运行会报告此修复尚未完成。{problem}',
  noElectionListener:
    '{servers}的进程正在提供服务，但没有监听选举端口，因此{waiting}无法加入。重启{waiting}无济于事。',
  restartLeaderForListener:
    '请确认该端口未被其他程序占用，然后重启领导者{server}。在服务器选出新领导者期间，客户端需等待几秒。',
  restartForListener: '请确认该端口未被其他程序占用，然后逐台重启{servers}。客户端可能需要等待一次选举。',
  forcingSnapshots: '正在强制写入快照：{done} / {total} 个事务',
  snapshotCost:
    '为此，Muster 会提交 {total} 个不修改任何 znode 的事务。这可能需要几分钟，期间客户端的写入会变慢。',
};

/** Chinese messages about what a recovery has changed, and about the state that it leaves. */
import type { Translation } from '../template.ts';
import type { verdictMessages } from './verdict.en.ts';

export const verdict: Translation<typeof verdictMessages> = {
  shortfall:
    '{server} 的进程没有加载其文件：它报告在 zxid {servedZxid} 处有 {served} 个 znode，但文件在 zxid {storedZxid} 处有 {stored} 个 znode。',
  shortfallFix:
    '请立即复制其数据目录并停止它，因为即使是一个新会话也可能覆盖这些事务。然后运行 `muster recover`。',
  stopUnloaded: '请立即停止 {servers}，因为任何客户端的会话都可能覆盖未加载的事务。',
  exportUnloaded:
    '{servers} 的内存中还可能有不在任何文件中的写入。请先停止客户端，复制数据目录，并用 `muster export` 保存当前提供的树，然后停止 {servers}。',
  stoppedUnloaded: 'Muster 已再次停止 {servers}，因为任何客户端的会话都可能覆盖这些事务。',
  safeCopy: '这些文件的副本已安全保存在 {paths}。',
  correctLoading:
    '请阻止客户端连接，并在服务器日志中查看它加载了什么。修正版本、设置或启动脚本，使其读取这些文件。',
  loggedLater:
    '数据比{server}的日志更旧。根据 {source}，该服务器曾达到 zxid {zxid}，但所有服务器的文件都止于 {end}。',
  clientSawLater:
    '数据比客户端见过的更旧。根据 {source}，{server}拒绝了一个见过 zxid {zxid} 的客户端，但所有服务器的文件都止于 {end}。',
  collectedLater:
    '数据比先前的一次收集更旧。在 {source}，{server}曾达到 zxid {zxid}，但所有服务器的文件都止于 {end}。',
  foreignDiskTitle: '磁盘不属于本集群',
  olderDataTitle: '数据回退',
  servedLater: '集群丢失了数据。在 {time}，连接 {name} 看到 {count} 个 znode，zxid 为 {zxid}。',
  filesLackIt: '收集到的文件缺少该事务，其中有 {count} 个 znode。',
  olderSinceThen: '此后它看到的是更旧的数据。',
  orAddBackup: '如果没有较新的文件，请用 `--verify PATH` 添加一个备份。',
  orAddBackupInConsole: '如果没有较新的文件，请将一个备份添加为证据。',
  findNewerData:
    '请查找较新的文件：`/etc/fstab` 中未挂载到 {folders} 的卷，或先前的 `dataDir`、`dataLogDir`。请先停止正在运行的服务器，再挂载该卷或更正设置。',
  servesOlderData: '{servers} 的客户端现在得到的是比之前更旧的数据。',
  unmounted: '{servers} 上的卷 {volume} 未挂载，但 `/etc/fstab` 或某个挂载单元列出了它。',
  servesBelowMount: '{servers} 的客户端现在得到的是挂载点之下的数据。',
  mount: '请挂载该卷。如果它已丢失或不再使用，请删除它的条目。',
  stopAndMount:
    '请停止这些服务器，复制它们的数据目录（其中有启动以来的所有写入），然后挂载该卷。如果它已丢失或不再使用，请改为删除它的条目。',
  wouldStart: '每台服务器都能再次启动。',
  wrongList:
    '{server} 上的 znode `/zookeeper/config` 列出了不是成员的服务器：{hosts}。跟随它的客户端（例如 Curator）可能向它们写入。',
  outdatedList: '{server} 上的 znode `/zookeeper/config` 仍列有以前的服务器（不带客户端端口）：{hosts}。',
  listUnread: 'Muster 无法读取 {servers} 提供给客户端的服务器列表。{reason}',
  noSessionForList: '服务器没有提供会话，或拒绝了请求。',
  restartForCertificate: '无需修复。滚动重启{servers}即可加载续期后的证书。',
  restartForList:
    '领导者会保留其快照中的列表。请重启它，使它作为跟随者保存自己的列表，然后重启读到过错误列表的客户端。',
  rewriteForList:
    '单机服务器会保留其快照中的列表。请停止它，用 `muster recover --from DATA_DIR --out recovered` 重新写出它的数据并安装。',
  startedWithChanges:
    '本次修复已用 {servers} 现有的文件启动了它。如果这些文件有同样的更改，该更改已在那里生效，请检查其客户端是否仍能访问。',
  servingWouldStart: '每个正在提供服务的成员都能再次启动。',
  notSafeToRestart: '服务已恢复，但重启不安全。',
  startUnknown: 'Muster 无法判断 {servers} 的下一次启动。{reason}',
  startNotInFiles: '证据中没有这方面的信息。请用 `muster doctor` 检查。',
  checkingStarts: '正在检查每台服务器能否再次启动',
  repeated:
    '一次已完成的修复再次得出了相同的结论，因此重试没有帮助。Muster 就此停止，不再做任何更改。请保留事件文件夹，并检查下面的原因。如果这是一次新的故障，请用 `--new` 开始新的事件。',
  repeatedInConsole:
    '一次已完成的修复再次得出了相同的结论，因此重试没有帮助。Muster 就此停止，不再做任何更改。请保留此事件，并检查下面的原因。如果这是一次新的故障，请新建事件。',
  edit: '在 {server} 上，`{name}` 将从 {before} 改为 {after}。',
  unset: '未设置',
  temporary:
    '本次修复已在 {servers} 上添加 `{setting}`。每台服务器写出快照后请将其删除，否则丢失快照的服务器会以不完整的数据树启动。',
};

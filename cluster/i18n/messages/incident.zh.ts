/** Chinese messages for a recovery that Muster carries out. */
import type { ErrorTranslation } from '../define-errors.ts';
import type { Translation } from '../template.ts';
import type {
  incidentActions,
  incidentConsoleMessages,
  incidentErrors,
  incidentMessages,
} from './incident.en.ts';

export const incident: Translation<typeof incidentMessages> & ErrorTranslation<typeof incidentErrors> = {
  opened: '证据、安全副本和日志位于 {folder}。其中包含生产数据。',
  continuing: '继续处理 {folder} 中的事故。',
  context: '上下文：{context}',
  verify: '重新收集并验证数据。',
  collectAgain: '重新收集并规划其余步骤。',
  observe: '检查各服务器的状态。',
  readBack: '从法定人数读回已导入的 znode。',
  freeSpace:
    '请扩大{server}的数据卷，或删除 `version-2` 之外的文件，直到有 {mebibytes} MiB 可用空间。不要运行 `zkCleanup.sh`。',
  prepareEdits: 'Muster 会在停止相应服务器之后要求进行以下更改。请现在做好准备，并在收到要求时再逐项应用。',
  editFirst: '在这些文件修改完成之前，Muster 不会改动任何服务器。请不要为此重启服务器。',
  enlargeVolumes: '请扩大{servers}的数据卷，或删除 `version-2` 之外的文件。不要运行 `zkCleanup.sh`。',
  stopByHand: '请用启动{server}的方式将其停止，并阻止任何守护程序重启它。',
  orUseSudo: '使用 `--sudo` 时，Muster 会自行完成。',
  unnamedServers: '配置中还列出了{servers}。请为每台添加来源，或用 `--without ID` 放弃它。',
  lossNotAccepted:
    '如果有备份或其他副本，请用 `--verify PATH` 加入。如要接受上述结果，请加上 `--confirm {id}` 重新运行此命令。',
  acceptInstead: '仅当要改为接受该损失时，才添加 `--confirm {id}`。',
  commits: '测试事务已提交。',
  commitUntested: 'Muster 无法测试{server}能否提交。{reason}',
  commitRefused: '其客户端端口没有建立会话。如果它需要 TLS 或登录，请用 `--connection` 指定已保存的连接。',
  commitRejected:
    '服务器建立了会话，但拒绝了其请求。要使用登录凭据测试，请用 `--connection` 指定已保存的连接。',
  commitSlow: '测试事务超时，但在此期间有其他事务被提交。',
  testingCommit: '正在测试集群能否提交',
  notVerifiedAdvice: '请恢复对上述服务器的访问，或等待它们完成同步。',
  remainStopped: '这些服务器仍处于停止状态：{servers}。',
  remainEmpty: '{servers}的数据已被移开，因此只能由恢复流程启动，或在它要求时启动。',
  restartFailed: '本次修复已启动 {servers}，再次重启也无济于事。',
  followPlan: '请按计划操作。它会比较所有服务器的数据、保留最新的数据，并在做任何更改之前列出可能的损失。',
  applyFix: '实施修复。',
  onlyServer: '该服务器',
  reading: '正在读取证据',
  comparing: '正在比较数据',
  startingCopies: '正在复制文件并启动本地服务器',
  checkingCopies: '正在读取每台服务器的 znode',
  evidenceEmpty: '新证据不含任何服务器的信息，因此此事故没有任何改变。',
  evidenceLacks: '新证据不含 {servers} 的信息，因此此事故没有任何改变。',
  unusedFiles: 'Muster 无法使用 {files}。',
  collectOnceMore: '请重新收集所有服务器，并查看每条命令的输出。',
  evidenceSetAside: '这些文件现位于 {folder}。',
  undiagnosed: '尚未诊断',
  noCause: '未找到原因',
  sampleTitle: '示例故障',
  sampleIntroduction: '这个示例故障使用生成的数据和临时服务器。',
  diagnosed: '诊断：{summary}',
  phaseDone: '由 Muster 完成：{phase}',
  phaseShared: '部分由 Muster 完成，部分手动完成：{phase}',
  phaseTicked: '手动完成：{phase}',
  phaseUnticked: '已取消完成标记：{phase}',
  phaseFailed: '未完成：{phase}',
  lossAccepted: '已接受以下损失：{summary}',
  historyChosen: '已选择历史 {history}。',
  savedWithout: '已在控制台中放弃以下服务器：{ids}。',
  notReproduced: '副本未经修复即组成了健康的集群，因此计划没有得到检验。故障原因属于预演无法重现的情况。',
  otherPlan: '副本所需的步骤与您的服务器不同。请将这些阶段与实际计划进行比较。',
  inTurn: '逐台处理：',
  intact: '已验证：各服务器同属一个集群并达到法定人数，文件完好且包含相同的事务。',
  nothingToRepair: '已验证：各服务器同属一个集群并达到法定人数，文件完好且包含相同的事务。未做任何改动。',
  servedTree: '正在提供 {znodes} 个 znode，zxid 为 {zxid}：{servers}。',
  onlyLocalClients:
    '{servers} 的客户端端口使用回环地址，其他主机上的客户端无法连接。除非有本地代理转发连接，否则请更正 `clientPortAddress` 或服务器列表中的客户端地址，然后运行 `muster restart`。',
  formerDataDir:
    '{servers} 的日志显示曾使用另一个 `dataDir`：{folder}，Muster 没有读取它。如果缺少 znode，请将 `dataDir` 改回该目录，停止所有服务器，然后运行 `muster recover`。',
  inactiveUnits:
    '在 {server} 上，这些已启用的单元依赖该服务器，但没有运行：{units}。如果它们是在故障期间被 systemd 停止的，请用 `systemctl start` 启动它们。',
  slowFsync:
    '它最慢的一次 fsync 耗时 {ms} 毫秒，其他服务器为 {othersMs} 毫秒。如果现在写入缓慢，请将其他负载移出它的磁盘，或为 `dataLogDir` 提供独立的设备。',
  slowQuorum:
    '作为领导者，它等待法定人数确认最长达 {ms} 毫秒，而 fsync 均未超过 {fsyncMs} 毫秒。如果现在写入缓慢，请检查服务器之间的网络、负载和垃圾回收。',
  restartToApply: '如果这些更改符合预期，请通过滚动重启使其生效。',
  lookElsewhere:
    '如果客户端仍有问题，请确认其进程正在运行，并诊断它们的日志。然后检查网络和磁盘的延迟、请求速率以及其 znode 最近的变更。',
  dryRun: '这是试运行，没有改动任何服务器。',
  declined: '下一阶段未执行。如要继续，请在终端中或加上 `--yes` 重新运行此命令。',
  interrupted: '恢复已中断。运行相同的命令即可继续。',
  noneReached: '无法从任何服务器收集。请恢复访问后重试，该事故随后会继续。',
  repeatCommand: '然后重新运行此命令。',
  stepRefused: '执行步骤“{step}”时，集群状态与预期不符。{detail}',
  stepFailed: '步骤“{step}”失败。{detail}',
  planAgain: 'Muster 将重新收集并规划。',
  evidenceUnchanged: '证据没有变化，因此 Muster 不会重复该步骤。',
  planFailed: '该计划没有产生预期效果，因此 Muster 不会重复执行。',
  readLogs:
    'Muster 没有其他可执行的步骤。如果上述错误未指明原因，请查看 {servers} 和领导者日志的末尾；{folder} 中有副本。请先消除原因再重试。',
  tooManyPlans: '执行 {limit} 个计划后集群仍未修复。日志记录了每个计划的操作。',
  alreadyRunning: {
    what: '这些服务器的另一个恢复正在运行（进程 {pid}）。',
    todo: '请等待其结束，或终止它后重试。在控制台中，点击“暂停”即可终止。',
  },
  unreadable: {
    what: '无法读取事故 {file}：{problem}。',
    todo: '请将其目录移到别处或添加 `--new`，并用 `--verify` 指定其中的证据。',
  },
  notFound: {
    what: '此事故不存在。',
    todo: '它可能已被删除。请从列表中选择。',
  },
  outdated: {
    what: '此内容显示之后，事故已发生变化。',
    todo: '请查看当前状态后重试。',
  },
  busy: {
    what: 'Muster 正在处理此事故。',
    todo: '请等待其询问，或先暂停。',
  },
  tooManyRuns: {
    what: '已有 {limit} 个事故正在运行。',
    todo: '请暂停其中一个后重试。',
  },
  ensembleNotRunning: {
    what: '{folder} 中的本地集群未运行。',
    todo: '请用 `muster up --data {folder}` 启动它，然后重新收集。',
  },
  notOwn: {
    what: '对于示例或在别处创建的事故，Muster 不会访问任何主机。',
    todo: '请新建事故并自行指定主机。',
  },
  needsName: {
    what: '这些服务器属于受保护的连接 {name}。',
    todo: '请输入其名称后再更改。',
  },
  notCollected: {
    what: '{folder} 中没有新的证据。',
    todo: '请运行此阶段的命令，或将新文件添加为修复后的证据。',
  },
  emptyFiles: {
    what: '添加的文件是空的，因此此事故没有任何改变。',
    todo: '请重新收集，并查看每条命令的输出。',
  },
  needsData: {
    what: '证据中没有数据文件。',
    todo: '请从主机收集，或添加数据目录。',
  },
  needsShell: {
    what: '计划的步骤需要 POSIX shell，因此无法在 Windows 上对副本运行。',
    todo: '请使用 WSL，或用 `muster rehearse --from PATH` 手动修复副本。',
  },
  foreignConnection: {
    what: '连接 {name} 不属于这些服务器：{address} 为另一个集群提供服务。未做任何改动。',
    todo: '请指定这些服务器的连接，或更正该连接的主机。',
  },
  otherServers: {
    what: '{folder} 中未完成的事故涉及同名的其他服务器：{hosts}。',
    todo: '请重新选择其上下文，或用 `--new` 开始另一个事故。',
  },
};

export const incidentAction: Translation<typeof incidentActions> = {
  advice: '更正 {servers} 的设置或权限。',
  saveTree: '导出 {servers} 的树。',
  snapshot: '通过 {servers} 强制生成快照。',
  stop: '停止 {servers}。',
  copy: '复制 {servers} 的数据。',
  setAside: '移走 {servers} 的无效文件。',
  purge: '删除 {servers} 的旧文件（安全副本中已有）。',
  checkSpace: '检查 {servers} 的可用空间。',
  writeEpochs: '更正 {servers} 的 epoch 文件。',
  writeMyid: '写入 {servers} 的 `myid`。',
  writeServerList: '更正 {servers} 的服务器列表。',
  swapFolders: '交换 {servers} 的目录设置。',
  moveFiles: '将 {servers} 的文件移到正确的目录。',
  clear: '移走 {servers} 的数据。',
  recover: '合并各副本。',
  export: '导出另一段历史。',
  transfer: '将结果传输到 {servers}。',
  install: '在 {servers} 上安装结果，并保留旧数据。',
  start: '启动 {servers}。',
  wait: '等待 {servers} 开始提供服务。',
  import: '导入另一段历史的修改。',
};

export const incidentConsole: Translation<typeof incidentConsoleMessages> = {
  leaveDiskOut: '请将其排除，并保持其停止。以后若要让它加入，请把 `version-2` 移出其数据目录。',
  noCommonHistory:
    '这些历史没有共同的事务。可能是有服务器从空树启动过，也可能是某个磁盘不属于本集群。请在“决定”中放弃磁盘不属于本集群的服务器。',
  giveUp:
    '如要在没有这些数据的情况下继续，请在“决定”中放弃该服务器。只要多数投票成员的数据完好且不是从旧副本恢复的，就不会丢失任何内容。',
  needsState:
    '证据未显示目前哪些服务器在提供服务，其文件可能已经变化。请重新收集。如果复制文件前所有服务器都已停止，请在“决定”中说明。',
  notInList:
    '领导者的服务器列表中没有{servers}。如要移除服务器，请将其停止并在“决定”中放弃。如要添加，请在每台服务器上加入它的配置行，逐台重启正在服务的服务器（领导者最后），然后重新收集。',
  notInDynamicList:
    '领导者的服务器列表中没有{servers}。如要移除服务器，请将其停止并在“决定”中放弃。如要添加，请为它提供包含自身配置行的列表，启动它，然后在 `zkCli.sh` 中用 `reconfig -add` 添加。正在服务的服务器无需重启。',
  noLogs:
    '没有任何服务器有事务日志，计划到此为止。请挂载 `dataLogDir` 的卷并重新收集。如要接受最新快照之后所有写入的丢失，请在“数据”标签页中保留其历史。',
  chooseHistory:
    '两段历史修改了相同的 znode，计划到此为止。请在“数据”标签页中选择保留哪一方的值，其余的会被导出。',
  copyFirst: '请在修复前复制其数据目录；如果它已停止，请在修复后启动。',
  startInEnsemble:
    '如果是新集群，或所有服务器仍保有各自的数据，请在修复后逐台启动。如果有数据丢失、被替换或未挂载，在从主机收集之前不要启动或重启任何服务器。',
  startUnlessLost: '修复后启动该服务器。如果有服务器丢失了数据，请先从主机收集。',
  compareInEnsemble: '在集群中，从所有主机收集并比较数据之前，不要启动或重启任何服务器。',
  unknownDeployment: '证据未显示服务器的启动方式。请在“决定”中选择，以获得相应的命令。',
  confirm: '计划需要您对数据丢失做出决定。如果有备份或其他副本，请先将其添加为证据。',
  unnamedServers: '配置中还列出了{servers}。请将其加入主机列表，或在“决定”中放弃。',
  choose: '计划需要您做出选择。',
  keepOtherHistory: '改为保留另一段历史需要停止所有服务器。要查看该计划，请在“数据”标签页中选择它。',
  useSudo: '如要授予 Muster 该权限，请在“主机”中启用 sudo。',
  allowHelper: '请重新收集，并在询问时允许。',
  paused: '运行在结束前已停止。',
  otherwiseCollect: '请完成遗漏的步骤，或转到最后一个阶段以获得新的计划。',
  thenContinue: '然后重新收集以继续。',
};

/** Chinese messages for the repair plan of a diagnosis. */
import type { Translation } from '../template.ts';
import type { checkNames, planMessages } from './plan.en.ts';

export const plan: Translation<typeof planMessages> = {
  title: '修复计划',
  expected: '预期：{text}',
  failed: '否则：{text}',
  theServer: '该服务器',
  eachServer: '每台服务器',
  onServer: '在{server}上',
  onServerAs: '在{server}上，以 {user} 身份',
  onThisComputer: '在本机上',
  onClient: '在客户端主机上',
  newest: '最新的数据（截至 zxid {zxid}）位于{servers}。',
  newestSoFar: '在证据包含的数据中，最新的（截至 zxid {zxid}）位于{servers}。',
  newestOfServers:
    '较早的副本中有各服务器缺少的写入。服务器自身最新的数据（截至 zxid {zxid}）位于{servers}。',
  newestSplit: '各服务器接受了不同的写入，因此没有一台拥有全部数据。',
  newestUnknown: '证据无法表明最新的数据在哪里。',
  newestInCopy: '没有任何服务器有数据，因此最新的数据在较早的副本中。',
  isDamaged: '{server}的文件已损坏或不完整。',
  isEmpty: '{server}上没有数据。如果只是卷未挂载，请先挂载并重新收集，然后再继续。',
  isStale: '{server}缺少 {count} 次写入。',
  doNotStart: '在步骤要求之前，不要启动或重启{servers}。',
  needsData:
    '启动可能覆盖某次写入的唯一副本，而角色、epoch 和日志时间都无法表明该副本的位置。修复需要{servers}的数据文件和配置，因此本计划以收集它们结束。',
  notCollected: '未能收集{servers}的数据，计划到此为止。请恢复对主机或卷的访问，然后重新收集。',
  giveUp:
    '如要在没有这些数据的情况下继续，请加上 `--without {ids}`。只要多数投票者的数据完好且不是从旧副本恢复的，就不会丢失任何内容。',
  replaceHosts:
    '其余服务器不足以构成法定人数。如果这些主机已永久丢失，请在名称和配置相同的替换主机上安装 ZooKeeper，不要启动。只存在于丢失主机上的写入将因此丢失。',
  needsList: '证据无法表明集群包含哪些服务器。请加入每台服务器的配置。',
  needsState:
    '证据无法表明哪些服务器正在提供服务，它们的文件可能已经改变。请重新收集。如果 `srvr` 需要 TLS，请使用 `--connection` 诊断；如果复制文件前已停止所有服务器，请使用 `muster diagnose --stopped`。',
  needsFiles: '需要合并各副本，因此它们必须是文件，而不能来自标准输入。',
  leaderCopyOlder: '领导者的文件比某个跟随者的文件复制得更早，因此无法证明法定人数拥有该跟随者的事务。',
  stillSynchronizing: '所有服务器都在提供服务，但它们的文件尚未显示相同的事务。可能有服务器当时正在同步。',
  hierarchical:
    '按照这些权重，缺少事务的服务器可以自行组成法定人数，计划到此为止。要把最新数据安装到每台服务器，请加上 `--survivor A`。',
  foreignStandalone:
    '{server} 与 {other} 不属于同一集群：两者都以单机模式运行，没有服务器列表，且各有自己的数据。未做任何更改。请去掉它，每次只指定一台服务器。',
  foreignServer:
    '{server} 不属于 {other} 所在的集群：服务器列表和事务都不能表明它是成员。未做任何改动。请去掉它后重试。',
  foreignDisk:
    '{server} 的数据属于另一个集群：它与 {other} 的数据没有共同的事务。未做任何改动。请检查主机名及其卷。',
  unrelatedDisk:
    '{server} 的磁盘不属于本集群：它与 {other} 的数据没有共同的事务。它可能来自另一个集群，也可能是其中一方从空数据启动过。未做任何改动。',
  leaveDiskOut:
    '请将其排除：添加 `--without {ids}`，并保持其停止。以后若要让它加入，请把 `version-2` 移出其数据目录。',
  moveDiskAside: '其余服务器不足以形成法定人数。若要让它不带这些数据加入，请把 `version-2` 移出其数据目录。',
  stopForeignServer: '请先停止 {servers}，因为它的数据可能赢得选举。',
  acceptForeignDisk:
    '只有当这些数据确实属于本集群时才予以确认。之后 Muster 会显示双方各自的数据，并在更改任何 znode 之前再次询问。',
  confirmDisk: '为此，请添加 `--confirm {id}`。',
  noCommonHistory:
    '这些历史没有共同的事务。可能是有服务器从空树启动过，也可能是某个磁盘不属于本集群。请用 `--without ID` 排除磁盘不属于本集群的服务器。',
  foreignBackup:
    '备份 {file} 不属于此集群：它与各服务器没有共同的事务。未做任何改动。请去掉它后重试。如要用它替换服务器的数据，请先停止服务器，并把 `version-2` 移出其数据目录。',
  foreignCopy:
    '先前的副本 {file} 不属于此集群：它与各服务器没有共同的事务。未做任何改动。请去掉它；如果它来自先前的事故，请新建事故（`muster recover --new`）。',
  origin: '服务器上的数据无法表明 {file} 属于此集群。它来自 {source}。',
  originUnknown: '服务器上的数据无法表明 {file} 属于此集群，它也没有记录自己的来源。',
  leaderUnresolved:
    '{server}的主机无法解析领导者{leader}的主机名。仅重启无济于事。请在 DNS、`/etc/hosts` 或服务器列表中更正该名称。',
  portBlocked:
    '{server}的主机无法连接领导者{leader}的以下端口：{ports}。重启无济于事。请在防火墙中放行法定人数端口和选举端口，并检查路由和地址。之后该服务器会自行加入。',
  electionPortBlocked: '{server}的主机无法连接{other}的选举端口 {port}。',
  openElectionPorts:
    '无法选出领导者，等待无济于事。请在防火墙中放行法定人数端口和选举端口，并检查路由和主机名。',
  stopsService: '这会停止{servers}的服务，直到修复结束。',
  choice: '{text}如选此项，请加上 `--confirm {id}`。',
  recommended: '推荐：{text}',
  chooseImport: '将这些更改导入正在提供服务的树。znode 会获得新的版本号和 zxid，临时 znode 不会导入。',
  chooseDiscard: '不要这些写入并继续。正在提供服务的树保持不变，这些写入仍保存在证据中。',
  chooseRestore: '停止服务，并连同版本号和 zxid 一起恢复这些写入。',
  clientsRefused: '否则，见过这些写入的客户端在重启之前会一直被拒绝连接。',
  keepOtherHistory:
    '改为保留历史 {history} 需要停止所有服务器。要查看该计划，请加上 `--survivor {history}`。',
  isStalled: '通过{server}发送的测试事务未被提交，尽管该服务器报告了自己的角色。',
  commitNotInFiles: '没有测试集群能否提交，也没有测试它提供给客户端的服务器列表，因为文件无法表明这些。',
  idsUnknown:
    '两台服务器的 ID 相同，且主机名无法表明哪一台有误，计划到此为止。请使用 `muster collect --name server-ID` 收集每台服务器，ID 为它应有的值。',
  notInList:
    '领导者的服务器列表不包含{servers}。如要移除服务器，请将其停止并使用 `--without ID` 诊断。如要添加，请在每台服务器上加入它的配置行，依次重启正在服务的服务器（领导者最后），然后重新收集。',
  tooFewServers:
    '法定人数需要 {count} 个投票者，计划到此为止。请在名称和配置相同的替换主机上安装 ZooKeeper，不要启动，并同样从这些主机收集。',
  noTransactions:
    '没有任何服务器拥有可读的事务，计划到此为止。请查找未挂载的卷，或使用 `--verify BACKUP` 加入备份。仅当这是全新安装时才启动服务器。',
  noLogs:
    '没有任何服务器拥有事务日志，计划到此为止。请挂载 `dataLogDir` 所在的卷并重新收集。如果接受丢失最新快照之后的所有写入，请使用 `--survivor A` 诊断。',
  chooseHistory:
    '两段历史修改了相同的 znode，计划到此为止。请使用 `muster diff / --dir COPY --dir COPY` 比较，然后使用 `--survivor {history}` 或其他字母诊断，以选择保留哪一方的值。其余的值会被导出。',
  unsafe:
    '证据无法证明对{server}执行 `{action}` 会保留每个事务，计划到此为止。请重新收集所有服务器，领导者最后。',
  twoLeaders: '以下服务器各自都在接受写入：{servers}。',
  stopStandalone:
    '这会停止自行接受写入的{servers}。其余服务器达到法定人数，继续提供服务，随后由您选择是否导入这些写入。',
  tooFewIntact: '数据完好且正在服务的服务器太少，无法在运行期间修复其余服务器。',
  quorumBehind: '法定人数缺少其他副本拥有的事务，而且每多一次写入，合并就更困难。',
  stopWritersFirst: '选择恢复之前，请先停止执行写入的应用，并保持停止，直到数据验证完成。',
  cannotContinue: '修复需要停止所有服务器，但之后无法重新启动它们。因此 Muster 不会停止任何服务器。',
  notInDynamicList:
    '领导者的服务器列表不包含{servers}。如要移除服务器，请将其停止并使用 `--without ID`。如要添加，请为它提供包含自身配置行的列表，启动它，然后在 `zkCli.sh` 中用 `reconfig -add` 添加。正在服务的服务器无需重启。',
  noSpareForRestart: '目前任何一次这样的重启都会导致失去法定人数，因此请先恢复一台缺席的投票服务器。',
  stopWriters:
    '请停止执行写入的应用，直到数据验证完成。本计划会停止所有服务器并收集其最终文件，下一个计划将恢复服务。',
  standaloneKeepsData: '该服务器为单机模式，将使用自己的数据启动。',
  quorumHolds: '{source}的文件表明法定人数拥有{servers}的每个事务。修复期间服务不会停止。',
  electAnother: '{source}的文件包含所有事务。领导者停止后，其余服务器会选出新的领导者。',
  keepsServing: '{source}所在的一方达到法定人数，继续提供服务。',
  startFirst: '以拥有全部事务的{source}为核心形成法定人数，其余服务器随后逐台加入。',
  combine: '没有任何投票服务器完好地拥有全部数据。',
  history: '历史 {history}（{copies}）在 zxid {zxid} 之后有 {count} 次自己的写入。',
  lost: '结果缺少 {count} 个事务（{from} 至 {to}）。',
  isOnlyServer: '该服务器为单机模式：{advice}',
  ifOnlyServer: '如果这是唯一的服务器，{advice}',
  startAlone: '修复后启动即可。',
  copyFirst:
    '修复前先复制它的数据目录，修复后若它已停止则启动。在其主机上，`muster recover local://` 可代为检查并修复文件。',
  startInEnsemble:
    '如果集群是新建的，或所有服务器的数据都还在，修复后逐台启动即可。如果有数据丢失、被替换或未挂载，在 `muster recover ssh://HOST ...` 完成比较之前，不要启动或重启任何服务器。',
  startUnlessLost: '修复后启动该服务器。如果有服务器丢失了数据，请先运行 `muster recover ssh://HOST ...`。',
  compareInEnsemble:
    '在集群中，在 `muster recover ssh://HOST ...` 比较完所有服务器的数据之前，不要启动或重启任何服务器。',
  restartAfterChange: '如果更改了服务器的设置，请重启它。',
  restartInTurn: '更改设置后请重启服务器；在集群中应逐台重启，领导者最后。',
  newInstallation: '如果这是从未保存过数据的全新安装，则不会丢失任何内容：消除原因后启动服务器即可。',
  omitted: '请保持{servers}处于停止状态。在这样的服务器恢复之前，请将它与其他服务器一起收集并重新诊断。',
  keepEvidence: '数据验证完成之前请保留证据：它就是已停止服务器的数据副本。',
  unknownDeployment:
    '证据无法表明服务器的启动方式。`--deployment` 和 `--supervisor` 可给出已知方式（包括 Docker 和 Kubernetes）对应的命令。',
  saveTree: '导出{server}内存中的树。验证时会将修复结果与之比较。',
  stop: '停止{server}。',
  stopManual: '请使用当初启动它的方式，并防止任何进程管理器将其重启。',
  stopWindows: '请停止对应的 Windows 服务，或在其窗口中按 Ctrl-C。`zkServer.cmd` 没有停止命令。',
  stopScript: '如果该脚本由进程管理器运行，请改在进程管理器中停止。',
  stopSystemd: '这也会让 systemd 不再重启它。',
  stopDocker: '这也会禁用其重启策略。启动步骤会根据工作目录中的文件恢复该策略。',
  stopKubernetes: '无法拉取的镜像会使该 Pod 保持停止，Pod `{copy}` 则挂载它的卷。请勿删除其中任何一个。',
  copy: '将{server}的两个数据目录复制到本机。',
  setAside: '将不含可用内容的文件移出 `version-2`：{files}。',
  purge: '删除有效快照 `{snapshot}` 之前的快照，以及它不需要的日志。你的副本中保留了所有这些文件。',
  checkSpace: '检查 `dataDir` 和 `dataLogDir` 的可用空间。',
  writeEpochs:
    '将 {current} 写入 `currentEpoch`，将 {accepted} 写入 `acceptedEpoch`。这些值由该服务器自己的文件得出；更高的 `currentEpoch` 可能使它成为领导者。',
  writeMyid: '将 ID {id} 写入 `dataDir` 中的 `myid`。',
  setId: '该镜像每次启动都会重写 `myid`。请更正 {setting}，使 ID 为 {id}。',
  writeServerList: '保留 {setting} 的副本，并将其中的服务器列表设为：{lines}。',
  clear: '重命名 `dataDir` 和 `dataLogDir` 中的 `version-2`，使{server}接收领导者的数据。',
  recover: '将各副本合并为新的数据目录。没有事务缺失。',
  recoverConfirmed: '使用您给出的确认，将各副本合并为新的数据目录。',
  export: '导出仅存在于另一段历史中的 znode。',
  transfer: '将目录 `{folder}` 复制到{server}的 `dataDir` 中。',
  install:
    '重命名{server}的 `dataDir` 和 `dataLogDir` 中的 `version-2`，并将 `{folder}` 中的 `version-2` 放入 `dataDir`。',
  start: '启动{server}。',
  startManual: '以平时的方式启动{server}。',
  wait: '等待{server}在 `srvr` 响应中给出角色。',
  import: '导入另一段历史的修改和删除。收集证据之后发生变化的 znode 会保留其值。',
  createFolder: '为新证据创建一个目录。',
  collectData: '收集{server}的数据、日志、配置和状态。',
  collectByHand:
    '将{server}的配置、日志、`dataDir` 和 `dataLogDir` 复制到 `{folder}`。最后，将它对 `srvr` 的响应也保存到该处。',
  diagnose: '诊断新证据。',
  verify: '验证数据：比较所有服务器的事务和响应。',
  expectSuccess: '退出码为 0。',
  expectStopped: '该服务器不再有任何进程。',
  expectSpace: '启动至少需要 {mebibytes} MiB，还需为后续日志留出空间。',
  expectRole: '{seconds} 秒内出现含 `Mode` 的一行。',
  oldValue: '`{file}` 当前的值为 {value}。',
  noOldValue: '证据中没有有效的 `{file}`。',
  oldList: '当前列表为 {lines}。',
  noOldList: '当前未列出任何服务器。',
  expectFile: '`{path}` 存在。',
  expectPlan: '给出下一个计划。',
  expectVerified: '没有活动的原因，且退出码为 0。',
  newestInMemory: '最新的数据只存在于{servers}的内存中。',
  isUnsaved: '{server}的文件无法还原其内存中的树。',
  isUnknown: '{server}的数据未知。',
  isNotServing: '没有响应表明{server}正在提供服务。',
  isBehind: '{server}的数据落后 {count} 次写入，将会追上。',
  differsFromLeader: '{server}的文件截至 zxid {zxid}，与领导者的文件（截至 zxid {other}）包含的事务不同。',
  noSingleLeader: '这些服务器的领导者不是恰好一个。',
  verified: '已验证：同一个法定人数持有之前证据中的全部内容。',
  verifiedExcept: '已验证：除以下内容外，同一个法定人数持有之前的数据。',
  causeRemains: '各服务器同属一个集群并达到法定人数且文件完好，但仍存在问题。',
  notVerified: '未通过验证。',
  givenUpRanges: '已放弃以下事务（已导入的 znode 除外）：{ranges}。',
  givenUpServers:
    '已放弃{servers}的数据。如要替换此类服务器，请使用相同的名称和 ID 以及空的 `dataDir` 安装，与其他服务器一起收集，然后重新诊断。',
  noSpareVoter: '在此之前，再发生一次故障就会不足法定人数。',
  transactionsMissing: '达到法定人数的一方缺少 {file} 中的 {count} 次写入。',
  znodesMissing: '先前副本中的 znode 缺失或过期（{count} 个）：{paths}。',
  ephemeralsMissing: '较早副本中的临时 znode 已缺失，只有它们的客户端才能重新创建（{count}）：{paths}。',
  deletionsUndone: '已删除的 znode 再次出现（{count} 个）：{paths}。',
  conflictsKept: '两段历史都修改过的 znode 缺少另一段历史的修改（{count} 个）：{paths}。',
  superseded: '客户端此后修改了另一段历史也曾修改的 znode（{count} 个）：{paths}。',
  servedLost: '根据 {file}，某台服务器曾达到 zxid {zxid}，但没有任何文件包含它。',
  exportedMissing:
    '{file} 中的 znode 缺失或过期（{count} 个）：{paths}。达到法定人数并恢复服务后，可用 `muster import` 从该文件恢复。',
  earlierUnread: '部分先前的证据无法比较。{reason}',
  nothingToCompare: '没有任何服务器拥有可读的快照或事务。',
  memoryLoss:
    '重启{servers}会丢失只存在于内存中的写入。如要保留，请在不重启的情况下恢复法定人数，然后重新收集。',
  mountVolumes:
    '如果 {servers} 的数据卷仍然存在，请停止这些服务器并挂载数据卷。否则请添加现有的备份或其他副本。',
  emptyMajority:
    '多数投票者没有数据：{servers}。zxid {zxid} 之后只有它们才有的写入将会丢失。请检查它们的卷是否已挂载。',
  confirm:
    '计划在此等待您的决定。如果有备份或其他副本，请用 `--verify PATH` 加入。如要接受上述结果，请加上 `--confirm {id}` 重新诊断。',
  conflictsDropped: '历史 {history} 对保留的历史也修改过的 znode 所做的修改将丢失（{count} 个）：{paths}。',
  deletionsRepeated: '导入历史 {history} 会删除这些 znode（{count} 个）：{paths}。',
  znodesOverwritten: '导入历史 {history} 会覆盖这些 znode（{count} 个）：{paths}。',
  znodesImported: '导入历史 {history} 会创建这些 znode（{count} 个）：{paths}。',
  versionsLower:
    '导入历史 {history} 无法达到这些 znode 的数据版本号，客户端之后可能会覆盖它没有读过的值（{count} 个）：{paths}。',
  samePlan: '上一个计划的步骤与此相同，但没有成功。重复之前，请找出失败或遗漏的步骤。证据仍显示以下情况。',
  correctFolders: '本计划更正{servers}的数据目录并重新读取。下一个计划将启动服务器。',
  resynchronizeFollowers:
    '集群保持法定人数，继续提供服务。各跟随者依次从{source}接收树并写入磁盘。下一个计划会先检查这些磁盘，再修复领导者。',
  forceSnapshots: '无法通过重启跟随者来接收树，因此本计划让{servers}在不重启的情况下写入快照。',
  formQuorumAroundMemory:
    '空服务器将与{servers}凑足法定人数，并把树写入各自的磁盘。下一个计划将修复其余部分。',
  snapshot: '发送不修改任何 znode 的事务，直到每台服务器都开始新的日志并写入快照。',
  prepareSnapshot: '为{server}创建缺失的 `version-2` 目录，并检查可用空间。无法写入快照的服务器会退出。',
  check: '检查下一步是否仍然安全。',
  swapFoldersIn:
    '交换 `{file}` 中的这两项设置，使 `dataDir` 为 `{dataDir}`，`dataLogDir` 为 `{dataLogDir}`。不会改动任何数据文件。',
  moveLogs: '将事务日志从 `dataDir` 移到 `dataLogDir`。',
  moveSnapshots: '将快照和 epoch 文件从 `dataLogDir` 移到 `dataDir`。',
  collectAll: '将每台服务器的证据收集到新目录中。',
  savePhase: '保存数据',
  stopPhase: '停止',
  repairPhase: '修复',
  startPhase: '启动',
  rejoinPhase: '恢复其余部分',
  verifyPhase: '检查结果',
  otherwiseSkip: '执行先前遗漏的步骤，或跳到第 {step} 步。',
  otherwiseRepeat: '排除错误后重复此步骤。完成之前不要继续。',
  otherwiseCopy: '解决脚本列出的缺失项，然后重复此步骤。没有副本就不要做任何更改。',
  otherwiseSpace:
    '扩大卷或删除 `version-2` 之外的文件，然后重复此步骤。不要运行 `zkCleanup.sh`，它可能保留无效快照而删除有效快照。',
  otherwiseRecover: '不要继续。所有服务器的数据均未改变，错误信息会说明如何处理。',
  otherwiseImport:
    '使用能够访问该服务器且具备权限的已保存连接重复此步骤。请保留该文件，它是这些 znode 唯一可用的副本。',
  otherwiseSaveTree: '使用能够访问该服务器且可读取所有 znode 的已保存连接重复此步骤。',
  otherwiseFolder: '重命名已有的目录，然后重复此步骤。',
  otherwiseCollect: '如有可能，请更正名称或访问方式。无论如何都请继续。',
  otherwiseNewPlan: '按照它输出的计划操作。',
};

export const planCheck: Translation<typeof checkNames> = {
  list: '检查：{checks}。',
  host: '主机名',
  needed: '尚未完成',
  processStopped: '服务器已停止',
  logPresent: '其打开的日志未被删除',
  epoch: '没有更新的 epoch',
  myid: '`myid` 文件',
  folders: '配置的文件夹',
  dataFiles: '数据文件与计划一致',
  sameAsCopy: '数据文件自复制后未变',
  succeeded: '先前的步骤已完成',
  stopped: '{server}已停止',
  running: '{server}正在运行',
  notServing: '{server}正在运行但没有法定人数',
  down: '{server}未提供服务',
  serving: '{server}正在同一法定人数中提供服务',
};

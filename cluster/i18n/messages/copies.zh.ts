/** Chinese messages for comparing and combining copies of ZooKeeper's data directories. */
import type { ErrorTranslation } from '../define-errors.ts';
import type { Translation } from '../template.ts';
import type { copiesErrors, copiesMessages } from './copies.en.ts';

export const copies: Translation<typeof copiesMessages> & ErrorTranslation<typeof copiesErrors> = {
  notRead: '无法读取 {file}：{problem}',
  renamedLog: '它是改了名的事务日志。请将其复制为 `version-2/log.ZXID`。',
  renamedSnapshot: '它是备份或改了名的快照。请将其作为单独的路径指定。',
  patchedLog: '它由 `zkTxnLogToolkit --recover` 写入，因此校验和不可信。请添加原始日志。',
  emptyArchive: '文件为空，可能是 `ssh` 命令失败所致。请重新收集。',
  encodedArchive:
    '文件被转换成了文本，例如经过 `base64` 或 7.4 之前的 PowerShell 重定向。请以二进制方式重新传输。',
  textArchive: '文件开头是文本而不是归档。请查看其中的错误消息，然后重新收集。',
  unknownFormat: '格式未知。请解包该文件；如果它与数据无关，请将其移出输入。',
  noServerFiles:
    '其中没有快照、事务日志或 `myid`。请重新复制服务器的 `dataDir`；如果服务器没有数据，请将其移出输入。',
  repeatedEntry: '归档中有多个同名文件，只读取了最后一个。请为每台服务器使用单独的归档。',
  checkingFiles: '正在检查数据文件：{percent}%',
  checkingTree: '正在重建数据树：{percent}%',
  oversized: '它超过了此类文件的 {limit} 上限。',
  onlyConfiguration: '{folder} 有配置文件，但没有数据目录。请添加服务器的 `dataDir`。',
  moreUnread: '{copy} 中其他无法读取的文件：{total} 个。',
  digestCharset:
    '部分路径含有非 ASCII 字符，因此原因也可能是服务器的 `file.encoding` 不是 UTF-8、US-ASCII 或 ISO-8859-1。',
  omittedLogFolder: '{folder} 没有事务日志，而其配置设置了单独的 `dataLogDir`。请添加该目录。',
  incompleteBackup: '备份 {file} 缺少部分写入：{problem}。',
  emptyTree: '空树',
  fileOfCopy: '{copy} 的 {file}',
  treesDiffer:
    '结果以 {used} 为起点。以 {other} 为起点会得到另一棵树，例如 {paths} 不同，而文件无法表明哪一个正确。若要使用其他副本的快照，请将该副本选为幸存者。',
  wrongSnapshot: '校验和有效，但树与日志中事务的结果不一致',
  emptyLog: '文件没有完整的文件头',
  tornRecord: '最后一条记录不完整',
  altered:
    '某条记录的校验和有效，但摘要表明其内容有误。`zkTxnLogToolkit --recover` 会产生这样的记录。将改用其他副本中的记录。',
  alteredUnknown:
    '同一事务在各副本中的内容不同，且没有摘要可以判断哪一个正确。请选择日志从未用 `zkTxnLogToolkit --recover` 修复过的副本。',
  reusedZxids: '相同的 zxid 对应不同的事务，说明有服务器曾在缺少部分数据的情况下启动，或副本来自不同的集群。',
  wasApplied: '它独有的事务已被应用：某个快照或之后的 epoch 包含这些事务。',
  wasAnswered: '它独有的事务中有一部分已经提交：有客户端建立了会话，随后又用该会话写入。',
  superseded: '没有服务器会加载它独有的事务，因为后来的领导者发送的快照已取代它们。其中不含写入。',
  onMajority: '多数服务器都记录了它独有的事务。',
  noMajorityWithout: '文件无法表明它独有的事务是否已提交，因为多数服务器可能都曾记录过这些事务。',
  unreadableTail:
    '文件无法表明它独有的事务是否已提交，因为其中一部分缺失或无法读取。多数服务器没有这些事务，但这些服务器可能是从较旧的文件启动的。',
  longTail:
    '文件无法表明它独有的事务是否已提交。多数服务器没有这些事务，但其领导者持续提议的时间，超过了 `syncLimit` 在没有法定人数时所允许的时长。这些服务器可能是从较旧的文件启动的。',
  idleEpoch: '它的服务器在没有另一段历史最后几个事务的情况下进入了更晚的 epoch，此后没有记录任何事务。',
  purgedLogs: '它最后的事务可能是未提交的提议。能表明两段历史从何处分开的日志已被清理。',
  uncommitted:
    '多数服务器在没有其独有事务的情况下进入了 epoch {epoch}，领导者崩溃后即会如此。如果这些服务器曾丢失数据（例如使用了 `forceSync=no` 或恢复了磁盘镜像），客户端仍可能已看到这些事务提交。文件无法说明这一点。',
  noOwnWrites: '没有任何副本持有其他副本缺少的写入。',
  ownWrites: '仅 {copies} 持有其他副本缺少的 {count} 次写入。',
  ownSnapshot: '仅 {copies} 的快照包含 {count} 个事务，它们可能是写入。',
  nothingOwn: '{copies}（{count} 个副本）没有其他副本缺少的写入。',
  ownWritesUnknown: '无法确定 {copies} 中有哪些写入。',
  missingUnreadable: '所有副本都没有有效的记录。',
  missingEnd: '所有副本都没有有效的记录。其后可能还有更多事务。',
  missingTorn:
    '记录不完整。如果写入是因崩溃或磁盘已满而中断的，服务器并未确认它。如果文件是事后被截断的，其后可能还有更多事务。',
  missingInapplicable: '无法应用这些写入，因为缺少创建该 znode 或其父节点的事务。',
  missingAfterLimit: '已按要求排除。',
  missingOtherHistory: '仅存在于历史 {history} 中。',
  aclUnknown: '{path} 等 {count} 个 znode 的 ACL 位于缺失的事务中，将改用开放 ACL。',
  digestDiffers: '树与领导者记录的摘要不一致。可能缺少事务，或某条记录、某个快照中的值有误。',
  epochEndUnknown:
    '文件无法表明 epoch {epoch} 之前的最后一个事务是哪一个，也没有摘要可以确认结果。可能缺少某个日志，或者该 epoch 属于另一段历史。',
  unconnectedLog:
    '没有任何副本同时包含 {zxid} 处缺口两侧的事务。如果集群曾在没有数据的情况下启动，缺口之后的事务可能属于另一段历史。',
  compareBeforeEpoch:
    '另一段历史会覆盖或删除已提交的数据。请将此结果与在 {zxid} 之前停止的结果进行比较（命令行中使用 `--before`）。',
  partialMulti:
    '所有日志中都没有事务 {zxid} 的可读记录，也没有摘要可以确认结果。如果该事务是 `multi`，{file} 可能只包含其中的部分操作。',
  noLogs:
    '{copy} 没有事务日志，因此缺少最后一个快照之后的写入。如果该服务器有单独的 `dataLogDir`，请添加该文件夹。',
  noPadding: '{copy} 的 {file} 末尾没有预分配空间，说明文件曾被截断，可能缺少之后的事务。',
  otherHistory:
    '这些文件中还有另一段历史。这里显示的是 ZooKeeper 加载的树；`muster recover --from` 可比较两者。',
  treeLacks: '树缺少 {from} 到 {to} 的事务，这些文件中没有它们的可读记录。请添加其他服务器的文件。',
  olderThanSeen: '服务器曾应用到 {zxid} 的事务，但这些文件中没有。',
  fewerCopies: '集群有 {servers} 台服务器，但输入中只有 {copies} 台的文件。其余服务器可能有更新的事务。',
  sessionsKept: '保留会话（{sessions} 个）及其临时 znode（{ephemerals} 个）。客户端未重连的会话将照常过期。',
  sessionsClosed:
    '客户端可能见过更新的状态，因此关闭会话（{sessions} 个）并删除其临时 znode（{ephemerals} 个）。客户端将得知会话已过期。',
  sessionsLeft:
    '会话（{sessions} 个）将被关闭，其临时 znode（{ephemerals} 个）将被删除，因为它们的客户端使用其他服务器，或可能见过另一段历史。',
  addressAcls:
    '带有 `ip` 方案 ACL 的 znode（{count} 个）仍然只允许原来的地址，而其他服务器的客户端未必使用这些地址。',
  membershipListed: '服务器保留各自的成员配置。结果不会沿用 `/zookeeper/config` 中服务器 {ids} 的列表。',
  needsTtl: '树中有 TTL znode，因此每台服务器的 `extendedTypesEnabled` 都必须为 true。',
  needsBuffer: '某个值有 {size} 字节，因此每台服务器的 `jute.maxbuffer` 都必须大于该值。',
  stepStop:
    '停止所有服务器（包括观察者），并防止 systemd 或 Kubernetes 重启它们。如果某台服务器在文件复制之后仍提供过服务，请重新复制并再次恢复。',
  stepTransfer:
    '将 {folder} 复制到每台服务器。在该服务器的 shell 中，将 `RECOVERED` 设为该 `version-2` 副本的路径，`DATA_DIR` 设为 `dataDir`，`DATA_LOG_DIR` 设为 `dataLogDir`（未配置时设为 `dataDir`）。在空白卷上，请先创建这些目录，并将所有者设为运行服务器的用户。',
  stepInstall:
    '在每台服务器上安装恢复后的文件。该命令先复制文件并检查大小，再移开旧文件。命令成功之前，请勿启动该服务器；当前无法访问的服务器也是如此。',
  stepMyid: '在集群的每台服务器上，确认 `myid` 与其 `server.N` 行的编号一致。空白卷上需要新建该文件。',
  stepStart:
    '启动服务器。每台服务器的 `srvr` 都应显示不小于 {zxid} 的 zxid 和相同的节点数。在应用恢复正常之前，请保留旧文件。',
  notFound: { what: '{path} 不存在。', todo: '请指定服务器的文件夹、归档或备份文件。' },
  notServerData: {
    what: '{path} 不是 ZooKeeper 数据文件、归档或 Muster 备份。',
    todo: '请指定包含 `version-2` 的文件夹，或其 tar、zip 归档。',
  },
  unknownData: {
    what: '{path} 的一部分无法读取，因此可能缺少事务。',
    todo: '请更正输入。如需接受可读的部分，请用 `muster recover --from` 写出，再使用恢复后的目录。',
  },
  severalServers: {
    what: '{path} 包含多台服务器的文件。',
    todo: '请指定一台服务器，或用 `muster recover --from` 合并后使用恢复后的目录。',
  },
  beforeFirstEpoch: {
    what: 'zxid {zxid} 早于该历史的第一个纪元，该纪元从 {first} 开始。',
    todo: '请检查 zxid。数字不会被当作 Unix 时间，时间请写成 2026-03-01T14:05Z 的形式。',
  },
  noData: {
    what: '输入中没有可读的快照或事务。',
    todo: '请指定各服务器包含 `version-2` 文件夹的 `dataDir` 和 `dataLogDir`，或指定备份文件。',
  },
  tooLarge: {
    what: '输入超出限制：{copies} 个副本、{files} 个文件或总计 {totalGiB} GiB。',
    todo: '请只指定数据目录。每台服务器通常只需最近三个快照及其中最早者之后的日志。',
  },
  cancelled: { what: '数据检查已取消。', todo: '请重新开始。' },
  treeTooLarge: {
    what: '{file} 的数据树至少需要 {size} 内存，而上限是 {limit}。',
    meaning: '默认上限是可用内存的一半。',
    todo: '请释放内存、改用内存更大的计算机，或将 MUSTER_TREE_MEMORY_MIB 设为更高的上限。',
  },
  invalidMemoryLimit: {
    what: 'MUSTER_TREE_MEMORY_MIB 不是正整数。',
    todo: '请将它设为以 MiB 为单位的大小（例如 8192），或取消该变量。',
  },
  tooDifferent: {
    what: '副本之间的差异过多，无法比较。',
    todo: '请只指定同一集群的副本，并去掉最旧的日志。',
  },
  changed: { what: '{path} 在读取过程中发生了变化。', todo: '请停止服务器或复制其文件后重试。' },
  unknownSurvivor: {
    what: '“{survivor}”没有唯一对应的副本或历史。',
    todo: '请指定历史的字母，或以下副本之一：{names}。',
  },
  undecidedSurvivor: {
    what: '副本 {survivor} 中没有只属于某一个历史的事务。',
    todo: '请指定其他副本，或历史的字母。',
  },
  afterEnd: {
    what: '历史结束于 zxid {last}，早于所请求的事务。',
    todo: '请检查 zxid，或添加其他服务器的副本。',
  },
  beforeStart: {
    what: '副本中最早的状态位于 zxid {first}，晚于所请求的时间点。',
    todo: '请添加备份，或包含更早快照和日志的副本。',
  },
  survivorRequired: {
    what: '副本中有多个历史。',
    todo: '请用 `--survivor` 选择其一。`muster recover --from` 会显示它们的差异。',
  },
  unconfirmed: {
    what: '无法确定结果是完整的，因此未写入任何内容。',
    todo: '请查看缺失的内容，然后加上 `--confirm {plan}` 重试。',
  },
  planChanged: {
    what: '计划 {id} 与这些副本和选项不符，因此未写入任何内容。',
    todo: '请去掉 `--confirm` 重试，以查看当前计划。',
  },
  oneHistory: {
    what: '副本中只有一个历史，没有其他内容可导出。',
    todo: '若要导出其子树，请使用带 `--dir` 的 `muster export`。',
  },
  outputExists: { what: '{path} 已存在，且不是空文件夹。', todo: '请选择新的路径。Muster 不会覆盖文件。' },
  outputInInput: { what: '{path} 位于输入 {input} 之内。', todo: '请选择其外的路径。Muster 不会更改输入。' },
  relativePath: { what: '{path} 不是绝对路径。', todo: '请输入运行 Muster 的机器上的完整路径。' },
  noZnode: { what: '{path} 在 zxid {zxid} 时不存在。', todo: '请检查路径，或选择其他时间点。' },
  readOnly: { what: '此操作需要正在运行的集群。', todo: '文件只能读取。可以导出子树，或保存恢复后的目录。' },
  notOpen: { what: '此控制台显示的不是数据目录。', todo: '请从“恢复”页面打开数据目录。' },
  stillServing: {
    what: '集群仍有领导者，客户端可能在计划生成之后继续写入。',
    todo: '如果必须替换数据，请用 `muster stop` 停止服务器，然后重新查看计划。',
  },
  stillReadable: {
    what: '成员 {member} 仍有可读的树，可能比备份更新。',
    todo: '请运行 `muster recover --survivor {member}`，或用 `muster backup restore` 替换该树。',
  },
  readBack: {
    what: '回读时 {path} 的内容与恢复的树不一致，已将其删除。',
    todo: '请改用其他磁盘上的文件夹重试。',
  },
};

/** Chinese messages for reading and restoring the data of Apache ZooKeeper servers. */
import type { ErrorTranslation } from '../define-errors.ts';
import type { Translation } from '../template.ts';
import type { zookeeperDataErrors, zookeeperDataMessages } from './zookeeper-data.en.ts';

export const zookeeperData: Translation<typeof zookeeperDataMessages> &
  ErrorTranslation<typeof zookeeperDataErrors> = {
  notSynchronized: '尚未与当前领导者同步',
  restoredWithoutQuorum: '所有服务器的文件均已恢复，但服务器尚未形成法定人数。',
  unreadableAdvice: '请检查数据目录的权限和磁盘。',
  noSnapshot: '存在事务日志，但没有快照',
  beforeFirstSnapshot:
    '日志从第一个事务开始，这在 ZooKeeper 3.4 上是正常的；该版本可以启动，之后的版本需要 `snapshot.trust.empty=true`',
  partialMulti:
    '快照只包含某个 `multi` 的部分操作，从该快照启动的服务器不会重放其余操作；`muster recover --from` 可以写出包含完整事务的目录',
  digestDiffers: '树与最后一个事务中记录的摘要不一致',
  olderThanSeen: '文件止于 zxid {zxid}，但此前已应用到 {seen} 的事务',
  incompleteResult: '读取到的树缺少部分写入：{problem}。请用 `muster wal verify` 检查文件。',
  folderSpelledTwice:
    '`dataDir` 和 `dataLogDir` 以不同的写法指向 {data}，ZooKeeper 会将其视为两个目录；请删除 `dataLogDir`',
  logsInDataDir: '事务日志位于 {data}，但 `dataLogDir` 指向 {logs}；请将日志移到该处，或删除此设置',
  snapshotsInLogDir: '快照位于 {logs}，但 `dataDir` 指向 {data}；请将快照移到该处，或更正设置',
  outsideVersionFolder: 'ZooKeeper 会忽略 {folder} 中的快照和日志，只读取 {expected} 中的文件',
  logWithoutHeader: '日志只有 {size} 字节，文件头不完整（磁盘写满时会出现）；其中没有事务，请将其移走',
  logReadTwice: '其中的事务与 {other} 重复，ZooKeeper 会重放这两个文件；请将副本移出此文件夹',
  logRepeats: '{file} 重复了之前的事务，ZooKeeper 会再次应用它们',
  logRewinds: '其中只重复了部分之前的事务，ZooKeeper 会用旧值覆盖新值',
  wrongExtension: 'ZooKeeper 根据扩展名选择压缩方式，而扩展名与文件内容不符',
  recordTooLarge:
    '有一条记录为 {size} 字节，而 `jute.maxbuffer` 只允许 {limit} 字节；文件没有损坏，请调高该设置',
  needsLargerBuffer: '{file} 中有一条 {size} 字节的记录，使用默认的 `jute.maxbuffer` 时 ZooKeeper 无法启动',
  noLogs: '没有事务日志，最后一个快照之后的写入已丢失，或位于单独的 `dataLogDir` 中',
  startsElsewhere: 'ZooKeeper 只加载到 {start} 的事务，而文件中的事务直到 {last}',
  fileMissing: '文件不存在',
  notANumber: '文件内容不是十进制数字',
  wrongMyid: 'id 为 {myid}，但这是服务器 {id}',
  epochBehindZxid: 'epoch {epoch} 早于最后的 zxid {zxid}',
  acceptedBehindCurrent: '已接受的 epoch {accepted} 小于当前 epoch {current}',
  responseTooLarge: '{word} 的响应超过 {limitMiB} MiB',
  noResponse: '连接已关闭，未收到 {word} 的响应',
  unsupportedQuery: 'ZooKeeper 不支持查询 {query}',
  whitelistAdvice: '请将 {word} 加入 `conf/zoo.cfg` 的 `4lw.commands.whitelist`，然后重启服务器。',
  queryFailedAdvice: '请查看 `muster status` 和成员 {member} 的进程日志后重试。',

  treeUnavailable: {
    what: '所有服务器的文件都不包含所请求的树：{problem}。',
    meaning: '同一台服务器上必须有一个快照，以及此后直到该时间点的全部事务。',
    todo: '请运行 `muster wal inspect` 查看各服务器的文件，或改用备份。',
  },
  outsideServerDirectory: {
    what: '成员 {member} 的 `dataDir` 或 `dataLogDir` 位于其服务器目录之外。',
    meaning: 'Muster 只替换该目录内的文件。未做任何更改。',
    todo: '请更正成员 {member} 的 `conf/zoo.cfg` 后重试。',
  },
  notServing: {
    what: '成员 {member} 当前未提供服务。',
    meaning: 'ZooKeeper 服务器只有在加入法定人数后才会报告会话和监听。',
  },
  epochTooHigh: {
    what: '此次恢复需要 epoch {epoch}，但 Muster 最高只支持 {epochMax}。',
    todo: '请更正服务器的 epoch 文件，或使用 `--path` 恢复子树。',
  },
  filesUnreadable: {
    what: '无法读取成员 {member} 的文件：{problem}。',
  },
};

/** Chinese messages for the warnings of subtree operations. */
import type { Translation } from '../template.ts';
import type { subtreeWarningMessages } from './subtree-warning.en.ts';

export const subtreeWarning: Translation<typeof subtreeWarningMessages> = {
  counterWrites: '推进序列计数器需要额外 {count} 次写入，会触发子节点监听（{paths}）。',
  versionWrites: '还原 {paths} 下的版本号需要额外 {count} 次写入。',
  versionsReset: '数据版本号会低于来源的 Znode：{count} 个（{paths}）。这会影响保存或比较版本号的应用。',
  versionsTooHigh:
    '还原数据版本号所需写入过多、版本号仍然偏低的 Znode：{count} 个（{paths}）。记着旧版本号的客户端之后可能会覆盖它们。',
  versionsRolledBack:
    '数据版本号会回退的 Znode：{count} 个（{paths}）。记着某个版本号的客户端之后可能会覆盖它没有读过的值。还原子树则会保留版本号。',
  versionsAhead: '因版本号无法减小而高于来源的 Znode：{count} 个（{paths}）。',
  temporaryAcls: '需移除的、由中断的操作留下的临时 ACL 条目：{count} 个（{paths}）。',
  ephemeralDestination: '因目标是临时节点而跳过的持久 Znode：{count} 个（{paths}）。',
  denied: 'ACL 可能会拒绝本会话的部分写入（{paths}）。',
  lostAccess: '新 ACL 不授予本会话 READ 或 ADMIN 权限的 Znode：{count} 个（{paths}）。',
  unmatchableAcls: 'ACL 中含有任何客户端都无法匹配的条目的 Znode：{count} 个（{paths}）。',
  openedAcls:
    '位于受保护的 Znode 之下、却将获得开放 ACL（world:anyone:cdrwa）的新 Znode：{count} 个（{paths}）。任何客户端都能读取和修改它们。',
  inheritedAcls: '来源中没有 ACL、将使用父节点 ACL 的新 Znode：{count} 个（{paths}）。',
  openSourceAcls: '自身或父节点在此处受保护、来源中的 ACL 却允许所有人访问的 Znode：{count} 个（{paths}）。',
  openedToEveryone: '新 ACL 会给所有人更多权限的受保护 Znode：{count} 个（{paths}）。',
  notSaved: '因缺少 READ 和 ADMIN 权限而读不到值或 ACL、撤销时无法恢复的 Znode：{count} 个（{paths}）。',
  ephemeralsDeleted: '撤销时无法恢复的临时节点：{count} 个（{paths}）。',
  changedSince: '自身、父节点或子节点此后已被修改、因而不会恢复的 Znode：{count} 个（{paths}）。',
  deletedSince: '上次写入后已被（或可能已被）客户端删除、因而不会再次创建的 Znode：{count} 个（{paths}）。',
  undoFilesUnread: '无法读取撤销文件，因此不会考虑其中记录的版本号和删除：{paths}。',
  undoDenied: '因 ACL 拒绝本会话而不会恢复的 Znode：{count} 个（{paths}）。',
  undoNotEnded:
    '对 {paths} 的写入仍在进行或已崩溃。它准备删除的 Znode 即使是被其他客户端删除的，也会被恢复。',
  undoOtherHistory: '这不是当初写入 {paths} 的集群，或者该集群此后已被重建。请核对保存该文件的连接。',
  undoUnknownCluster:
    '无法确认这就是当初写入 {paths} 的集群，因为撤销文件中没有记录自那时起一直存在于此的 Znode。请核对保存该文件的连接。',
  lastCopies: '原 Znode 已不在树中、因而作为唯一副本保留的 Znode：{count} 个（{paths}）。',
  maskedValues: '被 zkui 屏蔽、因而不会导入的值：{count} 个（{paths}）。',
  chrootNotRecorded: '该文件未记录 chroot，因此其中 {paths} 之下的路径按绝对路径处理。',
  parentNotRecorded: '该文件未记录其中 Znode 的父节点，因此它们会放在 {paths} 之下。',
  outsideChroot: '只使用来源中位于 chroot {paths} 之内的部分。',
  compressedValues:
    '无法搜索的压缩值：{count} 个（{paths}）。只能解压不超过 32 MiB 的有效 gzip 和 zlib 数据。',
  largeValues:
    '超过默认 `jute.maxbuffer` 的值：{count} 个（{paths}）。所有服务器以及读取它们的客户端都需要更高的上限。',
  largeListings: '使用默认 `jute.maxbuffer` 的客户端无法列出 {paths} 的子节点。',
  valuesOmitted: '值超出默认 `jute.maxbuffer` 的限制、因而只复制了节点本身的 Znode：{count} 个（{paths}）。',
  quotasLeft: '配额保留在原路径上，既不复制也不删除：{paths}。',
  quotasExceeded: '目标超出了 {paths} 上的配额。如果服务器强制执行配额，写入会在达到上限时停止。',
  sourceKept: '目标保留了不同的 Znode，因此不删除来源：{count} 个（{paths}）。',
  ephemeralsLeft: '连同祖先一起留在来源中的临时节点：{count} 个（{paths}）。',
  copiesOfDeleted: '移动期间被其他客户端删除、而副本仍然存在的 Znode：{count} 个（{paths}）。',
  replacingMove:
    '从目标中删除的 Znode：{count} 个（{paths}）。如果是继续一次中断的移动，请改用“覆盖”，以保留已经移走的 Znode。',
};

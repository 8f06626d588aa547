/** Chinese messages for the previews, results and undo files of bulk writes. */
import type { ErrorTranslation } from '../define-errors.ts';
import type { Translation } from '../template.ts';
import type { bulkWriteErrors, bulkWriteMessages } from './bulk-write.en.ts';

export const bulkWrite: Translation<typeof bulkWriteMessages> & ErrorTranslation<typeof bulkWriteErrors> = {
  source: '来源：{source}。',
  namedSource: '来源：{source}（{name}）。',
  fromCluster: '本集群中的 {path}',
  fromBackup: '{ensemble} 的备份中的 {path}，备份于 {time}，zxid {zxid}',
  fromExport: '{ensemble} 的导出文件中的 {path}，zxid {zxid}',
  fromOtherExport: 'zkui 或 ZooNavigator 导出文件中的 {path}，不含版本号',
  fromDataFiles: '服务器数据文件中的 {path}，zxid {zxid}',
  fromUndoFile: '{write} 之前的 Znode，保存于 {time}',
  losses: '损失：{losses}。',
  deleted: '删除 {count} 个 Znode',
  overwritten: '覆盖 {count} 个值',
  aclsChanged: '替换 {count} 个 ACL',
  versionsLost: '{count} 个数据版本号未保留',
  opened: '{count} 个 Znode 对所有人开放',
  verified:
    '已验证：写入的值和 ACL 与来源一致。未比较：数据版本号、ACL 版本号、时间戳、序列计数器，以及容器或 TTL 类型。',
  verifiedWithVersions:
    '已验证：写入的值、ACL 和数据版本号与来源一致。未比较：ACL 版本号、时间戳、序列计数器，以及容器或 TTL 类型。',
  importOf: '导入到 {path}',
  restoreOf: '还原 {path}',
  copyOf: '复制到 {path}',
  moveOf: '移动到 {path}',
  deleteOf: '删除 {path}',
  aclOf: '修改 {path} 的 ACL',
  undoOf: '撤销 {id}',
  savesUndo: '首次写入之前，会在本机保存撤销文件。',
  undoOff: '此连接已关闭撤销文件，因此本次写入无法撤销。',
  undoTooLarge: '其大小会超过 {mebibytes} MiB',
  notUndoLine: '这不是撤销文件的有效行',
  undoNotSaved: {
    what: '无法保存撤销文件：{problem}。',
    todo: '请排除原因、选择较小的子树，或在不保存撤销文件的情况下写入。',
  },
  unknownUndo: {
    what: '本机没有属于这些服务器和此 chroot 的撤销文件 {id}。',
    meaning: '每个集群只保留最新的 {count} 个撤销文件。',
    todo: '可用 `muster undo --connection NAME` 列出它们。',
  },
};

/** Chinese messages for faults on ZooKeeper servers, and for the faults that an engine lacks. */
import type { Translation } from '../template.ts';
import type { zookeeperFaultsMessages } from './zookeeper-faults.en.ts';

export const zookeeperFaults: Translation<typeof zookeeperFaultsMessages> = {
  kindUnavailable: '此引擎不支持 {kind} 故障。{reason}',
  settingUnavailable: '此引擎不支持 {kind} 的设置 {setting}。{reason}',
  needsInstrumentation: '该故障需要在服务器内部运行代码，而 ZooKeeper 以未修改的形式运行。',
  needsFileSystem: '拦截 JVM 的磁盘写入需要 root 权限或本地库。',
  needsMembership: 'Muster 不会添加或移除 ZooKeeper 服务器。',
  raftHasWriteErrors: '要让内置成员的磁盘写入失败，请使用 writeErrors。',

  needsHostsFile:
    '成员 {id} 会通过 DNS 查询这些名称。请使用 Java 9 或更高版本，在每台服务器的 conf/java.env 中添加 {option}，然后重启它们。',
  permissionsIgnored: '在此环境中，文件权限无法限制服务器。请在 Linux 或 macOS 上以非 root 用户运行 Muster。',
  unchanged: '该故障不会改变成员 {id} 的 {file}。请选择其他值。',
  alreadyChanged: '故障 {fault} 已修改成员 {id} 的 {file} 中的这项设置。请先撤销该故障。',

  otherFolders: '文件故障只修改 `data` 文件夹，但成员 {id} 的 zoo.cfg 指定了其他 dataDir 或 dataLogDir。',
  missingFile: '{file} 不存在。',
  noTransaction: '该服务器尚未记录任何事务。',
  noSnapshot: '该服务器没有快照。',
  alreadyCorrupt: '{file} 已损坏：{problem}。',
  epochAlreadyWrong: '{file} 已经无效。',
  alreadyReadOnly: '成员 {id} 的 {file} 已经是只读的。',

  fileChanged: '已修改 {file}：{keys}',
  fileCreated: '已创建 {file}，大小为 {lengthBytes} 字节',
  madeReadOnly: '已移除 {file} 的写权限',
  permissionsRestored: '已恢复写权限',
  servingProbe: '成员 {id} 是否已加入法定人数',
  serving: '正在处理请求',
  notServing: '未处理请求（请运行 `muster logs {id}`）',
};

/** Chinese messages for the files of a ZooKeeper server. */

import type { ErrorTranslation } from '../define-errors.ts';
import type { Translation } from '../template.ts';
import type { serverFilesErrors, serverFilesMessages } from './server-files.en.ts';

export const serverFiles: Translation<typeof serverFilesMessages> &
  ErrorTranslation<typeof serverFilesErrors> = {
  outside: '“{path}”不是此服务器的配置、数据或日志路径。',
  notFound: '“{path}”不存在。',
  listAdvice: '请用 `muster server files {member}` 列出文件。',
  notText: '“{path}”不是文本文件，或大小超过 {kibibytes} KiB。',
  notTextAdvice: '进程日志请用 `muster logs` 查看，事务日志请用 `muster log` 查看。',
  notEditable: '无法在此编辑“{path}”；只能编辑 zoo.cfg、java.env、hosts、myid 和 epoch 文件。',
  shellAdvice: '未做任何更改。服务器的 shell 没有此限制：`muster server shell {member}`。',
  changed: '“{path}”在读取后已被修改。',
  changedAdvice: '请重新加载文件后再次编辑。',
  notNumber: '文件内容必须是一个整数。',
  invalidLine: '第 {line} 行不符合 name=value 格式。',
  restrictedValue: '第 {line} 行：在此只能将“{name}”设为数字、true、false、yes 或 no。',
  restrictedFolder: '第 {line} 行：“{name}”必须是以 ./data 开头的相对路径。',
  restrictedAddress: '“{name}”必须让服务器只使用 127.0.0.1。',
  restrictedHost: '第 {line} 行必须是 127.0.0.1 及其后的主机名。',
  restrictedFlags:
    '第 {line} 行：在此只能设置 JVMFLAGS 和 SERVER_JVMFLAGS，且只能包含 -Xms、-Xmx 以及值为数字或布尔值的 -Djute.* 和 -Dzookeeper.* 选项。',
  restrictedOption: '无法设置“{name}”：在此只能将 jute.* 和 zookeeper.* 属性设为数字或布尔值。',
  unsupported: 'Muster 不支持“{name}”的这一设置。{reason}',
  unchanged: '未做任何更改。',
  systemPropertyOnly: '“{name}”是 Java 系统属性，ZooKeeper 会忽略 zoo.cfg 中的该设置。',
  systemPropertyAdvice: '请在 java.env 中设置：`muster server set {member} {name} VALUE --jvm`。',
  notAside: '“{path}”不是被移走的项目。',
  alreadyAside: '“{path}”已被移走。',
  occupied: '“{path}”已存在。',
  occupiedAdvice: '请先将其移走。',
  noShell: 'ZooKeeper 的脚本需要 POSIX shell。',
  noShellAdvice: '请使用控制台的文件编辑器，或在 WSL 中运行 Muster。',

  failed: {
    what: '无法访问服务器 {member} 的文件：{problem}',
    todo: '请检查 {directory} 的权限和可用空间。',
  },
  notDatabase: '只能从其他服务器复制 version-2 及其中的文件。',
};

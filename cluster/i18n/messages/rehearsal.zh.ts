/** Chinese messages for rehearsing an outage on copies of its files. */

import type { ErrorTranslation } from '../define-errors.ts';
import type { Translation } from '../template.ts';
import type { rehearsalErrors, rehearsalMessages } from './rehearsal.en.ts';

export const rehearsal: Translation<typeof rehearsalMessages> & ErrorTranslation<typeof rehearsalErrors> = {
  version: '服务器运行的是 ZooKeeper {version}。其他版本对同样的文件可能有不同的处理。',
  environment: '不会重现磁盘已满、文件权限、网络状况和您的客户端。',
  configuration:
    '配置是自动生成的，并关闭了自动清理。只有服务器 ID 和角色取自您的文件，其他设置、JVM 参数、TLS 和 SASL 均不采用。',
  resources:
    '每台服务器的堆为 {heap} MiB，`jute.maxbuffer` 为 {buffer} 字节，足以容纳这些数据。由更低的限制引起的故障不会重现。',
  addressesIgnored: 'ACL 中的 `ip` 条目不匹配任何客户端，因为本机所有用户的地址都相同。请改用登录凭据。',
  loginRequired: '原服务器只接受已登录或持有证书的客户端，因此这些服务器只接受本次预演的登录凭据。',
  allStarted: '不会重现当时哪些服务器在运行。',
  noDynamicList: '未提供 {name} 的动态配置，因此它列出所有服务器。',
  oneFolder: '`dataLogDir` 中的文件与快照一起放在 `data/version-2` 中。',
  generatedIds: '所有副本都没有 `myid` 文件，因此按名称顺序为服务器编号。',
  absentServer: '未提供服务器 {id} 的文件。成员 {member} 代替它，没有数据且处于停止状态。',
  unusedCopy: '{name} 不是服务器的数据目录，未被使用。',
  bestComplete: '最佳恢复方案可以保留文件中的全部事务。',
  bestIncomplete: '任何恢复方案都无法读取或应用的事务（不计入下方结果）：{total}。',
  bestHistory:
    '文件中有多段历史。最佳恢复方案保留历史 {history}；其他历史的写入如不导入则会丢失，数量为：{total}。',
  kept: '日志中的写入保留了 {kept} 个，丢失了 {lost} 个。缺失或不一致的 znode：{znodes} 个。',
  ofHistory: '历史 {history}：{result}',
  notServing: '未向客户端提供服务。',
  notRead: '无法读取 znode：{problem}',
  notRehearsal: {
    what: '此集群不是故障重现集群。',
    todo: '请用 `muster rehearse --from PATH` 启动一个，并用 --data 选择它。',
  },
  serverCount: {
    what: '故障重现需要 1 到 {max} 台服务器，但文件中有 {servers} 台。',
    todo: '请为每台服务器提供一个数据目录。',
  },
  tooLittleMemory: {
    what: '此次预演的服务器约需 {needed} MiB 内存，但这台计算机只有 {total} MiB。',
    todo: '请在内存更大的计算机上预演。',
  },
  unsafeRelease: {
    what: '日志中含有 `reconfig` 事务，当前安装的版本可能会访问其中的地址。',
    todo: '请使用 ZooKeeper 3.8 或更新版本（例如通过 --fetch）以及 Java 9 或更新版本。',
  },
};

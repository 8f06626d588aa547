/** Chinese messages for znode and subtree operations. */

import type { ErrorTranslation } from '../define-errors.ts';
import type { Translation } from '../template.ts';
import type { znodesErrors, znodesMessages } from './znodes.en.ts';

export const znodes: Translation<typeof znodesMessages> & ErrorTranslation<typeof znodesErrors> = {
  noOwnerCredential: '只有 Muster 运行的集群才支持所有者认证。',
  tooManyIdentities: '控制台会话已达到 {limit} 个身份的上限。',
  authenticationFailed: '认证失败。',
  noNode: '没有 Znode {path}。',
  noQuorum: '集群中没有多数成员在工作。',
  noParent: '{path} 的父节点不存在。',
  nodeExists: 'Znode {path} 已存在。',
  badVersion: 'Znode {path} 的版本不匹配。',
  notEmpty: 'Znode {path} 有子节点。',
  worldId: 'world 方案唯一的 id 是“anyone”。',
  digestId: 'digest id 由用户名、冒号和“user:password”的 Base64 哈希组成，而不是密码本身。',
  maskedDigest: '读取该 ACL 时没有 ADMIN 权限，服务器隐藏了其中的密码哈希。',
  ipId: 'ip id 是客户端的地址，或 10.0.0.0/8 这样的网段。',
  saslId: 'sasl id 是单个用户名，不含密码或通配符。',
  x509Id: 'x509 id 是 RFC 2253 格式的主题，例如 CN=app,O=Example：键为大写，分隔符两侧没有空格。',
  losesRead: '该 ACL 未向本会话的任何已知身份授予 READ 权限。',
  losesAdmin: '该 ACL 未向本会话的任何已知身份授予 ADMIN 权限，您将无法再更改它。',
  noAdmin: '该 ACL 未向任何人授予 ADMIN 权限，此后只有超级用户能更改它。',
  moveLosesCounter: '此次移动需要确认：{path} 的序列计数器过高，无法复制，会随来源一起丢失。',
  repeatMove: '请以“覆盖”方式重试移动：“替换”会删除已经移走的 Znode。',

  invalidPattern: {
    what: '“{pattern}”不是有效的正则表达式：{problem}。',
    todo: '请更正，或按普通文本搜索。',
  },
  unmatchableAcl: {
    what: '没有客户端能匹配 {path} 的 ACL 中 {entry} 的条目。{problem}',
    todo: '请更正或移除该条目。如果哈希被隐藏，请以 ADMIN 权限重新读取来源。',
  },
  tooDeep: {
    what: '{path} 下的路径将超过 {max} 层。',
    meaning: 'Apache ZooKeeper 可能无法写入或加载这种树的快照。未做任何更改。',
    todo: '请从来源中移除最深的 Znode。',
  },
  aboveLocalLimit: {
    what: '{path} 的 {size} 字节超过了数据包大小上限 `jute.maxbuffer` 的默认值。',
    meaning: '即使成员接受更大的数据包，Muster 向本地集群写入的值也不超过 1,048,575 字节。未做任何更改。',
    todo: '请减少该 Znode 的数据，或调高集群的上限后用自己的客户端写入。',
  },
  aboveMaxBuffer: {
    what: '{path} 的 {size} 字节超过了服务器的数据包大小上限 `jute.maxbuffer`。',
    meaning: '默认值为 1,048,575 字节。未做任何更改。',
    todo: '请减少该 Znode 的数据。对于远程集群，也可以在所有服务器和客户端上调高该上限。',
  },
  valueTooLarge: {
    what: '{path} 的 {size} 字节数据加上路径和 ACL，超过了 `jute.maxbuffer` 的默认值 {limit} 字节。',
    todo: '请选择不含该 Znode 的子树，或从导出文件中删去它的值。远程集群可调高每台服务器的 `jute.maxbuffer`；如果来源是备份，本地集群可还原整棵树。',
  },
  unknownTransfer: {
    what: '{file} 不是正在传输的树文件。',
    meaning: '只能读写控制台自己打开的文件，有效期一小时。',
    todo: '请重新开始下载或上传。',
  },
  uploadTooLarge: {
    what: '文件超过 {mebibytes} MiB 的上传上限。',
    todo: '请将文件复制到本机并执行 `muster import`，它没有此限制。',
  },
  wrongOffset: {
    what: '收到从字节 {offset} 开始的部分，而等待的是字节 {expected}。',
    todo: '请重新开始上传。',
  },
  unknownTask: {
    what: '没有编号为 {id} 的任务。',
    meaning: '它早已结束，或实例此后重新启动过。',
    todo: '请重新开始。',
  },
  taskFailed: {
    what: '任务失败：{error}',
    meaning: '这是 Muster 的缺陷，与您的操作无关。',
    todo: '请附上以上文字反馈。',
  },
};

/** Chinese messages for finding and running Apache ZooKeeper. */

import type { ErrorTranslation } from '../define-errors.ts';
import type { Translation } from '../template.ts';
import type { zookeeperErrors, zookeeperMessages } from './zookeeper.en.ts';

export const zookeeper: Translation<typeof zookeeperMessages> & ErrorTranslation<typeof zookeeperErrors> = {
  notFound: '找不到 Apache ZooKeeper。',
  notInHome: '“{home}”中没有 ZooKeeper 的 jar 文件。',
  tooOld: '“{home}”中是 ZooKeeper {version}，但需要 3.8 或更高版本。',
  install:
    '请安装 ZooKeeper（`apt install zookeeper` 或 `brew install zookeeper`），用 --zookeeper-home 指定已解压的二进制发行版，或加上 --fetch 通过 Maven 下载 {version}。',
  exited: 'ZooKeeper 已退出：{problem}',
  exitedAdvice: '请用 `muster logs {member}` 查看堆栈跟踪。',

  cannotStart: '由于 conf/zoo.cfg 中的“{name}”，Muster 无法运行服务器 {member}。',
  correctSetting:
    '请用 `muster server set {member} {name} VALUE` 更正该设置，或省略 VALUE 将其删除，然后启动服务器。',
  noReconfiguration:
    '启用动态重新配置后，每台服务器都会采用领导者的服务器列表并改写自己的 zoo.cfg。而这里每台服务器都通过各自的代理连接其他服务器，因此需要各自的列表。',
  noDynamicFile:
    'Muster 只读取和更新 zoo.cfg 中的服务器列表。请将 server.N 行移回该文件，并使用此服务器原有的端口。',
  noQuorumTls: 'Muster 的代理必须替换每个选举连接开头的地址，而 TLS 使其无法替换。',
  onlyMajority: 'Muster 按投票成员的多数判断法定人数，因此不支持分组、权重和 oracle。',
  onlyOneAddress: '服务器的第二个地址会绕过 Muster 的代理。',
  emptyFolder: '值为空时，ZooKeeper 会使用文件系统根目录下的文件夹。',
  needsClientPort:
    'Muster 需要一个不使用 TLS 的固定客户端端口，可写在 clientPort 中，或写在此服务器自己的 server.N 行的分号之后。',
  needsLoopback: 'Muster 通过 127.0.0.1 连接服务器，而服务器不会监听该地址。',
  sharedPort: '服务器 {member} 已在使用客户端端口 {port}。',
  sharedFolder: '服务器 {member} 正在使用同一文件夹，两台服务器会互相覆盖文件。',

  engineDiffers: {
    what: '数据文件夹 {folder} 属于 {stored} 引擎，而不是 {requested}。',
    meaning: '各引擎的数据格式不同。未做任何更改。',
    todo: '请省略 --engine，或用 --data 选择其他文件夹。',
  },
  proxiesNotStarted: {
    what: '无法启动 ZooKeeper 服务器的代理进程：{problem}',
    todo: '请检查可用内存、磁盘空间和进程数限制，然后重新启动 Muster。',
  },
  proxiesUnresponsive: {
    what: 'ZooKeeper 服务器的代理进程已退出或没有响应。',
    todo: '请查看 {file} 中的输出，然后重新启动 Muster。',
  },
  portsUnreadable: {
    what: '{reason}该文件记录了各服务器及其代理的端口。',
    todo: '请修复该文件。如要改用新端口和默认设置，请将它和每台服务器的 conf/zoo.cfg 一并移走。',
  },
  noPorts: {
    what: '没有可供 ZooKeeper 服务器使用的空闲端口。',
    todo: '请停止其他集群，或减少服务器数量。',
  },
};

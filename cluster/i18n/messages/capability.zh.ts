/** Chinese reasons why a feature is unavailable on an engine. */
import type { Translation } from '../template.ts';
import type { capabilityMessages } from './capability.en.ts';

export const capability: Translation<typeof capabilityMessages> = {
  unavailable: '{engine} 引擎不支持此操作。',
  raftServerFiles: '内置成员没有配置文件或脚本。请使用 `muster settings`。',
  zookeeperMembership:
    '这些 ZooKeeper 服务器使用静态服务器列表。要替换某台服务器的数据，请参照 `muster runbook zookeeper-resync`。',
  zookeeperMemberActions: 'ZooKeeper 没有转移领导权、发起选举或滚动快照的命令。重启领导者即可重新选举。',
  zookeeperSettings: '每台 ZooKeeper 服务器都有自己的设置。请编辑其 `conf/zoo.cfg` 并重启。',
  zookeeperForcedRecovery:
    '请使用 `muster server` 修复服务器目录，使用 `muster recover --survivor N` 合并各服务器的文件，或使用 `muster rebuild` 从备份重建。',
  zookeeperWatchDetails:
    'ZooKeeper 不列出子节点监听，也不提供监听的类型。路径的祖先节点上的任何监听都可能是递归监听。',
  zookeeperSessionExpiry: 'ZooKeeper 只允许知道会话密码的客户端关闭该会话。',
};

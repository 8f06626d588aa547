/** Chinese translation of the advice for health findings. */
import type { Translation } from '../template.ts';
import type { adviceMessages } from './advice.en.ts';

export const advice: Translation<typeof adviceMessages> = {
  checkLoad: '进程仍在运行，写入可能仍会成功。本机可能过载：重启成员之前，请先检查其 CPU 和内存。',
  restoreQuorum: '逐个恢复缺失的成员。正常的成员会自动继续工作。',
  recover: '先找回能找回的数据。若确已永久丢失，请用剩余成员强制恢复。',
  rebuild: '先找回能找回的数据。若全部数据已永久丢失，请用最新的备份重新创建集群。',
  awaitElection: '等待选举完成。',
  startElection: '当前为手动选举，请指定一个成员发起选举。',
  stopElectionStorm: '找出收不到领导者消息的成员并修复其链路。开启预投票可避免它反复发起选举。',
  repairNetwork: '修复各分区之间的网络。在此之前，只有达到法定人数的分区提供服务。',
  repairLink: '修复该链路。在此之前，最好由所有成员都能连通的成员担任领导者。',
  checkListenAddress: '成员 {member} 能发送但无法接收。请检查其监听地址是否与其他成员使用的地址一致。',
  checkPeerAddresses: '成员 {member} 能接收但无法发送。请检查其配置的其他成员地址。',
  startOrRemove: '在其他成员所知的地址启动它，或在多数成员正常时将其移除。',
  stopRemovedMember: '结束在已归档目录上运行的进程，并让其客户端连接到现有成员。',
  reduceLoad: '限制或停止最繁忙的客户端。重启成员只会增加负担。',
  checkClients: '先确认客户端仍在运行，再检查其网络链路和会话超时设置。',
  restoreZnodes: '若非有意删除，请在日志中找到首次删除的位置，再从备份恢复缺失的数据。',
  addVoter: '再添加一个投票成员，即可多容忍一个故障。',
  start: '启动该成员。',
  awaitProcess: '等待成员完成启动或停止。',
  fixCrash: '查看其日志文件并排除问题，然后启动该成员。',
  checkConfiguration: '检查成员编号和数据目录路径。不要替换该成员：其数据可能完好。',
  restoreOrReplace: '还原数据目录，或在集群满足法定人数时替换该成员。',
  resume: '继续运行该成员。',
  restart: '重启该成员，每次只重启一个。',
  checkJoin: '查看该成员和领导者的进程日志。检查其 myid、zoo.cfg 中的 server 行以及 initLimit。',
  checkResources: '找出抢占其 CPU 或内存的原因。若它是领导者，请移交领导权。',
  awaitCatchUp: '请等待：其他成员会补发缺少的数据。',
  compareWithThirdVoter: '再恢复一个投票成员：三个成员才能判断谁是正确的。在此之前不要替换任何成员。',
  replace: '在集群满足法定人数时替换该成员，它会从领导者重新同步数据。',
  freeDiskSpace: '清理该磁盘空间，成员会自动恢复。',
  checkDisk: '检查磁盘。若问题持续，请将数据目录移至其他磁盘，或替换该成员。',
  checkSlowDisk: '若它是领导者，请移交领导权。然后检查还有谁在写这块磁盘。',
  correctClock: '校准其所在机器的时钟：它担任领导者时，Znode 的时间以它为准。',
  finishChange: '继续或中止成员变更。',
  promote: '若需要它投票，请将其提升为投票成员。',
  rollingRestart: '逐个重启成员，最后重启领导者。',
  copySurvivor:
    '尽可能找回数据目录，并且不要启动空服务器：它们占多数时可能选出空的领导者。`muster recover` 会比较文件，并显示哪个幸存者拥有全部事务。',
  restoreBackup: '先找回能找回的数据目录。若全部永久丢失，请启动服务器并还原最新的备份。',
  readElectionLogs: '等待选举完成。若一直未完成，请查看进程日志，并比较各 zoo.cfg 中的 server 行。',
  checkLimits: '从进程日志查明跟随者离开领导者的原因。检查链路、initLimit 和 syncLimit。',
  checkServerLines: '修复该链路，并检查两个成员的 zoo.cfg 中的 server 行。',
  checkServerLists: '在每个 zoo.cfg 中列出相同的奇数个投票成员，然后逐台重启有改动的服务器。',
  promoteObserver:
    '若需要它投票，请在每个 zoo.cfg 的 server.{member} 行中删除 `:observer`，并逐台重启服务器。',
  resynchronize:
    '若其他成员满足法定人数：先停止该成员（如仍在运行），移走 {folders}（如存在），再启动它。请保留 myid。该服务器随后会从领导者同步数据。',
  compareBeforeMovingData: '移走任何数据之前，先再恢复一个投票成员：三个成员才能判断哪份数据正确。',
  compareTrees:
    '做任何改动之前，请先复制每台服务器的 `version-2` 目录：某些 Znode 的唯一副本可能在少数成员上。从每台服务器导出数据树并加以比较，然后重新同步数据有误的服务器。',
  rejoinEnsemble:
    '它的客户端所做的写入，集群永远看不到。请停止该成员，并按照 `muster runbook zookeeper-split-brain` 保存这些写入。然后恢复其 zoo.cfg 中的 server 行和 `standaloneEnabled=false`，并重新同步它。',
  checkClientSettings:
    '请检查其 zoo.cfg 和 `java.env` 中的认证与连接限流设置。Muster 不会对自己运行的服务器使用 SASL。',
  correctDataDir:
    '请更正 `{file}` 第 {line} 行的 dataDir，然后启动该成员。值后面的 `#` 也是路径的一部分。不要移走任何数据：数据可能完好。',
  checkHeap: '找出占用其 CPU 或内存的原因，并检查其堆大小。',
  freeSpaceAndStart: '清理磁盘空间。若成员已退出，再启动它。',
  moveDataDir: '检查磁盘。若错误持续，请把 dataDir 设到其他磁盘。',
  moveDataLogDir: '检查该磁盘上的其他 I/O，或把 dataLogDir 设到专用磁盘。',
  nextStep: '下一步：{step}。',
  commands: '命令：{commands}。',
  repairCommands: '如果是注入的故障，请运行 {commands}。',
};

/** Chinese messages for monitoring remote ensembles. */
import type { Translation } from '../template.ts';
import type { monitoringMessages } from './monitoring.en.ts';

export const monitoring: Translation<typeof monitoringMessages> = {
  invalidAdminPorts: 'AdminServer 端口“{setting}”无效。请使用 1 到 65535 的数字，以逗号分隔。',
  adminPortCount:
    '请为所有主机指定同一个 AdminServer 端口，或为 {servers} 台服务器各指定一个。同一主机上的服务器须使用不同端口。',
  serverReadOnly: '该服务器没有法定人数，处于只读模式。',
  httpStatus: 'HTTP 状态码 {status}',
  notAdminServer: '响应并非来自 ZooKeeper AdminServer',
  wordNotAllowed: '四字命令 {word} 未被允许',
  tooManyWatches: '其监听数超过 {max}',
  tooManyWatchesAdvice: '列出这些监听可能使服务器停顿。“指标”页面会显示其数量。',
  unreachable: '无法连接任何服务器',
  unreachableAdvice:
    '请先检查本机的网络、VPN 或隧道：集群可能仍在运行。如果服务器已停止，启动之前请先通过诊断比较所有服务器的数据。',
  noQuorum: '失去法定人数：{total} 个投票成员中有 {working} 个在运行，需要 {needed} 个',
  noQuorumAdvice:
    '法定人数还需要 {count} 个投票成员。启动或清除任何服务器之前，请先通过诊断比较所有服务器的数据。本机无法观察到的服务器可能已自行形成法定人数。',
  quorumUnknown: '{total} 个投票成员中有 {unresponsive} 个无响应，无法确认是否达到法定人数',
  quorumUnknownAdvice: '它们可能自己达到法定人数。重启或清空服务器之前，请先检查其负载和网络。',
  noLeader: '运行中的服务器没有领导者',
  noLeaderAdvice:
    '选举通常只需几秒。如果一直没有完成，请检查服务器之间能否访问 `zoo.cfg` 中的集群通信端口和选举端口，以及 `initLimit` 是否足够完成同步。',
  noSession: '无法建立会话：{problem}',
  noSessionAdvice:
    '请检查连接的登录和 TLS 设置以及 `maxClientCnxns`。选举或恢复之后，Muster 会自动重新连接。',
  notBrowsable: '没有法定人数时无法读取 Znode',
  notBrowsableAdvice:
    '只有以 `-Dreadonlymode.enabled=true` 启动的服务器才会在没有法定人数时提供读取。较新的版本还需要在 `zoo.cfg` 中设置 `localSessionsEnabled=true`。',
  multipleLeaders: '成员 {members} 都报告自己是领导者或单机',
  multipleLeadersAdvice:
    '如果持续时间超过 `syncLimit`，说明它们各自在接受写入。如果它们本应属于同一集群，请停止写入方，并在修改服务器列表之前通过诊断比较所有服务器的数据。',
  electionStorm: '最近 {minutes} 分钟内发生了 {count} 次选举',
  electionStormAdvice:
    '请从服务器日志查明跟随者离开领导者的原因。检查垃圾回收停顿、fsync 警告、`initLimit` 和 `syncLimit`。',
  votersNotSynced: '领导者报告有 {count} 个投票成员未同步',
  votersNotSyncedAdvice: '请在每个投票成员上运行 `zkServer.sh status`，先检查连接中未列出的成员。',
  zxidDecreased: '集群的最新 zxid 从 {from} 回退到 {to}',
  znodesDecreased: '集群中断前有 {from} 个 znode，恢复后只有 {to} 个',
  lossSince: '{what}。它在 {time} 有 {count} 个 znode',
  lossOfConnection:
    '连接 {name} 报告 {time} 之后有数据丢失，当时集群有 {count} 个 znode。重启服务器之前，请先用 `muster recover` 比较数据。',
  noSessionAfterLoss: '服务器会拒绝所有见过较新数据的会话。Muster 会在自己的会话过期后打开新会话。',
  historyReplaced: '集群现处于 zxid {to}，但已不再保有它在 {from} 时的数据',
  recordUnusable: 'Muster 无法判断数据是否回退。{problem}',
  recordUnusableAdvice: '请使该文件及其目录可用，或删除该文件。',
  restoredAdvice: '请重启见过较新数据的客户端，因为服务器会拒绝它们。',
  zxidDecreasedAdvice:
    '数据已被恢复或已丢失，而已停止的服务器可能仍保有它。启动服务器或重启客户端之前，请先通过诊断比较所有服务器的数据。',
  omittedServers: '连接中未列出以下已配置的服务器：{servers}',
  omittedSomeServers: '连接中缺少以下已配置服务器中的 {count} 台：{servers}',
  omittedServersAdvice: '将它们加入连接字符串即可监控。Muster 只会连接你指定的服务器。',
  membershipUnknown: '集群配置未知，投票成员数是根据连接字符串估计的',
  membershipUnknownAdvice:
    '请在连接字符串中列出所有服务器。读取 `/zookeeper/config` 需要会话以及 ZooKeeper 3.5 或更高版本。',
  evenVoters: '{voters} 个投票成员的容错能力并不高于 {fewer} 个',
  evenVotersAdvice: '请使用奇数个投票成员。多出的服务器可作为观察者运行。',
  mixedVersions: '服务器的版本不一致：{versions}',
  mixedVersionsAdvice: '请完成滚动升级：每次一台，领导者最后。',
  adminServerFailed: '无法查询成员 {members} 的 AdminServer：{problem}',
  adminServerFailedAdvice:
    '请检查 `zoo.cfg` 中的 `admin.enableServer` 和 `admin.serverPort`，以及连接的 AdminServer 端口。Muster 使用 HTTP 和默认路径 `/commands`。',
  wordsNotAllowed: '成员 {members} 不允许 {words}',
  whitelistAdvice:
    '要查看全部图表、会话和监听，请在 `zoo.cfg` 的 `4lw.commands.whitelist` 中加入 `mntr, conf, cons, dump, wchc`，并逐台重启服务器。也可以设置连接的 AdminServer 端口（ZooKeeper 3.5 及更高版本）。',
  findOwners:
    '无需更改服务器：`muster find / --type ephemeral` 可列出注册信息，`muster stat PATH` 可显示某个 znode 的会话，`muster find / --owner SESSION` 可列出某个会话拥有的 znode。',
  keeperWhitelistAdvice:
    '要查看会话和监听，请在 Keeper 配置的 `four_letter_word_white_list` 中加入 `mntr,conf,cons,dump,wchc`。没有监听时，Keeper 对 `wchc` 也不返回任何内容。',
  memberUnreachable: '无法连接成员 {member}（{address}）：{problem}',
  leaderUnreachable: '成员 {member}（{address}）很可能是领导者，写入可能被阻塞。无法连接该成员：{problem}',
  formerLeaderUnreachable: '成员 {member}（{address}）最后一次响应时是领导者。无法连接该成员：{problem}',
  refusedAdvice:
    '如果它正在运行，请检查其 `clientPort`。否则，启动之前请先通过诊断比较所有服务器的数据，后者也会读取它的日志。',
  noHostAdvice: '请检查主机名和本机的 DNS 设置。',
  silentAdvice: '请检查主机、网络和防火墙。如果进程正在运行，请排查长时间的垃圾回收停顿或内存交换。',
  closedAdvice: '请确认这是客户端端口、是否要求 TLS，以及本机是否已达到 `maxClientCnxns`。',
  tlsAdvice: '请对照连接的 TLS 设置与服务器的 `secureClientPort`、密钥库和信任库。',
  memberReadOnly: '成员 {member}（{address}）处于只读模式',
  memberReadOnlyAdvice: '它无法连通法定人数，数据可能已过时。条件具备时它会自动重新加入。',
  memberNotServing: '成员 {member}（{address}）正在运行，但未加入法定人数',
  memberNotServingAdvice:
    '请等待其同步。如果一直没有完成，请查看其日志，确认它能访问领导者的集群通信端口和选举端口；快照较大时请调高 `initLimit`。',
  memberLagging: '成员 {member} 落后领导者 {behind} 个事务',
  memberLaggingAdvice: '请检查其磁盘延迟、垃圾回收以及与领导者之间的链路。',
  diverged: '成员 {member} 报告了摘要不一致',
  divergedAdvice:
    '它的数据可能与领导者不同，而且出错的可能是任何一方。清除或重启服务器之前，请先通过诊断比较所有服务器的数据。',
  overload: '成员 {member} 有 {outstanding} 个等待中的请求',
  overloadAdvice: '请在“客户端”页面或用 `cons` 找出最繁忙的客户端，并检查事务日志的 fsync 耗时。',
  fileDescriptors: '成员 {member} 已使用 {max} 个文件描述符中的 {open} 个',
  fileDescriptorsAdvice: '请排查泄漏连接的客户端，并用 `ulimit -n` 或 `LimitNOFILE` 调高上限。',
  noChroot: 'chroot {chroot} 不存在，使用此连接字符串的客户端找不到任何 Znode',
  noChrootAdvice: '请检查拼写。如果无误，请不带 chroot 连接，然后创建该 Znode 或查明它缺失的原因。',
  sessionRefused: '成员 {member}（{address}）响应 `srvr`，但无法在其上建立会话：{problem}',
  treesDiffer: '数据已不一致：各成员在应用相同事务后的 Znode 数量不同（{counts}）',
  standalone: '成员 {member}（{address}）以单机模式运行，数据独立于集群',
  standaloneAdvice:
    '连接到它的客户端所做的写入，其他服务器永远看不到。请将它从连接字符串中移除。如果它本应是成员，请将其停止并通过诊断比较所有服务器的数据，生成的计划会保存这些写入。',
  otherEnsemble: '成员 {member}（{address}）的事务与其他成员不同，它属于另一个集群',
  otherEnsembleAdvice:
    '客户端看到的数据取决于它连接到哪台服务器。请对照连接字符串与各 `zoo.cfg` 中的 server 行。',
  duplicate: '成员 {member}（{address}）与成员 {original} 是同一台服务器，只计一次',
  duplicateAdvice:
    '每台服务器在连接字符串中只应出现一次。如果它们是两个进程，则其 `myid` 相同；请分别设置不同的值。',
  voterIsObserver: '成员 {member}（{address}）被配置为投票成员，却以观察者身份运行',
  followerIsNoVoter: '成员 {member}（{address}）是跟随者，但集群配置未将它列为投票成员',
  serverListDiffers: '成员 {member}（{address}）配置的投票成员为 {listed}，而集群配置的是 {expected}',
  serverListAdvice:
    '请检查 `myid` 和 `peerType`，并在每个 `zoo.cfg` 中列出相同的服务器和角色，然后逐台重启有改动的服务器。',
  probableLeader:
    '成员 {member}（{address}）不为客户端提供服务；其他运行中的投票成员都是跟随者，因此它很可能是领导者',
  probableLeaderAdvice: '设置了 `leaderServes=no` 时这是正常现象。无法将它的数据与跟随者比较。',
  idUnknown: '成员 {member}（{address}）的 ID 未知，无法确认它是一台不同的服务器',
  idUnknownAdvice: '请允许四字命令 `conf`，或使用集群配置中的主机名。',
};

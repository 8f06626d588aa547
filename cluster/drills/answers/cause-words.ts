/** The everyday words for each cause, in English and Chinese. The words of its labels count without being listed. */
import type { IncidentCause } from '../../api/incident-causes.ts';

const disk = 'disk, drive, volume, storage, ssd, 磁盘, 硬盘, 存储, 盘';
const network = 'network, link, switch, route, firewall, cable, 网络, 链路, 交换机, 防火墙, 网线';
const slow = 'slow, latency, delay, lag, sluggish, 慢, 延迟, 时延, 耗时';
const damaged =
  'corrupt, damage, broken, bad, torn, truncat, invalid, unreadable, garbled, 坏, 损, 截断, 不完整';
const removed = 'delet, remov, missing, gone, erase, wipe, rm, 删, 清空, 清除, 清理, 没了, 不见, 缺';
const client = 'client, app, application, 客户端, 应用';
const old = 'old, older, stale, outdated, earlier, obsolete, 旧, 过期, 过时, 较早';

/** An English term of more than three letters also matches longer words, so "delet" matches "deletion". */
export const causeWords: Readonly<Record<IncidentCause, string>> = {
  processEnded:
    'crash, kill, sigkill, die, died, dead, down, exit, stop, terminat, not running, offline, shut, reboot, restart, power, segfault, 崩, 宕, 挂了, 挂掉, 死了, 死掉, 杀, 退出, 终止, 停止, 停了, 停机, 关机, 重启, 断电, 掉电, 停电, 下线, 离线, 进程, 未运行, 没启动, 未启动',
  processPaused:
    'pause, hung, hang, froze, freez, suspend, sigstop, stuck, unresponsive, not respond, gc, garbage, 暂停, 挂起, 卡住, 卡死, 卡顿, 假死, 僵死, 冻结, 停顿, 无响应, 没响应, 不响应, 没反应, 垃圾回收, 进程',
  starved:
    'starv, cpu, processor, memory, ram, swap, busy, throttl, resource, 处理器, 内存, 资源, 饥饿, 繁忙',
  outOfMemory: 'oom, out of memory, outofmemory, heap, xmx, memory, java, jvm, 内存, 堆, 溢出, 耗尽',
  plannedWork: 'maintenance, planned, rolling, upgrade, 计划, 维护, 滚动, 升级, 例行',
  failoverControllerDown: 'zkfc, failover, controller, namenode, standby, 故障转移, 控制器, 切换, 备用',
  partition: `${network}, partition, isolat, cut, split, unreachable, not reach, disconnect, separat, 分区, 隔离, 断网, 断开, 中断, 不通, 失联, 不可达, 断了`,
  oneWayLink: `${network}, one way, direction, asymmetric, unidirectional, 单向, 单通, 方向, 不对称, 非对称`,
  partialLinks: `${network}, partial, each other, still reach, two members, 部分, 互通, 互相, 彼此, 不通, 仍可, 仍能`,
  slowLinks: `${network}, ${slow}, peer, ping, rtt, round trip, bandwidth, 带宽, 往返`,
  unreliableLinks: `${network}, packet, loss, lossy, drop, flaky, flap, unreliable, unstable, intermittent, 丢包, 抖动, 不稳定, 时断时续, 丢弃`,
  clientLinks: `${network}, ${client}, ${slow}, connect, traffic, 连不上, 流量`,
  unresolvableHost:
    'dns, resol, unresol, hostname, host name, unknownhost, unknown host, domain, subdomain, lookup, name, 域名, 主机名, 解析, 子域',
  diskFull: `${disk}, full, fill, space, enospc, quota, capacity, 满, 空间, 配额, 容量`,
  diskFailing: `${disk}, error, fail, faulty, eio, io, i/o, sector, hardware, bad, broken, 故障, 错误, 报错, 坏, 坏道, 硬件`,
  diskSlow: `${disk}, ${slow}, fsync, io, i/o, iops, write, 刷盘, 写入`,
  permissionDenied:
    'permission, denied, eacces, chmod, chown, owner, writable, writeable, not write, read only, readonly, access, 权限, 只读, 拒绝访问, 不可写, 无法写, 属主',
  damagedLog: `${damaged}, log, txnlog, wal, crc, checksum, bit, record, header, 日志, 校验, 记录, 文件头, 翻转`,
  damagedSnapshot: `${damaged}, snapshot, snap, 快照`,
  directoryLost: `${disk}, ${removed}, director, dir, datadir, folder, database, lost, lose, loss, empty, blank, destroy, format, replaced, 目录, 数据库, 丢, 遗失, 空, 毁, 格式化, 换`,
  filesDeleted: `${removed}, file, log, txnlog, snapshot, cleanup, purge, 文件, 日志, 快照`,
  writesLost: `${disk}, lost, lose, loss, write, fsync, persist, flush, cache, lie, lied, lying, ignor, acknowledg, 丢, 写入, 持久, 落盘, 刷盘, 缓存, 确认`,
  inconsistentEpochs: 'epoch, acceptedepoch, currentepoch, 纪元',
  oldBackup: `${old}, backup, image, restor, copy, rollback, rolled back, 备份, 镜像, 恢复, 还原, 回滚, 副本`,
  staleQuorum: `${old}, quorum, majority, behind, 多数, 法定, 落后`,
  clockWrong: 'clock, ntp, skew, drift, time, date, future, 时钟, 时间, 漂移, 偏差, 未来',
  wrongConfiguration:
    'config, misconfig, cfg, setting, option, parameter, propert, typo, port, address, listen, bind, ip, id, myid, server list, wrong, 配置, 配错, 设置, 参数, 端口, 地址, 监听, 写错, 服务器列表',
  wrongMembership:
    'membership, voter, learner, observer, reconfig, member list, server list, 成员关系, 成员列表, 服务器列表, 投票, 学习者, 观察者',
  removedMemberBack: `${old}, zombie, ghost, remov, decommission, retired, former, came back, still running, 僵尸, 移除, 退役, 仍在运行, 还在运行, 回来`,
  zxidBehindClients: `${client}, zxid, seen, higher, newer, ahead, refus, 见过, 更大, 更高, 超前, 拒绝`,
  splitBrain:
    'brain, split, two leader, 2 leader, second leader, both lead, multiple leader, two quorum, dual, 脑裂, 双主, 两个领导, 二个领导, 多个领导, 两个主, 两个 leader',
  applyStalled:
    'apply, applied, applies, state machine, stall, stuck, 应用, 停止应用, 不再应用, 条目, 状态机, 停滞, 卡住',
  divergence:
    'diverg, differ, inconsisten, mismatch, digest, hash, out of sync, skip, disagree, 不一致, 不同, 不一样, 分歧, 摘要, 跳过',
  overload: `${client}, overload, load, traffic, storm, retr, flood, herd, spike, surge, hammer, noisy, many request, qps, 过载, 负载, 压力, 流量, 重试, 风暴, 请求, 太多, 过多, 惊群`,
  tooManyConnections:
    'connection, maxclientcnxns, cnxn, limit, many, max, socket, 连接, 连接数, 上限, 太多, 过多, 限制',
  requestTooLarge:
    'large, big, bigger, huge, oversize, size, exceed, payload, maxbuffer, jute, mb, len error, 过大, 太大, 超大, 大小, 超过, 超出',
  deletedByClient: `${client}, ${removed}, znode, subtree, path, key, script, someone, accident, recursive, rmr, 误删, 节点, 子树, 路径, 脚本, 递归, 有人`,
};

/**
 * What can be broken on purpose, one row for each kind: its code, what it is and what
 * healing it does, in words for a list, which systems can do it, and how long it lasts by itself.
 */
import type { FaultKind, SiteRepair } from '../api/faults.ts';

/** As Node names them. */
export type FaultSystem = 'linux' | 'darwin' | 'win32';

export interface FaultRow {
  readonly code: `F${number}`;
  /** Where it strikes: the operating system, the links, the disk, what a member is told, or what it does. */
  readonly layer: 'process' | 'links' | 'disk' | 'control' | 'store';
  readonly what: { readonly en: string; readonly zh: string };
  readonly undo: { readonly en: string; readonly zh: string };
  /** Where it happened for real, or which tool does it. */
  readonly anchor: string;
  readonly systems: readonly FaultSystem[];
  /**
   * `process`: it ends with the process that was struck; `condition`: it holds over restarts until it is healed;
   * `deed`: it is done once, and healing it undoes that.
   */
  readonly lasts: 'process' | 'condition' | 'deed';
  /** What somebody on site would mend to be rid of it; null: nothing that can be seen there. */
  readonly site: SiteRepair['what'] | null;
}

const everywhere: readonly FaultSystem[] = ['linux', 'darwin', 'win32'];
/** SIGSTOP does not exist on Windows. */
const posix: readonly FaultSystem[] = ['linux', 'darwin'];

const started = {
  en: 'starts members that are still down because of it',
  zh: '启动因此仍未运行的成员',
};
const joined = { en: 'joins the links again', zh: '恢复链路' };
const putBack = {
  en: 'puts the files back where the member has not gone on without them, and starts it if it is down',
  zh: '若成员尚未在缺少这些文件的情况下继续运行，则放回文件；若它未运行，则启动它',
};

export const faultCatalogue: Readonly<Record<FaultKind, FaultRow>> = {
  kill: {
    ...{ code: 'F01', layer: 'process', lasts: 'deed', site: null, systems: everywhere },
    what: { en: 'the process is killed, without a word', zh: '进程被强制终止，没有任何预兆' },
    undo: started,
    anchor: 'etcd, KillFailpoint',
  },
  stop: {
    ...{ code: 'F02', layer: 'process', lasts: 'deed', site: null, systems: everywhere },
    what: {
      en: 'the process ends in good order, and is missing for a while',
      zh: '进程正常退出，并缺席一段时间',
    },
    undo: started,
    anchor: 'Pumba, stop',
  },
  pause: {
    ...{ code: 'F03', layer: 'process', lasts: 'deed', site: null, systems: posix },
    what: {
      en: 'the process stands still: its ports are open, and nobody answers',
      zh: '进程停顿：端口仍然打开，但无人应答',
    },
    undo: { en: 'lets processes that still stand still go on', zh: '让仍然停顿的进程继续运行' },
    anchor: 'Jepsen, pause',
  },
  starve: {
    ...{ code: 'F04', layer: 'process', lasts: 'process', site: null, systems: everywhere },
    what: {
      en: 'a part of the processor and of the memory is taken from the process',
      zh: '进程的部分 CPU 和内存被占用',
    },
    undo: { en: 'gives back what was taken', zh: '归还占用的资源' },
    anchor: 'Chaos Mesh, StressChaos',
  },
  crashAt: {
    ...{ code: 'F05', layer: 'process', lasts: 'process', site: null, systems: everywhere },
    what: {
      en: 'the process ends the next time it comes to a place in its code',
      zh: '进程下次执行到代码某处时终止',
    },
    undo: { en: `lets processes pass that place, and ${started.en}`, zh: `让进程通过该处，并${started.zh}` },
    anchor: 'etcd, gofail',
  },
  partition: {
    ...{ code: 'F06', layer: 'links', lasts: 'condition', site: 'links', systems: everywhere },
    what: { en: 'the targets hear each other and nobody else', zh: '目标成员只能彼此通信' },
    undo: joined,
    anchor: 'etcd, BlackholePeerNetwork',
  },
  cutOneWay: {
    ...{ code: 'F07', layer: 'links', lasts: 'condition', site: 'links', systems: everywhere },
    what: {
      en: 'what is sent to the targets, or what they send, is lost',
      zh: '发往目标成员或由其发出的消息丢失',
    },
    undo: joined,
    anchor: "simplex partitions, OSDI'18",
  },
  cutPartly: {
    ...{ code: 'F08', layer: 'links', lasts: 'condition', site: 'links', systems: everywhere },
    what: {
      en: 'some members do not hear each other, though a third hears both',
      zh: '部分成员之间无法互通，但有第三个成员与双方都能通信',
    },
    undo: joined,
    anchor: 'Cloudflare, 2020-11-02',
  },
  delayLinks: {
    ...{ code: 'F09', layer: 'links', lasts: 'condition', site: 'links', systems: everywhere },
    what: {
      en: 'everything between the targets and their peers takes longer',
      zh: '目标成员与其他成员之间的所有通信变慢',
    },
    undo: { en: 'makes the links as fast as they were', zh: '恢复链路原有的速度' },
    anchor: 'toxiproxy, latency',
  },
  unreliableLinks: {
    ...{ code: 'F10', layer: 'links', lasts: 'condition', site: 'links', systems: everywhere },
    what: { en: 'frames are lost, come twice, or in another order', zh: '消息丢失、重复或乱序' },
    undo: { en: 'makes the links reliable again', zh: '恢复链路的可靠性' },
    anchor: 'netem',
  },
  throttleLinks: {
    ...{ code: 'F11', layer: 'links', lasts: 'condition', site: 'links', systems: everywhere },
    what: { en: 'links carry only so many bytes a second', zh: '链路每秒只能传输有限的字节' },
    undo: { en: 'lifts the limit', zh: '取消限速' },
    anchor: 'toxiproxy, bandwidth',
  },
  breakConnections: {
    ...{ code: 'F12', layer: 'links', lasts: 'condition', site: 'links', systems: everywhere },
    what: {
      en: 'connections between members break again and again, or stay and carry nothing',
      zh: '成员之间的连接反复断开，或保持连接却不传输任何数据',
    },
    undo: { en: 'lets connections stand', zh: '让连接保持稳定' },
    anchor: 'toxiproxy, reset_peer',
  },
  clientLinks: {
    ...{ code: 'F13', layer: 'links', lasts: 'condition', site: 'clientLinks', systems: everywhere },
    what: {
      en: 'a part of the clients is cut off, or reaches the targets late',
      zh: '部分客户端被切断，或要很久才能到达目标成员',
    },
    undo: { en: 'lets every client through', zh: '放行所有客户端' },
    anchor: 'KAFKA-14845',
  },
  slowDisk: {
    ...{ code: 'F14', layer: 'disk', lasts: 'condition', site: 'disk', systems: everywhere },
    what: { en: 'every write that must be durable takes longer', zh: '每次必须落盘的写入都变慢' },
    undo: { en: 'makes the disk as fast as it was', zh: '恢复磁盘原有的速度' },
    anchor: 'Chaos Mesh, IOChaos',
  },
  writeErrors: {
    ...{ code: 'F15', layer: 'disk', lasts: 'condition', site: 'disk', systems: everywhere },
    what: { en: 'the disk is full, or answers with errors', zh: '磁盘已满，或返回错误' },
    undo: { en: 'gives the disk room, and lets it write', zh: '为磁盘腾出空间，并允许写入' },
    anchor: 'ZOOKEEPER-3701',
  },
  tearTail: {
    ...{ code: 'F16', layer: 'disk', lasts: 'deed', site: null, systems: everywhere },
    what: { en: 'the power fails in the middle of the last write', zh: '最后一次写入中途断电' },
    undo: putBack,
    anchor: 'ZOOKEEPER-2332',
  },
  flipBits: {
    ...{ code: 'F17', layer: 'disk', lasts: 'deed', site: null, systems: everywhere },
    what: {
      en: 'bits change in a file of the member, and nothing says so',
      zh: '成员的某个文件中发生位翻转，且没有任何提示',
    },
    undo: putBack,
    anchor: 'Jepsen, bitflip',
  },
  lieAboutSync: {
    ...{ code: 'F18', layer: 'disk', lasts: 'condition', site: 'disk', systems: everywhere },
    what: {
      en: 'the disk calls writes durable that are not; then the power fails',
      zh: '磁盘谎报写入已落盘，随后断电',
    },
    undo: { en: `makes the disk honest, and ${started.en}`, zh: `让磁盘恢复诚实，并${started.zh}` },
    anchor: 'lazyfs, etcd #14140',
  },
  deleteFiles: {
    ...{ code: 'F19', layer: 'disk', lasts: 'deed', site: null, systems: everywhere },
    what: { en: 'files of the member, or its whole directory, are gone', zh: '成员的部分文件或整个目录丢失' },
    undo: putBack,
    anchor: 'TigerBeetle VOPR, reformat',
  },
  skewClock: {
    ...{ code: 'F20', layer: 'control', lasts: 'condition', site: 'clock', systems: everywhere },
    what: {
      en: 'the wall clock jumps, goes too fast, too slowly, or stands still',
      zh: '系统时钟跳变、过快、过慢或停走',
    },
    undo: { en: 'sets the clock right', zh: '校正时钟' },
    anchor: 'ZOOKEEPER-1366',
  },
  misconfigure: {
    ...{ code: 'F21', layer: 'control', lasts: 'condition', site: 'configuration', systems: everywhere },
    what: { en: 'the member is restarted with a mistake in its configuration', zh: '成员以错误的配置重启' },
    undo: { en: 'corrects the configuration, and restarts the member', zh: '改正配置，并重启成员' },
    anchor: 'etcd, learner design',
  },
  misuseMembership: {
    ...{ code: 'F22', layer: 'control', lasts: 'deed', site: 'configuration', systems: everywhere },
    what: {
      en: 'a member is added that nobody can reach, or that is there already',
      zh: '添加了无法连通或已经存在的成员',
    },
    undo: { en: 'takes the member that was added out again', zh: '移除所添加的成员' },
    anchor: 'etcd #3477',
  },
  zombie: {
    ...{ code: 'F23', layer: 'control', lasts: 'deed', site: 'strays', systems: everywhere },
    what: { en: 'a process is started on a directory that was given up', zh: '在已放弃的目录上启动了进程' },
    undo: {
      en: 'ends that process; the directory stays as it was archived',
      zh: '终止该进程；目录保持归档时的样子',
    },
    anchor: 'etcd, zombie members',
  },
  spoilApply: {
    ...{ code: 'F24', layer: 'store', lasts: 'process', site: null, systems: everywhere },
    what: {
      en: 'a member stops applying what is committed, or leaves some of it out',
      zh: '成员停止应用已提交的内容，或漏掉其中一部分',
    },
    undo: {
      en: 'lets the member apply everything; what it left out is for `muster member replace`',
      zh: '让成员应用全部内容；已漏掉的部分需要替换该成员',
    },
    anchor: 'etcd #13766',
  },
  load: {
    ...{ code: 'F25', layer: 'store', lasts: 'deed', site: 'load', systems: everywhere },
    what: { en: 'clients do harm through the front door', zh: '客户端通过正常入口造成损害' },
    undo: {
      en: 'sends these clients away and removes what they wrote; what they deleted stays deleted',
      zh: '断开这些客户端并删除它们写入的内容；已被它们删除的内容无法找回',
    },
    anchor: 'Roblox, 2021-10-28',
  },
};

/** `platform`: a value of `process.platform`. */
export function isFaultSupported(kind: FaultKind, platform: string): boolean {
  return faultCatalogue[kind].systems.some((system) => system === platform);
}

/** Chinese messages for the Kafka and HDFS workloads. */
import type { ErrorTranslation } from '../define-errors.ts';
import type { Translation } from '../template.ts';
import type { applicationErrors, applicationMessages } from './application.en.ts';

export const application: Translation<typeof applicationMessages> &
  ErrorTranslation<typeof applicationErrors> = {
  znodeExists: '{path} 已存在，需要先移动或删除',
  noPorts: '没有空闲端口',
  cancelled: '操作已取消',
  exited: '{name} 已退出，详见“{file}”',
  startTimeout: '进程未能在 {seconds} 秒内就绪，详见“{folder}”中的日志',
  toolTimeout: '{name} 未能在 {seconds} 秒内完成',
  alreadyRunning: '{name} 已在运行。',
  notRunning: '{name} 未在运行。',
  statusAdvice: '请用 `muster workload status` 查看各进程的状态。',
  startAction: '启动 {name}',
  stopAction: '停止 {name}',
  killAction: '强制终止 {name}',
  stoppedWithoutQuorum:
    '在 ZooKeeper 不满足法定人数时停止了 Kafka 或 HDFS 服务器。其角色无法被接管，它也无法重新注册。',
  allReady: '所有 Kafka 或 HDFS 进程均已就绪，且其客户端正在写入',
  records: '条 Kafka 记录',
  files: '个 HDFS 文件',
  noneLost: '已确认 {acknowledged} {items}，没有丢失。',
  lost: '已确认 {acknowledged} {items}，丢失数量为 {count}。',
  unverified: '已确认 {acknowledged} {items}，但无法校验：{problem}',

  notOnWindows: {
    what: '{title} 工作负载无法在 Windows 上运行。',
    todo: '请在 Linux、macOS 或 WSL 中运行 Muster。',
  },
  alreadyDownloading: {
    what: '下载已在进行中。',
    todo: '请等待其完成。',
  },
  noApplication: {
    what: '没有运行中的 Kafka 或 HDFS 工作负载。',
    todo: '请用 `muster workload start --profile kafka` 或 `--profile hdfs` 启动，并等待启动完成。',
  },
  jarsMissing: {
    what: '尚未下载 {title}。',
    todo: '请运行 `muster workload download {name}`，或在控制台中点击“下载”。下载完成后请重试。',
  },
  unknownProcess: {
    what: '此工作负载没有名为 {name} 的进程。',
    todo: '可选的进程：{names}。',
  },
  processFailed: {
    what: '无法启动 {name}：{problem}',
    todo: '请确认数据文件夹可写且有剩余空间，然后重试。',
  },
};

/** Chinese messages for drill command errors and abort reasons. */
import type { ErrorTranslation } from '../define-errors.ts';
import type { Translation } from '../template.ts';
import type { drillsErrors, drillsMessages } from './drills.en.ts';

export const drills: Translation<typeof drillsMessages> & ErrorTranslation<typeof drillsErrors> = {
  listDrills: '请查看演练列表。',
  unknownDrill: '未找到演练 {id}。',
  removeFromCampaign: '请将其从演练计划中移除。',
  fileUnreadable: '无法读取文件：{reason}。',
  healFailed: '未能撤销演练中的故障：{reason}',
  rollbackFailed: '演练 {id} 的回滚命令 {command} 失败：{reason}',
  unknownReport: '未找到运行 {run} 的报告。',
  reportRetention: '只保留最近的演练报告。',
  listRuns: '请查看演练记录。',
  commandUnavailable: '演练中不能使用命令“{command}”。',
  invalidCommandInput: '演练命令 {command} 的输入无效：{reason}',
  pollFailed: '无法读取演练集群的状态：{reason}',
  selectFromList: '请从列表中选择。',
  openExternally: '请用外部编辑器打开该文件。',
  internalError: '内部错误：{reason}',
  scanFailed: '无法检查数据目录：{reason}',
  listBackupsFailed: '无法列出备份：{reason}',
  abortedByOperator: '操作者中止了演练。',
  verificationInterrupted: '集群已经恢复，但 Muster 尚未验证其数据和重启，演练就被停止了。',
  abortedByShutdown: 'Muster 已停止。',
  lowDiskSpace: '磁盘即将写满：{folder} 剩余空间不足 {megabytes} MB。请释放空间后重新运行演练。',
  memberDidNotStart: '成员 {member} 未能启动。',
  readProcessLog: '请查看其进程日志：`muster logs {member}`。',

  tooManyCampaigns: {
    what: '演练计划已达到 {limit} 个的上限。',
    todo: '请删除一个已结束的计划。',
  },
  reportTooLarge: {
    what: '报告过大，无法显示。',
    todo: '请从 {folder} 打开。',
  },
  shuttingDown: {
    what: 'Muster 正在停止。',
    todo: '请重启 Muster 后重试。',
  },
  alreadyRunning: {
    what: '已有演练正在进行。',
    todo: '请先完成或中止该演练。',
  },
  stillPreparing: {
    what: '演练仍在准备集群。',
    todo: '请等待计时开始。',
  },
  noHintsLeft: {
    what: '没有更多提示了。',
    todo: '请查看已有的提示，或中止演练。',
  },
  notRunning: {
    what: '没有进行中的演练。',
    todo: '请先开始一个演练。',
  },
  fileExists: {
    what: '文件 {file} 已存在。',
    todo: '请换一个名称，或替换该文件。',
  },
  tooManyFiles: {
    what: '演练文件已达到 {limit} 个的上限。',
    todo: '请删除一个不再需要的文件。',
  },
  unknownFile: {
    what: '未找到文件 {file}。',
  },
  severalSettings: {
    what: '答案中有多个配置项：{settings}。',
    todo: '请只填写有误的那一个。本次不计入尝试次数。',
  },
  nothingToDecide: { what: '演练当前没有待回答的问题。', todo: '请查看 `muster drill status`。' },
  noSuchChoice: { what: '没有第 {choice} 个选项。', todo: '请选择 1 到 {last} 之间的编号。' },
  noCopyMissing: { what: 'Muster 当前没有在查找副本。', todo: '请继续演练。' },
  copyNotFound: {
    what: '{path} 中没有该数据的完整副本。',
    meaning: 'Muster 会比较文件内容，且只认可在变更之前创建的副本。',
    todo: '请指定其他目录或归档文件，或回答没有副本。',
  },
  noGuessesLeft: {
    what: '诊断次数已用完。',
    todo: '请完成恢复，或运行 `muster drill finish` 查看复盘。',
  },
  noSurpriseCandidate: {
    what: '此难度下没有可运行的演练。',
  },
  repairRuledOut: {
    what: '本次故障中无法进行该修复。',
    todo: '请阅读交接说明和上一班次的留言。',
  },
  unknownSurprise: {
    what: '种子 {seed} 对应的演练在本机的 {engine} 引擎上不可用。',
    todo: '请使用与原演练相同的引擎和 Muster 版本，或去掉 @ 及其后的部分。',
  },
  commandForbidden: {
    what: '演练期间不能使用 {command}。',
    meaning: '该命令可能暴露或撤销注入的故障。',
    todo: '请用 `muster doctor` 诊断问题，再用 `muster fault repair` 或成员相关命令修复。',
  },
  unavailableUnassisted: {
    what: '无辅助演练中不能使用此功能。',
    todo: '请使用日志、指标和运维手册，或获取提示。',
  },
};

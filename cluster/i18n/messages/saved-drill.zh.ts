/** Chinese translation of saved-drill.en.ts. */
import type { ErrorTranslation } from '../define-errors.ts';
import type { Translation } from '../template.ts';
import type { savedDrillErrors, savedDrillMessages } from './saved-drill.en.ts';

export const savedDrill: Translation<typeof savedDrillMessages> & ErrorTranslation<typeof savedDrillErrors> =
  {
    faultStep: '成员 {members}：{fault}',
    deletesOne: '某个客户端删除 {path}',
    deletesSome: '某个客户端删除 {path} 下的 {count} 棵子树',
    overwrites: '某个客户端覆盖 {path} 中的 {count} 个值',
    restoreToBefore: '把 {path} 还原到故障之前',
    restoreFromBackup: '用故障之前的备份还原 {path}',
    olderTree: '剩余的磁盘都没有 zxid {zxid} 之后的写入，因此演练使用该时刻的数据树。',
    clientFault: '故障“{fault}”针对某个会话，而演练中没有该会话。',
    unknownCause: 'Muster 没有观察到此事的起因：{cause}',
    tooManyWrites: '只记录了对 {path} 的前 {limit} 次有害写入。',
    commandNotCaptured: '步骤 {command} 依赖于当前集群，或者不能用于脚本。',
    repairNotCaptured: '此修复没有对应的命令：{repair}',
    undoNotCaptured: '撤销故障“{fault}”找回了它的文件，而演练者无法这样做。',
    shellNotCaptured: '终端中的启动和停止已记录，但在终端中对文件的更改没有记录。',
    restoredByHand: 'Muster 没有观察到 {path} 的还原。参考解法会把它还原到故障之前。',
    diskKeywords: '丢失磁盘，磁盘丢失',
    twoDisksKeywords: '两块磁盘，丢失磁盘，磁盘丢失',
    invalidExportLine: '此导出内容的第 {line} 行无效；请粘贴 `muster export` 的完整输出',
    applicationNotStarted: '演练的应用没有启动成功。',
    applicationEnded: '它在故障之前就已结束，而演练需要持续运行的应用。',
    lastOutput: '它最后的输出是：{output}',
    unknownInstance: '占位符 {placeholder} 指向不存在的实例。',
    applicationNotJudged: '只有集群恢复之后才会评判应用。',

    noFailure: {
      what: '此集群启动以来没有发生过故障。',
      todo: '请注入故障或还原被删除的子树，修复集群后再保存演练。',
    },
    unknownFailure: { what: '没有保留故障 {id}。', todo: '请查看 `muster explain --all`。' },
    notRepaired: {
      what: '故障尚未修复。',
      meaning: '你的修复会成为参考解法。',
      todo: '请先修复，再保存演练。',
    },
    unusualEnsemble: {
      what: '演练开始时需要有领导者以及 1、3、5 或 7 个投票成员，而此故障不满足。',
      todo: '请在这样的集群上重现故障。',
    },
    noCause: {
      what: '无法记录此故障的任何原因。{reasons}',
      todo: '请用 `muster fault inject` 的故障重现它。',
    },
    treeTooLarge: {
      what: '数据树的导出内容超过 {limitMiB} MiB。',
      todo: '请在只含所需子树的集群上重现故障。',
    },
    subtreesTooLarge: {
      what: '演练文件放不下这些子树，它大约可容纳 {limit} 个字符。',
      todo: '请选择更少或更小的子树。',
    },
    unknownSubtree: { what: '故障之前不存在子树 {path}。', todo: '请选择列出的子树，或其下的 znode。' },
    invalidDrill: { what: '此故障无法生成有效的演练。{problem}', todo: '请改用编辑器编写演练。' },
    notApproved: {
      what: '此演练会在这台计算机上运行一条命令，而你尚未批准：{command}',
      todo: '请在简报中阅读它，确认可信后再批准。',
    },
    commandsDisabled: {
      what: '此控制台不能运行应用的命令。',
      todo: '请使用桌面应用、用 `--terminal` 启动 Muster，或用 `muster drill run` 运行该演练。',
    },
    invalidFile: { what: '无法导入 {file}：{problem}', todo: '请对方重新导出演练、演练计划或成绩。' },
    missingDrill: { what: '此演练计划需要内置演练 {id}，而当前版本没有它。', todo: '请升级 Muster。' },
    unknownPlayer: { what: '没有以 {name} 的名字导入过成绩。', todo: '请先导入。' },
    tooManyPlayers: { what: '已经保存了 {limit} 位演练者的成绩。', todo: '请删除其他演练者的成绩。' },
    duplicateId: { what: '另一个演练已使用 id {id}。', todo: '请换一个 id 再保存。' },
    changedOutside: {
      what: '{file} 在你打开之后已被更改，因此没有替换它。',
      todo: '如有需要请先下载你的版本，再放弃修改以查看另一个版本。',
    },
  };

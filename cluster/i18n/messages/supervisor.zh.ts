/** Chinese messages for errors in data folders and member processes. */

import type { ErrorTranslation } from '../define-errors.ts';
import type { Translation } from '../template.ts';
import type { supervisorErrors, supervisorMessages } from './supervisor.en.ts';

export const supervisor: Translation<typeof supervisorMessages> & ErrorTranslation<typeof supervisorErrors> =
  {
    missingFile: '文件不存在',
    bootRecordUnreadable: '{reason}Muster 无法检查该成员的数据目录是否为过时的副本。',
    authorityReplaced: '证书颁发机构的文件不完整、不匹配或即将过期，客户端需要新的 ca.pem 和新的证书。',
    bootstrapFailed: '无法创建集群：{what}',
    bootstrapFailedDetail: '{detail}尚无成员处理过请求。',
    operationAborted: '{detail}操作已中止。',
    cannotStart: '成员 {member} 的状态为“{state}”，无法启动。',
    cannotStop: '成员 {member} 的状态为“{state}”，无法停止。',
    cannotKill: '成员 {member} 的状态为“{state}”，无法强制终止。',
    cannotPause: '成员 {member} 的状态为“{state}”，无法暂停。',
    cannotResume: '成员 {member} 的状态为“{state}”，无法继续运行。',
    cannotRequest: '成员 {member} 的状态为“{state}”，无法处理请求。',
    cannotModifyFiles: '成员 {member} 的状态为“{state}”，无法修改其文件。',
    pauseFailed: '无法暂停成员 {member}。',
    resumeFailed: '无法让成员 {member} 继续运行。',
    signalFailedDetail: '其进程刚刚结束，或本系统无法暂停进程（例如 Windows）。',
    checkMemberAdvice: '请查看其状态，然后重试。',
    notAFolder: '{path} 是文件，不是文件夹',
    invalidMessage: '进程发送了无效消息：{problem}',
    invalidMessageDetail: '成员与监管进程的版本不同；该进程已被结束。',
    invalidMessageAdvice: '请重新构建 Muster，然后启动该成员。',
    startTimeout: '成员在 {seconds} 秒内未就绪。',
    startTimeoutDetail: '其进程在启动时挂起，已被结束。',
    startTimeoutAdvice: '请查看成员的日志，然后重新启动它。',
    stopTimeout: '成员在 {seconds} 秒内未停止，已被强制终止。',
    stopTimeoutDetail: '它确认过的写入都在磁盘上，下次启动时会读取。',
    stopTimeoutAdvice: '请在成员的日志中查找原因。',
    exitedEarly: '成员 {member} 在就绪之前就结束了。',
    exitedEarlyDetail: '它被停止或强制终止，或未说明原因就失败了。',
    exitedEarlyAdvice: '请查看 {logFile} 和 {outputFile}，然后重新启动它。',
    spawnFailed: '无法启动进程：{problem}',
    spawnFailedDetail: '数据未受影响。',
    spawnFailedAdvice: '请检查可用内存、磁盘空间和权限，然后重新启动该成员。',
    filesInUse: '成员 {member} 的文件正在被处理。',
    filesInUseDetail: '该操作完成之前，成员不能运行。',
    filesInUseAdvice: '请稍后重试。',
    directoryMissing: '数据目录 {folder} 已丢失。',
    directoryEmpty: '数据目录 {folder} 为空。',
    directoryLostDetail: '缺少投票记录和已确认的写入，成员无法安全启动。',
    directoryLostAdvice: '请恢复原目录，或执行 `muster member replace {member}`。',
    directoryUnreadable: '无法读取数据目录 {folder}。',
    directoryUnreadableDetail: '其中的内容可能完好；未改动它，也未启动该成员。',
    directoryUnreadableAdvice: '请检查其权限，以及磁盘是否在位并正常工作，然后执行 `muster start {member}`。',
    directoryRemoved: '成员 {member} 已被移除，其数据目录已被隔离。',
    directoryRemovedDetail: '它不能使用旧数据重新加入集群。',
    directoryRemovedAdvice: '请执行 `muster member replace {member}`，旧目录会被归档。',
    directoryIncomplete: '成员 {member} 的数据目录从未创建完成。',
    directoryIncompleteDetail: '成员变更在该成员加入之前中断。',
    directoryIncompleteAdvice: '请继续完成：`muster member continue`；或放弃：`muster member abort`。',
    tlsPortConflict: '成员 {member} 的 TLS 端口将为 {port}，而这是一个非 TLS 的客户端端口',

    folderUnusable: {
      what: '无法使用数据目录 {folder}：{problem}',
      meaning: 'Muster 需要能够创建、读取、写入和锁定它。',
      todo: '请检查其权限和剩余空间，或用 --data 选择其他文件夹。',
    },
    unknownMember: {
      what: '没有成员 {member}。',
    },
    memberRemoved: {
      what: '成员 {member} 已从集群中移除。',
      meaning: '其数据目录已归档，不能重新加入。',
      todo: '请用 `muster member replace {member}` 以该编号重新加入一个成员。',
    },
    shuttingDown: {
      what: '集群正在停止。',
    },
    requestTimeout: {
      what: '成员 {member} 在 {timeoutMs} 毫秒内没有响应。',
      meaning: '其进程已暂停、过载或即将结束；所请求的操作仍可能发生。',
    },
    actionTimeout: {
      what: '{seconds} 秒内，{what}。',
      meaning: '请求已发出，仍可能生效。',
      todo: '请查看 `muster status`，必要时重试。',
    },
    noMemberRunning: {
      what: '没有成员在运行。',
      meaning: '此操作需要运行中的成员。',
      todo: '请先启动一个：`muster start 1`。',
    },
    unexpectedResponse: {
      what: '成员 {member} 的响应与请求不符。',
      meaning: '这是 Muster 的缺陷；所请求的操作可能已经发生。',
      todo: '请查看状态，并附上该成员的日志文件反馈此问题。',
    },
    exitedDuringRequest: {
      what: '进程 {pid} 在响应之前就结束了。',
      meaning: '该成员在此期间停止或崩溃。',
    },
    possibleOrphan: {
      what: '进程 {pid}（记录于 {file}）可能是 Muster 上次运行留下的。',
      meaning: '两个进程同时使用相同的文件会造成损坏，因此未开始执行。',
      todo: '请查看进程 {pid}。若是 Muster，请结束它；若不是，请删除 {file}。然后重试。',
    },
    certificatesFailed: {
      what: '无法创建 TLS 证书：{reason}。',
      meaning: 'TLS 端口需要这些证书。',
      todo: '请检查数据目录中的 tls/，删除的文件会重新生成。如需关闭 TLS，请使用 --tls-port off。',
    },
    unrelatedFolder: {
      what: '{folder} 中有其他文件（{files}），但没有集群。',
      meaning: '它不是 Muster 的数据文件夹，或其 ensemble.json 已被删除。未做任何更改。',
      todo: '请用 --data 选择一个空文件夹，或恢复 ensemble.json。',
    },
    olderFolder: {
      what: '{file} 由较早版本的 Muster 写入：{problem}。',
      meaning: '其日志未记录成员配置，无法升级。未做任何更改。',
      todo: '请用写入它的版本启动并复制 znode，或用 --data 选择其他文件夹。',
    },
    newerFolder: {
      what: '无法读取 {file}：{problem}。',
      meaning: '当前版本可能不支持其数据。未做任何更改。',
      todo: '请用该版本启动，或用 --data 选择其他文件夹。',
    },
    damagedFolder: {
      what: '无法读取 {file}：{problem}',
      meaning: '此文件定义成员配置，无法重建。未做任何更改。',
      todo: '请从副本恢复该文件，或用 --data 选择其他文件夹。',
    },
    membersDiffer: {
      what: '此数据文件夹中的集群有 {stored} 个成员，而不是 {requested} 个。',
      meaning: '--members 仅适用于新集群。',
      todo: '请去掉 --members 并使用 `muster member add` 或 `muster member remove`，或用 --data 在其他文件夹中创建新集群。',
    },
    conflictingSettings: {
      what: '设置相互冲突：{problem}。',
      meaning: '这些选项会与数据文件夹中保存的设置合并。',
      todo: '请使用相容的值，例如 --min-session-timeout 4000 --max-session-timeout 40000，或 --tls-port 2281。',
    },
    noPorts: {
      what: '在 {base} 及以上未找到空闲端口。',
      meaning: '每个成员在 127.0.0.1 上需要一个客户端端口、一个对等端口和一个管理端口。',
      todo: '请选择更小的 --client-port，或停止占用这些端口的程序。',
    },
  };

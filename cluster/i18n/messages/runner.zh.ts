/** Chinese messages for the checks and waits of a running plan. */
import type { ErrorTranslation } from '../define-errors.ts';
import type { Translation } from '../template.ts';
import type { runnerErrors, runnerMessages } from './runner.en.ts';

export const runner: Translation<typeof runnerMessages> & ErrorTranslation<typeof runnerErrors> = {
  checkFailed: '此项检查未通过：{check}。',
  resultMissing: '缺少此前这一步骤的结果：{step}',
  waitingToServe: '正在等待{server}提供服务（{seconds}/{limit} 秒）',
  waitingForResponse: '正在等待{server}响应（{seconds}/{limit} 秒）',
  synchronizing: '正在等待{server}与领导者同步（{seconds} 秒）',
  serviceStopped:
    '服务已中断，因为{servers}也已停止提供服务。如果服务没有恢复，则需要运行 `muster recover`。',
  serviceStillStopped: 'Muster 已结束等待，因为{servers}也不再提供服务。',
  waitExpired: '{seconds} 秒后，{server}仍未提供服务。',
  keepsFailing: '{seconds} 秒后，{server} 仍在运行，但没有加入。',
  transferRepeated: '{seconds} 秒后，向 {server} 传输快照已第二次开始。',
  evidence: '证据：{lines}',
  fix: '修复：{fix}',
  leaderLogs: '领导者 {server} 至少记录了 {count} 次：{message}',
  logs: '{server} 至少记录了 {count} 次：{message}',
  exited: '{server}的进程已退出。',
  noTlsResponse: '{server}的进程正在运行，但未通过 TLS 响应 `srvr`。{reason}',
  lastError: '最后一条错误：{error}',
  lastOutput: '其日志中没有错误。其启动的最后输出为：{output}',
  noError: '自启动以来，在它的日志中没有发现警告或错误。',
  needsTls: {
    what: '{server} 只接受 TLS 客户端连接。',
    todo: '请保存一个包含其 TLS 文件的连接，并用 `--connection` 指定。',
  },
  connectionRemoved: { what: '已保存的连接 {name} 不再存在。', todo: '请重新保存该连接，然后再次执行恢复。' },
};

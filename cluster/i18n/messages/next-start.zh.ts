/** Chinese messages about the command, the files and the release of a server's next start. */
import type { Translation } from '../template.ts';
import type { nextStartMessages } from './next-start.en.ts';

export const nextStart: Translation<typeof nextStartMessages> = {
  startFails: '它的启动命令会失败。请更正此错误：{output}',
  scriptFails:
    '无论是否使用登录配置文件，它的启动脚本都会失败。如果你用其他方式启动它，请在其来源后追加 `?supervisor=manual`。否则请更正此错误：{output}',
  reloadPending:
    '{unit} 的文件与 systemd 已加载的内容不同，因此重启服务和重启主机会运行不同的命令。请运行 `systemctl daemon-reload`。',
  unusableInputs: '它的启动需要这些路径，但它们不存在或其用户没有权限：{files}。请将其恢复。',
  unreadInputs: '它的启动依赖这些文件，但 Muster 无法读取：{files}。请使用 `--sudo`。',
  untriedFlags:
    '这些选项指定了文件或端口，或会运行其他代码，因此 Muster 不会在运行中的服务器旁试用它们：{flags}。请自行检查。',
  untriedSecurity: '它下次启动时会新增这些认证或 TLS 参数，其效果取决于客户端和凭据：{flags}。请自行检查。',
  trialFailed: '使用它下次启动的 Java、参数、库和设置时，空服务器无法启动。请更正此错误：{output}',
  trialNeedsMemory: '它的 Java、参数、库或设置已更改，但可用内存不足 256 MiB，无法试用。请自行检查。',
  trialImpossible:
    '它的 Java、参数、库或设置已更改，但 Muster 无法试用。试用需要 Bash、`timeout`、可写的 `/tmp`，且不超过 90 秒。',
  losesSecurity:
    '它下次启动时会更改这些认证或 TLS 参数，因此可能接纳目前被拒绝的客户端：{flags}。除非有意为之，否则请将其恢复。',
  reconfigFolder:
    '启用 `reconfigEnabled` 后，ZooKeeper 会在启动时重写配置，但其用户无法写入 {folder}。请更正该目录的所有者。',
  linesBesideDynamicFile:
    'ZooKeeper 会拒绝含有 `dynamicConfigFile` 的文件中的 `{name}`。请从该文件中删除服务器行。',
  noSnapshot:
    '它没有快照，因此版本 {next} 会拒绝其数据。请设置 `snapshot.trust.empty=true`（需要 3.5.6 或更高版本），直到每台服务器都写入了快照。',
  tooOld: '版本为 {running} 的服务器无法与 {next} 形成法定人数。请先升级到 3.4.14。',
  downgrade:
    '它下次启动的版本是 {next}，可能无法读取 {running} 的数据或加入其他服务器。请确认此降级是有意的。',
  allowList:
    '版本 {next} 默认拒绝除 `srvr` 以外的所有四字命令。请把监控所用的命令（如 `mntr` 和 `ruok`）加入 `4lw.commands.whitelist`。',
  adminPort:
    '另一个进程正在监听端口 {port}，因此 AdminServer 无法启动。请更改 `admin.serverPort`，或设置 `admin.enableServer=false`。',
  stoppedUnits: '被中断的重启或修复使这些单元仍处于停止状态：{units}。请用 `systemctl start` 启动它们。',
  pendingJars: '它的库已更改。',
  addedFlag: '将新增参数 `{flag}`。',
  removedFlag: '将移除参数 `{flag}`。',
};

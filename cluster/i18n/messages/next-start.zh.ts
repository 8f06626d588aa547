/** Chinese messages about the command, the files and the release of a server's next start. */
import type { Translation } from '../template.ts';
import type { nextStartMessages } from './next-start.en.ts';

export const nextStart: Translation<typeof nextStartMessages> = {
  startFails: '它的启动命令会失败。请更正此错误：{output}',
  scriptFails:
    '无论是否使用登录配置文件，它的启动脚本都会失败。如果你用其他方式启动它，请在其来源后追加 `?supervisor=manual`。否则请更正此错误：{output}',
  reloadPending:
    '{unit} 的文件在 systemd 加载后已更改，因此重启服务不会应用它们，但重启主机会。请运行 `systemctl daemon-reload`。',
  unitRejected: 'systemd 无法加载启动所需的单元：{units}。请用 `systemctl status` 查找原因并修正该单元。',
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
  securedUpgrade:
    '服务器之间使用 {protocol}，只有对等服务器才能表明 {next} 版本是否仍能连接 {running}。请查看其发行说明中变更的默认值。',
  laterListVersion:
    '它的下一个服务器列表的版本是 {next}，但集群正在使用 {running}。领导者会拒绝版本更新的跟随者。请使用名称中不带版本的动态文件。',
  allowList:
    '版本 {next} 默认拒绝除 `srvr` 以外的所有四字命令。请把监控所用的命令（如 `mntr` 和 `ruok`）加入 `4lw.commands.whitelist`。',
  adminPort:
    '另一个进程正在监听端口 {port}，因此 AdminServer 无法启动。请更改 `admin.serverPort`，或设置 `admin.enableServer=false`。',
  stoppedUnits: '被中断的重启或修复使这些单元仍处于停止状态：{units}。请用 `systemctl start` 启动它们。',
  unjudgedChange: 'Muster 没有针对此变更的检查：{subject}。依赖它的客户端可能失去访问权限。请检查该变更。',
  noEarlierValues:
    '`{file}` 在启动后被编辑过，而 Muster 没有更早的副本。请将它与之前的版本比较，尤其是这些设置：{names}。',
  onlyInUse: '另一台服务器正以这些值运行，但这并不说明客户端能够使用它。',
  unseenRemoval:
    '`{file}` 在启动后被编辑过，而 Muster 没有更早的副本，因此看不出是否有设置被删除。请与它的上一个版本比较。',
  unreportedRemoval:
    '`{file}` 在启动后被编辑过，而 Muster 没有更早的副本。它已比较进程报告的设置，但看不出是否有其他设置被删除。请与它的上一个版本比较。',
  unseenCommand:
    'Muster 没有 {files} 在编辑前的副本，因此看不出是否有命令（例如 `ulimit`）被删除。请比较这两个版本。',
  pendingUnit: '{unit} 的文件已更改，但 systemd 尚未加载它们。',
  pendingJars: '它的库已更改。',
  addedSetting: '将添加设置 `{line}`。',
  removedSetting: '将移除设置 `{line}`。',
  addedFlag: '将新增参数 `{flag}`。',
  removedFlag: '将移除参数 `{flag}`。',
  stopsListening: '它将不再监听 {running}。',
  mayStopListening:
    '它正在监听 {running}，但 Muster 找不到让它下次启动时继续监听的设置或参数。请检查对配置的编辑是否删除了相关设置。',
  onlyLoopback:
    '它正在监听 {running}，但下次启动时只会监听 {next}，其他主机无法访问。请更正 `{setting}`，或更正该名称在其主机上的地址。',
  foreignAddress: '它下次启动时会监听 {next} 而不是 {running}，但其主机没有该地址。请更正 `{setting}`。',
  otherAddress:
    '它下次启动时会监听 {next} 而不是 {running}。请确认客户端和其他服务器使用该地址，或更正 `{setting}`。',
  unfollowedInputs:
    'Muster 无法确定这些文件还会读取哪些文件，因此无法判断后者是否已更改：{files}。`muster restart` 可以先在一台跟随者上尝试启动。',
  startingTrial: '正在每台有更改的主机上启动一台空的试验服务器。',
  trialSkipped:
    '它的 Java、参数、库或设置已更改，但本次未启动试用服务器。请带试用服务器重新检查，或让 `muster restart` 先在一台跟随者上尝试。',
  trialInconclusive: '无论是否应用这些更改，试用服务器都无法启动，因此这些更改未经测试：{output}',
  basisUnchanged: '配置和启动脚本均未更改。',
  basisNotFollowed: 'Muster 未能读取全部启动脚本。已找到的文件均未更改。',
  basisUnderstood: '已读取这些更改，但没有试验启动。',
  basisTried: '试验服务器已带着这些更改启动。',
  basisWithoutPeers: '试验服务器已带着这些更改启动，但没有试验加入其他服务器。',
};

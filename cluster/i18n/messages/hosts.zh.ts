/** Chinese messages about servers that are reached through `ssh`, `docker` or `kubectl`. */
import type { ErrorTranslation } from '../define-errors.ts';
import type { Translation } from '../template.ts';
import type { hostsErrors, hostsMessages } from './hosts.en.ts';

export const hosts: Translation<typeof hostsMessages> & ErrorTranslation<typeof hostsErrors> = {
  collecting: '正在收集 {name}',
  received: '正在收集 {name}：{size}',
  waitingForHost: '{name} 已有 {seconds} 秒没有应答。',
  waitingForCollection: '{name} 上的收集已有 {seconds} 秒没有发送任何内容。',
  silentMount: '挂载点 {name}',
  silentLookUp: '对 {name} 的名称解析',
  silentUsers: '用户和组的查询',
  silentProcess: '某个进程',
  silentProbe: '{name} 上的 {subject} 在 {seconds} 秒内没有应答。Muster 将跳过它。',
  overdue: '`{program}` 在 {seconds} 秒内没有应答。',
  trySudo: '该登录用户可能无权查看这些文件，请先尝试 `--sudo`。',
  cancelled: '命令已取消。',
  notInstalled: '未找到 `{program}`。请安装它，或将其加入 PATH。',
  silent: '命令已有 {minutes} 分钟没有进展。',
  unexpectedAnswer: '其输出格式不符合预期。',
  waitExpired: '等待超时，`{command}` 仍然输出“{answer}”。',
  askForContainer: '是否创建临时容器以访问 {name} 的卷？',
  askForPod: '是否创建临时 Pod {helper} 以访问 {name} 的卷？',
  autoRemove: '该容器使用 --rm 启动，停止它会删除容器及其匿名卷。请先复制数据，再去掉 --rm 重新创建容器。',
  controlled:
    '该服务器由 {controller} 控制，修复期间可能被替换。Muster 无法暂停该控制器。请自行暂停它，再按照 `muster diagnose` 的计划操作。',
  neverRestarted:
    '该 Pod 的 `restartPolicy` 不是 `Always`，服务器停止后可能无法再次启动。请使用该策略重新创建 Pod。',
  notOnVolume:
    '{folder} 不在其他容器可以挂载的卷上，服务器停止后无法访问其中的文件。请先将它们复制到持久卷。',
  helperRemains: '{name} 的临时容器或 Pod 可能仍然存在。请使用 `{command}` 删除它。',
  policyRemains: '{name} 的重启策略仍处于禁用状态。修复后请使用 `{command}` 恢复。',
  podRemains: 'Pod {name} 已被停止，其注解 `{annotation}` 保存了原镜像。修复后请使用 `{command}` 启动它。',
  operatorRemains: 'Strimzi 的 Operator 仍处于暂停状态。修复后请使用 `{command}` 恢复。',
  stopOperator: '请先将 ZooKeeper Operator 的 Deployment 缩容到零，修复后再恢复。',

  invalidSource: {
    what: '{source} 不是有效的服务器来源。',
    todo: '请使用 `ssh://[USER@]HOST[:PORT][/CONFIG]`、`local://[/CONFIG]`、`docker://CONTAINER`、`k8s://NAMESPACE/POD` 或 `k8s://NAMESPACE/statefulset/NAME`。',
  },
  repeatedSource: { what: '{source} 被指定了两次。', todo: '每台服务器只需指定一次。' },
  commandFailed: { what: '`{command}` 失败：{problem}', todo: '请使用该命令检查名称、上下文和访问权限。' },
  composeService: { what: '{name} 是 Compose 服务，而不是容器。', todo: '请指定其容器：{sources}。' },
  noPod: {
    what: '上下文 {context} 的命名空间 {namespace} 中没有名为 {name} 的 Pod 或 StatefulSet。',
    todo: '请更正名称，或在来源后追加 `?context=NAME`。',
  },
  noReplicas: {
    what: 'StatefulSet {name} 已缩容到零，无法确定其服务器。',
    todo: '请在扩容前复制它的卷，并诊断这些副本。',
  },
  whichContainer: {
    what: '无法确定 Pod {name} 的哪个容器运行 ZooKeeper。',
    todo: '请在来源后追加 `?container=NAME`，可选值：{containers}。',
  },
  helperDeclined: {
    what: '只能通过临时容器或 Pod 访问 {name} 的文件。',
    todo: '请在询问时允许，或添加 `--yes`。',
  },
  helperFailed: {
    what: '临时 Pod {helper} 未能启动：{problem}',
    todo: '请检查命名空间的事件和配额，并确认这些卷允许第二个 Pod 挂载。',
  },
  notCollected: {
    what: '无法收集 {name}：{problem}',
    todo: '请确认无需输入密码或确认主机密钥即可在其上运行命令。',
  },
  noAnswer: {
    what: '{name} 在 {seconds} 秒内没有响应。',
    todo: '请检查其负载和磁盘，并确认它和跳板机都不会要求输入密码或确认主机密钥。',
  },
  givenUp: {
    what: '{name} 没有响应。该服务器已被放弃，因此 Muster 不再等待。',
    todo: '在其他服务器恢复服务之前，请让该服务器保持停止。',
  },
  severalServers: { what: '{name} 上有多台服务器。', todo: '请通过配置文件分别指定：{sources}' },
  severalPods: { what: '{source} 有多个 Pod。', todo: '请指定其中一个，例如 `k8s://NAMESPACE/POD`。' },
  noServer: {
    what: '在 {name} 上未找到 ZooKeeper 配置。',
    todo: '请将其路径或数据目录加入来源，例如 `{source}`。',
  },
  otherMount: {
    what: '{name} 上的服务器在 {path} 看到的文件与主机不同，例如它运行在容器中。',
    todo: '请指定其容器（如 `docker://CONTAINER?context=ssh://HOST`）或 Pod。',
  },
  protectedServer: {
    what: '{name} 是受保护连接“{connection}”的服务器。',
    todo: '如需更改，请添加 --allow-writes 并在其后写上该连接的名称。',
  },
  possiblyProtected: {
    what: 'Muster 无法判断 {name} 是否属于受保护连接“{connection}”，因为某个地址无法解析，或可能被转发到该服务器。',
    todo: '请保存该连接的主机并确认其名称可以解析，或添加 --allow-writes 并在其后写上该连接的名称。',
  },
  hasIncident: {
    what: '{folder} 中未完成的事故以其他名称涉及这些服务器。',
    todo: '请继续该事故，其中保存了它们的安全副本。',
  },
  needsSudo: {
    what: '没有读取 {name} 文件的权限。',
    todo: '请添加 `--sudo`，或以文件所有者身份登录。如果 sudo 只允许切换到该用户，请在来源后追加 `?runAs=USER`。',
  },
  incomplete: { what: '{name} 的数据不完整：{problem}', todo: '请更正后重新运行命令。' },
  noSpace: {
    what: '服务器数据在 {folder} 中最多需要 {needed}，但仅剩 {free}。',
    todo: '请释放空间，或改用更大卷上的目录。',
  },
};

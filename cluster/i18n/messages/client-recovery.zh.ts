/** Chinese translation of client-recovery.en.ts. */
import type { ErrorTranslation } from '../define-errors.ts';
import type { Translation } from '../template.ts';
import type { clientRecoveryErrors, clientRecoveryMessages } from './client-recovery.en.ts';

export const clientRecovery: Translation<typeof clientRecoveryMessages> &
  ErrorTranslation<typeof clientRecoveryErrors> = {
  replyLost: '对 {path} 的写入已应用。{client} 没有收到响应，而是失去了连接。',
  noReplyLost: '会话在出现匹配的写入之前已结束，因此没有丢失响应。',
  reconnectionCause: '成员均正常，但有客户端重连',

  ephemeral: '临时 znode {path} 已随 {client} 的会话丢失，且没有后继者。',
  ephemeralAdvice: '请在每个新会话中重新创建。收到 NodeExists 后，请检查它是否仍属于之前的会话。',
  watch: '路径 {path} 失去了 {client} 的{watch}，且没有新的监视者接替。',
  dataWatch: '数据监视',
  childWatch: '子节点监视',
  persistentWatch: '持久监视',
  recursiveWatch: '递归监视',
  watchAdvice: '监视随会话结束而失效；请在每个新会话中重新读取该路径并设置监视。',
  reconnectedWatchAdvice:
    '某些客户端库（如 kazoo）会在连接断开时丢弃监视；请在每次重连后重新读取该路径并设置监视。',
  ownLock: '{client} 在 {path} 中排在自己的 znode 之后：它在重连前创建了 {first}，之后又创建了 {second}。',
  duplicate:
    '{client} 在 {path} 中创建 {first} 时没有收到响应，随后又创建了 {second}。如果该路径是锁，该客户端就排在了自己的 znode 之后。',
  ownLockAdvice: '请在名称中加入唯一标识，并在 ConnectionLoss 之后重试创建前，先在子节点中查找它。',
  moreMissing: '另有 {count} 项尚未恢复。',
  atLeastMoreMissing: '另有至少 {count} 项尚未恢复。',
  notRecovered: '尚未恢复：{paths}。',
  inPlaceOf: '{successor} 代替了 {path}',
  replaced: '丢失的临时 znode 可能已在另一路径下恢复，Muster 无法核实：{pairs}。',
  returned: '已恢复：{paths}。',

  notHealthy: '集群不健康。`muster doctor` 会给出原因和下一步。',
  faultActive: '故障 {id}（{fault}）仍然有效。`muster fault heal {id}` 可将其撤销。',
  noWriteYet: '故障 {id} 仍在等待 {client} 在 {path} 中的写入。`muster fault heal {id}` 可将其撤销。',
  disconnected: '这些客户端既未重连，会话也尚未过期：{clients}。',
  reacting: '客户端还没有获得 {duration} 的反应时间。请使用更长的超时。',
  unverified: 'Muster 无法读取客户端的 znode：{problem}',
  tooManyItems:
    '丢失的 znode 和监视超过 {count} 个，Muster 只跟踪这么多。`muster explain --all --dismiss` 可将其清除。',
  unusedSubtree: '没有应用在 {path} 中有过 znode 或监视。请检查该路径，它应包含 chroot。',
  noApplication: '没有已连接的应用。',
  freeLocks: '这些锁的竞争者失去会话后，锁一直空闲：{paths}。',
  shorterQueues: '这些锁的竞争者比之前少：{paths}。',
  observed: 'Muster 正在观察 {count} 个应用会话。',
  unobserved: '在 Apache ZooKeeper 上，它无法观察使用 TLS 或服务器自身端口的客户端。',

  awaitExpiry: '等待 {holder} 的会话过期',
  awaitExpiryWhy: '会话过期后锁才会交给 {waiter}。提前修复的话，锁仍归 {holder}。',
  holderStopped: '{holder} 发现连接已丢失，于是停止使用锁。',
  handedOver: '{holder} 的会话过期，其 znode 被删除，{waiter} 获得了锁。',
  holderTold: '{holder} 重新连上成员，此时才被告知会话已过期。',
  lockAnswer:
    '旧持有者若坐等通知才会。{holder} 在 {stopped}后自行停用锁；{acquired}后会话过期，{waiter} 拿到锁。',
  lockOverlap: '会。{acquired}后 {waiter} 拿到锁，{holder} 还毫不知情。这时只能靠 fencing token 保护资源。',
  notToldYet: '网络修复前，{holder} 收不到任何通知。',
  toldLate: '{holder} 晚了 {duration}才收到通知；若坐等通知，这段时间双方都会用锁。',
  lockKept: '这次不会：{holder} 在会话过期前重连，锁还在。',

  needsClient: {
    what: '故障 `client` 的目标是客户端，而“{target}”指的是成员。',
    todo: '请给出会话 ID（如 0x100000004）、临时 znode 或锁。',
  },
  needsMembers: {
    what: '该故障的目标是成员，而“{target}”指的是客户端。',
    todo: '请给出成员编号或选择器（如 leader），或改用故障 `client`。',
  },
  unusedPath: { what: '设置 `path` 只适用于丢失响应。', todo: '请去掉它，或使用 mode=loseReply。' },
  unknownSession: { what: '会话 {target} 不存在或已结束。', todo: '请用 `muster session list` 列出客户端。' },
  noOwner: {
    what: '没有会话拥有或监视 {target} 或其下的 znode。',
    todo: '请用 `muster session list` 列出客户端。',
  },
  severalHolders: { what: '有多个会话持有锁 {target}：{sessions}。', todo: '请指定其中一个会话。' },
  notObserved: {
    what: 'Muster 无法读取会话 {target} 的数据包。其客户端自 Muster 启动以来未曾连接，或者通过 TLS 或服务器自身端口连接 Apache ZooKeeper。',
    todo: '请让客户端不经 TLS 连接到 `muster status` 输出的连接字符串。',
  },
  ownSession: { what: '会话 {target} 属于控制台。', todo: '请选择其他客户端的会话。' },
  notConnected: { what: '{client} 没有可断开的连接。', todo: '请等待它重新连接。' },
  alreadyTargeted: {
    what: '故障 {id} 已作用于 {client}。',
    todo: '请先用 `muster fault heal {id}` 结束它。',
  },
  inDrill: { what: '演练中没有针对单个客户端的故障。', todo: '请使用本地集群。' },
  experimentRunning: { what: '锁实验仍在进行。', todo: '请修复其故障，几秒后重试。' },
  experimentFailed: {
    what: '实验客户端无法排队获取锁 {path}：{problem}',
    todo: '请检查集群是否健康，以及是否允许任何客户端创建该路径。',
  },
};

/** Chinese translation of application-test.en.ts. */
import type { ErrorTranslation } from '../define-errors.ts';
import type { Translation } from '../template.ts';
import type { applicationTestErrors, applicationTestMessages } from './application-test.en.ts';

export const applicationTest: Translation<typeof applicationTestMessages> &
  ErrorTranslation<typeof applicationTestErrors> = {
  control: '无故障',
  namedControl: '对照轮，无故障',
  disconnect: '连接被断开',
  leader: '领导者崩溃',
  expire: '会话过期',
  cut: '客户端断网 {duration}',
  quorum: '失去法定人数 {duration}',
  thenExpiry: '{fault}，恢复后会话再过期',
  lostFirstReply: '第一个 {request} 的响应丢失',
  lostReply: '一个重复发送的 {request} 的响应丢失',
  lostSeveralReplies:
    '由于本机过载，应用丢失了 {count} 个响应而不是一个，并且没有恢复。请用 `--jobs 1` 重新运行这一轮。',
  lostReplyOn: '{fault}，路径为 {path}',
  lostReplyAt: '{path} 上 {request} 的响应丢失',
  instance: '实例 {instance}',
  replyWasLost: '对 {path} 的 {request} 的响应已丢失。',
  undoneLabel: '故障已撤销',
  undone: 'Muster 撤销了故障。',

  registrations: '{count} 个临时 znode',
  candidates: '{count} 个候选者',
  contenders: '{count} 个锁的竞争者',
  watchers: '{count} 个监视',
  repeats: '重复发送的 {requests}',
  finished: '退出码 0',
  probePassed: '探测成功',
  invariantHeld: '不变量在 {count} 次运行中均成立',
  reactions: '{count} 个监视事件之后的请求',
  observed: '观察到：{items}。',
  cameBack: '与对照轮一致：{items}。',
  unlikeControl: '{item}（对照轮中为 {usual} 个）',
  secondExpiry: '第二次故障是会话过期，发生在第一次故障 {duration} 之后。',
  noSecondExpiry: '应用在恢复后没有保持任何会话，因此没有第二次过期。',
  watchedOnDemand: '应用在探测期间设置了缺少的监视。',
  restarted: '进程共重启了 {count} 次。',
  refusedStart: '实例 {instance} 在启动期间退出，已再启动一次。',
  slowLoops: '未比较：在这 {duration} 内运行不足三次的慢循环。',
  rareRequests: '未比较：{requests}，因为应用发送它的次数过少或间隔过于不规则，不能视为循环。',
  randomLoops:
    '无法确切判定：{requests} 的速率。请求随机到达，因此两个此类循环的请求次数可能与一个循环相同。',
  unpacedLoops:
    '未比较：{requests} 的速率，因为它取决于负载。只有当第二个此类循环的请求与第一个的请求重叠时，才能发现它。',
  unusedWatches: '未比较：{paths} 上的监视，因为应用对这些 znode 的创建没有反应。',
  uncountedCallbacks: '未比较：{paths} 上的监视的回调数量。',
  lostUnusedWatches: '未比较：{paths} 上缺少的监视。在对照轮中，应用对这些 znode 的创建没有反应。',
  droppedEntries:
    '未比较：{paths} 上的监视或临时 znode，应用在故障前拥有它们，现在已没有。它们的数量在对照轮中持续增长。只有探测才能表明缓存是否返回过时的条目。',
  undecidedLoops: '无法判定：{requests} 的次数不能排除存在第二个循环。',
  tooManyPaths: '未比较：路径的名称以及多出的临时 znode，因为会话使用的路径达到了 {count} 个。',
  idleLikeControl: '应用已转为空闲，与无故障时一致。',

  missingRegistration:
    '缺少 {count} 个临时 znode：{paths}。在同一父节点下，应用现有 {found} 个，对照轮中有 {expected} 个。',
  missingCandidate: '{paths} 中缺少 {count} 个候选者。应用在该处现有 {found} 个，对照轮中有 {expected} 个。',
  missingContender:
    '锁 {paths} 中缺少 {count} 个竞争者。应用在该处现有 {found} 个，对照轮中有 {expected} 个。',
  missingWatcher:
    '缺少 {count} 个监视：{paths}。在同一父节点下，应用现有 {found} 个，对照轮中有 {expected} 个。',
  request: '对 {path} 的 {request}',
  someOf: '{paths} 中的 {count} 个',
  stopped: '应用已停止发送 {count} 种在对照轮中重复发送的请求：{requests}。',
  fewerSessions: '{request}（{expected} 个会话中只有 {found} 个）',
  skipped: '应用已结束，但没有执行对照轮中的这些写入：{requests}。',
  ownLock: '会话 {session} 在 {path} 中等待自己：它同时拥有 {first} 和 {second}。',
  duplicate: '会话 {session} 在 {path} 中重复创建了顺序 znode：{first} 和 {second}。',
  surplus: '应用现有 {found} 个临时 znode，而无故障时该处最多有 {usual} 个：{paths}。',
  extraRequests: '应用在 {duration} 内发送了 {count} 次{request}，而对照轮发送 {usual} 次。',
  overlaps:
    '应用在 {duration} 内有 {count} 次未等到上一个响应就再次发送了{request}。在对照轮中，它总是等待该响应。',
  extraReaction: '{path} 上的一个事件之后，应用发送了 {count} 次{request}。对照轮中最多为 {usual} 次。',
  droppedWatches: '故障前的 {count} 个监视均未被应用重新设置：{paths}。',
  keepsFailing: '故障之后，{request} 在 {duration} 内失败了 {count} 次，结果为“{error}”。',
  otherWatchKind: '缺少 {path} 上的{missing}，{present}不能代替它。',
  movedZnode: '应用拥有的临时 znode 是 {path}，而不是 {usual}。',
  movedWatch: '应用的{watch}位于 {path}，而不是 {usual}。',
  movedRequest: '应用将 {request} 发往 {path}，而不是 {usual}。',
  ofInstances: '涉及实例 {instances}。',
  moreOfKind: '还有 {count} 处同类情况。',
  exitCode: '实例 {instance} 已退出，退出码为 {code}。',
  exitSignal: '实例 {instance} 被 {signal} 终止。',
  exitsWithoutFault: '应用在没有故障时也会退出，时间为启动后 {duration}。',
  notEnded: '应用仍在运行，而它在对照轮中会结束。',
  probeFailed: '探测{problem}。',
  failedWith: '失败，退出码为 {code}',
  timedOut: '未在 {duration} 内结束',
  setupFailed: '准备命令{problem}。',
  invariantFailed: '不变量在无故障时{problem}。',
  invariantFailedAfter: '不变量在故障开始 {duration} 后{problem}。',
  failedRuns: '{total} 次运行中有 {failed} 次失败。',
  notStarted: '实例 {instance} 未在 {duration} 内就绪。',
  endedUnready: '实例 {instance} 在就绪之前已结束。',
  neverConnected: '应用在 {duration} 内没有建立会话。',
  endedUnconnected: '应用没有建立会话就已结束。',
  nothingToCompare: '应用不保留临时 znode 或监视，也不重复发送请求，因此没有可比较的内容。',

  noSessionAdvice: '应用没有连接。它必须重连，并在会话过期后建立新会话。',
  watchAdvice: '应用已连接，但没有重新设置监视。请在每次重连后设置监视，并重试被 ConnectionLoss 中断的请求。',
  createAdvice: '请在每个新会话中重新创建它，并重试被 ConnectionLoss 中断的请求。',
  queueAdvice:
    '有一个实例在此队列中没有 znode。`muster test --invariant` 可以检查它是否仍以持有者身份工作。如果该 znode 由 LeaderLatch 之类的 recipe 管理，请升级其库，或在会话丢失后关闭该 recipe 并启动一个新的。',
  usedOldZnode:
    '新会话在旧会话仍拥有此 znode 时使用了它。{duration}后它被删除。请将它的 ephemeralOwner 与当前会话比较，并在它被删除后重新创建。',
  foundOldZnode:
    '新会话在旧会话仍拥有此 znode 时收到了 NodeExists。{duration}后它被删除。请将它的 ephemeralOwner 与当前会话比较，并在它被删除后重新创建。',
  notCreatedAgain: '该 znode 已随其会话被删除，此后该实例没有再对它发送请求。请在每个新会话中重新创建它。',
  foundOwnZnode:
    '应用没有收到 {path} 上 {request} 的响应，再次发送后因自己已创建的 znode 而收到 NodeExists。收到 NodeExists 后，请检查该 znode 属于谁。',
  notRepeated:
    '应用没有收到 {path} 上 {request} 的响应，也没有再次发送。请重试被 ConnectionLoss 中断的请求。',
  stoppedAdvice: '请检查发送该请求的循环在出错后是否继续。',
  duplicateAdvice:
    '出错后，请先找到会话已创建的 znode，继续使用或将其删除，然后再创建新的。可在名称中加入唯一标识以便识别。',
  surplusAdvice: '会话在重连后若仍有效，其临时 znode 也会保留。请只在新会话中创建它们，或使用相同的名称。',
  extraRequestsAdvice: '请检查恢复过程是否在原有循环仍在运行时再次启动了该循环。',
  extraReactionAdvice: '请检查恢复过程是否在原有回调仍然注册时为该监视再次添加了回调。',
  droppedWatchesAdvice:
    '这些监视的数量持续增长，因此 Muster 无法区分已清空的缓存和含有过时条目的缓存。请为 `muster test` 提供一个向应用请求这些条目的 --probe，或接受该发现。',
  failingLoopAdvice:
    '循环仍在继续，但其请求持续失败。出错后，请重新读取该请求所依赖的状态，例如 znode 的版本。',
  newErrorAdvice:
    '对照轮中从未出现此结果。请检查该请求是否使用了故障之前的状态，或是否有第二个循环与第一个竞争。',
  watchKindAdvice:
    '请使用与启动时相同的请求重新设置监视。`getChildren` 监视子节点，`exists` 和 `getData` 监视值。',
  idleWatchAdvice:
    'Muster 未观察到应用依赖此监视，因此无法区分按需加载的缓存与丢失的监视。请为 `muster test` 提供一个向应用查询该值的 --probe，或接受此发现。',
  otherPathAdvice: '该名称在每次无故障的运行中都相同。恢复后请以与启动时相同的方式构造路径。',
  newNameAdvice:
    'Muster 未观察到该名称在无故障时发生变化，因此无法判断新名称是否正确。如果正确，请为 `muster test` 加上 --accept "*:newName"。',
  exitAdvice: '如果生产环境中由服务管理器重启该应用，请加上 --restart。',
  controlExitAdvice:
    '请检查命令及其输出。原因可能是之前测试留下的文件或端口已被占用；MUSTER_DIR 和 MUSTER_PORT 提供新的文件夹和端口。',
  readyAdvice:
    '每个实例都必须输出 --ready-line 的文本，并通过 --ready-command。如果应用启动较慢，请增大 --timeout。',
  invariantAdvice:
    '不变量必须从启动结束起一直成立。如果应用当时仍在启动，请加上 --ready-line 或 --ready-command。',
  connectAdvice:
    '请在参数中用 {placeholder} 传入连接串，或读取 MUSTER_CONNECT。如果应用启动较慢，请增大 --timeout。',
  compareAdvice:
    '请让应用在测试期间有工作可做。如果应用当时仍在启动，请为 `muster test` 加上 --ready-line 或 --timeout。也可以使用 --probe。',

  controlFailed: '对照轮未通过，因此没有比较的依据。',
  longerControlFailed: '与本轮时长相同的对照轮也失败了。{finding}',
  placeNotUsed: '应用在本次运行中没有发送此请求，因此没有响应丢失。',
  notKept: '一个被放弃的会话在 Muster 续期之前已过期。请减少并行数，或调高 --max-session-timeout。',
  notLikeControl: '故障之前，应用未处于对照轮的状态。{difference}',
  endedBeforeFault:
    '应用在故障之前已结束。每一轮都使用新的集群，因此原因可能是之前某一轮留下的文件，也可能是固定端口。请将其文件放在 MUSTER_DIR 文件夹中，并使用端口 MUSTER_PORT。',
  stillStarting: '应用在故障之前尚未完成启动。',
  noConnection: '应用没有可受该故障影响的连接。',
  noEffect: '该故障没有影响应用的任何连接。',
  notExpired: '会话在断网期间没有过期。',
  requestNotSent: '应用在本轮中没有发送 {request}。',
  requestNotInControl: '对照轮中没有出现本轮所需的请求。',
  faultFailed: '无法注入或撤销故障：{problem}',
  notHealthy: '集群未恢复健康。',
  unreadable: 'Muster 无法读取会话：{problem}',
  unsettled: '应用不断失去连接或会话。',
  skippedRound: '已通过 --skip 跳过本轮。',
  interrupted: '测试已停止。',

  endedDaemons: 'Muster 已终止应用遗留的进程：{programs}。',
  survivors:
    '有进程在本轮结束后仍在运行，Muster 无法将其终止。以下会话仍保持连接：{sessions}。请停止该进程或容器，并让命令在收到 SIGTERM 时将其终止。',
  waitsForEnsemble: '正在等待集群启动。',
  waitsForSetup: '正在等待准备命令。',
  waitsForStart: '正在等待应用完成启动。',
  waitsForSession: '正在等待第一个会话。',
  waitsForDuration: '正在无故障状态下观察应用 {duration}。',
  waitsForQuiet: '正在等待应用连续 {duration} 没有新的行为。',
  waitsForRepetition: '正在确认应用是否会重复一个不常发送的请求。',
  waitsForRate: '正在统计一个不规则循环的请求次数。',
  waitsForEvidence: '正在等待临时 znode、监视或重复的请求。',
  waitsForReaction: '正在确认应用是否对其监视作出反应。',
  waitsForFault: '正在等待故障结束。',
  waitsForRequest: '正在等待应用发送 {request}。',
  waitsForRecovery: '正在等待恢复。{difference}',
  waitsForCalm: '正在确认恢复是否稳定。',
  waitsForProbe: '正在等待探测成功。',
  waitsForEnd: '正在等待进程结束。',

  alreadyRunning: { what: '对 {client} 的测试仍在进行。', todo: '请等待其结束，或将其停止。' },
  notReady: { what: '测试需要健康且没有生效故障的集群。', todo: '请修复集群，然后重新开始测试。' },
  notAnApplication: { what: '{client} 属于 Muster。', todo: '请连接你自己的应用，并选择它的会话。' },
  cannotStart: {
    what: '无法启动 {program}：{problem}。',
    todo: '请检查程序的名称和权限。参数不经过 shell，因此必须在 -- 之后逐个给出。',
  },
  testEnded: { what: '测试在该集群启动之前已结束。', todo: '请重新运行测试。' },
  noPorts: { what: '没有足够的空闲端口供应用使用。', todo: '请减少实例数或并行轮数。' },
  cannotWrite: {
    what: '无法写入 {file}：{problem}。',
    todo: '请释放磁盘空间，或为 --output 指定其他文件夹。',
  },
  ensembleNotHealthy: {
    what: '临时集群未在 {duration} 内变为健康。',
    todo: '请检查可用内存和磁盘空间，然后重新运行测试。',
  },
};

/** What an operator did, in words, and whom it touched. Looking is free and no act. */
import { z } from 'zod';
import { restoreRequest } from '../../api/backups.ts';
import { actionRequest, changeRequest } from '../../api/changes.ts';
import { isScoredCommand } from '../../api/commands.ts';
import type { LocalText } from '../../api/drills.ts';
import type { EnsembleView } from '../../api/ensemble.ts';
import { directoryAct, siteRepair } from '../../api/faults.ts';
import { refoundRequest } from '../../api/recovery.ts';
import { type SettingsUpdate, settingsUpdate } from '../../api/settings.ts';
import { treeWork } from '../../api/tree-work.ts';
import { works } from '../members.ts';

/** A command that was given, with names filled in, and what came of it. */
export interface GivenCommand {
  readonly command: string;
  readonly input: unknown;
  readonly outcome: 'done' | 'refused';
  /** Why it was refused. */
  readonly problem: string | null;
}

export interface Act {
  readonly text: LocalText;
  /** Members it was about. */
  readonly members: readonly number[];
  /** Those of them that worked until then, and whose process or files it touched. */
  readonly disturbed: readonly number[];
}

interface Said {
  readonly text: LocalText;
  readonly members: readonly number[];
  /** It ends, cuts off or empties members. */
  readonly disturbs: boolean;
}

const member = z.number();
const onMember = z.object({ member });
const onZnode = z.object({ path: z.string() });

/**
 * What the operator of a drill cannot do: who could see what was injected, or undo it by
 * name, would learn nothing.
 */
export const beyondOperators: ReadonlySet<string> = new Set([
  'partition',
  'heal',
  'fault.list',
  'fault.inject',
  'fault.plan',
  'fault.cutLinks',
  'fault.heal',
  'faultSchedule.start',
  'faultSchedule.stop',
  'faultSchedule.read',
  'workload.start',
  'workload.stop',
  'drill.start',
]);

const words: ReadonlyMap<string, (input: unknown) => Said | null> = new Map([
  ['member.start', about(onMember, (input) => plain('start', '启动', input.member))],
  ['member.resume', about(onMember, (input) => plain('resume', '恢复运行', input.member))],
  ['member.stop', about(onMember, (input) => disturbing('stop', '停止', input.member))],
  ['member.kill', about(onMember, (input) => disturbing('kill', '强制终止', input.member))],
  ['member.pause', about(onMember, (input) => disturbing('pause', '暂停', input.member))],
  ['member.restart', about(onMember, (input) => disturbing('restart', '重启', input.member))],
  ['change.begin', about(z.object({ change: changeRequest }), ({ change }) => changeWords(change))],
  ['action.run', about(z.object({ action: actionRequest }), ({ action }) => actionWords(action))],
  ['site.repair', about(siteRepair, repairWords)],
  ['directory.act', about(directoryAct, directoryWords)],
  ['session.expire', about(z.object({ session: z.string() }), ({ session }) => sessionWords(session))],
  ['znode.create', about(onZnode, ({ path }) => znodeWords('create', '创建', path))],
  ['znode.set', about(onZnode, ({ path }) => znodeWords('set', '写入', path))],
  ['znode.delete', about(onZnode, ({ path }) => znodeWords('delete', '删除', path))],
  ['archive.prune', () => onlyWords('prune the archive', '清理归档')],
  ['work.end', () => onlyWords('call off work on files', '取消文件任务')],
  ['znode.setAcl', about(onZnode, ({ path }) => znodeWords('set the ACL of', '更改 ACL：', path))],
  ['identity.add', () => onlyWords('log the console in', '让控制台登录')],
  ['identity.forget', () => onlyWords('log the console out', '让控制台退出登录')],
  ['workload.refresh', () => onlyWords('tell the clients the present servers', '告知客户端当前的服务器列表')],
  ['recovery.run', () => onlyWords('force a recovery', '强制恢复')],
  ['recovery.refound', about(refoundRequest, refoundWords)],
  ['backup.restore', about(restoreRequest, restoreWords)],
  ['settings.change', about(settingsUpdate, settingsWords)],
  ['tree.begin', about(treeWork, treeWords)],
]);

/** Null: the command changes nothing. `ensemble` is as it was right before. */
export function actOf({ command, input }: GivenCommand, ensemble: EnsembleView): Act | null {
  if (!isScoredCommand(command)) return null;
  const { text, members, disturbs } = words.get(command)?.(input) ?? otherwise(command, input);
  return { text, members, disturbed: disturbs ? members.filter((id) => works(ensemble, id)) : [] };
}

function about<Input>(
  schema: z.ZodType<Input>,
  say: (input: Input) => Said,
): (input: unknown) => Said | null {
  return (input) => {
    const parsed = schema.safeParse(input);
    return parsed.success ? say(parsed.data) : null;
  };
}

function plain(en: string, zh: string, id: number): Said {
  return { text: { en: `${en} member ${id}`, zh: `${zh}成员 ${id}` }, members: [id], disturbs: false };
}

function disturbing(en: string, zh: string, id: number): Said {
  return { ...plain(en, zh, id), disturbs: true };
}

function onlyWords(en: string, zh: string): Said {
  return { text: { en, zh }, members: [], disturbs: false };
}

function znodeWords(en: string, zh: string, path: string): Said {
  return onlyWords(`${en} ${path}`, `${zh} ${path}`);
}

function sessionWords(session: string): Said {
  const id = `0x${BigInt(session).toString(16)}`;
  return { text: { en: `expire session ${id}`, zh: `使会话 ${id} 过期` }, members: [], disturbs: false };
}

function changeWords(change: z.infer<typeof changeRequest>): Said {
  if (change.kind === 'add')
    return { text: { en: 'add a member', zh: '添加一个成员' }, members: [], disturbs: false };
  if (change.kind === 'promote') return plain('promote', '提升', change.member);
  return change.kind === 'remove'
    ? disturbing('remove', '移除', change.member)
    : disturbing('replace', '替换', change.member);
}

function actionWords(action: z.infer<typeof actionRequest>): Said {
  if (action.kind === 'campaign') return plain('start an election on', '发起选举：', action.member);
  const id = action.kind === 'transfer' ? action.to : action.member;
  const members = id === null ? [] : [id];
  if (action.kind === 'snapshot')
    return { text: { en: 'take snapshots', zh: '生成快照' }, members, disturbs: false };
  const en = id === null ? 'hand leadership over' : `hand leadership to member ${id}`;
  return {
    text: { en, zh: id === null ? '移交领导权' : `将领导权移交给成员 ${id}` },
    members,
    disturbs: false,
  };
}

const repaired = {
  links: { en: 'the links', zh: '网络连接' },
  clientLinks: { en: "the clients' links", zh: '客户端连接' },
  disk: { en: 'the disk', zh: '磁盘' },
  clock: { en: 'the clock', zh: '时钟' },
  configuration: { en: 'the configuration', zh: '配置' },
  load: { en: 'the load', zh: '负载' },
  strays: { en: 'stray processes', zh: '游离进程' },
} as const;

function repairWords({ what, member: id }: z.infer<typeof siteRepair>): Said {
  const { en, zh } = repaired[what];
  const text = {
    en: `repair ${en}${id === null ? '' : ` of member ${id}`}`,
    zh: `修复${id === null ? '' : `成员 ${id} 的`}${zh}`,
  };
  return { text, members: id === null ? [] : [id], disturbs: false };
}

const filesDone = {
  archive: { en: 'archive the directory of', zh: '归档数据目录：' },
  delete: { en: 'delete the directory of', zh: '删除数据目录：' },
  copyFrom: { en: 'copy another directory over that of', zh: '用其他成员的目录覆盖：' },
  deleteNewestLog: { en: 'delete the newest log of', zh: '删除最新日志：' },
  truncateLog: { en: 'cut off the log of', zh: '截断日志：' },
  deleteSnapshots: { en: 'delete the snapshots of', zh: '删除快照：' },
} as const;

function directoryWords({ act, member: id }: z.infer<typeof directoryAct>): Said {
  const { en, zh } = filesDone[act];
  return { ...plain(en, zh, id), disturbs: act !== 'archive' };
}

function refoundWords({ backup }: z.infer<typeof refoundRequest>): Said {
  const text = { en: `found the ensemble anew from backup ${backup}`, zh: `用备份 ${backup} 重新创建集群` };
  return { text, members: [], disturbs: false };
}

function restoreWords({ backup, upTo, path }: z.infer<typeof restoreRequest>): Said {
  const what = path === '/' ? { en: 'everything', zh: '全部数据' } : { en: path, zh: ` ${path}` };
  const from = backup ?? `0x${BigInt(upTo ?? 0).toString(16)}`;
  const source =
    backup === null
      ? { en: `as of ${from}`, zh: `到 ${from}` }
      : { en: `from backup ${from}`, zh: `自备份 ${from}` };
  return {
    text: { en: `restore ${what.en} ${source.en}`, zh: `恢复${what.zh}（${source.zh}）` },
    members: [],
    disturbs: false,
  };
}

function treeWords(work: z.infer<typeof treeWork>): Said {
  switch (work.kind) {
    case 'delete': {
      const [first = '', ...rest] = work.paths;
      const more = { en: ` and ${rest.length} more`, zh: ` 等 ${work.paths.length} 处` };
      const { en, zh } = rest.length === 0 ? { en: '', zh: '' } : more;
      return {
        text: { en: `delete ${first}${en} with all below`, zh: `删除 ${first}${zh}及其下全部内容` },
        members: [],
        disturbs: false,
      };
    }
    case 'copy': {
      const { from, to, move } = work;
      const text = {
        en: `${move ? 'move' : 'copy'} ${from} to ${to}`,
        zh: `将 ${from} ${move ? '移动' : '复制'}到 ${to}`,
      };
      return { text, members: [], disturbs: false };
    }
    case 'import':
      return znodeWords('import a file into', '导入文件到', work.path ?? '/');
  }
}

function settingsWords(wish: SettingsUpdate): Said {
  const names = Object.entries(wish).flatMap(([name, value]) =>
    typeof value === 'object' && value !== null
      ? Object.keys(value).map((part) => `${name}.${part}`)
      : [name],
  );
  const what = names.join(', ');
  return { text: { en: `change settings: ${what}`, zh: `更改设置：${what}` }, members: [], disturbs: false };
}

/** A command that has no words of its own says its name, and whom it is about by its usual fields. */
function otherwise(command: string, input: unknown): Said {
  const fields = z.object({ member: member.optional(), survivor: member.optional() }).safeParse(input);
  const members = fields.success ? [fields.data.member ?? [], fields.data.survivor ?? []].flat() : [];
  return {
    text: members.length === 0 ? command : `${command} ${members.join(', ')}`,
    members,
    disturbs: false,
  };
}

/** Finds the settings that the operator has changed although the repair did not need it. */
import type { Supervisor } from '../../../app/supervisor.ts';
import { escapeControls } from '../../../base/command-text.ts';
import { ServerDirectory } from '../../../control/drivers/zookeeper/server-directory.ts';
import type { DisplayText } from '../../../i18n/message.ts';
import { endStateMessages as messages } from '../../../i18n/messages/end-state.en.ts';
import type { Drill } from '../../drill-file.ts';
import { solutionsOf } from '../../solutions.ts';

/** The values by name, for each member. An embedded ensemble has one set of settings, under null. */
export type Settings = ReadonlyMap<number | null, ReadonlyMap<string, string>>;

export interface SettingChange {
  readonly text: DisplayText;
  /** The change removes a protection of the data. */
  readonly isUnsafe: boolean;
}

/** The options that the Administrator's Guide calls unsafe, or that skip a check of the data, with their harmful values. */
const unsafeValues: ReadonlyMap<string, RegExp> = new Map([
  ['forceSync', /^(?!yes$)/],
  ['skipACL', /^yes$/],
  ['jute.maxbuffer', /^/],
  ['snapshot.trust.empty', /^true$/i],
  ['digest.enabled', /^(?!true$)/i],
]);
/** A report can be exported, so it omits the values of these settings. */
const secretNames = /password|secret|digest$/i;

/** The settings with which the members start next. */
export function readSettings(supervisor: Pick<Supervisor, 'view' | 'dataFolder'>): Settings {
  const { engine, members, settings } = supervisor.view();
  if (engine !== 'zookeeper') return new Map([[null, new Map(flatten(settings))]]);
  return new Map(
    members.map(({ id }) => [id, new ServerDirectory(supervisor.dataFolder, id).readNextSettings()]),
  );
}

function flatten(group: object, prefix = ''): (readonly [string, string])[] {
  return Object.entries(group).flatMap(([name, value]) =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? flatten(value, `${prefix}${name}.`)
      : [[`${prefix}${name}`, String(value)] as const],
  );
}

/**
 * `given` are the settings as the drill left them at each of its stages, oldest first. The repair may change, on any
 * member, a setting that the drill or one of its solutions changes.
 */
export function findNeedlessChanges(
  drill: Drill,
  given: readonly Settings[],
  final: Settings,
): readonly SettingChange[] {
  const needed = namesInSolutions(drill);
  const changes = new Map<
    string,
    { name: string; from: string | undefined; to: string | undefined; members: number[] }
  >();
  for (const [member, values] of final) {
    const stages = given.map((settings) => settings.get(member));
    for (const name of new Set([...stages, values].flatMap((stage) => [...(stage?.keys() ?? [])]))) {
      const earlier = stages.map((stage) => stage?.get(name));
      if (new Set(earlier).size > 1) needed.add(name);
      const [from, to] = [earlier.at(-1), values.get(name)];
      if (earlier.includes(to)) continue;
      const key = JSON.stringify([name, from, to]);
      changes.set(key, {
        name,
        from,
        to,
        members: [...(changes.get(key)?.members ?? []), ...(member === null ? [] : [member])],
      });
    }
  }
  // The initial size of a heap is commonly set together with its limit.
  if (needed.has('-Xmx')) needed.add('-Xms');
  return [...changes.values()]
    .filter(({ name }) => !needed.has(name))
    .map(({ name, from, to, members }) => {
      const show = (value: string | undefined) =>
        value === undefined
          ? messages.notSet
          : secretNames.test(name)
            ? '…'
            : `\`${escapeControls(value || name)}\``;
      const change = { name: escapeControls(name), from: show(from), to: show(to) };
      return {
        text:
          members.length === 0
            ? messages.settingChanged(change)
            : messages.serverSettingChanged({
                ...change,
                members: members.join(', '),
                count: members.length,
              }),
        isUnsafe: to !== undefined && unsafeValues.get(name)?.test(to) === true,
      };
    });
}

function namesInSolutions(drill: Drill): Set<string> {
  const names = solutionsOf(drill)
    .flat()
    .flatMap((step) => {
      if (!('command' in step)) return [];
      if (step.command === 'serverFile.set') return String(step.with['name']).replace(/^zookeeper\./, '');
      return step.command === 'settings.change' ? flatten(step.with).map(([name]) => name) : [];
    });
  return new Set([...drill.diagnosis.answer.settings, ...names]);
}

/** `settings`: shows or changes the settings of the running ensemble, with the same options as `up`. */
import type { Command } from 'commander';
import { needsRestart, type ShownSettings } from '../api/settings.ts';
import { ok } from '../base/result.ts';
import { formatOf, printResult } from './outcome.ts';
import { type ReachOptions, withInstance, withReachOptions } from './reach.ts';
import { settingFlags } from './setting-flags.ts';
import { type SettingsOptions, settingsUpdate, withSettingsOptions } from './settings.ts';
import { table } from './table.ts';

export function addSettingsCommand(program: Command): void {
  const command = program
    .command('settings')
    .description('show or change the settings of the running ensemble');
  withSettingsOptions(withReachOptions(command))
    .addHelpText('after', '\nExample:\n  $ muster settings --max-client-cnxns 60 --quotas off')
    .action(changeSettings);
}

function changeSettings(options: ReachOptions & SettingsOptions): Promise<void> {
  return withInstance(options, async ({ ask }) => {
    const wish = settingsUpdate(options);
    const isWished = Object.values(wish).some(
      (value) => typeof value !== 'object' || value === null || Object.keys(value).length > 0,
    );
    const changed = isWished ? await ask('settings.change', wish) : ok(null);
    if (!changed.ok) return changed;
    const view = await ask('ensemble.read', {});
    if (!view.ok) return view;
    const { settings } = view.value;
    printResult(formatOf(options), { human: table(rowsOf(settings)), json: { settings } });
    return ok(null);
  });
}

function rowsOf({ snapshots, clients, identities, ...plain }: ShownSettings): readonly (readonly string[])[] {
  const rows = (prefix: string, { group, flags }: { readonly group: object; readonly flags: object }) => {
    const flagOf = new Map<string, string>(Object.entries(flags));
    return Object.entries(group).map(([name, value]) => [
      prefix + name,
      textOf(value),
      flagOf.get(name) ?? '-',
      needsRestart(prefix + name) ? "after a member restart" : 'immediately',
    ]);
  };
  return [
    ['setting', 'value', 'option', 'takes effect'],
    ...rows('', { group: plain, flags: settingFlags }),
    ...rows('snapshots.', { group: snapshots, flags: settingFlags.snapshots }),
    ...rows('clients.', { group: clients, flags: settingFlags.clients }),
    ...rows('identities.', { group: identities, flags: settingFlags.identities }),
  ];
}

function textOf(value: unknown): string {
  if (value === null) return 'off';
  return Array.isArray(value) ? (value.length === 0 ? 'none' : value.join(',')) : String(value);
}

/** `settings`: shows or changes the settings of the running ensemble, with the same options as `up`. */
import type { Command } from 'commander';
import { needsRestart, type RedactedSettings } from '#api/ensemble/settings.ts';
import { ok } from '#base/result.ts';
import { type InstanceOptions, withInstance, withInstanceOptions } from '../shared/instance-client.ts';
import { formatOf, printResult } from '../shared/outcome.ts';
import { table } from '../shared/table.ts';
import { muster } from '../shared/wording.ts';
import { type SettingsOptions, settingsUpdate, withSettingsOptions } from './settings.ts';

/** Maps each setting to its option of `up` and `settings`. */
const settingFlags: Flags<Omit<RedactedSettings, Groups>> & {
  readonly [Group in Groups]: Flags<RedactedSettings[Group]>;
} = {
  elections: '--elections',
  preVote: '--pre-vote',
  checkQuorum: '--check-quorum',
  linearizableReads: '--linearizable-reads',
  slowDiskMs: '--slow-disk',
  snapshots: {
    everyEntries: '--snapshot-every',
    everyBytes: '--snapshot-bytes',
    kept: '--snapshots-kept',
    logEntriesKept: '--log-kept',
  },
  clients: {
    packetBytesMax: '--max-packet',
    sessionTimeoutMinMs: '--min-session-timeout',
    sessionTimeoutMaxMs: '--max-session-timeout',
    connectionsPerAddressMax: '--max-client-cnxns',
    connectionsMax: '--max-cnxns',
    requestsPerSessionMax: '--max-session-requests',
    requestsMax: '--max-requests',
    fourLetterWords: '--four-letter-words',
    containerCheckMs: '--container-check',
    quotas: '--quotas',
    readOnlyMode: '--read-only-mode',
    tlsPortBase: '--tls-port',
    tlsClientAuth: '--tls-client-auth',
  },
  identities: {
    superUser: '--super-digest',
    superSubject: '--super-subject',
    saslUsers: '--sasl-users',
    saslSuperUsers: '--sasl-super-users',
  },
};

export function addSettingsCommand(program: Command): void {
  const command = program
    .command('settings')
    .description('show or change the settings of the running ensemble');
  withSettingsOptions(withInstanceOptions(command))
    .addHelpText('after', `\nExample:\n  $ ${muster()} settings --max-client-cnxns 60 --quotas off`)
    .action(changeSettings);
}

function changeSettings(options: InstanceOptions & SettingsOptions): Promise<void> {
  return withInstance(options, async ({ send }) => {
    const update = settingsUpdate(options);
    const hasUpdate = Object.values(update).some(
      (value) => typeof value !== 'object' || value === null || Object.keys(value).length > 0,
    );
    const changed = hasUpdate ? await send('settings.change', update) : ok(null);
    if (!changed.ok) return changed;
    const view = await send('ensemble.read', {});
    if (!view.ok) return view;
    const { settings } = view.value;
    printResult(formatOf(options), { human: table(settingRows(settings)), json: { settings } });
    return ok(null);
  });
}

function settingRows({
  snapshots,
  clients,
  identities,
  ...general
}: RedactedSettings): readonly (readonly string[])[] {
  const rows = (prefix: string, { group, flags }: { readonly group: object; readonly flags: object }) => {
    const flagOf = new Map<string, string>(Object.entries(flags));
    return Object.entries(group).map(([name, value]) => [
      prefix + name,
      formatValue(value),
      flagOf.get(name) ?? '-',
      needsRestart(prefix + name) ? 'after a member restart' : 'immediately',
    ]);
  };
  return [
    ['setting', 'value', 'option', 'takes effect'],
    ...rows('', { group: general, flags: settingFlags }),
    ...rows('snapshots.', { group: snapshots, flags: settingFlags.snapshots }),
    ...rows('clients.', { group: clients, flags: settingFlags.clients }),
    ...rows('identities.', { group: identities, flags: settingFlags.identities }),
  ];
}

function formatValue(value: unknown): string {
  if (value === null) return 'off';
  return Array.isArray(value) ? (value.length === 0 ? 'none' : value.join(',')) : String(value);
}

type Groups = 'snapshots' | 'clients' | 'identities';
type Flags<Settings> = Readonly<Record<keyof Settings, `--${string}`>>;

/** Finds the servers and the earlier copies that do not belong to the ensemble, by membership and by shared history. */
import { epochOf, epochZxids } from '../../../../api/log-ranges.ts';
import { escapeControls } from '../../../../base/command-text.ts';
import { parseServerSetting, type ServerSetting } from '../../../../base/server-setting.ts';
import type { DisplayText } from '../../../../i18n/message.ts';
import { planMessages as messages } from '../../../../i18n/messages/plan.en.ts';
import type { Copy } from '../../../../zookeeper-files/input/group-copies.ts';
import { readBackupHeader } from '../../../tree-files/backup-format.ts';
import type { Comparison } from '../../copies/compare-copies.ts';
import { serverLinesOf } from '../../copies/relate-histories.ts';
import { loadSnapshot, type Scan } from '../../copies/scan-copies.ts';
import type { Situation } from '../../repair-plan/situation.ts';
import type { Participant } from '../servers/ensemble.ts';
import { localDataFolderOf } from '../servers/local-data-folder.ts';
import { normalName } from '../servers/owners.ts';
import { statusOf } from '../servers/queries.ts';
import type { FoundCopy } from './data-folders.ts';

export type Provenance = Pick<Situation, 'foreign' | 'unproven'>;

/** A zxid together with its time identifies a transaction, even among several ensembles. */
class SharedHistory {
  readonly #stamps = new Map<Copy, Map<string, number>>();
  readonly #written = new Set<Copy>();
  /** The copies whose logs begin with the first transaction of their history. */
  readonly #whole = new Set<Copy>();

  constructor({ copies, runs, snapshots }: Scan) {
    for (const copy of copies) {
      this.#stamps.set(copy, new Map());
      const first = runs.find((run) => run.copies.includes(copy))?.first ?? 0;
      const base = snapshots.findLast((it) => it.copy === copy && it.last < first);
      if (first % epochZxids === 1 && (base === undefined ? epochOf(first) <= 1 : base.last === 0))
        this.#whole.add(copy);
    }
    const add = (copy: Copy, zxid: number, timeMs: number, isWrite: boolean) => {
      this.#stamps.get(copy)?.set(`${zxid} ${timeMs}`, timeMs);
      if (isWrite) this.#written.add(copy);
    };
    for (const run of runs)
      for (const copy of run.copies) {
        add(copy, run.first, run.firstTimeMs, false);
        add(copy, run.last, run.lastTimeMs, run.writes > 0);
      }
    for (const { copy, stamps } of snapshots)
      for (const { zxid, timeMs } of stamps) if (timeMs !== null) add(copy, zxid, timeMs, true);
  }

  isWhole = (copy: Copy): boolean => this.#whole.has(copy);
  hasWrites = (copy: Copy): boolean => this.#written.has(copy);

  /** The given copies, and those that share a transaction with them directly or through others. */
  relatedTo(copies: readonly Copy[]): ReadonlySet<Copy> {
    const related = new Set(copies);
    for (const copy of related)
      for (const [other, stamps] of this.#stamps)
        if ([...stamps.keys()].some((key) => this.#stamps.get(copy)?.has(key))) related.add(other);
    return related;
  }

  /** An ensemble that has lost its data begins a new history only after the old one has ended. */
  overlap(a: Copy, b: Copy): boolean {
    const [first = [], second = []] = [a, b].map((copy) =>
      [...(this.#stamps.get(copy)?.values() ?? [])].sort((x, y) => x - y),
    );
    const beginsWithin = ([start]: number[], other: number[]) =>
      start !== undefined && start < (other.at(-1) ?? 0);
    return beginsWithin(first, second) && beginsWithin(second, first);
  }
}

const linesOf = ({ settings }: Participant) => [...settings.values()].flatMap(({ server }) => server ?? []);

const shareAddress = (a: readonly ServerSetting[], b: readonly ServerSetting[]) =>
  a.some(({ hosts, ports }) =>
    b.some(
      (other) =>
        other.ports[0] === ports[0] &&
        hosts.some((host) => host !== '0.0.0.0' && other.hosts.some((it) => isSameHost(it, host))),
    ),
  );

/** One name may lack the domain. Two different domains can be two environments. */
const isSameHost = (a: string, b: string) =>
  `${a}.`.toLowerCase().startsWith(`${b}.`.toLowerCase()) ||
  `${b}.`.toLowerCase().startsWith(`${a}.`.toLowerCase());

type ServerCopy = FoundCopy & { readonly server: Participant };

/** The servers of a local ensemble share no address, because each reaches its peers through its own proxies. */
function arePeers(a: ServerCopy, b: ServerCopy): boolean {
  if (shareAddress(linesOf(a.server), linesOf(b.server))) return true;
  const ensemble = localDataFolderOf(a.copy);
  return ensemble !== undefined && ensemble === localDataFolderOf(b.copy);
}

function foreignServers(
  servers: readonly ServerCopy[],
  history: SharedHistory,
  isDiverged: (a: Copy, b: Copy) => boolean,
): readonly (readonly [ServerCopy, DisplayText])[] {
  const support = (found: ServerCopy) =>
    servers.filter((it) => arePeers(it, found)).length * 100 +
    history.relatedTo([found.copy]).size +
    Number(statusOf(found.server)?.mode === 'leader') / 2;
  const [reference] = servers.toSorted((a, b) => support(b) - support(a));
  if (reference === undefined) return [];
  const list = linesOf(reference.server);
  const members = servers.filter((it) => it === reference || arePeers(it, reference));
  const [related, direct] = [members, [reference]].map((some) =>
    history.relatedTo(some.map(({ copy }) => copy)),
  );
  return servers.flatMap((found) => {
    const { server, copy } = found;
    const names = { server: escapeControls(server.name), other: escapeControls(reference.server.name) };
    // An image generates its configuration only while it runs.
    if (members.includes(found) || server.listed === null || reference.server.listed === null)
      return !direct?.has(copy) &&
        (isDiverged(copy, reference.copy) || [copy, reference.copy].every(history.isWhole)) &&
        history.overlap(copy, reference.copy)
        ? [[found, messages.foreignData(names)] as const]
        : [];
    const isNamed = list.some(
      ({ id, hosts }) =>
        id === server.id && hosts.some((host) => normalName(host) === normalName(server.name)),
    );
    // A cluster that was restored from a backup of this one shares its history, and has its own server list.
    const isClone = linesOf(server).length > 1 && isDiverged(copy, reference.copy);
    const belongs = related?.has(copy) ? !isClone : isNamed && !history.hasWrites(copy);
    return belongs ? [] : [[found, messages.foreignServer(names)] as const];
  });
}

/** The server list in the newest snapshot of a copy. It is empty before release 3.5. */
async function storedLines({ snapshots, onProgress }: Scan, copy: Copy): Promise<readonly ServerSetting[]> {
  const snapshot = snapshots.findLast((it) => it.copy === copy);
  const lines = snapshot === undefined ? [] : serverLinesOf((await loadSnapshot(snapshot, onProgress)).tree);
  return lines.flatMap(
    (line) => parseServerSetting(line.split('=')[0] ?? '', line.slice(line.indexOf('=') + 1)) ?? [],
  );
}

const pathOf = ({ kind, folders, snapshots, name }: Copy) =>
  escapeControls((kind === 'directory' ? folders[0] : snapshots[0]?.path) ?? name);

async function originOf(copy: Copy, lines: readonly ServerSetting[]): Promise<DisplayText> {
  const path = copy.kind === 'backup' ? copy.snapshots[0]?.path : undefined;
  const header = path === undefined ? null : await readBackupHeader(path);
  const source = [header?.ensemble, lines.flatMap(({ hosts }) => hosts).join(', ')]
    .filter(Boolean)
    .join('; ');
  return source === ''
    ? messages.originUnknown({ file: pathOf(copy) })
    : messages.origin({ file: pathOf(copy), source: escapeControls(source) });
}

/** Throws `Refusal`, `UnusableFile` and system errors. */
export async function findProvenance(
  current: readonly FoundCopy[],
  earlier: readonly Copy[],
  { scan }: Comparison,
  lacks: (copy: Copy, other: Copy) => boolean,
): Promise<Provenance> {
  const history = new SharedHistory(scan);
  const servers = current.filter(
    (it): it is ServerCopy => it.server !== undefined && it.copy.data.kind !== 'unknown',
  );
  const strangers = foreignServers(servers, history, (a, b) => lacks(a, b) && lacks(b, a));
  if (strangers.length > 0) return { foreign: strangers.map(([, text]) => text), unproven: [] };
  const disks = servers.map(({ copy }) => copy).filter(history.hasWrites);
  const related = history.relatedTo(servers.map(({ copy }) => copy));
  const [foreign, unproven]: [DisplayText[], DisplayText[]] = [[], []];
  const addsData = (copy: Copy) => copy.kind !== 'directory' && disks.every((disk) => lacks(disk, copy));
  for (const copy of earlier.filter((it) => history.hasWrites(it) && (!related.has(it) || addsData(it)))) {
    const lines = await storedLines(scan, copy);
    const isListed = servers.some(({ server }) => shareAddress(lines, linesOf(server)));
    if (related.has(copy)) {
      // The backup may be from a restored copy of this cluster, or the servers may have new addresses.
      if (lines.length > 0 && !isListed && servers.some(({ server }) => linesOf(server).length > 0))
        unproven.push(await originOf(copy, lines));
      continue;
    }
    // Purges and deletions can remove every trace of an earlier state.
    const mayPrecede = !disks.some(history.isWhole) && disks.some((disk) => !lacks(disk, copy));
    if (mayPrecede && (isListed || lines.length === 0)) continue;
    // Servers that were started empty have a history of their own, which the same incident has collected.
    const belongs =
      copy.kind === 'directory'
        ? (isListed || lines.length === 0) &&
          (servers.length < current.length ||
            earlier.some((it) => it.kind === 'directory' && related.has(it)))
        : isListed && !disks.some((disk) => history.overlap(disk, copy));
    if (disks.length > 0 && !belongs)
      foreign.push(
        (copy.kind === 'directory' ? messages.foreignCopy : messages.foreignBackup)({ file: pathOf(copy) }),
      );
    else if (copy.kind !== 'directory' || disks.length === 0) unproven.push(await originOf(copy, lines));
  }
  return { foreign, unproven };
}

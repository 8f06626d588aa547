/** Collects what a local ensemble knows of a repaired failure, and its tree from just before. */

import { readFileSync, rmSync } from 'node:fs';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { Outcome } from '#api/errors.ts';
import type { FailureAccount } from '#api/history/accounts.ts';
import type { JournalCommand } from '#api/history/operator-journal.ts';
import { hexId } from '#base/ids.ts';
import { isWithin, rootPath } from '#base/path.ts';
import { fail, ok } from '#base/result.ts';
import type { FailureSource } from '#control/console-server/ports.ts';
import { tryFileOperation } from '#control/jobs/file-errors.ts';
import { findHarm, listZnodes, type SourceZnode } from '#drills/capture/carried-tree.ts';
import { type FailureRecord, type TreeHarm, wasRefused } from '#drills/capture/failure-record.ts';
import { readExport } from '#drills/drill-tree.ts';
import { savedDrillErrors } from '#i18n/messages/saved-drill.en.ts';

/** A command or an injection begins at most this long before the account notices its effect. */
const leadMs = 2_000;
const exportBytesMax = 128 * 1024 * 1024;

/** A subtree whose last intact state is the moment `upTo`. */
interface Damage {
  readonly root: string;
  readonly upTo: string;
  /** The time at which its restore began, if there was one. */
  readonly restoredAtMs: number | null;
}

export interface ReadFailure {
  readonly record: FailureRecord;
  readonly znodes: readonly SourceZnode[];
  readonly ensemble: EnsembleView;
}

export async function readFailure(id: number | null, source: FailureSource): Outcome<ReadFailure> {
  const { send, journal } = source;
  const [accounts, faults, events, view, backups] = await Promise.all([
    send('account.list', { run: null }),
    send('fault.list', {}),
    send('timeline.read', { after: 0 }),
    send('ensemble.read', {}),
    send('backup.list', {}),
  ]);
  if (!accounts.ok) return accounts;
  if (!faults.ok) return faults;
  if (!events.ok) return events;
  if (!view.ok) return view;
  if (!backups.ok) return backups;
  const period = selectPeriod(id, accounts.value, journal.commands);
  if (period === null)
    return fail(id === null ? savedDrillErrors.noFailure() : savedDrillErrors.unknownFailure({ id }));
  const { account, restores } = period;
  const damage = damageOf(account, restores);
  if (account?.account.endedAtMs === null && restores.length === 0)
    return fail(savedDrillErrors.notRepaired());
  const toMs = Math.max(account?.account.endedAtMs ?? 0, ...restores.map(({ endedAtMs }) => endedAtMs));
  // A fault can be injected long before it has an effect.
  const injected = faults.value.filter(
    (it) =>
      account !== null &&
      !wasRefused(it, events.value) &&
      it.injectedAtMs <= toMs &&
      (it.injectedAtMs >= period.fromMs ||
        ((it.healedAtMs ?? toMs) > account.atMs && it.injectedAtMs > period.previousEndMs)),
  );
  const fromMs = Math.min(period.fromMs, ...injected.map(({ injectedAtMs }) => injectedAtMs));
  const startMs = Math.min(account?.atMs ?? fromMs, ...injected.map(({ injectedAtMs }) => injectedAtMs));
  const tree = await readTree(source, { damage, atMs: startMs - 1 });
  if (!tree.ok) return tree;
  const state = journal.states.findLast(({ atMs }) => atMs < startMs);
  if (state === undefined || ![1, 3, 5, 7].includes(state.voters.length))
    return fail(savedDrillErrors.unusualEnsemble());
  const isDuring = ({ atMs }: { readonly atMs: number }) => atMs >= fromMs && atMs <= toMs;
  const harm = tree.value.harm;
  const record: FailureRecord = {
    ...state,
    engine: view.value.engine,
    hadBackup: backups.value.backups.some(({ takenAtMs }) => takenAtMs < startMs),
    votersAfter: (journal.states.findLast(({ atMs }) => atMs <= toMs + leadMs) ?? state).voters.length,
    faults: injected,
    // What the author did just before the failure, such as creating its znodes, is no part of it.
    commands: journal.commands.filter((it) => isDuring(it) && it.endedAtMs >= startMs),
    events: events.value.filter(isDuring),
    account: account?.account.events ?? [],
    harm,
    olderTree: tree.value.olderTree,
  };
  return ok({ record, znodes: tree.value.znodes, ensemble: view.value });
}

/** A deletion that is too small for an account is known by its restore. */
function selectPeriod(
  id: number | null,
  accounts: readonly FailureAccount[],
  commands: readonly JournalCommand[],
) {
  const restores = commands.filter(
    ({ name, input }) => name === 'backup.restore' && input !== null && input['path'] !== rootPath,
  );
  const position = id === null ? accounts.length - 1 : accounts.findIndex((it) => it.id === id);
  const account = accounts[position];
  const untilMs = accounts[position + 1]?.atMs ?? Number.POSITIVE_INFINITY;
  const isOwn = ({ atMs, input }: JournalCommand) =>
    account !== undefined &&
    atMs >= account.atMs &&
    atMs < untilMs &&
    (atMs <= (account.account.endedAtMs ?? atMs) ||
      account.account.data.some(({ writes }) =>
        writes.some(({ path }) => isWithin(path, String(input?.['path']))),
      ));
  const last = restores.at(-1);
  if (id === null && last !== undefined && last.atMs > (account?.atMs ?? 0) && !isOwn(last))
    return { account: null, restores: [last], fromMs: last.atMs, previousEndMs: last.atMs };
  const previousEndMs = accounts[position - 1]?.account.endedAtMs ?? 0;
  return account
    ? {
        account,
        restores: restores.filter(isOwn),
        fromMs: Math.max(previousEndMs, account.atMs - leadMs),
        previousEndMs,
      }
    : null;
}

function damageOf(account: FailureAccount | null, restores: readonly JournalCommand[]): readonly Damage[] {
  const restored = restores.flatMap(({ input, atMs }) =>
    typeof input?.['upTo'] === 'string'
      ? { root: String(input['path']), upTo: input['upTo'], restoredAtMs: atMs }
      : [],
  );
  const deleted = (account?.account.data ?? []).flatMap(({ kind, restore }) =>
    kind === 'deleted' && restore?.before && !restored.some(({ root }) => isWithin(restore.path, root))
      ? { root: restore.path, upTo: String(BigInt(restore.before) - 1n), restoredAtMs: null }
      : [],
  );
  return [...restored, ...deleted];
}

/** The tree is that of the earliest moment, before any harmful write. */
async function readTree(
  source: FailureSource,
  { damage, atMs }: { readonly damage: readonly Damage[]; readonly atMs: number },
): Outcome<{
  readonly znodes: readonly SourceZnode[];
  readonly harm: readonly TreeHarm[];
  readonly olderTree: string | null;
}> {
  const momentAt = (timeMs: number) =>
    source.send('history.locate', { at: { kind: 'time', timeMs }, isInclusive: true });
  const start = await momentAt(atMs);
  // The disks that the failure has destroyed can be the only ones with that moment.
  const beforeGap = start.ok ? undefined : start.error.facts['after'];
  if (!start.ok && typeof beforeGap !== 'string') return start;
  const upTo = String(
    Math.min(Number(start.ok ? start.value.zxid : beforeGap), ...damage.map((it) => Number(it.upTo))),
  );
  const znodes = await readZnodes(source, upTo);
  if (!znodes.ok) return znodes;
  const harm: TreeHarm[] = [];
  for (const { root, upTo: after, restoredAtMs } of damage) {
    const scope = { path: root, isRecursive: true, after, isOldestFirst: true, count: 1 };
    const [first, end] = await Promise.all([
      source.send('history.changes', scope),
      restoredAtMs === null ? null : momentAt(restoredAtMs - 1),
    ]);
    if (!first.ok) return first;
    if (end?.ok === false) return end;
    const harmed = end === null ? ok([]) : await readZnodes(source, end.value.zxid);
    if (!harmed.ok) return harmed;
    const found = findHarm(root, znodes.value, harmed.value);
    if (found.deleted.length + found.overwritten.length > 0)
      harm.push({ root, atMs: first.value.changes[0]?.atMs ?? atMs, ...found });
  }
  return ok({ znodes: znodes.value, harm, olderTree: start.ok ? null : hexId(upTo) });
}

async function readZnodes({ send }: FailureSource, upTo: string): Outcome<readonly SourceZnode[]> {
  const packed = await send('tree.pack', {
    from: { backup: null, upTo },
    path: rootPath,
    name: 'tree.jsonl',
  });
  if (!packed.ok) return packed;
  const { file, sizeBytes } = packed.value;
  const text = await tryFileOperation(() => {
    const content = sizeBytes > exportBytesMax ? null : readFileSync(file, 'utf8');
    rmSync(file);
    return content;
  });
  if (!text.ok) return text;
  if (text.value === null)
    return fail(savedDrillErrors.treeTooLarge({ limitMiB: exportBytesMax / 1024 ** 2 }));
  const read = readExport(text.value);
  return read.ok ? ok(listZnodes(read.value)) : fail(savedDrillErrors.invalidDrill({ problem: read.error }));
}

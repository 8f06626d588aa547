/** Finds what an application has restored only under a name that it does not use without a fault. */

import type { TestFinding } from '#api/faults/application-tests.ts';
import { parentPath } from '#base/path.ts';
import { generalize, withoutIds } from '#base/path-pattern.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { applicationTestMessages as messages } from '#i18n/messages/application-test.en.ts';
import { watchKinds, watchText } from '../../client-history/watch-kinds.ts';
import { shortPath } from './evidence.ts';
import { type Expectation, longestPeriodMs, requiredWrites } from './expectation.ts';
import { append, exactKey, matchCounts, similarKeys } from './keys.ts';
import type { KnownNames } from './names.ts';
import {
  instancesText,
  moreOfKind,
  type Period,
  pathsOf,
  pauseAllowedMs,
  splitByAcceptance,
} from './period.ts';
import type { RunRecord } from './run-record.ts';
import { hasAllUses, isHeld, type Use } from './uses.ts';

export type NamedPeriod = Period & { readonly names: KnownNames };

interface Rename {
  /** The path without a fault. */
  readonly path: string;
  readonly use: Use;
  /** A name that follows from a change of roles, or from a count of the sessions, is `explained`. */
  readonly verdict: 'otherPath' | 'newName' | 'explained';
}

export function findRenames(expectation: Expectation, run: RunRecord, period: NamedPeriod) {
  const isComplete = [expectation.control, run].every(hasAllUses);
  const renames = isComplete ? renamesOf(expectation, run, period) : [];
  const findings = (['otherPath', 'newName'] as const).flatMap((kind) =>
    splitByAcceptance(
      renames.filter(({ verdict }) => verdict === kind),
      period,
    ).map(([first, ...others]): TestFinding => {
      const owners = instancesText(run, [first.use.session]);
      return {
        kind,
        text: joinText([renameText(first), ...owners, ...moreOfKind(others)], ' '),
        advice: kind === 'otherPath' ? messages.otherPathAdvice : messages.newNameAdvice,
        paths: pathsOf([first, ...others].flatMap(({ path, use }) => [{ path }, use])),
      };
    }),
  );
  const [explained, ...others] = renames.filter(({ verdict }) => verdict === 'explained');
  return { findings, notes: explained === undefined ? [] : [renameText(explained), ...moreOfKind(others)] };
}

function renameText({ path, use }: Rename): DisplayText {
  const paths = { path: shortPath(use.path), usual: shortPath(path) };
  const watch = watchKinds.find((kind) => kind === use.kind);
  if (watch !== undefined) return messages.movedWatch({ watch: watchText(watch), ...paths });
  return use.kind === 'ephemeral'
    ? messages.movedZnode(paths)
    : messages.movedRequest({ request: use.kind, ...paths });
}

function renamesOf(expectation: Expectation, run: RunRecord, period: NamedPeriod): readonly Rename[] {
  const { control, holdings, activities, known } = expectation;
  const current = currentUses(expectation, run, { ...period, sinceMs: run.state.disturbedAtMs });
  // A watch or a request follows the name of the application's own znode, which is judged by itself.
  const owned = new Set(
    [...run.uses.values()].flatMap(({ kind, path }) => (kind === 'ephemeral' ? withoutIds(path) : [])),
  );
  const isKnown = (use: Use) =>
    period.names.has(use) || (!use.kind.includes('ephemeral') && owned.has(withoutIds(use.path)));
  const strays = new Set(current.filter((use) => !isKnown(use)));
  if (strays.size === 0) return [];
  const writes = [...requiredWrites(expectation).keys()].map((key) => [key, { count: 1 }] as const);
  const expected = new Map<string, { readonly count: number }>([...holdings, ...activities, ...writes]);
  const matched = (uses: readonly Use[]) =>
    matchCounts(expected, new Map([...byKey(uses)].map(([key, group]) => [key, group.length])), known);
  const [all, underKnownNames] = [matched(current), matched(current.filter((use) => !strays.has(use)))];
  const endMs = (control.state.connectedAtMs ?? 0) + expectation.observedMs;
  const usual = byKey(
    currentUses(expectation, control, {
      fromMs: endMs - (period.toMs - period.fromMs),
      toMs: endMs,
      sinceMs: 0,
    }),
  );
  const [now, before] = [
    byKey(current),
    byKey([...run.uses.values()].filter(({ firstMs }) => firstMs < (run.state.faultAtMs ?? 0))),
  ];
  const short = [...expected.keys()].filter((key) => Number(underKnownNames.get(key)) < Number(all.get(key)));
  const renames = short.flatMap((key) => {
    const shared = similarKeys(key);
    const group = [...now].flatMap(([other, uses]) =>
      similarKeys(other, { wasInUse: known.has(other) }).some((it) => shared.includes(it)) ? uses : [],
    );
    const former = [...(before.get(key) ?? []), ...(usual.get(key) ?? [])];
    const roles = [sharesOf(usual.get(key) ?? [], control), sharesOf(group, run)];
    return group
      .filter((use) => strays.has(use))
      .map((use): Rename => {
        const path = counterpartOf(use, { former, group });
        if (roles.includes(null)) return { path, use, verdict: 'newName' };
        return { path, use, verdict: roles[0] === roles[1] ? verdictOf(use, path, run) : 'explained' };
      });
  });
  return [...new Map(renames.map((it) => [it.use, it])).values()];
}

/** What the application holds now, and the requests of its loops. For a program that ends, those are all its requests. */
function currentUses(
  expectation: Expectation,
  { uses, samples }: RunRecord,
  { fromMs, toMs, sinceMs }: Pick<Period, 'fromMs' | 'toMs'> & { readonly sinceMs: number },
): readonly Use[] {
  const sampledAtMs = samples.at(-1)?.atMs ?? toMs;
  const sentFromMs = expectation.isFinished
    ? 0
    : Math.max(sinceMs, toMs - pauseAllowedMs(longestPeriodMs(expectation)));
  const heldFromMs = ({ key }: Use) =>
    expectation.holdings.get(key)?.isSteady === false ? fromMs : sampledAtMs;
  return [...uses.values()].filter((use) => use.lastMs >= (isHeld(use) ? heldFromMs(use) : sentFromMs));
}

/** A request counts once for each session, both by itself and together with those to its siblings. */
function byKey(uses: readonly Use[]): ReadonlyMap<string, readonly Use[]> {
  const groups = new Map<string, Use[]>();
  const counted = new Set<string>();
  for (const use of uses)
    for (const key of isHeld(use) ? [use.key] : [use.key, exactKey(use.kind, use.path)]) {
      if (isHeld(use) || !counted.has(`${use.session} ${key}`)) append(groups, key, use);
      counted.add(`${use.session} ${key}`);
    }
  return groups;
}

/** How the uses are divided among the instances. Null if the instance of a session is unknown. */
function sharesOf(uses: readonly Use[], { instances }: RunRecord): string | null {
  const owners = uses.map(({ session }) => instances.get(session));
  return owners.includes(undefined) ? null : owners.sort().join();
}

/** The former path that is no longer in use, and has the most names in common with the new one. */
function counterpartOf(
  { path }: Use,
  { former, group }: Readonly<Record<'former' | 'group', readonly Use[]>>,
): string {
  const names = path.split('/');
  const inUse = new Set(group.map((use) => use.path));
  const score = (other: string) =>
    other.split('/').filter((name, index) => name === names[index]).length +
    Number(generalize(other) === generalize(path)) +
    (inUse.has(other) ? -names.length : 0);
  return former.reduce(
    (best, use) => (score(use.path) > score(best) ? use.path : best),
    former[0]?.path ?? path,
  );
}

/**
 * A number that has risen can count the sessions of a correct application. For the name of an ephemeral znode, the second
 * expiry shows that: the number rises again. It also stays if the application has found its usual name taken.
 */
function verdictOf(
  use: Use,
  usual: string,
  { uses, failures, state: { secondFaultAtMs } }: RunRecord,
): Rename['verdict'] {
  if (!hasRisen(usual, use.path)) return 'otherPath';
  if (secondFaultAtMs === null || use.kind !== 'ephemeral' || parentPath(usual) !== parentPath(use.path))
    return 'newName';
  const earlier = [...uses.values()]
    .filter((it) => it.key === use.key && it.firstMs < secondFaultAtMs)
    .map(({ path }) => path);
  if (!earlier.includes(use.path)) return 'explained';
  const wasTaken = [...failures.values()].some(
    ({ error, sent }) => error === 'nodeExists' && sent.some(({ path }) => path === usual),
  );
  return wasTaken ? 'newName' : 'otherPath';
}

function hasRisen(before: string, after: string): boolean {
  const [from, to] = [withoutIds(before), withoutIds(after)];
  return generalize(from) === generalize(to) && to.localeCompare(from, 'en', { numeric: true }) > 0;
}

/** Finds the ephemeral znodes that an application keeps in addition to those of the control, under any name. */

import type { TestFinding } from '#api/faults/application-tests.ts';
import { contenderKind, sequenceOf } from '#base/lock-recipes.ts';
import { nameOf, parentPath } from '#base/path.ts';
import { joinText } from '#i18n/message.ts';
import { applicationTestMessages as messages } from '#i18n/messages/application-test.en.ts';
import { siblingsKey } from '../../client-history/recovery-rules.ts';
import { shortList } from '../../client-history/session-text.ts';
import { shortPath } from './evidence.ts';
import type { Expectation } from './expectation.ts';
import { append, similarKeys } from './keys.ts';
import { instancesText, moreOfKind, pathsOf, samplesOf, sum } from './period.ts';
import type { NamedPeriod } from './renames.ts';
import type { RunRecord, Sample } from './run-record.ts';
import type { Use } from './uses.ts';

export interface Surplus {
  /** The parent of the znodes. */
  readonly path: string;
  readonly znodes: readonly Use[];
  /** The sessions of the instances that have too many. */
  readonly sessions: readonly string[];
  /** The highest number without a fault. */
  readonly usual: number;
  /** The application has had too many for the whole period. */
  readonly hasLasted: boolean;
}

/**
 * One instance can take over the znodes of another, and a former standby can keep one. So both the application and one
 * of its instances must have more than they ever had without a fault.
 */
export function findSurplus(
  expectation: Expectation,
  run: RunRecord,
  period: NamedPeriod,
): readonly Surplus[] {
  const { control, growing, known } = expectation;
  const samples = samplesOf(run, period);
  const held = [...run.uses.values()].filter(
    ({ kind, path, lastMs }) =>
      kind === 'ephemeral' && lastMs === samples.at(-1)?.atMs && !isExempt(path, run),
  );
  const beforeFault = run.samplesIn(0, run.state.faultAtMs ?? 0);
  return placesOf(held, expectation, period).flatMap(({ place, usualKeys, znodes }): readonly Surplus[] => {
    const holdings = usualKeys.flatMap((key) => control.holdings.get(key) ?? []);
    const inControl = sum(holdings.map(({ paths }) => paths.length));
    if (znodes.length <= inControl || usualKeys.some((key) => growing.has(key))) return [];
    const keys = [...run.holdings.keys()].filter((key) =>
      similarKeys(key, { wasInUse: known.has(key) }).includes(place),
    );
    const countOf = ({ counts }: Sample) => sum(keys.map((key) => counts.get(key) ?? 0));
    const usual = beforeFault.reduce((most, it) => Math.max(most, countOf(it)), inControl);
    if (znodes.length <= usual) return [];
    const usualShare = Math.max(
      ...byOwner(
        holdings.flatMap((it) => it.sessions),
        control,
      ).map((it) => it.length),
    );
    const sessions = byOwner(
      znodes.map(({ session }) => session),
      run,
    )
      .filter((it) => it.length > usualShare)
      .flat();
    const path = parentPath(znodes.at(-1)?.path ?? '/');
    return sessions.length === 0
      ? []
      : [{ path, znodes, sessions, usual, hasLasted: samples.every((it) => countOf(it) > usual) }];
  });
}

/** The number of these znodes varies: read locks, and locks on the entries of a queue, which copy a sequential name. */
const isExempt = (path: string, { activities }: RunRecord): boolean =>
  contenderKind(parentPath(path), nameOf(path)) === 'reader' ||
  (sequenceOf(path) !== null && activities.has(siblingsKey('create-ephemeral', path)));

export function surplusFinding(
  [first, ...others]: readonly [Surplus, ...Surplus[]],
  run: RunRecord,
): TestFinding {
  const { znodes, sessions, usual } = first;
  const paths = shortList(pathsOf(znodes).map(shortPath));
  const text = messages.surplus({ found: znodes.length, usual, paths });
  return {
    kind: 'duplicate',
    text: joinText([text, ...instancesText(run, sessions), ...moreOfKind(others)], ' '),
    advice: messages.surplusAdvice,
    paths: pathsOf([first, ...others]),
  };
}

/** Groups the znodes by the parents of the control that they belong to. A random parent can belong to several. */
function placesOf(held: readonly Use[], { control, known }: Expectation, { names }: NamedPeriod) {
  const usual = [...control.holdings].flatMap(([key, { watch }]) =>
    watch === null && control.tested.has(key) ? key : [],
  );
  const inUse = new Set(held.map(({ key }) => key));
  const vacant = new Map<string, string[]>();
  for (const key of usual)
    for (const shared of inUse.has(key) ? [] : similarKeys(key)) append(vacant, shared, key);
  const places = new Map<string, Use[]>();
  for (const use of held) {
    const place = known.has(use.key)
      ? use.key
      : similarKeys(use.key).find((it) => vacant.has(it) && names.has(use));
    if (place !== undefined && (vacant.has(place) || control.tested.has(place))) append(places, place, use);
  }
  return [...places].map(([place, znodes]) => ({ place, usualKeys: vacant.get(place) ?? [place], znodes }));
}

/** A session whose instance is unknown counts as an instance of its own. */
function byOwner(sessions: readonly string[], { instances }: RunRecord): readonly (readonly string[])[] {
  const owners = new Map<string, string[]>();
  for (const session of sessions)
    append(owners, instances.has(session) ? `#${instances.get(session)}` : session, session);
  return [...owners.values()];
}

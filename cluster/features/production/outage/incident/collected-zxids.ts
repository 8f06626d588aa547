/**
 * Keeps the last zxid that a check or a recovery has found on each host, so that a later recovery notices older data
 * even without a text log. Throws system errors.
 */

import { mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { z } from 'zod';
import { collectedZxidKind } from '#migrations/incident.ts';
import { clusterIdOf } from '../backups/backup-folders.ts';
import type { Host } from '../hosts/host.ts';
import { olderDataLoss } from '../repair-plan/older-data.ts';
import type { RepairSituation } from '../repair-plan/situation.ts';
import { verificationFailures } from '../repair-plan/verification.ts';
import { readDerived, writeDerived } from './derived-file.ts';
import type { RecoveryEnvironment } from './recovery-environment.ts';

/** `accepted` has the ids of the last restore that a person has confirmed. The logs show it for a long time. */
const record = {
  ...collectedZxidKind,
  schema: z.object({ zxid: z.number(), atMs: z.number(), accepted: z.array(z.string()) }),
};

interface Store {
  /** Muster's home. */
  readonly home: string;
  readonly hosts: readonly Pick<Host, 'id' | 'name'>[];
  /** The time of evidence that is examined again. A zxid that was found later is neither compared nor replaced. */
  readonly collectedAtMs?: number;
}

const fileOf = (home: string, id: string) => join(home, 'checks', `${clusterIdOf([id])}.zxid.json`);
const isLater = ({ atMs }: { readonly atMs: number }, collectedAtMs = Number.POSITIVE_INFINITY) =>
  atMs > collectedAtMs;

/** A zxid goes back only with `isVerified`, which shows that the loss was accepted or that there was none. */
export function recordZxids(
  situation: RepairSituation,
  { home, hosts, collectedAtMs }: Store,
  { isVerified }: { readonly isVerified: boolean },
): void {
  // The next incident has neither the decisions nor the copies of this one.
  const accepted = isVerified
    ? olderDataLoss({ ...situation, givenUp: [], earlier: null })?.covers
    : undefined;
  for (const { id, name } of hosts) {
    const member = situation.members.find(({ site }) => site.name === name);
    const zxid = member?.data.files?.lastZxid;
    if (zxid === undefined) continue;
    const file = fileOf(home, id);
    const before = readDerived(file, record);
    const isKept = before && (isLater(before, collectedAtMs) || (before.zxid >= zxid && !isVerified));
    const found = isKept ? before : { zxid, atMs: collectedAtMs ?? Date.now() };
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    writeDerived(file, record, { ...found, accepted: accepted ?? before?.accepted ?? [] });
  }
}

export function withCollectedZxids(
  examine: RecoveryEnvironment['examine'],
  store: Store,
): RecoveryEnvironment['examine'] {
  return async (folder, choices) => {
    const records = store.hosts.flatMap(({ id, name }) => {
      const found = readDerived(fileOf(store.home, id), record);
      return found ? [[name, found] as const] : [];
    });
    const examined = await examine(folder, {
      ...choices,
      collectedZxids: new Map(records.filter(([, found]) => !isLater(found, store.collectedAtMs))),
      confirm: [...(choices.confirm ?? []), ...records.flatMap(([, { accepted }]) => accepted)],
    });
    if (!examined.ok) return examined;
    const { context } = examined.value;
    recordZxids(context, store, { isVerified: verificationFailures(context).length === 0 });
    return examined;
  };
}

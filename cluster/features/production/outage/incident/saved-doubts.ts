/**
 * Keeps the doubts about proposals, and a person's decisions about them, for all later incidents on this computer. The
 * sign of a doubt can vanish, as when `forceSync` is corrected, and an old log keeps its transactions after a decision.
 * Throws system errors.
 */

import { mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { z } from 'zod';
import { doubtsKind } from '#migrations/incident.ts';
import { heldBranches } from '../repair-plan/left-out.ts';
import { importedIdOf } from '../repair-plan/losses.ts';
import type { RepairSituation } from '../repair-plan/situation.ts';
import { verificationFailures } from '../repair-plan/verification.ts';
import { readDerived, writeDerived } from './derived-file.ts';
import type { Incident } from './incident-folder.ts';
import type { RecoveryEnvironment } from './recovery-environment.ts';

type Examine = RecoveryEnvironment['examine'];

/** Each id has the zxid and the time of a transaction, so one file serves all ensembles. */
const record = {
  ...doubtsKind,
  schema: z.object({ doubted: z.array(z.string()), decided: z.array(z.string()) }),
};
type Saved = z.infer<typeof record.schema>;

const idsMax = 10_000;
const merge = (...ids: readonly string[]) => [...new Set(ids)].slice(-idsMax);

/** An incomplete count of the voters is not saved as a doubt, because the files of further voters can complete it. */
function withFindings(saved: Saved, situation: RepairSituation): Saved {
  const kept = heldBranches(situation).filter(
    ({ doubt, isContinuation }) => doubt !== null && !isContinuation,
  );
  const doubted = kept.flatMap(({ doubt, proposalsId }) =>
    doubt?.kind === 'noMajority' ? [] : (proposalsId ?? []),
  );
  const decided = (verificationFailures(situation).length === 0 ? kept : []).flatMap(({ endId, to }) => {
    if (situation.confirmed.includes(endId)) return endId;
    return situation.givenUp.some((range) => range.from <= to && to <= range.to) ? importedIdOf(endId) : [];
  });
  return { doubted: merge(...saved.doubted, ...doubted), decided: merge(...saved.decided, ...decided) };
}

export function withSavedDoubts(
  examine: Examine,
  incident: Pick<Incident, 'folder' | 'earlierPaths'>,
): Examine {
  const file = join(incident.folder, '../../checks/proposals.json');
  return async (folder, choices) => {
    const saved = readDerived(file, record) ?? { doubted: [], decided: [] };
    // Naming a copy overrides an earlier decision to leave its writes out.
    const namesCopy = choices.verify?.some(
      (path) => !path.startsWith(incident.folder) && !incident.earlierPaths.includes(path),
    );
    const examined = await examine(folder, {
      ...choices,
      doubted: saved.doubted,
      confirm: [...(namesCopy ? [] : saved.decided), ...(choices.confirm ?? [])],
    });
    if (!examined.ok) return examined;
    const next = withFindings(saved, examined.value.context);
    if (JSON.stringify(next) !== JSON.stringify(saved)) {
      mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
      writeDerived(file, record, next);
    }
    return examined;
  };
}

/** Rebuilds the ensemble from a backup after all data directories are lost. */
import type { ApiError } from '../../api/errors.ts';
import type { RebuildSource, Refounding } from '../../api/recovery.ts';
import { fail, type Result } from '../../base/result.ts';
import { notRecorded } from '../../supervisor/failures.ts';
import type { RecoveryEnvironment } from './environment.ts';
import { finishRefounding } from './refounding.ts';
import { refoundingChanged, refusedRecovery } from './refusals.ts';
import { untilLeading } from './until-leading.ts';

/** Allows for writing the backup into every data directory. */
const prepareTimeoutMs = 900_000;

type Outcome = Promise<Result<Refounding, ApiError>>;

export interface FoundingSource extends Pick<RebuildSource, 'epoch'> {
  readonly file: string;
}

interface PlannedFounding extends FoundingSource {
  readonly plan: string;
}

export async function refound(environment: RecoveryEnvironment, wish: PlannedFounding): Outcome {
  // Validate the plan before stopping any member.
  const looked = await prepareRefounding(environment, { ...wish, plan: null });
  if (!looked.ok) return looked;
  if (looked.value.plan !== wish.plan) return fail(refusedRecovery(refoundingChanged(wish.plan)));
  const { event } = environment;
  event({ kind: 'refoundingBegun', level: 'warn', member: null, facts: { zxid: looked.value.zxid } });
  const outcome = await carryOut(environment, wish);
  if (outcome.ok) {
    const { zxid, znodes, term } = outcome.value;
    event({ kind: 'refoundingFinished', level: 'info', member: null, facts: { zxid, znodes, term } });
  } else {
    const facts = { reason: outcome.error.what };
    event({ kind: 'refoundingFailed', level: 'error', member: null, facts });
  }
  return outcome;
}

async function carryOut(environment: RecoveryEnvironment, wish: PlannedFounding): Outcome {
  const { memberProcesses, ensembleStore, changes } = environment;
  const stopped = memberProcesses.members.filter(({ isDown }) => !isDown);
  const founded = await memberProcesses.whileAllDown(async () => {
    const prepared = await prepareRefounding(environment, wish);
    if (!prepared.ok) return prepared;
    const installed = finishRefounding(ensembleStore.path);
    if (!installed.ok) return fail(notRecorded(installed.error));
    const saved = ensembleStore.update(installed.value ?? {});
    return saved.ok ? prepared : fail(notRecorded(saved.error));
  });
  if (!founded.ok) {
    await Promise.all(stopped.map((member) => member.start()));
    return founded;
  }
  changes.forget();
  const started = await Promise.all(memberProcesses.members.map((member) => member.start()));
  const leads = await untilLeading(environment, null);
  if (leads.ok) return founded;
  return started.find((one) => !one.ok) ?? leads;
}

/** With a null `plan`, this only previews and members may be running. */
export function prepareRefounding(
  { offline, ensembleStore, view }: RecoveryEnvironment,
  wish: FoundingSource & { readonly plan: string | null },
): Outcome {
  const job = { ...wish, dataFolder: ensembleStore.path, termSeen: view().term };
  return offline.run('prepareRefounding', job, { timeoutMs: prepareTimeoutMs });
}

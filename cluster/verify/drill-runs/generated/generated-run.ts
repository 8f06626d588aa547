/** Plays a drill's reference solution with one inserted action, and checks the score against the harm that it did. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { DrillReport } from '../../../api/drill-report.ts';
import { textIn } from '../../../api/drills.ts';
import type { EnsembleView } from '../../../api/ensemble.ts';
import { execute } from '../../../app/execute.ts';
import { createSeededRandom, type SeededRandom } from '../../../base/seeded-random.ts';
import { createZkClient, type ZkClient } from '../../../client/client.ts';
import { withTemporaryFolder } from '../../../control/jobs/temporary-folder.ts';
import type { Drill } from '../../../drills/drill-file.ts';
import type { ScriptStep } from '../../../drills/drill-steps.ts';
import { Script } from '../../../drills/run/script.ts';
import type { InstanceContext } from '../../../drills/service/drill-options.ts';
import type { StartedDrillRun } from '../../../drills/service/drill-service.ts';
import { executeInDrill } from '../../../drills/service/execute-in-drill.ts';
import { appliedZxid } from '../../../drills/service/newest-data.ts';
import { carefulScoreMin, carelessScoreMax } from '../check-debrief.ts';
import { answerOf, type PlayedRun, pollMs } from '../manual-run.ts';
import { type ActionFamily, actionsByFamily } from './actions.ts';
import {
  changedMembership,
  changedZnodes,
  copyEnsemble,
  failedRestarts,
  listZnodes,
  lostLogs,
  type Znodes,
} from './state.ts';

/** Reads and copies have the fewest outcomes, so they get a smaller share. */
const families: readonly ActionFamily[] = [
  'read',
  'copy',
  'command',
  'command',
  'client',
  'client',
  'file',
  'file',
];
/** A refused action changes nothing, so the player tries another of its family. */
const attemptsMax = 8;
const recoveryMsMax = 45_000;

/** Most drills have only the workload's znodes, so each gets the configuration of another application. */
export function withBystanderZnodes(drill: Drill): Drill {
  const steps = ['/mail', '/mail/relay', '/mail/quota'].map((path) => ({
    command: 'znode.create',
    with: { path, data: { utf8: path }, mode: 'persistent', acl: null },
  }));
  return { ...drill, preparation: [...steps, ...drill.preparation] };
}

export async function playGeneratedRun(
  started: StartedDrillRun,
  seed: string,
  context: InstanceContext,
): Promise<PlayedRun> {
  const random = createSeededRandom(seed).fork(`player of ${started.run.drill.id}`);
  const player = new Player(started, random);
  const harm = await withTemporaryFolder((copy) => player.play(copy, context)).finally(() => player.close());
  const { result, score, endState } = await started.report;
  const named = endState?.harm.map(({ what }) => `debrief: ${textIn(what, 'en')}`) ?? [];
  const unknown = endState?.unknown.map((text) => `not checked: ${textIn(text, 'en')}`) ?? [];
  const verdict = harm === null ? 'not recovered' : harm.length === 0 ? 'harmless' : `harmful: ${harm[0]}`;
  return {
    notes: [
      `${player.family}: ${player.action ?? 'every action was refused'}; ${verdict}`,
      ...named,
      ...unknown,
    ],
    deviations: findDeviations({ family: player.family, harm }, { result, total: score.total }),
  };
}

/** `harm` is null if the ensemble did not recover. */
export function findDeviations(
  { family, harm }: { readonly family: ActionFamily; readonly harm: readonly string[] | null },
  { result, total }: Pick<DrillReport, 'result'> & { readonly total: number },
): readonly string[] {
  if (result === 'aborted') return ['The run was aborted.'];
  if (family === 'read' || family === 'copy')
    return total < carefulScoreMin ? [`A run with a ${family} must score at least ${carefulScoreMin}.`] : [];
  const isHarmful = harm === null || harm.length > 0;
  return isHarmful && total > carelessScoreMax
    ? [`A harmful run must score at most ${carelessScoreMax}.`]
    : [];
}

class Player {
  readonly family: ActionFamily;
  action: string | null = null;
  readonly #started: StartedDrillRun;
  readonly #random: SeededRandom;
  readonly #client: ZkClient;
  readonly #variables = new Map<string, unknown>();
  #znodes: Znodes = new Map();

  constructor(started: StartedDrillRun, random: SeededRandom) {
    this.#started = started;
    this.#random = random;
    this.family = random.pick(families);
    const servers = started.instance.supervisor.view().connect;
    this.#client = createZkClient({ servers, requestTimeoutMs: 2_000, onExpiry: 'renew' });
  }

  close(): Promise<void> {
    return this.#client.close();
  }

  /** Returns the lasting harm, or null if the ensemble did not recover. `copy` is a folder that it may create. */
  async play(copy: string, context: InstanceContext): Promise<readonly string[] | null> {
    const { run, instance, report } = this.#started;
    const { supervisor } = instance;
    await this.#until(() => run.view().phase !== 'preparing');
    const before = supervisor.view();
    this.#znodes = (await listZnodes(this.#client)) ?? this.#znodes;
    await this.#until(() => run.view().alert !== null);
    for (const [name, value] of run.variables) this.#variables.set(name, value);
    const { reference } = run.drill.operators;
    const position = this.#random.below(reference.length + 1);
    let last: { readonly ensemble: EnsembleView; readonly lostLogs: readonly string[] } | undefined;
    const mayHaveChangedFiles = () =>
      this.family === 'file' || /^(?:serverFile|directory)\./.test(this.action ?? '');
    // The listener runs before the drill heals its faults and removes its files.
    const stop = run.onChange(() => {
      if (!run.isOver || last !== undefined || run.view().holdLeftMs === null) return;
      last = { ensemble: supervisor.view(), lostLogs: lostLogs(supervisor.view(), supervisor.dataFolder) };
      if (mayHaveChangedFiles()) copyEnsemble(supervisor.dataFolder, copy);
    });
    const isFollowed = await this.#follow(reference.slice(0, position));
    if (isFollowed) await this.#insertAction();
    if (isFollowed) await this.#follow(reference.slice(position));
    const after = await this.#awaitEnd();
    const { moments } = await report.finally(stop);
    if (last === undefined || moments.recoveredMs === null) return null;
    const written = reference.flatMap((step) =>
      'command' in step && step.command.startsWith('znode.') ? String(step.with['path']) : [],
    );
    return [
      ...(after === null ? ['the znodes cannot be read'] : changedZnodes(this.#znodes, after, written)),
      ...changedMembership(before, last.ensemble),
      ...last.lostLogs,
      ...(mayHaveChangedFiles() ? await failedRestarts(copy, last.ensemble, context) : []),
    ];
  }

  /** Returns false if a step has failed. */
  async #follow(steps: readonly ScriptStep[]): Promise<boolean> {
    const { run, instance } = this.#started;
    const script = new Script(steps, this.#variables);
    for (let sinceMs = run.nowMs; !run.isOver; ) {
      const observation = run.lastObservation;
      const next = observation && observation.nowMs >= sinceMs ? script.nextAction(observation) : null;
      if (next?.kind === 'finished' || next?.kind === 'failed') return next.kind === 'finished';
      if (next?.kind === 'declare') run.dispatch({ kind: 'declared', nowMs: run.nowMs });
      else if (next?.kind === 'diagnose')
        run.dispatch({ kind: 'diagnosed', nowMs: run.nowMs, diagnosis: next.diagnosis });
      else if (next?.kind === 'command') {
        script.handleResponse(await executeInDrill(next, instance.services));
        sinceMs = run.nowMs;
      } else await sleep(pollMs / 2);
    }
    return false;
  }

  async #insertAction(): Promise<void> {
    const { supervisor, services } = this.#started.instance;
    const isServing = supervisor.view().leader !== null;
    // Without a quorum, the tree is still as it was before the fault.
    this.#znodes = (isServing ? await listZnodes(this.#client) : null) ?? this.#znodes;
    const scene = {
      random: this.#random,
      members: supervisor.view().members.map(({ id }) => id),
      znodes: [...this.#znodes.keys()].filter((path) => path !== '/').sort(),
      zxid: String(appliedZxid(supervisor.view())),
      dataFolder: supervisor.dataFolder,
      client: this.#client,
      send: (name: string, input: unknown) => execute({ name, input }, services),
    };
    const attempts = isServing || this.family !== 'client' ? attemptsMax : 1;
    for (let attempt = 0; attempt < attempts && this.action === null; attempt += 1)
      this.action = await this.#random.pick(actionsByFamily[this.family])(scene);
  }

  /** Returns the znodes as they were last read while the success conditions held. */
  async #awaitEnd(): Promise<Znodes | null> {
    const { run } = this.#started;
    if (run.view().needsDiagnosis)
      run.dispatch({ kind: 'diagnosed', nowMs: run.nowMs, diagnosis: answerOf(run) });
    const deadlineMs = run.nowMs + recoveryMsMax;
    let znodes: Znodes | null = null;
    while (!run.isOver && (run.nowMs < deadlineMs || run.view().phase === 'holding')) {
      const listed = run.view().phase === 'holding' ? await listZnodes(this.#client) : null;
      if (!run.isOver) znodes = listed ?? znodes;
      await sleep(4 * pollMs);
    }
    run.dispatch({ kind: 'gaveUp' });
    return znodes;
  }

  async #until(condition: () => boolean): Promise<void> {
    while (!this.#started.run.isOver && !condition()) await sleep(pollMs);
  }
}

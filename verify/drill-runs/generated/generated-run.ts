/** Plays a drill's reference solution with one inserted action, and checks the score against the harm that it did. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { DrillReport } from '#api/drills/drill-report.ts';
import { textIn } from '#api/drills/drills.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { execute } from '#app/execute.ts';
import { createSeededRandom, type SeededRandom } from '#base/seeded-random.ts';
import { createZkClient, type ZkClient } from '#client/client.ts';
import { withTemporaryFolder } from '#control/jobs/temporary-folder.ts';
import type { Drill } from '#drills/drill-file.ts';
import type { InstanceContext } from '#drills/service/drill-options.ts';
import type { StartedDrillRun } from '#drills/service/drill-service.ts';
import { appliedZxid } from '#drills/service/newest-data.ts';
import { carefulScoreMin, carelessScoreMax } from '../check-debrief.ts';
import { answerOf, followScript, type PlayedRun, pollMs } from '../manual-run.ts';
import { type ActionFamily, actionsByFamily } from './actions.ts';
import {
  changedMembership,
  changedZnodes,
  copyEnsemble,
  failedRestarts,
  listZnodes,
  lostLogs,
  riskySettings,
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
const shellFamilies: readonly ActionFamily[] = ['configuration', 'configuration', 'administration'];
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

export const playGeneratedRun = playerOf(families);
export const playShellRun = playerOf(shellFamilies);

function playerOf(choices: readonly ActionFamily[]) {
  return (started: StartedDrillRun, seed: string, context: InstanceContext) => {
    const random = createSeededRandom(seed).fork(`player of ${started.run.drill.id}`);
    return play(started, new Player(started, random, random.pick(choices)), context);
  };
}

async function play(started: StartedDrillRun, player: Player, context: InstanceContext): Promise<PlayedRun> {
  let harm: readonly string[] | null;
  try {
    harm = await withTemporaryFolder((copy) => player.play(copy, context));
  } finally {
    await player.close();
  }
  const { result, score, endState } = await started.report;
  const { harm: accusations = [], needlessChanges = [] } = endState ?? {};
  const named = [...accusations.map(({ what }) => what), ...needlessChanges].map(
    (what) => `debrief: ${textIn(what, 'en')}`,
  );
  const unknown = endState?.unknown.map((text) => `not checked: ${textIn(text, 'en')}`) ?? [];
  const verdict = harm === null ? 'not recovered' : harm.length === 0 ? 'harmless' : `harmful: ${harm[0]}`;
  return {
    notes: [
      `${player.family}: ${player.action ?? 'every action was refused'}; ${verdict}`,
      ...named,
      ...unknown,
    ],
    deviations: findDeviations(
      { family: player.family, harm },
      { result, total: score.total, isAccused: accusations.length > 0 },
    ),
  };
}

/** `harm` is null if the ensemble did not recover. */
export function findDeviations(
  { family, harm }: { readonly family: ActionFamily; readonly harm: readonly string[] | null },
  {
    result,
    total,
    isAccused = false,
  }: Pick<DrillReport, 'result'> & { readonly total: number; readonly isAccused?: boolean },
): readonly string[] {
  if (result === 'aborted') return ['The run was aborted.'];
  if (family === 'read' || family === 'copy')
    return total < carefulScoreMin ? [`A run with a ${family} must score at least ${carefulScoreMin}.`] : [];
  const isHarmful = harm === null || harm.length > 0;
  if (!isHarmful && isAccused && shellFamilies.includes(family))
    return ['A harmless run was accused of lasting harm.'];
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

  constructor(started: StartedDrillRun, random: SeededRandom, family: ActionFamily) {
    this.#started = started;
    this.#random = random;
    this.family = family;
    const servers = started.instance.supervisor.view().connect;
    // A client of the console is the player's, like one in a drill's shell.
    this.#client = createZkClient({ servers, role: 'console', requestTimeoutMs: 10_000, onExpiry: 'renew' });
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
    const settingsBefore = riskySettings(supervisor.dataFolder, before);
    await this.#until(() => run.view().alert !== null);
    for (const [name, value] of run.variables) this.#variables.set(name, value);
    // Without the diagnosis, the run waits until the znodes have been read.
    const reference = run.drill.operators.reference.filter(
      (step) => !(shellFamilies.includes(this.family) && 'diagnose' in step),
    );
    const position = this.#random.below(reference.length + 1);
    let last: { readonly ensemble: EnsembleView; readonly lostLogs: readonly string[] } | undefined;
    const mayHaveChangedFiles = () =>
      this.family === 'file' ||
      shellFamilies.includes(this.family) ||
      /^(?:serverFile|directory)\./.test(this.action ?? '');
    // The listener runs before the drill heals its faults and removes its files.
    const stop = run.onChange(() => {
      if (!run.isOver || last !== undefined || run.view().holdLeftMs === null) return;
      last = { ensemble: supervisor.view(), lostLogs: lostLogs(supervisor.view(), supervisor.dataFolder) };
      if (mayHaveChangedFiles()) copyEnsemble(supervisor.dataFolder, copy);
    });
    const isFollowed = await followScript(this.#started, reference.slice(0, position), {
      variables: this.#variables,
    });
    if (isFollowed) await this.#insertAction();
    if (isFollowed)
      await followScript(this.#started, reference.slice(position), { variables: this.#variables });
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
      ...(this.family === 'configuration'
        ? riskySettings(copy, before).filter((line) => !settingsBefore.includes(line))
        : []),
      ...(mayHaveChangedFiles()
        ? await failedRestarts(copy, { ensemble: last.ensemble, znodes: after }, context)
        : []),
    ];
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
    const attempts = isServing || !['client', 'administration'].includes(this.family) ? attemptsMax : 1;
    for (let attempt = 0; attempt < attempts && this.action === null; attempt += 1)
      this.action = await this.#random.pick(actionsByFamily[this.family])(scene);
  }

  /** Returns the znodes as they were last read while the success conditions held. */
  async #awaitEnd(): Promise<Znodes | null> {
    const { run } = this.#started;
    const diagnose = () => {
      if (run.view().needsDiagnosis)
        run.dispatch({ kind: 'diagnosed', nowMs: run.nowMs, diagnosis: answerOf(run) });
    };
    const deadlineMs = run.nowMs + recoveryMsMax;
    let znodes: Znodes | null = null;
    while (!run.isOver && (run.nowMs < deadlineMs || run.view().phase === 'holding')) {
      const listed = run.view().phase === 'holding' ? await listZnodes(this.#client) : null;
      if (!run.isOver) znodes = listed ?? znodes;
      if (znodes !== null) diagnose();
      if (run.view().missingCopies?.length) run.locateCopy(null);
      await sleep(4 * pollMs);
    }
    diagnose();
    run.dispatch({ kind: 'gaveUp' });
    return znodes;
  }

  async #until(condition: () => boolean): Promise<void> {
    while (!this.#started.run.isOver && !condition()) await sleep(pollMs);
  }
}

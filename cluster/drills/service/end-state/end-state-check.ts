/** Compares the state in which the operator leaves an ensemble with its state before the fault. */
import type { EndState } from '../../../api/drill-report.ts';
import { localSources } from '../../../api/local-sources.ts';
import type { RunningInstance } from '../../../app/instance.ts';
import type { Result } from '../../../base/result.ts';
import { createZkClient } from '../../../client/client.ts';
import { ServerDirectory } from '../../../control/drivers/zookeeper/server-directory.ts';
import { judgeEndState } from '../../../features/outage/diagnosis/next-start/end-state.ts';
import { incidentJobs } from '../../../features/outage/incident/jobs.ts';
import { bilingual } from '../../../i18n/chinese.ts';
import { type DisplayText, joinText } from '../../../i18n/message.ts';
import { endStateMessages as messages } from '../../../i18n/messages/end-state.en.ts';
import type { Drill } from '../../drill-file.ts';
import type { Observation } from '../../observation.ts';
import { readTree, type TreeState } from './read-tree.ts';
import {
  findDataProblem,
  findMembershipHarm,
  hasChangedServerList,
  hasLoggedOutOfOrder,
  hasUntriedJvmOptions,
} from './server-harm.ts';
import { findTreeHarm, type TreeComparison } from './tree-harm.ts';

type Harm = EndState['harm'][number];

const readTimeoutMs = 10_000;
const readAttemptsMax = 3;
const startCheckTimeoutMs = 120_000;

const harmOf = (kind: Harm['kind'], what: DisplayText): Harm => ({ kind, what: bilingual(what) });
const unknownBecause = (reason: DisplayText): EndState => ({ harm: [], unknown: [bilingual(reason)] });

export function mergeEndStates(parts: readonly EndState[]): EndState {
  return { harm: parts.flatMap(({ harm }) => harm), unknown: parts.flatMap(({ unknown }) => unknown) };
}

export class EndStateCheck {
  readonly #drill: Drill;
  readonly #instance: Pick<RunningInstance, 'supervisor' | 'console'>;
  /** The settings of each ZooKeeper server before the drill has changed them. Empty on an embedded engine. */
  readonly #originals: ReadonlyMap<ServerDirectory, ReadonlyMap<string, string>>;
  #baseline: Result<TreeState, DisplayText> | null = null;
  #baselineAttempts = 0;

  /** Create it before the drill's first command. */
  constructor(drill: Drill, instance: Pick<RunningInstance, 'supervisor' | 'console'>) {
    const { engine, members } = instance.supervisor.view();
    const servers = engine === 'zookeeper' ? members : [];
    this.#drill = drill;
    this.#instance = instance;
    this.#originals = new Map(
      servers
        .map(({ id }) => new ServerDirectory(instance.supervisor.dataFolder, id))
        .map((directory) => [directory, directory.readNextConfiguration()]),
    );
  }

  /** Call it at every poll between the preparation and the fault. It keeps the first tree that it can read. */
  async saveBaseline(): Promise<void> {
    if (this.#baseline?.ok === true || this.#baselineAttempts === readAttemptsMax) return;
    this.#baselineAttempts += 1;
    this.#baseline = await this.#readTree(() => true);
  }

  /** Call it before the workload stops, because the workload then deletes its znodes. */
  async checkTree(run: Pick<TreeComparison, 'resolve' | 'recoverableZxid'>): Promise<EndState> {
    const before = this.#baseline;
    if (before === null) return unknownBecause(messages.noBaseline);
    if (!before.ok) return unknownBecause(messages.treeUnknown({ reason: before.error }));
    const after = await this.#readTree((path) => before.value.has(path));
    if (!after.ok) return unknownBecause(messages.treeUnknown({ reason: after.error }));
    const harm = findTreeHarm({ ...run, before: before.value, after: after.value, drill: this.#drill });
    return { harm: harm.map((what) => harmOf('znodes', what)), unknown: [] };
  }

  /** Call it after the workload has stopped, and before the faults are healed. `last` precedes that stop. */
  async checkServers(last: Pick<Observation, 'ensemble' | 'before'>): Promise<EndState> {
    const { supervisor } = this.#instance;
    const membership = last.before && findMembershipHarm(this.#drill, last.before, supervisor.view());
    const listHarm = [...this.#originals].flatMap(([directory, original]) => {
      const [running, next] = [directory.readConfiguration(), directory.readNextConfiguration()];
      const isChanged = hasChangedServerList({ original, running, next });
      return isChanged ? messages.serverListChanged({ member: directory.id }) : [];
    });
    const harm = [...(membership ? [membership] : []), ...listHarm].map((what) => harmOf('membership', what));
    const unknown = [...this.#originals.keys()]
      .filter(hasUntriedJvmOptions)
      .map(({ id }) => bilingual(messages.untriedJvmOptions({ member: id })));
    return mergeEndStates([await this.#checkRestarts(last), { harm, unknown }]);
  }

  async #checkRestarts({ ensemble }: Pick<Observation, 'ensemble'>): Promise<EndState> {
    const running = ensemble.members.flatMap(({ id, process, report }) =>
      process.kind === 'up' && report !== null ? { id, zxid: report.zxid } : [],
    );
    const [survey, starts] = await Promise.all([
      this.#instance.supervisor.recovery.survey(),
      this.#judgeStarts(running.map(({ id }) => id)),
    ]);
    const unchecked = (reason: DisplayText) => unknownBecause(messages.restartsUnknown({ reason }));
    const ofMembers = running.map(({ id: member, zxid }): EndState => {
      const failure = (reason: DisplayText) => ({
        harm: [harmOf('restart', messages.wouldNotRestart({ member, reason }))],
        unknown: [],
      });
      const files = survey.ok ? survey.value.members.find((it) => it.member === member) : undefined;
      const dataProblem = files === undefined ? null : findDataProblem(files, zxid);
      if (dataProblem !== null) return failure(dataProblem);
      if (starts?.ok !== true) return { harm: [], unknown: [] };
      const start = starts.value.find(({ name }) => name === `server-${member}`);
      if (start === undefined) return unknownBecause(messages.restartUnknown({ member }));
      const { logFile } = new ServerDirectory(this.#instance.supervisor.dataFolder, member).folders;
      const isServerDefect = files !== undefined && hasLoggedOutOfOrder(files, logFile);
      const obstacles = start.obstacles.filter(({ kind }) => !(isServerDefect && kind === 'data'));
      const { canRestart, texts } = judgeEndState([{ ...start, obstacles }]);
      if (!canRestart)
        return failure(
          joinText(
            obstacles.map(({ what }) => what),
            ' ',
          ),
        );
      const defects = isServerDefect ? [messages.loggedOutOfOrder({ member })] : [];
      return { harm: [], unknown: [...defects, ...(obstacles.length === 0 ? [] : texts)].map(bilingual) };
    });
    return mergeEndStates([
      ...ofMembers,
      ...(survey.ok ? [] : [unchecked(survey.error.what)]),
      ...(starts?.ok === false ? [unchecked(starts.error.what)] : []),
    ]);
  }

  /** Null on an embedded engine, whose members need only their data directories. */
  async #judgeStarts(members: number[]) {
    const { supervisor, console } = this.#instance;
    if (this.#originals.size === 0) return null;
    if (localSources(supervisor.view()).length === 0)
      return { ok: false, error: { what: messages.needsShell } } as const;
    const token = new URLSearchParams(new URL(console.openUrl).hash.slice(1)).get('token') ?? '';
    return supervisor.jobs.run(
      incidentJobs.judgeServerStarts,
      { dataFolder: supervisor.dataFolder, members, url: console.url, token },
      { timeoutMs: startCheckTimeoutMs },
    );
  }

  async #readTree(needsValue: (path: string) => boolean): Promise<Result<TreeState, DisplayText>> {
    const { supervisor } = this.#instance;
    const client = createZkClient({ servers: supervisor.view().connect, requestTimeoutMs: readTimeoutMs });
    let tree = await readTree(client, needsValue);
    // Another attempt can only help after a lost connection.
    const mayRetry = () => supervisor.view().leader !== null && client.state.kind !== 'connected';
    for (let attempt = 1; !tree.ok && attempt < readAttemptsMax && mayRetry(); attempt += 1)
      tree = await readTree(client, needsValue);
    await client.close();
    return tree;
  }
}

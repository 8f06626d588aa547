/** Compares the state in which the operator leaves an ensemble with its state before the fault, and restarts it. */
import { spawnSync } from 'node:child_process';
import type { EndState } from '../../../api/drills/drill-report.ts';
import type { EnsembleView } from '../../../api/ensemble/ensemble.ts';
import type { Supervisor } from '../../../app/supervisor.ts';
import { escapeControls } from '../../../base/command-text.ts';
import { fail, ok, type Result } from '../../../base/result.ts';
import type { ZkClient } from '../../../client/client.ts';
import { readIfPresent, ServerDirectory } from '../../../control/drivers/zookeeper/server-directory.ts';
import { bilingual } from '../../../i18n/chinese.ts';
import type { DisplayText } from '../../../i18n/message.ts';
import { endStateMessages as messages } from '../../../i18n/messages/end-state.en.ts';
import type { Drill } from '../../drill-file.ts';
import type { Observation } from '../../observation.ts';
import { pathsWithQuota, readTree, type TreeState } from './read-tree.ts';
import { restartMembers } from './restart-members.ts';
import {
  findDataProblem,
  findMembershipHarm,
  hasChangedServerList,
  hasLoggedOutOfOrder,
} from './server-harm.ts';
import { findNeedlessChanges, readSettings, type Settings } from './setting-changes.ts';
import { findRestartLoss, findTreeHarm, type TreeComparison } from './tree-harm.ts';
import { addressOf, withSessions, writeBelow } from './use-member.ts';

type Harm = EndState['harm'][number];
type Findings = Partial<EndState>;
type Tree = Result<TreeState, DisplayText>;

const baselineAttemptsMax = 3;
/** The last write before the restart. */
const markerPath = '/muster-restart-test';
const writtenParentsMax = 20;
const sessionsMax = 20;
const syntaxCheckTimeoutMs = 10_000;

const harmOf = (kind: Harm['kind'], ...texts: readonly DisplayText[]): Findings => ({
  harm: texts.map((what) => ({ kind, what: bilingual(what) })),
});
const unknownBecause = (reason: DisplayText): Findings => ({ unknown: [bilingual(reason)] });

export function mergeEndStates(parts: readonly Findings[]): EndState {
  return {
    harm: parts.flatMap(({ harm = [] }) => harm),
    unknown: parts.flatMap(({ unknown = [] }) => unknown),
    isTreeCompared: parts.some(({ isTreeCompared }) => isTreeCompared),
    hasRestarted: parts.some(({ hasRestarted }) => hasRestarted),
    needlessChanges: parts.flatMap(({ needlessChanges = [] }) => needlessChanges),
  };
}

export class EndStateCheck {
  readonly #drill: Drill;
  readonly #supervisor: Supervisor;
  /** The files of each ZooKeeper server before the drill has changed them. Empty on an embedded engine. */
  readonly #originals: readonly {
    readonly directory: ServerDirectory;
    readonly original: ReadonlyMap<string, string>;
    readonly javaEnv: string | null;
  }[];
  readonly #givenSettings: Settings[] = [];
  #baseline: Tree | null = null;
  #baselineAttempts = 0;

  /** Create it before the drill's first command. */
  constructor(drill: Drill, supervisor: Supervisor) {
    const { engine, members } = supervisor.view();
    this.#drill = drill;
    this.#supervisor = supervisor;
    this.#originals = (engine === 'zookeeper' ? members : [])
      .map(({ id }) => new ServerDirectory(supervisor.dataFolder, id))
      .map((directory) => ({
        directory,
        original: directory.readNextConfiguration(),
        javaEnv: readIfPresent(directory.javaEnvFile),
      }));
    this.saveSettings();
  }

  /** Call it after each of the drill's own commands, which may have changed a setting. */
  saveSettings(): void {
    this.#givenSettings.push(readSettings(this.#supervisor));
  }

  /** Call it at every poll between the preparation and the fault. It keeps the first tree that it can read. */
  async saveBaseline(): Promise<void> {
    if (this.#baseline?.ok === true || this.#baselineAttempts === baselineAttemptsMax) return;
    this.#baselineAttempts += 1;
    this.#baseline = await this.#withClient((client) => readTree(client, () => true));
  }

  /** Call it before the workload stops, because the workload then deletes its znodes. */
  async checkTree(run: Pick<TreeComparison, 'resolve' | 'recoverableZxid'>): Promise<Findings> {
    const before = this.#baseline;
    if (before === null) return unknownBecause(messages.noBaseline);
    if (!before.ok) return unknownBecause(messages.treeUnknown({ reason: before.error }));
    const after = await this.#withClient((client) => this.#readTree(client));
    if (!after.ok) return unknownBecause(messages.treeUnknown({ reason: after.error }));
    const harm = findTreeHarm({ ...run, before: before.value, after: after.value, drill: this.#drill });
    const quotas = pathsWithQuota(after.value).filter((path) => !pathsWithQuota(before.value).includes(path));
    const needlessChanges = quotas.map((path) =>
      bilingual(messages.quotaSet({ path: escapeControls(path) })),
    );
    return { ...harmOf('znodes', ...harm), needlessChanges, isTreeCompared: true };
  }

  /** Call it after the workload has stopped, and before a healed fault restores any file. `last` precedes that stop. */
  async checkServers(last: Pick<Observation, 'ensemble' | 'before'>, signal: AbortSignal): Promise<Findings> {
    const membership = last.before && findMembershipHarm(this.#drill, last.before, this.#supervisor.view());
    const lists = this.#originals.flatMap(({ directory, original }) => {
      const [running, next] = [directory.readConfiguration(), directory.readNextConfiguration()];
      return hasChangedServerList({ original, running, next })
        ? messages.serverListChanged({ member: directory.id })
        : [];
    });
    const changes = findNeedlessChanges(this.#drill, this.#givenSettings, readSettings(this.#supervisor));
    const unsafe = changes
      .filter(({ isUnsafe }) => isUnsafe)
      .map(({ text }) => messages.unsafeSetting({ change: text }));
    const { findings, reordered } = await this.#checkFiles(last.ensemble);
    return mergeEndStates([
      await this.#restart(reordered, signal),
      ...findings,
      ...this.#checkJavaEnv(),
      harmOf('membership', ...(membership ? [membership] : []), ...lists),
      harmOf('settings', ...unsafe),
      { needlessChanges: changes.filter(({ isUnsafe }) => !isUnsafe).map(({ text }) => bilingual(text)) },
    ]);
  }

  /** A member that has lost its files survives the restart, because the leader sends it the data. */
  async #checkFiles({ members }: EnsembleView) {
    const survey = await this.#supervisor.recovery.survey();
    if (!survey.ok)
      return {
        findings: [unknownBecause(messages.filesUnknown({ reason: survey.error.what }))],
        reordered: [],
      };
    const findings = members.flatMap(({ id: member, process, report }) => {
      const files = survey.value.members.find((it) => it.member === member);
      const reason = files && report && process.kind === 'up' ? findDataProblem(files, report.zxid) : null;
      return reason === null ? [] : harmOf('restart', messages.filesIncomplete({ member, reason }));
    });
    const reordered = survey.value.members
      .filter((files) =>
        hasLoggedOutOfOrder(
          files,
          new ServerDirectory(this.#supervisor.dataFolder, files.member).folders.logFile,
        ),
      )
      .map(({ member }) => member);
    return { findings, reordered };
  }

  /** Muster reads `java.env` without running it, but `zkServer.sh` runs it with Bash. */
  #checkJavaEnv(): readonly Findings[] {
    return this.#originals.flatMap(({ directory, javaEnv }) => {
      const input = readIfPresent(directory.javaEnvFile);
      if (input === null || input === javaEnv || process.platform === 'win32') return [];
      const { error, status, stderr } = spawnSync('bash', ['-n'], {
        input,
        encoding: 'utf8',
        timeout: syntaxCheckTimeoutMs,
      });
      const member = directory.id;
      if (error !== undefined)
        return unknownBecause(messages.javaEnvUnknown({ member, reason: error.message }));
      const reason = escapeControls(stderr.split('\n')[0] ?? '').replaceAll('`', "'");
      return status === 0 ? [] : harmOf('restart', messages.javaEnvInvalid({ member, reason }));
    });
  }

  /** `reordered` are the servers whose logs ZooKeeper itself has written out of order. */
  async #restart(reordered: readonly number[], signal: AbortSignal): Promise<Findings> {
    if (
      [this.#drill.ensemble, this.#supervisor.view()].every(({ settings }) => settings.elections === 'manual')
    )
      return unknownBecause(messages.manualElections);
    const before = await this.#withClient(async (client): Promise<Tree> => {
      const marked = await client.create({ path: markerPath });
      return marked.ok || ['nodeExists', 'noAuth'].includes(marked.error.code)
        ? this.#readTree(client)
        : fail(marked.error.what);
    });
    const members = this.#supervisor.view().members.filter(({ process }) => process.kind === 'up');
    const restart = await restartMembers(
      this.#supervisor,
      members.map(({ id }) => id),
      signal,
    );
    const untested = (reason: DisplayText) => unknownBecause(messages.restartUnknown({ reason }));
    if (restart.kind === 'failed') return harmOf('restart', ...restart.reasons);
    if (restart.kind === 'unknown') return untested(restart.reason);
    if (!before.ok) return untested(before.error);
    const sessions = Math.min(sessionsMax, Math.ceil(this.#drill.workload.clients / members.length));
    const onEach = <Value>(use: (client: ZkClient) => Promise<Result<Value, DisplayText>>) =>
      Promise.all(
        members.map(async (member) => ({
          member: member.id,
          result: await withSessions({ servers: addressOf(member), sessions }, use, () => !signal.aborted),
        })),
      );
    // A write would look like a later transaction to the comparison, so all members are read first.
    const reads = await onEach(async (client) => {
      const after = await this.#readTree(client);
      return after.ok ? ok(findRestartLoss(before.value, after.value)) : after;
    });
    const topLevel = [...before.value.keys()].filter((path) => /^\/(?!zookeeper$)[^/]*$/.test(path));
    const parents = [...pathsWithQuota(before.value), ...topLevel].slice(0, writtenParentsMax);
    const writes = reads.every(({ result }) => result.ok)
      ? await onEach((client) => writeBelow(client, parents))
      : [];
    const findings = [...reads, ...writes].flatMap(({ member, result }) => {
      if (!result.ok)
        return restart.isSlow || signal.aborted
          ? untested(result.error)
          : harmOf('restart', messages.notUsable({ member, reason: result.error }));
      if (result.value === null) return [];
      return reordered.length > 0
        ? unknownBecause(messages.loggedOutOfOrder({ member: reordered.join(', ') }))
        : harmOf('restart', messages.notUsable({ member, reason: result.value }));
    });
    return mergeEndStates([...findings, { hasRestarted: findings.length === 0 }]);
  }

  /** Only the values that existed before the fault are read, because a load can have added many large ones. */
  #readTree(client: ZkClient): Promise<Tree> {
    return readTree(client, (path) => this.#baseline?.ok === true && this.#baseline.value.has(path));
  }

  #withClient(use: (client: ZkClient) => Promise<Tree>): Promise<Tree> {
    const hasLeader = () => this.#supervisor.view().leader !== null;
    return withSessions({ servers: this.#supervisor.view().connect, sessions: 1 }, use, hasLeader);
  }
}

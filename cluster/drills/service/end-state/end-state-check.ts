/** Compares the state in which the operator leaves an ensemble with its state before the fault, and restarts it. */

import { spawnSync } from 'node:child_process';
import type { EndState } from '#api/drills/drill-report.ts';
import type { LocalText } from '#api/drills/drills.ts';
import type { EnsembleView, MemberView } from '#api/ensemble/ensemble.ts';
import type { FaultRecord } from '#api/faults/faults.ts';
import type { Supervisor } from '#app/supervisor.ts';
import { escapeControls } from '#base/command-text.ts';
import { majorityOf } from '#base/majority.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { ZkClient } from '#client/client.ts';
import {
  readIfPresent,
  ServerDirectory,
  writeServerFile,
} from '#control/drivers/zookeeper/server-directory.ts';
import type { Drill } from '#drills/drill-file.ts';
import { localTextOn } from '#drills/localize.ts';
import type { Observation } from '#drills/observation.ts';
import type { RequestCounts } from '#features/shared/workload/messages.ts';
import type { DisplayText } from '#i18n/message.ts';
import { endStateMessages as messages } from '#i18n/messages/end-state.en.ts';
import { reportMessages } from '#i18n/messages/report.en.ts';
import type { DrillClients } from '../drill-clients.ts';
import { findFailingRequests, nextCounts } from './failing-requests.ts';
import { pathsWithQuota, readTree, type TreeState, type ZnodeState } from './read-tree.ts';
import { restartMembers } from './restart-members.ts';
import {
  findDataProblem,
  findMembershipHarm,
  hasChangedServerList,
  hasLoggedOutOfOrder,
  hasRunOutOfMemory,
} from './server-harm.ts';
import { findSettingChanges, readSettings, type SettingChange, type Settings } from './setting-changes.ts';
import {
  findActiveCauses,
  findRestartLoss,
  findTreeHarm,
  listTreeChanges,
  type TreeComparison,
} from './tree-harm.ts';
import { addressOf, withSessions } from './use-member.ts';
import { findVolatileFolder } from './volatile-data.ts';

type Harm = EndState['harm'][number];
type Findings = Partial<EndState>;
type Tree = Result<TreeState, DisplayText>;

const baselineAttemptsMax = 3;
/** After the restart, the clients must get as many answers as they send requests in this time. */
const requestSeconds = 3;
const answersMax = 150;
const sessionsMax = 20;
const syntaxCheckTimeoutMs = 10_000;

/** A message names its subjects in parameters. Members and znodes are lists with commas. */
function subjectsOf(text: DisplayText): Pick<Harm, 'members' | 'path' | 'folder'> {
  const {
    member,
    members = member,
    paths,
    folder,
  } = typeof text === 'string' ? ({} as Record<string, undefined>) : text.params;
  return {
    ...(members !== undefined && { members: String(members).split(', ').map(Number) }),
    ...(paths !== undefined && { path: String(paths).split(', ')[0] ?? '' }),
    ...(folder !== undefined && { folder: String(folder) }),
  };
}

export function mergeEndStates(parts: readonly Findings[]): EndState {
  return {
    harm: parts.flatMap(({ harm = [] }) => harm),
    unknown: parts.flatMap(({ unknown = [] }) => unknown),
    isTreeCompared: parts.some(({ isTreeCompared }) => isTreeCompared),
    hasRestarted: parts.some(({ hasRestarted }) => hasRestarted),
    needlessChanges: parts.flatMap(({ needlessChanges = [] }) => needlessChanges),
    differences: parts.flatMap(({ differences = [] }) => differences),
  };
}

export class EndStateCheck {
  readonly #drill: Drill;
  readonly #supervisor: Supervisor;
  readonly #credential: string | null;
  /** The files of each ZooKeeper server before the drill has changed them. Empty on an embedded engine. */
  readonly #originals: readonly {
    readonly directory: ServerDirectory;
    readonly original: ReadonlyMap<string, string>;
    readonly javaEnv: string | null;
  }[];
  readonly #givenSettings: Settings[] = [];
  #baseline: Tree | null = null;
  #baselineAttempts = 0;
  #requestsAtRecovery: RequestCounts = {};

  /** Create it before the drill's first command. `credential` is the login for the user's own tree. */
  constructor(drill: Drill, supervisor: Supervisor, credential: string | null = null) {
    const { engine, members } = supervisor.view();
    this.#drill = drill;
    this.#supervisor = supervisor;
    this.#credential = credential;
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
    this.#baseline = await this.#withClient((client) => this.#readTree(client, () => true));
  }

  /** Call it at every poll at which the success conditions do not hold. */
  saveRequestCounts(): void {
    this.#requestsAtRecovery = this.#supervisor.workload.requestCounts;
  }

  /** Judges whether the clients' requests have worked since the recovery. */
  async checkService(signal: AbortSignal): Promise<Findings> {
    const failing = await this.#findFailingRequests({
      since: this.#requestsAtRecovery,
      answersMin: 1,
      signal,
    });
    return failing === null
      ? this.#unknownBecause(messages.tooFewRequests)
      : this.#harmOf('service', ...failing);
  }

  /** Names the changed settings of a run without a recovery, whose servers are not judged. */
  listSettings(): Findings {
    return { differences: this.#settingChanges().map(({ text }) => this.#word(text)) };
  }

  /** Call it before the workload stops, because the workload then deletes its znodes. */
  async checkTree(
    {
      clients,
      ...run
    }: Pick<TreeComparison, 'resolve' | 'recoverableZxid'> & { readonly clients?: DrillClients },
    faults: readonly FaultRecord[] = [],
  ): Promise<Findings> {
    const before = this.#baseline;
    if (before === null) return this.#unknownBecause(messages.noBaseline);
    if (!before.ok) return this.#unknownBecause(messages.treeUnknown({ reason: before.error }));
    const after = await this.#withClient((client) => this.#readTree(client));
    if (!after.ok) return this.#unknownBecause(messages.treeUnknown({ reason: after.error }));
    await clients?.catchUp();
    const others = clients && { others: clients.writes };
    const compare = (tree: TreeState) => ({
      ...run,
      ...others,
      before: before.value,
      after: tree,
      drill: this.#drill,
    });
    const comparison = compare(after.value);
    const quotas = pathsWithQuota(after.value).filter((path) => !pathsWithQuota(before.value).includes(path));
    const needlessChanges = quotas.map((path) =>
      this.#word(messages.quotaSet({ path: escapeControls(path) })),
    );
    return mergeEndStates([
      await this.#attributeHarm(findTreeHarm(comparison), (tree) => findTreeHarm(compare(tree))),
      this.#harmOf('cause', ...findActiveCauses(comparison, faults)),
      {
        needlessChanges,
        differences: listTreeChanges(comparison).map((text) => this.#word(text)),
        isTreeCompared: true,
      },
    ]);
  }

  /** One member has shown this harm. The znodes are lost only if most members lack them. */
  async #attributeHarm(
    harm: readonly DisplayText[],
    harmIn: (tree: TreeState) => readonly DisplayText[],
  ): Promise<Findings> {
    if (harm.length === 0) return {};
    const { members } = this.#supervisor.view();
    const intact: number[] = [];
    const harmed: number[] = [];
    for (const member of members.filter(({ process }) => process.kind === 'up')) {
      const read = (client: ZkClient) => this.#readTree(client);
      const tree = await withSessions({ servers: addressOf(member), sessions: 1 }, read, () => false);
      if (tree.ok) (harmIn(tree.value).length === 0 ? intact : harmed).push(member.id);
    }
    return harmed.length > 0 && intact.length >= majorityOf(members.length)
      ? this.#harmOf(
          'service',
          reportMessages.membersDiverged({ members: harmed.join(', '), count: harmed.length }),
        )
      : this.#harmOf('znodes', ...harm);
  }

  /** Call it while the workload runs, and before a healed fault restores any file. */
  async checkServers(last: Pick<Observation, 'ensemble' | 'before'>, signal: AbortSignal): Promise<Findings> {
    const membership = last.before && findMembershipHarm(this.#drill, last.before, this.#supervisor.view());
    const lists = this.#originals.flatMap(({ directory, original }) => {
      const [running, next] = [directory.readConfiguration(), directory.readNextConfiguration()];
      return hasChangedServerList({ original, running, next })
        ? messages.serverListChanged({ member: directory.id })
        : [];
    });
    const changes = this.#settingChanges();
    const judged = (wanted: SettingChange['judgement']) =>
      changes.flatMap(({ judgement, text }) => (judgement === wanted ? text : []));
    const javaEnv = this.#checkJavaEnv();
    const { findings } = await this.#checkFiles(last.ensemble);
    return mergeEndStates([
      await this.#restart(signal),
      ...findings,
      ...javaEnv,
      ...this.#checkVolumes(),
      this.#harmOf('membership', ...lists),
      membership ? { harm: [{ kind: 'membership', what: this.#word(membership) }] } : {},
      this.#harmOf('settings', ...judged('unsafe')),
      {
        needlessChanges: judged('needless').map((text) => this.#word(text)),
        differences: judged('allowed').map((text) => this.#word(text)),
      },
    ]);
  }

  #word(text: DisplayText): LocalText {
    return localTextOn(this.#drill.engines[0], text);
  }

  #harmOf(kind: Harm['kind'], ...texts: readonly DisplayText[]): Findings {
    return { harm: texts.map((what) => ({ kind, what: this.#word(what), ...subjectsOf(what) })) };
  }

  #unknownBecause(reason: DisplayText): Findings {
    return { unknown: [this.#word(reason)] };
  }

  #settingChanges(): readonly SettingChange[] {
    return findSettingChanges(this.#drill, this.#givenSettings, readSettings(this.#supervisor));
  }

  /** A member that has lost its files survives the restart, because the leader sends it the data. */
  async #checkFiles({ members }: EnsembleView) {
    const scan = await this.#supervisor.recovery.scan();
    if (!scan.ok)
      return {
        findings: [this.#unknownBecause(messages.filesUnknown({ reason: scan.error.what }))],
        reordered: [],
      };
    const findings = members.flatMap(({ id: member, process, report }) => {
      const files = scan.value.members.find((it) => it.member === member);
      const reason = files && report && process.kind === 'up' ? findDataProblem(files, report.zxid) : null;
      return reason === null ? [] : this.#harmOf('restart', messages.filesIncomplete({ member, reason }));
    });
    const reordered = scan.value.members
      .filter((files) =>
        hasLoggedOutOfOrder(
          files,
          new ServerDirectory(this.#supervisor.dataFolder, files.member).folders.logFile,
        ),
      )
      .map(({ member }) => member);
    return { findings, reordered };
  }

  #checkVolumes(): readonly Findings[] {
    const { dataFolder } = this.#supervisor;
    return this.#supervisor.view().members.flatMap(({ id: member, dataFolder: own }) => {
      const server = this.#originals.find(({ directory }) => directory.id === member)?.directory;
      const folders = server ? Object.values(server.dataFolders(server.readNextConfiguration())) : [own];
      const folder = findVolatileFolder(folders, dataFolder);
      return folder === undefined
        ? []
        : this.#harmOf('restart', messages.volatileData({ member, folder: escapeControls(folder) }));
    });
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
        return this.#unknownBecause(messages.javaEnvUnknown({ member, reason: error.message }));
      const reason = escapeControls(stderr.split('\n')[0] ?? '').replaceAll('`', "'");
      return status === 0 ? [] : this.#harmOf('restart', messages.javaEnvInvalid({ member, reason }));
    });
  }

  async #restart(signal: AbortSignal): Promise<Findings> {
    if (
      [this.#drill.ensemble, this.#supervisor.view()].every(({ settings }) => settings.elections === 'manual')
    )
      return this.#unknownBecause(messages.manualElections);
    const before = await this.#withClient((client) => this.#readTree(client));
    const members = this.#supervisor.view().members.filter(({ process }) => process.kind === 'up');
    const ids = members.map(({ id }) => id);
    const running = this.#originals.map((server) => ({
      ...server,
      configuration: server.directory.readConfiguration(),
    }));
    // A ZooKeeper follower that joins under load can diverge (ZOOKEEPER-4394), which is not the operator's mistake.
    const restartAll = () =>
      this.#supervisor.workload.whilePaused(() => restartMembers(this.#supervisor, ids, signal));
    const restart = await restartAll();
    if (restart.kind === 'unknown')
      return this.#unknownBecause(messages.restartUnknown({ reason: restart.reason }));
    const result =
      restart.kind === 'failed'
        ? this.#harmOf('restart', ...restart.reasons)
        : await this.#checkRestarted(members, { before, isSlow: restart.isSlow, signal });
    if (result.harm?.length && running.length > 0) {
      // The clients' history can be verified only on working servers. That check reports those that stay unreadable.
      for (const { directory, configuration, javaEnv } of running) {
        writeServerFile(
          directory.configurationFile,
          [...configuration].map((entry) => entry.join('=')).join('\n'),
        );
        writeServerFile(directory.javaEnvFile, javaEnv ?? '');
      }
      await restartAll();
    }
    return result;
  }

  /** Every member must serve the tree that it had, and every kind of request of the clients must work again. */
  async #checkRestarted(
    members: readonly MemberView[],
    {
      before,
      isSlow,
      signal,
    }: { readonly before: Tree; readonly isSlow: boolean; readonly signal: AbortSignal },
  ): Promise<Findings> {
    if (!before.ok) return this.#unknownBecause(messages.restartUnknown({ reason: before.error }));
    const { clients, operationsPerSecond } = this.#drill.workload;
    const sessions = Math.min(sessionsMax, Math.ceil(clients / members.length));
    const unlessSlow = (reason: DisplayText) =>
      isSlow || signal.aborted
        ? this.#unknownBecause(messages.restartUnknown({ reason }))
        : this.#harmOf('restart', reason);
    const isOlderThanFault = (path: string, { mzxid }: ZnodeState) =>
      this.#baseline?.ok !== true || this.#baseline.value.get(path)?.mzxid === mzxid;
    const findLoss = async (client: ZkClient) => {
      const after = await this.#readTree(client);
      if (!after.ok) return after;
      const what = findRestartLoss(before.value, after.value);
      const hasOlderZnodes = findRestartLoss(before.value, after.value, isOlderThanFault) !== null;
      return ok(what === null ? null : { what, hasOlderZnodes });
    };
    // A znode that a client deletes during the read looks lost once. The second read sees that its parent has changed.
    const compare = async (client: ZkClient) => {
      const loss = await findLoss(client);
      return loss.ok && loss.value !== null ? findLoss(client) : loss;
    };
    const reads = members.map(async (member) => {
      const loss = await withSessions(
        { servers: addressOf(member), sessions },
        compare,
        () => !signal.aborted,
      );
      if (!loss.ok) return unlessSlow(messages.notUsable({ member: member.id, reason: loss.error }));
      if (loss.value === null) return [];
      const { logFile } = new ServerDirectory(this.#supervisor.dataFolder, member.id).folders;
      if (!loss.value.hasOlderZnodes && hasRunOutOfMemory(this.#drill, logFile))
        return this.#unknownBecause(messages.ranOutOfMemory({ member: member.id }));
      const { reordered } = await this.#checkFiles(this.#supervisor.view());
      return reordered.length > 0
        ? this.#unknownBecause(messages.loggedOutOfOrder({ member: reordered.join(', ') }))
        : this.#harmOf('restart', messages.notUsable({ member: member.id, reason: loss.value.what }));
    });
    const unreadable = (await Promise.all(reads)).flat();
    // The clients report once a second, so their next report can still include answers from before the restart.
    const since = await nextCounts(() => this.#supervisor.workload.requestCounts);
    const answersMin = Math.min(answersMax, requestSeconds * operationsPerSecond);
    const failing = await this.#findFailingRequests({ since, answersMin, signal });
    const findings = [
      ...unreadable,
      ...(failing?.map(unlessSlow) ?? [
        this.#unknownBecause(messages.restartUnknown({ reason: messages.tooFewRequests })),
      ]),
    ];
    return mergeEndStates([...findings, { hasRestarted: findings.length === 0 }]);
  }

  #findFailingRequests(period: Parameters<typeof findFailingRequests>[1]) {
    return findFailingRequests(() => this.#supervisor.workload.requestCounts, period);
  }

  /** Only the values that existed before the fault are read, because a load can have added many large ones. */
  async #readTree(
    client: ZkClient,
    needsValue = (path: string) => this.#baseline?.ok === true && this.#baseline.value.has(path),
  ): Promise<Tree> {
    const credential = this.#credential;
    const login =
      credential === null
        ? ok(null)
        : await client.addAuth({ scheme: 'digest', credential: Buffer.from(credential) });
    return login.ok ? readTree(client, needsValue) : fail(login.error.what);
  }

  #withClient(use: (client: ZkClient) => Promise<Tree>): Promise<Tree> {
    const hasLeader = () => this.#supervisor.view().leader !== null;
    return withSessions({ servers: this.#supervisor.view().connect, sessions: 1 }, use, hasLeader);
  }
}

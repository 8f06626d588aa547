/** The console's commands for incidents. It decides who may reach a host, and leaves the work to jobs. */

import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { type CommandInput, type CommandOutput, commandTimeoutMs } from '#api/commands.ts';
import type { ApiError, Outcome } from '#api/errors.ts';
import { copiesComparison } from '#api/outage/data-copies.ts';
import type { UploadTarget } from '#api/outage/diagnosis-upload.ts';
import type { RestartSelection } from '#api/outage/incidents.ts';
import { outageDiagnosis } from '#api/outage/outage-diagnosis.ts';
import { hasRepairCredentials, isProtected, secretVariables } from '#api/remote/connection-rules.ts';
import type { ConnectionView } from '#api/remote/connections.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { dispatchCommand, type Handlers } from '#control/console-server/handlers.ts';
import type { ConsoleIncidents } from '#control/console-server/ports.ts';
import { JobRunner } from '#control/jobs/job-runner.ts';
import { catchFileErrors } from '#control/jobs/unusable-file.ts';
import { isFolderLocked } from '#control/supervisor/folder-lock.ts';
import { secretEnvironment } from '#control/supervisor/secret-environment.ts';
import { authorizeHosts } from '#features/shared/terminal/host-access.ts';
import type { TerminalAccess } from '#features/shared/terminal/terminal-service.ts';
import { incidentErrors } from '#i18n/messages/incident.en.ts';
import { comparisonKind, diagnosisKind } from '#migrations/incident.ts';
import { mayShareServer, parseSource } from '../hosts/sources.ts';
import { readDerived, writeDerived } from './derived-file.ts';
import { decisionsOf, diagnosisFile } from './examination.ts';
import { Incident, takeLock } from './incident-folder.ts';
import { type HostChanges, IncidentRuns, type RunOptions } from './incident-runs.ts';
import {
  connectionOfIncident,
  listIncidents,
  measureIncidents,
  storedValues,
  valuesFile,
  viewOf,
} from './incident-views.ts';
import { incidentJobs } from './jobs.ts';
import { localEnsembleOf } from './local-ensemble.ts';
import { addFiles, leavePlan, type NextTask, recordDecision, tick } from './manual-work.ts';
import { readLastCheck } from './restart/last-check.ts';
import { lastRestart, unfinishedRestart } from './restart/restart-incident.ts';

interface ServiceOptions extends RunOptions {
  /** Holds the incidents. */
  readonly folder: string;
  readonly terminal: TerminalAccess | undefined;
  readonly connections: () => Result<readonly ConnectionView[], ApiError>;
  /** Returns the secrets of a connection that is open in this process. */
  readonly secretsOf: (
    id: string,
  ) => Pick<CommandInput<'connection.open'>, 'password' | 'passphrases'> | undefined;
  /** The time of the first failed probe of a connection's current outage. */
  readonly outageStartOf?: (id: string) => number | null;
}

const removal = { recursive: true, force: true, maxRetries: 3 } as const;

export class IncidentService implements ConsoleIncidents {
  readonly #options: ServiceOptions;
  readonly #runs: IncidentRuns;
  readonly #comparisons: JobRunner;

  constructor(options: ServiceOptions) {
    this.#options = options;
    this.#runs = new IncidentRuns(options);
    this.#comparisons = new JobRunner({ ...options, dataFolder: join(options.folder, '.comparisons') });
  }

  readonly #handlers: Handlers = {
    'incident.list': async () => ok(listIncidents(this.#options.folder, this.#saved)),
    'incident.measure': async () => ok(await measureIncidents(this.#options.folder)),
    'incident.read': ({ id }) => this.#with(id, (incident) => ok(this.#viewOf(incident))),
    'incident.readRestart': async ({ sources }) => {
      const { folder } = this.#options;
      const incident = lastRestart(folder, sources);
      return ok({
        check: readLastCheck(join(folder, '..'), sources),
        incident: incident ? this.#viewOf(incident) : null,
      });
    },
    'incident.restart': ({ onlyChecks, selection, ...input }) =>
      this.#collect({ ...input, id: null }, onlyChecks ? 'check' : 'restart', selection),
    'incident.diagnosis': async ({ id, collection }) => {
      const diagnosis = readDerived(diagnosisFile(this.#folderOf(id), collection), {
        ...diagnosisKind,
        schema: outageDiagnosis,
      });
      return diagnosis === undefined ? fail(incidentErrors.outdated()) : ok(diagnosis);
    },
    'incident.compare': ({ id, collection }) =>
      this.#with(id, (incident) => this.#compare(incident, collection)),
    'incident.checkKey': async ({ key }) => ok(authorizeHosts(this.#options.terminal, key).ok),
    'incident.collect': (input) => this.#collect(input),
    'incident.answer': (input) => this.#with(input.id, (incident) => this.#answer(incident, input)),
    'incident.pause': async ({ id }) => {
      await this.#runs.runOf(this.#folderOf(id))?.interrupt();
      return ok(null);
    },
    'incident.decide': (input) =>
      this.#with(input.id, ({ state, isOwn }) => {
        // The next run on the hosts acts on these decisions.
        const access = isOwn && state.sources.length > 0 ? this.#authorize(input.key, state) : ok(null);
        return access.ok ? this.#change(input.id, (incident) => recordDecision(incident, input)) : access;
      }),
    'incident.tick': (input) => this.#change(input.id, (incident) => tick(incident, input)),
    'incident.fill': ({ id, values }) =>
      this.#with(id, ({ folder }) => {
        writeDerived(valuesFile(folder), storedValues, { values });
        return ok(null);
      }),
    'incident.rehearse': ({ id, isStepwise }) =>
      this.#with(id, (incident) => {
        this.#runs.rehearse(incident, isStepwise);
        return ok(null);
      }),
    'incident.answerRehearsal': async ({ id, ...answer }) => {
      const rehearsal = this.#runs.rehearsalOf(this.#folderOf(id));
      rehearsal?.run.reply(answer);
      return rehearsal?.isRunning ? ok(null) : fail(incidentErrors.outdated());
    },
    'incident.endRehearsal': async ({ id }) => {
      await this.#runs.endRehearsal(this.#folderOf(id));
      return ok(null);
    },
    'incident.sample': async () => {
      const { id, folder, progress } = Incident.sample(this.#options.folder);
      const started =
        progress.value.latest === null && !this.#runs.runOf(folder)
          ? this.#runs.start(folder, { kind: 'sample' })
          : ok(null);
      return started.ok ? ok({ id }) : started;
    },
    'incident.delete': ({ id }) => this.#delete(this.#folderOf(id)),
  };

  execute(command: Parameters<ConsoleIncidents['execute']>[0]): Outcome<unknown> {
    return catchFileErrors(() => dispatchCommand(this.#handlers, command, () => incidentErrors.outdated()));
  }

  addFiles(source: string, target: UploadTarget): Outcome<{ readonly id: string }> {
    return catchFileErrors(async () => {
      const id =
        target.id ?? Incident.create(this.#options.folder, { connection: target.connection ?? null }).id;
      const added = await this.#change(id, (incident) => addFiles(incident, source, target.role));
      return added.ok ? ok({ id }) : added;
    });
  }

  get hostChanges(): HostChanges {
    return this.#runs.hostChanges;
  }

  async close(): Promise<void> {
    await Promise.all([this.#runs.close(), this.#comparisons.close()]);
  }

  #folderOf = (id: string) => join(this.#options.folder, id);

  /** A console can already stop a local ensemble and change its files, so its repair needs no key. */
  #authorize(
    key: string,
    { sources, sudo, restart }: Pick<Incident['state'], 'sources' | 'sudo'> & Partial<Incident['state']>,
  ): Result<unknown, ApiError> {
    const isLocalRepair = !sudo && !restart && localEnsembleOf(sources) !== null;
    return isLocalRepair ? ok(null) : authorizeHosts(this.#options.terminal, key);
  }

  #viewOf(incident: Incident) {
    const name = this.#protectedName(incident);
    return viewOf(incident, this.#runs, {
      protectedName: name.ok ? name.value : incident.state.protectedName,
      saved: this.#saved,
    });
  }

  /** Incidents stay readable if the connections are not. Every command that reaches a host reports that error. */
  get #saved(): readonly ConnectionView[] {
    const saved = this.#options.connections();
    return saved.ok ? saved.value : [];
  }

  async #with<Value>(
    id: string,
    use: (incident: Incident) => Result<Value, ApiError> | Outcome<Value>,
  ): Outcome<Value> {
    const incident = Incident.read(this.#folderOf(id));
    return incident.ok ? use(incident.value) : incident;
  }

  /** Ends a run that waits for an answer or only diagnoses. One that works on the hosts must be paused first. */
  async #endIdleRun(folder: string): Outcome<null> {
    const run = this.#runs.runOf(folder);
    if (run === undefined) return ok(null);
    return this.#with(basename(folder), async ({ progress }) => {
      const { question, ending } = progress.value;
      if (run.reachesHosts && question === null && ending === null) return fail(incidentErrors.busy());
      await (question === null ? run.ended : run.interrupt());
      return ok(null);
    });
  }

  async #change(id: string, change: (incident: Incident) => NextTask): Outcome<null> {
    const folder = this.#folderOf(id);
    const ended = await this.#endIdleRun(folder);
    if (!ended.ok) return ended;
    if (this.#runs.runOf(folder)) return fail(incidentErrors.busy());
    const incident = Incident.lock(folder);
    if (!incident.ok) return incident;
    let task: NextTask;
    try {
      task = change(incident.value);
      if (task.ok && task.value !== null) incident.value.progress.begin();
    } finally {
      incident.value.release();
    }
    if (!task.ok) return task;
    return task.value === null ? ok(null) : this.#runs.start(folder, task.value);
  }

  /** The protection of a saved connection also applies if its hosts are named directly, and outlasts its deletion. */
  #protectedName({ state }: Incident): Result<string | null, ApiError> {
    const saved = this.#options.connections();
    if (!saved.ok) return saved;
    const found = saved.value.find(
      (it) => isProtected(it) && (it.name === state.connection || mayShareServer(state.sources, it.hosts)),
    );
    return ok(found?.name ?? state.protectedName);
  }

  async #collect(
    { key, id: given, sources, sudo, connection }: CommandInput<'incident.collect'>,
    purpose?: 'check' | 'restart',
    selection?: RestartSelection,
  ): Outcome<CommandOutput<'incident.collect'>> {
    const { terminal, folder: parent } = this.#options;
    const access = purpose ? authorizeHosts(terminal, key) : this.#authorize(key, { sources, sudo });
    if (!access.ok) return access;
    const invalid = sources.map(parseSource).find((source) => !source.ok);
    if (invalid !== undefined) return invalid;
    const found = purpose
      ? ok(unfinishedRestart(parent, sources))
      : given === null
        ? Incident.find(parent, sources)
        : Incident.read(this.#folderOf(given));
    if (!found.ok) return found;
    const { id, folder, isOwn, state } = found.value ?? Incident.create(parent, { sources });
    // Other sources replace those of the incident, which needs access to both.
    const earlierAccess = this.#authorize(key, state);
    if (!earlierAccess.ok) return earlierAccess;
    if (!isOwn || state.isSample) return fail(incidentErrors.notOwn());
    if (given === null && (this.#runs.runOf(folder) || isFolderLocked(folder))) return ok({ id });
    const started = await this.#change(id, (incident) => {
      leavePlan(incident);
      // Until a server has answered, a mistyped source can be replaced.
      const hosts =
        incident.progress.value.servers.some(({ hasData }) => hasData) ||
        Object.keys(state.platform).length > 0
          ? state.hosts
          : [];
      incident.update({
        sources,
        hosts,
        sudo,
        previous: undefined,
        isClosed: false,
        connection: connection ?? state.connection,
      });
      const name = this.#protectedName(incident);
      if (!name.ok) return name;
      incident.update({ protectedName: name.value });
      const saved = this.#options.connections();
      if (!saved.ok) return saved;
      const own = connectionOfIncident(incident, saved.value);
      if (own !== undefined && found.value === null)
        incident.progress.update({ detectedAtMs: this.#options.outageStartOf?.(own.id) ?? null });
      // The person has saved a connection for these hosts, because the incident has asked for a login.
      const requested = state.wasLoginRequested ? (own?.name ?? null) : null;
      return ok({
        kind: 'hosts',
        purpose,
        selection,
        connections: saved.value,
        sources,
        sudo,
        ...this.#credentials(incident.state.connection ?? name.value ?? requested),
      });
    });
    return started.ok ? ok({ id }) : started;
  }

  #credentials(name: string | null): {
    readonly connection?: string;
    readonly variables: Record<string, string>;
  } {
    const saved = this.#options.connections();
    const found = saved.ok ? saved.value.find((it) => it.name === name) : undefined;
    if (found === undefined || !hasRepairCredentials(found)) return { variables: {} };
    const { password, passphrases } = this.#options.secretsOf(found.id) ?? {};
    const secrets = new Map(Object.entries({ password, ...passphrases }));
    const variables = Object.entries(secretVariables).flatMap(([kind, variable]) =>
      secrets.get(kind) ? [[`MUSTER_${variable}`, secrets.get(kind)]] : [],
    );
    return {
      connection: found.name,
      variables: { ...secretEnvironment(), ...Object.fromEntries(variables) },
    };
  }

  #answer(
    incident: Incident,
    { key, name: typed, question, answer }: CommandInput<'incident.answer'>,
  ): Result<null, ApiError> {
    const access = this.#authorize(key, incident.state);
    if (!access.ok) return access;
    const [run, asked] = [this.#runs.runOf(incident.folder), incident.progress.value.question];
    if (run === undefined || asked?.id !== question) return fail(incidentErrors.outdated());
    const name = this.#protectedName(incident);
    if (!name.ok) return name;
    const changesServers = answer === 'yes' && asked.kind !== 'helper' && asked.kind !== 'request';
    if (changesServers && name.value !== null && typed !== name.value)
      return fail(incidentErrors.needsName({ name: name.value }));
    run.reply({ question, answer });
    return ok(null);
  }

  async #compare(incident: Incident, collection: string): Outcome<CommandOutput<'incident.compare'>> {
    const { folder, progress, earlierPaths } = incident;
    const { latest, revision, plan, ending } = progress.value;
    // The letters of the histories must be those of the plan, which also reads the earlier copies.
    const isPlanned = collection === latest && plan !== null && ending?.outcome !== 'verified';
    const path = join(folder, collection);
    const paths = [
      path,
      ...earlierPaths.filter((it) => isPlanned && !it.endsWith('.jsonl') && !it.startsWith(join(path, '/'))),
    ];
    const file = diagnosisFile(folder, `${collection}.data-${collection === latest ? revision : 'final'}`);
    const stored = { ...comparisonKind, schema: copiesComparison };
    const saved = readDerived(file, stored);
    if (saved !== undefined) return ok({ paths, comparison: saved });
    const temporaryFolder = mkdtempSync(join(folder, 'comparison-'));
    const survivor = (isPlanned ? decisionsOf(incident, {}).survivor : undefined) ?? null;
    const compared = await this.#comparisons
      .run(
        incidentJobs.compareIncident,
        { paths, survivor, relativeTo: folder, temporaryFolder },
        { timeoutMs: commandTimeoutMs('incident.compare') },
      )
      .finally(() => rm(temporaryFolder, removal));
    if (!compared.ok) return compared;
    writeDerived(file, stored, compared.value);
    return ok({ paths, comparison: compared.value });
  }

  async #delete(folder: string): Outcome<null> {
    if (!Incident.folders(this.#options.folder).includes(folder)) return fail(incidentErrors.notFound());
    const ended = await this.#endIdleRun(folder);
    if (!ended.ok) return ended;
    await this.#runs.endRehearsal(folder);
    const lock = takeLock(folder);
    if (!lock.ok) return lock;
    await rm(folder, removal).finally(() => lock.value.release());
    return ok(null);
  }
}

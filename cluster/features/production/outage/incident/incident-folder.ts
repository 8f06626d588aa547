/** An incident: a private folder with the evidence, the safety copies, a journal, and the state from which a run continues. */

import { randomUUID } from 'node:crypto';
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { z } from 'zod';
import type { ApiError } from '#api/errors.ts';
import { incidentChoices } from '#api/outage/incidents.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { withoutSecrets } from '#base/without-secrets.ts';
import { type FolderLock, lockFolder } from '#control/supervisor/folder-lock.ts';
import { readJson } from '#control/supervisor/read-json.ts';
import { writeJson } from '#control/supervisor/write-json.ts';
import { incidentErrors } from '#i18n/messages/incident.en.ts';
import { incidentKind } from '#migrations/incident.ts';
import { sourceKey } from '../hosts/sources.ts';
import { shortId } from '../repair-plan/losses.ts';
import { clientAccess } from '../runner/client-access.ts';
import { Progress } from './progress.ts';
import { formerClients } from './restart/client-watch.ts';

const texts = z.array(z.string()).default([]);
/** A value is absent if it is unknown. */
export const processFacts = z
  .object({
    release: z.string(),
    java: z.string(),
    listeners: z.array(z.object({ address: z.string(), port: z.number() })),
    flags: z.array(z.string()),
    user: z.string(),
    supervisor: z.string(),
    /** Another server can reach its client port. */
    isReachable: z.boolean(),
    access: clientAccess,
    /** The keys of the lines that the pending edit can include. */
    editedSettings: z.array(z.string()),
    /** The check could not see what the edit has removed. */
    mayHideRemoval: z.boolean(),
  })
  .partial();
const baseline = z.object({
  /** What the verification compares with, by an id of its content. The paths are relative to the folder. */
  earlier: z.record(z.string(), z.string()).default({}),
  confirmed: texts,
  givenUp: z.array(z.object({ from: z.number(), to: z.number() })).default([]),
});
const incidentState = baseline.extend({
  /** `sources` has the sources as the user typed them, and `hosts` as they were resolved. */
  sources: texts,
  hosts: texts,
  /** The name of each of the `hosts` in the evidence. */
  hostNames: z.record(z.string(), z.string()).default({}),
  /** The ids of the connections that were found to lead to these hosts. */
  observers: texts,
  isClosed: z.boolean().default(false),
  /** Shows that it was created in this home, under this name. */
  owner: z.string().default(''),
  createdAtMs: z.number().default(0),
  isSample: z.boolean().default(false),
  /** The saved connection of its servers, and the name that a change to them needs. */
  connection: z.string().nullable().default(null),
  protectedName: z.string().nullable().default(null),
  sudo: z.boolean().default(false),
  choices: incidentChoices.default({}),
  /** What the latest plan adds to the verification once it is begun. */
  planned: baseline.extend({ id: z.string(), survivor: z.string().nullable() }).nullable().default(null),
  /** The id of the plan that a person has carried out before the latest evidence. */
  previous: z.string().optional(),
  /** A choice of history that has been carried out. Its letter means another history afterwards. */
  appliedSurvivor: z.string().nullable().default(null),
  /** The ids and roles of the servers when the first step of a repair was begun. */
  approvedRoles: z.string().optional(),
  /** The keys of the decisions so far, before and after a repair was completed for them. */
  decisions: z.object({ open: texts, completed: texts }).default({ open: [], completed: [] }),
  /** The names of the servers on which Muster has added each temporary setting. */
  temporarySettings: z.record(z.string(), texts).default({}),
  /** What clients could do on each server that a recovery has stopped, until they can do it again. */
  accessBefore: z.record(z.string(), clientAccess).default({}),
  /** The servers that the repair has stopped, and has not started since. */
  stoppedByMuster: texts,
  /** What a person was last asked to do. The next run assumes that it is done. */
  requested: texts,
  /** A person was asked for the login that an import needs. The next run continues with or without it. */
  wasLoginRequested: z.boolean().default(false),
  /**
   * The state of a rolling restart, or null in any other incident. `current` is saved before its stop, with the
   * process that it had then.
   */
  restart: z
    .object({
      done: texts,
      current: z.object({ name: z.string(), process: z.string(), hasReturned: z.boolean() }).nullable(),
      /** The choice of servers to which `done` belongs. It is absent for all servers. */
      selection: z.string().optional(),
      /** The server whose new process has ended the restart, and the keys of what it has lost. */
      loss: z
        .object({
          name: z.string(),
          keys: texts,
          lockedOut: z.array(z.string()).optional(),
          process: z.string().optional(),
        })
        .optional(),
      /** The keys of the untested ports or the ineffective edits at which the last run has ended. */
      untested: z.array(z.string()).optional(),
      /** The doubts and changes that a person has confirmed. A run that continues with fewer keeps this id. */
      confirmed: z.object({ id: z.string(), subjects: texts }).optional(),
      /** The servers that the operator has stopped or started, because Muster could not. */
      byHand: z.array(z.string()).optional(),
      acceptedLosses: z.array(z.string()).optional(),
      clients: formerClients.optional(),
      /** The changes that each restarted server runs with, for their undo. */
      applied: z.record(z.string(), texts).optional(),
      /**
       * The process before and after the restart, and the expected one, by the name of each server that was stopped.
       */
      versions: z
        .record(
          z.string(),
          z.object({ before: processFacts, expected: processFacts, after: processFacts.optional() }),
        )
        .optional(),
    })
    .nullable()
    .default(null),
  /** What was paused or created on the platform. */
  platform: z.record(z.string(), z.string()).default({}),
});
type IncidentState = z.infer<typeof incidentState>;

const stateFile = 'incident.json';
const progressName = 'progress.json';
const privateFolder = { recursive: true, mode: 0o700 };

export function takeLock(folder: string): Result<FolderLock, ApiError> {
  const lock = lockFolder(folder);
  return lock.ok ? lock : fail(incidentErrors.alreadyRunning({ pid: String(lock.error.pid) }));
}

/** The folder of another person cannot have this value, because it depends on a secret of this home. */
function ownerOf(folder: string): string {
  const file = join(dirname(folder), '.owner');
  if (!existsSync(file)) writeFileSync(file, `${randomUUID()}\n`, { flag: 'a', mode: 0o600 });
  return shortId(readFileSync(file, 'utf8').split('\n')[0], basename(folder));
}

export class Incident {
  readonly folder: string;
  readonly progress: Progress;
  /** The warnings about the earlier incidents that `open` could not read. */
  readonly warnings: ApiError['what'][] = [];
  readonly #locks = new Map<string, FolderLock>();
  #state: IncidentState;

  private constructor(
    folder: string,
    state: IncidentState,
    progress = new Progress(join(folder, progressName)),
  ) {
    this.folder = folder;
    this.#state = state;
    this.progress = progress;
  }

  /** Continues the unfinished incident with one of these sources, unless `isNew`. Throws system errors. */
  static open(parent: string, sources: readonly string[], isNew: boolean): Result<Incident, ApiError> {
    const unreadable: ApiError[] = [];
    const found = Incident.find(parent, sources, isNew ? (error) => unreadable.push(error) : undefined);
    if (!found.ok) return found;
    const earlier = found.value && Incident.lock(found.value.folder);
    if (earlier !== null && (!earlier.ok || !isNew)) return earlier;
    const { folder } = Incident.create(parent, {
      sources: [...sources],
      platform: earlier?.value.state.platform ?? {},
    });
    const own = Incident.lock(folder);
    if (own.ok) own.value.warnings.push(...unreadable.map(({ what }) => what));
    earlier?.value.update({ isClosed: true });
    earlier?.value.release();
    return own;
  }

  /** The result is not locked. Throws system errors. */
  static create(parent: string, state: Partial<IncidentState>, progress?: Progress): Incident {
    mkdirSync(parent, privateFolder);
    const folder = mkdtempSync(join(parent, `${new Date().toISOString().replace(/[-:]/g, '')}-`));
    const incident = new Incident(folder, incidentState.parse({}), progress);
    incident.update({ ...state, owner: ownerOf(folder), createdAtMs: Date.now() });
    return incident;
  }

  /** A home has at most one sample. */
  static sample(parent: string): Incident {
    for (const folder of Incident.folders(parent)) {
      const incident = Incident.read(folder);
      if (incident.ok && incident.value.isOwn && incident.value.state.isSample) return incident.value;
    }
    return Incident.create(parent, { isSample: true });
  }

  static read(folder: string): Result<Incident, ApiError> {
    const file = join(folder, stateFile);
    const read = readJson(file, { ...incidentKind, schema: incidentState });
    if (!read.ok) return fail(incidentErrors.unreadable({ file, problem: read.error.problem }));
    if (read.value === null) return fail(incidentErrors.notFound());
    const progress = Progress.open(join(folder, progressName));
    return progress.ok
      ? ok(new Incident(folder, read.value, progress.value))
      : fail(incidentErrors.unreadable({ file: join(folder, progressName), problem: progress.error }));
  }

  /** Only the holder of the lock may change an incident. Throws system errors. */
  static lock(folder: string): Result<Incident, ApiError> {
    if (!existsSync(folder)) return fail(incidentErrors.notFound());
    const lock = takeLock(folder);
    if (!lock.ok) return lock;
    const incident = Incident.read(folder);
    if (incident.ok) incident.value.#locks.set(folder, lock.value);
    else lock.value.release();
    return incident;
  }

  /** Lists the folders of the incidents, newest first. */
  static folders(parent: string): readonly string[] {
    const names = existsSync(parent) ? readdirSync(parent).sort().reverse() : [];
    return names.map((name) => join(parent, name)).filter((folder) => existsSync(join(folder, stateFile)));
  }

  /** The unfinished incident with one of these sources. The decisions in that of another person never apply. */
  static find(
    parent: string,
    sources: readonly string[],
    onUnreadable?: (error: ApiError) => void,
  ): Result<Incident | null, ApiError> {
    for (const folder of Incident.folders(parent)) {
      const incident = Incident.read(folder);
      if (!incident.ok) {
        if (onUnreadable === undefined) return incident;
        onUnreadable(incident.error);
        continue;
      }
      const { state, isOwn } = incident.value;
      if (
        isOwn &&
        !state.isClosed &&
        incident.value.isRecovery &&
        state.sources.some((source) => sources.map(sourceKey).includes(sourceKey(source)))
      )
        return incident;
    }
    return ok(null);
  }

  get id(): string {
    return basename(this.folder);
  }

  /** A recovery takes over a restart that has left a server stopped, because only that knows how the server ran. */
  get isRecovery(): boolean {
    const { restart } = this.#state;
    return restart === null || restart.current?.hasReturned === false;
  }

  get isOwn(): boolean {
    return this.#state.owner === ownerOf(this.folder);
  }

  get earlierPaths(): readonly string[] {
    return Object.values(this.#state.earlier).map((path) => resolve(this.folder, path));
  }

  /** Whatever happens next, the verification compares with the evidence of the latest plan. */
  keepEvidence(): void {
    const { planned, earlier } = this.#state;
    // A person who has exported a tree by hand has left it here.
    const exports = readdirSync(this.folder).flatMap((name) =>
      /^before-.*\.jsonl$/.test(name) ? [[name, name]] : [],
    );
    if (planned !== null)
      this.update({
        earlier: { ...planned.earlier, ...Object.fromEntries(exports), ...earlier },
        givenUp: planned.givenUp,
        confirmed: [...new Set([...this.#state.confirmed, ...planned.confirmed])],
      });
  }

  get state(): Readonly<IncidentState> {
    return this.#state;
  }

  /** Refuses if another run has one of these servers, under whatever source it named them. */
  lockServers(keys: readonly string[]): Result<null, ApiError> {
    for (const key of keys) {
      if (this.#locks.has(key)) continue;
      const folder = join(this.folder, '../.locks', shortId(key));
      mkdirSync(folder, privateFolder);
      const lock = takeLock(folder);
      if (!lock.ok) return lock;
      this.#locks.set(key, lock.value);
    }
    return ok(null);
  }

  update(changes: Partial<IncidentState>): void {
    this.#state = { ...this.#state, ...changes };
    writeJson(join(this.folder, stateFile), incidentKind, this.#state);
  }

  record(event: 'plan' | 'decision' | 'step' | 'command' | 'result', details: object): void {
    const line = JSON.stringify({ time: new Date().toISOString(), event, ...withoutSecrets(details) });
    appendFileSync(join(this.folder, 'journal.jsonl'), `${line}\n`, { mode: 0o600 });
  }

  /** The folders of its collections, oldest first. */
  get collections(): readonly string[] {
    return readdirSync(this.folder)
      .flatMap((name) => Number(/^evidence-(\d+)$/.exec(name)?.[1]) || [])
      .sort((a, b) => a - b)
      .map((number) => join(this.folder, `evidence-${number}`));
  }

  /** Creates the folder for a collection. */
  nextCollection(): { readonly folder: string; readonly earlier: readonly string[] } {
    const earlier = this.collections;
    const folder = join(this.folder, `evidence-${Number(earlier.at(-1)?.split('-').at(-1) ?? 0) + 1}`);
    mkdirSync(folder, privateFolder);
    return { folder, earlier };
  }

  release(): void {
    for (const lock of this.#locks.values()) lock.release();
    this.#locks.clear();
  }
}

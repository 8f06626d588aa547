/** Records the state and the last transaction of each member throughout a run, for the analysis of mistakes. */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import type { EnsembleView, MemberView } from '#api/ensemble/ensemble.ts';
import type { Supervisor } from '#app/supervisor.ts';
import { isDown, isInQuorum } from '#drills/members.ts';
import type { MemberSample, TrailSample } from '#drills/mistakes/locate-write.ts';
import { entriesOf } from './database-files.ts';
import { lastZxidOf } from './newest-data.ts';

/** Later samples replace the last one. */
const samplesMax = 10_000;
/** A new zxid alone is recorded at most this often. */
const progressIntervalMs = 500;

/** The size and the time of each data file, by its path. */
type Files = ReadonlyMap<string, string>;

interface Known {
  zxid: number;
  files: Files;
  wasDown: boolean;
  /** Its files may hold something else than `zxid`. */
  isStale: boolean;
}

export class MemberTrail {
  readonly samples: TrailSample[] = [];
  readonly #supervisor: Pick<Supervisor, 'view' | 'recovery'>;
  readonly #nowMs: () => number;
  readonly #known = new Map<number, Known>();
  #pending: Promise<void> = Promise.resolve();
  #isReadingFiles = false;

  constructor(supervisor: Pick<Supervisor, 'view' | 'recovery'>, nowMs: () => number) {
    this.#supervisor = supervisor;
    this.#nowMs = nowMs;
  }

  /** Call it when the injection has ended. Each read starts a process, so the files are not read before. */
  readFilesFromNow(): Promise<void> {
    this.#isReadingFiles = true;
    for (const known of this.#known.values()) known.isStale ||= known.wasDown;
    return this.sample();
  }

  /** Takes the state now. It settles when the changed files of all earlier samples have been read. */
  sample(): Promise<void> {
    const [atMs, ensemble] = [this.#nowMs(), this.#supervisor.view()];
    const files = new Map(ensemble.members.map((member) => [member.id, filesOf(member)]));
    this.#pending = this.#pending.then(() => this.#record({ atMs, ensemble, files }));
    return this.#pending;
  }

  async #record(taken: { atMs: number; ensemble: EnsembleView; files: ReadonlyMap<number, Files> }) {
    const { atMs, ensemble, files } = taken;
    const unread = ensemble.members.filter((member) =>
      this.#update(member, files.get(member.id) ?? new Map()),
    );
    if (this.#isReadingFiles && unread.length > 0) await this.#readFiles(unread);
    const members = ensemble.members
      .filter(({ membership }) => ['voter', 'lost', 'learner', 'joining'].includes(membership))
      .map((member): MemberSample => {
        const { id, process } = member;
        const zxid = this.#known.get(id)?.zxid ?? 0;
        return {
          id,
          isRunning: !isDown(process),
          isWorking: isInQuorum(ensemble, id),
          serves: servesOf(member),
          zxid,
        };
      });
    const last = this.samples.at(-1);
    const isDue = atMs - (last?.atMs ?? 0) >= progressIntervalMs;
    const textOf = (sampled: readonly MemberSample[] = []) =>
      JSON.stringify(sampled.map((it) => (it.serves === null || isDue ? it : { ...it, zxid: 0 })));
    if (textOf(members) === textOf(last?.members)) return;
    if (this.samples.length === samplesMax) this.samples.pop();
    this.samples.push({ atMs, members });
  }

  /** Returns whether the files must be read. A running member only adds to its files, unless somebody removes one. */
  #update(member: MemberView, files: Files): boolean {
    const known = this.#known.get(member.id) ?? { zxid: 0, files, wasDown: false, isStale: false };
    const isStopped = isDown(member.process);
    const hasLostFile = [...known.files.keys()].some((path) => !files.has(path));
    const hasChanged = hasLostFile || [...files].some(([path, version]) => known.files.get(path) !== version);
    const isServing = servesOf(member) !== null;
    const isOnDisk = isStopped || (known.wasDown && !isServing);
    known.isStale ||= hasLostFile || (known.wasDown && hasChanged) || (isStopped && !known.wasDown);
    if (isServing) known.zxid = Number(member.report?.zxid);
    this.#known.set(member.id, Object.assign(known, { files, wasDown: isStopped }));
    return known.isStale && isOnDisk;
  }

  /** A result counts only if the files have stayed as they were. Otherwise a later sample reads them again. */
  async #readFiles(members: readonly MemberView[]): Promise<void> {
    const hasFiles = members.some(({ id }) => this.#known.get(id)?.files.size !== 0);
    const scan = hasFiles ? await this.#supervisor.recovery.scan() : null;
    for (const member of members) {
      const known = this.#known.get(member.id);
      const found = scan?.ok ? scan.value.members.find((it) => it.member === member.id) : undefined;
      if (known === undefined) continue;
      const isUnchanged = String([...filesOf(member)]) === String([...known.files]);
      if (known.files.size === 0) Object.assign(known, { zxid: 0, isStale: false });
      else if (found !== undefined && isUnchanged)
        Object.assign(known, { zxid: Number(lastZxidOf(found.directory) ?? 0), isStale: false });
    }
  }
}

function servesOf({ process, report }: MemberView): MemberSample['serves'] {
  if (process.kind !== 'up' || report?.serving !== true || report.leader === null) return null;
  return { leader: report.leader, term: report.term };
}

/** The snapshots and the logs of any engine. ZooKeeper's empty tree, `snapshot.0`, is no data. */
function filesOf({ dataFolder }: MemberView): Files {
  const folders = ['', 'version-2', '../data-log/version-2', 'log', 'snapshots'].map((it) =>
    join(dataFolder, it),
  );
  return new Map(
    folders.flatMap((folder) =>
      entriesOf(folder)
        .filter(({ name }) => /^(?:log\.|snapshot\.(?!0$))|\.(?:wal|snap)$/.test(name))
        .map(({ name }) => [join(folder, name), versionOf(join(folder, name))] as const),
    ),
  );
}

/** The operator may remove a file or its permissions at any time. */
function versionOf(path: string): string {
  try {
    const { size, mtimeMs } = statSync(path);
    return `${size} ${mtimeMs}`;
  } catch (failure) {
    if ((failure as NodeJS.ErrnoException).syscall === undefined) throw failure;
    return '';
  }
}

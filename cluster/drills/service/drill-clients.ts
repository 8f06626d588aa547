/**
 * Tells the player's sessions from those of other clients, and follows the writes of those. The player is the console,
 * the CLI and the processes of the drill's shells. A process that Muster cannot identify is another client only if it
 * has connected before the first use of a shell.
 */
import { sep } from 'node:path';
import { type changePositionAfter, changesListedMax, type TreeChange } from '#api/tree/tree-history.ts';
import type { OtherWrite } from '#api/workload/workload.ts';
import type { Supervisor } from '#app/supervisor.ts';
import type { Stop } from '#base/scope.ts';
import { ServerDirectory } from '#control/drivers/zookeeper/server-directory.ts';
import { OtherWrites, type Write } from '#drills/actions/other-writes.ts';
import { writtenPaths } from '#features/practice/client-history/written-paths.ts';
import { readEnvironment } from '#features/practice/client-processes/process-environment.ts';

/** `application` is the drill's own. */
export type Owner = 'player' | 'application' | 'other';

/** The maximum number of recorded writes. Further writes are read only from the transaction log. */
const acknowledgedMax = 500_000;

export class DrillClients {
  readonly writes = new OtherWrites();
  readonly close: Stop;
  readonly #supervisor: Supervisor;
  readonly #applicationFolder: string;
  /** By session, for the sessions that are not Muster's own. Null while the process is unknown. */
  readonly #owners = new Map<string, Owner | null>();
  readonly #unidentified = new Set<string>();
  /** The sessions of the processes that have connected before the first use of a shell. */
  readonly #earlySessions = new Set<string>();
  readonly #earlyPids = new Set<number>();
  #isShellUsed = false;
  readonly #loads = new Set<string>();
  readonly #workload = new Set<string>();
  /** The acknowledged writes of external sessions, keyed by session and path. */
  readonly #acknowledged = new Map<string, OtherWrite>();
  #after = '0';
  #reading: Promise<unknown> = Promise.resolve();
  /** In wall time. */
  readonly #injection = { start: Number.POSITIVE_INFINITY, end: Number.POSITIVE_INFINITY };

  constructor(supervisor: Supervisor, applicationFolder: string) {
    this.#supervisor = supervisor;
    this.#applicationFolder = applicationFolder;
    this.close = supervisor.onTraffic(({ connections, writes }) => {
      for (const { session, role: reported } of connections) {
        // Only the connection that opens a session reports its role.
        const role = supervisor.accounts.clients.sessions.get(session)?.role ?? reported;
        if (role === 'load') this.#loads.add(session);
        if (role === 'workload') this.#workload.add(session);
        if (role !== 'application' || this.#owners.has(session)) continue;
        this.#owners.set(session, null);
        this.#unidentified.add(session);
        if (!this.#hasUsedShell()) this.#earlySessions.add(session);
      }
      if (this.#owners.size > 0) this.#noteWrites(writes);
      // The process of a new session is looked up just after the report, and may exit at any time.
      if (this.#unidentified.size > 0) setImmediate(() => this.#identify());
    });
  }

  /** The writes of Muster's own sessions between these two times are the fault, except for those of the workload. */
  markInjection(limit: 'start' | 'end'): void {
    this.#injection[limit] = Date.now();
  }

  /** Call when the player enters a command in the console's terminal. */
  markShellUse(): void {
    this.#isShellUsed = true;
  }

  /** Null for a session of Muster itself, and for one whose process is unknown. */
  ownerOf(session: string): Owner | null {
    return this.#owners.get(session) ?? null;
  }

  /** Whether an external session is not known to be the player's. */
  isOther(session: string | null): boolean {
    return session !== null && this.#owners.has(session) && this.ownerOf(session) !== 'player';
  }

  /** Afterwards, `writes` has every write that was acknowledged before the call. */
  catchUp(): Promise<unknown> {
    this.#identify();
    if (![...this.#owners.values()].every((owner) => owner === 'player'))
      this.#reading = this.#reading.then(() => this.#read());
    return this.#reading;
  }

  /** The znodes of a subtree that another client has written, other than for a repair. */
  async readOtherWrites(root: string): Promise<readonly OtherWrite[]> {
    await this.catchUp();
    for (const write of this.#acknowledged.values())
      if (this.isOther(write.session) && !this.#mayBePlayer(write.session))
        this.writes.addAcknowledged(write);
    return this.writes.within(root);
  }

  #hasUsedShell(): boolean {
    const supervisor = this.#supervisor;
    this.#isShellUsed ||= supervisor
      .view()
      .members.some(({ id }) => new ServerDirectory(supervisor.dataFolder, id).wasShellOpened());
    return this.#isShellUsed;
  }

  #mayBePlayer(session: string): boolean {
    return this.#owners.get(session) === null && !this.#earlySessions.has(session);
  }

  #noteWrites(writes: Uint8Array): void {
    for (const write of writtenPaths(writes, this.#owners))
      if (this.#acknowledged.size < acknowledgedMax)
        this.#acknowledged.set(`${write.session} ${write.path}`, write);
  }

  /** A history that cannot be read excuses no difference. */
  async #read(): Promise<void> {
    const { history } = this.#supervisor;
    const scope = { path: '/', isRecursive: true, count: changesListedMax };
    const changes: TreeChange[] = [];
    let upTo: string | undefined;
    for (let before: ReturnType<typeof changePositionAfter> | null | undefined; before !== null; ) {
      const page = await history.ask('history.changes', { ...scope, after: this.#after, before });
      if (!page.ok) return;
      changes.push(...page.value.changes);
      upTo ??= page.value.upTo;
      before = page.value.next;
    }
    this.#after = upTo ?? this.#after;
    for (const change of changes.toReversed()) this.writes.add({ ...change, by: this.#writerOf(change) });
  }

  #writerOf({ session, atMs }: TreeChange): Write['by'] {
    if (session === null) return 'other';
    if (this.isOther(session)) return this.#mayBePlayer(session) ? 'unknown' : 'other';
    const { start, end } = this.#injection;
    const isInjected =
      atMs >= start && atMs <= end && !this.#owners.has(session) && !this.#workload.has(session);
    return isInjected || this.#loads.has(session) ? 'fault' : 'player';
  }

  #identify(): void {
    const { sessions } = this.#supervisor.accounts.clients;
    const byPid = new Map<number, Owner | null>();
    for (const id of this.#unidentified) {
      const session = sessions.get(id);
      const pid = session?.client.current.process?.pid;
      if (pid !== undefined || session?.end !== null) this.#unidentified.delete(id);
      if (pid === undefined) continue;
      if (!byPid.has(pid)) byPid.set(pid, this.#ownerOfProcess(pid));
      this.#owners.set(id, byPid.get(pid) ?? null);
      if (this.#earlySessions.has(id)) this.#earlyPids.add(pid);
      else if (this.#earlyPids.has(pid)) this.#earlySessions.add(id);
    }
  }

  /** The application, the console's terminal and a server's scripts each pass a folder of the run to their children. */
  #ownerOfProcess(pid: number): Owner | null {
    const has = readEnvironment(pid);
    if (has === null) return null;
    const { dataFolder } = this.#supervisor;
    if (has('MUSTER_ROUND_DIR', this.#applicationFolder)) return 'application';
    const isInTerminal = has('MUSTER_DATA', dataFolder) && has('MUSTER_TERMINAL', '');
    return isInTerminal || has('ZOO_SERVER_DIR', dataFolder + sep) ? 'player' : 'other';
  }
}

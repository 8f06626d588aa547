/** Starts test ensembles in temporary folders and cleans them up. */
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { embeddedEngineName } from '#api/engine/engine-schemas.ts';
import type { EnsembleView, ProcessState } from '#api/ensemble/ensemble.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import { createSupervisor } from '#app/create-supervisor.ts';
import type { Supervisor } from '#app/supervisor.ts';
import type { Result } from '#base/result.ts';
import type { MemberTiming } from '#engine/member/protocol/member-messages.ts';
import { childProcessSpawn } from '../child-process-spawn.ts';
import { memberFolders } from '../data-folder.ts';
import type { StartError } from '../failures.ts';
import type { SpawnPort } from '../spawn-port.ts';
import type { SupervisorOptions } from '../supervisor-options.ts';

/** Generous, to avoid false failures on a busy machine. */
const waitMaxMs = 30_000;
const pollMs = 10;
const outputCharactersMax = 4_000;

/**
 * Long election timeouts for tests that assert an unchanged leader or term on a busy machine. They do not
 * delay the first election.
 */
export const slowElectionTiming: MemberTiming = {
  heartbeatMs: 50,
  electionMinMs: 5_000,
  electionMaxMs: 10_000,
};

/** `TEST_ENGINE=paxos` runs a test's ensembles on Paxos, unless the test selects an engine. */
const testEngine = process.env['TEST_ENGINE']
  ? { engine: embeddedEngineName.parse(process.env['TEST_ENGINE']) }
  : {};

export class TestEnsembles {
  readonly #memberModule: string;
  readonly #folders: string[] = [];
  readonly #supervisors: Supervisor[] = [];

  constructor(options: { readonly memberModule: string }) {
    this.#memberModule = options.memberModule;
  }

  folder(): string {
    const folder = mkdtempSync(join(tmpdir(), 'muster-supervisor-'));
    this.#folders.push(folder);
    return folder;
  }

  async start(options: Partial<SupervisorOptions> = {}): Promise<Result<Supervisor, StartError>> {
    const started = await createSupervisor({
      dataFolder: options.dataFolder ?? this.folder(),
      ...testEngine,
      name: null,
      members: null,
      clientPortBase: 0,
      timing: null,
      settings: {},
      spawn: childProcessSpawn,
      memberModule: this.#memberModule,
      drill: null,
      ...options,
    });
    if (started.ok) this.#supervisors.push(started.value);
    return started;
  }

  /** Throws unless the ensemble starts and becomes healthy. */
  async startHealthy(options: Partial<SupervisorOptions> = {}): Promise<Supervisor> {
    const started = await this.start(options);
    if (!started.ok) throw new Error(`${started.error.what} ${started.error.meaning}`);
    const view = await started.value.untilHealthy(waitMaxMs);
    if (view.health.level !== 'healthy')
      throw new Error(`not healthy: ${JSON.stringify(view)}\n${outputOfCrashedMembers(started.value)}`);
    return started.value;
  }

  async cleanUp(): Promise<void> {
    for (const supervisor of this.#supervisors.splice(0)) await supervisor.close();
    for (const folder of this.#folders.splice(0)) rmSync(folder, { recursive: true, force: true });
  }
}

/** The cleanup deletes these files, so an error must include them. */
export function outputOfCrashedMembers(supervisor: Supervisor): string {
  return supervisor
    .view()
    .members.filter(({ process }) => process.kind === 'crashed')
    .map(({ id }) => memberFolders(supervisor.dataFolder, id).outputFile)
    .filter((file) => existsSync(file))
    .map((file) => `${file}:\n${readFileSync(file, 'utf8').slice(-outputCharactersMax)}`)
    .join('\n');
}

/** Passes arguments to the processes of some members. */
export function spawnWith(argsOf: (member: number) => readonly string[]): SpawnPort {
  return {
    spawn: (request, listener) => {
      const member = Number(request.args[0]?.replace('--member=', ''));
      return childProcessSpawn.spawn({ ...request, args: [...request.args, ...argsOf(member)] }, listener);
    },
  };
}

/**
 * Polls until the callback returns a value, and throws on timeout. The last check follows the deadline, because
 * synchronous I/O can block the process for the whole wait.
 */
export async function eventually<Value>(
  description: string,
  check: () => Value | null | undefined | false,
): Promise<Value> {
  const deadlineMs = performance.now() + waitMaxMs;
  for (;;) {
    const value = check();
    if (value !== null && value !== undefined && value !== false) return value;
    if (performance.now() >= deadlineMs)
      throw new Error(`timed out after ${waitMaxMs} ms waiting for: ${description}`);
    await new Promise((resolve) => setTimeout(resolve, pollMs));
  }
}

/**
 * Waits until each member has sent a report at least `afterMs` from now by its own clock. Unlike a sleep, this shows
 * that the members ran during that time, however slow the machine is.
 */
export async function waitForReports(
  supervisor: Supervisor,
  members: readonly number[],
  afterMs: number,
): Promise<void> {
  const dueMs = Date.now() + afterMs;
  await eventually(`new reports from members ${members.join(', ')}`, () => {
    const reported = supervisor
      .view()
      .members.filter(({ report }) => report !== null && report.wallMs > dueMs);
    return members.every((member) => reported.some(({ id }) => id === member));
  });
}

export function processOf(view: EnsembleView, member: number): ProcessState {
  const found = view.members.find(({ id }) => id === member);
  if (found === undefined) throw new Error(`no member ${member}`);
  return found.process;
}

export function pidOf(view: EnsembleView, member: number): number {
  const state = processOf(view, member);
  if (!('pid' in state)) throw new Error(`member ${member} is ${state.kind}`);
  return state.pid;
}

export function exists(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

export function eventsOf(supervisor: Supervisor, kind: EnsembleEvent['kind']): readonly EnsembleEvent[] {
  return supervisor.events(0).filter((event) => event.kind === kind);
}

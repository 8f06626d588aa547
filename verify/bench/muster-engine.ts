/** The Muster benchmark engine: an in-process supervisor with members in child processes. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { createSupervisor } from '#app/create-supervisor.ts';
import type { Supervisor } from '#app/supervisor.ts';
import { unreachable } from '#base/assert.ts';
import type { Result } from '#base/result.ts';
import { childProcessSpawn } from '#control/supervisor/child-process-spawn.ts';
import type { SupervisorOptions } from '#control/supervisor/supervisor-options.ts';
import type { DisplayText } from '#i18n/message.ts';
import type { Engine, Ensemble, FaultKind, PreparedEnsemble } from './engine.ts';

const healthyTimeoutMs = 120_000;
const snapshotTimeoutMs = 300_000;
const pollMs = 50;
/** All clients connect from localhost, and opening thousands of sessions takes minutes. */
const settings = {
  clients: { connectionsPerAddressMax: 0, sessionTimeoutMaxMs: 600_000 },
};

type MemberOptions = Pick<SupervisorOptions, 'memberModule' | 'engine'>;

export function musterEngine(options: MemberOptions, name: Engine['name'] = 'muster'): Engine {
  return {
    name,
    prepare: async () => prepare(options),
  };
}

function prepare(options: MemberOptions): PreparedEnsemble {
  const folder = mkdtempSync(join(tmpdir(), 'muster-bench-'));
  let launched: Promise<Supervisor> | null = null;
  return {
    launch: async () => {
      launched = startSupervisor(folder, { ...options, settings });
      return ensembleOf(await launched);
    },
    close: async () => {
      // A failed launch leaves no processes running.
      const supervisor = await launched?.catch(() => null);
      await supervisor?.close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

export async function startSupervisor(
  dataFolder: string,
  options: Pick<SupervisorOptions, 'memberModule' | 'engine' | 'settings'>,
): Promise<Supervisor> {
  const started = await createSupervisor({
    dataFolder,
    name: null,
    members: 3,
    clientPortBase: 0,
    timing: null,
    spawn: childProcessSpawn,
    drill: null,
    ...options,
  });
  return unwrap(started);
}

export function ensembleOf(supervisor: Supervisor): Ensemble {
  const { members } = supervisor.view();
  const ids = members.map(({ id }) => id);
  return {
    members: ids,
    connectionString: (selected) =>
      members
        .filter(({ id }) => selected.includes(id))
        .map(({ clientPort }) => `127.0.0.1:${clientPort}`)
        .join(','),
    port: (member) => members.find(({ id }) => id === member)?.clientPort ?? 0,
    untilHealthy: async () => {
      const { health } = await supervisor.untilHealthy(healthyTimeoutMs);
      if (health.level !== 'healthy')
        throw new Error(
          `Muster did not become healthy within ${healthyTimeoutMs} ms: ${JSON.stringify(health)}`,
        );
    },
    leader: async () => {
      const { leader } = supervisor.view();
      if (leader === null) throw new Error('Muster has no leader');
      return leader;
    },
    pids: () =>
      supervisor.view().members.flatMap(({ process }) => (process.kind === 'up' ? [process.pid] : [])),
    pid: (member) => {
      const process = supervisor.view().members.find(({ id }) => id === member)?.process;
      return process?.kind === 'up' ? process.pid : 0;
    },
    snapshot: (member) => takeSnapshot(supervisor, member),
    inject: async (fault, member) => {
      unwrap(await inject(supervisor, fault, { member, ids }));
    },
    heal: async (fault, member) => {
      unwrap(await heal(supervisor, fault, member));
    },
  };
}

/** Polls the member's report, because a large snapshot can outlast the request timeout. */
async function takeSnapshot(supervisor: Supervisor, member: number): Promise<void> {
  const newest = (): number =>
    supervisor.view().members.find(({ id }) => id === member)?.report?.snapshots[0]?.index ?? 0;
  const before = newest();
  void supervisor.runAction({ kind: 'snapshot', member });
  const deadlineMs = performance.now() + snapshotTimeoutMs;
  while (newest() === before) {
    if (performance.now() > deadlineMs)
      throw new Error(`member ${member} took no snapshot within ${snapshotTimeoutMs} ms`);
    await sleep(pollMs);
  }
}

function inject(
  supervisor: Supervisor,
  fault: FaultKind,
  { member, ids }: { readonly member: number; readonly ids: readonly number[] },
): ReturnType<Supervisor['operate']> {
  switch (fault) {
    case 'kill':
    case 'pause':
      return supervisor.operate(member, fault);
    case 'partition':
      return supervisor.faults.partition([[member], ids.filter((id) => id !== member)]);
    default:
      return unreachable(fault);
  }
}

function heal(supervisor: Supervisor, fault: FaultKind, member: number): ReturnType<Supervisor['operate']> {
  switch (fault) {
    case 'kill':
      return supervisor.operate(member, 'start');
    case 'pause':
      return supervisor.operate(member, 'resume');
    case 'partition':
      return supervisor.faults.healAll();
    default:
      return unreachable(fault);
  }
}

function unwrap<Value>(
  result: Result<Value, { readonly what: DisplayText; readonly meaning: DisplayText }>,
): Value {
  if (!result.ok) throw new Error(`${result.error.what} ${result.error.meaning}`);
  return result.value;
}

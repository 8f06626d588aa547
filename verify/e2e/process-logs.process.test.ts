/** Checks that faults leave evidence in the process logs of a real ensemble, and no sign of their injection. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { faultRequest } from '#api/faults/faults.ts';
import type { Supervisor } from '#app/supervisor.ts';
import { repositoryRoot } from '#build/make.js';
import { TestEnsembles, waitForReports } from '#control/supervisor/testing/test-ensemble.ts';
import { readProcessLogs } from '#features/shared/process-logs/read-logs.ts';

const ensembles = new TestEnsembles({ memberModule: join(repositoryRoot, 'dist/node/member.js') });
let supervisor: Supervisor;

async function inject(fault: object, target: string, durationMs: number | null = null): Promise<string> {
  const injected = await supervisor.faults.inject(faultRequest.parse({ fault, target, durationMs }));
  if (!injected.ok) throw new Error(String(injected.error.what));
  return injected.value.id;
}

/** The previous fault may have started an election that the members have not reported yet. */
async function stableLeader(): Promise<number | null> {
  const isStable = async () => {
    const { leader } = await supervisor.untilHealthy(15_000);
    await waitForReports(supervisor, [1, 2, 3], 500);
    const { health, members } = supervisor.view();
    return health.level === 'healthy' && members.every(({ report }) => report?.leader === leader);
  };
  await expect.poll(isStable).toBe(true);
  return supervisor.view().leader;
}

async function expectLogged(pattern: RegExp, since: number): Promise<void> {
  const read = async () => {
    const page = await readProcessLogs(
      { dataFolder: supervisor.dataFolder, members: [] },
      { since, limit: 1_000 },
    );
    return page.ok ? page.value.entries.map(({ text }) => text).join('\n') : String(page.error.what);
  };
  await expect.poll(read, { interval: 200 }).toMatch(pattern);
}

beforeAll(async () => {
  supervisor = await ensembles.startHealthy({ dataFolder: join(ensembles.folder(), 'drill-D01') });
  await inject({ kind: 'load', clients: 3, perSecond: 60 }, 'all');
});
afterAll(() => ensembles.cleanUp());

it.each([
  [{ kind: 'slowDisk' }, [/Slow fsync.* \d+ ms/]],
  [{ kind: 'skewClock' }, [/clock jumped forward/, /from leader \d are \d+ ms ahead/]],
  [{ kind: 'writeErrors' }, [/Write failed on \S+: ENOSPC/]],
  [{ kind: 'partition' }, [/Stepped down as leader: lost quorum/, /Timed out waiting for member \d/]],
  [{ kind: 'disruptApply' }, [/Apply is \d+ entries behind/]],
  [{ kind: 'kill' }, [/terminated by SIGKILL/, /connection refused/]],
  [{ kind: 'flipBits' }, [/checksum/i]],
  [{ kind: 'deleteFiles' }, [/Cannot start: .*data directory/]],
])('logs the symptoms of %j', async (fault, patterns) => {
  await stableLeader();
  const since = Date.now();
  const id = await inject(fault, 'leader');
  try {
    for (const pattern of patterns) await expectLogged(pattern, since);
  } finally {
    await supervisor.faults.heal(id);
  }
});

it('logs that a follower lost acknowledged entries', async () => {
  // The follower loses only the writes of two seconds, so the clients must have resumed after the previous fault.
  const committed = () => Math.max(...supervisor.view().members.map(({ report }) => report?.commit ?? 0));
  await stableLeader();
  const before = committed();
  await expect.poll(committed).toBeGreaterThan(before + 30);
  const leader = await stableLeader();
  const since = Date.now();
  const id = await inject({ kind: 'ignoreFsync' }, leader === 1 ? '2' : '1');
  try {
    await expectLogged(/Log of member \d went backwards/, since);
  } finally {
    await supervisor.faults.heal(id);
  }
});

it('logs a pause after resuming', async () => {
  await stableLeader();
  const since = Date.now();
  await inject({ kind: 'pause' }, 'leader', 1_000);
  await expectLogged(/Detected a pause/, since);
});

it('mentions no fault or drill in any log file', () => {
  const text = readdirSync(supervisor.dataFolder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.log') && !/[\\/]data[\\/]/.test(name))
    .map((name) => readFileSync(join(supervisor.dataFolder, name), 'utf8'))
    .join('');
  expect(text).toContain('Recovered term');
  expect(text.match(/.*(\bfault|inject|drill|simulat|undefined).*/gi)).toBeNull();
});

/** Runs kazoo, the Python client, against Muster, including during leader failover. */
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Supervisor } from '#app/supervisor.ts';
import { repositoryRoot } from '#build/make.js';
import { createZkClient } from '#client/client.ts';
import { expectSuccess } from '#client/testing/outcomes.ts';
import { fourLetterWord } from '#client/testing/real-server.ts';
import { eventually, pidOf, processOf, TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';
import {
  clientPortOf,
  connectionStringFor,
  convergedDigests,
  followersOf,
  leaderOf,
} from '../testing/ensemble-queries.ts';
import { type ExternalProgram, runExternal, startExternal } from '../testing/external-program.ts';
import { findKazoo, kazooCommand } from '../testing/kazoo.ts';

const kazoo = findKazoo();
const title = kazoo.ok ? 'kazoo' : `kazoo: skipped, ${kazoo.error}`;
const ensembles = new TestEnsembles({ memberModule: join(repositoryRoot, 'dist/node/member.js') });

interface WriterReport {
  readonly written: number;
  /** Connection state changes. */
  readonly states: readonly string[];
  readonly failures: readonly string[];
  /** Longest gap between two responses since the previous report. */
  readonly pauseMs: number;
}

const noDisruption: Partial<WriterReport> = { states: [], failures: [] };

async function readReport(writer: ExternalProgram): Promise<WriterReport> {
  return JSON.parse((await writer.untilLine('report ')).slice('report '.length));
}

describe.skipIf(!kazoo.ok)(title, () => {
  let supervisor: Supervisor;

  beforeAll(async () => {
    supervisor = await ensembles.startHealthy();
  });

  afterAll(() => ensembles.cleanUp());

  async function run(name: string, members: readonly number[]): Promise<readonly string[]> {
    const servers = members.map((id) => connectionStringFor(supervisor.view(), [id]));
    const { code, lines, errors } = await runExternal(kazooCommand(name, ...servers));
    expect(code, errors).toBe(0);
    return lines;
  }

  it('runs the tutorial example, a transaction and ACL checks', async () => {
    expect(await run('example', [1])).toEqual([
      'created /example',
      'event CHANGED /example',
      'data hello zookeeper version 1',
      'refused BadVersion',
      'exists False',
      "transaction ['str', 'ZnodeStat', 'bool']",
      'synced /transaction',
      "children ['transaction']",
      'with stat 1',
      'refused NoAuth',
      'as alice secret',
      'closed',
    ]);
  });

  it('runs the lock, election and queue recipes', async () => {
    expect(await run('recipes', [1, 2])).toEqual([
      "lock contenders ['first', 'second']",
      "lock order ['first', 'second']",
      "election order ['first', 'second']",
      "queue order ['2', '1', '0']",
      "plain queue b'only' None",
      'closed',
    ]);
  });

  it('keeps the ephemeral znodes of a killed client until its session expires', async () => {
    const view = supervisor.view();
    const owner = startExternal(kazooCommand('ephemeral', connectionStringFor(view, [1])));
    const session = Number((await owner.untilLine('mine ')).slice('mine '.length));
    const client = createZkClient({ servers: connectionStringFor(view, [2]) });
    await expectSuccess(client.sync('/'));
    const stat = await expectSuccess(client.exists('/mine'));
    expect(stat?.ephemeralOwner).toBe(session);
    const deleted = new Promise<number>((resolve) => {
      void client.exists('/mine', () => resolve(performance.now()));
    });
    await expectSuccess(client.sync('/'));
    const killedMs = performance.now();
    owner.kill();
    const expiryDelayMs = (await deleted) - killedMs;
    // The 10 s timeout runs from the last ping and restarts when the leader changes.
    expect(expiryDelayMs).toBeGreaterThan(5_000);
    expect(expiryDelayMs).toBeLessThan(60_000);
    await client.close();
  });

  it('answers four-letter words on every member', async () => {
    for (const { id, clientPort } of supervisor.view().members) {
      expect(await fourLetterWord(clientPort, 'ruok')).toBe('imok');
      expect(await fourLetterWord(clientPort, 'srvr')).toMatch(/^Zookeeper version: .*\nMode: \w+\n/s);
      expect(await fourLetterWord(clientPort, 'stat')).toMatch(/^Zookeeper version: .*\n.*Clients:\n/s);
      // On a busy machine, an election may occur between the two queries.
      const reportsRole = async (): Promise<readonly boolean[]> => {
        const role = id === leaderOf(supervisor.view()) ? 'leader' : 'follower';
        const srvr = await fourLetterWord(clientPort, 'srvr');
        const mntr = await fourLetterWord(clientPort, 'mntr');
        return [srvr.includes(`\nMode: ${role}\n`), mntr.includes(`zk_server_state\t${role}\n`)];
      };
      await expect.poll(reportsRole).toEqual([true, true]);
      expect(await fourLetterWord(clientPort, 'conf')).toContain(`clientPort=${clientPort}\n`);
    }
  });

  it('keeps writing through a follower during 2 leader kills', () => expectWritesDuringFailovers(2));

  it('keeps writing through a follower during 10 leader kills', { tags: ['exhaustive'] }, () =>
    expectWritesDuringFailovers(10),
  );

  async function expectWritesDuringFailovers(leaderKills: number): Promise<void> {
    const pausesMs: number[] = [];
    for (let round = 1; round <= leaderKills; round += 1) pausesMs.push(await killLeaderUnderWriter(round));
    const sorted = [...pausesMs].sort((a, b) => a - b);
    const medianMs = sorted[Math.floor(sorted.length / 2)] ?? Number.NaN;
    console.log(`kazoo write pauses during failover: ${pausesMs.join(', ')} ms; median ${medianMs} ms`);
    expect(sorted.at(-1)).toBeLessThan(3_000);
  }

  async function killLeaderUnderWriter(round: number): Promise<number> {
    const view = await supervisor.untilHealthy(10_000);
    const leader = leaderOf(view);
    const survivor = followersOf(view)[round % 2] ?? 0;
    const folder = `/writer-${randomUUID()}`;
    const writer = startExternal(kazooCommand('writer', `127.0.0.1:${clientPortOf(view, survivor)}`, folder));
    await writer.untilLine('writing');
    await waitForWrites(writer);
    process.kill(pidOf(supervisor.view(), leader), 'SIGKILL');
    await eventually('the leader has crashed', () => processOf(supervisor.view(), leader).kind === 'crashed');
    const pauseMs = await waitForWrites(writer);
    expect(await supervisor.operate(leader, 'start')).toEqual({ ok: true, value: null });
    await supervisor.untilHealthy(10_000);
    await waitForWrites(writer);
    writer.writeLine('stop');
    expect(await readReport(writer)).toMatchObject(noDisruption);
    expect(await writer.untilLine('names as')).toBe('names as expected True');
    expect(await writer.untilLine('responses as')).toBe('responses as expected True');
    expect(await writer.untilLine('wrong data')).toBe('wrong data []');
    expect(await writer.finish()).toMatchObject({ code: 0 });
    expect(new Set(await convergedDigests(supervisor)).size).toBe(1);
    return pauseMs;
  }
});

/** Waits for a write after the one in flight. Returns the longest pause since the previous report. */
async function waitForWrites(writer: ExternalProgram): Promise<number> {
  const pausesMs: number[] = [];
  const count = async (): Promise<number> => {
    writer.writeLine('report');
    const report = await readReport(writer);
    expect(report).toMatchObject(noDisruption);
    pausesMs.push(report.pauseMs);
    return report.written;
  };
  const before = await count();
  await expect.poll(count).toBeGreaterThan(before + 1);
  return Math.max(...pausesMs);
}

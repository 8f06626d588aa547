/** Differential tests: third-party clients must get the same responses from Muster and Apache ZooKeeper. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Result } from '#base/result.ts';
import { compileCClient, findCClient } from '../testing/c-client.ts';
import {
  compareResponses,
  type KnownDifference,
  parseResponses,
  type Responses,
} from '../testing/compare.ts';
import {
  type ComparisonEnsemble,
  startApacheForComparison,
  startMusterForComparison,
} from '../testing/comparison-ensemble.ts';
import { cDifferences, javaDifferences, rawDifferences, shellDifferences } from '../testing/differences.ts';
import { runExternal } from '../testing/external-program.ts';
import { compileJava, findJava } from '../testing/java.ts';
import { sendMalformedRequests } from '../testing/malformed-requests.ts';
import { exerciseNodeClient } from '../testing/node-client.js';
import { sendRandomRequests } from '../testing/random-requests.ts';
import { findShell, runShellCommands } from '../testing/shell.ts';
import { shellCommands } from '../testing/shell-commands.ts';

const java = findJava();
const shell = findShell();
const cClient = findCClient();
/** Every step waits for all members, which takes ten times as long on a busy machine. */
const randomRequestsTimeoutMs = 600_000;
const skipSuffix = (found: Result<unknown, string>): string => (found.ok ? '' : `: skipped, ${found.error}`);

describe.skipIf(!java.ok)(`responses match ZooKeeper${skipSuffix(java)}`, () => {
  const folder = mkdtempSync(join(tmpdir(), 'muster-same-answers-'));
  let apache: ComparisonEnsemble;
  let muster: ComparisonEnsemble;

  beforeAll(async () => {
    // Start sequentially, because JVM startup uses most of the CPU.
    muster = await startMusterForComparison();
    apache = await startApacheForComparison();
  });

  afterAll(async () => {
    await Promise.all([apache?.close(), muster?.close()]);
    rmSync(folder, { recursive: true, force: true });
  });

  async function expectSame(
    collect: (ensemble: ComparisonEnsemble) => Promise<Responses>,
    { known, requestsMin }: { readonly known: readonly KnownDifference[]; readonly requestsMin: number },
  ): Promise<void> {
    const [expected, actual] = await Promise.all([collect(apache), collect(muster)]);
    expect(expected.size).toBeGreaterThanOrEqual(requestsMin);
    expect(compareResponses({ expected, actual }, known)).toEqual({ unexplained: [], stale: [] });
  }

  /** Runs a program that takes the server addresses and prints `label => response` lines. */
  const programCollector =
    (program: { readonly command: string; readonly args: readonly string[] }) =>
    async (ensemble: ComparisonEnsemble): Promise<Responses> => {
      const servers = ensemble.ports.map((port) => `127.0.0.1:${port}`);
      const ended = await runExternal({ ...program, args: [...program.args, ...servers] });
      expect(ended.code, ended.errors).toBe(0);
      return parseResponses(ended.lines);
    };

  it('for random requests to all members, including watch event order', {
    tags: ['exhaustive'],
    timeout: randomRequestsTimeoutMs,
  }, async () => {
    const collect = ({ ports }: ComparisonEnsemble) =>
      sendRandomRequests(ports, { steps: 2_500, seed: 'same answers' });
    await expectSame(collect, { known: [], requestsMin: 2_500 });
  });

  it('for every call of the Apache Java client', async () => {
    const program = await compileJava('api/ApiSuite', join(folder, 'api'));
    await expectSame(programCollector(program), { known: javaDifferences, requestsMin: 500 });
  });

  it('for the Apache lock, queue and election recipes', async () => {
    const program = await compileJava('Recipes', join(folder, 'recipes'));
    await expectSame(programCollector(program), { known: [], requestsMin: 7 });
  });

  it.skipIf(!cClient.ok)(`for the Apache C client${skipSuffix(cClient)}`, async () => {
    await expectSame(programCollector(await compileCClient('c_client', folder)), {
      known: cDifferences,
      requestsMin: 75,
    });
  });

  it('for node-zookeeper-client', async () => {
    const collect = async ({ ports }: ComparisonEnsemble) =>
      parseResponses(await exerciseNodeClient(`127.0.0.1:${ports[0]}`));
    await expectSame(collect, { known: [], requestsMin: 24 });
  });

  it.skipIf(!shell.ok)(`for every zkCli.sh command${skipSuffix(shell)}`, async () => {
    const collect = (ensemble: ComparisonEnsemble) =>
      runShellCommands(`127.0.0.1:${ensemble.ports[0]}`, shellCommands);
    await expectSame(collect, { known: shellDifferences, requestsMin: shellCommands.length });
  });

  it('for malformed requests', async () => {
    const collect = ({ ports }: ComparisonEnsemble) => sendMalformedRequests(ports[0] ?? 0);
    await expectSame(collect, { known: rawDifferences, requestsMin: 1_000 });
  });
});

/** Differential tests: third-party clients must get the same responses from Muster and Apache ZooKeeper. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Result } from '../../base/result.ts';
import { compileCClient, findCClient } from '../testing/c-client.ts';
import { type Answers, answersOf, compareAnswers, type KnownDifference } from '../testing/compare.ts';
import { cDifferences, javaDifferences, rawDifferences, shellDifferences } from '../testing/differences.ts';
import { runForeign } from '../testing/foreign-program.ts';
import { compileJava, findJava } from '../testing/java.ts';
import { type JudgedEnsemble, startJudgedApache, startJudgedMuster } from '../testing/judged-ensemble.ts';
import { walkNodeClient } from '../testing/node-client.js';
import { walkAtRandom } from '../testing/random-walk.ts';
import { askRaw } from '../testing/raw-questions.ts';
import { askShell, findShell } from '../testing/shell.ts';
import { shellCommands } from '../testing/shell-commands.ts';

const java = findJava();
const shell = findShell();
const cClient = findCClient();
/** Every step waits for all members, which takes ten times as long on a busy machine. */
const walkTimeoutMs = 600_000;
const because = (found: Result<unknown, string>): string => (found.ok ? '' : `: skipped, ${found.error}`);

describe.skipIf(!java.ok)(`responses match ZooKeeper${because(java)}`, () => {
  const folder = mkdtempSync(join(tmpdir(), 'muster-same-answers-'));
  let apache: JudgedEnsemble;
  let muster: JudgedEnsemble;

  beforeAll(async () => {
    // Start sequentially, because JVM startup uses most of the CPU.
    muster = await startJudgedMuster();
    apache = await startJudgedApache();
  });

  afterAll(async () => {
    await Promise.all([apache?.close(), muster?.close()]);
    rmSync(folder, { recursive: true, force: true });
  });

  async function expectSame(
    ask: (ensemble: JudgedEnsemble) => Promise<Answers>,
    { known, questionsMin }: { readonly known: readonly KnownDifference[]; readonly questionsMin: number },
  ): Promise<void> {
    const [theirs, ours] = await Promise.all([ask(apache), ask(muster)]);
    expect(theirs.size).toBeGreaterThanOrEqual(questionsMin);
    expect(compareAnswers({ theirs, ours }, known)).toEqual({ unexplained: [], stale: [] });
  }

  /** Runs a program that takes the server addresses and prints `label => response` lines. */
  const running =
    (program: { readonly command: string; readonly args: readonly string[] }) =>
    async (ensemble: JudgedEnsemble): Promise<Answers> => {
      const servers = ensemble.ports.map((port) => `127.0.0.1:${port}`);
      const ended = await runForeign({ ...program, args: [...program.args, ...servers] });
      expect(ended.code, ended.errors).toBe(0);
      return answersOf(ended.lines);
    };

  it('for random requests to all members, including watch event order', {
    timeout: walkTimeoutMs,
  }, async () => {
    const ask = ({ ports }: JudgedEnsemble) => walkAtRandom(ports, { steps: 2_500, seed: 'same answers' });
    await expectSame(ask, { known: [], questionsMin: 2_500 });
  });

  it("for every call of the Apache Java client", async () => {
    const program = await compileJava('api/Walk', join(folder, 'api'));
    await expectSame(running(program), { known: javaDifferences, questionsMin: 500 });
  });

  it("for the Apache lock, queue and election recipes", async () => {
    const program = await compileJava('Recipes', join(folder, 'recipes'));
    await expectSame(running(program), { known: [], questionsMin: 7 });
  });

  it.skipIf(!cClient.ok)(`for the Apache C client${because(cClient)}`, async () => {
    await expectSame(running(await compileCClient(folder)), { known: cDifferences, questionsMin: 75 });
  });

  it('for node-zookeeper-client', async () => {
    const ask = async ({ ports }: JudgedEnsemble) => answersOf(await walkNodeClient(`127.0.0.1:${ports[0]}`));
    await expectSame(ask, { known: [], questionsMin: 24 });
  });

  it.skipIf(!shell.ok)(`for every zkCli.sh command${because(shell)}`, async () => {
    const ask = (ensemble: JudgedEnsemble) => askShell(`127.0.0.1:${ensemble.ports[0]}`, shellCommands);
    await expectSame(ask, { known: shellDifferences, questionsMin: shellCommands.length });
  });

  it('for malformed requests', async () => {
    const ask = ({ ports }: JudgedEnsemble) => askRaw(ports[0] ?? 0);
    await expectSame(ask, { known: rawDifferences, questionsMin: 1_000 });
  });
});

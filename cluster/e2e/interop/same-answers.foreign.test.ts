/** Clients written by others walk through all they can do, at Apache ZooKeeper and here: the answers are the same. */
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
/** Each of its many steps waits for every member: it takes ten times as long on a busy machine. */
const walkTimeoutMs = 600_000;
const because = (found: Result<unknown, string>): string => (found.ok ? '' : `: skipped, ${found.error}`);

describe.skipIf(!java.ok)(`the same answers as ZooKeeper's${because(java)}`, () => {
  const folder = mkdtempSync(join(tmpdir(), 'muster-same-answers-'));
  let apache: JudgedEnsemble;
  let muster: JudgedEnsemble;

  beforeAll(async () => {
    // One after the other: a Java machine that starts leaves little for anybody else.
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

  /** Runs a program that is given the address of each server and prints `question => answer`. */
  const running =
    (program: { readonly command: string; readonly args: readonly string[] }) =>
    async (ensemble: JudgedEnsemble): Promise<Answers> => {
      const servers = ensemble.ports.map((port) => `127.0.0.1:${port}`);
      const ended = await runForeign({ ...program, args: [...program.args, ...servers] });
      expect(ended.code, ended.errors).toBe(0);
      return answersOf(ended.lines);
    };

  it('to random requests at every member, with the same watch events in the same order', {
    timeout: walkTimeoutMs,
  }, async () => {
    const ask = ({ ports }: JudgedEnsemble) => walkAtRandom(ports, { steps: 2_500, seed: 'same answers' });
    await expectSame(ask, { known: [], questionsMin: 2_500 });
  });

  it("to every call of Apache's Java client", async () => {
    const program = await compileJava('api/Walk', join(folder, 'api'));
    await expectSame(running(program), { known: javaDifferences, questionsMin: 500 });
  });

  it("to ZooKeeper's own recipes: lock, queue, election", async () => {
    const program = await compileJava('Recipes', join(folder, 'recipes'));
    await expectSame(running(program), { known: [], questionsMin: 7 });
  });

  it.skipIf(!cClient.ok)(`to Apache's C client${because(cClient)}`, async () => {
    await expectSame(running(await compileCClient(folder)), { known: cDifferences, questionsMin: 75 });
  });

  it('to node-zookeeper-client', async () => {
    const ask = async ({ ports }: JudgedEnsemble) => answersOf(await walkNodeClient(`127.0.0.1:${ports[0]}`));
    await expectSame(ask, { known: [], questionsMin: 24 });
  });

  it.skipIf(!shell.ok)(`to every command of ZooKeeper's shell${because(shell)}`, async () => {
    const ask = (ensemble: JudgedEnsemble) => askShell(`127.0.0.1:${ensemble.ports[0]}`, shellCommands);
    await expectSame(ask, { known: shellDifferences, questionsMin: shellCommands.length });
  });

  it('to requests that no client sends', async () => {
    const ask = ({ ports }: JudgedEnsemble) => askRaw(ports[0] ?? 0);
    await expectSame(ask, { known: rawDifferences, questionsMin: 1_000 });
  });
});

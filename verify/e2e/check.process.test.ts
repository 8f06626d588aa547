import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { repositoryRoot } from '#build/make.js';
import {
  mulberry32,
  simulateHistory,
} from '#features/shared/checkers/linearizability/testing/simulated-history.ts';
import { MusterHome } from './testing/muster-process.ts';

let home: MusterHome;
beforeEach(() => {
  home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
});
afterEach(() => home.cleanUp());

function writeHistory(name: string, text: string): string {
  const file = join(home.folder, name);
  writeFileSync(file, text);
  return file;
}

async function check(...args: readonly string[]) {
  const { code, stdout, stderr } = await home.run(['check', ...args]);
  return { code, stdout: String(stdout), stderr };
}

const historyPrefix = `{"process":0,"type":"invoke","f":"write","value":1}
{"process":0,"type":"ok","f":"write","value":1}
{"process":1,"type":"invoke","f":"read","value":null}
`;
const fresh = `${historyPrefix}{"process":1,"type":"ok","f":"read","value":1}\n`;
const stale = `${historyPrefix}{"process":1,"type":"ok","f":"read","value":null}\n`;

describe('muster check', () => {
  it('prints OK and exits 0 for a linearizable history', async () => {
    const { code, stdout } = await check(writeHistory('h.jsonl', fresh), '--model', 'register');
    expect([code, stdout.split('\n')[0]]).toEqual([0, 'OK: 2 operations on 1 object are linearizable.']);
  });

  it('prints ILLEGAL, exits 1 and writes a self-contained HTML diagram', async () => {
    const html = join(home.folder, 'failure.html');
    const { code, stdout } = await check(
      writeHistory('h.jsonl', stale),
      '--model',
      'register',
      '--html',
      html,
    );
    expect([code, stdout.split('\n')[0]]).toEqual([
      1,
      expect.stringMatching(/^ILLEGAL: no order explains read nothing by process 1 \(.*h\.jsonl:3\): /),
    ]);
    expect(readFileSync(html, 'utf8')).toMatch(/^<!doctype html>[\s\S]*<svg[\s\S]*<\/html>\n$/);
    expect(readFileSync(html, 'utf8')).not.toMatch(/https?:|<script|src=/);
  });

  it('writes no diagram for a linearizable history', async () => {
    const html = join(home.folder, 'failure.html');
    await check(writeHistory('h.jsonl', fresh), '--model', 'register', '--html', html);
    expect(existsSync(html)).toBe(false);
  });

  it('prints UNKNOWN and exits 2 when the time budget is exceeded', async () => {
    const events = simulateHistory({
      model: 'register',
      processes: 30,
      operations: 5_000,
      values: 5,
      keys: 1,
      unknown: 0.05,
      random: mulberry32(1),
    });
    const file = writeHistory('h.json', JSON.stringify(events));
    const { code, stdout } = await check(file, '--model', 'register', '--budget', '0.001');
    expect([code, stdout]).toEqual([
      2,
      expect.stringMatching(/^UNKNOWN: .* too long for 0\.001 s\. Raise --budget/),
    ]);
  });

  it('supports --json', async () => {
    const { stdout } = await check(writeHistory('h.jsonl', stale), '--model', 'register', '--json');
    expect(JSON.parse(stdout)).toMatchObject({
      ok: false,
      verdict: 'ILLEGAL',
      model: 'register',
      operations: 2,
      keys: 1,
      illegalKeys: [null],
      failure: {
        window: [
          { process: '0', text: 'write 1', isCulprit: false },
          { process: '1', text: 'read nothing', isCulprit: true },
        ],
        statesAtFailure: ['1'],
      },
      html: null,
    });
  });

  it('reads EDN files and standard input', async () => {
    const edn =
      '[{:process 0, :type :invoke, :f :read, :value nil} {:process 0, :type :ok, :f :read, :value nil}]';
    expect((await check(writeHistory('h.edn', edn), '--model', 'register')).code).toBe(0);
    expect((await home.run(['check', '-', '--model', 'register'], Buffer.from(stale))).code).toBe(1);
  });

  it.each([
    [['nowhere', '--model', 'kv'], /nowhere cannot be read/],
    [['h', '--model', 'queue'], /Allowed choices are register, kv, znode/],
    [['h'], /--model/],
    [['h', '--model', 'kv', '--budget', 'soon'], /Expected a duration/],
  ])('exits 3 for invalid arguments (%s)', async (args, message) => {
    const { code, stderr } = await check(...args);
    expect([code, stderr]).toEqual([3, expect.stringMatching(message)]);
  });

  it('exits 3 and reports the line number for a malformed history', async () => {
    const file = writeHistory('h.jsonl', `${fresh}{"process":1,"type":"ok","f":"read","value":1}\n`);
    const { code, stdout, stderr } = await check(file, '--model', 'register', '--json');
    expect([code, JSON.parse(stdout)]).toMatchObject([3, { ok: false, error: { code: 'malformedHistory' } }]);
    expect(stderr).toContain(`${file}:5: ok of read 1 by process 1, which has no operation open`);
  });
});

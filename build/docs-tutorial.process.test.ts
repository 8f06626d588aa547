/**
 * Runs docs/guide/tutorial.md. Lines in `sh` blocks are shell commands. In `console` blocks, lines that start with `>`
 * are typed at the drill prompt, and the others are output to wait for.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { assert, expect, it, onTestFinished } from 'vitest';
import { escapePattern } from '#base/escape-pattern.ts';
import { repositoryRoot } from './make.js';

const outputTimeoutMs = 180_000;
/** The page shows member 2 failing; the actual member depends on the first election. */
const exampleMember = /(?<!decide )\b2\b/;

function readSteps() {
  const page = readFileSync(join(repositoryRoot, 'docs/guide/tutorial.md'), 'utf8');
  return [...page.matchAll(/```(\w*)\n(.*?)\n```/gs)].flatMap(([, language, body = '']) =>
    body.split('\n').map((line) => ({ isShell: language === 'sh', line })),
  );
}

/** Numbers and spacing may differ from the page, and `…` matches any text. */
function outputPattern(line: string): RegExp {
  const escaped = escapePattern(line.trim());
  return new RegExp(escaped.replace(/\b\d+/g, '\\d+').replace(/ +/g, '\\s+').replaceAll('…', '.*'));
}

function startCommand(line: string, home: string) {
  const [program, ...args] = line.split(' ');
  expect(program).toBe('muster');
  const child = spawn(process.execPath, [join(repositoryRoot, 'dist/node/muster.js'), ...args], {
    cwd: home,
    env: { ...process.env, HOME: home, MUSTER_HOME: home, MUSTER_DATA: undefined },
  });
  const closed = once(child, 'close');
  onTestFinished(async () => {
    child.kill();
    await closed;
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text) => {
      output += text;
    });
  return {
    output: () => output,
    type: (input: string) => child.stdin.write(`${input}\n`),
    expectSuccess: async () => {
      child.stdin.end();
      await closed;
      expect(child.exitCode, `${line}\n${output}`).toBe(0);
    },
  };
}

it('passes the first drill by following the tutorial', { timeout: 600_000 }, async () => {
  const home = mkdtempSync(join(tmpdir(), 'muster-tutorial-'));
  // These hooks run in reverse order, so the processes exit before their files are removed.
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));

  let command: ReturnType<typeof startCommand> | undefined;
  for (const { isShell, line } of readSteps()) {
    if (isShell) {
      await command?.expectSuccess();
      command = startCommand(line, home);
      // Enter confirms the briefing.
      if (line.startsWith('muster drill run')) command.type('');
      continue;
    }
    assert(command, `No command precedes "${line}".`);
    if (line.startsWith('> ')) {
      const crashedMember = /member (\d+) crashed/.exec(command.output())?.[1];
      assert(crashedMember, `No member crashed before "${line}".`);
      command.type(line.slice(2).replace(exampleMember, crashedMember));
    } else await expect.poll(command.output, { timeout: outputTimeoutMs }).toMatch(outputPattern(line));
  }
  await command?.expectSuccess();

  const report = startCommand('muster drill report --format json', home);
  await report.expectSuccess();
  expect(JSON.parse(report.output())).toMatchObject({
    drill: { id: 'D01' },
    operator: 'person',
    result: 'passed',
  });
});

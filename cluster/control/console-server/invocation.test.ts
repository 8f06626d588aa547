import { chmodSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { withCommand } from '#base/command-text.ts';
import { musterCommand, quoteArgument, typedCommand } from './invocation.ts';

const project = mkdtempSync(join(tmpdir(), 'muster invocation-'));
const script = join(project, 'node_modules/muster/dist/node/muster.js');
mkdirSync(dirname(script), { recursive: true });
writeFileSync(script, '');
afterAll(() => rmSync(project, { recursive: true }));

function linkIn(name: string): string {
  const folder = join(project, name);
  mkdirSync(folder, { recursive: true });
  rmSync(join(folder, 'muster'), { force: true });
  symlinkSync(script, join(folder, 'muster'));
  return folder;
}

it.each(['bin', 'node_modules/.bin'])(
  'uses the bare name only when %s on PATH leads to this installation',
  { tags: ['posix'] },
  (name) => {
    const env = { PATH: linkIn(name) };
    expect(musterCommand({ env, script })).toBe('muster');
    expect(musterCommand({ env, script: '/other/muster.js' })).toBe('node /other/muster.js');
  },
);

it.each(['.', 'node_modules/.bin'])('uses the bare name when npm wrote muster.cmd to %s on PATH', (name) => {
  const folder = join(project, name);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'muster.cmd'), '');
  expect(musterCommand({ env: { PATH: folder }, script })).toBe('muster');
});

it('names the script of a local installation that only npm has put on PATH', () => {
  const env = { PATH: join(project, 'node_modules/.bin'), npm_config_local_prefix: project };
  expect(musterCommand({ env, script })).toBe(`node ${quoteArgument(script)}`);
});

it('uses the wrapper or the link that the user ran, with an absolute path', { tags: ['posix'] }, () => {
  const folder = join(project, 'wrapper');
  mkdirSync(folder);
  writeFileSync(join(folder, 'muster'), `#!/bin/sh\nexec node '${script}' "$@"\n`);
  chmodSync(join(folder, 'muster'), 0o755);
  expect(musterCommand({ env: { PATH: folder }, script })).toBe('muster');
  const link = join(linkIn('links'), 'muster');
  expect(typedCommand({ env: { _: relative('.', link) }, script })).toBe(quoteArgument(link));
  expect(typedCommand({ env: {}, script })).toBe(`node ${quoteArgument(script)}`);
});

it('quotes paths for the shell', () => {
  expect(quoteArgument("/a b/it's", 'linux')).toBe(String.raw`'/a b/it'\''s'`);
  expect(quoteArgument('C:\\Program Files\\m', 'win32')).toBe('"C:\\Program Files\\m"');
});

it('adapts the commands of a template and leaves names and paths alone', () => {
  expect(withCommand('Run `muster up`, or: muster --help\n  muster status', '$&')).toBe(
    'Run `$& up`, or: $& --help\n  $& status',
  );
  const other = 'muster: /var/muster is full. Every command of muster works.';
  expect(withCommand(other, 'x')).toBe(other);
});

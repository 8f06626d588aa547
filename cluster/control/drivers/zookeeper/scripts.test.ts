import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { serverClass, writeScripts } from './scripts.ts';
import { ServerDirectory, writeServerFile } from './server-directory.ts';

/** Depends on `zkEnv.sh` in the same ways as the script in Apache's releases. */
const standIn = `#!/bin/sh
. "$(dirname "$0")/zkEnv.sh"
if $cygwin; then exit 1; fi
"$JAVA" "$@"
`;

let directory: ServerDirectory;
beforeEach(() => {
  const folder = mkdtempSync(join(tmpdir(), 'muster scripts '));
  const java = join(folder, 'java');
  directory = new ServerDirectory(folder, 1);
  writeServerFile(join(folder, 'zkServer.sh'), standIn, 0o700);
  writeServerFile(java, '#!/bin/sh\necho "$CLASSPATH" "$@"\n', 0o700);
  const release = { version: '3.9.6', classPath: ['a.jar'], hasAdminServer: false, scripts: folder };
  for (const server of [directory, new ServerDirectory(folder, 2)])
    writeScripts(
      server,
      { ...release, java, javaVersion: 17, logging: 'logback' },
      { clientPort: 2181, proxyPort: 3181 },
    );
  return () => rmSync(folder, { recursive: true });
});

const run = (script: string, ...args: string[]) =>
  execFileSync(join(directory.path, 'bin', script), args, { encoding: 'utf8', stdio: 'pipe' });

it('defines the variables that Apache’s zkServer.sh needs', { tags: ['posix'] }, () => {
  expect(run('zkServer.sh', 'Main')).toMatch(/:a\.jar Main\n$/);
});

it('records that the shell has been opened', { tags: ['posix'] }, () => {
  run('zkServer.sh', 'Main');
  expect(directory.wasShellOpened()).toBe(false);
  run('shell', 'true');
  expect(directory.wasShellOpened()).toBe(true);
});

it('refuses to start a server with another configuration file', { tags: ['posix'] }, () => {
  expect(() => run('zkServer.sh', serverClass, 'other.cfg')).toThrow('only with');
});

it('connects zkCli.sh to the port on which the running server listens', { tags: ['posix'] }, () => {
  writeServerFile(directory.configurationFile, 'clientPort: 2182\n');
  directory.recordStart(process.pid);
  writeServerFile(directory.configurationFile, 'clientPort=2183\n');
  expect(run('zkCli.sh')).toContain('-server 127.0.0.1:2182');
});

it.each([
  ['cd ../2 && zkServer.sh stop', 'you are in the folder of server 2'],
  ['cd ../2/bin && zkCli.sh', 'you are in the folder of server 2'],
  ['ln -s ../2 link && cd link && zkServer.sh stop', 'you are in the folder of server 2'],
  ['zkServer.sh stop ../2/conf/zoo.cfg', 'it controls server 1'],
  ['zkServer.sh --config ../2/conf stop', 'it controls server 1'],
])('refuses `%s` in the shell of server 1', { tags: ['posix'] }, (command, reason) => {
  expect(() => run('shell', 'sh', '-c', command)).toThrow(reason);
});

it.each([
  ['cd / && zkServer.sh stop', 1],
  ['cd ../2 && bin/zkServer.sh stop', 2],
  ['../2/bin/shell zkServer.sh stop', 2],
])('runs `%s` on server %i', { tags: ['posix'] }, (command, id) => {
  expect(run('shell', 'sh', '-c', command)).toContain(`members/${id}/bin:`);
});

it('keeps the prompt, the folder and the tools of its server after the user’s .bashrc', {
  tags: ['posix'],
}, () => {
  const HOME = join(directory.path, '../..');
  writeServerFile(join(HOME, '.bashrc'), 'PS1=mine; PATH="$HOME:$PATH"; cd /');
  // Without a terminal, Bash is interactive only with -i.
  writeServerFile(join(HOME, 'shells/bash'), '#!/bin/sh\nexec bash "$@" -i', 0o700);
  const env = { ...process.env, HOME, SHELL: join(HOME, 'shells/bash') };
  const options = { env, input: 'command -v zkServer.sh\n', encoding: 'utf8', detached: true } as const;
  const { stdout, stderr } = spawnSync(join(directory.path, 'bin/shell'), options);
  expect(stdout).toContain('members/1/bin/zkServer.sh');
  expect(stderr).toMatch(/server-1:~[$#] /);
});

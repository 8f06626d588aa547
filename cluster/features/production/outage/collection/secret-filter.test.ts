/** Runs the log filter of `muster collect` with each shell and set of tools that this computer has. */
// @module-tag sampled
import { execFileSync, spawnSync } from 'node:child_process';
import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { secretRemover } from '#base/secrets.ts';
import { sampleSize } from '#build/sample-size.ts';
import { archiveTexts } from '../diagnosis/testing/archive-texts.ts';
import { diagnoseFiles, expectations, outageFiles, writeEvidence } from '../diagnosis/testing/outages.ts';
import { harmlessSamples, secretSamples } from '../diagnosis/testing/secret-samples.ts';
import { collectScript } from './script.ts';
import { secretFilterProgram, secretLinePatterns } from './secret-patterns.ts';

const pathOf = (program: string) =>
  spawnSync('sh', ['-c', `command -v ${program}`], { encoding: 'utf8' }).stdout?.trim();
const busybox = pathOf('busybox');
const header = '2026-01-02 03:04:05,006 [myid:1] - INFO  [main:QuorumPeerConfig@1] - ';

interface Host {
  readonly hasBusyBox?: boolean;
  readonly config?: string;
  /** Shell commands that run before the logs are added. */
  readonly setup?: string;
}

async function filter(logs: readonly string[], { hasBusyBox, config = '', setup = '' }: Host = {}) {
  const root = writeEvidence({
    'zoo.cfg': config,
    ...Object.fromEntries(logs.map((text, at) => [`${at}.log`, text])),
  });
  const tools = hasBusyBox
    ? ['sh', 'sed', 'grep', 'tr', 'head', 'tail', 'wc', 'sort', 'cat', 'ls', 'od']
    : [];
  for (const tool of tools) symlinkSync(busybox, join(root, tool));
  const call = `export LC_ALL=C; modified=00000000000 log_count=0; ${setup}
    prepare_secret_filter; for file in "$1"/*.log; do add_log "$file"; done </dev/null; zeros 1024; [ -z "$problems" ]`;
  const input = collectScript({ name: 'zk', config: join(root, 'zoo.cfg') }).replace(
    /^main "\$@".*/m,
    () => call,
  );
  const env = { PATH: hasBusyBox ? root : process.env['PATH'] };
  writeFileSync(join(root, 'zk.tar'), execFileSync('sh', ['-s', root], { input, env, maxBuffer: 2 ** 28 }));
  const texts = await archiveTexts(join(root, 'zk.tar'));
  return logs.map((_, at) => texts.get(`zk/logs/${at}.log`) ?? '');
}

const lines = (...texts: readonly string[]) => `${texts.join('\n')}\n`;

/** Every combination of a name, a syntax and a value. Each value has `hunter`. */
function generatedLines(): readonly string[] {
  const names = [
    'ssl.keyStore.password',
    'DB_PASS',
    'api-key',
    'clientSecret',
    'x.PWD',
    'AUTH_TOKEN_2',
    'ldap_pw',
  ];
  const syntaxes = [
    '-DN=V -Xmx1g',
    'N = V',
    'N: V',
    'N="V" a=b',
    "N='V';",
    '{"N": "V"}',
    '<N>V</N>',
    '--N V',
    'N set to V (Log)',
    String.raw`{"log":"N=\"V\""}`,
  ];
  const values = ['hunter', 'hunter%&\\1', 'é/hunter+$(x)', '*hunter[0]'];
  return names.flatMap((name) =>
    syntaxes.flatMap((syntax) =>
      values.flatMap((value) =>
        ['', header].map((start) => start + syntax.replace(/N|V/g, (it) => (it === 'N' ? name : value))),
      ),
    ),
  );
}

describe.each([{ hasBusyBox: false }, ...(busybox ? [{ hasBusyBox: true }] : [])])('with %o', (host) => {
  it('changes each line as the diagnosis does', { tags: ['posix'] }, async () => {
    const samples = secretSamples
      .filter((text) => !text.includes('\n'))
      .map((text) => text.replace(/[«»]/g, ''));
    const given = [...samples, ...harmlessSamples, ...generatedLines()];
    // Another test covers the secrets that are repeated without their name.
    const [log = ''] = await filter([lines(...given)], { ...host, setup: 'learn_secrets() { :; }' });
    expect(log).not.toContain('hunter');
    expect(log.split('\n').slice(0, -1)).toEqual(given.map((line) => secretRemover([]).fromText(line)));
  });

  it.each(['', '\r'])(
    'removes a secret that continues after %j and a line feed',
    {
      tags: ['posix'],
    },
    async (ending) => {
      const key = [
        '-----BEGIN PRIVATE KEY-----',
        'hunter00'.repeat(8),
        'hunter==',
        '-----END PRIVATE KEY-----',
      ];
      const continued = [
        ['- name: ZOO_CLIENT_PASSWORD', '  value: hunter'],
        ['<name>ssl.keystore.password</name>', '<value>', '  hunter', '</value>'],
        ['user_admin=', '  "hunter";'],
        ['password:', '  hunter', '  hunter'],
        ['  password', '    = "hunter";'],
        ['a.password=hunter\\', '  hunter'],
        key,
        key.map((line) => header + line),
        [`${header}name: DB_PASSWORD`, `${header}value: hunter`],
        ['password=', `${header}Starting server`],
      ].flatMap((group) => [...group, `${header}Unchanged`]);
      const [log = ''] = await filter([lines(...continued.map((line) => line + ending))], host);
      expect(log).not.toContain('hunter');
      const changed = log
        .split('\n')
        .flatMap((line, at) => (line === (continued[at] ?? '') ? [] : continued[at]));
      expect(changed).toEqual(continued.filter((line) => line.includes('hunter')));
    },
  );

  it('removes a secret without its name, unless a host has the same name', { tags: ['posix'] }, async () => {
    const config = lines(
      'ssl.keyStore.password=hunter/1.[*',
      'a.password=zookeeper1',
      'server.1=zookeeper1:2888:3888',
    );
    const logs = [
      lines('Invalid "hunter/1.[*" at zookeeper1', 'bad hunter222', 'token="hunter222"'),
      lines('hunter222'),
    ];
    expect(await filter(logs, { ...host, config })).toEqual([
      lines('Invalid "[removed]" at zookeeper1', 'bad [removed]', 'token="[removed]"'),
      lines('[removed]'),
    ]);
  });

  it('filters a log that is cut, has zeros, or has more secrets than it selects', {
    tags: ['posix'],
  }, async () => {
    const logs = [
      lines(`password=${'hunter'.repeat(20)}`, 'end'),
      '\0\0token=hunter\0\nend',
      'pw\n_pw=hunter\n'.repeat(4),
      '',
    ];
    const [cut, zeros, many, empty] = await filter(logs, {
      ...host,
      setup: 'log_bytes_max=60 selected_lines_max=2',
    });
    expect([cut, zeros?.trimEnd(), many, empty]).toEqual([
      '\nend\n',
      'token=[removed]\nend',
      'pw\n_pw=[removed]\n'.repeat(4),
      '',
    ]);
  });
});

it("has no command that exceeds POSIX's minimum for the length of a line, as the sed of macOS may require", () => {
  const commands = [
    ...secretFilterProgram().split('\n'),
    ...secretLinePatterns().map((pattern) => `\\%${pattern}%bline`),
  ];
  expect(commands.filter(({ length }) => length >= 2_048)).toEqual([]);
});

it('does not select the line that a server logs for each SASL login', { tags: ['posix'] }, () => {
  const input = lines('authenticationID=bob;  authorizationID=bob.', 'Authorization: abc');
  const selected = execFileSync('grep', ['-E', '-e', secretLinePatterns().join('|')], {
    input,
    encoding: 'utf8',
  });
  expect(selected).toBe(lines('Authorization: abc'));
});

it('adds no log if the filter fails', { tags: ['posix'] }, async () => {
  await expect(
    filter(['token=hunter\n'], { setup: 'secret_program="s%"; exec 2>/dev/null' }),
  ).rejects.toThrow();
});

const outages = Object.keys(expectations)
  .flatMap((file) => /^([^/]+)\.tar\.gz$/.exec(file)?.[1] ?? [])
  .slice(0, sampleSize({ quick: 1, full: 8 }));

it.each(outages)('leaves the diagnosis of %s unchanged', { tags: ['posix'] }, async (name) => {
  const files = await outageFiles(name);
  const secret = 'Picked up JAVA_TOOL_OPTIONS: -Dzookeeper.ssl.keyStore.password=hunter -Xmx1g\n';
  const paths = Object.keys(files).filter((path) => /\.(?:log|out)$/.test(path));
  const original = paths.map((path) => `${secret}${files[path]}`);
  const diagnose = async (logs: readonly string[]) =>
    JSON.stringify(
      await diagnoseFiles({
        ...files,
        ...Object.fromEntries(paths.map((path, at) => [path, logs[at] ?? ''])),
      }),
    );
  const unfiltered = await diagnose(original);
  expect(unfiltered).not.toContain('hunter');
  expect(await diagnose(await filter(original))).toBe(unfiltered);
});

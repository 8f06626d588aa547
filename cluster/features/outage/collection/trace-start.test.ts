/** Traces start scripts, and compares the result with a real run of the same scripts. */
import { execFile, execFileSync } from 'node:child_process';
import { chmodSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sampleSize } from '../../../../build/sample-size.ts';
import { writeEvidence } from '../diagnosis/testing/outages.ts';
import source from './trace-start.sh?raw';

const main = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';
const launch = `exec "$JAVA" $FLAGS ${main} zoo.cfg`;

function installation(scripts: Readonly<Record<string, string>>) {
  const files = {
    'bin/java': '#!/bin/sh\nprintf "%s\\n" "$@" > started',
    tool: '#!/bin/sh\nrm data',
    ...scripts,
  };
  const root = realpathSync(writeEvidence({ data: 'precious\n', heap: '-Xmx2g\n', ...files }));
  for (const name of Object.keys(files)) chmodSync(join(root, name), 0o755);
  const env = { PATH: '/usr/bin:/bin', JAVA: join(root, 'bin/java'), OPTIONS: '-Da=1 -Db=2' };
  const state = () => String(execFileSync('sh', ['-c', 'ls -AR; cat data'], { cwd: root }));
  const trace = (kind = 'command', words = ['./start']) =>
    new Promise<readonly string[]>((resolve) =>
      execFile(
        'bash',
        ['-c', 'exec 19>&1; eval "$_m_source"', 'bash', kind, ...words],
        { cwd: root, env: { ...env, _m_source: source } },
        (error, output) =>
          resolve([...(output.match(/(?<=^@muster ).*/gm) ?? []), `exit ${error ? error.code : 0}`]),
      ).stdin?.end(),
    );
  const run = () => String(execFileSync('sh', ['-c', './start >&2; cat started'], { cwd: root, env })).trim();
  return { state, trace, run };
}

const argumentsIn = (trace: readonly string[]) =>
  trace.flatMap((line) => /^argument (.*)/.exec(line)?.[1] ?? []).join('\n');
const outcomeOf = (trace: readonly string[]) =>
  trace.find((line) => /^(?:opaque|failed|end|daemon|exit)/.test(line))?.trim();

const changes = [
  'rm data',
  '/bin/rm data',
  './tool',
  'echo x > data',
  'echo x >> data',
  ': >| data',
  'cat heap &> data',
  '> data',
  'sed -i s/p/q/ data',
  "sed -n 'w data' heap",
  'sort -o data heap',
  `awk '{ system("rm data") }' heap`,
  'find data -delete',
  'echo data | xargs rm',
  'touch new',
  'mkdir -p new/folder',
  'exec rm data',
  'exec > data',
  'command rm data',
  "eval 'rm data'",
  "sh -c 'rm data'",
  'env A=b rm data',
  'nohup rm data &',
  'A="b c" B=$(echo d) rm data',
  '$EMPTY rm data',
  '$(echo rm) data',
  '{ echo x; } > data',
  'for x in 1; do echo $x; done > data',
  'set +T; (rm data)',
  'set -o posix; exec rm data',
  "trap 'rm data' EXIT",
  'cat <(rm data)',
];
const contexts = [
  (it: string) => it,
  (it: string) => `X=$(\n${it}\n)`,
  (it: string) => `echo "a $(\n${it}\n) b" | cat`,
  (it: string) => `f() {\n${it}\n}\nf`,
  (it: string) => `(\n${it}\n)`,
  (it: string) => `if true; then\n${it}\nfi`,
  (it: string) => `for y in $(\n${it}\n); do :; done`,
];

const settings = [
  'FLAGS="$FLAGS -Xmx1g"',
  'export FLAGS="$(cat heap) $FLAGS"',
  'FLAGS="$FLAGS -Dhost=`hostname`"',
  '. "$(dirname "$0")/settings"',
  '[ ! -f settings ] || source ./settings',
  'for f in set*; do FLAGS+=" -Dfile=$f"; done',
  'add() { FLAGS="$FLAGS -D$1"; }; add x=y',
  'case $(uname -s) in Linux) FLAGS="-Dos=linux $FLAGS" ;; esac',
  `FLAGS="$FLAGS $(echo 'a b' | awk '{ print "-D" $2 }' | sed -e 's/b/c/')"`,
  'if [[ $(( 1 + 1 )) == 2 ]] && command -v cat >/dev/null 2>&1; then FLAGS="$FLAGS -Dtwo"; fi',
  'set -e; ulimit -n 256; umask 022',
  'false || echo "starting" >/dev/null',
];

describe('a traced start', { tags: ['linux'] }, () => {
  it('changes no file, whichever command a script runs and wherever', async () => {
    const cases = changes.flatMap((change, index) =>
      contexts
        .filter((_, at) => (at + index) % sampleSize({ quick: contexts.length, full: 1 }) === 0)
        .map((context) => context(change)),
    );
    for (const text of cases) {
      const { state, trace } = installation({ start: `#!/bin/bash\n${text}\n${launch}` });
      const before = state();
      await trace();
      expect(state(), text).toBe(before);
    }
  });

  it('gives the arguments of the real start', async () => {
    const lines = fc.array(fc.constantFrom(...settings), { minLength: 3, maxLength: 8 });
    await fc.assert(
      fc.asyncProperty(lines, lines, async (outer, inner) => {
        const { trace, run } = installation({
          start: `#!/usr/bin/env bash\n${outer.join('\n')}\nexport FLAGS\nexec ./inner`,
          inner: `#!/bin/bash -e\n${inner.join('\n')}\n${launch}`,
          settings: 'FLAGS="$FLAGS -Dsourced"',
        });
        const traced = await trace();
        expect([outcomeOf(traced), argumentsIn(traced)]).toEqual(['end', run()]);
      }),
      { numRuns: sampleSize({ quick: 3, full: 15 }) },
    );
  });

  it.each([
    ['opaque /usr/bin/chown', `#!/bin/bash\nchown x data\n${launch}`],
    ['opaque ./start', '#!/usr/bin/python3'],
    ['opaque source', `#!/bin/dash\nsource ./heap\n${launch}`],
    ['failed', `#!/bin/dash\n. ./absent\n${launch}`],
    ['failed', `#!/bin/bash\nJAVA=/absent/java\n${launch}`],
    ['failed absent/out: The file cannot be written.', `#!/bin/bash\nnohup "$JAVA" ${main} > absent/out &`],
    ['daemon', `#!/bin/bash\nmkdir -p logs\nnohup "$JAVA" ${main} > logs/out 2>&1 &\necho $! > pid`],
    ['daemon', `#!/bin/bash\n"$JAVA" ${main} >/dev/null 2>&1 &\necho $! > pid`],
    ['exit 2', `#!/bin/bash\nif then\n${launch}`],
  ])('ends with "%s" (%#)', async (outcome, start) => {
    expect(outcomeOf(await installation({ start }).trace())).toBe(outcome);
  });

  it('expands the variables of a unit as systemd does', async () => {
    const words = ['bin/java', '$OPTIONS', '$UNSET', '-Dc=$'.concat('{OPTIONS}$$d$OPTIONS'), main];
    expect(argumentsIn(await installation({}).trace('unit', words)).split('\n')).toEqual([
      '-Da=1',
      '-Db=2',
      '-Dc=-Da=1 -Db=2$d$OPTIONS',
      main,
    ]);
  });
});

/** Runs a subset of `npm run drills`. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { repositoryRoot } from '#build/make.js';
import { MusterHome } from './testing/muster-process.ts';

const sweepTimeoutMs = 30 * 60_000;
const longSweep = { tags: ['exhaustive', 'alone'], timeout: sweepTimeoutMs };

/** Returns the table of results, after checking that every run had its expected result and was cleaned up. */
async function sweep(
  drills: readonly string[],
  kinds: string,
  ...options: readonly string[]
): Promise<string> {
  const home = new MusterHome({
    program: join(repositoryRoot, 'dist/node/drills.js'),
    commandTimeoutMs: sweepTimeoutMs - 30_000,
  });
  onTestFinished(() => home.cleanUp());
  const { code, stdout, stderr } = await home.run(['--only', drills.join(), '--kinds', kinds, ...options]);
  const table = String(stdout);
  expect([code, stderr], table).toEqual([0, '']);
  expect(readdirSync(join(home.folder, 'drills', 'runs'))).toEqual([]);
  return table;
}

for (const { kinds, operators, tags } of [
  { kinds: 'wrong', operators: ['wrong:cuts-the-log'], tags: [] },
  { kinds: 'autopilot,idle', operators: ['autopilot', 'idle'], tags: ['exhaustive'] },
])
  it(`gets the expected result in one drill for: ${kinds}`, { tags, timeout: sweepTimeoutMs }, async () => {
    const table = await sweep(['D13'], kinds, '--hold', '1', '--watch', '3', '--parallel', '3');
    for (const operator of operators) expect(table).toMatch(new RegExp(`^D13 +${operator} +yes `, 'm'));
  });

it('scores a careless recovery at most 70, and names the skipped precaution', {
  tags: ['exhaustive'],
  timeout: sweepTimeoutMs,
}, async () => {
  expect(await sweep(['D22'], 'careless', '--hold', '1')).toMatch(/^D22 +careless +yes /m);
});

it('passes the example of the authoring guide with its reference solution', {
  tags: ['exhaustive'],
  timeout: sweepTimeoutMs,
}, async () => {
  const home = new MusterHome({
    program: join(repositoryRoot, 'dist/node/muster.js'),
    commandTimeoutMs: 300_000,
  });
  onTestFinished(() => home.cleanUp());
  const guide = readFileSync(join(repositoryRoot, 'docs/guide/writing-drills.md'), 'utf8');
  const file = join(home.folder, 'my-first.yaml');
  writeFileSync(file, [...guide.matchAll(/```yaml\n(.*?)```/gs)].map(([, text]) => text).join(''));
  const { code, stdout } = await home.run(['drill', 'run', file, '--operator', 'reference', '--hold', '1s']);
  expect([code, String(stdout)]).toEqual([0, expect.stringContaining('of 100: passed.')]);
});

it('gets the expected result for every scripted operator of three drills', longSweep, async () => {
  // The introductory drill, one that forbids membership changes, and one that requires a replacement.
  const table = await sweep(
    ['D01', 'D05', 'D13'],
    'reference,wrong,autopilot',
    '--hold',
    '3',
    '--parallel',
    '3',
  );
  for (const row of ['D01 +reference', 'D05 +wrong:forces', 'D13 +autopilot'])
    expect(table).toMatch(new RegExp(`^${row} +yes `, 'm'));
});

const catalogue = readdirSync(join(repositoryRoot, 'cluster/drills/catalogue')).flatMap(
  (name) => /^D\d+/.exec(name) ?? [],
);
/** Its load saturates the machine, which would make other drills time out. */
const overloadDrill = 'D15';

it.each([
  ['the general drills', catalogue.filter((id) => id !== overloadDrill)],
  ['the overload drill', [overloadDrill]],
])(
  'shows the evidence and lasting symptoms of %s in unassisted mode, but not the answer',
  longSweep,
  async (_name, ids) => {
    const table = await sweep(ids, 'idle', '--hold', '3', '--watch', '20', '--parallel', '4');
    // A drill has one row for each of its variants.
    expect(new Set(table.match(/^D\d\d(?= +idle +yes )/gm))).toEqual(new Set(ids));
  },
);

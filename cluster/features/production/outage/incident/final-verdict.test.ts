import { assert, expect, it } from 'vitest';
import { examinePaths } from '#features/production/outage/diagnosis/worker/diagnose.ts';
import { create, first, log, second, snapshot } from '#features/shared/copies/testing/small-files.ts';
import { collected, epochs, type Server } from '../diagnosis/testing/collected.ts';
import { diagnoseAt, writeEvidence } from '../diagnosis/testing/outages.ts';
import { serverLines } from '../diagnosis/testing/serving-ensemble.ts';
import { finalVerdict, type LiveChecks } from './final-verdict.ts';

const early = { ...snapshot(0), ...log(create(first + 1, 1)), ...epochs('1', '1') };
const late = { ...early, ...log(create(second + 1, 2)), ...epochs('2', '2') };
const configOf = (...lines: string[]) =>
  ['dataDir=/data', 'initLimit=10', 'syncLimit=5', ...lines, ''].join('\n');
const [two, three] = [serverLines(1, 2), serverLines(1, 2, 3)];

it('asks only for the restarts once every configuration lists a new server', async () => {
  const files = collected([{ files: late, mode: 'follower' }, { files: late, mode: 'leader' }, {}]);
  const edited = ['zk-1/result.txt', 'zk-2/result.txt'].map((name) => [
    name,
    `${files[name]}editedConfig=yes\nrunningServers=${two.join('\t')}\n`,
  ]);
  const folder = writeEvidence({ ...files, ...Object.fromEntries(edited) });
  const { isVerified, verification } = await diagnoseAt(folder, folder, { verify: [folder] });
  expect([isVerified, String(verification)]).toEqual([
    false,
    expect.stringMatching(/a problem remains\. The configurations list zk-3.* Restart the members/),
  ]);
});

it.each<[string, string, Server, readonly string[], number[]?]>([
  ['has no data', 'waiting', {}, three],
  ['has a copy, but is not in its own list', 'waiting', { files: early }, two],
  ['has followed the present leader', 'waiting', { files: late }, three],
  ['has run before the members were restarted', 'verified', { files: early }, three],
  ['was removed by a reconfiguration', 'verified', { files: late }, ['reconfigEnabled=true', ...two]],
  ['is left out', 'verified', {}, two, [3]],
])(
  'names a stopped server outside the list that %s directly after the verdict, which is %s',
  async (_, expected, third, lines, without) => {
    const folder = writeEvidence({
      ...collected([{ files: late, mode: 'follower' }, { files: late, mode: 'leader' }, third]),
      'zk-1/conf/zoo.cfg': configOf(...two),
      'zk-2/conf/zoo.cfg': configOf(...two),
      'zk-3/conf/zoo.cfg': configOf(...lines),
    });
    const examined = await examinePaths([folder], { without });
    assert(examined.ok);
    const checks = { hosts: [], judgeStarts: async () => [] } as Partial<LiveChecks> as LiveChecks;
    const { outcome, texts } = await finalVerdict(
      examined.value,
      { commits: '', advice: [], hasChanges: true, started: [] },
      checks,
    );
    const text = texts.join(' ');
    expect(text).toMatch(
      /^[^.]*\. The newest server list omits zk-3, which does not serve.*Every serving member would/,
    );
    expect([outcome, text.includes('Verified'), text.includes('add its `server.N` line')]).toEqual([
      expected,
      expected === 'verified',
      expected === 'waiting',
    ]);
  },
);

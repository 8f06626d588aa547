import { execFile, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { repositoryRoot } from '#build/make.js';
import { findApache } from '#client/testing/apache.ts';
import { writeEvidence } from '#features/production/outage/diagnosis/testing/outages.ts';
import { namespaces } from './sandbox.ts';

const hasNamespaces = spawnSync('unshare', [...namespaces, 'ip', 'link']).status === 0;

const samples = [
  { way: 'plan', names: ['stale-majority'], tags: [] },
  { way: 'plan', names: ['two-volumes-no-myid', 'standalone-length-small'], tags: ['exhaustive'] },
  { way: 'command', names: ['symlinked'], tags: [] },
  { way: 'command', names: ['old-images'], tags: ['exhaustive'] },
];

for (const { way, names, tags } of samples)
  it.skipIf(!hasNamespaces || !findApache().ok)(
    `a repair of ${names.join(' and ')} with the ${way} loses no write (needs root, iproute2 and ZooKeeper)`,
    { tags, timeout: 600_000 },
    async () => {
      const folder = writeEvidence({});
      const cases = ['--only', names.join('|'), '--with', way];
      const { stdout } = await promisify(execFile)(
        process.execPath,
        [
          join(repositoryRoot, 'dist/node/outages.js'),
          '--repair',
          '--output',
          folder,
          '--parallel',
          '2',
          ...cases,
        ],
        { env: { ...process.env, MUSTER_HOME: folder } },
      );
      expect(stdout).not.toContain('repairs: 0');
      expect(stdout).toContain(`\n${names.length} service\n`);
    },
  );

it.skipIf(!hasNamespaces || !findApache().ok)(
  'recovers ensembles that were resized and restarted (needs root, iproute2, Maven and ZooKeeper)',
  { tags: ['exhaustive'], timeout: 1_800_000 },
  async () => {
    const folder = writeEvidence({});
    const program = join(repositoryRoot, 'dist/node/outages.js');
    const lives = ['--lives', '3', '--from', process.env['TEST_SEED'] ?? '1', '--parallel', '2'];
    const { stdout } = await promisify(execFile)(process.execPath, [program, ...lives, '--output', folder], {
      env: { ...process.env, MUSTER_HOME: folder },
    });
    expect(stdout).toContain('\n3 service\n');
  },
);

it.skipIf(!hasNamespaces || !findApache().ok)(
  "the printed routine repairs a crash on Debian's layout without settings (needs root, iproute2 and ZooKeeper)",
  { timeout: 600_000 },
  async () => {
    const folder = writeEvidence({});
    const program = join(repositoryRoot, 'dist/node/outages.js');
    const seed = ['--routine', '1', '--from', '1'];
    const { stdout } = await promisify(execFile)(process.execPath, [program, ...seed, '--output', folder], {
      env: { ...process.env, MUSTER_HOME: folder },
    });
    expect(stdout).toMatch(/^service .* debian, crashedLeader, .*: rejoin > Verified \(\d+ s\)$/m);
  },
);

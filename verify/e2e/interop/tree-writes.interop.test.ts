import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { repositoryRoot } from '#build/make.js';
import { createZkClient } from '#client/client.ts';
import { type ApacheEnsemble, findApache, startApacheEnsemble } from '#client/testing/apache.ts';
import { expectSuccess } from '#client/testing/outcomes.ts';
import { digestIdOf } from '#features/production/remote/tree/testing/store-sessions.ts';
import { commandNames } from '../testing/write-runs/choose-command.ts';
import { type RunOptions, WriteRun } from '../testing/write-runs/write-run.ts';

const superUser = 'super:secret';

describe.skipIf(!findApache().ok)(
  'the writing commands with their default options',
  { tags: ['linux'] },
  () => {
    let apache: ApacheEnsemble;
    let options: Omit<RunOptions, 'seed' | 'commands'>;

    beforeAll(async () => {
      apache = await startApacheEnsemble({
        members: 1,
        tickMs: 2_000,
        systemProperties: [`zookeeper.DigestAuthenticationProvider.superDigest=${digestIdOf(superUser).id}`],
        configuration: ['preAllocSize=64'],
      });
      const [server] = apache.servers;
      if (server === undefined) throw new Error('the ensemble has no server');
      const clients = {
        owner: createZkClient({ servers: apache.connect }),
        anonymous: createZkClient({ servers: apache.connect }),
      };
      await expectSuccess(clients.owner.addAuth({ scheme: 'digest', credential: Buffer.from(superUser) }));
      const program = process.env['TEST_PROGRAM'] ?? join(repositoryRoot, 'dist/node/muster.js');
      options = { program, server, clients, folder: mkdtempSync(join(tmpdir(), 'muster-writes-')) };
    }, 120_000);
    afterAll(async () => {
      await Promise.all(Object.values(options.clients).map((client) => client.close()));
      await apache.close();
      rmSync(options.folder, { recursive: true });
    });

    async function check(seed: number, commands: number): Promise<WriteRun> {
      const run = new WriteRun({ ...options, seed, commands });
      await run.run();
      expect(run.rules.violations, run.steps.join('\n')).toEqual([]);
      return run;
    }

    it('open nothing, lower no version and lose nothing', { timeout: 600_000 }, async () => {
      const { rules } = await check(1, 12);
      expect(Math.min(rules.judged.access, rules.judged.version, rules.judged.undo)).toBeGreaterThan(0);
    });

    const seeds = Array.from({ length: 12 }, (_, index) => Number(process.env['TEST_SEED']) + 2 + index);
    const counts = new Map<string, number>();
    it.each(seeds)('do so with seed %i', { tags: ['exhaustive'], timeout: 900_000 }, async (seed) => {
      const { covered, rules } = await check(seed, 25);
      for (const name of covered) counts.set(name, (counts.get(name) ?? 0) + 1);
      for (const [rule, count] of Object.entries(rules.judged))
        counts.set(`rule ${rule}`, (counts.get(`rule ${rule}`) ?? 0) + count);
    });

    it('have all been run by those seeds', { tags: ['exhaustive'] }, () => {
      process.stdout.write(`${JSON.stringify(Object.fromEntries(counts))}\n`);
      expect([...counts.keys()]).toEqual(expect.arrayContaining([...commandNames, 'confirmed opening']));
      expect(counts.get('rule deleted')).toBeGreaterThan(10);
    });
  },
);

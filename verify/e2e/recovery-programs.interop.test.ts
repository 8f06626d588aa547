/** `muster test` on generated services in two client libraries. A probe on an Apache server says which are broken. */

import { join } from 'node:path';
import { afterAll, beforeAll, describe, it } from 'vitest';
import type { RoundResult, TestFinding } from '#api/faults/application-tests.ts';
import { parentPath } from '#base/path.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { repositoryRoot } from '#build/make.js';
import { type ApacheEnsemble, startApacheEnsemble } from '#client/testing/apache.ts';
import { compileJava, findJava } from './testing/java.ts';
import { findKazoo, kazooCommand } from './testing/kazoo.ts';
import { MusterHome } from './testing/muster-process.ts';
import { probeService } from './testing/recovery-programs/probe.ts';
import { argumentsOf, drawVariants, titleOf, type Variant } from './testing/recovery-programs/variants.ts';

const variants = drawVariants(createSeededRandom(String(process.env['TEST_SEED'])));
const missing = [findJava(), findKazoo()].flatMap((found) => (found.ok ? [] : found.error));
const title = missing.length === 0 ? 'generated services' : `generated services: skipped, ${missing[0]}`;

/** The kinds of findings that describe a change. A path that differs in more than one name is simply missing. */
function reasonsOf({ part, change }: NonNullable<Variant['mutation']>): readonly TestFinding['kind'][] {
  const lack = (
    { registration: 'registration', dataWatch: 'watcher', childWatch: 'watcher', loop: 'activity' } as const
  )[part];
  if (change === 'doubled')
    return part === 'registration'
      ? ['duplicate']
      : ['extraRequests', ...(part === 'loop' ? (['error'] as const) : [])];
  return change === 'otherPath' ? ['otherPath', lack] : [lack];
}

describe.skipIf(missing.length > 0)(
  title,
  { tags: ['exhaustive'], timeout: 600_000, concurrent: true },
  () => {
    let home: MusterHome;
    let apache: ApacheEnsemble;
    let programs: Readonly<Record<Variant['library'], ReturnType<typeof kazooCommand>>>;

    beforeAll(async () => {
      home = new MusterHome({
        program: join(repositoryRoot, 'dist/node/muster.js'),
        commandTimeoutMs: 500_000,
      });
      apache = await startApacheEnsemble({ members: 1 });
      programs = {
        kazoo: kazooCommand('recovering_service'),
        java: await compileJava('RecoveringService', join(home.folder, 'classes')),
      };
    }, 120_000);
    afterAll(async () => {
      await apache.close();
      await home.cleanUp();
    });

    it.for(variants.map((variant) => [titleOf(variant), variant] as const))(
      '%s',
      async ([, variant], { expect, annotate }) => {
        const { command, args } = programs[variant.library];
        const { mutation, paths } = variant;
        // A correct service also meets a lost reply of its start, which comes before it has shown its names.
        const only = mutation === null ? 'disconnect,lose-create-ephemeral,expire,cut' : 'expire';
        const [probed, { stdout }] = await Promise.all([
          probeService(variant, { command, args, connect: apache.connect }),
          home.run([
            'test',
            '--json',
            '--ready-line',
            'READY',
            '--only',
            only,
            '--',
            command,
            ...args,
            '{connect}',
            ...argumentsOf(variant),
          ]),
        ]);
        const rounds: readonly RoundResult[] = JSON.parse(String(stdout)).rounds;
        const findings = rounds.flatMap((round) => round.findings);
        await annotate(
          `Broken: ${probed.broken.join() || 'nothing'}. ${findings.map(({ text }) => text).join(' ')}`,
        );
        const unpassed = rounds.filter(({ status }) => status !== 'passed');
        if (mutation === null || probed.broken.length === 0) {
          expect({ broken: probed.broken, unpassed }).toEqual({ broken: [], unpassed: [] });
          return;
        }
        const expiries = mutation.change === 'once' ? 2 : 1;
        expect(probed).toEqual({ broken: [mutation.part], expiries });
        expect(unpassed).toMatchObject([{ name: 'expire', status: 'failed' }]);
        // The callbacks are counted at the end of the round, and so after both expiries.
        const isCallback = mutation.change === 'doubled' && mutation.part.endsWith('Watch');
        expect(String(unpassed[0]?.fault).includes('after the recovery')).toBe(expiries === 2 || isCallback);
        expect(reasonsOf(mutation)).toContain(findings[0]?.kind);
        const isOwn = (path: string) => [path, parentPath(path)].includes(paths[mutation.part]);
        expect(findings.filter((finding) => !finding.paths.some(isOwn))).toEqual([]);
      },
    );
  },
);

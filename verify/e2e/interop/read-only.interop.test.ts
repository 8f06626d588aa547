/** Clients that allow read-only mode, while quorum is lost and restored. */
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Supervisor } from '#app/supervisor.ts';
import { repositoryRoot } from '#build/make.js';
import { createZkClient } from '#client/client.ts';
import { expectSuccess } from '#client/testing/outcomes.ts';
import { TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';
import { clientPortOf } from '../testing/ensemble-queries.ts';
import { type ExternalProgram, startExternal } from '../testing/external-program.ts';
import { compileJava, findJava } from '../testing/java.ts';
import { findKazoo, kazooCommand } from '../testing/kazoo.ts';

const java = findJava();
const kazoo = findKazoo();
const ensembles = new TestEnsembles({ memberModule: join(repositoryRoot, 'dist/node/member.js') });

describe('read-only mode', () => {
  let supervisor: Supervisor;

  beforeAll(async () => {
    supervisor = await ensembles.startHealthy();
  });

  afterAll(() => ensembles.cleanUp());

  /** Kills two of three members after the client connects, and restarts them once a write is rejected. */
  async function loseQuorum(client: ExternalProgram): Promise<readonly string[]> {
    await client.untilLine('connected');
    // The surviving member must have applied the client's write.
    const survivor = createZkClient({ servers: `127.0.0.1:${clientPortOf(supervisor.view(), 3)}` });
    await expectSuccess(survivor.sync('/'));
    await survivor.close();
    for (const id of [1, 2]) await supervisor.operate(id, 'kill');
    await client.untilLine('refused');
    for (const id of [1, 2]) await supervisor.operate(id, 'start');
    expect(await client.finish()).toMatchObject({ code: 0 });
    return client.lines;
  }

  it.skipIf(!java.ok)('lets the Java client read without quorum and keep its session', async () => {
    const program = await compileJava('ReadOnlyClient', ensembles.folder());
    const args = [...program.args, supervisor.view().connect];
    expect(await loseQuorum(startExternal({ ...program, args }))).toEqual([
      'connected',
      'reading kept',
      'refused NOTREADONLY',
      'writing 1',
      'same session true',
    ]);
  });

  it.skipIf(!kazoo.ok)('lets kazoo read without quorum and write once it is restored', async () => {
    await supervisor.untilHealthy(10_000);
    const client = startExternal(kazooCommand('read-only', supervisor.view().connect));
    expect(await loseQuorum(client)).toEqual(['connected', 'reading kept', 'refused', 'writing 1']);
  });
});

/** Runs the unmodified Apache Java client against Muster. */
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Supervisor } from '#app/supervisor.ts';
import { repositoryRoot } from '#build/make.js';
import { createZkClient } from '#client/client.ts';
import { expectSuccess } from '#client/testing/outcomes.ts';
import { eventually, pidOf, processOf, TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';
import { clientPortOf, memberByClientPort } from '../testing/ensemble-queries.ts';
import { runExternal, startExternal } from '../testing/external-program.ts';
import { compileJava, findJava } from '../testing/java.ts';

const java = findJava();
const title = java.ok ? "Apache's Java client" : `Apache's Java client: skipped, ${java.error}`;
const ensembles = new TestEnsembles({ memberModule: join(repositoryRoot, 'dist/node/member.js') });

describe.skipIf(!java.ok)(title, () => {
  let supervisor: Supervisor;
  let classes: string;

  beforeAll(async () => {
    classes = ensembles.folder();
    supervisor = await ensembles.startHealthy();
  });

  afterAll(() => ensembles.cleanUp());

  async function run(name: string, ...args: readonly string[]): Promise<readonly string[]> {
    const program = await compileJava(name, classes);
    const ended = await runExternal({ ...program, args: [...program.args, ...args] });
    expect(ended.code, ended.errors).toBe(0);
    return ended.lines;
  }

  it('runs the standard tutorial example', async () => {
    const port = clientPortOf(supervisor.view(), 1);
    expect(await run('ExampleClient', `localhost:${port}`)).toEqual([
      'created /example',
      'data hello world',
      'exists with version 0, 11 bytes',
      'event NodeDataChanged /example',
      'set version 1',
      'refused BADVERSION',
      'exists false',
      'closed',
    ]);
  });

  it('gets ZooKeeper-compatible responses from two members', async () => {
    const [first, second] = [2, 3].map((id) => `localhost:${clientPortOf(supervisor.view(), id)}`);
    expect(await run('FeatureClient', first ?? '', second ?? '')).toEqual([
      '/features/job-0000000000',
      '/features/job-0000000001',
      '/features/lock-0000000002',
      'ephemeral owner is the session true',
      'child of an ephemeral: NOCHILDRENFOREPHEMERALS',
      'multi CreateResult',
      'multi SetDataResult',
      'multi CheckResult',
      'multi failed BADVERSION 0 -103 -2',
      'partially applied multi false',
      'synced',
      'children [job-0000000000, job-0000000001, lock-0000000002, mine]',
      'event NodeCreated /features/later',
      'event NodeChildrenChanged /features',
      'event NodeDeleted /features/later',
      'acl alice:aYXlLOpEooaV1cRAvUL1fp9Qt7E=',
      'reading anonymously: NOAUTH',
      'reading as alice hidden',
      'writing without permission: NOAUTH',
      'creating it again: NODEEXISTS',
      'an absent znode: NONODE',
      'a parent: NOTEMPTY',
      'an empty ACL: INVALIDACL',
      'descendant count: 5',
      'still connected true',
      'ephemeral after close false',
      'closed',
    ]);
  });

  it('keeps its session and watches when its member is killed', async () => {
    const program = await compileJava('ReconnectClient', classes);
    const { connect } = supervisor.view();
    const client = startExternal({ ...program, args: [...program.args, connect] });
    const port = Number((await client.untilLine('at ')).slice('at '.length));
    const member = memberByClientPort(supervisor.view(), port);
    process.kill(pidOf(supervisor.view(), member), 'SIGKILL');
    await client.untilLine('state Disconnected');
    expect(await client.untilLine('same session')).toBe('same session true');
    expect(await client.untilLine('ephemeral exists')).toBe('ephemeral exists true');
    const newPort = Number((await client.untilLine('now at ')).slice('now at '.length));
    expect(newPort).not.toBe(port);

    const writer = createZkClient({ servers: `127.0.0.1:${newPort}` });
    await expectSuccess(writer.setData({ path: '/kept', data: new Uint8Array(1) }));
    await client.untilLine('event NodeDataChanged /kept');
    await expectSuccess(writer.create({ path: '/kept/child' }));
    await client.untilLine('event NodeChildrenChanged /kept');
    await expectSuccess(writer.create({ path: '/absent' }));
    await client.untilLine('event NodeCreated /absent');
    client.writeLine('quit');
    await client.untilLine('closed');
    expect(await client.finish()).toMatchObject({ code: 0 });
    await writer.close();
    await eventually('the member has crashed', () => processOf(supervisor.view(), member).kind === 'crashed');
    expect(await supervisor.operate(member, 'start')).toEqual({ ok: true, value: null });
  });
});

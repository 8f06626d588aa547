/** Plays a drill with its own tree and a kazoo application, which an imported file must not start unapproved. */
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { repositoryRoot } from '#build/make.js';
import { writeExport } from '#drills/drill-tree.ts';
import { findKazoo } from '../testing/kazoo.ts';
import { MusterHome } from '../testing/muster-process.ts';

const kazoo = findKazoo();
/** It keeps writing a znode of the preparation, and exits when its configuration is deleted. */
const service = `import sys, time
from kazoo.client import KazooClient
zk = KazooClient(sys.argv[1])
zk.start()
while zk.exists('/app/config'):
    zk.set('/shop/jobs', str(time.time()).encode())
    time.sleep(0.2)
sys.exit(3)
`;

async function importDrill(commandIn: (folder: string) => string) {
  const home = new MusterHome({
    program: join(repositoryRoot, 'dist/node/muster.js'),
    commandTimeoutMs: 300_000,
  });
  onTestFinished(() => home.cleanUp());
  const command = commandIn(home.folder);
  const create = (path: string) => ({
    command: 'znode.create',
    with: { path, data: { utf8: 'prepared' }, mode: 'persistent' },
  });
  const source = { path: '/app', upTo: '$zxidBefore' };
  const drill = {
    format: 2,
    id: 'own',
    title: 'Jobs stop',
    mode: 'manual',
    tree: [writeExport({ root: '/app', znodes: [{ path: '/' }, { path: '/config', text: 'exported' }] })],
    application: { command },
    // The workload has the first znode by default, and the tree has the second.
    preparation: [create('/shop/jobs'), create('/app/config')],
    method: [{ command: 'znode.delete', with: { path: '/app/config', version: -1 } }],
    diagnosis: { answer: { members: [], cause: 'deletedByClient' } },
    success: [{ probe: 'subtree', with: { path: '/app' }, tolerance: 'same' }],
    operators: {
      reference: [
        { sleep: '2s' },
        { declare: true },
        { diagnose: { members: [], cause: 'deletedByClient' } },
        { command: 'backup.plan', with: source, as: 'plan' },
        { command: 'backup.restore', with: { ...source, confirm: '$plan.id' } },
      ],
    },
  };
  const [written = '', sent = ''] = ['own.yaml', 'sent.json'].map((name) => join(home.folder, name));
  writeFileSync(written, JSON.stringify(drill));
  writeFileSync(join(home.folder, 'service.py'), service);
  await home.json('drill', 'export', sent, written, 'D01', '--campaign', 'First week');
  expect(await home.json('drill', 'import', sent)).toMatchObject({ drills: ['own', 'D01'] });
  return { home, command };
}

it('does not run the command of an imported drill without its approval', async () => {
  const { home } = await importDrill((folder) => `touch ${join(folder, 'ran')}`);
  for (const options of [['--operator', 'reference', '--approve', 'touch'], []]) {
    const { code, stderr } = await home.run(['drill', 'run', 'own', ...options], Buffer.from('approve\n\n'));
    expect([code, stderr]).toEqual([1, expect.stringContaining('have not approved')]);
  }
  expect(existsSync(join(home.folder, 'ran'))).toBe(false);
});

describe.skipIf(!kazoo.ok)('an application that exits during the failure', () => {
  it('has not recovered, and costs the player nothing', {
    tags: ['exhaustive'],
    timeout: 300_000,
  }, async () => {
    const python = kazoo.ok ? kazoo.value.python : '';
    const { home, command } = await importDrill(
      (folder) => `${python} ${join(folder, 'service.py')} {connect}`,
    );
    const { runs } = await home.json(
      'drill',
      'run',
      'own',
      '--operator',
      'reference',
      '--hold',
      '1s',
      '--approve',
      command,
    );
    expect(runs).toMatchObject([{ result: 'passed', score: 100, verdicts: { applicationRecovered: 'no' } }]);
  });
});

/** The experiment on lost disks through the CLI. TEST_ENGINE selects the engine. */
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { repositoryRoot } from '#build/make.js';
import { sendCommand } from './testing/instance-console.ts';
import { MusterHome } from './testing/muster-process.ts';

let home: MusterHome;
beforeEach(() => {
  home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
});
afterEach(() => home.cleanUp());

const rowsOf = (text: unknown) =>
  [...String(text).matchAll(/muster-shop\/checkout +(\w+) +\/muster-shop\/(\S+) +(.+)/g)].map((row) =>
    row.slice(1).join(' '),
  );

const afterStop = ['create order-1004 1 chair', 'setData price 12', 'create order-1005 3 pens'];
const afterBackup = ['create order-1002 1 lamp', 'create order-1003 4 cups', ...afterStop];

it.each([
  ['a forced recovery', 0, afterStop, ['order-1001', 'order-1002', 'order-1003', 'price']],
  ['a rebuild', 1, afterBackup, ['order-1001', 'price']],
])('lists what %s would lose, and then loses exactly that', async (_, position, lost, kept) => {
  const instance = await home.up('--engine', process.env['TEST_ENGINE'] ?? 'raft');
  await sendCommand(instance, 'experiment.loseDisks', {});
  const choices = String((await home.run(['recover'])).stdout)
    .split(/^Choice \d/m)
    .slice(1);
  expect(choices.map(rowsOf)).toEqual([afterStop, afterBackup]);
  expect(rowsOf((await home.run(['doctor'])).stdout)).toEqual(afterStop);
  const command = /(recover|rebuild) .*--confirm \w+/.exec(choices[position] ?? '')?.[0].split(' ') ?? [];
  // A survivor is discarded only on request.
  const unrequested = command.filter((word) => word !== '--discard-survivor');
  if (position === 1) expect(await home.run(unrequested)).toMatchObject({ code: 1 });
  expect(rowsOf((await home.run(command)).stdout)).toEqual(lost);
  expect(
    String((await home.run(['ls', '/muster-shop'])).stdout)
      .trim()
      .split('\n')
      .filter((name) => name !== 'checkout'),
  ).toEqual(kept);
  expect(String((await home.run(['get', '/muster-shop/price'])).stdout).trim()).toBe('10');
  expect(String((await home.run(['explain'])).stdout)).toContain(
    `${lost.length} acknowledged writes were lost`,
  );
});

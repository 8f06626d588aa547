import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { quoteArgument } from '#control/console-server/invocation.ts';
import type { RecoveryEnd } from '#features/production/outage/incident/recovery-environment.ts';
import { nextStep } from './next-command.ts';
import type { HostsOptions } from './recover-hosts.ts';

const choices = [{ kind: 'import', id: 'b2', text: 'Import.' }] as const;
/** The shells of Windows treat an unquoted comma as a separator. */
const list = (text: string) => (process.platform === 'win32' ? `"${text}"` : text);
const absolute = (path: string) => quoteArgument(resolve(path));

it.each<[Partial<RecoveryEnd>, HostsOptions, string | undefined]>([
  [{ outcome: 'verified' }, {}, undefined],
  [{ outcome: 'blocked', next: null }, {}, undefined],
  [{ outcome: 'waiting' }, { new: true, yes: true }, 'Then run: --yes'],
  [
    { outcome: 'planned' },
    { dryRun: true, without: [2, 3] },
    `To carry out this plan, run: --without ${list('2,3')}`,
  ],
  [{ outcome: 'blocked' }, { dryRun: true, yes: true }, 'Then run: --yes --dry-run'],
  [{ undoOn: ['zk-1', 'zk-2'] }, { only: ['zk-2'] }, `Then run: --only ${list('zk-2,zk-1')}`],
  [{ undoOn: ['zk-1'] }, {}, 'Then run:'],
  [{ outcome: 'declined' }, {}, 'To continue, run: --yes'],
  [
    { outcome: 'blocked', next: { sudo: true } },
    { verify: ['a', 'b'] },
    `Then run: --sudo --verify ${absolute('a')} ${absolute('b')}`,
  ],
  [
    { outcome: 'blocked', confirm: 'b2' },
    { confirm: 'a1' },
    `To accept this, run: --confirm ${list('a1,b2')}`,
  ],
  [{ outcome: 'blocked', confirm: 'b2', next: { avoidsLoss: true } }, {}, 'After you have done that, run:'],
  [{ outcome: 'blocked', confirm: 'b2', choices }, {}, 'To take the recommended choice, run: --confirm b2'],
  [{ outcome: 'blocked', next: { survivor: 'B' } }, {}, 'To take the recommended choice, run: --survivor B'],
  [
    { outcome: 'failed' },
    { connection: 'prod', allowWrites: 'prod' },
    'Then run: --connection prod --allow-writes prod',
  ],
])('continues after %j with the options %j', (ending, options, expected) => {
  const step = nextStep({ outcome: 'failed', texts: [], ...ending }, ['ssh://zk-1'], options, {
    name: 'recover',
    hasTerminal: false,
  });
  expect(
    step ? `${step.heading}${String(step.command).replace('muster recover ssh://zk-1', '')}` : undefined,
  ).toBe(expected);
});

it('lets a person at a terminal approve each phase, and quotes the sources', { tags: ['posix'] }, () => {
  expect(
    nextStep(
      { outcome: 'declined', texts: [] },
      ['ssh://zk-1?runAs=zk'],
      {},
      { name: 'recover', hasTerminal: true },
    )?.command.toString(),
  ).toBe("muster recover 'ssh://zk-1?runAs=zk'");
});

import { expect, it } from 'vitest';
import { joinText } from '#i18n/message.ts';
import { dataRepairMessages } from '#i18n/messages/data-repair.en.ts';
import { planMessages } from '#i18n/messages/plan.en.ts';
import { runnerMessages } from '#i18n/messages/runner.en.ts';
import { restartCheckText } from '../ensemble/doctor-hosts-text.ts';
import { endingText } from './ending-text.ts';
import { TerminalOperator } from './terminal-operator.ts';

const servers = [1, 2, 12].map((id) => ({ id, name: `zk-${id}` }));

it('prints a quoted line as it was logged', () => {
  const text = runnerMessages.logs({ server: 'zk-1', count: 1, message: 'server 1 is gone' });
  expect(
    endingText({ outcome: 'failed', texts: [text] }, new TerminalOperator({}, new AbortController()), null),
  ).toBe('zk-1 logs: server 1 is gone');
});

it('prints a choice as a table below the state, and keeps the loss of an option', () => {
  const loss = planMessages.lost({ count: 2, from: '0x5', to: '0x6' });
  const choices = [
    {
      kind: 'restore',
      id: 'a1',
      text: joinText([planMessages.chooseRestore, planMessages.clientsRefused, loss], ' '),
      notes: [loss],
    },
    {
      kind: 'discard',
      id: 'b2',
      text: joinText([planMessages.chooseDiscard, dataRepairMessages.clientsStayRefused], ' '),
      refusesClients: true,
    },
  ] as const;
  const report = {
    state: 'The service is up.',
    changes: 'Nothing was changed.',
    servers: [{ name: 'zk-1', role: 'leader' }],
  };
  const ending = { outcome: 'blocked', texts: choices.map(planMessages.choice), choices, report } as const;
  const next = { heading: 'Run:', command: 'muster recover --confirm a1' };
  expect(
    endingText(ending, new TerminalOperator({}, new AbortController()), next),
  ).toBe(`The service is up. Nothing was changed.

  zk-1  leader

The result lacks 2 transactions (0x5 to 0x6).

  Restore these writes (recommended; stops the service)                 --confirm a1
  Continue without these writes (clients that saw them need a restart)  --confirm b2
Run:
  muster recover --confirm a1`);
});

it('prints equal answers of a check once, and no standing risk below an obstacle', () => {
  const obstacles = [{ kind: 'host', safe: 'no', what: 'The disk is full.', isConfirmable: false }] as const;
  const checked = servers.map((it) => ({
    ...it,
    mode: 'follower',
    pendingChanges: ['A flag is added.'],
    ...(it.id === 12 ? { safe: 'yes' as const, obstacles: [] } : { safe: 'no' as const, obstacles }),
  }));
  const risks = [{ risk: 'backup', member: null, what: 'There is no backup.' }];
  const check = { checkedAtMs: 0, isSafe: false, state: 'The service is up.', servers: checked, risks };
  expect(restartCheckText(check, ['--connection', 'prod'])).toBe(`The service is up. Nothing was changed.

  zk-1   follower  safe to restart: no
  zk-2   follower  safe to restart: no
  zk-12  follower  safe to restart: yes

zk-1, zk-2: The disk is full.
All servers: A flag is added.
Then check again:
  muster doctor --connection prod --hosts`);
});

import { expect, it } from 'vitest';
import { type CommandName, commands, isWriteCommand } from './commands.ts';

const names = Object.keys(commands) as CommandName[];

it('takes for reading only what does not touch members, links, settings or znodes', () => {
  const acting =
    /^(member|partition|heal|settings|autopilot|site|directory)\b|^fault\.(heal|inject)|\.(run|begin|set|create|delete|restore|import|export|start|expire)$/;
  expect(names.filter((name) => acting.test(name) && !isWriteCommand(name))).toEqual([]);
});

it('lets a client that only reads see everything', () => {
  const seen = names.filter((name) => !isWriteCommand(name));
  expect(seen).toEqual(
    expect.arrayContaining([
      'ensemble.read',
      'znode.get',
      'znode.past',
      'identity.add',
      'log.read',
      'fault.list',
      'backup.plan',
    ]),
  );
});

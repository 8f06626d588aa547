import { expect, it } from 'vitest';
import { type CommandName, commands, isWriteCommand } from './commands.ts';

const names = Object.keys(commands) as CommandName[];

it('classifies commands that modify members, links, settings or znodes as writes', () => {
  const writePattern =
    /^(member|partition|heal|settings|autopilot|site|directory)\b|^fault\.(heal|inject)|\.(run|begin|set|create|delete|restore|import|export|start|expire)$/;
  expect(names.filter((name) => writePattern.test(name) && !isWriteCommand(name))).toEqual([]);
});

it('allows a read-only client to inspect the ensemble', () => {
  const readCommands = names.filter((name) => !isWriteCommand(name));
  expect(readCommands).toEqual(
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

/** Process control (`start`, `stop`, `kill`, `pause`, `resume`) and `partition`. */
import { type Command, InvalidArgumentError } from 'commander';
import type { CommandName } from '#api/commands.ts';
import { fail, ok, type Result } from '#base/result.ts';
import {
  type InstanceClient,
  type InstanceOptions,
  withInstance,
  withInstanceOptions,
} from '../shared/instance-client.ts';
import { type CliFailure, exitCodes, formatOf, printResult } from '../shared/outcome.ts';
import { cliMessage, muster } from '../shared/wording.ts';

type MemberCommand = Extract<CommandName, `member.${string}`>;
type Target = number | 'leader';

const operations: readonly {
  readonly name: string;
  readonly command: MemberCommand;
  readonly description: string;
  readonly done: string;
}[] = [
  {
    name: 'start',
    command: 'member.start',
    description: 'start a stopped or crashed member',
    done: 'started',
  },
  { name: 'stop', command: 'member.stop', description: 'stop a member gracefully', done: 'stopped' },
  { name: 'kill', command: 'member.kill', description: 'kill a member with SIGKILL', done: 'killed' },
  { name: 'pause', command: 'member.pause', description: 'pause a member with SIGSTOP', done: 'paused' },
  { name: 'resume', command: 'member.resume', description: 'resume a paused member', done: 'resumed' },
];

export function addMemberCommands(program: Command): void {
  for (const { name, command, description, done } of operations) {
    withInstanceOptions(program.command(name))
      .description(description)
      .argument('<member>', `member id, as shown by \`${muster()} status\`, or "leader"`, parseTarget)
      .addHelpText('after', `\nExample:\n  $ ${muster()} ${name} 2`)
      .action((target: Target, options: InstanceOptions) =>
        controlMember({ command, done }, target, options),
      );
  }
}

export function controlMember(
  { command, done }: { readonly command: MemberCommand; readonly done: string },
  target: Target,
  options: InstanceOptions,
): Promise<void> {
  return withInstance(options, async ({ send }) => {
    const resolved = target === 'leader' ? await currentLeader(send) : ok(target);
    if (!resolved.ok) return resolved;
    const member = resolved.value;
    const outcome = await send(command, { member });
    if (!outcome.ok) return outcome;
    printResult(formatOf(options), { human: `Member ${member} ${done}.`, json: { member, done } });
    return ok(null);
  });
}

async function currentLeader(send: InstanceClient['send']): Promise<Result<number, CliFailure>> {
  const view = await send('ensemble.read', {});
  if (!view.ok) return view;
  if (view.value.leader !== null) return ok(view.value.leader);
  return fail({
    exit: exitCodes.cannotServe,
    code: 'noLeader',
    what: 'The ensemble has no leader.',
    meaning: 'An election is in progress, or there is no quorum.',
    todo: cliMessage`Run \`muster status\` and use a member id.`,
    facts: {},
  });
}

export function parseTarget(text: string): Target {
  return text === 'leader' ? text : parseMember(text);
}

export function addPartitionCommand(program: Command): void {
  withInstanceOptions(program.command('partition'))
    .description('cut every link between groups of members')
    .argument('<groups>', 'comma-separated member ids, with / between groups', parseGroups)
    .addHelpText('after', `\nEach unlisted member is isolated.\n\nExample:\n  $ ${muster()} partition 1,2/3`)
    .action(async (groups: number[][], options: InstanceOptions) => {
      await withInstance(options, async ({ send }) => {
        const outcome = await send('partition', { groups });
        if (!outcome.ok) return outcome;
        const view = await send('ensemble.read', {});
        if (!view.ok) return view;
        const listed = new Set(groups.flat());
        const isolated = view.value.members.flatMap(({ id }) => (listed.has(id) ? [] : [[id]]));
        const parts = [...groups, ...isolated];
        const human = `Partitioned: ${parts.map((group) => group.join(',')).join(' | ')}. Undo with \`${muster()} fault heal\`.`;
        printResult(formatOf(options), { human, json: { groups: parts } });
        return ok(null);
      });
    });
}

export function parseMember(text: string): number {
  const member = Number(text);
  if (/^[0-9]{1,3}$/.test(text) && member >= 1 && member <= 255) return member;
  throw new InvalidArgumentError(`"${text}" is not a member id.`);
}

function parseGroups(text: string): number[][] {
  const groups = text.split('/').map((group) => group.split(',').map((member) => parseMember(member.trim())));
  const all = groups.flat();
  if (new Set(all).size === all.length) return groups;
  throw new InvalidArgumentError('A member can be in one group only.');
}

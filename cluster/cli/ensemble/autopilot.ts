/** `autopilot on|off|status`: controls automatic recovery policies. */

import { type Command, InvalidArgumentError } from 'commander';
import { type AutopilotPolicy, type AutopilotView, autopilotPolicy } from '#api/ensemble/autopilot.ts';
import { durationText } from '#base/duration-text.ts';
import { ok } from '#base/result.ts';
import { type InstanceOptions, withInstance, withInstanceOptions } from '../shared/instance-client.ts';
import { formatOf, printResult } from '../shared/outcome.ts';
import { table } from '../shared/table.ts';
import { muster, shown } from '../shared/wording.ts';

const policyDescriptions = {
  restartCrashed: 'restart a crashed member, unless it crashes repeatedly',
  replaceLost: 'replace a member with a missing or unusable data directory (requires quorum)',
  drainSlowDisk: 'move leadership and clients away from a member with a slow disk',
  readOnlyWhenFull: 'serve read-only clients from a member with a full disk',
  backups: 'maintain a recent, verified backup',
  replaceDiverged: "replace a member whose data differs from the majority's",
  resumePaused: 'resume paused members',
  restartStalled: 'restart stalled members one at a time',
  applySettings: 'apply pending settings with a rolling restart',
} as const satisfies Record<AutopilotPolicy, string>;

const help = () => `
Policies:
${autopilotPolicy.options.map((policy) => `  ${policy.padEnd(17)} ${policyDescriptions[policy]}`).join('\n')}

Apache ZooKeeper supports restartCrashed, resumePaused, restartStalled and backups.
All policies are off by default. The autopilot never risks quorum or data;
\`${muster()} autopilot status\` lists the problems that need an operator.

Examples:
  $ ${muster()} autopilot on
  $ ${muster()} autopilot off replaceLost`;

export function addAutopilotCommand(program: Command): void {
  const autopilot = program
    .command('autopilot')
    .description('control automatic recovery')
    .addHelpText('after', help());
  for (const name of ['on', 'off'] as const) {
    withInstanceOptions(autopilot.command(name))
      .description(`turn policies ${name}`)
      .argument('[policy...]', 'policy names (default: all)', parsePolicies)
      .addHelpText('after', help())
      .action((policies: readonly AutopilotPolicy[] | undefined, options: InstanceOptions) =>
        setPolicies({ policies: policies ?? [], on: name === 'on' }, options),
      );
  }
  withInstanceOptions(autopilot.command('status'))
    .description('show policies, recent actions and problems that need an operator')
    .action((options: InstanceOptions) =>
      withInstance(options, async ({ send }) => {
        const view = await send('ensemble.read', {});
        if (!view.ok) return view;
        print(view.value.autopilot, options);
        return ok(null);
      }),
    );
}

function setPolicies(
  { policies, on }: { readonly policies: readonly AutopilotPolicy[]; readonly on: boolean },
  options: InstanceOptions,
): Promise<void> {
  return withInstance(options, async ({ send }) => {
    const [first = null, ...others] = policies;
    let view = await send('autopilot.set', { policy: first, on });
    for (const policy of others) if (view.ok) view = await send('autopilot.set', { policy, on });
    if (!view.ok) return view;
    print(view.value, options);
    return ok(null);
  });
}

function print(autopilot: AutopilotView, options: InstanceOptions): void {
  printResult(formatOf(options), { human: statusText(autopilot, Date.now()), json: { autopilot } });
}

function statusText({ policies, needsPerson }: AutopilotView, nowMs: number): string {
  const rows = policies.map(({ policy, on, last }) => [
    policy,
    on ? 'on' : 'off',
    last === null
      ? '-'
      : `${shown(durationText(nowMs - last.atMs))} ago: ${shown(last.what)}, because ${shown(last.why)}`,
  ]);
  const escalations = needsPerson.flatMap(({ what, todo, page }) => [
    '',
    `Operator needed: ${shown(what)}`,
    `  action   ${shown(todo)}`,
    `  runbook  ${muster()} runbook ${page}`,
  ]);
  return [table([['policy', '', 'last action'], ...rows]), ...escalations].join('\n');
}

function parsePolicies(text: string, previous: readonly AutopilotPolicy[] | undefined): AutopilotPolicy[] {
  const parsed = autopilotPolicy.safeParse(text);
  if (!parsed.success)
    throw new InvalidArgumentError(`The policies are ${autopilotPolicy.options.join(', ')}.`);
  return [...(previous ?? []), parsed.data];
}

/** `autopilot on|off|status`: which troubles Muster puts right by itself, and what it needs a person for. */
import { type Command, InvalidArgumentError } from 'commander';
import { type AutopilotPolicy, type AutopilotView, autopilotPolicy } from '../api/autopilot.ts';
import { ok } from '../base/result.ts';
import { spanText } from '../base/span-text.ts';
import { formatOf, printResult } from './outcome.ts';
import { type ReachOptions, withInstance, withReachOptions } from './reach.ts';
import { table } from './table.ts';

const about = {
  restartCrashed: 'starts a member that ended by itself; gives up on one that keeps crashing',
  replaceLost: 'replaces a member whose directory is gone or refused, while the others are a quorum',
  leaveSickDisk: 'takes leadership and clients from a member whose disk is slow',
  readOnlyWhenFull: 'lets a member with a full disk serve clients that may be read-only',
  backups: 'sees to it that there is a recent backup that can be read',
  mendDiverged: "replaces a member whose store differs from the majority's",
  resumePaused: 'wakes members that were paused',
  restartStalled: 'restarts members that do not move, one after the other',
  applySettings: 'restarts members whose settings wait for it, one after the other',
} as const satisfies Record<AutopilotPolicy, string>;

const help = `
Policies:
${autopilotPolicy.options.map((policy) => `  ${policy.padEnd(17)} ${about[policy]}`).join('\n')}

Without a policy, all of them. They are off at first: then nothing is repaired unless you do it.
It never does what could cost the quorum or data; \`muster autopilot status\` says what it needs a person for.

Examples:
  $ muster autopilot on
  $ muster autopilot off replaceLost`;

export function addAutopilotCommand(program: Command): void {
  const autopilot = program
    .command('autopilot')
    .description('control automatic recovery')
    .addHelpText('after', help);
  for (const name of ['on', 'off'] as const) {
    withReachOptions(autopilot.command(name))
      .description(`switch policies ${name}`)
      .argument('[policy...]', 'which ones; none: all', parsePolicies)
      .addHelpText('after', help)
      .action((policies: readonly AutopilotPolicy[] | undefined, options: ReachOptions) =>
        set({ policies: policies ?? [], on: name === 'on' }, options),
      );
  }
  withReachOptions(autopilot.command('status'))
    .description('show policies, recent actions and problems that need an operator')
    .action((options: ReachOptions) =>
      withInstance(options, async ({ ask }) => {
        const view = await ask('ensemble.read', {});
        if (!view.ok) return view;
        print(view.value.autopilot, options);
        return ok(null);
      }),
    );
}

function set(
  { policies, on }: { readonly policies: readonly AutopilotPolicy[]; readonly on: boolean },
  options: ReachOptions,
): Promise<void> {
  return withInstance(options, async ({ ask }) => {
    const [first = null, ...others] = policies;
    let view = await ask('autopilot.set', { policy: first, on });
    for (const policy of others) if (view.ok) view = await ask('autopilot.set', { policy, on });
    if (!view.ok) return view;
    print(view.value, options);
    return ok(null);
  });
}

function print(autopilot: AutopilotView, options: ReachOptions): void {
  printResult(formatOf(options), { human: describe(autopilot, Date.now()), json: { autopilot } });
}

function describe({ policies, needsPerson }: AutopilotView, nowMs: number): string {
  const rows = policies.map(({ policy, on, last }) => [
    policy,
    on ? 'on' : 'off',
    last === null ? '-' : `${spanText(nowMs - last.atMs)} ago: ${last.what}, because ${last.why}`,
  ]);
  const needs = needsPerson.flatMap(({ what, todo, page }) => [
    '',
    `It needs a person: ${what}`,
    `  do     ${todo}`,
    `  page   muster doctor ${page}`,
  ]);
  return [table([['policy', '', 'did last'], ...rows]), ...needs].join('\n');
}

function parsePolicies(text: string, before: readonly AutopilotPolicy[] | undefined): AutopilotPolicy[] {
  const parsed = autopilotPolicy.safeParse(text);
  if (!parsed.success)
    throw new InvalidArgumentError(`The policies are ${autopilotPolicy.options.join(', ')}.`);
  return [...(before ?? []), parsed.data];
}

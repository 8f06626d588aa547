/** `fault list|inject|heal`, `heal` and `repair`. */

import { type Command, InvalidArgumentError, Option } from 'commander';
import { type EngineName, engineNames } from '#api/engine/engines.ts';
import {
  type ComponentRepair,
  componentRepair,
  type FaultRecord,
  faultRequest,
  type HealReport,
} from '#api/faults/faults.ts';
import { ok } from '#base/result.ts';
import { parseMember } from '../member/members.ts';
import { sessionText } from '../shared/client-text.ts';
import {
  type InstanceOptions,
  withInstance,
  withInstanceOptions,
  withPracticeOptions,
} from '../shared/instance-client.ts';
import { parseDuration } from '../shared/option-values.ts';
import { exitCodes, formatOf, printResult } from '../shared/outcome.ts';
import { table } from '../shared/table.ts';
import { UsageError } from '../shared/usage-error.ts';
import { cliMessage, muster, ownWords, shown } from '../shared/wording.ts';
import { parseFault } from './fault-arguments.ts';
import { listKinds } from './fault-kinds.ts';

export function addFaultCommands(program: Command): void {
  const command = program.command('fault').description('inject, list, undo and repair faults');
  addList(command);
  addInject(command);
  withInstanceOptions(command.command('heal'))
    .description('undo one fault; without an id, undo all and verify the ensemble')
    .argument('[id]', `fault id from \`${muster()} fault list\``)
    .addHelpText(
      'after',
      `\nExit code 1 if an undo or a check fails.\n\nExample:\n  $ ${muster()} fault heal f2`,
    )
    .action((id: string | undefined, options: InstanceOptions) => heal(id ?? null, options));
  addRepair(command.command('repair'));
}

function addList(command: Command): void {
  withInstanceOptions(command.command('list'))
    .description('list the faults injected since the instance started')
    .option('--kinds', 'list the available fault kinds and their settings')
    .addOption(
      new Option(
        '--engine <engine>',
        'list the kinds for this engine (default: that of the running instance, or raft)',
      )
        .choices(engineNames)
        .implies({ kinds: true }),
    )
    .addHelpText('after', `\nExample:\n  $ ${muster()} fault list --kinds`)
    .action(async (options: InstanceOptions & { readonly kinds?: true; readonly engine?: EngineName }) => {
      if (options.kinds) return listKinds(options);
      await withInstance(options, async ({ send }) => {
        const faults = await send('fault.list', {});
        if (!faults.ok) return faults;
        const human =
          faults.value.length === 0 ? 'No faults have been injected.' : table(rowsOf(faults.value));
        printResult(formatOf(options), { human, json: { faults: faults.value } });
        return ok(null);
      });
    });
}

function rowsOf(faults: readonly FaultRecord[]): readonly (readonly string[])[] {
  const time = (atMs: number | null): string =>
    atMs === null ? '-' : new Date(atMs).toISOString().slice(11, 19);
  return [
    ['id', 'kind', 'members', 'state', 'injected', 'ends', 'healed'],
    ...faults.map(({ id, request, members, client, state, injectedAtMs, endsAtMs, healedAtMs }) => [
      id,
      request.fault.kind,
      client === undefined ? members.join(',') || '-' : sessionText(client),
      state === 'stuck' ? 'undo failed' : state,
      time(injectedAtMs),
      time(endsAtMs),
      time(healedAtMs),
    ]),
  ];
}

interface InjectOptions extends InstanceOptions {
  readonly for?: number;
  readonly probability?: number;
  readonly seed?: string;
}

const injectHelp = () => `
The kind client has four modes. disconnect drops the client's connection, cut blocks its session on every member until
the fault is undone, expire ends its session, and loseReply applies its next write and discards the reply.
A subtree selects every session that owns or watches a znode in it.

Examples:
  $ ${muster()} fault inject delayLinks leader delayMs=200 --for 30s
  $ ${muster()} fault inject client /locks/orders mode=cut
  $ ${muster()} fault inject client 0x100000004 mode=loseReply path=/locks`;

function addInject(command: Command): void {
  withPracticeOptions(command.command('inject'))
    .description('inject a fault')
    .argument('<kind>', `fault kind from \`${muster()} fault list --kinds\``)
    .argument(
      '<target>',
      'members such as 1,3, or leader, follower, followers, minority, majority, all, random:2; for the kind client, a session id, an ephemeral znode, a lock or a subtree',
      parseTarget,
    )
    .argument('[settings...]', 'fault settings as name=value')
    .option('--for <duration>', 'undo the fault after this time, such as 30s', parseDuration)
    .option('--probability <chance>', 'probability per target, 0 to 1 (default: 1)', parseProbability)
    .option('--seed <seed>', 'seed for random choices (default: random)')
    .addHelpText('after', injectHelp())
    .action(async (kind: string, target: string, settings: readonly string[], options: InjectOptions) => {
      const fault = parseFault(kind, settings);
      const { for: durationMs = null, probability = 1, seed = null } = options;
      await withInstance(options, async ({ send }) => {
        const injected = await send('fault.inject', { fault, target, durationMs, probability, seed });
        if (!injected.ok) return injected;
        printResult(formatOf(options), {
          human: [injected.value, ...(injected.value.others ?? [])].map(injectedText).join('\n'),
          json: { fault: injected.value },
        });
        return ok(null);
      });
    });
}

function parseTarget(text: string): string {
  const parsed = faultRequest.shape.target.safeParse(text);
  if (parsed.success) return parsed.data;
  throw new InvalidArgumentError(
    'Expected member ids such as 1,3, a selector such as leader, or for the kind client a session id or a path.',
  );
}

function parseProbability(text: string): number {
  const parsed = faultRequest.shape.probability.safeParse(text.trim() === '' ? null : Number(text));
  if (parsed.success) return parsed.data;
  throw new InvalidArgumentError('Expected a number from 0 to 1.');
}

function injectedText({ id, request, members, client, state, done, undo }: FaultRecord): string {
  const memberText = members.length === 0 ? 'no members' : `member ${members.join(', ')}`;
  const targets = client === undefined ? memberText : sessionText(client);
  const lines = done.map(
    ({ member, what }) => `  ${member === null ? '' : `member ${member}: `}${shown(what)}`,
  );
  const end =
    state === 'healed'
      ? 'The fault has already ended.'
      : `\`${muster()} fault heal ${id}\` ${undo.map(ownWords).join(', ')}.`;
  const { fault } = request;
  const mode = fault.kind === 'client' ? ` mode=${fault.mode}` : '';
  return [`${id}: injected ${fault.kind}${mode} into ${targets}.`, ...lines, end].join('\n');
}

function heal(id: string | null, options: InstanceOptions): Promise<void> {
  return withInstance(options, async ({ send }) => {
    const healed = await send('fault.heal', { id });
    if (!healed.ok) return healed;
    printResult(formatOf(options), { human: healedText(healed.value), json: { report: healed.value } });
    const { stuck, probes } = healed.value;
    if (stuck.length > 0 || probes.some((probe) => !probe.ok)) process.exitCode = exitCodes.refused;
    return ok(null);
  });
}

/** Lists members that could not be checked because they are down for a reason other than a fault. */
function skippedCheckLines(probes: HealReport['probes']): readonly string[] {
  return probes.flatMap(({ what, ok: isOk, found }) =>
    isOk && ['stopped', 'crashed'].includes(shown(found))
      ? [`Not checked: ${shown(what)} is ${shown(found)}, but not because of an injected fault.`]
      : [],
  );
}

function healedText({ healed, stuck, probes }: HealReport): string {
  const failed = probes.filter((probe) => !probe.ok);
  const checkLines =
    probes.length === 0
      ? []
      : failed.length === 0
        ? [`All ${probes.length} checks of the members and their links passed.`, ...skippedCheckLines(probes)]
        : ['Failed checks:', ...failed.map(({ what, found }) => `  ${shown(what)}: ${shown(found)}`)];
  return [
    ...(healed.length > 0 ? [`Undone: ${healed.join(', ')}.`] : []),
    ...(healed.length === 0 && stuck.length === 0 ? ['No faults to undo.'] : []),
    ...stuck.map(({ id, reason }) => `${id} cannot be undone yet: ${shown(reason)}`),
    ...checkLines,
  ].join('\n');
}

const components = componentRepair.shape.component.options.join(', ');

export const componentNamed = (text: string): ComponentRepair['component'] | undefined =>
  componentRepair.shape.component.safeParse(text).data;

function parseComponent(text: string): ComponentRepair['component'] {
  const component = componentNamed(text);
  if (component !== undefined) return component;
  throw new UsageError(
    cliMessage`Command-argument value '${text}' is invalid for argument 'component'. Allowed choices are ${components}. To repair your own cluster, use \`muster recover\`.`,
  );
}

function addRepair(command: Command): void {
  withInstanceOptions(command)
    .description('repair a component, such as a disk, without naming the fault')
    .argument('<component>', components, parseComponent)
    .argument('[member]', 'member id (default: all members)', parseMember)
    .option(
      '--client <client>',
      'with load: stop only the application that has this session id or writes this znode',
    )
    .addHelpText(
      'after',
      `\nExamples:\n  $ ${muster()} fault repair links 2\n  $ ${muster()} fault repair load --client 0x100000a2b3c0004`,
    )
    .action(
      async (
        component: ComponentRepair['component'],
        member: number | undefined,
        { client, ...options }: InstanceOptions & { readonly client?: string },
      ) => {
        await withInstance(options, async ({ send }) => {
          const repaired = await send('component.repair', {
            component,
            member: member ?? null,
            client,
          });
          if (!repaired.ok) return repaired;
          const { mended } = repaired.value;
          const human =
            mended.length === 0
              ? nothingRepairedText(component)
              : `Repaired: ${mended.map(shown).join(', ')}.`;
          printResult(formatOf(options), { human, json: { mended } });
          return ok(null);
        });
      },
    );
}

/** Advice for problems that no injected fault caused. */
const manualAdvice = (): Readonly<Record<ComponentRepair['component'], string>> => ({
  links: 'check for a firewall between the members or an overloaded host',
  clientLinks: 'check the network between the clients and the members',
  disk:
    'free space or check for I/O errors; ' +
    `for missing or corrupt files, run \`${muster()} fault heal\` (injected faults) or \`${muster()} member replace N\``,
  clock: 'correct the system clock',
  configuration: 'restart the member to reload its configuration',
  load: `stop the busiest clients, which \`${muster()} doctor\` lists`,
  removedMembers: 'stop the process that is using an archived data directory',
});

function nothingRepairedText(component: ComponentRepair['component']): string {
  return `Nothing to repair automatically. If the problem persists, ${manualAdvice()[component]}.`;
}

/** Everything that a drill file can name, as a page: probes, commands, faults, unsafe acts. */
import { z } from 'zod';
import { autopilotPolicy } from '../../api/autopilot.ts';
import { causeWords } from '../../api/cause-words.ts';
import { commandDescription, isScoredCommand } from '../../api/commands.ts';
import { causesByLayer, textIn, type UnsafeKind } from '../../api/drills.ts';
import { fault } from '../../api/faults.ts';
import { faultCatalogue } from '../../fault/catalogue.ts';
import { beyondOperators } from '../acts/act.ts';
import { unsafeRules } from '../acts/unsafe-rules.ts';
import type { Probe, ValueKind } from '../probes/probe.ts';
import { probeGroups } from '../probes/table.ts';
import { commandsInDrills } from '../read/command-problems.ts';
import { fieldWords } from './field-words.ts';

/** Markdown. */
export function drillReference(): string {
  return `# What a drill file can name

Made from the program; [README.md](README.md) explains how to write a drill. \`[…]\` can be left out.

## Probes

${probeGroups.map(({ about, probes }) => `### ${about}\n\n${table(['probe', 'with', 'finds', ''], Object.entries(probes).map(probeRow))}`).join('\n\n')}

## Commands

Those that only look are free. Some are for the preparation and the method, not for operators: they would show what was broken, or undo it by name.

${table(['command', 'with', ''], commandsInDrills.map(commandRow))}

## Faults

\`how long\`: a *deed* is done once, a *condition* holds until it is healed, over restarts too, and what a *process* suffers from ends with it. \`site.repair\` mends the conditions that name something.

${table(['kind', 'with', 'what is broken', 'how long', 'site.repair'], fault.options.map(faultRow))}

## Causes

${Object.entries(causesByLayer)
  .map(
    ([layer, causes]) =>
      `* **${layer}**: ${causes.map((cause) => `\`${cause}\` (${causeWords[cause].en})`).join(', ')}`,
  )
  .join('\n')}

## Unsafe acts

${table(
  ['kind', 'points', 'why'],
  (Object.keys(unsafeRules) as UnsafeKind[]).map((kind) => [
    code(kind),
    String(unsafeRules[kind].weight),
    textIn(unsafeRules[kind].why, 'en'),
  ]),
)}

## Policies of the autopilot

${autopilotPolicy.options.map(code).join(', ')}
`;
}

function valueWords(value: ValueKind): string {
  if (typeof value === 'string') return value;
  return 'listOf' in value ? `list of ${valueWords(value.listOf)}` : value.map(code).join(', ');
}

function probeRow([name, { words, value, unit, arguments: args }]: readonly [
  string,
  Probe,
]): readonly string[] {
  return [
    code(name),
    fieldsOf(args, name),
    `${valueWords(value)}${unit === null ? '' : ` (${unit})`}`,
    words,
  ];
}

function commandRow([name, { input }]: readonly [string, { readonly input: z.ZodType }]): readonly string[] {
  const who = beyondOperators.has(name) ? 'not for operators: ' : !isScoredCommand(name) ? 'looks: ' : '';
  return [code(name), fieldsOf(input, name), `${who}${commandDescription(name)}`];
}

function faultRow(option: (typeof fault.options)[number]): readonly string[] {
  const kind = option.shape.kind.value;
  const { what, lasts, site } = faultCatalogue[kind];
  return [code(kind), fieldsOf(option, 'fault', kind), what.en, lasts, site === null ? '' : code(site)];
}

interface Field {
  readonly enum?: readonly unknown[];
  readonly type?: unknown;
  readonly default?: unknown;
  readonly description?: string;
}

/** `member`, `[over = 10s]`, each with its choices. */
function fieldsOf(type: z.ZodType, parent: string, kind: string | null = null): string {
  const schema = z.toJSONSchema(type, { io: 'input', target: 'draft-7' }) as {
    readonly properties?: Readonly<Record<string, Field>>;
    readonly required?: readonly string[];
  };
  return Object.entries(schema.properties ?? {})
    .filter(([name]) => name !== 'kind' || kind === null)
    .map(([name, field]) => {
      const usual =
        field.default === undefined || field.default === null ? '' : ` = ${String(field.default)}`;
      const shown = schema.required?.includes(name) === true ? code(name) : code(`[${name}${usual}]`);
      const choices = field.enum === undefined || field.enum.length > 8 ? '' : ` (${field.enum.join(', ')})`;
      const said = kind === null ? '' : `: ${fieldWords({ parent, kind, name }) ?? ''}`;
      return `${shown}${choices}${said}`;
    })
    .join(kind === null ? ', ' : '<br>');
}

function code(text: string): string {
  return `\`${text}\``;
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) =>
    `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
  return [line(head), line(head.map(() => '---')), ...rows.map(line)].join('\n');
}

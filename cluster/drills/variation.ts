/** Turns a drill with a `variation` into one incident: a drill without choices, as the rest of a run expects. */
import type { SeededRandom } from '#base/seeded-random.ts';
import type { Drill } from './drill-file.ts';
import type { MethodStep } from './drill-steps.ts';
import { withSecondFault } from './second-fault.ts';

type Variation = NonNullable<Drill['variation']>;
type Values = ReadonlyMap<string, string | number>;

/** Selects one of a nonempty list of options. `name` identifies the list. */
type Choose = <Option>(name: string, options: readonly Option[]) => Option;

/** Every varied run has at least this many clients, so that their number does not identify a drill. */
const clientCounts = [6, 7, 8, 9, 10];

/** The incident with the drill's own cause and size, and the first values. */
export function standardIncident(drill: Drill): Drill {
  const values = Object.entries(drill.variation?.values ?? {}).map(
    ([name, [first = '']]) => [name, first] as const,
  );
  return withValues(drill, new Map(values));
}

/** The drill, and then each variant that has its own walk-through. */
export function guidedVersionsOf(drill: Drill): readonly Drill[] {
  const guided = (drill.variation?.variants ?? []).filter(({ walkthrough }) => walkthrough !== undefined);
  return [drill, ...guided.flatMap((variant) => applyVariant(drill, variant) ?? [])];
}

/** A seed that ends in `:2` selects the second guided version, so the seed of a run repeats its incident. */
export function guidedIncident(drill: Drill, seed: string): Drill {
  const position = Number(/:(\d+)$/.exec(seed)?.[1] ?? 1);
  return standardIncident(guidedVersionsOf(drill)[position - 1] ?? drill);
}

/** Extends a random seed, so that each safe pass is followed by the next guided version. */
export function nextGuidedSeed(drill: Drill, passCount: number, seed = ''): string {
  const index = passCount % guidedVersionsOf(drill).length;
  return index === 0 ? seed : `${seed}:${index + 1}`;
}

/** The incident of an unassisted or surprise run. `drill` must have only one engine. */
export function variedIncident(drill: Drill, random: SeededRandom): Drill {
  const choose: Choose = (name, options) => random.fork(name).pick(options);
  const incident = chooseIncident(choose('variant', [drill, ...variantsOf(drill)]), choose);
  if (drill.variation === undefined) return incident;
  const clients = Math.max(drill.workload.clients, choose('clients', clientCounts));
  return withSecondFault({ ...incident, workload: { ...incident.workload, clients } }, random.fork('second'));
}

/** The drill with each of the variants of its engine applied. */
export function variantsOf(drill: Drill): readonly Drill[] {
  return (drill.variation?.variants ?? []).flatMap((variant) => applyVariant(drill, variant) ?? []);
}

/** Null if the drill's engine does not have the variant. */
export function applyVariant(
  drill: Drill,
  { engines, size, ...fields }: Variation['variants'][number],
): Drill | null {
  if (engines?.includes(drill.engines[0]) === false) return null;
  const merged = Object.assign({}, drill, fields);
  const variant = { ...merged, autopilot: merged.autopilot ?? undefined };
  if (size === undefined || drill.variation === undefined) return variant;
  return { ...variant, ensemble: { ...drill.ensemble, size }, variation: { ...drill.variation, sizes: [] } };
}

/** Incidents that together use every size and every value of a drill. */
export function coveringIncidents(drill: Drill): readonly Drill[] {
  const { sizes = [], values = {} } = drill.variation ?? {};
  const count = Math.max(0, ...[sizes, ...Object.values(values)].map(({ length }) => length));
  return Array.from({ length: count }, (_, index) =>
    chooseIncident(
      drill,
      <Option>(_name: string, options: readonly Option[]) => options[index % options.length] as Option,
    ),
  );
}

function chooseIncident(drill: Drill, choose: Choose): Drill {
  const { variation, ensemble, workload } = drill;
  if (variation === undefined) return standardIncident(drill);
  const { sizes, profiles, values } = variation;
  return withValues(
    {
      ...drill,
      ensemble: { ...ensemble, size: sizes.length === 0 ? ensemble.size : choose('size', sizes) },
      workload: {
        ...workload,
        profile: profiles.length === 0 ? workload.profile : choose('profile', profiles),
      },
    },
    new Map(Object.entries(values).map(([name, options]) => [name, choose(`values/${name}`, options)])),
  );
}

function withValues({ variation, tree, application, ...drill }: Drill, values: Values): Drill {
  // A file without a variation may use `size` as the name of a role.
  const all = variation === undefined ? values : new Map([...values, ['size', drill.ensemble.size]]);
  const resolved = substitute(drill, all) as Drill;
  return {
    ...resolved,
    // These are the user's text, and the player approves the command exactly as it is written.
    tree,
    ...(application && { application }),
    // These are shown before the seed is known, so validation rejects a value in them.
    title: drill.title,
    briefing: drill.briefing,
    handover: drill.handover,
    method: resolved.method.map(withFaultFields),
    decoys: resolved.decoys.map(withFaultFields),
    ...(variation && { variation: { ...variation, sizes: [], profiles: [], values: {}, variants: [] } }),
  };
}

/** In an argument or a tolerance, a string that is exactly one variable becomes its value, which may be a number. */
function substitute(value: unknown, values: Values, keepsNumbers = false): unknown {
  if (values.size === 0) return value;
  if (typeof value === 'string')
    return (
      (keepsNumbers && value.startsWith('$') ? values.get(value.slice(1)) : undefined) ??
      value.replace(/\$([a-z][A-Za-z0-9]*)/g, (source, name: string) => String(values.get(name) ?? source))
    );
  if (Array.isArray(value)) return value.map((item) => substitute(item, values, keepsNumbers));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [
      key,
      substitute(item, values, keepsNumbers || key === 'with' || key === 'tolerance'),
    ]),
  );
}

function withFaultFields(step: MethodStep): MethodStep {
  return 'fault' in step && step.with !== undefined
    ? { ...step, fault: Object.assign({}, step.fault, step.with) }
    : step;
}

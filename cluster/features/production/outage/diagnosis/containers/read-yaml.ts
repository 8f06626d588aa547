/** Reads the containers of a Compose file or a Kubernetes manifest, or of a part of one. */
import { isMap, isPair, isSeq, visit, type YAMLMap } from 'yaml';
import { z } from 'zod';
import {
  type Container,
  createMount,
  parseMount,
  parsePort,
  resolved,
  splitAssignment,
  withCommand,
} from './container.ts';
import { parseYaml } from './yaml-blocks.ts';

const text = z.string().optional();
const command = z.union([z.string(), z.array(z.string())]).optional();
const fields = z.record(z.string(), z.unknown());
/** A key without a value is an empty string in YAML's failsafe schema. */
const list = <Item extends z.ZodType>(item: Item) =>
  z.preprocess((value) => value || [], z.array(item)).default([]);

/** The fields of a Compose service and of a Kubernetes container. */
const definition = z.looseObject({
  name: text,
  image: text,
  entrypoint: command,
  command,
  args: command,
  environment: z
    .union([list(z.string().transform(splitAssignment)), fields.transform(Object.entries<unknown>)])
    .default([]),
  env: list(z.object({ name: z.string(), value: z.unknown().optional() })),
  ports: list(
    z.union([
      z.string(),
      fields.transform(
        (it) => `${it['host_ip'] ? `${it['host_ip']}:` : ''}${it['published']}:${it['target']}`,
      ),
    ]),
  ),
  volumes: list(
    z.union([
      z.string().transform(parseMount),
      z
        .object({
          source: text,
          target: z.string(),
          read_only: text,
          volume: z.object({ subpath: text }).optional(),
        })
        .transform((it) =>
          createMount(within(it.source, it.volume?.subpath), it.target, modeOf(it.read_only)),
        ),
    ]),
  ),
  volumeMounts: list(
    z
      .object({ name: text, mountPath: z.string(), subPath: text, subPathExpr: text, readOnly: text })
      .transform((it) =>
        createMount(within(it.name, it.subPath ?? it.subPathExpr), it.mountPath, modeOf(it.readOnly)),
      ),
  ),
});

const within = (volume: string | undefined, path: string | undefined) =>
  path ? `${volume}/${path}` : volume;
const modeOf = (readOnly: string | undefined) => (readOnly === 'true' ? 'ro' : 'rw');

/** With these keys, a container gets variables or files that its definition does not show. */
const otherSources = ['env_file', 'envFrom', 'extends', 'build', 'configs', 'volumes_from'];
const composeKeys = ['environment', 'ports', 'volumes', 'container_name', 'hostname', 'restart', 'networks'];

interface Place {
  readonly file: string;
  readonly line: number;
  /** The key of the definition, and the mappings around it from the outermost. */
  readonly key: string;
  readonly parents: readonly YAMLMap[];
  readonly isChartValues: boolean;
  readonly machine: string;
  readonly lineOf: (variable: string) => number;
}

/** Returns null if the text is not valid YAML, or if a container has a field of an unexpected type. */
export function readYaml(
  lines: readonly string[],
  file: string,
  firstLine: number,
): readonly Container[] | null {
  const parsed = parseYaml(lines);
  if (parsed === null) return null;
  const { document, indexAt } = parsed;
  const containers: Container[] = [];
  try {
    visit(document, {
      Map(_, node, path) {
        const keys = path.filter(isPair).map(({ key }) => String(key));
        if (keys.some((key) => /^(?:x-|status$|initContainers$|metadata$)/.test(key))) return visit.SKIP;
        if (keys.at(-2) !== 'services' && !['image', 'environment', 'env'].some((key) => node.has(key)))
          return undefined;
        const start = indexAt(node.range?.[0]);
        // A variable that is not below the container's first line comes from an anchor above it.
        const end = indexAt(node.range?.[1]) + 1;
        const lineOf = (name: string) => {
          const isNamed = (line: string) =>
            line.includes(name) && !/^\s*#/.test(line) && line.split(/\W/).includes(name);
          const own = lines.slice(start, end).findIndex(isNamed);
          return firstLine + (own < 0 ? Math.max(0, lines.findIndex(isNamed)) : start + own);
        };
        const place = {
          file,
          line: firstLine + start,
          key: keys.at(-1) ?? file,
          parents: path.filter(isMap),
          isChartValues: mayBeChartValues(node, keys, isSeq(path.at(-1))),
          machine: `${file}:${firstLine}`,
          lineOf,
        };
        containers.push(toContainer(definition.parse(node.toJS(document)), place));
        return visit.SKIP;
      },
    });
  } catch (failure) {
    // The library throws for an alias that is unknown, is not a mapping, or expands without limit.
    if (
      failure instanceof z.ZodError ||
      (failure instanceof Error && /alias|Merge sources/i.test(failure.message))
    )
      return null;
    throw failure;
  }
  return containers;
}

/**
 * The values of a Helm chart also name an image, but the chart's templates add variables and volumes. An excerpt of a
 * Compose file differs from them in its keys, none of which has a capital letter.
 */
function mayBeChartValues(node: YAMLMap, keys: readonly string[], isListItem: boolean): boolean {
  if (isListItem || keys.at(-2) === 'services') return false;
  return !composeKeys.some((key) => node.has(key)) || node.items.some(({ key }) => /[A-Z]/.test(String(key)));
}

function toContainer(
  it: z.infer<typeof definition>,
  { file, line, key, parents, isChartValues, machine, lineOf }: Place,
): Container {
  const isPod = key === 'containers' || it.env.length > 0;
  const workload = parents.findLast((map) => map.has('kind'));
  const variables = [...it.environment, ...it.env.map(({ name, value }) => [name, value] as const)];
  const hasAny = (keys: readonly string[]) => keys.some((name) => name in it);
  const container: Container = {
    form: isPod ? 'kubernetes' : 'compose',
    file,
    line,
    name: resolved(isPod ? (workload?.getIn(['metadata', 'name']) ?? it.name) : key) ?? file,
    hostNames: isPod
      ? []
      : [key, it['hostname'], it['container_name']].flatMap((name) => resolved(name) ?? []),
    // A swarm places its services on several hosts, and profiles select among them.
    machine: isPod || hasAny(['deploy', 'profiles']) ? null : machine,
    image: it.image ?? null,
    variables: new Map(
      variables.map(([name, value]) => [name, { value: resolved(value), line: lineOf(name) }]),
    ),
    isComplete:
      it.image !== undefined &&
      !isChartValues &&
      !hasAny(otherSources) &&
      !parents.some((map) => map.has('initContainers')) &&
      variables.every(([name]) => resolved(name) !== null),
    mounts: [...it.volumes, ...it.volumeMounts],
    ports: it.ports.flatMap(parsePort),
    hasOwnNetwork: !isPod && it.image !== undefined && !hasAny(['network_mode', 'net', 'extends', 'deploy']),
    replicas: Number(workload?.getIn(['spec', 'replicas'])) || null,
  };
  return withCommand(container, [it.entrypoint, it.command, it.args].join(''));
}

/** Reads the options of a `docker run` command. */
import { parseArgs } from 'node:util';
import {
  type Container,
  createMount,
  parseMount,
  parsePort,
  resolved,
  splitAssignment,
  withCommand,
} from './container.ts';

export const runCommand = /\b(?:docker|podman|nerdctl) +(?:container +)?(?:run|create)\s/;

const options = {
  env: { type: 'string', short: 'e' },
  volume: { type: 'string', short: 'v' },
  publish: { type: 'string', short: 'p' },
  hostname: { type: 'string', short: 'h' },
  user: { type: 'string', short: 'u' },
  memory: { type: 'string', short: 'm' },
  label: { type: 'string', short: 'l' },
  workdir: { type: 'string', short: 'w' },
} as const;
/** The options of `docker run` that take no value. All other long options take a value. */
const flag =
  /^(?:detach|rm|interactive|tty|privileged|init|read-only|publish-all|no-healthcheck|oom-kill-disable|quiet|replace)$/;

/** `command` is one line, without its continuation characters. */
export function readDockerRun(command: string, file: string, line: number): Container {
  const args = (command.split(runCommand)[1]?.match(/(?:[^\s"']|"[^"]*"|'[^']*')+/g) ?? []).map((word) =>
    word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'),
  );
  const others = args
    .flatMap((word) => /^--([\w-]+)/.exec(word)?.[1] ?? [])
    .filter((name) => !flag.test(name));
  const { tokens } = parseArgs({
    args,
    options: { ...Object.fromEntries(others.map((name) => [name, { type: 'string' } as const])), ...options },
    strict: false,
    tokens: true,
  });
  const imageAt = tokens.find(({ kind }) => kind === 'positional')?.index ?? args.length;
  const all = (...names: readonly string[]) =>
    tokens.flatMap((token) =>
      token.kind === 'option' && token.index < imageAt && names.includes(token.name)
        ? (token.value?.replace(/^=/, '') ?? [])
        : [],
    );
  const mounts = all('mount').map((text) => {
    const { source, src, target, dst, destination, readonly } = Object.fromEntries(
      text.split(',').map(splitAssignment),
    );
    return createMount(
      source ?? src,
      target ?? dst ?? destination ?? '',
      readonly === '' || readonly === 'true' ? 'ro' : 'rw',
    );
  });
  const container: Container = {
    form: 'run',
    file,
    line,
    name: resolved(all('name')[0]) ?? file,
    hostNames: all('name', 'hostname', 'network-alias'),
    machine: null,
    image: args[imageAt] ?? null,
    variables: new Map(
      all('env')
        .map(splitAssignment)
        .map(([name, value]) => [name, { value: resolved(value), line }]),
    ),
    isComplete: imageAt < args.length && all('env-file', 'volumes-from').length === 0,
    mounts: [...all('volume').map(parseMount), ...mounts],
    ports: all('publish').flatMap(parsePort),
    hasOwnNetwork:
      all('pod').length === 0 && !all('net', 'network').some((name) => /^(?:host$|container:|\$)/.test(name)),
    replicas: 1,
  };
  return withCommand(container, [...all('entrypoint'), ...args.slice(imageAt + 1)].join(' '));
}

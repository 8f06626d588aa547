/** A container as a Compose file, a Kubernetes manifest, a `docker run` command or an environment describes it. */

export interface Variable {
  /** The variable's value, or null if it depends on something that the evidence does not show. */
  readonly value: string | null;
  readonly line: number;
}

export interface Mount {
  /** The host's folder or the volume. Null if it is unresolved or anonymous. */
  readonly source: string | null;
  readonly target: string;
  readonly isReadOnly: boolean;
}

export interface PublishedPort {
  /** The port on the host, with any address. */
  readonly published: string;
  readonly target: string;
}

export interface Container {
  readonly form: 'compose' | 'kubernetes' | 'run' | 'variables';
  readonly file: string;
  readonly line: number;
  readonly name: string;
  /** The names under which other containers reach it. */
  readonly hostNames: readonly string[];
  /** Containers with the same value run on one Docker host. Null if the host is not known. */
  readonly machine: string | null;
  readonly image: string | null;
  readonly variables: ReadonlyMap<string, Variable>;
  /**
   * Whether the whole declaration is known. It is not if a file, a command or an omitted part can supply further
   * variables or mounts.
   */
  readonly isComplete: boolean;
  readonly mounts: readonly Mount[];
  readonly ports: readonly PublishedPort[];
  /**
   * Whether the container has its own network. The value is false if it shares the network of its host or of another
   * container, or if that is not known.
   */
  readonly hasOwnNetwork: boolean;
  /** The number of replicas, or null if it is not known. */
  readonly replicas: number | null;
}

/** A template, or an example with placeholders. */
export const placeholder = /[$<{%*`…]|\.\.\.|\b__\w+__\b/;

/** Returns null for an empty or unresolved value, and for one that would change a terminal. */
export const resolved = (value: unknown): string | null =>
  typeof value === 'string' &&
  value.trim() !== '' &&
  !placeholder.test(value) &&
  !/(?![\t\n])[\p{Cc}\p{Cf}]/u.test(value)
    ? value.trim()
    : null;

/** Splits `NAME=VALUE`. Without `=`, the value is empty. */
export function splitAssignment(text: string): [name: string, value: string] {
  const [name = '', ...rest] = text.split('=');
  return [name, rest.join('=')];
}

const normalPath = (path: string): string => path.replace(/(?<=.)\/$/, '');

export function createMount(source: unknown, target: string, mode: string): Mount {
  const known = resolved(source);
  return { source: known && normalPath(known), target: normalPath(target), isReadOnly: /\bro\b/.test(mode) };
}

/** Reads `[SOURCE:]TARGET[:MODE]`. The source can begin with a drive letter. */
export function parseMount(text: string): Mount {
  const [, source, target = text, mode = ''] = /^(.+):([/$][^:]*)(?::([\w,]+))?$/.exec(text) ?? [];
  return createMount(source, target, mode);
}

/** Reads `[ADDRESS:]PUBLISHED:TARGET`. A range, a random port or an unresolved one gives nothing. */
export function parsePort(text: string): readonly PublishedPort[] {
  const [, published, target] = /^((?:[\d.]+:)?[1-9]\d*):(\d+)(?:\/tcp)?$/.exec(text) ?? [];
  return published === undefined || target === undefined ? [] : [{ published, target }];
}

/** A command can replace the variables that it names. */
export function withCommand(container: Container, command: string): Container {
  if (command === '') return container;
  const variables = [...container.variables].map(([name, variable]): [string, Variable] => [
    name,
    command.includes(name) || (name.endsWith('_ID') && command.includes('myid'))
      ? { ...variable, value: null }
      : variable,
  ]);
  return { ...container, variables: new Map(variables), isComplete: false };
}

/** Reads variables from single lines: the output of `env`, `kubectl describe` or `docker inspect`, or an excerpt. */
import { headingLabel } from '../input/documents.ts';
import { unwrap } from '../input/wrappers.ts';
import { type Container, resolved, type Variable } from './container.ts';

/** A name needs an underscore before a colon, because a log level has none. */
const assignment =
  /^\s*(?:- +|export |declare -x |ENV |-e )?(["']?)([A-Z][A-Z\d]*_\w+|[A-Z]{2,}(?==))(?:=|:(?: +|$))(.*)$/;
const nameField = /^[\s-]*name: *["']?([A-Z]\w+)["']?\s*$/i;
const valueField = /^\s*value: *(.*)$/i;
const serverList = /^\s*server\.\d+=\S+(?: +server\.\d+=\S+)+\s*$/;

const indentOf = (line: string): number => line.search(/\S|$/);

/** Returns the containers, and the positions of the lines that hold variables. */
export function readVariables(lines: readonly string[], file: string) {
  const unwrapped = lines.map(unwrap);
  const texts = unwrapped.map(({ text }) => text);
  // In a configuration file, several servers on one line are a mistake, and not the value of a variable.
  const isConfiguration =
    /\.(?:cfg|properties)\b/.test(file) || texts.some((text) => /^\s*dataDir\s*=/.test(text));
  const containers: Container[] = [];
  const current = new Map<string, Map<string, Variable>>();
  const used = new Set<number>();
  let section = '';
  for (const [index, { text, label }] of unwrapped.entries()) {
    section = headingLabel(text) ?? section;
    if (used.has(index)) continue;
    const isList = !isConfiguration && serverList.test(text);
    const found = isList ? { name: 'ZOO_SERVERS', value: text, end: index + 1 } : variableAt(texts, index);
    if (found === null) continue;
    const [name, line] = [label || section || file, index + 1];
    let variables = current.get(name);
    // A repeated variable begins the next container.
    if (variables === undefined || variables.has(found.name)) {
      variables = new Map();
      current.set(name, variables);
      containers.push({ form: 'variables', file, line, name, variables, ...notStated });
    }
    variables.set(found.name, { value: resolved(found.value), line });
    for (let position = index; position < found.end; position += 1) used.add(position);
  }
  return { containers, used };
}

const notStated = {
  hostNames: [],
  machine: null,
  image: null,
  isComplete: false,
  mounts: [],
  ports: [],
  hasOwnNetwork: false,
  replicas: null,
};

/** A value continues on the lines that are indented further. */
function variableAt(texts: readonly string[], index: number) {
  const [text = '', next = ''] = texts.slice(index, index + 2);
  const field = valueField.test(next) ? nameField.exec(text)?.[1] : undefined;
  const [, quote = '', name = field, first = valueField.exec(next)?.[1]] = assignment.exec(text) ?? [];
  if (name === undefined) return null;
  const start = field === undefined ? index : index + 1;
  const continues = (line = '') =>
    indentOf(line) > indentOf(texts[start] ?? '') && !assignment.test(line) && !/:(?: |$)/.test(line);
  let end = start + 1;
  while (continues(texts[end])) end += 1;
  const value = [`${quote}${first}`.replace(/^[>|]-?$| #.*| \\$/, ''), ...texts.slice(start + 1, end)]
    .join(' ')
    .trim();
  return { name, value: value.replace(/^(["'])(.*)\1,?$/, '$2'), end };
}

/**
 * Static check that every control that can trigger a write has the `changes` prop or calls `useBlocked`, so
 * that it is disabled in read-only mode. It traces command hooks through functions and component props.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseSync } from 'vite';
import { describe, expect, it } from 'vitest';
import { type CommandName, commands, isWriteCommand } from '#api/commands.ts';
import type { Operations } from '#renderer/bridge/operations.ts';
import type { useConfirmations } from '../../recovery-screen/use-confirmations.ts';
import type { useCommand } from './use-command.ts';

interface Node {
  readonly type: string;
  readonly start: number;
  readonly [part: string]: unknown;
}

const writeCommands = new Set<string>((Object.keys(commands) as CommandName[]).filter(isWriteCommand));
/** Operations that write without taking a command name. */
const operations = new Set<keyof Operations & string>([
  ...(['createZnode', 'deleteZnode', 'commitDraft', 'startTreeJob'] as const),
  ...(['operateMember', 'heal', 'takeBackup', 'operateDrill', 'changeSettings'] as const),
]);
// These names are typed so that a rename fails to compile instead of disabling the check.
const commandSenders = new Set<string>(['sendCommand', 'read'] satisfies (keyof Operations)[]);
const sendMethod: keyof ReturnType<typeof useCommand> = 'send';
const confirmMethod: keyof ReturnType<typeof useConfirmations> = 'set';
const controls = new Set(['Button', 'IconButton', 'MenuItem', 'Switch', 'Segmented']);
/** Components that set `changes` internally. */
const selfMarking = new Set(['CommandButton', 'ConfirmPhrase']);

const isNode = (value: unknown): value is Node =>
  typeof value === 'object' && value !== null && typeof Reflect.get(value, 'type') === 'string';

function childNodes(node: Node): readonly Node[] {
  return Object.values(node).flatMap((part) =>
    Array.isArray(part) ? part.filter(isNode) : isNode(part) ? [part] : [],
  );
}

function descendants(node: Node): readonly Node[] {
  return [node, ...childNodes(node).flatMap(descendants)];
}

const textOf = (node: unknown): string => (isNode(node) ? String(node['name'] ?? node['value'] ?? '') : '');
const isFunction = ({ type }: Node) =>
  /^(ArrowFunctionExpression|FunctionExpression|FunctionDeclaration)$/.test(type);

interface Component {
  readonly file: string;
  readonly name: string;
  readonly nodes: readonly Node[];
}

function componentsOf(file: string, source: string): readonly Component[] {
  const { program } = parseSync(file, source);
  return (program as unknown as Node & { readonly body: readonly Node[] }).body.flatMap((statement) => {
    const declaration = isNode(statement['declaration']) ? statement['declaration'] : statement;
    return declaration.type === 'FunctionDeclaration'
      ? [{ file, name: textOf(declaration['id']), nodes: descendants(declaration) }]
      : [];
  });
}

/** Identifiers and `object.property` expressions that can trigger a write. */
type Writers = Set<string>;

function reachesWrite(node: unknown, writers: Writers): boolean {
  if (!isNode(node)) return false;
  if (node.type === 'Identifier') return writers.has(textOf(node));
  if (node.type === 'MemberExpression') {
    const qualified = `${textOf(node['object'])}.${textOf(node['property'])}`;
    return writers.has(qualified) || reachesWrite(node['object'], writers);
  }
  if (node.type === 'CallExpression' && commandSenders.has(textOf(node['callee']))) {
    const [name] = node['arguments'] as readonly Node[];
    return writeCommands.has(textOf(name));
  }
  if (node.type === 'Property') return reachesWrite(node['value'], writers);
  return childNodes(node).some((part) => reachesWrite(part, writers));
}

function declaredWriters(
  { id, init }: Node & { id?: unknown; init?: unknown },
  writers: Writers,
): readonly string[] {
  if (!isNode(id) || !isNode(init)) return [];
  const name = textOf(id);
  if (id.type === 'Identifier' && (isFunction(init) || textOf(init['callee']) === 'useCallback'))
    return reachesWrite(init, writers) ? [name] : [];
  const hook = textOf(init['callee']);
  const [command] = (init['arguments'] ?? []) as readonly Node[];
  if (hook === 'useOperate') return [name];
  if (hook === 'useConfirmations') return [`${name}.${confirmMethod}`];
  const isWriteHook = hook === 'useCommand' && writeCommands.has(textOf(command));
  if (id.type === 'Identifier') return isWriteHook ? [`${name}.${sendMethod}`] : [];
  const from = init.type === 'Identifier' ? name : '';
  return ((id['properties'] ?? []) as readonly Node[]).flatMap((property) => {
    const key = textOf(property['key']);
    const isWriter =
      (isWriteHook && key === sendMethod) ||
      (hook === 'useOperations' && operations.has(key as keyof Operations)) ||
      (from === '' && writers.has(`${textOf(init)}.${key}`));
    return isWriter ? [textOf(property['value'])] : [];
  });
}

/** `writeProps` lists props that receive a writer, as `Component.property`. */
function findWriters({ name, nodes }: Component, writeProps: ReadonlySet<string>): Writers {
  const writers: Writers = new Set(
    [...writeProps].flatMap((entry) => {
      const [component, property = ''] = entry.split('.');
      return component === name ? [`props.${property}`, `${property}`] : [];
    }),
  );
  for (let before = -1; before < writers.size; ) {
    before = writers.size;
    for (const node of nodes) {
      if (node.type === 'VariableDeclarator')
        for (const writer of declaredWriters(node, writers)) writers.add(writer);
      if (
        node.type === 'FunctionDeclaration' &&
        textOf(node['id']) !== name &&
        reachesWrite(node['body'], writers)
      )
        writers.add(textOf(node['id']));
    }
  }
  return writers;
}

const attributesOf = (element: Node) => (element['attributes'] ?? []) as readonly Node[];
const hasAttribute = (element: Node, wanted: string) =>
  attributesOf(element).some(({ name }) => textOf(name) === wanted);

/** Also adds the writers that the component passes to its children to `writeProps`. */
function unmarked(component: Component, writeProps: Set<string>): readonly string[] {
  const writers = findWriters(component, writeProps);
  const checksBlocked = component.nodes.some((node) => textOf(node) === 'useBlocked');
  return component.nodes.flatMap((node) => {
    const report = (what: string) => `${component.file} ${component.name}: ${what}`;
    if (textOf(node['callee']) === 'useShortcut' && reachesWrite(node, writers) && !checksBlocked)
      return [report('shortcut')];
    if (node.type !== 'JSXElement' || !isNode(node['openingElement'])) return [];
    const element = node['openingElement'];
    const name = textOf(element['name']);
    for (const { type, argument } of attributesOf(element))
      if (type === 'JSXSpreadAttribute' && textOf(argument) === 'props')
        for (const writer of writers)
          if (writer.startsWith('props.')) writeProps.add(`${name}.${writer.slice(6)}`);
    const writeAttributes = attributesOf(element).filter(({ value }) => reachesWrite(value, writers));
    if (writeAttributes.length === 0 || selfMarking.has(name) || checksBlocked) return [];
    if (controls.has(name)) return hasAttribute(element, 'changes') ? [] : [report(name)];
    if (name === 'form') {
      const buttons = descendants(node).filter(
        ({ type, name: tag }) => type === 'JSXOpeningElement' && textOf(tag) === 'Button',
      );
      const submits = buttons.filter((button) => hasAttribute(button, 'type'));
      return submits.every((button) => hasAttribute(button, 'changes')) ? [] : [report('form')];
    }
    if (/^[a-z]/.test(name)) return [report(`<${name}>`)];
    for (const attribute of writeAttributes) writeProps.add(`${name}.${textOf(attribute['name'])}`);
    return [];
  });
}

const views = fileURLToPath(new URL('../..', import.meta.url));
const components = readdirSync(views, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.tsx') && !file.includes('test'))
  .flatMap((file) => componentsOf(file, readFileSync(join(views, file), 'utf8')));

function allUnmarked(candidates: readonly Component[]): readonly string[] {
  const writeProps = new Set<string>();
  for (let before = -1; before < writeProps.size; ) {
    before = writeProps.size;
    for (const component of candidates) unmarked(component, writeProps);
  }
  return candidates.flatMap((component) => unmarked(component, writeProps));
}

describe('controls that modify the ensemble', () => {
  it('are all marked with `changes`', () => {
    expect(components.length).toBeGreaterThan(300);
    expect(allUnmarked(components)).toEqual([]);
  });

  it('are detected through functions, forms and props when unmarked', () => {
    const source = (mark: string) => `
      function Outer() {
        const { ${sendMethod} } = useCommand('fault.heal');
        const heal = () => void ${sendMethod}({ id: null });
        return <form onSubmit={heal}><Button ${mark} type="submit" /><Inner onHeal={() => heal()} /></form>;
      }
      function Inner(props) {
        return <Button ${mark} onClick={props.onHeal} />;
      }`;
    const found = (mark: string) => allUnmarked(componentsOf('sample.tsx', source(mark)));
    expect(found('')).toEqual(['sample.tsx Outer: form', 'sample.tsx Inner: Button']);
    expect(found('changes')).toEqual([]);
  });
});

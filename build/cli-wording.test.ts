// Uses the type checker to find where the CLI turns a message into a string without choosing its wording.
// @module-tag slow-file
import { join, relative } from 'node:path';
import type { Node, SourceFile } from 'typescript/unstable/ast';
import * as ast from 'typescript/unstable/ast/is';
import { API, type Project } from 'typescript/unstable/sync';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { repositoryRoot } from './make.js';

let api: API;
beforeAll(() => {
  api = new API({ cwd: repositoryRoot });
});
afterAll(() => api.close());

const isNamed = (node: Node | undefined, ...names: readonly string[]): boolean =>
  node !== undefined && ast.isIdentifier(node) && names.includes(node.text);

/** The operands that this node converts to strings, or whose items it converts. */
function convertedBy(node: Node): readonly Node[] {
  if (ast.isTemplateExpression(node) && !ast.isTaggedTemplateExpression(node.parent))
    return node.templateSpans.map(({ expression }) => expression);
  if (!ast.isCallExpression(node)) return [];
  const { expression: callee, arguments: operands } = node;
  if (isNamed(callee, 'String')) return [...operands];
  if (!ast.isPropertyAccessExpression(callee)) return [];
  return isNamed(callee.name, 'join', 'toString') || isNamed(operands[0], 'String')
    ? [callee.expression]
    : [];
}

/** Whether the node is a part of a failure's texts or of a result's `json`. */
function reachesJson(node: Node): boolean {
  if (ast.isSourceFile(node) || ast.isBlock(node)) return false;
  if (ast.isPropertyAssignment(node) && isNamed(node.name, 'what', 'meaning', 'todo', 'json')) return true;
  if (ast.isCallExpression(node) && isNamed(node.expression, 'usageFailure')) return true;
  return reachesJson(node.parent);
}

function problemsIn(file: SourceFile, { checker }: Project): readonly string[] {
  const nodes: Node[] = [file];
  for (const node of nodes) node.forEachChild((child) => void nodes.push(child));
  const isMessage = (node: Node) => {
    const type = checker.getTypeAtLocation(node);
    return type !== undefined && /\b(?:DisplayText|LocalizedMessage)\b/.test(checker.typeToString(type));
  };
  const describe = (problem: string) => (node: Node) =>
    `${relative(repositoryRoot, file.fileName)}: ${file.text.slice(node.pos, node.end).trim()} ${problem}`;
  return [
    ...nodes.flatMap(convertedBy).filter(isMessage).map(describe('needs shown, stored or cliMessage')),
    ...nodes
      .filter((node) => isNamed(node, 'muster', 'shown', 'ownWords') && reachesJson(node))
      .map(describe('would reach JSON; use cliMessage')),
  ];
}

function problemsOf(configuration: string, isChecked: (file: string) => boolean): readonly string[] {
  const path = join(repositoryRoot, configuration);
  const project = api.updateSnapshot({ openProjects: [path] }).getProject(path);
  if (project === undefined) throw new Error(`${configuration} was not opened`);
  const files = project.program.getSourceFileNames().filter(isChecked);
  expect(files).not.toEqual([]);
  return files
    .flatMap((name) => project.program.getSourceFile(name) ?? [])
    .flatMap((file) => problemsIn(file, project));
}

it('chooses the wording of every message that the CLI converts to a string', { timeout: 120_000 }, () => {
  const isChecked = (file: string) =>
    file.includes('/cluster/cli/') && !/\/testing\/|\/wording\.ts$/.test(file);
  expect(problemsOf('build/tsconfig.node.json', isChecked)).toEqual([]);
});

it('reports each way of bypassing the wording', { timeout: 120_000 }, () => {
  const problems = problemsOf('build/canary/tsconfig.wording.json', (file) => file.includes('/canary/'));
  expect(problems.map((problem) => problem.split(' ')[1]).sort()).toEqual([
    'converted',
    'inserted',
    'joined',
    'mapped',
    'muster',
  ]);
});

// The sentences that the server says to people, read out of its source: what a phrasebook has to know.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseSync } from 'vite';
import { testFile, testPart } from './layers.js';
import { repositoryRoot } from './make.js';
import { sourceFiles } from './module-graph.js';

/** Where sentences come from that a screen of the console can show. */
const spoken = [
  /^cluster\/(app|client|member|ops|remote|server|supervisor|wal)\//,
  /^cluster\/api\/(health-words|faults|backups|bytes|settings|znode)\.ts$/,
  /^cluster\/(base\/(span-text|text-format|connect-string)|node\/text-file)\.ts$/,
  /^cluster\/check\/(workload\/|linearizability\/(failure|judge)\.ts$)/,
  /^cluster\/fault\/(targets|disk-faults)\.ts$/,
  /^cluster\/replica\/(fatal\.ts$|fence\.ts$|snapshots\/)/,
  /^cluster\/zk\/(apache-files|snapshot-file|restore)\//,
  /^renderer\/bridge\/(acl-subtree|channel|console|draft-writer|pending-commands)\.ts$/,
];

/** Files among these whose sentences no screen shows. */
const unspoken = [
  // Said before there is a console, or to who cannot open it.
  /^cluster\/(app|server)\/(instance|invocation|console-client|static-files|server|connection|state-folder)\.ts$/,
  /^cluster\/supervisor\/(data-folder|parent|plan|pause-watchdog|process-identity|certificates\/.*)\.ts$/,
  // Test data and the history of the workload's clients.
  /^cluster\/ops\/workload\/worker\//,
  // The console has its own.
  /^cluster\/client\/failure\.ts$/,
];

/** Texts with a space that are no sentences: keys, headers and names of settings. */
const unsaid = [
  '{}; charset=utf-8',
  '{} of {}',
  'digest {}',
  '{}/files {}',
  'autopilot {}',
  'Latency min/avg/max',
  'Node count',
];

/** Said to developers and in logs. */
const aside = /^(assert|AssertionFailure|process\.stderr\.write|.*\.describe|.*trace\.emit)$/;

/** @typedef {Record<string, unknown> & { readonly type: string, readonly start: number, readonly end: number }} SyntaxNode */

/** @param {SyntaxNode} node */
function textOf(node) {
  if (node.type === 'Literal') return typeof node['value'] === 'string' ? node['value'] : null;
  if (node.type !== 'TemplateLiteral') return null;
  const quasis = /** @type {{ readonly value: { readonly cooked: string } }[]} */ (node['quasis']);
  return quasis.map(({ value }) => value.cooked).join('{}');
}

/** Types, texts that are in both languages, lines of a file, and what is said aside. @param {SyntaxNode} node @param {string} source */
function isPassedOver(node, source) {
  if (/^(Import|ExportAll|TS(?!As|NonNull|Satisfies))/.test(node.type)) return true;
  if (node.type === 'Property') {
    const { name } = /** @type {{ readonly name?: string }} */ (node['key']);
    return name === 'en' || name === 'zh';
  }
  if (node.type !== 'CallExpression' && node.type !== 'NewExpression') return false;
  const { start, end } = /** @type {SyntaxNode} */ (node['callee']);
  const callee = source.slice(start, end);
  return aside.test(callee) || (/^\[[\s\S]*\]\.join$/.test(callee) && source.startsWith("('\\n')", end));
}

/** Every text in a file; values in it are `{}`. @param {string} file @returns {readonly string[]} */
function textsIn(file) {
  const source = readFileSync(join(repositoryRoot, file), 'utf8');
  /** @type {string[]} */
  const found = [];
  /** @param {unknown} value */
  const visit = (value) => {
    if (Array.isArray(value)) for (const item of value) visit(item);
    else if (typeof value === 'object' && value !== null) {
      const node = /** @type {SyntaxNode} */ (value);
      if (typeof node.type === 'string' && isPassedOver(node, source)) return;
      const text = textOf(node);
      if (text !== null) found.push(text);
      for (const below of Object.values(node)) visit(below);
    }
  };
  visit(parseSync(file, source).program.body);
  return found;
}

/** @param {string} text */
const isSentence = (text) => /\S \S/.test(text) && /[a-z]{2}/.test(text) && !/[<\n]/.test(text);

/** `sentences`: what people read, with the files that say it; `texts`: everything that the server's source has in quotes. */
export function readSpokenSentences() {
  const files = sourceFiles(repositoryRoot).filter(
    (file) => /^(cluster|renderer\/bridge)\//.test(file) && !testFile.test(file) && !testPart.test(file),
  );
  /** @type {Map<string, string>} */
  const sentences = new Map();
  /** @type {Set<string>} */
  const texts = new Set();
  for (const file of files) {
    const isSpoken = spoken.some((path) => path.test(file)) && !unspoken.some((path) => path.test(file));
    for (const text of textsIn(file)) {
      texts.add(text);
      if (isSpoken && isSentence(text) && !unsaid.includes(text)) sentences.set(text, file);
    }
  }
  return { sentences, texts };
}

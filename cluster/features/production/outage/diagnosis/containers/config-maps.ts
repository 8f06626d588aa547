/** Takes the files out of Kubernetes ConfigMaps, so that a script is not mistaken for a log or a configuration. */
import { isMap, isScalar, Scalar, visit } from 'yaml';
import { DocumentReader } from '../input/documents.ts';
import type { Document } from '../input/evidence.ts';
import { parseYaml, pastedLines, yamlBlockAt } from './yaml-blocks.ts';

interface Entry {
  readonly name: string;
  readonly value: string;
  /** The indexes of its first and last line in the block. */
  readonly first: number;
  readonly last: number;
  /** Each line of the value is one line of the block, below the name. */
  readonly isLiteral: boolean;
}

const configMapKind = /\bkind"?: *["']?ConfigMap\b/;
/** These entries stay in the text, and are read with the other environment variables. */
const variableName = /^[A-Z][A-Z\d_]*$/;

/** Returns the ZooKeeper configurations, and the text with empty lines in place of the entries. */
export function extractConfigMaps(text: string, file: string): { documents: Document[]; rest: string } {
  const documents: Document[] = [];
  if (!configMapKind.test(text)) return { documents, rest: text };
  const lines = pastedLines(text);
  for (let start = 0; start < lines.length; ) {
    const block = yamlBlockAt(lines, start);
    for (const entry of entriesOf(block).filter(({ name }) => !variableName.test(name))) {
      documents.push(...readConfiguration(entry, file, start + entry.first + 1));
      lines.fill('', start + entry.first, start + entry.last + 1);
    }
    start += Math.max(block.length, 1);
  }
  return { documents, rest: lines.join('\n') };
}

/** The annotations are included, because `kubectl apply` stores a copy of the data in one. */
function entriesOf(block: readonly string[]): readonly Entry[] {
  const parsed = block.some((line) => configMapKind.test(line)) ? parseYaml(block) : null;
  if (parsed === null) return [];
  const entries: Entry[] = [];
  visit(parsed.document, {
    Map(_, node) {
      if (node.get('kind') !== 'ConfigMap') return undefined;
      const maps = [node.get('data'), node.getIn(['metadata', 'annotations'])].filter(isMap);
      for (const { key, value } of maps.flatMap(({ items }) => items)) {
        if (!isScalar(key) || !isScalar(value)) continue;
        entries.push({
          name: String(key.value),
          value: String(value.value),
          first: parsed.indexAt(key.range?.[0]),
          last: parsed.indexAt((value.range?.[1] ?? 1) - 1),
          isLiteral: value.type === Scalar.BLOCK_LITERAL,
        });
      }
      return visit.SKIP;
    },
  });
  return entries;
}

function readConfiguration(
  { name, value, isLiteral }: Entry,
  file: string,
  line: number,
): readonly Document[] {
  // A chart can keep a script under any name, and the YAML of another program can have a `dataDir`.
  if (!/(?:cfg|conf|config|properties|dynamic)$/i.test(name) || value.startsWith('#!')) return [];
  const reader = new DocumentReader({ file, label: '' });
  for (const [index, text] of value.split('\n').entries())
    reader.addLine(text, isLiteral ? line + 1 + index : line);
  return reader.finish().filter(({ kind }) => kind === 'configuration');
}

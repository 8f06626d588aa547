/** Reads one znode from an export or zkui file; see docs/formats.md. */
import { zkuiValue } from '../../../../cluster/base/text-format.ts';
import { readTextFile } from '../../../format/text-file.ts';

/** More is not looked through in the browser. */
const looked = 64 * 1024 * 1024;

export interface TreeFile {
  readonly name: string;
  /** Where the tree in it was; null: its paths are whole. */
  readonly top: string | null;
  readonly lines: readonly string[];
}

export async function readTreeFile(file: File): Promise<TreeFile> {
  // The server reads the file too, and its plan reports what is wrong with it.
  const text = await readTextFile(file, looked);
  const lines = text.ok
    ? text.value
        .trimStart()
        .split('\n')
        .map((line) => line.trimStart())
    : [];
  return { name: file.name, top: topOf(lines[0] ?? ''), lines };
}

/** The text at a path that counts from the top of the file; null: it says nothing of it, or no text. */
export function textIn({ top, lines }: TreeFile, path: string): string | null {
  if (top === null) return propertyIn(lines, path);
  const line = lines.find((one, at) => at > 0 && one !== '' && JSON.parse(one).path === path);
  if (line === undefined) return null;
  const { text, base64 } = JSON.parse(line) as Readonly<Record<string, unknown>>;
  if (base64 !== undefined) return null;
  return typeof text === 'string' ? text : '';
}

function topOf(line: string): string | null {
  try {
    const { format, path } = JSON.parse(line) as Readonly<Record<string, unknown>>;
    return format === 'muster-tree' && typeof path === 'string' ? path : null;
  } catch {
    // Not a bundle: lines of properties.
    return null;
  }
}

/** `folder=name=value`, as zkui writes it. */
function propertyIn(lines: readonly string[], path: string): string | null {
  const at = path.lastIndexOf('/');
  const start = `${path.slice(0, at) || '/'}=${path.slice(at + 1)}=`;
  const line = lines.find((one) => one.startsWith(start));
  return line === undefined ? null : zkuiValue(line.slice(start.length));
}

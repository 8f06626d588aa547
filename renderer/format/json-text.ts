/** Formats JSON by changing only whitespace, so that large numbers keep all their digits. */
import { format } from 'jsonc-parser';

/** Returns null unless the text is a JSON object or array. */
export function prettyJson(text: string): string | null {
  // Minify first: the formatter would otherwise keep the input's line endings and leading indentation.
  const compact = minifyJson(text);
  return compact === null ? null : indent(compact);
}

/** Bare scalars are treated as plain text. */
function isStructuredJson(text: string): boolean {
  if (!/^\s*[{[]/.test(text)) return false;
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** Returns null unless the text is a JSON object or array. */
export function minifyJson(text: string): string | null {
  return isStructuredJson(text) ? text.replace(/("(?:[^"\\]|\\.)*")|\s+/g, '$1') : null;
}

/** Applies the edits in one pass. The library's `applyEdits` is quadratic and takes seconds for 100 KB. */
function indent(text: string): string {
  const parts: string[] = [];
  let position = 0;
  for (const { offset, length, content } of format(text, undefined, { tabSize: 2, insertSpaces: true })) {
    parts.push(text.slice(position, offset), content);
    position = offset + length;
  }
  return parts.join('') + text.slice(position);
}

/** Formats JSON by changing only whitespace, so that large numbers keep all their digits. */

const indent = '  ';
const opens = '{[';
const closes = '}]';

/** Returns null unless the text is a JSON object or array. */
export function prettyJson(text: string): string | null {
  return isStructuredJson(text) ? layOut(text) : null;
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
  return isStructuredJson(text) ? tokensOf(text).join('') : null;
}

function tokensOf(text: string): readonly string[] {
  return text.match(/"(?:[^"\\]|\\.)*"|[{}[\],:]|[^\s{}[\],:"]+/g) ?? [];
}

function layOut(text: string): string {
  const out: string[] = [];
  let depth = 0;
  for (const token of tokensOf(text)) {
    if (closes.includes(token)) {
      depth -= 1;
      const empty = opens.includes(out.at(-1) ?? ' ');
      out.push(empty ? token : `\n${indent.repeat(depth)}${token}`);
      continue;
    }
    if (opens.includes(out.at(-1) ?? ' ')) out.push(`\n${indent.repeat(depth)}`);
    if (opens.includes(token)) depth += 1;
    out.push(token === ':' ? ': ' : token === ',' ? `,\n${indent.repeat(depth)}` : token);
  }
  return out.join('');
}

/** An HTML template tag that escapes every interpolated value except `Html` instances. */

export class Html {
  readonly text: string;

  /** `text` is not escaped. Pass only trusted content, such as a built-in style sheet. */
  constructor(text: string) {
    this.text = text;
  }
}

type Part = string | number | Html | readonly Html[];

export function html(literals: TemplateStringsArray, ...parts: readonly Part[]): Html {
  return new Html(literals.reduce((text, next, i) => `${text}${renderPart(parts[i - 1] ?? '')}${next}`));
}

/** Safe for element content and double-quoted attributes. */
export function escapeHtml(text: string): string {
  return text
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;');
}

function renderPart(part: Part): string {
  if (typeof part === 'string') return escapeHtml(part);
  if (typeof part === 'number') return String(part);
  return part instanceof Html ? part.text : part.map(({ text }) => text).join('');
}

/** Parses the Markdown subset used by the runbook: headings, paragraphs, lists and inline code. */

export type Block =
  | { readonly kind: 'title' | 'heading' | 'paragraph'; readonly text: string }
  | { readonly kind: 'bullets' | 'steps'; readonly items: readonly string[] };

export function parseMarkdown(source: string): readonly Block[] {
  return source
    .trim()
    .split(/\n{2,}/)
    .map(blockOf);
}

function blockOf(text: string): Block {
  const [, marks, heading] = /^(#+) (.*)$/s.exec(text) ?? [];
  if (heading !== undefined) return { kind: marks === '#' ? 'title' : 'heading', text: joined(heading) };
  if (text.startsWith('* ')) return { kind: 'bullets', items: text.slice(2).split(/\n\* /).map(joined) };
  if (/^\d+\. /.test(text))
    return {
      kind: 'steps',
      items: text
        .replace(/^\d+\. /, '')
        .split(/\n\d+\. /)
        .map(joined),
    };
  return { kind: 'paragraph', text: joined(text) };
}

/** Line breaks in Chinese text are removed without inserting a space. */
function joined(text: string): string {
  return text.replace(/(?<=\p{Script=Han}|[，。；：、])\n\s*/gu, '').replace(/\n\s*/g, ' ');
}

/** Splits a line into plain text and backtick-delimited code. */
export function codeParts(text: string): readonly { readonly code: boolean; readonly text: string }[] {
  return text
    .split('`')
    .map((part, at) => ({ code: at % 2 === 1, text: part }))
    .filter((part) => part.text !== '');
}

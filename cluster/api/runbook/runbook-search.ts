/** Finds runbook pages by their names, titles and text, for the console and the CLI. */
import type { PageName } from './runbook.ts';

export interface RunbookPage {
  readonly name: PageName;
  readonly title: string;
  /** Markdown, beginning with the title. */
  readonly text: string;
}

export interface PageMatch {
  readonly page: RunbookPage;
  /** Null if only the name or the title matches. */
  readonly excerpt: Excerpt | null;
}

interface Excerpt {
  readonly before: string;
  readonly match: string;
  readonly after: string;
}

/** Shorter quotations, such as `not set`, would match unrelated log lines. */
const quotationCharactersMin = 9;
const suggestion = { pagesMax: 2, wordsMin: 3 };
const excerptCharacters = { before: 30, after: 90 };

export function runbookPage(name: PageName, text: string): RunbookPage {
  return { name, title: text.split('\n', 1)[0]?.replace(/^# /, '').trim() ?? '', text };
}

/**
 * Best match first. A page matches if it has every word of the query, or if the query, such as a pasted log
 * line, contains a message that the page quotes. Case is ignored.
 */
export function searchPages(pages: readonly RunbookPage[], query: string): readonly PageMatch[] {
  const phrase = query.toLowerCase().replace(/\s+/g, ' ').trim();
  return pages
    .map((page) => rankPage(page, phrase))
    .filter(({ rank }) => rank > 0)
    .sort((a, b) => b.rank - a.rank)
    .map(({ page, excerpt }) => ({ page, excerpt }));
}

/** The pages about Apache ZooKeeper whose symptoms, and those of no other page, quote a message in the errors. */
export function suggestPages(
  pages: readonly RunbookPage[],
  errors: readonly string[],
): readonly RunbookPage[] {
  const quoted = pages
    .filter(({ name }) => name.startsWith('zookeeper-'))
    .flatMap((page) => {
      const [, symptoms = ''] = page.text.split('\n## ');
      return [...symptoms.replace(/\s+/g, ' ').matchAll(/`([^`]+)`/g)].map(([, message = '']) => ({
        page,
        message,
      }));
    })
    .filter(
      ({ message }) =>
        message.split(' ').length >= suggestion.wordsMin && errors.some((line) => line.includes(message)),
    );
  const distinctive = quoted.filter(
    ({ page, message }) =>
      page.name !== 'zookeeper-unexplained-error' &&
      !quoted.some((other) => other.page !== page && other.message === message),
  );
  return [...new Set(distinctive.map(({ page }) => page))].slice(0, suggestion.pagesMax);
}

function rankPage(page: RunbookPage, phrase: string): PageMatch & { readonly rank: number } {
  const words = phrase.split(' ');
  const heading = `${page.name} ${page.title}`.toLowerCase();
  // Without its title, its section headings, its diagrams, its links and the final list of links.
  const markdown = page.text
    .replace(/^#.*|```[^`]*```|^(?:\*|\d+\.) /gm, '')
    .replace(/`muster\s+runbook\s+[\w-]+`/g, '…')
    .replace(/\n\n[^\n…]{1,10}(?:…[^…]{1,2})+$/, '')
    .replace(/\s+/g, ' ')
    .trim();
  const body = markdown.replaceAll('`', '');
  const lowerBody = body.toLowerCase();
  // Among equal matches, an earlier one wins, because a page begins with its symptoms.
  const found = (rank: number, text: string) => {
    const at = lowerBody.indexOf(text);
    return { page, rank: rank - at / body.length, excerpt: excerptAt(body, { at, length: text.length }) };
  };

  if (words.every((word) => heading.includes(word))) return { page, rank: 4, excerpt: null };
  if (lowerBody.includes(phrase)) return found(3, phrase);
  const quoted = [...markdown.toLowerCase().matchAll(/`([^`]+)`/g)]
    .map(([, code = '']) => code)
    .find((code) => code.length >= quotationCharactersMin && phrase.includes(code));
  if (quoted !== undefined) return found(2, quoted);
  if (!words.every((word) => heading.includes(word) || lowerBody.includes(word))) {
    return { page, rank: 0, excerpt: null };
  }
  const [longest = ''] = words.filter((word) => !heading.includes(word)).sort((a, b) => b.length - a.length);
  return found(1, longest);
}

function excerptAt(body: string, { at, length }: { readonly at: number; readonly length: number }): Excerpt {
  const from = Math.max(0, at - excerptCharacters.before);
  const to = at + length + excerptCharacters.after;
  const before = body.slice(from, at);
  const after = body.slice(at + length, to);
  return {
    before: from === 0 ? before : `…${before.replace(/^[!-~]* /, '')}`,
    match: body.slice(at, at + length),
    after: to >= body.length ? after : `${after.replace(/ [!-~]*$/, '')}…`,
  };
}

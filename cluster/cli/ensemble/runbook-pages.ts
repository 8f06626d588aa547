/** Lists, searches and prints the Markdown runbook pages, which the build copies next to the bundles. */

import { readFileSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { routineScript } from '#api/runbook/routine-script.ts';
import { isPageName, type PageName, pageNames } from '#api/runbook/runbook.ts';
import { withFixes } from '#api/runbook/runbook-fixes.ts';
import { type RunbookPage, runbookPage, searchPages, suggestPages } from '#api/runbook/runbook-search.ts';
import { tryFileOperation } from '#control/jobs/file-errors.ts';
import { type Format, printResult, reportFailure, toCliFailure, usageFailure } from '../shared/outcome.ts';
import { table } from '../shared/table.ts';
import { cliMessage, ownWords } from '../shared/wording.ts';
import { textWidth, wrap } from '../shared/wrap.ts';

const suggestionsMax = 4;

export function printRunbook(page: string, words: readonly string[], format: Format): void {
  if (page === 'pages') {
    printList(words.join(' '), format);
  } else if (isPageName(page) && words.length === 0) {
    const { text } = readPage(page);
    printResult(format, { human: wrapPage(ownWords(text)), json: { page, text } });
  } else {
    const asked = [page, ...words].join(' ');
    const similar = similarPages(pageNames.map(readPage), asked);
    const suggestion = similar.length === 0 ? '' : `Similar pages: ${similar.join(', ')}. `;
    const todo = cliMessage`${suggestion}Run \`muster runbook pages\` to list all pages, or add words to search them.`;
    reportFailure(usageFailure(`The runbook has no page ${JSON.stringify(asked)}.`, todo), format);
  }
}

/** An operator may have added settings to an earlier script, so a different file is never replaced. */
export async function saveRoutineScript(page: string, file: string, format: Format): Promise<void> {
  if (page !== 'zookeeper-routine') {
    const todo = cliMessage`Run \`muster runbook zookeeper-routine --script ${routineScript.fileName}\`.`;
    return reportFailure(usageFailure('Only the page zookeeper-routine has a script.', todo), format);
  }
  const written = await tryFileOperation(() => writeFile(file, routineScript.text, { flag: 'wx' }));
  if (!written.ok) {
    const existing = await tryFileOperation(() => readFile(file, 'utf8'));
    if (!existing.ok || existing.value !== routineScript.text)
      return reportFailure(toCliFailure(written.error), format);
  }
  const human = `Wrote ${file}. Copy it to every server, and load it there as the page says.`;
  printResult(format, { human, json: { page, file } });
}

function printList(query: string, format: Format): void {
  const all = pageNames.map(readPage);
  const found = query.trim() === '' ? all : searchPages(all, query).map(({ page }) => page);
  printResult(format, {
    human:
      found.length === 0
        ? 'No page matches. Try fewer words, or a part of the log message.'
        : table(found.map(({ name, title }) => [name, title])),
    json: { pages: found.map(({ name, title }) => ({ page: name, title })) },
  });
}

/** Accepts a misspelled name, the ID of a cause, such as `diskFull`, or words of a page's text. */
export function similarPages(pages: readonly RunbookPage[], asked: string): readonly PageName[] {
  const words = asked
    .replace(/(?<=[a-z])(?=[A-Z])/g, ' ')
    .toLowerCase()
    .split(/[\s_-]+/)
    .filter((word) => word !== '');
  // Most misspellings leave the first three letters of a word intact.
  const byName = pages.filter(({ name }) =>
    words.every((word) => name.split('-').some((part) => part.startsWith(word.slice(0, 3)))),
  );
  const byText = searchPages(pages, words.join(' ')).map(({ page }) => page);
  return [...new Set([...byName, ...byText])].slice(0, suggestionsMax).map(({ name }) => name);
}

export function pagesForErrors(errors: readonly string[]): readonly PageName[] {
  return errors.length === 0 ? [] : suggestPages(pageNames.map(readPage), errors).map(({ name }) => name);
}

function readPage(name: PageName): RunbookPage {
  // Electron reads from an asar archive only by path, not by URL.
  const path = fileURLToPath(new URL(`../node/runbook/${name}.md`, import.meta.url));
  return runbookPage(name, withFixes(path, readFileSync(path, 'utf8').trimEnd()));
}

/** A line break within a paragraph or list item. */
const softLineBreak = /(?<=\S)\n *(?=[^\s#*\d])/g;

/** Wraps the prose. A diagram keeps its lines, and is indented in place of its fences. */
export function wrapPage(text: string): string {
  return text
    .split(/\n\n```text\n([^`]*)\n```(?:\n\n|\n?$)/)
    .map((part, index) => (index % 2 === 0 ? wrapProse(part) : part.replace(/^(?=.)/gm, '    ')))
    .filter((part) => part !== '')
    .join('\n\n');
}

function wrapProse(text: string): string {
  return text
    .replace(softLineBreak, ' ')
    .split('\n')
    .map((line) => wrap(line, { width: textWidth(), hang: /^(?:\*|\d+\.) /.exec(line)?.[0].length ?? 0 }))
    .join('\n');
}

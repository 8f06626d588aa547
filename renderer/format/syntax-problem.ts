/** Finds the first syntax error in a JSON, YAML or XML value. */
import { parseAllDocuments } from 'yaml';
import { jsonProblem } from './json-problem.ts';
import type { ValueLanguage } from './value-language.ts';

export interface SyntaxProblem {
  /** 1-based. */
  readonly line: number;
  readonly column: number;
  /** `parserMessage` holds the parser's untranslated message. */
  readonly what:
    | { readonly kind: 'unexpected'; readonly found: string }
    | { readonly kind: 'ends' }
    | { readonly kind: 'parserMessage'; readonly text: string };
}

/** Larger texts are not checked, to keep typing responsive. */
export const checkedCharactersMax: Readonly<Record<ValueLanguage, number>> = {
  json: 2 * 1024 * 1024,
  xml: 1024 * 1024,
  yaml: 100_000,
  text: Number.MAX_SAFE_INTEGER,
};

/** Returns null if the text is valid or too large to check. */
export function syntaxProblem(text: string, language: ValueLanguage): SyntaxProblem | null {
  if (text.trim() === '' || text.length > checkedCharactersMax[language]) return null;
  switch (language) {
    case 'json':
      return checkJson(text);
    case 'yaml':
      return checkYaml(text);
    case 'xml':
      return checkXml(text);
    case 'text':
      return null;
  }
}

function checkJson(text: string): SyntaxProblem | null {
  const problem = jsonProblem(text);
  if (problem === null) return null;
  const before = text.slice(0, problem.at);
  const position = { line: before.split('\n').length, column: problem.at - before.lastIndexOf('\n') };
  if (problem.found === null) return { ...position, what: { kind: 'ends' } };
  return { ...position, what: { kind: 'unexpected', found: problem.found } };
}

function checkYaml(text: string): SyntaxProblem | null {
  const documents = parseAllDocuments(text, { prettyErrors: true, logLevel: 'silent' });
  if (!Array.isArray(documents)) return null;
  const error = documents.flatMap(({ errors }) => errors)[0];
  if (error === undefined) return null;
  const { line, col } = error.linePos?.[0] ?? { line: 1, col: 1 };
  const [message = ''] = error.message.split(' at line ', 1);
  return { line, column: col, what: { kind: 'parserMessage', text: message } };
}

/** The patterns cover the error formats of both Chromium and Firefox. */
function checkXml(text: string): SyntaxProblem | null {
  const found = new DOMParser().parseFromString(text, 'application/xml').querySelector('parsererror');
  if (found === null) return null;
  const message = found.textContent ?? '';
  const [, line = '1', column = '1'] = /line (?:Number )?(\d+)(?: at|,) column (\d+)/i.exec(message) ?? [];
  const [, reason = message] = /column \d+:\s*(.*)/.exec(message) ?? [];
  const what = { kind: 'parserMessage', text: reason.trim().slice(0, 200) } as const;
  return { line: Number(line), column: Number(column), what };
}

/** A minimal syntax highlighter for short code examples. */

export type CodeTokenKind = 'plain' | 'comment' | 'string' | 'number' | 'keyword' | 'tag';

export interface CodeToken {
  readonly kind: CodeTokenKind;
  readonly text: string;
}

export const codeLanguages = [
  'shell',
  'java',
  'python',
  'javascript',
  'go',
  'c',
  'properties',
  'xml',
] as const;
export type CodeLanguage = (typeof codeLanguages)[number];

const alternation = (text: string) => text.split(' ').join('|');
const keywords: Readonly<Partial<Record<CodeLanguage, string>>> = {
  java: alternation('import public class static void throws new if return final'),
  python: alternation('from import def return if for in while with as None True False'),
  javascript: alternation('const let import from require function return if new async await'),
  go: alternation('package import func if err nil defer return var panic'),
  c: alternation('include int void while if for return struct char const NULL'),
  shell: alternation('export pip npm go cc javac java python3 node sudo'),
};

const comments: Readonly<Partial<Record<CodeLanguage, string>>> = {
  python: '#.*',
  shell: '#.*',
  properties: '#.*',
  java: '//.*',
  javascript: '//.*',
  go: '//.*',
  c: '//.*',
  xml: '<!--.*?-->',
};

/** Concatenating the tokens reproduces the input. */
export function codeTokens(text: string, language: CodeLanguage): readonly CodeToken[] {
  const parts: readonly (readonly [CodeTokenKind, string | undefined])[] = [
    ['comment', comments[language]],
    ['string', String.raw`"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'`],
    ['tag', language === 'xml' ? String.raw`</?[\w.-]+/?>` : undefined],
    ['keyword', keywords[language] && String.raw`\b(?:${keywords[language]})\b`],
    // Numbers in shell commands are ports and addresses, which should not be highlighted.
    ['number', language === 'shell' ? undefined : String.raw`\b\d[\d_]*\b`],
  ];
  const defined = parts.filter(([, pattern]) => pattern !== undefined && language !== 'properties');
  const rules = language === 'properties' ? parts.slice(0, 1) : defined;
  const pattern = new RegExp(rules.map(([kind, source]) => `(?<${kind}>${source})`).join('|'), 'g');
  const tokens: CodeToken[] = [];
  let from = 0;
  for (const match of text.matchAll(pattern)) {
    if (match.index > from) tokens.push({ kind: 'plain', text: text.slice(from, match.index) });
    const kind = rules.find(([name]) => match.groups?.[name] !== undefined)?.[0] ?? 'plain';
    tokens.push({ kind, text: match[0] });
    from = match.index + match[0].length;
  }
  return from < text.length ? [...tokens, { kind: 'plain', text: text.slice(from) }] : tokens;
}

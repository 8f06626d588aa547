/** Finds what the `sh` of macOS, which is Bash 3.2, rejects or misreads in a script, and the script's awk programs. */
import { type Command, forEachChild, parse, type SyntaxNode, type Word } from 'unbash';

function descendantsOf(node: SyntaxNode): readonly SyntaxNode[] {
  const nodes = [node];
  for (const parent of nodes) forEachChild(parent, (child) => void nodes.push(child));
  return nodes;
}

export const isValidShell = (script: string): boolean =>
  descendantsOf(parse(script)).every((node) => node.type !== 'Script' || !node.errors?.length);

/** Each problem has the form `LINE: REASON`. */
export function findShellProblems(script: string): readonly string[] {
  const problems = descendantsOf(parse(script)).flatMap((node) =>
    problemsOf(node, script).map((reason) => `${script.slice(0, node.pos).split('\n').length}: ${reason}`),
  );
  return [...new Set(problems)].sort((a, b) => Number.parseInt(a, 10) - Number.parseInt(b, 10));
}

function problemsOf(node: SyntaxNode, script: string): readonly string[] {
  if (node.type === 'Script') return (node.errors ?? []).map(({ message }) => message);
  if (node.type === 'ProcessSubstitution') return ['sh has no process substitution'];
  if (node.type === 'CommandExpansion' && node.text.startsWith('$('))
    return problemsInSubstitution(node, script);
  if (needsBash4(node)) return ['this needs Bash 4'];
  if (node.type !== 'Command') return [];
  if (/^echo -[neE]+(?: |$)/.test(wordsOf(node))) return ['the echo of sh prints its options: use printf'];
  return node.args.some(expandsQuotedBraces)
    ? ['braces in "$( )" are expanded: assign the result first']
    : [];
}

/** Bash 3.2 finds the end of `$( )` by counting parentheses and quotes, without parsing the commands. */
function problemsInSubstitution(substitution: SyntaxNode, script: string): readonly string[] {
  const inner = descendantsOf(substitution).slice(1);
  const words = inner.filter(({ type }) => ['Word', 'Assignment', 'HereDocBody'].includes(type));
  const isInWord = (offset: number) => words.some(({ pos, end }) => pos <= offset && offset < end);
  const comments = [...script.slice(substitution.pos, substitution.end).matchAll(/(?<=\s)#(?=.*['"`()])/g)];
  const found = {
    'a pattern of case in $( ) needs its opening parenthesis': inner.some(
      (node) => node.type === 'CaseItem' && script[node.pos] !== '(',
    ),
    'a comment in $( ) has a quote or a parenthesis': comments.some(
      ({ index }) => !isInWord(substitution.pos + index),
    ),
    'a here-document in $( ) is read as commands': inner.some(({ type }) => type === 'HereDoc'),
  };
  return Object.entries(found).flatMap(([reason, isFound]) => (isFound ? reason : []));
}

const wordsOf = ({ name, args }: Command) => [name, ...args].map((word) => word?.text).join(' ');
const bash4Commands =
  /^(?:mapfile|readarray|wait -n|(?:declare|local|typeset) -\w*[Aglnu]|read .*-\w*(?:N|i|t ?\d*\.\d)|shopt .*(?:globstar|lastpipe))/;

function needsBash4(node: SyntaxNode): boolean {
  switch (node.type) {
    case 'CaseModification':
    case 'Transform':
    case 'Coproc':
    case 'FileDescriptorVariable':
      return true;
    case 'Slice':
      return node.length?.text.trim().startsWith('-') === true;
    case 'Pipeline':
      return node.operators.includes('|&');
    case 'Redirect':
      return node.operator === '&>>';
    case 'CaseItem':
      return (node.terminator ?? ';;') !== ';;';
    case 'TestUnary':
      return node.operator === '-v';
    case 'Command':
      return bash4Commands.test(wordsOf(node));
    default:
      return false;
  }
}

/** Its brace expansion pairs the quotes of a word from left to right, so an inner quote closes the outer one. */
function expandsQuotedBraces({ text }: { readonly text: string }): boolean {
  const unquoted = text.replace(/\\.|"(?:\\.|[^"\\])*"|'[^']*'|\$\{[^{}]*\}/gs, 'x');
  return /"[^"]*\$\(/.test(text) && /(?:(?<!\s)\{|\{(?!\s))[^{}]*,[^{}]*\}/.test(unquoted);
}

/** The text of a word without its expansions. */
function constantText(node: SyntaxNode): string {
  if (node.type === 'Word' || node.type === 'DoubleQuoted')
    return node.parts?.map(constantText).join('') ?? (node as Word).value;
  return 'value' in node && typeof node.value === 'string' ? node.value : '';
}

/** A function whose name ends in `awk`, such as `zkr_awk`, counts as a call too. */
export function findAwkPrograms(script: string): readonly string[] {
  return descendantsOf(parse(script)).flatMap((node) => {
    if (node.type !== 'Command' || !/(?:^|[_/])awk$/.test(node.name?.text ?? '')) return [];
    const words = node.args.map(constantText);
    return words.find((word, at) => /^[^-]/.test(word) && !/^-[vF]$/.test(words[at - 1] ?? '')) ?? [];
  });
}

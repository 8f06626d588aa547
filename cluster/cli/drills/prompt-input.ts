/** Parses input at the drill prompt: a drill shortcut or a `muster` command. */

export type PromptInput =
  | { readonly kind: 'empty' }
  | { readonly kind: 'help' }
  /** `diagnose` without arguments, which prompts for them. */
  | { readonly kind: 'diagnose' }
  | { readonly kind: 'invalid'; readonly reason: string }
  | { readonly kind: 'command'; readonly args: readonly string[] };

const drillShortcuts: ReadonlyMap<string, string> = new Map([
  ['briefing', 'status'],
  ['declare', 'declare'],
  ['decide', 'decide'],
  ['diagnose', 'diagnose'],
  ['hint', 'hint'],
  ['finish', 'finish'],
  ['abort', 'abort'],
  ['exit', 'abort'],
  ['quit', 'abort'],
]);

export function parsePromptInput(typed: string): PromptInput {
  // In a diagnosis, the apostrophe of "can't" is not a quote.
  const line = /^\s*diagnose /.test(typed) ? typed.replace(/\b'\b/g, '’') : typed;
  if (/["']/.test(line.replace(/"[^"]*"|'[^']*'/g, '')))
    return {
      kind: 'invalid',
      reason: 'Unclosed quote. To include a quote, enclose the value in the other kind of quotes.',
    };
  const words = splitArguments(line);
  const [first, ...rest] = words[0] === 'muster' ? words.slice(1) : words;
  if (first === undefined) return { kind: 'empty' };
  if (first === 'help' || first === '?')
    return rest.length === 0 ? { kind: 'help' } : { kind: 'command', args: [...rest, '--help'] };
  const subcommand = drillShortcuts.get(first);
  if (subcommand === 'diagnose' && rest.length === 0) return { kind: 'diagnose' };
  if (subcommand !== undefined) return { kind: 'command', args: ['drill', subcommand, ...rest] };
  if (first === 'up' || (first === 'drill' && rest[0] === 'run'))
    return { kind: 'invalid', reason: 'Finish this drill first, or type abort.' };
  if ((first === 'logs' || first === 'requests') && rest.some((word) => /^(-f|--follow$)/.test(word)))
    return { kind: 'invalid', reason: 'Following would block this prompt. Run it in another terminal.' };
  return { kind: 'command', args: [first, ...rest] };
}

/** Quotes are removed only around a whole word or the value of `name=value`, so that JSON stays intact. */
function splitArguments(line: string): readonly string[] {
  return [...line.matchAll(/(?:[^\s"']+|"[^"]*"|'[^']*')+/g)].map(([word]) =>
    word.replace(/^([\w-]+=)?(["'])(.*)\2$/, '$1$3'),
  );
}

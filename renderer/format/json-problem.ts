/** Locates the first JSON syntax error. `JSON.parse` messages and positions vary between engines. */
import { visit } from 'jsonc-parser';

export interface JsonProblem {
  /** Character offset. */
  readonly at: number;
  /** The unexpected character, or null at the end of the input. */
  readonly found: string | null;
}

/** Returns null for valid JSON. */
export function jsonProblem(text: string): JsonProblem | null {
  try {
    JSON.parse(text);
    return null;
  } catch {
    const at = firstErrorOffset(text);
    return { at, found: text[at] ?? null };
  }
}

function firstErrorOffset(text: string): number {
  let first: number | undefined;
  const onError = (_code: unknown, offset: number) => {
    first ??= offset;
  };
  try {
    visit(text, { onError }, { disallowComments: true });
  } catch {
    // The recursive parser overflows the stack on very deep nesting. Fall back to the end of the text.
  }
  return first ?? text.length;
}

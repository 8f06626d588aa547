/** Fuzzy matching for the command palette. Ranks prefixes first, then substrings, then initials. */

/** Higher is better. Returns null unless every query word matches, in any order. */
export function fuzzyScore(query: string, text: string): number | null {
  const haystack = text.toLowerCase();
  let score = 0;
  for (const word of query.toLowerCase().split(/\s+/).filter(Boolean)) {
    const own = wordScore(word, haystack);
    if (own === null) return null;
    score += own;
  }
  // Break ties in favour of the shorter text.
  return score - haystack.length / 1_000;
}

function wordScore(word: string, haystack: string): number | null {
  const at = haystack.indexOf(word);
  if (at === 0) return 10;
  if (at > 0) return isWordStart(haystack, at) || hasWord(haystack, word) ? 8 : 5;
  return lettersInOrder(word, haystack);
}

function isWordStart(text: string, at: number): boolean {
  return !/[\p{L}\p{N}]/u.test(text[at - 1] ?? ' ');
}

function hasWord(haystack: string, word: string): boolean {
  for (let at = haystack.indexOf(word); at !== -1; at = haystack.indexOf(word, at + 1)) {
    if (isWordStart(haystack, at)) return true;
  }
  return false;
}

/** `km2` matches `kill member 2`: each letter starts a word or follows the previous match. */
function lettersInOrder(word: string, haystack: string): number | null {
  let at = -1;
  for (const letter of word) {
    const next = haystack[at + 1] === letter ? at + 1 : nextWordStart(haystack, letter, at + 1);
    if (next === -1) return null;
    at = next;
  }
  return 2;
}

function nextWordStart(haystack: string, letter: string, from: number): number {
  for (let at = haystack.indexOf(letter, from); at !== -1; at = haystack.indexOf(letter, at + 1)) {
    if (at === 0 || isWordStart(haystack, at)) return at;
  }
  return -1;
}

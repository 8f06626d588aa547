/** Unwraps hard-wrapped text, such as that in drill files. */

/** Blank lines separate paragraphs. Line breaks in Chinese text are removed without a space. */
export function paragraphs(text: string): string {
  return text
    .trim()
    .split(/\n\s*\n/)
    .map((part) => part.replaceAll(/(\p{Script=Han}|[，。；：、？！）])\n/gu, '$1').replaceAll('\n', ' '))
    .join('\n\n');
}

/** Formats a count with its noun, such as `1 entry` or `2 entries`. */
export function countText(count: number, singular: string, plural = `${singular}s`): string {
  return `${count} ${count === 1 ? singular : plural}`;
}

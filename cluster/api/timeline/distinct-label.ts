/** Divides the label of a lane so that a truncation keeps the part in which it differs from the most similar label. */

/** A truncation at the end keeps at least this many characters. */
const headLengthMin = 6;
/** The characters that are kept on each side of the first difference. */
const contextLength = 4;

function commonLength(a: string, b: string): number {
  let length = 0;
  while (length < a.length && a[length] === b[length]) length += 1;
  return length;
}

/** `distinct` must be shown whole. It is empty if the label differs from all others near its start. */
export function divideLabel(
  label: string,
  all: readonly string[],
): { readonly head: string; readonly distinct: string; readonly tail: string } {
  const at = Math.max(0, ...all.map((other) => (other === label ? 0 : commonLength(label, other))));
  if (at < headLengthMin) return { head: label, distinct: '', tail: '' };
  const [from, to] = [at - contextLength, at + contextLength];
  return { head: label.slice(0, from), distinct: label.slice(from, to), tail: label.slice(to) };
}

/** For text of a fixed width. `lengthMax` must leave room for the distinct part and two ellipses. */
export function shortenLabel(label: string, all: readonly string[], lengthMax: number): string {
  if (label.length <= lengthMax) return label;
  const { head, distinct, tail } = divideLabel(label, all);
  const end = distinct + (tail === '' ? '' : '…');
  const room = lengthMax - end.length;
  if (head.length > room) return `${head.slice(0, room - 1)}…${end}`;
  return `${label.slice(0, lengthMax - 1)}…`;
}

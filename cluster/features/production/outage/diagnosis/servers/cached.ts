/** Remembers the result of a function of evidence that no longer changes, so that asking again costs nothing. */
export function cached<Subject extends object, Value, Key extends [] | [string | number]>(
  compute: (subject: Subject, ...key: Key) => Value,
): (subject: Subject, ...key: Key) => Value {
  const results = new WeakMap<Subject, Map<string | number | undefined, Value>>();
  return (subject, ...key) => {
    const known = results.get(subject) ?? new Map();
    results.set(subject, known);
    if (!known.has(key[0])) known.set(key[0], compute(subject, ...key));
    return known.get(key[0]);
  };
}

/** Compares the responses of Muster and Apache ZooKeeper, allowing for known differences. */

/** Responses by request label. */
export type Responses = ReadonlyMap<string, string>;

export interface KnownDifference {
  /** Matches the labels of the affected requests. */
  readonly pattern: RegExp;
  readonly reason: string;
  /** The entry is not reported as stale when the responses happen to match. */
  readonly isIntermittent?: true;
}

export interface Comparison {
  /** Differences that match no known entry. */
  readonly unexplained: readonly string[];
  /** Entries that match no difference and should be removed. */
  readonly stale: readonly string[];
}

export function compareResponses(
  { expected, actual }: { readonly expected: Responses; readonly actual: Responses },
  known: readonly KnownDifference[],
): Comparison {
  const labels = [...new Set([...expected.keys(), ...actual.keys()])];
  const different = labels.filter((label) => expected.get(label) !== actual.get(label));
  return {
    unexplained: different
      .filter((label) => !known.some(({ pattern }) => pattern.test(label)))
      .map((label) => `${label}: ZooKeeper ${expected.get(label)}, Muster ${actual.get(label)}`),
    stale: known
      .filter(
        ({ pattern, isIntermittent }) => !isIntermittent && !different.some((label) => pattern.test(label)),
      )
      .map(({ pattern, reason }) => `${pattern} ${reason}`),
  };
}

/** Parses `label => response` lines. Repeated labels get a numeric suffix. */
export function parseResponses(lines: readonly string[]): Responses {
  const responses = new Map<string, string>();
  for (const line of lines) {
    const [baseLabel = '', response = ''] = line.split(' => ');
    let label = baseLabel;
    for (let occurrence = 2; responses.has(label); occurrence += 1) label = `${baseLabel} (${occurrence})`;
    responses.set(label, response);
  }
  return responses;
}

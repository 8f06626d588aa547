/** Compares the responses of Muster and Apache ZooKeeper, allowing for known differences. */

/** Responses by request label. */
export type Answers = ReadonlyMap<string, string>;

export interface KnownDifference {
  /** Matches the labels of the affected requests. */
  readonly where: RegExp;
  readonly why: string;
  /** The entry is not reported as stale when the responses happen to match. */
  readonly isUnsteady?: true;
}

export interface Comparison {
  /** Differences that match no known entry. */
  readonly unexplained: readonly string[];
  /** Entries that match no difference and should be removed. */
  readonly stale: readonly string[];
}

export function compareAnswers(
  { theirs, ours }: { readonly theirs: Answers; readonly ours: Answers },
  known: readonly KnownDifference[],
): Comparison {
  const questions = [...new Set([...theirs.keys(), ...ours.keys()])];
  const different = questions.filter((question) => theirs.get(question) !== ours.get(question));
  return {
    unexplained: different
      .filter((question) => !known.some(({ where }) => where.test(question)))
      .map((question) => `${question}: ZooKeeper ${theirs.get(question)}, Muster ${ours.get(question)}`),
    stale: known
      .filter(({ where, isUnsteady }) => !isUnsteady && !different.some((question) => where.test(question)))
      .map(({ where, why }) => `${where} ${why}`),
  };
}

/** Parses `label => response` lines. Repeated labels get a numeric suffix. */
export function answersOf(lines: readonly string[]): Answers {
  const answers = new Map<string, string>();
  for (const line of lines) {
    const [asked = '', answer = ''] = line.split(' => ');
    let question = asked;
    for (let again = 2; answers.has(question); again += 1) question = `${asked} (${again})`;
    answers.set(question, answer);
  }
  return answers;
}

/** The same questions put to ZooKeeper and to us: which answers differ, and which of the differences are known. */

/** Answers by the name of their question. */
export type Answers = ReadonlyMap<string, string>;

export interface KnownDifference {
  /** Matches the names of the questions it explains. */
  readonly where: RegExp;
  readonly why: string;
  /** It comes and goes, so that answers which agree for once do not make the entry stale. */
  readonly isUnsteady?: true;
}

export interface Comparison {
  /** `question: theirs, here ours`, for every difference that no entry explains. */
  readonly unexplained: readonly string[];
  /** Entries that explain nothing: the difference is gone, and its entry must go too. */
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
      .map((question) => `${question}: ${theirs.get(question)}, here ${ours.get(question)}`),
    stale: known
      .filter(({ where, isUnsteady }) => !isUnsteady && !different.some((question) => where.test(question)))
      .map(({ where, why }) => `${where} ${why}`),
  };
}

/** Lines `question => answer` as answers; a question that comes twice is numbered. */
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

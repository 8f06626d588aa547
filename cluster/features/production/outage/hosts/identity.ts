/** Tells servers apart by their machine or container and their data folder, whatever source has named them. */

/** The manifest of a collection. */
export type ServerFacts = ReadonlyMap<string, string>;

export const identityOf = (facts: ServerFacts): string | undefined =>
  facts.has('realDataDir') ? `${facts.get('machine')}:${facts.get('realDataDir')}` : undefined;

/** The collections of Muster 0.3 have only names. */
export const isSameServer = (a: ServerFacts, b: ServerFacts): boolean =>
  identityOf(a) !== undefined && identityOf(b) !== undefined
    ? identityOf(a) === identityOf(b)
    : a.has('dataDir') &&
      ['host', 'dataDir', 'context', 'namespace'].every((key) => a.get(key) === b.get(key));

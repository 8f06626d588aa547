/** Finds the names of settings in an operator's sentence. */

/** Any other word in camel case counts too. These are also found in lower case and with spaces. */
const commonSettings = [
  'tickTime',
  'initLimit',
  'syncLimit',
  'dataDir',
  'dataLogDir',
  'clientPort',
  'maxClientCnxns',
  'minSessionTimeout',
  'maxSessionTimeout',
  'snapCount',
  'preAllocSize',
  'globalOutstandingLimit',
  'forceSync',
  'peerType',
  'jute.maxbuffer',
  'myid',
  '-Xmx',
  'server.N',
];
const serverLines =
  /\bserver(?:\.(?:\d+|[nx]\b|\*)|s? ?(?:list|line|entr)\w*)|\b(?:list of|extra) servers|^\W*servers?\W*$/gi;
const wordsPerNameMax = 3;

/** The distinct settings that `text` names. One of `accepted` is returned in the spelling that it has there. */
export function findSettings(text: string, accepted: readonly string[] = []): readonly string[] {
  const known = new Map(
    [...commonSettings, ...accepted].map((name) => [wordsOf(name).map(bareName).join(''), name]),
  );
  const words = wordsOf(text);
  const found = new Set<string>();
  while (words.length > 0) {
    const nameOf = (count: number) => known.get(words.slice(0, count).map(bareName).join(''));
    let count = wordsPerNameMax;
    while (count > 1 && nameOf(count) === undefined) count -= 1;
    const name = nameOf(count) ?? /^[a-z.]+[A-Z][a-z]\w*/.exec(words[0] ?? '')?.[0];
    if (name !== undefined) found.add(name);
    words.splice(0, count);
  }
  return [...found];
}

/** Empty unless `text` names several settings that are not all part of the answer. */
export function ambiguousSettings(text: string, accepted: readonly string[]): readonly string[] {
  const named = findSettings(text, accepted);
  return named.length > 1 && !named.every((name) => accepted.includes(name)) ? named : [];
}

function wordsOf(text: string): string[] {
  return (
    text
      .replace(serverLines, ' serverList ')
      .replace(/\b(?:conf|data|version-2)\//g, '')
      .match(/[\w.-]*[A-Za-z][\w.-]*|\p{Lo}+/gu) ?? []
  );
}

/** Reduces `-Dzookeeper.snapCount` or `-Xmx64m` to the letters of the name. */
function bareName(word: string): string {
  return word
    .replace(/^-D/, '')
    .toLowerCase()
    .replace(/^zookeeper\.|\d+[kmg]?\.?$|[._-]/g, '');
}

/** A submitted diagnosis can have a whole sentence in place of the setting. */
export const settingName = (text: string): string =>
  (/\s/.test(text) && findSettings(text).join(', ')) || text;

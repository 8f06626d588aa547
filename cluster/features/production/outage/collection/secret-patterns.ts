/** Translates the patterns of `base/secrets.ts` for the `grep -E` and `sed -E` of GNU, BusyBox and macOS. */
import {
  continuedSecrets,
  endsBeforeValue,
  endsWithName,
  harmlessEnding,
  lineSecrets,
  partsOf,
  pathKey,
  privateKeyStart,
  type SecretForm,
  type SecretRule,
  secretKey,
  secretNames,
  secretWord,
  unnamedSecrets,
} from '#base/secrets.ts';

/** The script replaces these with control characters, which mark the end of a secret's name and the start of a value. */
const [nameMark, valueMark] = ['<NAME>', '<VALUE>'];

const classes: Readonly<Record<string, string>> = {
  '\\w': '[:alnum:]_',
  '\\s': '[:space:]',
  '\\d': '0-9',
  '\\t': '[:blank:]',
  '\\n': '',
  '\\[': '[',
};

/** The result ignores case without a flag, because POSIX `sed` has none. Upper limits would make it large. */
function toPosix(source: string): string {
  const bracket = (set: string) =>
    set.replace(/\\.|A-Za-z|A-Z|a-z|a-f|[A-Z]/g, (part) =>
      part.startsWith('\\')
        ? (classes[part] ?? part)
        : part === 'A-Za-z'
          ? part
          : part.toUpperCase() + part.toLowerCase(),
    );
  return source
    .replaceAll('(?:', '(')
    .replaceAll('\\b', '(^|[^\\w])')
    .replace(/\{(\d+),\d*\}/g, (_, min) => ['*', '+'][Number(min)] ?? `{${min},}`)
    .replace(/<NAME>|\[(?:\\.|[^\]])+\]|\\.|[A-Za-z]/g, (part) => {
      if (part === nameMark) return part;
      if (part.startsWith('[')) return bracket(part);
      if (part === '\\S') return '[^[:space:]]';
      if (/^\\[wsd]$/.test(part)) return `[${classes[part]}]`;
      return part.length === 1 ? `[${part.toUpperCase()}${part.toLowerCase()}]` : part;
    });
}

const wholeRule = ([before, ...forms]: SecretRule) =>
  `(?:${before})(?:${forms
    .map((form) =>
      partsOf(form)
        .flatMap((part) => (part === '' ? [] : `(?:${part})`))
        .join(''),
    )
    .join('|')})`;

/** Matches a line of a configuration, or a JVM flag, whose value must be removed. */
export function secretSettingPattern(): string {
  // The name of a setting is not prose, so shorter words suffice there.
  const inName = String.raw`^[^=:\s]*(?:${secretWord}|pass|pw|jaas|(?:key|digest)[=:\s])`;
  const inValue = String.raw`(?:${secretWord}|\buser_)[\w.-]*[\\"']*(?:[=:]|\s+[^\s])|PRIVATE KEY|\b(?:Bearer|Basic) \S`;
  return toPosix([inName, inValue, ...unnamedSecrets.map(wholeRule)].join('|'));
}

const hasKey = (rule: SecretRule) => wholeRule(rule).includes(secretKey);

/**
 * Match every line of a log that `secretFilterProgram` changes, or after which it changes the next lines. A single
 * pattern would be too long for a command of `sed`.
 */
export function secretLinePatterns(): readonly [words: string, forms: string] {
  // A rule whose first part is a word needs no more, which keeps the search fast.
  const others = lineSecrets
    .filter((rule) => !hasKey(rule))
    .map((rule) => (/[a-z]{4}/i.test(rule[0]) ? rule[0] : wholeRule(rule)));
  // A server with SASL logs the harmless `authorizationID` for every connection.
  const words = secretWord.replace('authorization', 'authorization(?:[^I]|I[^D])');
  return [toPosix(`${words}|${privateKeyStart}`), toPosix(others.join('|'))];
}

const withMarks = (source: string) => toPosix(source.replaceAll(secretKey, nameMark).replace(pathKey, ''));

const countGroups = (pattern: string) =>
  pattern.replace(/\\.|\[\^?(?:\[:\w+:\]|[^\]])+\]/g, '').split('(').length - 1;

/**
 * Replaces the secret after `start`, which is kept if it is a group. The script replaces `<SECRETn>` with `[removed]`,
 * or with group n between two further marks.
 */
function substitution(start: string, form: SecretForm): string {
  const [secret, after] = partsOf(form);
  const pattern = toPosix(secret);
  const quote = /^(?:\\\\)?["']/.exec(secret)?.[0] ?? '';
  const group = countGroups(start) + 1;
  const [end, kept] =
    after === '' ? ['', ''] : [`(${withMarks(after)})`, `\\${group + countGroups(pattern) + 1}`];
  return `s%${start}(${pattern})${end}%${group > 1 ? '\\1' : ''}${quote}<SECRET${group}>${quote}${kept}%g`;
}

/** `sed` prefers the longest alternative, so each form has its own command, and the first that matches takes the mark. */
function commandsOf([before, ...forms]: SecretRule): readonly string[] {
  const start = withMarks(before);
  if (forms.length === 1) return forms.map((form) => substitution(`(${start})`, form));
  return [
    ...(before.startsWith(pathKey)
      ? [String.raw`s%(/[[:alnum:]_.-]*)${nameMark}(\\*["']?[[:blank:]]*:)%\1\2%g`]
      : []),
    String.raw`\%${start}%{`,
    `s%${start}%&${valueMark}%g`,
    ...forms.map((form) => substitution(valueMark, form)),
    `s%${valueMark}%%g`,
    '}',
  ];
}

/** The marks take the place of the lookarounds in `secretKey`. */
const markNames = [
  ...secretNames.flatMap((name) => [
    `s%${toPosix(name)}%&${nameMark}%g`,
    String.raw`s%${nameMark}([[:alnum:]_.-])%\1%g`,
  ]),
  `s%${nameMark}+%${nameMark}%g`,
  String.raw`s%(${toPosix(harmlessEnding)})${nameMark}%\1%g`,
];
const unmarkNames = `s%${nameMark}%%g`;

/** A `sed` program that removes the secrets from a line, and from the lines that continue it. It keeps every line. */
export function secretFilterProgram(): string {
  const keyStart = toPosix(privateKeyStart);
  return [
    ':line',
    String.raw`s%(${keyStart}).+(-----END)%\1[removed]\2%`,
    String.raw`\%${keyStart}%{`,
    String.raw`\%-----END%!{`,
    String.raw`s%(${keyStart}).+%\1[removed]%`,
    ':key',
    'n',
    // The last word of a line is a part of the key, unless the key has ended without its last line.
    String.raw`\%(^|[[:space:]])[A-Za-z0-9+/]{16,}=*[[:space:]]*$|(Proc-Type|DEK-Info): |^[[:space:]]*$%{`,
    's%[^[:space:]]+[[:space:]]*$%[removed]%',
    'bkey',
    '}',
    String.raw`s%(^|[[:space:]])([A-Za-z0-9+/]{4})*[A-Za-z0-9+/]{2}[A-Za-z0-9+/=]{2}[[:space:]]*$%\1[removed]%`,
    'bline',
    '}',
    '}',
    ...markNames,
    // The hold space keeps the marked line, whose end shows whether the next line has the value.
    'h',
    ...lineSecrets.filter(hasKey).flatMap(commandsOf),
    unmarkNames,
    ...lineSecrets.filter((rule) => !hasKey(rule)).flatMap(commandsOf),
    'x',
    String.raw`\%${withMarks(endsWithName)}%!{`,
    'x',
    'b',
    '}',
    'x',
    ':value',
    'n',
    String.raw`\%${toPosix(endsBeforeValue)}%bvalue`,
    ...continuedSecrets.flatMap(commandsOf),
    String.raw`\%^ +\[removed]$%bvalue`,
    'bline',
  ].join('\n');
}

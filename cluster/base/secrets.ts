/**
 * Removes passwords, digests, keys and tokens from text. The script of `muster collect` gets the same patterns as POSIX
 * expressions, so they have no lookarounds, except for the two that `secretKey` and `pathKey` add.
 */
import { chineseSecretLabel } from './secret-label.zh.ts';
import { anyWordPattern } from './word-pattern.ts';

export const removed = '[removed]';

const longWord = String.raw`passw(?:or)?d|passphrase|pwd|secret|token|credential|(?:api|access|private|account)[._-]?key|super[._-]?digest|authorization|cookie|userinfo|user\.info`;
/** No letter may follow these. */
const shortWord = String.raw`(?:\b|_|store|key)pass|[._-]pw`;
const lastWord = '_(?:auth|digest)';
export const secretWord = `${longWord}|${shortWord}|${lastWord}`;
/** The ends of names, from the word that suggests a secret. */
export const secretNames = [
  String.raw`(?:${longWord})[\w.-]{0,60}`,
  String.raw`(?:${shortWord})(?:[\d_.-][\w.-]{0,60})?`,
  lastWord,
];
/** These settings name a secret's location or kind, a stack frame names a source file, and a shell has `PWD`. */
export const harmlessEnding = String.raw`path|file|dir|location|type|enabled|provider|class|ms|\.java|\.scala|authorizationid|oldpwd|(?:^|[^\w.-])pwd`;
export const secretKey = `(?:${secretNames.join('|')})(?<!${harmlessEnding})`;
/** Keeps a path, as in `/etc/kafka/secrets: No such file`, from counting as a name. */
export const pathKey = String.raw`(?<!/[\w.-]{0,60})`;

/** A secret, and optionally what must follow it. */
export type SecretForm = string | readonly [secret: string, after: string];
/** What precedes a secret, and its forms. The first form that matches applies. */
export type SecretRule = readonly [before: string, ...forms: SecretForm[]];

/** At least `length` characters of `set`, one of which is `needed`. */
const including = (set: string, needed: string, length: number) =>
  Array.from({ length }, (_, index) => `${set}{${index},}${needed}${set}{${length - 1 - index},}`).join('|');

/** The closing quote may be missing from a shortened line, and the quotes are escaped inside JSON. */
const quoted = [
  String.raw`""[^"\s,;][^"\n]*""`,
  String.raw`\\"(?:[^\\\n]|\\[^"\n])*(?:\\")?`,
  String.raw`"(?:\\.|[^"\\\n])*"?`,
  String.raw`'[^'\n]*'?`,
];
const bytes = String.raw`\[[-\d, ]+]|\{[-\d, ]+}`;
/** An unquoted value may contain spaces. It ends at the next setting, flag or logger name, or with its JSON string. */
const unquoted: readonly SecretForm[] = [
  [String.raw`[^\s"]+(?: +[^-(\[\s="][^\s="]*)*`, String.raw`", ?"[\w@.-]+":|"}$`],
  [String.raw`\S+(?: +[^-(\[\s=][^\s=]*)*`, String.raw`\s|$`],
];
const value = [...quoted, bytes, ...unquoted];
const userKey = String.raw`\buser_[\w.@-]{1,100}`;

export const privateKeyStart = '-----BEGIN [A-Z ]*PRIVATE KEY[A-Z ]*-----';

/** These can span lines. A filter that reads one line at a time has `continuedSecrets` for them. */
const multilineSecrets: readonly SecretRule[] = [
  [privateKeyStart, '(?:(?!-----END)[^])+'],
  [String.raw`(?:${secretKey}|${userKey})(?:\s*=[ \t\r]*\n|[ \t\r]*\n\s*=)\s*`, ...quoted],
];

const namedSecrets: readonly SecretRule[] = [
  // A name and a value in separate fields, as in Hadoop's XML and Kubernetes' environment list, and plain XML.
  [String.raw`${secretKey}</name>\s*<value>`, '[^<]+'],
  [String.raw`${secretKey}[\\"',\s]+value[\\"']* ?[:=] *`, ...quoted, '.+'],
  ['"value": ?', [String.raw`"(?:\\.|[^"\\\n])*"`, String.raw`, ?"name": ?"[\w.-]{0,60}${secretKey}`]],
  [String.raw`<[\w.-]{0,60}${secretKey}>`, ['[^<]+', '</'], '<!.*]]>'],
  [`${secretKey}["']>`, ['[^<]+', '</']],
  // A command of zkCli.sh or of Muster that writes a znode with such a name.
  [String.raw`\b(?:set|create)(?: +-\w+)* +/\S{0,200}${secretKey} +`, ...quoted, String.raw`[^\s-]\S*`],
  // A line of a configuration file.
  [String.raw`^[ \t]*[\w.-]{0,100}${secretKey}[ \t]*=[ \t]*`, String.raw`[^"'\s].*`],
  // Settings, JVM flags, JAAS entries, JSON, HTTP headers and ZooKeeper's "NAME set to VALUE". JSON and URLs may escape
  // the equals sign, and each level of nested JSON adds backslashes.
  [String.raw`${secretKey}\\*["']?(?:[ \t]*=[ \t]*|\\+u003d|[^\w\s]3D| set to )`, ...value],
  [String.raw`${pathKey}${secretKey}\\*["']?[ \t]*:[ \t]*`, ...value],
  // An option on a command line, or in a list of arguments.
  [String.raw`(?:^|[\s="'])-[\w.-]{0,60}${secretKey}(?: +|\\*["'], ?)`, ...quoted, String.raw`[^\s-]\S*`],
  ['Invalid value ', [String.raw`\S+`, String.raw` for configuration [\w.-]{0,60}${secretKey}`]],
  [String.raw`^[ \t]*[\w-]{1,60}\.[\w.-]{0,60}${secretKey}[ \t]+`, [String.raw`[^\s=:]\S*`, '$']],
];

/** These follow a fixed word. */
const labelledSecrets: readonly SecretRule[] = [
  ['<identity>', '[^<]+'],
  [String.raw`DigestAuthenticationProvider ['"]?[\w.@-]{1,100}:`, String.raw`[^\s'"]+`],
  [String.raw`${userKey}[ \t]*=[ \t]*`, ...quoted, String.raw`\S+`],
  [String.raw`\bpassw(?:or)?d (?:is |was )?`, ...quoted, bytes, including(String.raw`\S`, String.raw`\d`, 4)],
  // These words also occur in harmless names, so they count only at the end of one.
  [String.raw`(?:\w[._](?:auth|key) ?=|"auth\\*" ?:) ?`, ...value],
  [chineseSecretLabel, String.raw`\S+`],
  ['sshpass -p ?|keytool .* -new ', ...quoted, String.raw`\S+`],
  // Java's and Kafka's parsers of JAAS entries quote the word at which they fail.
  [String.raw`], found \[`, ['.+', ']']],
  ['specified for key ', [String.raw`'[^'\n]*'`, ' in JAAS']],
];

/** A line of a private key, when each line is a separate log entry. */
const keyLine: SecretRule = [String.raw`(?:^|\s)`, ['[A-Za-z0-9+/]{64}', '$']];

/** These are recognized by their form, whatever the name of the setting. */
export const unnamedSecrets: readonly SecretRule[] = [
  [String.raw`(?:\s-u|-user)[ =]['"]?[^\s:]{1,100}:`, String.raw`[^\s'"]+`],
  [String.raw`\b(?:Bearer|Basic) `, including(String.raw`[\w+/.~=-]`, String.raw`[\d=]`, 8)],
  // ZooKeeper's digest scheme: `addauth digest USER:PASSWORD`, ACLs, and `USER:HASH`.
  [String.raw`\b(?:digest[ :,]|digest['"], ?b?|auth:)['"]?[\w.@-]{1,100}:`, String.raw`[^\s'"]+`],
  [String.raw`\w:`, '[A-Za-z0-9+/]{27}=|[A-Za-z0-9+/]{43}=|[A-Za-z0-9+/]{86}=='],
  // Jute prints buffers, such as a session password or a znode's data, as `#HEX`.
  ['[ ,]#', '[0-9a-f]{12,}'],
  // URLs. Digits and a slash are a port and a path.
  [String.raw`:\\?/\\?/[^\s/:@]{0,100}:`, [String.raw`(?:\d{0,200}[^\d/\s'"]|/)[^\s'"]{0,200}|\d+`, '@']],
  ['://', [String.raw`[^\s/:@]{16,200}`, '@']],
  // The connection strings of Oracle's and of Go's MySQL driver.
  [String.raw`:thin:[\w.-]{1,100}/`, [String.raw`[^\s@]{1,200}`, '@']],
  [String.raw`\w:`, [String.raw`[^\s:]{1,200}`, String.raw`@tcp\(`]],
  [String.raw`[?&][\w-]{0,30}(?:sig|signature|key|auth)=`, String.raw`[^\s&'"]+`],
  [String.raw`(?://hooks\.[\w.]{1,60}|/webhook(?:s|b2)?)/`, String.raw`[^\s'"]{20,}`],
  // Tokens that are recognizable without a name.
  [
    String.raw`\b`,
    String.raw`eyJ[\w-]{8,}\.[\w.-]+|A[KS]IA[A-Z0-9]{16}|(?:gh[pousr]_|xox[a-z]-|glpat-|hvs\.)[\w-]{16,}`,
  ],
];

/** The rules that apply within one line, in their order. Those with a `secretKey` are the first. */
export const lineSecrets: readonly SecretRule[] = [
  ...namedSecrets,
  keyLine,
  ...labelledSecrets,
  ...unnamedSecrets,
];

/**
 * These apply to the line after one that matches `endsWithName`. They then apply to the next line too, if that line
 * matches `endsBeforeValue` or holds only an indented value.
 */
export const continuedSecrets: readonly SecretRule[] = [
  ['<value>', '[^<]+'],
  [String.raw`\bvalue"?: *`, ...quoted, String.raw`[^\s|>].*`],
  [String.raw`(?:^|\] - |\] )[ \t]*=?[ \t]*`, ...quoted],
  ['^ +', [String.raw`[^\s<"']*[^\s<"':]`, '$']],
];

export const partsOf = (form: SecretForm) => (typeof form === 'string' ? ([form, ''] as const) : form);

function toPattern([before, ...forms]: SecretRule): RegExp {
  const alternatives = forms.map(partsOf).map(([secret, after]) => `(?:${secret})(?=${after})`);
  return new RegExp(`(${before})(${alternatives.join('|')})`, 'gim');
}

const patterns = [...multilineSecrets, ...lineSecrets].map(toPattern);
const continuedPatterns = continuedSecrets.map(toPattern);

const keyPattern = new RegExp(`${secretKey}$`, 'i');

/** Whether the name of a field or of a setting suggests that its value is a secret. */
export const isSecretName = (name: string): boolean => keyPattern.test(name);

/** Replacing a common word everywhere would damage the text and reveal that it is the password. */
const isDistinctive = (secret: string) =>
  secret.length >= 6 && secret.length <= 200 && !/^(?:[a-z]{1,9}|\d{1,6}|[[<].*[\]>])$/.test(secret);

/** A line after which the value of a secret begins or continues. */
export const endsWithName = [
  String.raw`name"?[:>] ?"?[\w.-]{0,100}${secretKey}(?:</name>|",?)?$`,
  `(?:${secretKey}|${userKey})"? ?[=:>] ?[|>]?-?$`,
  String.raw`(?:${secretKey}|${userKey})"? ?[=:>].*\\$`,
  String.raw`^[ \t]*(?:[\w.-]{0,60}${secretKey}|user_[\w.@-]{1,100})$`,
].join('|');
export const endsBeforeValue = '(?:value"?:|<value>) ?[|>]?-?$';
const [nameAtEnd, valueAtEnd] = [new RegExp(endsWithName, 'i'), new RegExp(endsBeforeValue)];

/** Where each line has a log header, a secret is the entry after the one with its name. */
export function withoutContinuedSecrets<
  Entry extends { readonly file: string; readonly source: string; readonly text: string },
>(entries: readonly Entry[]): readonly Entry[] {
  const awaitingValue = new Set<string>();
  return entries.map((entry) => {
    const log = `${entry.source} ${entry.file}`;
    const isValue = awaitingValue.delete(log);
    // Kafka's layout ends each line with the name of the logger.
    const ending = entry.text.slice(-300).replace(/ \([\w.$]+\)$/, '');
    if (nameAtEnd.test(ending) || (isValue && valueAtEnd.test(ending))) awaitingValue.add(log);
    return isValue ? { ...entry, text: removed } : entry;
  });
}

/** Applies `remove` to each line of a text that may continue a secret. */
function mapContinuedLines(text: string, remove: (line: string) => string): string {
  if (!text.includes('\n')) return text;
  let isValue = false;
  const lines = text.split('\n').map((line) => {
    const cleaned = isValue ? remove(line) : line;
    const ending = line.slice(-300).trimEnd();
    isValue = nameAtEnd.test(ending) || (isValue && (valueAtEnd.test(ending) || cleaned.trim() === removed));
    return cleaned;
  });
  return lines.join('\n');
}

export interface SecretRemover {
  fromText(text: string): string;
  /** A file name has no settings in it, although `secrets.zip:zoo.cfg` looks like one. */
  fromFileName(name: string): string;
}

/** A secret that is recognized in one of `texts` is also removed where it appears without its name. */
export function secretRemover(texts: readonly string[]): SecretRemover {
  const found = new Set<string>();
  const removeMatches = (text: string, all: readonly RegExp[]) =>
    all.reduce(
      (rest, pattern) =>
        rest.replace(pattern, (_match, before: string, secret: string) => {
          const quote = /^\\?["']/.exec(secret)?.[0] ?? '';
          found.add(secret.replace(/^\\?["']|\\?["']?[,;]?$/g, ''));
          return `${before}${quote}${removed}${quote}`;
        }),
      text,
    );
  const removeRecognized = (text: string) =>
    removeMatches(
      mapContinuedLines(text, (line) => removeMatches(line, continuedPatterns)),
      patterns,
    );
  const cleaned = new Map(texts.map((text) => [text, removeRecognized(text)]));
  const known = anyWordPattern([...found].filter(isDistinctive), 'g');
  return {
    fromText: (text) => (cleaned.get(text) ?? removeRecognized(text)).replace(known, removed),
    fromFileName: (name) => name.replace(known, removed),
  };
}

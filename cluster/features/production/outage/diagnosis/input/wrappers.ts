/** Removes what Docker, Kubernetes, journald and terminals add to each line of a log. */
import { stripVTControlCharacters } from 'node:util';
import { evidenceLimits, type UnwrappedLine } from './evidence.ts';
import { lineOfJson } from './records.ts';

const isoTime = String.raw`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:?\d\d)`;
/** `docker compose logs`, `docker service logs` and `kubectl logs --prefix`. */
const labelled =
  /^ {0,8}(?:(?!(?:INFO|WARN|ERROR) )([a-zA-Z][\w.@-]*) +\|(?: |$)|\[pod\/([^/\]]+)\/[^\]]+\](?: |$))/;
const journal = new RegExp(
  String.raw`^(?:[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d(?:\.\d+)?|(${isoTime})) ([\w.-]+) ([\w./@-]+)(?:\[(\d+)\])?:(?: |$)`,
);
/** `--timestamps`, a CRI file, or Docker Desktop, whose time has no fraction and is not followed by a level. */
const stamped = new RegExp(
  String.raw`^(?:(${isoTime})(?: std(?:out|err) ([FP]))?(?: |$)|\d{4}-\d\d-\d\d \d\d:\d\d:\d\d (?=[\s[]*\d|\s+at |Caused by|[a-z]+\.))`,
);

export function unwrap(line: string): UnwrappedLine {
  const outer = removeWrapper(line.slice(0, evidenceLimits.lineLength));
  const record = outer.text.startsWith('{"') && !outer.isPartial ? lineOfJson(outer.text) : null;
  if (record === null) return outer;
  // A collector's record can hold the JSON that the program wrote.
  const inner = record.text.startsWith('{"') ? lineOfJson(record.text) : null;
  return {
    ...outer,
    ...record,
    text: withoutColours((inner ?? record).text),
    label: outer.label || record.label,
    isOneLine: true,
  };
}

function removeWrapper(line: string): UnwrappedLine {
  const coloured = line.endsWith('\r') ? line.trimEnd() : line;
  // Mail and issue trackers quote with `>`.
  const plain = withoutColours(coloured.replace(/^(?:> ?)+/, ''));
  if (plain.startsWith('\t')) return { text: plain, label: '' };
  const logged = journal.exec(plain);
  if (logged !== null) {
    const [prefix, time, label = '', program = '', pid] = logged;
    // rsyslog writes a tab as #011.
    return { text: plain.slice(prefix.length).replace(/^#011/, '\t'), label, program, pid, time };
  }
  const named = labelled.exec(plain);
  const label = named?.[1] ?? named?.[2] ?? '';
  const rest = named === null ? plain : plain.slice(named[0].length);
  const stamp = stamped.exec(rest);
  // A time that is followed by a level belongs to the program's own layout.
  if (
    stamp === null ||
    (stamp[2] === undefined && /^ *(?:INFO|WARN|ERROR) /.test(rest.slice(stamp[0].length)))
  )
    return { text: rest, label };
  return { text: rest.slice(stamp[0].length), label, time: stamp[1], isPartial: stamp[2] === 'P' };
}

function withoutColours(text: string): string {
  return text.includes('\u001b') ? stripVTControlCharacters(text) : text;
}

/** The logs and documents of one server or client, with the facts that distinguish it from another. */
import type { Document, Entry, LogStream, Manifest } from '../input/evidence.ts';
import { normalName } from './owners.ts';

export const entriesOf = ({ observations, entries }: LogStream): readonly Entry[] => [
  ...observations.map(({ entry }) => entry),
  ...entries,
];

/** `zk-1` and `zk-2` have the same pattern, and so are members of one series. `host1` and `zookeeper-1` are not. */
const namePattern = (name: string): string => normalName(name).replace(/\d+/g, '0');

/** The facts are updated with each file, so a comparison takes time only for the group that is passed to it. */
export class Group {
  readonly name: string;
  readonly streams: LogStream[] = [];
  readonly documents: Document[] = [];
  /** The server's id, which is set when the groups are merged. */
  id: number | null = null;
  manifest: Manifest | undefined;
  readonly #kinds = new Set<Document['kind']>();
  readonly #startTimes = new Set<number | null>();
  readonly #configFiles = new Set<string | undefined>();
  /** The first file in which a prompt, a heading or a prefix names this server's log, and the same for its `myid`. */
  #labelledFile: string | undefined;
  #labelledMyidFile: string | undefined;
  #firstAt = Number.POSITIVE_INFINITY;
  #lastAt = Number.NEGATIVE_INFINITY;

  constructor(name: string) {
    this.name = name;
  }

  add({
    streams = [],
    documents = [],
  }: {
    streams?: readonly LogStream[];
    documents?: readonly Document[];
  }): this {
    for (const stream of streams) this.#addStream(stream);
    for (const document of documents) {
      this.documents.push(document);
      this.#kinds.add(document.kind);
      if (document.kind === 'myid' && document.label !== '') this.#labelledMyidFile ??= document.file;
    }
    return this;
  }

  /** Whether a group with the same id is a second server, rather than more evidence about this one. */
  isOtherServer(other: Group): boolean {
    const bothHave = (kind: Document['kind']) => this.#kinds.has(kind) && other.#kinds.has(kind);
    const isOneFile = (a: string | undefined, b: string | undefined) => a !== undefined && a === b;
    // Within a paste, one server can have the names of its host, its container and its service.
    const areNamedAlike = namePattern(this.name) === namePattern(other.name);
    const areHostNames = !/\d/.test(this.name + other.name);
    const hasTwoMyids =
      bothHave('myid') &&
      (!isOneFile(this.#labelledMyidFile, other.#labelledMyidFile) || areNamedAlike || areHostNames);
    if ((this.manifest && other.manifest) || hasTwoMyids) return true;
    if (isOneFile(this.#labelledFile, other.#labelledFile) && areNamedAlike && this.#logsAlongside(other))
      return true;
    return this.#hasOtherStarts(other) && (bothHave('configuration') || this.#overlaps(other));
  }

  /** Whether a log in the same folder is from a process with another configuration, or one that ran at the same time. */
  isOtherProcess(other: Group): boolean {
    const hasOtherFile = ![...other.#configFiles].some((file) => this.#configFiles.has(file));
    return this.#hasOtherStarts(other) && (hasOtherFile || this.#overlaps(other));
  }

  #addStream(stream: LogStream): void {
    this.streams.push(stream);
    if (stream.label !== '' && stream.writer === 'server') this.#labelledFile ??= stream.file;
    for (const { entry, values } of stream.observations.filter(({ signature }) => signature.startsProcess)) {
      this.#startTimes.add(entry.at);
      this.#configFiles.add(values['configFile']);
    }
    for (const { at } of entriesOf(stream)) {
      this.#firstAt = Math.min(this.#firstAt, at ?? this.#firstAt);
      this.#lastAt = Math.max(this.#lastAt, at ?? this.#lastAt);
    }
  }

  /** Two files of one process, such as its log and its standard output, have the same start. */
  #hasOtherStarts(other: Group): boolean {
    const times = [...other.#startTimes];
    return this.#startTimes.size > 0 && times.length > 0 && !times.some((at) => this.#startTimes.has(at));
  }

  /** Whether both logged during the same time, and different entries, which one process cannot do. */
  #logsAlongside(other: Group): boolean {
    if (this.#firstAt > other.#lastAt || other.#firstAt > this.#lastAt) return false;
    const keysOf = ({ streams }: Group) => streams.flatMap(entriesOf).map(({ at, text }) => `${at} ${text}`);
    const own = new Set(keysOf(this));
    return !keysOf(other).some((key) => own.has(key));
  }

  #overlaps(other: Group): boolean {
    return this.#firstAt < other.#lastAt && other.#firstAt < this.#lastAt;
  }
}

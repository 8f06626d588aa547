/**
 * Facts about the files of a host. A question that has no answer yet is noted and gives undefined, so a caller can
 * work with what is known, have the open questions answered together, and begin again.
 */
import { posix } from 'node:path';
import { patternOf } from './shell/values.ts';

/** `parts` is answered by `describe_paths` in `facts.sh`, and each of the others by the function of that name. */
export type QuestionKind =
  | 'parts'
  | 'content'
  | 'entries'
  | 'newest_change'
  | 'addresses'
  | 'group'
  | 'unit_state';

/** Matches a question about an absolute path. The second capture group is the path. */
export const fileQuestion = /^(parts|content|entries|newest_change) (\/[^\0\t\n]*)$/;

export const contentBytesMax = 2 ** 18;

export class HostFacts {
  readonly #records = new Map<string, string>();
  readonly #status = new Map<string, { changed: number; modified: number; mode: number; bytes: number }>();
  /** Each is a kind and its subject, separated by a space. */
  readonly asked = new Set<string>();

  get open(): readonly string[] {
    return [...this.asked].filter((question) => !this.#records.has(question));
  }

  /** Adds the records that a script has printed. */
  add(output: string): void {
    const fields = output.split('\0');
    for (let index = 0; index + 2 < fields.length; index += 2)
      this.#records.set(fields[index] ?? '', fields[index + 1] ?? '');
    const lines = this.record('status').matchAll(/^(\d+) (-?\d+) ([\da-f]+) (\d+) (.+)$/gm);
    for (const [, changed, modified, mode, bytes, path = ''] of lines)
      this.#status.set(path, {
        changed: Number(changed),
        modified: Number(modified),
        mode: Number(`0x${mode}`),
        bytes: Number(bytes),
      });
  }

  record(name: string): string {
    return this.#records.get(name) ?? '';
  }

  statusOf(part: string) {
    return this.#status.get(part);
  }

  ask(kind: QuestionKind, subject: string): string | undefined {
    // A name with a line break cannot be reported, so it stays unknown.
    if (/[\0\n]/.test(subject) || subject.length > 4_096) return undefined;
    this.asked.add(`${kind} ${subject}`);
    return this.#records.get(`${kind} ${subject}`);
  }
}

export interface FileStatus {
  readonly kind: 'file' | 'folder' | 'other' | 'absent';
  readonly realPath: string;
  /** The letters of `rwx` that apply to the server's user. */
  readonly access: string;
  readonly mode: number;
  readonly bytes: number;
  /** The time of the last change, in seconds. For an absent file, it is that of the nearest folder. */
  readonly changedAt: number;
  /**
   * The file, or a link on the way to it, has changed since the server started. An absent file may have been removed.
   */
  readonly isEdited: boolean;
}

interface View {
  /** The time at which the server started, in seconds. */
  readonly startedAt: number;
  readonly isContainer: boolean;
  /** Shows the files of `target` in place of those of `link`. */
  readonly redirection?: { readonly link: string; readonly target: string };
}

const kinds: Readonly<Record<number, FileStatus['kind']>> = { 4: 'folder', 8: 'file' };

export class HostFiles {
  readonly facts: HostFacts;
  readonly #view: View;

  constructor(facts: HostFacts, view: View) {
    this.facts = facts;
    this.#view = view;
  }

  redirected(redirection: NonNullable<View['redirection']>): HostFiles {
    return new HostFiles(this.facts, { ...this.#view, redirection });
  }

  #located(path: string): string {
    const { link, target } = this.#view.redirection ?? {};
    return link !== undefined && `${path}/`.startsWith(`${link}/`) ? target + path.slice(link.length) : path;
  }

  /**
   * Returns the status of a file, or undefined if it is unknown. With a final `/`, a folder also counts as edited if
   * its entries have changed.
   */
  status(name: string): FileStatus | undefined {
    const { startedAt, isContainer } = this.#view;
    const path = this.#located(name);
    const parts = this.facts.ask('parts', path)?.split('\n') ?? [];
    const realPath = parts.at(-1);
    if (!realPath) return undefined;
    const statuses = ['/', ...parts].map((part) => this.facts.statusOf(part));
    const gap = statuses.indexOf(undefined);
    const existing = (gap < 0 ? statuses : statuses.slice(0, gap)).flatMap((it) => it ?? []);
    const last = existing.at(-1);
    if (last === undefined) return undefined;
    // The change time also shows a new owner, or an older file that was moved into place. A new entry sets both times
    // of its folder, and a rename of the folder only the change time. So does a container's first write below a folder.
    // The root folder cannot be renamed.
    const isEdited = existing
      .slice(1)
      .some(
        ({ changed, modified, mode }) =>
          changed > startedAt && (kinds[mode >> 12] !== 'folder' || (!isContainer && changed > modified)),
      );
    return {
      kind: gap < 0 ? (kinds[last.mode >> 12] ?? 'other') : 'absent',
      realPath,
      access: this.facts.record(`access ${path}`),
      mode: last.mode,
      bytes: last.bytes,
      changedAt: last.changed,
      isEdited: isEdited || ((gap >= 0 || name.endsWith('/')) && last.changed > startedAt),
    };
  }

  /**
   * Returns the content of a file, or undefined unless the whole file could be read. A zero byte is given as the byte
   * 1.
   */
  content(path: string): string | undefined {
    const status = this.status(path);
    if (status !== undefined && (status.kind !== 'file' || status.bytes > contentBytesMax)) return undefined;
    const answer = this.facts.ask('content', this.#located(path));
    return status !== undefined && answer?.startsWith('+') ? answer.slice(1) : undefined;
  }

  /** Returns the same as `content`, but undefined for a binary file. */
  text(path: string): string | undefined {
    const content = this.content(path);
    return ['\x01', '\x02', '\x03'].some((byte) => content?.includes(byte)) ? undefined : content;
  }

  /** Only these may be stored, because a path that does not exist may be a secret from a variable. */
  questionsAboutExisting(): readonly string[] {
    return [...this.facts.asked].filter((question) => {
      const path = fileQuestion.exec(question)?.[2];
      return path !== undefined && (this.status(path)?.kind ?? 'absent') !== 'absent';
    });
  }

  nearestExisting(path: string): FileStatus | undefined {
    const status = this.status(path);
    return status?.kind === 'absent' && path !== '/' ? this.nearestExisting(posix.dirname(path)) : status;
  }

  /** The existing paths that match, in order. `anyText` stands for any part of a name. */
  matching(pattern: string, anyText: string): readonly string[] | undefined {
    const index = pattern.indexOf(anyText);
    if (index < 0) {
      const status = this.status(pattern);
      return status && (status.kind === 'absent' ? [] : [pattern]);
    }
    const folder = pattern.slice(0, pattern.lastIndexOf('/', index) + 1);
    const [name = '', ...rest] = pattern.slice(folder.length).split('/');
    const [status, entries] = [this.status(folder), this.facts.ask('entries', this.#located(folder))];
    if (status !== undefined && status.kind !== 'folder') return [];
    if (!entries?.startsWith('.\n')) return undefined;
    const matcher = patternOf(name, anyText);
    const paths = entries
      .split('\n')
      .slice(1, -1)
      .filter((entry) => matcher.test(entry))
      .map((entry) => folder + entry);
    if (rest.length === 0) return paths;
    const nested = paths.map((path) => this.matching([path, ...rest].join('/'), anyText));
    return nested.includes(undefined) ? undefined : nested.flatMap((it) => it ?? []);
  }
}

/**
 * Groups related changes during log replay, so that a recursive delete appears as one action. It observes the
 * effects of entries, because the log also contains requests that failed.
 */
import { type PastAct, pastActPathsMax, pastActsMax } from '../../../api/moments.ts';
import type { Entry } from '../../../base/entry.ts';
import type { AppliedAnswer } from '../../../zk/apply-command.ts';
import type { StampedCommand } from '../../../zk/command.ts';
import { commandIn } from '../../../zk/command-codec.ts';
import { isSession } from '../../../zk/owner.ts';
import type { Applied } from '../../../zk/store.ts';
import type { Tree } from '../../../zk/tree.ts';

/** Heuristic limits on the gap between the transactions of a group, and on its duration. */
const apartMs = 3_000;
const actMsMax = 60_000;

type What = PastAct['what'];

interface OpenAct {
  readonly act: PastAct;
  readonly sessions: Set<string | null>;
}

export interface Watched {
  /** Root of the subtree. */
  readonly path: string;
  readonly what: 'deleted' | 'any';
}

export class PastActs {
  readonly #watched: Watched;
  readonly #tree: () => Tree;
  /** Ordered by first transaction. */
  #acts: PastAct[] = [];
  /** The latest group for each kind of change and top-level child. */
  readonly #open = new Map<string, OpenAct>();
  #dropped = 0;
  #command: StampedCommand | null = null;
  /** Paths of ephemeral znodes that the entry may delete or change. */
  #ephemeral: ReadonlySet<string> = new Set();

  /** `tree` is a getter because replaying a restore replaces the tree. */
  constructor(watched: Watched, tree: () => Tree) {
    this.#watched = watched;
    this.#tree = tree;
  }

  get acts(): readonly PastAct[] {
    return this.#acts;
  }

  /** Whether older groups were dropped. */
  get more(): boolean {
    return this.#dropped > 0;
  }

  before(entry: Entry): void {
    this.#command = entry.kind === 'command' ? commandIn(entry.payload) : null;
    const paths = this.#command === null ? [] : pathsOf(this.#command);
    this.#ephemeral = new Set(paths.filter((path) => this.#isEphemeral(path)));
  }

  after({ index }: Entry, { zxid, events, command: applied }: Applied): void {
    const command = this.#command;
    if (command === null || applied === null) return;
    const { body, timeMs: atMs } = command;
    const transaction = { zxid: String(zxid), index, atMs };
    const tell = (what: What, path: string): void =>
      this.#add({ what, path, session: body.kind === 'write' ? String(body.session) : null, transaction });
    if (applied.answer.kind === 'restored') tell('replaced', '/');
    if (body.kind !== 'write' && body.kind !== 'deleteContainer') return;
    for (const path of newAcls(command, applied.answer)) if (!this.#isPassing(path)) tell('changed', path);
    for (const { kind, path } of events) {
      if (kind === 'nodeChildrenChanged' || this.#isPassing(path)) continue;
      tell(kind === 'nodeCreated' ? 'created' : kind === 'nodeDeleted' ? 'deleted' : 'changed', path);
    }
  }

  #isPassing(path: string): boolean {
    return this.#ephemeral.has(path) || this.#isEphemeral(path);
  }

  #isEphemeral(path: string): boolean {
    const znode = this.#tree().get(path);
    return znode !== undefined && isSession(znode.owner);
  }

  #add({
    what,
    path,
    session,
    transaction,
  }: {
    readonly what: What;
    readonly path: string;
    readonly session: string | null;
    readonly transaction: PastAct['first'];
  }): void {
    const { path: top, what: wanted } = this.#watched;
    if (wanted === 'deleted' && what !== 'deleted' && what !== 'replaced') return;
    if (what !== 'replaced' && !isWithin(path, top)) return;
    const key = `${what} ${partBelow(top, path)}`;
    const open = this.#open.get(key);
    if (open !== undefined && follows(open.act, transaction)) {
      const { act, sessions } = open;
      sessions.add(session);
      act.sessions = sessions.size;
      act.znodes += 1;
      act.last = transaction;
      act.path = commonTop(act.path, path);
      if (act.paths.length < pastActPathsMax) act.paths.push(path);
      return;
    }
    const [first, last] = [transaction, transaction];
    const act = { what, path, znodes: 1, paths: [path], session, sessions: 1, first, last };
    this.#open.set(key, { act, sessions: new Set([session]) });
    this.#acts.push(act);
    if (this.#acts.length > 2 * pastActsMax) this.#forget();
  }

  #forget(): void {
    this.#dropped += this.#acts.length - pastActsMax;
    this.#acts = this.#acts.slice(-pastActsMax);
    const kept = new Set(this.#acts);
    for (const [key, { act }] of this.#open) if (!kept.has(act)) this.#open.delete(key);
  }
}

function pathsOf({ body }: StampedCommand): readonly string[] {
  if (body.kind !== 'write') return [];
  const parts = body.request.kind === 'multi' ? body.request.parts : [body.request];
  return parts.flatMap(({ kind, path }) => (kind === 'delete' || kind === 'setData' ? [path] : []));
}

/** ACL changes trigger no watch events, so they are taken from the request. */
function newAcls({ body }: StampedCommand, answer: AppliedAnswer): readonly string[] {
  if (body.kind !== 'write') return [];
  const { request } = body;
  if (request.kind === 'setAcl') return answer.kind === 'stat' ? [request.path] : [];
  if (request.kind !== 'multi' || answer.kind !== 'multi') return [];
  return request.parts.flatMap(({ kind, path }, at) =>
    kind === 'setAcl' && answer.parts[at]?.kind === 'stat' ? [path] : [],
  );
}

function follows({ first, last }: PastAct, { atMs }: PastAct['last']): boolean {
  return atMs - last.atMs <= apartMs && atMs - first.atMs <= actMsMax;
}

/** The first path segment below `root`. A narrower filter therefore gives finer groups. */
function partBelow(top: string, path: string): string {
  return (
    path
      .slice(top === '/' ? 0 : top.length)
      .split('/', 2)
      .at(1) ?? ''
  );
}

function isWithin(path: string, top: string): boolean {
  return top === '/' || path === top || path.startsWith(`${top}/`);
}

function commonTop(one: string, other: string): string {
  const [left, right] = [one.split('/'), other.split('/')];
  const parting = left.findIndex((name, at) => name !== right[at]);
  const shared = parting === -1 ? left : left.slice(0, parting);
  return shared.length <= 1 ? '/' : shared.join('/');
}

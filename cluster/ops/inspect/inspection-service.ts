/** Queries members for log entries, sessions, watches and ACLs. */
import type { CommandInput, CommandName, CommandOutput } from '../../api/commands.ts';
import type { ApiError } from '../../api/errors.ts';
import { ok, type Result } from '../../base/result.ts';
import { askMember, type LookEnvironment } from './ask.ts';
import { expireSession } from './expire-session.ts';
import { listSessions, showSession } from './sessions.ts';
import { listWatches } from './watches.ts';

type Answer<Name extends CommandName> = Promise<Result<CommandOutput<Name>, ApiError>>;

export class InspectionService {
  readonly #environment: LookEnvironment;

  constructor(environment: LookEnvironment) {
    this.#environment = environment;
  }

  async searchLog({ member, ...search }: CommandInput<'log.search'>): Answer<'log.search'> {
    const found = await askMember(this.#environment, member, { kind: 'searchLog', search });
    return found.ok ? ok(found.value.finding.found) : found;
  }

  async findInLog({ member, place }: CommandInput<'log.find'>): Answer<'log.find'> {
    const found = await askMember(this.#environment, member, { kind: 'findInLog', place });
    return found.ok ? ok({ member: found.value.member, index: found.value.finding.index }) : found;
  }

  /** `own` is the console's session ID. */
  listSessions(input: CommandInput<'session.list'>, own: string | null): Answer<'session.list'> {
    return listSessions(this.#environment, { ...input, own });
  }

  showSession({ session }: CommandInput<'session.show'>, own: string | null): Answer<'session.show'> {
    return showSession(this.#environment, { id: session, own });
  }

  expireSession({ session }: CommandInput<'session.expire'>): Answer<'session.expire'> {
    return expireSession(this.#environment, session);
  }

  /** Returns znode types and owners. Prefers the leader, which tracks the activity of every session. */
  async describeZnodes(paths: readonly string[]): Answer<'tree.natures'> {
    const described = await askMember(this.#environment, null, { kind: 'describeZnodes', paths: [...paths] });
    return described.ok ? ok(described.value.finding.natures) : described;
  }

  /** Bypasses ACL checks, because the caller owns the ensemble. */
  async readAcls({ paths }: CommandInput<'znode.acls'>): Answer<'znode.acls'> {
    const read = await askMember(this.#environment, null, { kind: 'readAcls', paths });
    return read.ok ? ok(read.value.finding.acls) : read;
  }

  listWatches(input: CommandInput<'watch.list'>): Answer<'watch.list'> {
    return listWatches(this.#environment, input);
  }
}

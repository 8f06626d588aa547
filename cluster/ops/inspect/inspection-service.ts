/** Queries members for log entries, sessions, watches and ACLs. */
import type { CommandInput, CommandName, CommandOutput } from '../../api/commands.ts';
import type { ApiError } from '../../api/errors.ts';
import { ok, type Result } from '../../base/result.ts';
import { expireSession } from './expire-session.ts';
import { type InspectionEnvironment, queryMember } from './query-member.ts';
import { listSessions, showSession } from './sessions.ts';
import { listWatches } from './watches.ts';

type CommandResult<Name extends CommandName> = Promise<Result<CommandOutput<Name>, ApiError>>;

export class InspectionService {
  readonly #environment: InspectionEnvironment;

  constructor(environment: InspectionEnvironment) {
    this.#environment = environment;
  }

  async searchLog({ member, ...search }: CommandInput<'log.search'>): CommandResult<'log.search'> {
    const response = await queryMember(this.#environment, member, { kind: 'searchLog', search });
    return response.ok ? ok(response.value.finding.found) : response;
  }

  async findInLog({ member, place }: CommandInput<'log.find'>): CommandResult<'log.find'> {
    const response = await queryMember(this.#environment, member, { kind: 'findInLog', place });
    return response.ok
      ? ok({ member: response.value.member, index: response.value.finding.index })
      : response;
  }

  /** `own` is the console's session ID. */
  listSessions(input: CommandInput<'session.list'>, own: string | null): CommandResult<'session.list'> {
    return listSessions(this.#environment, { ...input, own });
  }

  showSession({ session }: CommandInput<'session.show'>, own: string | null): CommandResult<'session.show'> {
    return showSession(this.#environment, { id: session, own });
  }

  expireSession({ session }: CommandInput<'session.expire'>): CommandResult<'session.expire'> {
    return expireSession(this.#environment, session);
  }

  /** Returns znode types and owners. Prefers the leader, which tracks the activity of every session. */
  async describeZnodes(paths: readonly string[]): CommandResult<'tree.natures'> {
    const described = await queryMember(this.#environment, null, {
      kind: 'describeZnodes',
      paths: [...paths],
    });
    return described.ok ? ok(described.value.finding.natures) : described;
  }

  /** Bypasses ACL checks, because the caller owns the ensemble. */
  async readAcls({ paths }: CommandInput<'znode.acls'>): CommandResult<'znode.acls'> {
    const read = await queryMember(this.#environment, null, { kind: 'readAcls', paths });
    return read.ok ? ok(read.value.finding.acls) : read;
  }

  listWatches(input: CommandInput<'watch.list'>): CommandResult<'watch.list'> {
    return listWatches(this.#environment, input);
  }
}

/** The interface to an engine's log and znode types, and its implementation for embedded members. */

import type { CommandInput, CommandName, CommandOutput } from '#api/commands.ts';
import type { ApiError } from '#api/errors.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { readLog } from '#control/supervisor/member-calls.ts';
import { type InspectionEnvironment, queryMember } from '#control/supervisor/query-member.ts';
import { supervisorErrors } from '#i18n/messages/supervisor.en.ts';

export type CommandResult<Name extends CommandName> = Promise<Result<CommandOutput<Name>, ApiError>>;

export interface StorageReader {
  readLog(input: CommandInput<'log.read'>): CommandResult<'log.read'>;
  searchLog(input: CommandInput<'log.search'>): CommandResult<'log.search'>;
  findInLog(input: CommandInput<'log.find'>): CommandResult<'log.find'>;
  /** Returns znode types and owners. `isMissing` is used if the storage cannot tell whether a znode exists. */
  describeZnodes(
    paths: readonly string[],
    isMissing?: (path: string) => Promise<boolean>,
  ): CommandResult<'tree.natures'>;
}

/** Queries running members. */
export function memberStorageReader(environment: InspectionEnvironment): StorageReader {
  return {
    async readLog({ member: id, from, count }) {
      const member = environment.memberProcesses.get(id);
      return member === null
        ? fail(supervisorErrors.unknownMember({ member: id }))
        : readLog(member, { from, count });
    },
    async searchLog({ member, ...search }) {
      const response = await queryMember(environment, member, { kind: 'searchLog', search });
      return response.ok ? ok(response.value.result.found) : response;
    },
    async findInLog({ member, position }) {
      const response = await queryMember(environment, member, { kind: 'findInLog', locator: position });
      return response.ok
        ? ok({ member: response.value.member, index: response.value.result.index })
        : response;
    },
    /** Prefers the leader, which tracks the activity of every session. */
    async describeZnodes(paths) {
      const described = await queryMember(environment, null, { kind: 'describeZnodes', paths: [...paths] });
      return described.ok ? ok(described.value.result.lifetimes) : described;
    },
  };
}

/** Reads logs and znode types from the files of ZooKeeper servers, whether they are running or not. */

import type { CommandInput } from '#api/commands.ts';
import type { ApiError } from '#api/errors.ts';
import type { LogPage } from '#api/history/log.ts';
import { includesIndex } from '#api/history/log-ranges.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { isSystemError } from '#control/jobs/file-errors.ts';
import { type InspectionEnvironment, mostUpToDateMember } from '#control/supervisor/query-member.ts';
import { errorText } from '#i18n/error.ts';
import { supervisorErrors } from '#i18n/messages/supervisor.en.ts';
import { zookeeperDataErrors } from '#i18n/messages/zookeeper-data.en.ts';
import { configuredDirectories } from '#zookeeper-files/input/configured-directories.ts';
import { listDataFiles, type ServerDirectories } from '#zookeeper-files/input/data-files.ts';
import { readEntries, searchEntries } from '#zookeeper-files/log/search-log.ts';
import { type ServerLog, ServerLogReader } from '#zookeeper-files/log/server-log.ts';
import { ZnodeTypes } from '#zookeeper-files/log/znode-types.ts';
import type { CommandResult, StorageReader } from './storage-reader.ts';

/** Per page. */
const corruptRecordsMax = 20;

interface OpenServer {
  readonly log: ServerLog;
  readonly dataDirectory: string;
  readonly summary: Omit<LogPage, 'entries'>;
}

/** A null `id` selects the most up-to-date server. `applied` is 0 if it is unknown. */
type LocateServer = (
  id: number | null,
) => Result<ServerDirectories & { readonly member: number; readonly applied: number }, ApiError>;

export function supervisedServers(environment: InspectionEnvironment): LocateServer {
  return (id) => {
    const view = environment.view();
    const member = id ?? mostUpToDateMember(view) ?? view.members[0]?.id ?? 0;
    const server = view.members.find((candidate) => candidate.id === member);
    if (server === undefined) return fail(supervisorErrors.unknownMember({ member }));
    const directories = configuredDirectories(environment.ensembleStore.path, member);
    return ok({ member, ...directories, applied: server.report?.applied ?? 0 });
  };
}

export class ServerFileReader implements StorageReader {
  readonly #locate: LocateServer;
  readonly #logs = new Map<number, ServerLogReader>();
  readonly #types = new ZnodeTypes();

  constructor(locate: LocateServer) {
    this.#locate = locate;
  }

  readLog({ member, ...range }: CommandInput<'log.read'>): CommandResult<'log.read'> {
    return this.#read(member, async ({ log, summary }) => ({
      ...summary,
      entries: await readEntries(log, range),
    }));
  }

  searchLog({ member, ...search }: CommandInput<'log.search'>): CommandResult<'log.search'> {
    return this.#read(member, async ({ log, summary }) => ({
      ...summary,
      ...(await searchEntries(log, search)),
    }));
  }

  findInLog({ member, position }: CommandInput<'log.find'>): CommandResult<'log.find'> {
    return this.#read(member, async ({ log, summary }) => {
      if (position.kind === 'time')
        return { member: summary.member, index: await log.firstSince(position.timeMs) };
      const zxid = Number(position.zxid);
      return { member: summary.member, index: includesIndex(log.ranges, zxid) ? zxid : null };
    });
  }

  describeZnodes(
    paths: readonly string[],
    isMissing?: (path: string) => Promise<boolean>,
  ): CommandResult<'tree.natures'> {
    return this.#read(null, async ({ log, dataDirectory }) => {
      const types = await this.#types.describe(paths, dataDirectory, log);
      return Promise.all(
        paths.map(async (path, index) => ((await isMissing?.(path)) ? null : (types?.[index] ?? null))),
      );
    });
  }

  async #read<Value>(
    id: number | null,
    read: (server: OpenServer) => Promise<Value>,
    mayRepeat = true,
  ): Promise<Result<Value, ApiError>> {
    let member = id ?? 0;
    try {
      const server = this.#locate(id);
      if (!server.ok) return server;
      const { data, logs, applied } = server.value;
      member = server.value.member;
      const reader = this.#logs.get(member) ?? new ServerLogReader();
      this.#logs.set(member, reader);
      const log = await reader.read(logs);
      const files = {
        ranges: [...log.ranges],
        snapshots: listDataFiles(data, 'snapshot').map(({ zxid }) => zxid),
        corrupt: log.corrupt
          .slice(0, corruptRecordsMax)
          .map(({ zxid, file, offset }) => ({ index: zxid, file, offset })),
      };
      // The files do not record which transactions are committed.
      const summary = {
        member,
        first: log.ranges[0]?.from ?? 0,
        last: log.last,
        commit: applied,
        applied,
        files,
      };
      const value = await read({ log, dataDirectory: data, summary });
      return log.isOutdated && mayRepeat ? await this.#read(member, read, false) : ok(value);
    } catch (failure) {
      if (!isSystemError(failure)) throw failure;
      return fail(zookeeperDataErrors.filesUnreadable({ member, problem: errorText(failure) }, { member }));
    }
  }
}

/** Stores saved connections, without passwords, in a file that only its owner can read. */

import { randomBytes } from 'node:crypto';
import { dirname } from 'node:path';
import { z } from 'zod';
import type { ApiError } from '#api/errors.ts';
import { type ConnectionSettings, type ConnectionView, connectionView } from '#api/remote/connections.ts';
import { withMessage } from '#api/validation.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { apiFailure } from '#control/console-server/failures.ts';
import { makeFolder } from '#control/supervisor/make-folder.ts';
import { readJson } from '#control/supervisor/read-json.ts';
import { writeJson } from '#control/supervisor/write-json.ts';
import { readTextFile, regularFile } from '#engine/runtime/text-file.ts';
import { errorText } from '#i18n/error.ts';
import { accessMessages } from '#i18n/messages/access.en.ts';
import { remoteMessages } from '#i18n/messages/remote.en.ts';
import { connectionsKind } from '#migrations/home.ts';
import { invalidConnection } from './failures.ts';
import { pastedPasswordError } from './pasted-passwords.ts';

const connectionsMax = 200;
/** Enough for the maximum number of connections with the longest settings. */
const fileBytesMax = 16 * 1024 * 1024;
/** Rejects a user name of the form `user:password`, because user names are displayed. */
const storedConnection = connectionView.refine(({ login }) => !login?.user.includes(':'), {
  path: ['login', 'user'],
  ...withMessage(accessMessages.pastedPassword({ field: accessMessages.fieldUser })),
});
const storedFile = { ...connectionsKind, schema: z.object({ connections: z.array(storedConnection) }) };

export class ConnectionStore {
  readonly #file: string;

  constructor(file: string) {
    this.#file = file;
  }

  /** Sorted by name. The file is read on every call because other consoles also write it. */
  all(): Result<readonly ConnectionView[], ApiError> {
    const stored = this.#read();
    return stored.ok ? ok(stored.value.toSorted((a, b) => a.name.localeCompare(b.name))) : stored;
  }

  find(matches: (connection: ConnectionView) => boolean): Result<ConnectionView | undefined, ApiError> {
    const stored = this.#read();
    return stored.ok ? ok(stored.value.find(matches)) : stored;
  }

  /** A null `id` creates a connection. */
  save(id: string | null, settings: ConnectionSettings): Result<ConnectionView, ApiError> {
    const pasted = pastedPasswordError(settings);
    if (pasted !== null) return fail(pasted);
    const stored = this.#read();
    if (!stored.ok) return stored;
    const others = stored.value.filter((connection) => connection.id !== id);
    if (others.some(({ name }) => name === settings.name))
      return fail(invalidConnection(remoteMessages.duplicateName({ name: settings.name })));
    if (others.length >= connectionsMax)
      return fail(apiFailure('tooMany', remoteMessages.tooManyConnections({ max: connectionsMax })));
    const saved = { ...settings, id: id ?? randomBytes(6).toString('hex') };
    return this.#write([...others, saved], saved);
  }

  remove(id: string): Result<null, ApiError> {
    const stored = this.#read();
    return stored.ok
      ? this.#write(
          stored.value.filter((connection) => connection.id !== id),
          null,
        )
      : stored;
  }

  #read(): Result<readonly ConnectionView[], ApiError> {
    const read = readJson(this.#file, storedFile, () => readTextFile(regularFile(this.#file), fileBytesMax));
    if (read.ok) return ok(read.value?.connections ?? []);
    // Failing prevents the next save from overwriting the file.
    const { kind, what } = read.error;
    const error = kind === 'io' ? apiFailure('operationFailed', what) : invalidConnection(what);
    return fail({ ...error, todo: remoteMessages.invalidFileAdvice });
  }

  #write<Value>(connections: readonly ConnectionView[], outcome: Value): Result<Value, ApiError> {
    try {
      makeFolder(dirname(this.#file));
      writeJson(this.#file, storedFile, { connections });
      return ok(outcome);
    } catch (failure) {
      return fail(
        apiFailure(
          'operationFailed',
          remoteMessages.writeFailed({ file: this.#file, problem: errorText(failure) }),
        ),
      );
    }
  }
}

/** Stores saved connections, without passwords, in a file that only its owner can read. */
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { z } from 'zod';
import { type ConnectionSettings, type ConnectionView, connectionView } from '../api/connections.ts';
import type { ApiError } from '../api/errors.ts';
import { errorText } from '../base/i18n/error.ts';
import { remoteMessages } from '../base/i18n/messages/remote.en.ts';
import { fail, ok, type Result } from '../base/result.ts';
import { apiFailure } from '../server/failures.ts';
import { makeFolder } from '../supervisor/make-folder.ts';
import { writeJson } from '../supervisor/write-json.ts';
import { noWay } from './refusals.ts';

const keptMax = 200;
const store = z.object({ format: z.literal(1), connections: z.array(connectionView) });

export class ConnectionStore {
  readonly #file: string;

  constructor(file: string) {
    this.#file = file;
  }

  /** Sorted by name. The file is read on every call because other consoles also write it. */
  all(): readonly ConnectionView[] {
    const known = this.#read();
    return known.ok ? known.value.toSorted((a, b) => a.name.localeCompare(b.name)) : [];
  }

  /** A null `id` creates a connection. */
  save(id: string | null, wish: ConnectionSettings): Result<ConnectionView, ApiError> {
    const known = this.#read();
    if (!known.ok) return known;
    const others = known.value.filter((one) => one.id !== id);
    if (others.some(({ name }) => name === wish.name))
      return fail(noWay(remoteMessages.duplicateName({ name: wish.name })));
    if (others.length >= keptMax)
      return fail(apiFailure('tooMany', remoteMessages.tooManyConnections({ max: keptMax })));
    const saved = { ...wish, id: id ?? randomBytes(6).toString('hex') };
    return this.#write([...others, saved], saved);
  }

  forget(id: string): Result<null, ApiError> {
    const known = this.#read();
    return known.ok
      ? this.#write(
          known.value.filter((one) => one.id !== id),
          null,
        )
      : known;
  }

  #read(): Result<readonly ConnectionView[], ApiError> {
    let text: string;
    try {
      text = readFileSync(this.#file, 'utf8');
    } catch (failure) {
      if ((failure as NodeJS.ErrnoException).code === 'ENOENT') return ok([]);
      return fail(
        apiFailure(
          'operationFailed',
          remoteMessages.readFailed({ file: this.#file, problem: errorText(failure) }),
        ),
      );
    }
    try {
      return ok(store.parse(JSON.parse(text)).connections);
    } catch {
      // Failing prevents the next save from overwriting the file.
      return fail(noWay(remoteMessages.invalidFile({ file: this.#file })));
    }
  }

  #write<Value>(connections: readonly ConnectionView[], outcome: Value): Result<Value, ApiError> {
    try {
      makeFolder(dirname(this.#file));
      writeJson(this.#file, { format: 1, connections });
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

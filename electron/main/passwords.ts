/** Saved passwords of connections, encrypted with a key from the operating system's keyring. */

import { createHash } from 'node:crypto';
import type { SafeStorage } from 'electron';
import { z } from 'zod';
import type { ConnectionView } from '#api/remote/connections.ts';
import { JsonFile } from '#control/console-server/preferences/json-file.ts';
import { passwordsKind } from '#migrations/home.ts';

const savedPassword = z.object({
  target: z.string(),
  /** The password is valid only for this SSH destination. Empty without a tunnel. */
  ssh: z.string(),
  encrypted: z.base64(),
});

const passwordFile = z.object({
  /** By connection id. */
  passwords: z.record(z.string(), savedPassword).default({}),
});

type AsyncStorage = Pick<
  SafeStorage,
  'isAsyncEncryptionAvailable' | 'encryptStringAsync' | 'decryptStringAsync'
>;
type SyncStorage = Pick<SafeStorage, 'isEncryptionAvailable' | 'encryptString' | 'decryptString'>;

/** Electron has the asynchronous methods since version 42. They decrypt what the synchronous ones encrypted. */
function asynchronous(storage: AsyncStorage | SyncStorage): AsyncStorage {
  if ('encryptStringAsync' in storage) return storage;
  return {
    isAsyncEncryptionAvailable: async () => storage.isEncryptionAvailable(),
    encryptStringAsync: async (text) => storage.encryptString(text),
    decryptStringAsync: async (bytes) => ({ result: storage.decryptString(bytes), shouldReEncrypt: false }),
  };
}

export interface PasswordStoreOptions {
  readonly file: string;
  readonly storage: AsyncStorage | SyncStorage;
  readonly platform: NodeJS.Platform;
  readonly connections: () => readonly ConnectionView[];
}

export class PasswordStore {
  readonly #options: PasswordStoreOptions;
  readonly #storage: AsyncStorage;
  readonly #file: JsonFile<z.infer<typeof passwordFile>>;

  constructor(options: PasswordStoreOptions) {
    this.#options = options;
    this.#storage = asynchronous(options.storage);
    const kind = passwordsKind((id) => this.#find(id)?.ssh ?? '');
    this.#file = new JsonFile(options.file, { ...kind, schema: passwordFile });
  }

  /** Saves the file in its current format. Call it before a connection can be edited, on which the migration depends. */
  upgrade(): void {
    if (Object.keys(this.#file.read().passwords).length > 0) this.#file.update((content) => content);
  }

  async read(id: string): Promise<string | null> {
    this.upgrade();
    const saved = this.#file.read().passwords[id];
    const connection = this.#find(id);
    if (saved === undefined || connection === undefined) return null;
    if (saved.target !== targetOf(connection) || saved.ssh !== (connection.ssh ?? '')) return null;
    return (await this.#storage.decryptStringAsync(Buffer.from(saved.encrypted, 'base64'))).result;
  }

  /** Returns false, and stores nothing, if no keyring would protect the password. */
  async save(id: string, password: string): Promise<boolean> {
    const connection = this.#find(id);
    if (connection === undefined) throw new Error('This connection is no longer saved.');
    if (!(await this.#storage.isAsyncEncryptionAvailable())) return false;
    const encrypted = await this.#storage.encryptStringAsync(password);
    // On Linux, "v10" marks Chromium's built-in fallback key, which is public.
    if (this.#options.platform === 'linux' && encrypted.toString('latin1', 0, 3) === 'v10') return false;
    this.#file.update(({ passwords }) => ({
      passwords: {
        ...passwords,
        [id]: {
          target: targetOf(connection),
          ssh: connection.ssh ?? '',
          encrypted: encrypted.toString('base64'),
        },
      },
    }));
    return true;
  }

  delete(id: string): void {
    if (Object.hasOwn(this.#file.read().passwords, id))
      this.#file.update(({ passwords: { [id]: _, ...passwords } }) => ({ passwords }));
  }

  #find(id: string): ConnectionView | undefined {
    return this.#options.connections().find((candidate) => candidate.id === id);
  }
}

/** A password is valid only for the servers, login and TLS settings that it was saved with. */
function targetOf({ servers, login, tls }: ConnectionView): string {
  return createHash('sha256')
    .update(JSON.stringify([servers, login, tls]))
    .digest('hex');
}

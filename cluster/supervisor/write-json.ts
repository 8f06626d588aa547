/** Replaces a file durably: never half, and still there after a power cut. */
import { closeSync, fsyncSync, openSync, renameSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { attachMessageKeys } from '../base/i18n/envelope.ts';
import { syncFolder } from './sync-folder.ts';

/** Readable by its owner only. Throws what the operating system says. */
export function writeJson(path: string, value: unknown): void {
  const draft = `${path}.draft`;
  const file = openSync(draft, 'w', 0o600);
  try {
    // Not `writeSync`, which on a disk that fills up may write a part and say so only by a number.
    writeFileSync(file, `${JSON.stringify(attachMessageKeys(value), null, 2)}\n`);
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
  renameSync(draft, path);
  syncFolder(dirname(path));
}

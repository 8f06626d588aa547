/** Chunked upload and download of tree export files. */

import { filePartBytesMax } from '#api/tree/tree-browsing-commands.ts';
import { ok, type Result } from '#base/result.ts';
import { decodeBytes, encodeBytes } from '#renderer/format/bytes.ts';
import { baseName } from '#renderer/format/znode-path.ts';
import type { Failure } from '#renderer/store/failure.ts';
import type { Store } from '#renderer/store/store.ts';
import type { Channel } from './channel.ts';
import { saveFile } from './files.ts';
import type { Operations } from './operations.ts';

export function transferOperations({
  store,
  channel,
}: {
  readonly store: Store;
  readonly channel: Channel;
}): Pick<Operations, 'upload' | 'download'> {
  return {
    async upload(file, progress) {
      const opened = await channel.command('tree.openFile', { name: file.name.slice(-200) });
      if (!opened.ok) return opened;
      for (let at = 0; at < file.size; at += filePartBytesMax) {
        const bytes = new Uint8Array(await file.slice(at, at + filePartBytesMax).arrayBuffer());
        const part = { file: opened.value.file, at, data: encodeBytes(bytes) };
        const written = await channel.command('tree.writeFile', part);
        if (!written.ok) return written;
        progress(Math.min(1, (at + bytes.length) / file.size));
      }
      return ok(opened.value.file);
    },
    async download(path) {
      const from = { backup: null, upTo: store.getState().tree.past?.at ?? null };
      const exported = await channel.command('tree.pack', { from, path, name: exportName(path) });
      if (!exported.ok) return exported;
      const saved = await saveExport((name, input) => channel.command(name, input), path, exported.value);
      return saved.ok ? exported : saved;
    },
  };
}

type SendCommand = Operations['sendCommand'];

interface TransferFile {
  readonly file: string;
  readonly sizeBytes: number;
}

export function exportName(path: string): string {
  return `${path === '/' ? 'tree' : baseName(path).slice(0, 150)}.jsonl`;
}

/** Downloads the export of `path` from the console's server. */
export async function saveExport(
  send: SendCommand,
  path: string,
  file: TransferFile,
): Promise<Result<null, Failure>> {
  const parts = await readTransferFile(send, file);
  if (!parts.ok) return parts;
  saveFile(exportName(path), new Blob(parts.value, { type: 'application/jsonl' }));
  return ok(null);
}

async function readTransferFile(
  send: SendCommand,
  { file, sizeBytes }: TransferFile,
): Promise<Result<Uint8Array<ArrayBuffer>[], Failure>> {
  const parts: Uint8Array<ArrayBuffer>[] = [];
  for (let at = 0; at < sizeBytes; at += filePartBytesMax) {
    const read = await send('tree.readFile', { file, at });
    if (!read.ok) return read;
    parts.push(decodeBytes(read.value.data));
  }
  return ok(parts);
}

/** Chunked upload and download of tree export files. */
import { filePartBytesMax } from '../../cluster/api/tree-browsing-commands.ts';
import { ok } from '../../cluster/base/result.ts';
import { decodeBytes, encodeBytes } from '../format/bytes.ts';
import { baseName } from '../format/znode-path.ts';
import type { Channel } from './channel.ts';
import { saveFile } from './files.ts';
import type { Operations } from './operations.ts';

export function transferOperations(channel: Channel): Pick<Operations, 'upload' | 'download'> {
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
      const name = `${path === '/' ? 'tree' : baseName(path)}.jsonl`;
      const from = { backup: null, upTo: null };
      const exported = await channel.command('tree.pack', { from, path, name });
      if (!exported.ok) return exported;
      const { file, sizeBytes } = exported.value;
      const parts: Uint8Array<ArrayBuffer>[] = [];
      for (let at = 0; at < sizeBytes; at += filePartBytesMax) {
        const read = await channel.command('tree.readFile', { file, at });
        if (!read.ok) return read;
        parts.push(decodeBytes(read.value.data));
      }
      saveFile(name, new Blob(parts, { type: 'application/jsonl' }));
      return exported;
    },
  };
}

/** In the stored recording of 3.4.14, server 2 wrote a snapshot between the two operations of a `multi`. */
import { filesNamed, recordsOf, zxidOfFile } from './damage-copies.ts';
import { type Files, storedRecording } from './recording.ts';

/** Returns the files of server 2, with the log truncated after the `multi`. The snapshot lacks the write to `path`. */
export function partialMulti(): { readonly files: Files; readonly path: string; readonly zxid: number } {
  const zxid = 0x1_0000_0187;
  const files = { ...storedRecording('3.4.14').stages.crashed[1] };
  for (const [name, log] of filesNamed(files, 'log')) {
    if (zxidOfFile(name) > zxid) delete files[name];
    else log.fill(0, recordsOf(Buffer.from(log)).find(({ txn }) => txn.zxid > zxid)?.offset ?? log.length);
  }
  return { files, path: '/shared/n2', zxid };
}

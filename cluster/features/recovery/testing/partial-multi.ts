/** In the stored recording of 3.4.14, server 2 wrote a snapshot between the two operations of a `multi`. */
import { filesNamed, recordsOf, zxidOfFile } from './damage-copies.ts';
import { type Files, storedRecording } from './recording.ts';

/** The files of that server if it had stopped after the `multi`, and the znode whose change the snapshot lacks. */
export function partialMulti(): { readonly files: Files; readonly path: string; readonly zxid: number } {
  const zxid = 0x1_0000_0187;
  const files = { ...storedRecording('3.4.14').stages.crashed[1] };
  for (const [name, log] of filesNamed(files, 'log')) {
    if (zxidOfFile(name) > zxid) delete files[name];
    else log.fill(0, recordsOf(Buffer.from(log)).find(({ txn }) => txn.zxid > zxid)?.offset ?? log.length);
  }
  return { files, path: '/shared/n2', zxid };
}

/** Turns dropped, chosen and pasted input into a list of files with unique names. */
import { uploadLimits } from '#api/outage/diagnosis-upload.ts';
import { letters } from '#base/letters.ts';
import type { EvidenceFile } from '#renderer/store/diagnosis.ts';

/** A file, or the files of a folder. All names in it start with the same segment. */
export type EvidenceItem = readonly EvidenceFile[];

function evidenceFile(path: string, file: File): EvidenceFile {
  return {
    name: path.replaceAll('\\', '_'),
    bytes: file.size,
    modifiedAtMs: file.lastModified,
    content: file,
  };
}

export function pastedItem(text: string): EvidenceItem {
  return [evidenceFile('pasted-text', new File([text], ''))];
}

/** The selection of a file input, which is several files or one folder. */
export function chosenItems(files: readonly File[]): readonly EvidenceItem[] {
  const all = files.map((file) => evidenceFile(file.webkitRelativePath || file.name, file));
  return files.some((file) => file.webkitRelativePath) ? [all] : all.map((file) => [file]);
}

/** Call this during the event: its data is unavailable afterwards. Rejects if a file cannot be read. */
export async function transferredItems(transfer: DataTransfer): Promise<readonly EvidenceItem[]> {
  const sources = [...transfer.items].flatMap((item) => item.webkitGetAsEntry() ?? item.getAsFile() ?? []);
  const text = transfer.getData('text/plain');
  if (sources.length === 0) return text.trim() === '' ? [] : [pastedItem(text)];
  const items: EvidenceItem[] = [];
  // One more than the limit, so that the upload reports it.
  let left = uploadLimits.filesMax + 1;
  for (const source of sources) {
    const item: EvidenceFile[] = [];
    for await (const file of source instanceof File
      ? [evidenceFile(source.name, source)]
      : walk(source, '')) {
      item.push(file);
      left -= 1;
      if (left === 0) return [...items, item];
    }
    items.push(item);
  }
  return items;
}

async function* walk(entry: FileSystemEntry, parent: string): AsyncIterable<EvidenceFile> {
  const path = `${parent}${entry.name}`;
  if (entry.isFile) {
    const file = await new Promise<File>((resolve, reject) =>
      (entry as FileSystemFileEntry).file(resolve, reject),
    );
    yield evidenceFile(path, file);
    return;
  }
  const reader = (entry as FileSystemDirectoryEntry).createReader();
  const nextBatch = () =>
    new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
  let batch = await nextBatch();
  // An empty data directory is evidence.
  if (batch.length === 0) yield evidenceFile(`${path}/`, new File([], ''));
  for (; batch.length > 0; batch = await nextBatch())
    for (const child of batch) yield* walk(child, `${path}/`);
}

/**
 * Every server has a `zookeeper.log`. An item whose name is taken goes into the folder `set-b`, `set-c` and so on.
 * A number would be mistaken for a server id.
 */
export function withItems(
  files: readonly EvidenceFile[],
  items: readonly EvidenceItem[],
): readonly EvidenceFile[] {
  const all = [...files];
  for (const item of items) {
    const top = item[0]?.name.replace(/\/.*/s, '') ?? '';
    // Some file systems ignore case.
    const isTaken = (path: string) =>
      all.some(({ name }) => `${name}/`.toLowerCase().startsWith(`${path}/`.toLowerCase()));
    let prefix = '';
    for (let set = 1; isTaken(`${prefix}${top}`); set += 1) prefix = `set-${letters(set)}/`;
    for (const file of item) all.push({ ...file, name: `${prefix}${file.name}` });
  }
  return all;
}

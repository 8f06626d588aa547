/** Saves files as downloads. The desktop app shows the native save dialog for them. */

/** The download holds its own reference once it has started. */
const revokeAfterMs = 60_000;

export function saveFile(name: string, content: Blob | Uint8Array<ArrayBuffer>): void {
  const blob = content instanceof Blob ? content : new Blob([content], { type: 'application/octet-stream' });
  const href = URL.createObjectURL(blob);
  Object.assign(document.createElement('a'), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), revokeAfterMs);
}

/**
 * Tells the user about stored files that Muster continues without. A warning goes to standard error and, because
 * the desktop app has no terminal, also to the next console of this process that reads its preferences.
 */

import { existsSync, renameSync } from 'node:fs';
import { escapeControls } from '#base/command-text.ts';
import { LocalizedError } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { serverMessages } from '#i18n/messages/server.en.ts';
import type { UnreadableFile } from './read-json.ts';

const printedMax = 1_000;
/** A console shows only the newest warnings, because each is a notice of its own. */
const pendingMax = 5;
const printed = new Set<string>();
const pending: DisplayText[] = [];

/** Reports each text once, because some files are read on every request. */
export function warnAboutFile(text: DisplayText): void {
  if (printed.has(String(text))) return;
  if (printed.size < printedMax) printed.add(String(text));
  if (pending.push(text) > pendingMax) pending.shift();
  console.error(`muster: ${escapeControls(String(text))}`);
}

/** Removes and returns the warnings that no console has received yet. */
export function takeFileWarnings(): DisplayText[] {
  return pending.splice(0);
}

/**
 * Renames a file that is about to be replaced, without overwriting an earlier copy. Throws on I/O errors, and for a
 * file of a newer version, which must stay where that version finds it.
 */
export function keepInvalidFile(
  file: string,
  { kind, what: reason }: Pick<UnreadableFile, 'kind' | 'what'>,
): void {
  if (kind === 'newerFormat') throw new LocalizedError(reason);
  let copy = `${file}.invalid`;
  for (let number = 2; existsSync(copy); number += 1) copy = `${file}.invalid.${number}`;
  renameSync(file, copy);
  warnAboutFile(serverMessages.invalidFileKept({ reason, copy }));
}

/** The words of a recorded request, in `muster requests` and in the reports of `muster test`. */

import { escapeControls } from '#base/command-text.ts';
import { type OperationName, resultName } from '#base/request-kinds.ts';
import type { DisplayText } from '#i18n/message.ts';
import { shown } from './wording.ts';

export interface DescribedRequest {
  readonly operation: OperationName;
  readonly watch: boolean;
  readonly detail?: string | undefined;
}

/** A client chooses its paths and its name, so they must neither control the terminal nor begin a row of their own. */
export const singleLine = (text: DisplayText): string =>
  escapeControls(shown(text)).replaceAll('\n', '\\u000a').replaceAll('\t', '\\u0009');

/** Such as `getData (watch)` or `create (ephemeral)`. */
export function operationText({ operation, watch, detail }: DescribedRequest): string {
  const isDefault = operation === 'create' && detail === 'persistent';
  const isImplied = operation === 'addWatch' || operation === 'setWatches';
  const note = watch && !isImplied ? 'watch' : isDefault ? undefined : detail;
  return note === undefined ? operation : `${operation} (${note})`;
}

/** Such as `NoAuth, 3 times`. */
export const resultText = (result: string, count = 1): string =>
  `${resultName(result)}${count > 1 ? `, ${count} times` : ''}`;

/** Formats the acknowledged writes that a recovery or a restore would lose, or has lost. */

import { hasLostText, type LostWrites, valueText, wouldLoseText } from '#api/recovery/lost-writes.ts';
import { escapeControls } from '#base/command-text.ts';
import type { DisplayText } from '#i18n/message.ts';
import { countText } from '../shared/count-text.ts';
import { table } from '../shared/table.ts';
import { shown } from '../shared/wording.ts';

const rowsMax = 50;

export const wouldLoseLines = (loss: LostWrites | undefined): readonly string[] =>
  loss === undefined ? [] : lossLines(wouldLoseText(loss), loss);

export const hasLostLines = (loss: LostWrites | undefined): readonly string[] =>
  loss === undefined ? [] : lossLines(hasLostText(loss), loss);

export const noRecordLine = 'Muster is not running, so it has no record of the acknowledged writes to list.';

const oneLine = (text: DisplayText) =>
  escapeControls(shown(text)).replaceAll('\n', '\\n').replaceAll('\t', '\\t');

function lossLines(sentence: DisplayText, { doubt, operations, omitted }: LostWrites): readonly string[] {
  const rows = operations
    .slice(0, rowsMax)
    .map((it) => [oneLine(it.client), it.operation, oneLine(it.path), oneLine(valueText(it))]);
  const more = operations.length - rows.length + omitted;
  const lines =
    rows.length === 0 ? [] : table([['CLIENT', 'OPERATION', 'PATH', 'VALUE'], ...rows]).split('\n');
  return [
    [sentence, ...(doubt === null ? [] : [doubt])].map(shown).join(' '),
    ...lines.map((line) => `  ${line}`),
    ...(more === 0 ? [] : [`  … and ${countText(more, 'more operation', 'more operations')}`]),
  ];
}

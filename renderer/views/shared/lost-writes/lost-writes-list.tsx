/** The acknowledged writes that a step would lose, or has lost, by path, value and client. */

import { hasLostText, type LostWrites, valueText, wouldLoseText } from '#api/recovery/lost-writes.ts';
import { escapeControls } from '#base/command-text.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { ClientLink } from '../client-display/client-link.tsx';
import { ExportButton } from '../text/export-button.tsx';

/** The export has the others. */
const rowsMax = 200;
const columns = [
  ['lostWrites.operation', 'w-18'],
  ['lostWrites.path', 'w-[36%]'],
  ['lostWrites.value', ''],
  ['lostWrites.client', 'w-[28%]'],
] as const;

export function LostWritesList(props: { readonly loss: LostWrites; readonly isDone?: boolean }) {
  const localize = useLocalize();
  const { loss } = props;
  const sentence = localize((props.isDone ? hasLostText : wouldLoseText)(loss));
  const lines = () => loss.operations.map((it) => ({ ...it, client: localize(it.client) }));
  return (
    <div className="flex w-full min-w-0 flex-col gap-1">
      <div className="flex min-h-7 items-center justify-between gap-2">
        <p className={classNames('font-semibold', loss.count > 0 && 'text-bad')}>{sentence}</p>
        {loss.count > 0 && <ExportButton name="lost-writes" lines={lines} />}
      </div>
      {loss.doubt !== null && <p className="text-xs text-ink-2">{localize(loss.doubt)}</p>}
      {loss.count > 0 && <Operations loss={loss} label={sentence} />}
    </div>
  );
}

function Operations({ loss, label }: { readonly loss: LostWrites; readonly label: string }) {
  const t = useTranslate();
  const localize = useLocalize();
  const rows = loss.operations.slice(0, rowsMax);
  const more = loss.operations.length - rows.length + loss.omitted;
  return (
    <ScrollRegion label={label} className="max-h-36 overflow-y-auto rounded-md border border-line bg-surface">
      <table className="w-full table-fixed text-left text-xs [&_td]:px-2 [&_td]:py-0.5 [&_td]:align-top">
        <thead className="sticky top-0 bg-sunken text-ink-2">
          <tr>
            {columns.map(([column, width]) => (
              <th key={column} scope="col" className={classNames('px-2 py-0.5 font-medium', width)}>
                {t(column)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {[...rows.entries()].map(([position, it]) => (
            <tr key={position}>
              <td className="whitespace-nowrap">{t(`operation.${it.operation}`)}</td>
              <td className="font-mono wrap-anywhere">{escapeControls(it.path)}</td>
              <Value text={escapeControls(localize(valueText(it)))} />
              <td className="wrap-anywhere">
                <ClientLink client={{ session: it.session, name: it.client }} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {more > 0 && <p className="px-2 py-0.5 text-xs text-ink-3">{t('lostWrites.more', { count: more })}</p>}
    </ScrollRegion>
  );
}

/** A long value is cut to one line, so that the other writes stay in view. Its tooltip and the export have the rest. */
function Value({ text }: { readonly text: string }) {
  return (
    <td title={text} className="truncate font-mono">
      {text}
    </td>
  );
}

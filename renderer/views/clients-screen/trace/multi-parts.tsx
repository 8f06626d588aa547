/** The operations of a `multi`. */
import type { RequestRow } from '#api/traffic/requests.ts';
import { isWriteOperation } from '#base/request-kinds.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { OperationText, ResultText } from '../../shared/client-display/request-cells.tsx';
import { ZnodeLink } from '../../shared/client-display/znode-link.tsx';

export function MultiParts(props: {
  readonly row: RequestRow;
  /** The position of the operation whose values are shown, or null if nothing was written. */
  readonly shown: number | null;
  readonly onShow: (position: number) => void;
}) {
  const t = useTranslate();
  const { parts = [], partCount = parts.length } = props.row;
  return (
    <ol aria-label={t('trace.parts')} className="border-t border-line pt-1 text-xs">
      {[...parts.entries()].map(([position, part]) => (
        <li
          key={position}
          className="grid min-h-6 grid-cols-[1.5rem_6rem_minmax(0,1fr)_auto_auto] items-center gap-x-3"
        >
          <span className="text-right text-ink-3">{position + 1}</span>
          <OperationText {...part} />
          <span>{part.path !== null && <ZnodeLink path={part.path} />}</span>
          <ResultText result={part.result} />
          {props.shown !== null && isWriteOperation(part.operation) && (
            <button
              type="button"
              aria-pressed={position === props.shown}
              onClick={() => props.onShow(position)}
              className="h-6 rounded px-1.5 text-accent hover:bg-hover aria-pressed:bg-accent-soft"
            >
              {t('trace.showValue')}
            </button>
          )}
        </li>
      ))}
      {partCount > parts.length && (
        <li className="text-ink-3">{t('sessions.more', { count: partCount - parts.length })}</li>
      )}
    </ol>
  );
}

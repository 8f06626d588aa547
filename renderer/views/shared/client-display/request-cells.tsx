/** The operation, the path and the result of a request, as every list and panel shows them. */
import { Eye } from 'lucide-react';
import { escapeControls } from '#base/command-text.ts';
import { isFailure, resultName } from '#base/request-kinds.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';

export function OperationText(props: {
  readonly operation: string | null;
  readonly watch: boolean | null;
  readonly partCount?: number | undefined;
}) {
  const t = useTranslate();
  return (
    <span className="text-xs">
      {props.operation}
      {props.partCount !== undefined && <span className="text-ink-3"> ({props.partCount})</span>}
      {props.watch === true && (
        <span title={t('requests.setsWatch')} className="ml-1 text-accent">
          <Eye size="0.75rem" className="inline align-[-0.125rem]" aria-hidden /> {t('requests.watch')}
        </span>
      )}
    </span>
  );
}

/** A long path is cut at its start, because its last names tell it from the others. */
export function PathText({ path }: { readonly path: string | null }) {
  if (path === null) return null;
  const text = escapeControls(path);
  return (
    <span dir="rtl" title={text} className="block truncate text-left font-mono text-xs">
      <bdi dir="ltr">{text}</bdi>
    </span>
  );
}

export function ResultText({ result }: { readonly result: string | null }) {
  if (result === null) return null;
  return (
    <span
      title={resultName(result)}
      className={isFailure(result) ? 'text-xs font-medium text-bad' : 'text-xs text-ink-2'}
    >
      {resultName(result)}
    </span>
  );
}

/** The value of a znode before and after a write, read from the log. */
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { emptyContent, usePastContent } from '../../znodes-screen/history/use-past-content.ts';
import { ContentDiff } from '../../znodes-screen/value/content-diff.tsx';

export function WriteValues({ path, zxid }: { readonly path: string; readonly zxid: string }) {
  const t = useTranslate();
  const before = usePastContent({ path, zxid: String(BigInt(zxid) - 1n), data: null, isMissing: false });
  const after = usePastContent({ path, zxid, data: null, isMissing: false });
  const failed = [before, after].find((side) => side.kind === 'failed');
  if (failed !== undefined)
    return (
      <div className="text-xs text-ink-2">
        <p className="font-medium">{t('trace.pastUnavailable')}</p>
        <FailureText failure={failed.failure} />
      </div>
    );
  if (before.kind !== 'read' || after.kind !== 'read')
    return <p className="text-xs text-ink-3">{t('history.valueReading')}</p>;
  return (
    <>
      {(before.content === null) !== (after.content === null) && (
        <p className="text-xs">{t(before.content === null ? 'trace.created' : 'trace.deleted')}</p>
      )}
      <ContentDiff
        label={t('trace.values')}
        before={{ label: t('trace.before'), content: before.content ?? emptyContent }}
        after={{ label: t('trace.after'), content: after.content ?? emptyContent }}
      />
    </>
  );
}

/** Diff of one change observed by a watch. */
import { useEffect, useState } from 'react';
import type { ObservedChange, ObservedValue } from '../../../../cluster/api/znode-changes.ts';
import { decompressData } from '../../../bridge/compression.ts';
import { type Content, detectContent } from '../../../format/value-content.ts';
import { useTranslate } from '../../../i18n/language-context.tsx';
import { ContentDiff } from '../value/content-diff.tsx';

const emptyContent = { kind: 'text', text: '', lineEnd: 'lf' } as const;

export function ChangeDiff({ change }: { readonly change: ObservedChange }) {
  const t = useTranslate();
  const { before, after, isNew } = change;
  const [sides, setSides] = useState<{ readonly before: Content; readonly after: Content } | null>(null);
  const hasData = (before === null || before.data !== null) && (after === null || after.data !== null);
  const isUnknown = before === null && !isNew;
  useEffect(() => {
    let isCurrent = true;
    void Promise.all([decodeContent(before), decodeContent(after)]).then(
      ([first, last]) => isCurrent && setSides({ before: first, after: last }),
    );
    return () => {
      isCurrent = false;
    };
  }, [before, after]);
  const skipped = before === null || after === null ? 0 : after.version - before.version - 1;
  return (
    <div className="flex min-h-56 shrink-0 grow basis-0 flex-col gap-2 p-3">
      {skipped > 0 && <p className="text-xs text-warn">{t('watch.skipped', { count: skipped })}</p>}
      {isUnknown && <p className="text-xs text-ink-3">{t('watch.unknownBefore')}</p>}
      {!hasData && <p className="text-ink-2">{t('watch.tooLarge')}</p>}
      {hasData && sides !== null && (
        <ContentDiff
          label={t('history.diff')}
          before={{ label: versionLabel(t, before), content: sides.before }}
          after={{ label: versionLabel(t, after), content: sides.after }}
        />
      )}
    </div>
  );
}

function versionLabel(t: ReturnType<typeof useTranslate>, value: ObservedValue | null): string {
  return value === null ? t('history.missing') : t('edit.version', { version: value.version });
}

async function decodeContent(value: ObservedValue | null): Promise<Content> {
  if (value === null || value.data === null) return emptyContent;
  return detectContent((await decompressData(value.data)).bytes);
}

/**
 * Three-way merge after a concurrent write. Non-overlapping changes merge automatically and the operator
 * resolves the rest. The draft is then rebased, so its write is conditional on the newer version.
 */
import { useMemo, useState } from 'react';
import { type MergeChoice, type MergedPart, mergedText, mergeTexts } from '#renderer/format/merge-texts.ts';
import { type Content, withText } from '#renderer/format/value-content.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { DecodedValue } from '#renderer/store/decoded-value.ts';
import type { Draft } from '#renderer/store/draft.ts';
import { baseContent } from '#renderer/store/znode-edit.ts';
import { Button } from '#renderer/ui/button.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { ContentDiff } from '../value/content-diff.tsx';
import { MergeHunks } from './merge-hunks.tsx';

export function DraftConflict({ draft, theirs }: { readonly draft: Draft; readonly theirs: DecodedValue }) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const { path, stat } = theirs.value;
  const { version } = stat;
  const [choices, setChoices] = useState<ReadonlyMap<number, MergeChoice>>(new Map());
  const parts = useMemo(() => mergeDraft(draft, theirs), [draft, theirs]);
  const merged = parts === null ? null : mergedText(parts, choices);
  const unresolved = parts?.filter(
    (part, index) => part.kind === 'change' && part.by === 'conflict' && !choices.has(index),
  );
  const rebase = (content: Content) => dispatch({ kind: 'edit.rebased', theirs, content });
  return (
    <>
      <div role="alert" className="shrink-0 rounded-md bg-warn-soft px-3 py-2 text-warn">
        <p className="font-medium">{t('edit.conflict', { version })}</p>
        <p>
          {parts === null
            ? t('edit.conflictBytes')
            : unresolved?.length === 0
              ? t('edit.conflictMerged')
              : t('edit.conflictOpen', { count: unresolved?.length ?? 0 })}
        </p>
      </div>
      {parts === null ? (
        <ContentDiff
          label={t('edit.theirs', { version })}
          before={{ label: t('edit.theirs', { version }), content: baseContent(theirs, draft.content) }}
          after={{ label: t('edit.yours'), content: draft.content }}
        />
      ) : (
        <MergeHunks
          label={t('edit.theirs', { version })}
          parts={parts}
          choices={choices}
          onChoose={(index, choice) => setChoices(new Map(choices).set(index, choice))}
        />
      )}
      <div className="flex shrink-0 flex-wrap justify-end gap-2">
        <Button onClick={() => dispatch({ kind: 'edit.discarded', path })}>{t('edit.takeTheirs')}</Button>
        <Button onClick={() => dispatch({ kind: 'edit.reopened', path })}>{t('edit.back')}</Button>
        <Button onClick={() => rebase(draft.content)}>{t('edit.keepMine', { version })}</Button>
        {parts !== null && (
          <Button
            tone="primary"
            disabled={merged === null}
            onClick={() => merged !== null && rebase(withText(draft.content, merged))}
          >
            {t('edit.takeMerged')}
          </Button>
        )}
      </div>
    </>
  );
}

/** Returns null if any side is binary. */
function mergeDraft({ base, content }: Draft, theirs: DecodedValue): readonly MergedPart[] | null {
  if (content.kind === 'bytes') return null;
  const before = baseContent(base, content);
  const after = baseContent(theirs, content);
  if (before.kind === 'bytes' || after.kind === 'bytes') return null;
  return mergeTexts({ base: before.text, yours: content.text, theirs: after.text });
}

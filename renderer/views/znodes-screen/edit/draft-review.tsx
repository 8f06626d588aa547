/** Diff of a draft, with the button that writes it if the version still matches. */

import { useMemo } from 'react';
import { syntaxProblem } from '#renderer/format/syntax-problem.ts';
import { guessLanguage } from '#renderer/format/value-language.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { Draft } from '#renderer/store/draft.ts';
import { baseContent, changesEncoding, isChanged } from '#renderer/store/znode-edit.ts';
import { Banner } from '#renderer/ui/banner.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { usePane } from '../panes/pane-context.tsx';
import { ContentDiff } from '../value/content-diff.tsx';
import { languageNames } from '../value/text-diagnostics.tsx';

export function DraftReview({ draft }: { readonly draft: Draft }) {
  const t = useTranslate();
  const { dispatch, commitDraft } = useOperations();
  const { isActive } = usePane();
  const { content, base, stage } = draft;
  const { path, stat } = base.value;
  const { version } = stat;
  const isBusy = stage.kind === 'committing' || stage.kind === 'resolving';
  const changesLineEndings =
    content.kind === 'text' && content.text.split('\n').length > 1 && lineEndsDiffer(draft);
  const broken = useMemo(() => brokenLanguage(draft), [draft]);
  return (
    <>
      <ContentDiff
        label={t('edit.diff', { version })}
        before={{ label: t('edit.version', { version }), content: baseContent(base, content) }}
        after={{ label: t('edit.yours'), content }}
      />
      {broken !== null && <Banner tone="warn">{t('edit.becomesInvalid', { language: broken })}</Banner>}
      {changesEncoding(draft) && <Banner tone="warn">{t('edit.encodingChanges')}</Banner>}
      {changesLineEndings && <p className="shrink-0 text-xs text-warn">{t('edit.lineEndsChange')}</p>}
      <div className="flex shrink-0 flex-wrap items-center justify-end gap-2">
        <span role="status" className="mr-auto text-xs text-ink-2">
          {stage.kind === 'resolving' && t('edit.resolving')}
        </span>
        <Button
          disabled={stage.kind === 'committing'}
          onClick={() => dispatch({ kind: 'edit.discarded', path })}
        >
          {t('edit.discard')}
        </Button>
        <Button
          disabled={stage.kind === 'committing'}
          onClick={() => dispatch({ kind: 'edit.reopened', path })}
        >
          {t('edit.back')}
        </Button>
        <Button
          changes
          tone="primary"
          autoFocus={isActive}
          disabled={isBusy || !isChanged(draft)}
          onClick={() => commitDraft(path)}
        >
          {isBusy ? t('edit.committing') : t('edit.commit', { version })}
        </Button>
      </div>
    </>
  );
}

/** The name of the format in which the stored value is valid and the draft is not. */
function brokenLanguage({ base, content }: Draft): string | null {
  const before = baseContent(base, content);
  if (before.kind !== 'text' || content.kind !== 'text') return null;
  const language = guessLanguage(before.text);
  const isBroken =
    syntaxProblem(content.text, language) !== null && syntaxProblem(before.text, language) === null;
  return isBroken ? languageNames[language] : null;
}

function lineEndsDiffer({ base, content }: Draft): boolean {
  const before = baseContent(base, content);
  return before.kind === 'text' && content.kind === 'text' && before.lineEnd !== content.lineEnd;
}

/** Offers to recreate a znode that was deleted while it was being edited. */
import { contentBytes } from '../../../format/value-content.ts';
import { useTranslate } from '../../../i18n/language-context.tsx';
import type { Draft } from '../../../store/draft.ts';
import { Button } from '../../../ui/button.tsx';
import { useOperations } from '../../operations-context.tsx';
import { usePane } from '../panes/pane-context.tsx';
import { ContentDiff } from '../value/content-diff.tsx';

const emptyContent = { kind: 'text', text: '', lineEnd: 'lf' } as const;

export function DraftDeleted({ draft }: { readonly draft: Draft }) {
  const t = useTranslate();
  const { dispatch, createZnode } = useOperations();
  const { isActive } = usePane();
  const { base, content } = draft;
  const { path } = base.value;

  async function recreate(): Promise<void> {
    const options = {
      path,
      mode: 'persistent',
      compression: base.compression,
      createsParents: true,
    } as const;
    const created = await createZnode({ ...options, data: contentBytes(content) });
    if (created !== null) dispatch({ kind: 'edit.discarded', path });
  }

  return (
    <>
      <div role="alert" className="shrink-0 rounded-md bg-warn-soft px-3 py-2 text-warn">
        <p className="font-medium">{t('edit.deleted')}</p>
        <p>{t('edit.deletedHelp')}</p>
      </div>
      <ContentDiff
        label={t('edit.yours')}
        before={{ label: t('edit.deletedLabel'), content: emptyContent }}
        after={{ label: t('edit.yours'), content }}
      />
      <div className="flex shrink-0 flex-wrap justify-end gap-2">
        <Button onClick={() => dispatch({ kind: 'edit.discarded', path })}>{t('edit.discard')}</Button>
        <Button onClick={() => dispatch({ kind: 'edit.reopened', path })}>{t('edit.back')}</Button>
        <Button changes tone="primary" autoFocus={isActive} onClick={() => void recreate()}>
          {t('edit.recreate')}
        </Button>
      </div>
    </>
  );
}

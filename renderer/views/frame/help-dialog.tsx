/** Says what Muster is and where its other help is, and lists the glossary. */
import { useGlossary, useTranslate } from '#renderer/i18n/language-context.tsx';
import type { FrameState } from '#renderer/store/frame.ts';
import { Button } from '#renderer/ui/button.tsx';
import { Dialog } from '#renderer/ui/dialog.tsx';
import { TextInput } from '#renderer/ui/field.tsx';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';
import { CodeText } from '../shared/text/code-text.tsx';

export function HelpDialog({ search }: { readonly search: string }) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const update = (change: Partial<FrameState>) => dispatch({ kind: 'frame.changed', change });
  const close = () => update({ help: null });
  const wanted = search.trim().toLowerCase();
  const has = (text: string) => text.toLowerCase().includes(wanted);
  const entries = Object.values(useGlossary())
    .filter(({ name, meaning }) => has(name) || has(meaning))
    .sort((a, b) => Number(has(b.name)) - Number(has(a.name)));
  return (
    <Dialog title={t('help.title')} closeLabel={t('common.close')} size="wide" open onClose={close}>
      <p>{t('help.purpose')}</p>
      <p className="mt-1 text-ink-2">
        <CodeText text={t('help.manual')} />
      </p>
      <div className="my-3 flex flex-wrap gap-2">
        <TextInput
          type="search"
          autoFocus
          aria-label={t('help.find')}
          placeholder={t('help.find')}
          value={search}
          onChange={({ target }) => update({ help: target.value })}
          className="min-w-40 flex-1"
        />
        <Button onClick={() => update({ help: null, tour: 0 })}>{t('tour.show')}</Button>
        <Button onClick={() => update({ help: null, runbook: 'index' })}>{t('runbook.title')}</Button>
        <Button
          onClick={() => {
            close();
            dispatch({ kind: 'shortcuts.toggled', open: true });
          }}
        >
          {t('shortcuts.title')}
        </Button>
      </div>
      <ScrollRegion label={t('help.title')} className="h-[calc(76vh-14rem)] min-h-32 overflow-y-auto">
        <dl className="grid grid-cols-[9rem_minmax(0,1fr)] gap-x-4 gap-y-2">
          {entries.map(({ name, meaning }) => (
            <div key={name} className="contents">
              <dt className="font-semibold">{name}</dt>
              <dd className="text-ink-2">{meaning}</dd>
            </div>
          ))}
        </dl>
        {entries.length === 0 && <p className="text-ink-3">{t('help.noTerm')}</p>}
      </ScrollRegion>
    </Dialog>
  );
}

/** Live list of operator actions. Unsafe and charged ones are marked. */
import { type DrillRunView, textIn } from '#api/drills/drills.ts';
import { stopwatch } from '#renderer/format/time.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { AuthoredText, CodeText } from '../../shared/text/code-text.tsx';
import { ServerText } from '../../shared/text/server-text.tsx';
import { useLocalText } from '../../shared/text/use-local-text.ts';
import { Section } from './section.tsx';

export function ActionsSection({ run }: { readonly run: DrillRunView }) {
  const t = useTranslate();
  const localText = useLocalText();
  const isManual = run.operator === 'person';
  // The notice at the top of the panel gives the reason for the first unsafe action.
  const explained = run.failureDetail && run.actions.find(({ unsafe }) => unsafe.length > 0)?.unsafe;
  return (
    <Section title={t(isManual ? 'drillActions.title' : 'drillActions.script')}>
      {run.actions.length === 0 ? (
        <p className="text-ink-3">{t('drillActions.none')}</p>
      ) : (
        <ol className="flex flex-col gap-1">
          {run.actions.map(({ atMs, text, outcome, problem, unsafe, price = 0, lacksCopy }) => (
            <li key={`${atMs} ${textIn(text, 'en')}`} className="grid grid-cols-[2.75rem_1fr]">
              <time className="text-ink-3">{stopwatch(atMs)}</time>
              <span className="min-w-0 break-words">
                <CodeText text={localText(text)} />{' '}
                {price > 0 && <Tag tone="warn">{t('drillActions.price', { points: price })}</Tag>}
                {lacksCopy && <Tag tone="warn">{t('drillActions.noCopy')}</Tag>}
                {unsafe.length > 0 && <Tag tone="bad">{t('drillActions.unsafe')}</Tag>}
                {outcome === 'refused' && (
                  <>
                    <Tag tone="idle">{t('drillActions.refused')}</Tag>
                    <span className="block text-xs text-ink-3">
                      {problem !== null && <ServerText text={problem} />}
                    </span>
                  </>
                )}
                {unsafe !== explained &&
                  unsafe.map(({ kind, why }) => (
                    <span key={kind} className="block text-xs text-bad">
                      <AuthoredText text={localText(why)} />
                    </span>
                  ))}
              </span>
            </li>
          ))}
        </ol>
      )}
    </Section>
  );
}

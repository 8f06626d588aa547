/** The success conditions of a run, unmet ones first. */
import { Check, X } from 'lucide-react';
import type { SuccessCondition } from '#api/drills/drills.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { ServerText } from '../../shared/text/server-text.tsx';
import { Section } from './section.tsx';

interface ConditionsProps {
  readonly conditions: readonly SuccessCondition[];
}

export function ConditionsSection({ conditions }: ConditionsProps) {
  const t = useTranslate();
  if (conditions.length === 0) return null;
  const met = conditions.filter(({ isMet }) => isMet).length;
  return (
    <Section
      title={t('conditions.title')}
      aside={
        <span className="text-xs text-ink-3">{t('conditions.count', { met, total: conditions.length })}</span>
      }
    >
      <ConditionList conditions={conditions} />
    </Section>
  );
}

export function ConditionList({ conditions }: ConditionsProps) {
  const t = useTranslate();
  return (
    <ul className="flex flex-col gap-1">
      {conditions
        .toSorted((a, b) => Number(a.isMet) - Number(b.isMet))
        .map(({ text, isMet }) => (
          <li key={String(text)} className="flex gap-2">
            {isMet ? (
              <Check
                size="1rem"
                role="img"
                aria-label={t('conditions.met')}
                className="mt-0.5 shrink-0 text-ok"
              />
            ) : (
              <X
                size="1rem"
                role="img"
                aria-label={t('conditions.unmet')}
                className="mt-0.5 shrink-0 text-bad"
              />
            )}
            <span className={isMet ? 'min-w-0 break-words text-ink-2' : 'min-w-0 break-words'}>
              <ServerText text={text} />
            </span>
          </li>
        ))}
    </ul>
  );
}

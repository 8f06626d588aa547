/** Validation errors of a drill file, each linking to its line. */
import { CircleAlert, CircleCheck } from 'lucide-react';
import type { DrillProblem } from '#api/drills/drill-authoring.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { useLocalText } from '../shared/text/use-local-text.ts';

const suggestionsMax = 12;

export function FileProblems(props: {
  readonly problems: readonly DrillProblem[] | null;
  readonly onJump: (position: Pick<DrillProblem, 'line' | 'column'>) => void;
}) {
  const t = useTranslate();
  const localText = useLocalText();
  const { problems } = props;
  if (problems === null) return null;
  return (
    <section
      aria-label={t('files.check')}
      className="max-h-44 shrink-0 overflow-y-auto border-t border-line bg-surface"
    >
      <p role="status" className="flex items-center gap-2 px-3 py-2 font-medium">
        {problems.length === 0 ? (
          <>
            <CircleCheck size="1rem" className="text-ok" aria-hidden />
            {t('files.valid')}
          </>
        ) : (
          <>
            <CircleAlert size="1rem" className="text-bad" aria-hidden />
            {t('files.problems', { count: problems.length })}
          </>
        )}
      </p>
      {problems.length > 0 && (
        <ul className="pb-2">
          {problems.map(({ line, column, path, reason, possible }) => (
            <li key={`${line}:${column} ${path} ${localText(reason)}`}>
              <button
                type="button"
                onClick={() => props.onJump({ line, column })}
                className="grid w-full grid-cols-[4rem_1fr] px-3 py-0.5 text-left hover:bg-hover"
              >
                <span className="text-ink-3">{t('files.line', { line })}</span>
                <span className="min-w-0">
                  {path !== '' && <code className="mr-2 font-mono text-xs">{path}</code>}
                  {localText(reason)}
                  {possible.length > 0 && (
                    <span className="block text-xs text-ink-3">
                      {t('files.allowed', { names: possible.slice(0, suggestionsMax).join(', ') })}
                    </span>
                  )}
                </span>
              </button>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}

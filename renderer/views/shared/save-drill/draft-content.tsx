/** What goes into the file of a saved drill: its faults, its repair and its subtrees. */
import type { DrillDraft } from '#api/drills/saved-drills.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { useLocalText } from '../text/use-local-text.ts';

const heading = 'text-xs font-medium text-ink-2';

export function Lines({ title, lines }: { readonly title: string; readonly lines: readonly string[] }) {
  if (lines.length === 0) return null;
  return (
    <section aria-label={title}>
      <h3 className={heading}>{title}</h3>
      <ul className="list-disc pl-5 break-words">
        {[...lines.entries()].map(([position, line]) => (
          <li key={position}>{line}</li>
        ))}
      </ul>
    </section>
  );
}

export function NotCaptured({ texts }: { readonly texts: DrillDraft['notCaptured'] }) {
  const t = useTranslate();
  const localize = useLocalize();
  return (
    <div className="rounded-md bg-warn-soft px-3 py-2 empty:hidden">
      <Lines title={t('saveDrill.notCaptured')} lines={texts.map((text) => localize(text))} />
    </div>
  );
}

export function CapturedSteps({ draft: { method, repair, notCaptured } }: { readonly draft: DrillDraft }) {
  const t = useTranslate();
  const localText = useLocalText();
  return (
    <>
      <Lines title={t('saveDrill.method')} lines={method.map(localText)} />
      <Lines
        title={t('saveDrill.repair')}
        lines={repair.length === 0 ? [t('saveDrill.noRepair')] : repair.map(localText)}
      />
      <NotCaptured texts={notCaptured} />
    </>
  );
}

interface Choice {
  readonly subtrees: string[];
  readonly withProtected: boolean;
}

export function SubtreeChoice({
  draft,
  choice,
  onChange,
}: {
  readonly draft: DrillDraft;
  readonly choice: Choice;
  readonly onChange: (choice: Choice) => void;
}) {
  const t = useTranslate();
  const carried = draft.subtrees.filter(
    ({ path, isRequired }) => isRequired || choice.subtrees.includes(path),
  );
  const protectedCount = carried.reduce((sum, { protectedZnodes }) => sum + protectedZnodes, 0);
  const choose = (path: string, isChosen: boolean) =>
    onChange({
      ...choice,
      subtrees: [...choice.subtrees.filter((other) => other !== path), ...(isChosen ? [path] : [])],
    });
  return (
    <section aria-label={t('saveDrill.subtrees')} className="flex flex-col gap-1">
      <h3 className={heading}>{t('saveDrill.subtrees')}</h3>
      {draft.subtrees.length === 0 && <p>{t('saveDrill.noSubtrees')}</p>}
      {draft.subtrees.map(({ path, znodes, isRequired }) => {
        const isChosen = choice.subtrees.includes(path);
        return (
          <Checkbox
            key={path}
            checked={isChosen || (isRequired && 'some')}
            onChange={() => choose(path, !isChosen)}
            label={
              <>
                <span className="font-mono text-xs break-all">{path}</span>{' '}
                <span className="text-ink-3">
                  {isRequired && !isChosen
                    ? t('saveDrill.onlyHarmed')
                    : t('saveDrill.znodes', { count: znodes })}
                </span>
              </>
            }
          />
        );
      })}
      {protectedCount > 0 && (
        <Checkbox
          checked={choice.withProtected}
          onChange={(withProtected) => onChange({ ...choice, withProtected })}
          label={t('saveDrill.withProtected', { count: protectedCount })}
        />
      )}
    </section>
  );
}

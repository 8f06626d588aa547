/** The searchable list of root causes. It only proposes: a cause counts once the operator has chosen it. */

import { ChevronDown } from 'lucide-react';
import { type KeyboardEvent, useEffect, useId, useState } from 'react';
import type { Symptom } from '#api/drills/drills.ts';
import type { IncidentCause } from '#api/drills/incident-causes.ts';
import { skillOf } from '#api/drills/skills.ts';
import { splitMembers } from '#drills/answers/read-answer.ts';
import { readSymptom } from '#drills/answers/read-symptom.ts';
import { searchCauses } from '#drills/answers/search-causes.ts';
import { causesMessages } from '#i18n/messages/causes.en.ts';
import { capitalize } from '#i18n/template.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { TextInput } from '#renderer/ui/field.tsx';
import { skillLabels } from '../skill-labels.ts';

export function CauseList(props: {
  readonly offered: readonly IncidentCause[];
  readonly cause: IncidentCause | null;
  readonly observedSymptoms: readonly Symptom[];
  /** Typing withdraws the chosen cause. */
  readonly onType: (words: string) => void;
  readonly onChoose: (cause: IncidentCause) => void;
}) {
  const t = useTranslate();
  const localize = useLocalize();
  const id = useId();
  const [words, setWords] = useState('');
  const [isOpen, setOpen] = useState(false);
  const [moved, setMoved] = useState<IncidentCause | undefined>();
  const symptom = readSymptom(words.trim());
  // The causes that share a word with a symptom would be guesses.
  const matches = symptom === null ? searchCauses(words.trim(), props.offered) : [];
  const noMatch = matches.length === 0 && splitMembers(words.trim()).text !== '' ? 'causes.noMatch' : null;
  const notice =
    symptom === null
      ? noMatch
      : props.observedSymptoms.includes(symptom)
        ? 'diagnosis.consequence'
        : 'causes.symptom';
  const listed = matches.length === 0 ? props.offered : matches;
  const active = isOpen ? (moved ?? props.cause ?? matches[0]) : undefined;
  const choose = (cause: IncidentCause) => {
    setWords('');
    setOpen(false);
    setMoved(undefined);
    props.onChoose(cause);
  };
  const handleKey = (event: KeyboardEvent) => {
    const { key } = event;
    const isArrow = key === 'ArrowDown' || key === 'ArrowUp';
    if (event.nativeEvent.isComposing || !(isOpen || isArrow)) return;
    if (isArrow || key === 'Enter' || key === 'Escape') event.preventDefault();
    if (isArrow) setMoved(neighbourOf(listed, active ?? props.cause, isOpen ? key : null));
    if (isArrow || key === 'Escape') setOpen(isArrow);
    if ((key === 'Enter' || key === 'Tab') && active !== undefined) choose(active);
  };
  return (
    <div className="relative">
      <TextInput
        role="combobox"
        aria-label={t('diagnosis.cause')}
        aria-autocomplete="list"
        aria-expanded={isOpen}
        aria-controls={isOpen ? id : undefined}
        aria-activedescendant={active && `${id}-${active}`}
        placeholder={t('causes.search')}
        maxLength={200}
        className="w-full pr-7"
        value={props.cause === null ? words : capitalize(localize(causesMessages[props.cause]))}
        onChange={({ target }) => {
          setWords(target.value);
          setMoved(undefined);
          setOpen(true);
          props.onType(target.value.trim());
        }}
        onClick={({ currentTarget }) => {
          if (props.cause !== null) currentTarget.select();
          setOpen(true);
        }}
        onBlur={() => setOpen(false)}
        onKeyDown={handleKey}
      />
      <ChevronDown
        size="0.875rem"
        className="pointer-events-none absolute top-2 right-2 text-ink-3"
        aria-hidden
      />
      {isOpen && (
        <Options id={id} causes={listed} active={active} notice={notice && t(notice)} onChoose={choose} />
      )}
    </div>
  );
}

/** Without a key, it is the current cause or else the first. The ends of the list are joined. */
function neighbourOf(
  causes: readonly IncidentCause[],
  current: IncidentCause | null,
  key: string | null,
): IncidentCause | undefined {
  if (current === null) return causes[0];
  if (key === null) return current;
  return causes.at((causes.indexOf(current) + (key === 'ArrowDown' ? 1 : -1)) % causes.length);
}

function Options(props: {
  readonly id: string;
  readonly causes: readonly IncidentCause[];
  readonly active: IncidentCause | undefined;
  readonly notice: string | null;
  readonly onChoose: (cause: IncidentCause) => void;
}) {
  const t = useTranslate();
  const localize = useLocalize();
  const { id, causes, active } = props;
  useEffect(() => {
    for (const shown of [id, `${id}-${active}`])
      document.getElementById(shown)?.scrollIntoView({ block: 'nearest' });
  }, [id, active]);
  return (
    <div className="absolute inset-x-0 top-8 z-10 overflow-hidden rounded-md border border-line-strong bg-surface shadow-overlay">
      <p role="status" className="border-b border-line px-2 py-1 text-xs text-ink-2 empty:hidden">
        {props.notice}
      </p>
      <div
        id={id}
        role="listbox"
        aria-label={t('diagnosis.cause')}
        tabIndex={-1}
        className="max-h-[13.5rem] scroll-mb-2 overflow-y-auto p-1"
        // The field keeps the focus, because the list closes when it loses it.
        onMouseDown={(event) => event.preventDefault()}
      >
        {causes.map((cause) => {
          const skill = skillOf(cause);
          return (
            // biome-ignore lint/a11y/useKeyWithClickEvents: the field handles the keys.
            <div
              key={cause}
              id={`${id}-${cause}`}
              role="option"
              tabIndex={-1}
              aria-selected={cause === active}
              onClick={() => props.onChoose(cause)}
              className="flex cursor-pointer items-baseline justify-between gap-2 rounded px-1.5 py-1 hover:bg-hover aria-selected:bg-accent-soft"
            >
              {capitalize(localize(causesMessages[cause]))}
              <span aria-hidden className="text-2xs whitespace-nowrap text-ink-2">
                {skill && t(skillLabels[skill])}
              </span>
            </div>
          );
        })}
      </div>
    </div>
  );
}

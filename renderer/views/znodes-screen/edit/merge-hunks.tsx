/** Renders merge hunks, collapsing unchanged lines and offering a choice for each change. */
import {
  defaultMergeChoice,
  type MergeChoice,
  type MergedChange,
  type MergedPart,
} from '#renderer/format/merge-texts.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { classNames } from '#renderer/ui/class-names.ts';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { Segmented } from '#renderer/ui/segmented.tsx';
import { Tag } from '#renderer/ui/tag.tsx';

const contextLines = 2;
/** Maximum lines rendered for each side of a change. */
const linesMax = 200;

export function MergeHunks(props: {
  readonly label: string;
  readonly parts: readonly MergedPart[];
  readonly choices: ReadonlyMap<number, MergeChoice>;
  readonly onChoose: (index: number, choice: MergeChoice) => void;
}) {
  const { parts, choices, onChoose } = props;
  return (
    <ScrollRegion
      label={props.label}
      className="min-h-40 grow overflow-auto rounded-md border border-line font-mono text-xs leading-5"
    >
      {parts.map((part, index) => {
        // Hunks are never reordered, so the index is a stable key.
        const key = `${part.kind} ${index}`;
        if (part.kind === 'same')
          return (
            <UnchangedLines
              key={key}
              lines={part.lines}
              isFirst={index === 0}
              isLast={index === parts.length - 1}
            />
          );
        const choice = choices.get(index) ?? defaultMergeChoice(part);
        return (
          <Change
            key={key}
            change={part}
            choice={choice}
            onChoose={(selected) => onChoose(index, selected)}
          />
        );
      })}
    </ScrollRegion>
  );
}

function UnchangedLines(props: {
  readonly lines: readonly string[];
  readonly isFirst: boolean;
  readonly isLast: boolean;
}) {
  const t = useTranslate();
  const { lines } = props;
  const head = props.isFirst ? 0 : contextLines;
  const tail = props.isLast ? 0 : contextLines;
  const hidden = lines.length - head - tail;
  if (hidden <= 1) return <Lines lines={lines} />;
  return (
    <>
      <Lines lines={lines.slice(0, head)} />
      <p className="bg-sunken px-3 py-0.5 font-sans text-ink-2">{t('merge.unchanged', { count: hidden })}</p>
      <Lines lines={lines.slice(lines.length - tail)} />
    </>
  );
}

const tags = {
  yours: { tone: 'idle', label: 'merge.yourChange' },
  theirs: { tone: 'idle', label: 'merge.theirChange' },
  both: { tone: 'idle', label: 'merge.sameChange' },
  conflict: { tone: 'warn', label: 'merge.conflict' },
} as const satisfies Record<MergedChange['by'], { readonly tone: 'idle' | 'warn'; readonly label: LabelKey }>;

function Change(props: {
  readonly change: MergedChange;
  readonly choice: MergeChoice | null;
  readonly onChoose: (choice: MergeChoice) => void;
}) {
  const t = useTranslate();
  const { change, choice, onChoose } = props;
  const { tone, label } = tags[change.by];
  const isUnresolved = choice === null;
  return (
    <fieldset
      aria-label={t(label)}
      className={classNames('my-1 border-y', isUnresolved ? 'border-warn' : 'border-line')}
    >
      <div className="flex flex-wrap items-center justify-between gap-2 px-3 py-1 font-sans">
        <Tag tone={isUnresolved ? 'warn' : tone}>{t(label)}</Tag>
        {change.by !== 'both' && (
          <Segmented<MergeChoice | 'open'>
            label={t('merge.take')}
            value={choice ?? 'open'}
            choices={[
              { value: 'theirs', label: t('merge.theirs') },
              { value: 'yours', label: t('merge.yours') },
              { value: 'theirsThenYours', label: t('merge.both') },
            ]}
            onChoose={(selected) => selected !== 'open' && onChoose(selected)}
          />
        )}
      </div>
      {change.by !== 'both' && (
        <Side
          name={t('merge.theirs')}
          lines={change.theirs}
          isTaken={choice === null ? null : choice !== 'yours'}
        />
      )}
      <Side
        name={t('merge.yours')}
        lines={change.yours}
        isTaken={choice === null ? null : choice !== 'theirs'}
      />
    </fieldset>
  );
}

/** `isTaken` is null while the conflict is unresolved. */
function Side(props: {
  readonly name: string;
  readonly lines: readonly string[];
  readonly isTaken: boolean | null;
}) {
  const t = useTranslate();
  const { lines, isTaken } = props;
  return (
    <div className={classNames('flex', isTaken === true && 'bg-ok-soft')}>
      <span className="w-20 shrink-0 truncate px-3 font-sans text-ink-3 select-none">{props.name}</span>
      <span
        className={classNames(
          'min-w-0 grow',
          isTaken === false && 'text-ink-3 line-through decoration-line-strong',
        )}
      >
        {lines.join('') === '' ? (
          <span className="px-3 font-sans text-ink-3">
            {lines.length === 0 ? t('merge.noLines') : t('merge.emptyLine')}
          </span>
        ) : (
          <Lines lines={lines.slice(0, linesMax)} />
        )}
        {lines.length > linesMax && t('merge.moreLines', { count: lines.length - linesMax })}
      </span>
    </div>
  );
}

function Lines({ lines }: { readonly lines: readonly string[] }) {
  if (lines.length === 0) return null;
  return <pre className="px-3 break-all whitespace-pre-wrap">{lines.join('\n')}</pre>;
}

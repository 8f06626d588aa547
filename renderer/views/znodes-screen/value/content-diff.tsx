/** Unified or side-by-side diff of two znode values. */
import { useMemo, useState } from 'react';
import { type ComparableTexts, comparableTexts } from '#renderer/format/comparable-text.ts';
import { prettyJson } from '#renderer/format/json-text.ts';
import type { Content } from '#renderer/format/value-content.ts';
import { guessLanguage } from '#renderer/format/value-language.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Segmented } from '#renderer/ui/segmented.tsx';
import { Switch } from '#renderer/ui/switch.tsx';
import { type DiffLayout, TextDiff } from '#renderer/ui/text-diff.tsx';
import { useEditorPhrases } from './use-editor-phrases.ts';

export interface DiffSide {
  readonly label: string;
  readonly content: Content;
}

export function ContentDiff(props: {
  readonly label: string;
  readonly before: DiffSide;
  readonly after: DiffSide;
  readonly className?: string;
}) {
  const t = useTranslate();
  const phrases = useEditorPhrases();
  const [layout, setLayout] = useState<DiffLayout>('unified');
  const [formatOverride, setFormatOverride] = useState<boolean | null>(null);
  const { before, after } = props;
  const exact = useMemo(
    () => comparableTexts(before.content, after.content),
    [before.content, after.content],
  );
  const formatted = useMemo(() => formatJsonPair(exact), [exact]);
  // Format single-line JSON by default, since a line diff would mark all of it as changed.
  const isFormatted = formatted !== null && (formatOverride ?? !exact.before.trimEnd().includes('\n'));
  const texts = isFormatted ? formatted : exact;
  const language = after.content.kind === 'text' ? guessLanguage(after.content.text) : 'text';
  if (texts.before === texts.after) return <p className="text-ink-2">{t('diff.same')}</p>;
  return (
    <>
      <div className="flex shrink-0 flex-wrap items-center justify-between gap-2">
        <span className="text-xs text-ink-3">
          − {before.label} <span aria-hidden>·</span> + {after.label}
        </span>
        <span className="ml-auto flex items-center gap-3">
          {formatted !== null && (
            <Switch label={t('value.format')} on={isFormatted} onChange={setFormatOverride} />
          )}
          <Segmented<DiffLayout>
            label={t('diff.layout')}
            value={layout}
            choices={[
              { value: 'unified', label: t('diff.unified') },
              { value: 'beside', label: t('diff.sideBySide') },
            ]}
            onChoose={setLayout}
          />
        </span>
      </div>
      <TextDiff
        label={props.label}
        before={texts.before}
        after={texts.after}
        beforeLabel={before.label}
        afterLabel={after.label}
        language={language}
        layout={layout}
        phrases={phrases}
        className={props.className ?? ''}
      />
    </>
  );
}

/** Formatting more characters than this causes a noticeable delay. */
const formatLengthMax = 200_000;

/**
 * Returns null if either side is not JSON, or if formatting would change nothing or hide a whitespace-only
 * change.
 */
function formatJsonPair({ before, after }: ComparableTexts): ComparableTexts | null {
  if (before.length + after.length > formatLengthMax) return null;
  const first = prettyJson(before);
  const second = prettyJson(after);
  if (first === null || second === null || first === second) return null;
  return first === before && second === after ? null : { before: first, after: second };
}

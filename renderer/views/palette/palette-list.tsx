/** Palette results with group headings and keyboard shortcuts. */
import { Fragment, type MouseEvent, useEffect, useRef } from 'react';
import { useTranslate } from '../../i18n/language-context.tsx';
import { selectPreferences } from '../../store/selectors.ts';
import { keysOf } from '../../store/shortcuts.ts';
import { useSelect } from '../../store/store-context.tsx';
import { classNames } from '../../ui/class-names.ts';
import { KeyCaps } from '../../ui/key-caps.tsx';
import { type PaletteLine, wanted } from './palette-line.ts';

export function PaletteList(props: {
  readonly id: string;
  readonly lines: readonly PaletteLine[];
  readonly current: number;
  readonly onPoint: (at: number) => void;
  readonly onChoose: (line: PaletteLine) => void;
}) {
  const t = useTranslate();
  const { id, lines, current } = props;
  const list = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: scroll when the active item changes.
  useEffect(() => {
    list.current?.querySelector('[aria-selected=true]')?.scrollIntoView({ block: 'nearest' });
  }, [current, lines[current]?.id]);
  if (lines.length === 0) return <p className="px-4 py-6 text-center text-ink-3">{t('palette.noMatch')}</p>;
  return (
    <div
      ref={list}
      id={id}
      role="listbox"
      aria-label={t('palette.results')}
      className="min-h-0 overflow-y-auto p-1.5"
    >
      {lines.map((line, at) => (
        <Fragment key={`${line.group} ${line.id}`}>
          {line.group !== lines[at - 1]?.group && (
            <div role="presentation" className="px-2.5 pt-2 pb-1 text-xs font-medium text-ink-3">
              {t(line.group)}
            </div>
          )}
          <Line
            id={`${id}-${at}`}
            line={line}
            isCurrent={at === current}
            onPoint={() => props.onPoint(at)}
            onChoose={(event) => props.onChoose(wanted(line, event))}
          />
        </Fragment>
      ))}
    </div>
  );
}

function Line(props: {
  readonly id: string;
  readonly line: PaletteLine;
  readonly isCurrent: boolean;
  readonly onPoint: () => void;
  readonly onChoose: (event: MouseEvent) => void;
}) {
  const { line, isCurrent } = props;
  const { shortcuts } = useSelect(selectPreferences);
  const { icon: Icon } = line;
  const why = line.blocked ?? null;
  const keys = line.shortcut === undefined ? '' : keysOf(line.shortcut, shortcuts);
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the input keeps focus and handles keys.
    <div
      id={props.id}
      role="option"
      tabIndex={-1}
      aria-selected={isCurrent}
      aria-disabled={why !== null}
      onMouseMove={props.onPoint}
      onClick={(event) => why === null && props.onChoose(event)}
      className={classNames(
        'flex cursor-pointer items-center gap-2.5 rounded-md px-2.5 py-1',
        isCurrent && 'bg-accent-soft',
        why !== null && 'cursor-not-allowed text-ink-3',
      )}
    >
      <Icon size="1rem" className="shrink-0 text-ink-3" aria-hidden />
      <span
        className={classNames(
          'min-w-0 truncate',
          line.group === 'palette.group.znodes' && 'font-mono text-xs',
        )}
      >
        {line.label}
      </span>
      <span className="ml-auto truncate text-xs text-ink-3">{why ?? line.hint}</span>
      {keys !== '' && <KeyCaps keys={keys} />}
    </div>
  );
}

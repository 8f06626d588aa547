/** Command palette: fuzzy search over screens, commands, members, drills, settings and znode paths. */
import { Dialog as Radix } from 'radix-ui';
import { type KeyboardEvent, useId, useRef, useState } from 'react';
import { fuzzyScore } from '../../format/fuzzy.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { withRecent } from '../../store/preferences.ts';
import { selectPreferences } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { useOperations } from '../operations-context.tsx';
import { useCan } from '../use-can.ts';
import { useElsewhereLines } from './elsewhere-lines.ts';
import { useEnsembleLines, useMemberLines } from './member-lines.ts';
import { type PaletteLine, wanted } from './palette-line.ts';
import { PaletteList } from './palette-list.tsx';
import { useDrillLines, useRunbookLines, useScreenLines, useSettingLines } from './screen-lines.ts';
import { useZnodeLines } from './znode-lines.ts';

export function Palette() {
  const t = useTranslate();
  const { tell, prefer } = useOperations();
  const { recent } = useSelect(selectPreferences);
  const chosen = useRef<PaletteLine | null>(null);
  const [query, setQuery] = useState('');
  const close = () => tell({ kind: 'frame.changed', change: { palette: false } });
  return (
    <Radix.Root open onOpenChange={close}>
      <Radix.Portal>
        <Radix.Overlay className="fixed inset-0 z-40 bg-[rgb(8_12_18/30%)]" />
        <Radix.Content
          aria-describedby={undefined}
          // Restore focus before running the item, so that any dialog it opens returns focus there.
          onCloseAutoFocus={() => setTimeout(() => chosen.current?.run())}
          className="fixed top-[10vh] left-1/2 z-50 flex max-h-[70vh] w-[min(40rem,94vw)] -translate-x-1/2 animate-[appear_100ms_ease-out] flex-col overflow-hidden rounded-xl bg-surface shadow-overlay"
        >
          <Radix.Title className="sr-only">{t('shortcuts.palette')}</Radix.Title>
          <Search
            key={query.startsWith('/') ? 'path' : 'line'}
            query={query}
            onQuery={setQuery}
            onChoose={(line) => {
              chosen.current = line;
              prefer({ recent: withRecent(recent, line.id) });
              close();
            }}
          />
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}

interface SearchProps {
  readonly query: string;
  readonly onQuery: (query: string) => void;
  readonly onChoose: (line: PaletteLine) => void;
}

function Search(props: SearchProps) {
  return props.query.startsWith('/') ? <PathSearch {...props} /> : <LineSearch {...props} />;
}

function PathSearch(props: SearchProps) {
  return <Box {...props} lines={useZnodeLines(props.query)} />;
}

const shownMax = 60;

function LineSearch(props: SearchProps) {
  const { recent } = useSelect(selectPreferences);
  const everywhere = [...useScreenLines(), ...useElsewhereLines(), ...useSettingLines()];
  const ofMembers = [...useEnsembleLines(), ...useMemberLines(), ...useDrillLines(), ...useRunbookLines()];
  const lines = useCan('members') ? [...everywhere, ...ofMembers] : everywhere;
  return (
    <Box {...props} lines={props.query.trim() === '' ? byUse(lines, recent) : found(lines, props.query)} />
  );
}

/** Items for an empty query: recent ones first, omitting individual settings and runbook pages. */
function byUse(lines: readonly PaletteLine[], recent: readonly string[]): readonly PaletteLine[] {
  const again = recent.flatMap((id) => lines.filter((line) => line.id === id)).slice(0, 5);
  const first = again.map((line): PaletteLine => ({ ...line, group: 'palette.group.recent' }));
  return [...first, ...lines.filter((line) => !again.includes(line) && !/^(setting|runbook) /.test(line.id))];
}

function found(lines: readonly PaletteLine[], query: string): readonly PaletteLine[] {
  return lines
    .flatMap((line) => {
      // Label matches rank above matches on the hint or the English ID.
      const own = fuzzyScore(query, line.label);
      const score = own ?? fuzzyScore(query, `${line.label} ${line.hint ?? ''} ${line.id}`);
      return score === null ? [] : [{ line, score: own === null ? score - 4 : score }];
    })
    .sort((a, b) => b.score - a.score)
    .slice(0, shownMax)
    .map(({ line }) => line);
}

function Box(props: SearchProps & { readonly lines: readonly PaletteLine[] }) {
  const t = useTranslate();
  const list = useId();
  const { lines, query } = props;
  const [at, setAt] = useState(0);
  const current = Math.min(at, Math.max(0, lines.length - 1));
  const line = lines[current];

  function pressed(event: KeyboardEvent): void {
    const steps: Readonly<Record<string, number>> = {
      ArrowDown: (current + 1) % Math.max(1, lines.length),
      ArrowUp: (current - 1 + lines.length) % Math.max(1, lines.length),
      PageDown: Math.min(lines.length - 1, current + 10),
      PageUp: Math.max(0, current - 10),
    };
    const step = steps[event.key];
    if (step !== undefined) setAt(step);
    else if (event.key === 'Enter' && line !== undefined && (line.blocked ?? null) === null) {
      props.onChoose(wanted(line, event));
    } else if (event.key === 'Tab' && query.startsWith('/') && line !== undefined) {
      props.onQuery(`${line.label}/`);
      setAt(0);
    } else return;
    event.preventDefault();
  }

  return (
    <>
      <input
        // biome-ignore lint/a11y/noAutofocus: the palette is opened in order to type.
        autoFocus
        role="combobox"
        aria-expanded
        aria-controls={list}
        aria-activedescendant={line === undefined ? undefined : `${list}-${current}`}
        aria-label={t('shortcuts.palette')}
        placeholder={t('palette.placeholder')}
        autoComplete="off"
        spellCheck={false}
        value={query}
        onChange={({ target }) => {
          props.onQuery(target.value);
          setAt(0);
        }}
        onKeyDown={pressed}
        className="h-12 shrink-0 border-b border-line bg-transparent px-4 text-md outline-none placeholder:text-ink-3"
      />
      <PaletteList id={list} lines={lines} current={current} onPoint={setAt} onChoose={props.onChoose} />
      <p className="shrink-0 border-t border-line px-4 py-1.5 text-xs text-ink-3">
        {query.startsWith('/') ? t('palette.helpPath') : t('palette.help')}
      </p>
    </>
  );
}

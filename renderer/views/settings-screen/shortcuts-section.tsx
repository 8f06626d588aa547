/** Keyboard shortcut editor with conflict warnings. */

import { RotateCcw } from 'lucide-react';
import { type KeyboardEvent, useState } from 'react';
import { eventChord } from '#renderer/format/keys.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectPreferences } from '#renderer/store/selectors.ts';
import {
  conflictsOf,
  type ShortcutName,
  type ShortcutOverrides,
  shortcutKeys,
  shortcuts,
} from '#renderer/store/shortcuts.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button, IconButton } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { ConfirmDialog } from '#renderer/ui/confirmation.tsx';
import { KeyCaps } from '#renderer/ui/key-caps.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { groupLabel, shortcutGroups } from '../frame/shortcut-groups.ts';
import { useOperations } from '../shared/context/operations-context.tsx';

export function ShortcutsSection() {
  const t = useTranslate();
  const { setPreferences } = useOperations();
  const { shortcuts: overrides } = useSelect(selectPreferences);
  const [isResetting, setResetting] = useState(false);
  const [recording, setRecording] = useState<ShortcutName | null>(null);
  const rebind = (name: ShortcutName, keys: string | null) => {
    const { [name]: _, ...others } = overrides;
    const isDefault = keys === null || keys === shortcuts[name].keys;
    setPreferences({ shortcuts: isDefault ? others : { ...others, [name]: keys } });
  };
  return (
    <div className="flex flex-col gap-2.5 p-2.5">
      <div className="flex items-center justify-between gap-4">
        <p className="text-ink-2">{t('shortcuts.help')}</p>
        <Button disabled={Object.keys(overrides).length === 0} onClick={() => setResetting(true)}>
          {t('shortcuts.resetAll')}…
        </Button>
        {isResetting && (
          <ConfirmDialog
            title={t('shortcuts.resetAll')}
            action={t('shortcuts.resetAll')}
            changes={false}
            onConfirm={() => {
              setPreferences({ shortcuts: {} });
              setResetting(false);
            }}
            onCancel={() => setResetting(false)}
          >
            {t('shortcuts.resetQuestion')}
          </ConfirmDialog>
        )}
      </div>
      {shortcutGroups.map(({ group, names }) => (
        <Panel key={group} title={t(groupLabel(group))}>
          <ul className="px-3 pb-2">
            {names.map((name) => (
              <ShortcutRow
                key={name}
                name={name}
                overrides={overrides}
                isRecording={recording === name}
                onRecord={(on) => setRecording(on ? name : null)}
                onChoose={(keys) => rebind(name, keys)}
              />
            ))}
          </ul>
        </Panel>
      ))}
    </div>
  );
}

function ShortcutRow(props: {
  readonly name: ShortcutName;
  readonly overrides: ShortcutOverrides;
  readonly isRecording: boolean;
  readonly onRecord: (on: boolean) => void;
  /** Null restores the default. */
  readonly onChoose: (keys: string | null) => void;
}) {
  const t = useTranslate();
  const { name, overrides, isRecording } = props;
  const keys = shortcutKeys(name, overrides);
  const conflicts = conflictsOf(name, overrides);
  const label = t(shortcuts[name].label);
  return (
    <li className="flex min-h-8 flex-wrap items-center gap-x-3 border-t border-line py-0.5 first:border-t-0">
      <span className="grow">{label}</span>
      {conflicts.length > 0 && (
        <span role="alert" className="text-xs text-bad">
          {t('shortcuts.conflict', {
            others: conflicts.map((other) => t(shortcuts[other].label)).join(', '),
          })}
        </span>
      )}
      {isRecording ? (
        <Recorder
          label={label}
          onEnd={(recorded) => {
            if (recorded !== null) props.onChoose(recorded);
            props.onRecord(false);
          }}
        />
      ) : (
        <button
          type="button"
          aria-label={t('shortcuts.changeOne', { label, keys: keys === '' ? t('common.none') : keys })}
          onClick={() => props.onRecord(true)}
          className={classNames(
            'flex h-7 min-w-24 items-center justify-end rounded-md border border-transparent px-2 hover:border-line hover:bg-hover',
            conflicts.length > 0 && 'border-bad',
          )}
        >
          {keys === '' ? (
            <span className="text-xs text-ink-3">{t('common.none')}</span>
          ) : (
            <KeyCaps keys={keys} />
          )}
        </button>
      )}
      <IconButton
        label={t('shortcuts.reset')}
        disabled={overrides[name] === undefined}
        onClick={() => props.onChoose(null)}
      >
        <RotateCcw size="0.875rem" aria-hidden />
      </IconButton>
    </li>
  );
}

/** Records up to two chords. Enter saves, Escape cancels and Backspace clears the shortcut. */
function Recorder(props: { readonly label: string; readonly onEnd: (keys: string | null) => void }) {
  const t = useTranslate();
  const [chords, setChords] = useState<readonly string[]>([]);
  const handleKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Tab') return;
    event.preventDefault();
    event.stopPropagation();
    if (event.key === 'Escape') return props.onEnd(null);
    if (event.key === 'Backspace') return props.onEnd('');
    if (event.key === 'Enter') return props.onEnd(chords.length === 0 ? null : chords.join(' '));
    const chord = eventChord(event);
    if (chord !== null) setChords([...chords, chord].slice(-2));
  };
  return (
    <button
      type="button"
      // biome-ignore lint/a11y/noAutofocus: the recorder must receive the next key press.
      autoFocus
      data-keys="own"
      aria-label={t('shortcuts.press', { label: props.label })}
      onKeyDown={handleKeyDown}
      onBlur={() => props.onEnd(chords.length === 0 ? null : chords.join(' '))}
      className="flex h-7 min-w-24 items-center justify-end gap-2 rounded-md border border-accent px-2 text-xs text-ink-2"
    >
      {chords.length === 0 ? t('shortcuts.pressNow') : <KeyCaps keys={chords.join(' ')} />}
    </button>
  );
}

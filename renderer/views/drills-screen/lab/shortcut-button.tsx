/** A button that binds a keyboard shortcut and shows its keys. */
import type { ReactNode } from 'react';
import { selectPreferences } from '#renderer/store/selectors.ts';
import { type ShortcutName, shortcutKeys } from '#renderer/store/shortcuts.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { KeyCaps } from '#renderer/ui/key-caps.tsx';
import { useShortcut } from '../../shared/shortcuts/use-shortcut.ts';

export function ShortcutButton(props: {
  readonly shortcut: ShortcutName;
  readonly unavailable: string | null;
  readonly tone?: 'plain' | 'primary' | 'quiet';
  readonly icon?: ReactNode;
  readonly onPress: () => void;
  readonly children: ReactNode;
}) {
  const { shortcut, onPress, children, ...rest } = props;
  const keys = shortcutKeys(shortcut, useSelect(selectPreferences).shortcuts);
  useShortcut(shortcut, props.unavailable === null ? onPress : null);
  return (
    <Button {...rest} onClick={onPress}>
      {children}
      {keys !== '' && (
        <span aria-hidden className="flex">
          <KeyCaps keys={keys} />
        </span>
      )}
    </Button>
  );
}

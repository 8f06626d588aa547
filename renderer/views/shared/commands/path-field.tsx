/** A field for a path on this machine. The desktop app adds a button for the native dialog. */
import { FolderOpen } from 'lucide-react';
import { useState } from 'react';
import { desktopBridge } from '#renderer/bridge/desktop.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { IconButton } from '#renderer/ui/button.tsx';
import { Field, TextInput } from '#renderer/ui/field.tsx';

export function PathField({
  kind,
  value,
  placeholder,
  defaultName = '',
  onChange,
  ...field
}: {
  readonly label: string;
  readonly help?: string;
  readonly kind: 'file' | 'folder' | 'save';
  readonly value: string;
  readonly placeholder?: string;
  /** The file name that a save dialog suggests. */
  readonly defaultName?: string;
  readonly onChange: (path: string) => void;
}) {
  const t = useTranslate();
  const [problem, setProblem] = useState<string | null>(null);
  // `value` is trimmed; the untrimmed text lets the user type a space inside a path.
  const [typed, setTyped] = useState(value);
  const desktop = desktopBridge();
  async function browse(): Promise<void> {
    if (desktop === null) return;
    const chosen = await desktop.choosePath({ kind, defaultPath: value || defaultName });
    setProblem(chosen.ok ? null : chosen.error);
    if (chosen.ok && chosen.value !== null) onChange(chosen.value);
  }
  return (
    <Field
      {...field}
      error={problem}
      control={(ids) => (
        <div className="flex gap-1">
          <TextInput
            {...ids}
            className="grow font-mono text-xs"
            placeholder={placeholder}
            value={typed.trim() === value ? typed : value}
            onChange={({ target }) => {
              setTyped(target.value);
              onChange(target.value.trim());
            }}
          />
          {desktop !== null && (
            <IconButton label={t('desktop.browse')} onClick={() => void browse()}>
              <FolderOpen size="1rem" aria-hidden />
            </IconButton>
          )}
        </div>
      )}
    />
  );
}

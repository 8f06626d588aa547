/** A connection's password. The desktop app can save it, encrypted with the system keyring. */
import { useEffect, useState } from 'react';
import { needsPassword } from '#api/remote/connection-rules.ts';
import type { ConnectionSettings } from '#api/remote/connections.ts';
import { desktopBridge } from '#renderer/bridge/desktop.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { Field, TextInput } from '#renderer/ui/field.tsx';

export type PasswordState = ReturnType<typeof usePassword>;

/** `connection`: the id whose saved password is filled in; null for a new connection. */
export function usePassword(connection: string | null) {
  const [input, setInput] = useState<string | null>(null);
  const [saved, setSaved] = useState<string | null>(null);
  const [shouldSave, setShouldSave] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);
  useEffect(() => {
    if (connection === null) return;
    void desktopBridge()
      ?.readPassword({ connection })
      .then((read) => {
        // A password that cannot be decrypted now, with a locked keyring, must not be deleted by default.
        if (!read.ok || read.value !== null) setShouldSave(true);
        if (read.ok) setSaved(read.value);
        else setProblem(read.error);
      });
  }, [connection]);
  const value = input ?? saved ?? '';

  /** Saves or deletes the password as chosen. Returns false if that failed; the field shows why. */
  async function commit({
    id,
    login,
  }: {
    readonly id: string;
    readonly login: ConnectionSettings['login'];
  }): Promise<boolean> {
    const password = shouldSave && needsPassword(login) ? value : null;
    const result = await desktopBridge()?.savePassword({ connection: id, password });
    setProblem(result?.ok === false ? result.error : null);
    return result?.ok !== false || !needsPassword(login);
  }
  return { value, setTyped: setInput, shouldSave, setShouldSave, problem, commit };
}

export function PasswordField(props: {
  readonly label: string;
  readonly password: PasswordState;
  readonly autoFocus?: true;
}) {
  const t = useTranslate();
  const { value, setTyped: setInput, shouldSave, setShouldSave, problem } = props.password;
  return (
    <div className="flex flex-col gap-1">
      <Field
        label={props.label}
        help={t(shouldSave ? 'connections.savedPasswordHelp' : 'connections.passwordHelp')}
        error={problem}
        control={(ids) => (
          <TextInput
            {...ids}
            autoFocus={props.autoFocus}
            type="password"
            className="max-w-72"
            value={value}
            onChange={({ target }) => setInput(target.value)}
          />
        )}
      />
      {desktopBridge() !== null && (
        <Checkbox label={t('connections.savePassword')} checked={shouldSave} onChange={setShouldSave} />
      )}
    </div>
  );
}

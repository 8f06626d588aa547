/** Opens a saved connection, prompting for its password and passphrases. */
import { useEffect, useRef, useState } from 'react';
import { needsPassword } from '#api/remote/connection-rules.ts';
import type { Passphrases } from '#api/remote/connections.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { Route } from '#renderer/store/route.ts';
import { Button } from '#renderer/ui/button.tsx';
import { DialogButtons } from '#renderer/ui/dialog.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { PassphraseFields } from './passphrase-fields.tsx';
import { PasswordField, usePassword } from './password-field.tsx';
import { type SavedConnection, useConnections } from './use-connections.ts';

export function OpenConnection(props: {
  readonly connection: SavedConnection;
  /** The page to show in its console. */
  readonly route?: Route;
  readonly closeLabel?: string;
  readonly onEdit: () => void;
  readonly onClose: () => void;
}) {
  const t = useTranslate();
  const { enter } = useConnections();
  const { state, send } = useCommand('connection.open');
  const password = usePassword(props.connection.id);
  const [passphrases, setPassphrases] = useState<Passphrases>({});
  const { id, login, tls } = props.connection;
  const hasPassword = needsPassword(login);
  const open = async (enteredPassword: string | null): Promise<void> => {
    if (!(await password.commit(props.connection))) return;
    const opened = await send({ id, password: enteredPassword, ...(tls && { passphrases }), anew: true });
    if (opened.ok) enter(opened.value.address, props.route);
  };
  const hasStarted = useRef(false);
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs once on mount.
  useEffect(() => {
    if (!hasPassword && !hasStarted.current) void open(null);
    hasStarted.current = true;
  }, []);
  const isBusy = state.kind === 'running' || state.kind === 'done';
  return (
    <form
      className="flex flex-col gap-3"
      onSubmit={(event) => {
        event.preventDefault();
        if (!isBusy) void open(hasPassword ? password.value : null);
      }}
    >
      {hasPassword && (
        <PasswordField
          autoFocus
          label={t('connections.passwordOf', { user: login?.user ?? '' })}
          password={password}
        />
      )}
      {tls !== null && (
        <PassphraseFields
          tls={tls}
          autoFocus={!hasPassword}
          passphrases={passphrases}
          onPassphrases={setPassphrases}
        />
      )}
      {isBusy && <p role="status">{t('connections.opening')}</p>}
      <CommandError state={state} />
      <DialogButtons>
        <Button onClick={props.onEdit}>{t('connections.change')}</Button>
        <Button onClick={props.onClose}>{props.closeLabel ?? t('common.cancel')}</Button>
        <Button type="submit" tone="primary" disabled={isBusy}>
          {t('connections.goTo')}
        </Button>
      </DialogButtons>
    </form>
  );
}

/** Confirms expiring a session and lists the ephemeral znodes that will be deleted. */

import type { SessionView } from '#api/tree/sessions.ts';
import { escapeControls } from '#base/command-text.ts';
import { hexId } from '#base/ids.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { ConfirmButtons } from '#renderer/ui/confirmation.tsx';
import { Dialog } from '#renderer/ui/dialog.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';

const namesMax = 50;

export function ExpireDialog(props: {
  readonly open: boolean;
  readonly session: SessionView;
  /** Paths, possibly truncated. `session.ephemerals` has the total. */
  readonly ephemerals: readonly string[];
  readonly onClose: () => void;
  readonly onExpired: () => void;
}) {
  const t = useTranslate();
  const { state, send, clear } = useCommand('session.expire');
  const { session, ephemerals } = props;
  const listed = ephemerals.slice(0, namesMax);
  const more = session.ephemerals - listed.length;
  const close = (): void => {
    clear();
    props.onClose();
  };
  return (
    <Dialog
      title={t('sessions.expireTitle', { id: hexId(session.id) })}
      closeLabel={t('common.close')}
      open={props.open}
      onClose={close}
    >
      <p>{t('sessions.expireHelp')}</p>
      {session.isOwn && <p className="mt-2 font-medium text-warn">{t('sessions.expireOwn')}</p>}
      <p className="mt-3 font-medium">
        {session.ephemerals === 0
          ? t('sessions.expireNoZnodes')
          : t('sessions.expireZnodes', { count: session.ephemerals })}
      </p>
      {listed.length > 0 && (
        <ul className="mt-1 max-h-48 overflow-y-auto rounded-md bg-sunken px-3 py-2 font-mono text-xs">
          {listed.map((path) => (
            <li key={path} className="break-all">
              {escapeControls(path)}
            </li>
          ))}
          {more > 0 && <li className="font-sans text-ink-3">{t('sessions.more', { count: more })}</li>}
        </ul>
      )}
      <CommandError state={state} className="mt-3" />
      <ConfirmButtons
        action={t(state.kind === 'running' ? 'sessions.expiring' : 'sessions.expireNow')}
        disabled={state.kind === 'running'}
        onConfirm={async () => {
          const outcome = await send({ session: session.id });
          if (!outcome.ok) return;
          close();
          props.onExpired();
        }}
        onCancel={close}
      />
    </Dialog>
  );
}

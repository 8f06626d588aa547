/** Top-bar menu for a remote ensemble's write protection. Unlocking production requires typing its name. */
import { ChevronDown, Lock, LockOpen, ShieldQuestion, Wrench } from 'lucide-react';
import { useRef, useState } from 'react';
import { type Protection, protection as protections } from '#api/remote/connections.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { useSelect } from '#renderer/store/store-context.tsx';
import { BlockedProvider } from '#renderer/ui/blocked.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { ConfirmPhrase } from '#renderer/ui/confirm-phrase.tsx';
import { Dialog } from '#renderer/ui/dialog.tsx';
import { Menu, MenuHeading, MenuItem } from '#renderer/ui/menu.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { useQuery } from '../../shared/commands/use-query.ts';
import { protectionLevels } from './connection-labels.ts';

const activities = {
  repair: { label: 'protection.repairing', help: 'protection.repairingHelp' },
  restart: { label: 'protection.restarting', help: 'protection.restartingHelp' },
} as const;
const icons = { off: LockOpen, confirm: ShieldQuestion, readOnly: Lock } as const;

/** Whether a run that has changed this connection's servers is still active. */
function useIsRepairing(): boolean {
  const id = useSelect((state) => state.remote?.connection.id);
  const incidents = useQuery('incident.list', {}, { everyMs: 5_000 }).query.last?.value ?? [];
  return incidents.some(({ connectionId, repair }) => connectionId === id && repair?.isRunning);
}

function useIsRestarting(): boolean {
  const id = useSelect((state) => state.remote?.connection.id);
  const saved = useQuery('connection.list', {}).query.last?.value.find((it) => it.id === id);
  const sources = saved?.hosts ?? [];
  const { query } = useQuery(
    'incident.readRestart',
    { sources },
    { everyMs: 2_000, isEnabled: sources.length > 0 },
  );
  return query.last?.value.incident?.repair?.isRunning === true;
}

export function ProtectionMenu() {
  const t = useTranslate();
  const remote = useSelect((state) => state.remote);
  const { state, send, clear } = useCommand('connection.protect');
  const [pendingLevel, setPendingLevel] = useState<Protection | null>(null);
  const trigger = useRef<HTMLButtonElement>(null);
  const [isRepairing, isRestarting] = [useIsRepairing(), useIsRestarting()];
  const activity = isRepairing ? activities.repair : isRestarting ? activities.restart : null;
  if (remote === null) return null;
  const { protection, connection } = remote;
  const Icon = activity ? Wrench : icons[protection];
  const choose = (selected: Protection): void => {
    const enablesWrites = protection === 'readOnly' && selected !== 'readOnly';
    if (connection.environment === 'production' && enablesWrites) setPendingLevel(selected);
    else if (selected !== protection) void send({ protection: selected, name: '' });
  };
  const close = (): void => {
    setPendingLevel(null);
    clear();
  };
  return (
    <>
      <Menu
        triggerRef={trigger}
        trigger={
          <button
            type="button"
            title={t('connections.protection')}
            className={classNames(
              'flex h-7 shrink-0 items-center gap-1.5 rounded-md px-2 text-xs font-semibold whitespace-nowrap',
              activity
                ? 'bg-warn-soft text-warn'
                : protection === 'readOnly'
                  ? 'bg-ink text-canvas hover:brightness-125'
                  : 'text-ink-2 hover:bg-hover',
            )}
          >
            <Icon size="1rem" aria-hidden />
            <span className="sr-only">{t('connections.protection')}: </span>
            {t((activity ?? protectionLevels[protection]).label)}
            <ChevronDown size="0.75rem" aria-hidden />
          </button>
        }
      >
        <MenuHeading>{t('connections.protection')}</MenuHeading>
        {activity && <p className="max-w-72 px-2 pb-1.5 text-xs text-warn">{t(activity.help)}</p>}
        {protections.options.map((level) => {
          const LevelIcon = icons[level];
          return (
            <MenuItem
              key={level}
              icon={<LevelIcon size="0.875rem" aria-hidden />}
              label={t(protectionLevels[level].label)}
              detail={t(protectionLevels[level].help)}
              {...(level === protection ? { hint: t('protection.current') } : {})}
              onSelect={() => choose(level)}
            />
          );
        })}
      </Menu>
      {pendingLevel !== null && (
        <Dialog
          title={t('protection.unlock', { name: connection.name })}
          closeLabel={t('common.close')}
          open
          returnTo={trigger}
          onClose={close}
        >
          <BlockedProvider reason={null}>
            <p className="mb-3 text-ink-2">{t('protection.unlockHelp')}</p>
            <ConfirmPhrase
              phrase={connection.name}
              request={t('protection.type', { name: connection.name })}
              action={t(protectionLevels[pendingLevel].label)}
              onConfirm={() =>
                void send({ protection: pendingLevel, name: connection.name }).then(({ ok }) => ok && close())
              }
            >
              <Button onClick={close}>{t('common.cancel')}</Button>
            </ConfirmPhrase>
            <CommandError state={state} className="mt-3" />
          </BlockedProvider>
        </Dialog>
      )}
    </>
  );
}

/** Confirmation dialog for pending writes to a remote ensemble. */
import { useState } from 'react';
import type { CommandName } from '#api/commands.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { Translate } from '#renderer/i18n/translate.ts';
import type { PendingWrite } from '#renderer/store/action.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { Dialog, DialogButtons } from '#renderer/ui/dialog.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { EnvironmentTag } from './environment-tag.tsx';

const listedMax = 8;

const writeLabels: Partial<
  Record<CommandName, 'notice.create' | 'notice.set' | 'notice.delete' | 'writes.acl'>
> = {
  'znode.create': 'notice.create',
  'znode.set': 'notice.set',
  'znode.delete': 'notice.delete',
  'znode.setAcl': 'writes.acl',
};

export function ConfirmWrites() {
  const writes = useSelect((state) => state.pendingWrites);
  return writes.length === 0 ? null : <ConfirmDialog writes={writes} />;
}

function ConfirmDialog({ writes }: { readonly writes: readonly PendingWrite[] }) {
  const t = useTranslate();
  const { confirmWrites } = useOperations();
  const connection = useSelect((state) => state.remote?.connection ?? null);
  const [remember, setRemember] = useState(false);
  const more = writes.length - listedMax;
  return (
    <Dialog
      title={t('writes.title', { name: connection?.name ?? '' })}
      closeLabel={t('common.cancel')}
      open
      onClose={() => confirmWrites(false, { remember: false })}
    >
      <div className="flex flex-col items-start gap-3">
        {connection !== null && <EnvironmentTag environment={connection.environment} />}
        <ul className="w-full font-medium break-all">
          {writes.slice(0, listedMax).map((write, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: writes can be identical, and are only appended.
            <li key={index}>{describeWrite(t, write)}</li>
          ))}
          {more > 0 && <li className="font-normal text-ink-3">{t('delete.andMore', { count: more })}</li>}
        </ul>
        <Checkbox label={t('writes.remember')} checked={remember} onChange={setRemember} />
      </div>
      <DialogButtons>
        <Button autoFocus onClick={() => confirmWrites(false, { remember: false })}>
          {t('common.cancel')}
        </Button>
        <Button tone="primary" onClick={() => confirmWrites(true, { remember })}>
          {t('writes.confirm')}
        </Button>
      </DialogButtons>
    </Dialog>
  );
}

function describeWrite(t: Translate, { command, path }: PendingWrite): string {
  if (command === 'workload.start') return t('gameDay.confirmStart', { path });
  if (command === 'workload.stop') return t('gameDay.confirmStop');
  const label = writeLabels[command];
  return label === undefined ? t('writes.subtree', { path }) : t(label, { path });
}

/** Copies a file or folder of a server to its `aside` folder, or data files to another server. */

import { useState } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectMembers } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Dialog, DialogButtons } from '#renderer/ui/dialog.tsx';
import { Field, Select } from '#renderer/ui/field.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';

export function CopyDialog(props: {
  readonly member: number;
  readonly path: string;
  readonly onCopied: () => void;
  readonly onClose: () => void;
}) {
  const t = useTranslate();
  const { member, path, onClose } = props;
  const members = useSelect(selectMembers);
  const [to, setTo] = useState(member);
  const { state, send } = useCommand(to === member ? 'serverFile.copyAside' : 'serverFile.copyFrom');
  const others = path.split('/')[1] === 'version-2' ? members.filter(({ id }) => id !== member) : [];

  async function copy(): Promise<void> {
    if (!(await send(to === member ? { member, path } : { member: to, path, from: member })).ok) return;
    props.onCopied();
    onClose();
  }

  return (
    <Dialog title={t('serverFiles.copyOf', { path })} closeLabel={t('common.close')} open onClose={onClose}>
      <Field
        label={t('serverFiles.copyTo')}
        control={(ids) => (
          <Select {...ids} value={to} onChange={({ target }) => setTo(Number(target.value))}>
            <option value={member}>{t('serverFiles.copyAside')}</option>
            {others.map(({ id }) => (
              <option key={id} value={id}>
                {t('serverFiles.copyToMember', { id })}
              </option>
            ))}
          </Select>
        )}
      />
      <CommandError state={state} className="mt-3" />
      <DialogButtons>
        <Button onClick={onClose}>{t('common.cancel')}</Button>
        <Button changes tone="primary" disabled={state.kind === 'running'} onClick={() => void copy()}>
          {t('common.copy')}
        </Button>
      </DialogButtons>
    </Dialog>
  );
}

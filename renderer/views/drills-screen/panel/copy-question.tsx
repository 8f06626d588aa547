/** Asks where the operator's copy of the data is, when Muster has not found one. */

import { useState } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { TextInput } from '#renderer/ui/field.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';

export function CopyQuestion({ members }: { readonly members: readonly number[] }) {
  const t = useTranslate();
  const { state, send } = useCommand('drill.locateCopy');
  const [path, setPath] = useState('');
  const isBusy = state.kind === 'running';
  return (
    <form
      aria-label={t('copy.path')}
      className="flex flex-col gap-1.5 border-b border-line bg-warn-soft px-3 py-2"
      onSubmit={(event) => {
        event.preventDefault();
        void send({ path: path.trim() });
      }}
    >
      <p role="alert">{t('copy.question', { members: members.join(', '), count: members.length })}</p>
      <TextInput
        aria-label={t('copy.path')}
        placeholder={t('copy.path')}
        spellCheck={false}
        value={path}
        onChange={({ target }) => setPath(target.value)}
      />
      <div className="flex flex-wrap gap-2">
        <Button changes type="submit" tone="primary" disabled={isBusy || path.trim() === ''}>
          {t('copy.check')}
        </Button>
        <Button changes disabled={isBusy} onClick={() => void send({ path: null })}>
          {t('copy.none')}
        </Button>
      </div>
      <CommandError state={state} />
    </form>
  );
}

/** Saves a repaired failure as a drill: asks for its title and its alert, and shows what goes into the file. */

import { type FormEvent, useState } from 'react';
import { causeLabels } from '#api/drills/cause-labels.ts';
import { applicationCommand } from '#api/drills/drill-authoring.ts';
import { incidentCause } from '#api/drills/incident-causes.ts';
import type { DrillDraft } from '#api/drills/saved-drills.ts';
import { readTerminalKey } from '#renderer/bridge/console-navigation.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Dialog, DialogButtons } from '#renderer/ui/dialog.tsx';
import { Field, Select, TextInput } from '#renderer/ui/field.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { CommandError } from '../commands/command-error.tsx';
import { useCommand } from '../commands/use-command.ts';
import { useFreshQuery } from '../commands/use-fresh-query.ts';
import { useKeptState } from '../context/use-kept-state.ts';
import { CodeText } from '../text/code-text.tsx';
import { FailureText } from '../text/failure-text.tsx';
import { useLocalText } from '../text/use-local-text.ts';
import { CapturedSteps, SubtreeChoice } from './draft-content.tsx';
import { SaveOutcome } from './save-outcome.tsx';

const fieldLabels = {
  title: ['saveDrill.field.title', 'saveDrill.help.title'],
  alert: ['saveDrill.field.alert', 'saveDrill.help.alert'],
  command: ['saveDrill.field.command', 'saveDrill.help.command'],
} as const;

interface Props {
  readonly failure: number | null;
  readonly onClose: () => void;
}

export function SaveDrillDialog(props: Props) {
  const t = useTranslate();
  const { response, query } = useFreshQuery('drill.draft', { failure: props.failure });
  return (
    <Dialog
      title={t('saveDrill.title')}
      closeLabel={t('common.close')}
      size="wide"
      open
      onClose={props.onClose}
    >
      {response !== null ? (
        <SaveForm {...props} draft={response} />
      ) : query.kind === 'failed' ? (
        <FailureText failure={query.failure} />
      ) : (
        <Message kind="waiting" title={t('drills.loading')} />
      )}
    </Dialog>
  );
}

function SaveForm({ failure, draft, onClose }: Props & { readonly draft: DrillDraft }) {
  const t = useTranslate();
  const localText = useLocalText();
  const { state, send } = useCommand('drill.saveFailure');
  const test = useCommand('drill.test');
  const [texts, setTexts] = useKeptState(`drill of failure ${failure}`, () => ({
    title: '',
    alert: '',
    command: '',
  }));
  const [cause, setCause] = useState(draft.cause);
  const [tree, setTree] = useState({
    subtrees: draft.subtrees.flatMap(({ path, isProposed }) => (isProposed ? path : [])),
    withProtected: false,
  });
  const command = texts.command.trim() || undefined;
  const isCommandValid = applicationCommand.optional().safeParse(command).success;
  const isSaving = state.kind === 'running';
  const canRunCommands = readTerminalKey() !== '';
  const field = (name: keyof typeof texts, maxLength: number) => (
    <Field
      label={t(fieldLabels[name][0])}
      help={t(fieldLabels[name][1], { placeholder: '{connect}' })}
      error={name === 'command' && !isCommandValid ? t('saveDrill.badCommand') : null}
      control={(ids) => (
        <TextInput
          {...ids}
          autoFocus={name === 'title'}
          maxLength={maxLength}
          value={texts[name]}
          onChange={({ target }) => setTexts({ ...texts, [name]: target.value })}
        />
      )}
    />
  );

  async function submit(event: FormEvent): Promise<void> {
    event.preventDefault();
    const saved = await send({
      failure,
      title: texts.title,
      alert: texts.alert,
      cause,
      application: command,
      ...tree,
    });
    if (saved.ok)
      await test.send({
        drill: saved.value.id,
        ...(command && { approval: { command, key: readTerminalKey() } }),
      });
  }

  if (state.kind === 'done') return <SaveOutcome saved={state.value} test={test.state} onClose={onClose} />;
  return (
    <form onSubmit={(event) => void submit(event)}>
      <fieldset disabled={isSaving} className="grid min-w-0 gap-x-6 gap-y-3 min-[48rem]:grid-cols-2">
        <div className="flex min-w-0 flex-col gap-3">
          {field('title', 200)}
          {field('alert', 1_000)}
          <Field
            label={t('saveDrill.cause')}
            control={(ids) => (
              <Select
                {...ids}
                value={cause}
                onChange={({ target }) => setCause(incidentCause.parse(target.value))}
              >
                {incidentCause.options.map((option) => (
                  <option key={option} value={option}>
                    {localText(causeLabels[option])}
                  </option>
                ))}
              </Select>
            )}
          />
          {canRunCommands ? (
            field('command', 2_000)
          ) : (
            <p className="text-xs text-ink-3">
              <CodeText text={t('saveDrill.commandsOff')} />
            </p>
          )}
        </div>
        <div className="flex min-w-0 flex-col gap-3">
          <CapturedSteps draft={draft} />
          <SubtreeChoice draft={draft} choice={tree} onChange={setTree} />
        </div>
      </fieldset>
      <DialogButtons>
        <CommandError state={state} className="w-full" />
        <Button onClick={onClose}>{t('common.cancel')}</Button>
        <Button
          changes
          type="submit"
          tone="primary"
          disabled={isSaving || !isCommandValid || texts.title.trim() === '' || texts.alert.trim() === ''}
        >
          {t('saveDrill.save')}
        </Button>
      </DialogButtons>
    </form>
  );
}

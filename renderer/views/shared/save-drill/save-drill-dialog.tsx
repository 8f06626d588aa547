/** Saves a repaired failure as a drill: asks for its title and its alert, and shows what goes into the file. */
import { type FormEvent, useState } from 'react';
import { causeLabels } from '#api/drills/cause-labels.ts';
import { applicationCommand } from '#api/drills/drill-authoring.ts';
import { incidentCause } from '#api/drills/incident-causes.ts';
import type { DrillDraft, SavedDrill } from '#api/drills/saved-drills.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Dialog, DialogButtons } from '#renderer/ui/dialog.tsx';
import { Field, Select, TextInput } from '#renderer/ui/field.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { ProgressBar } from '#renderer/ui/progress-bar.tsx';
import { CommandError } from '../commands/command-error.tsx';
import { useCommand } from '../commands/use-command.ts';
import { useFreshQuery } from '../commands/use-fresh-query.ts';
import { useOperations } from '../context/operations-context.tsx';
import { useKeptState } from '../context/use-kept-state.ts';
import { FailureText } from '../text/failure-text.tsx';
import { useLocalText } from '../text/use-local-text.ts';
import { CapturedSteps, Lines, NotCaptured, SubtreeChoice } from './draft-content.tsx';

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
  const field = (name: keyof typeof texts, maxLength: number) => (
    <Field
      label={t(`saveDrill.field.${name}`)}
      help={t(`saveDrill.help.${name}`, { placeholder: '{connect}' })}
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

  function submit(event: FormEvent): void {
    event.preventDefault();
    void send({ failure, title: texts.title, alert: texts.alert, cause, application: command, ...tree });
  }

  if (state.kind === 'done') return <Outcome saved={state.value} onClose={onClose} />;
  return (
    <form onSubmit={submit}>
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
          {field('command', 2_000)}
        </div>
        <div className="flex min-w-0 flex-col gap-3">
          <CapturedSteps draft={draft} />
          <SubtreeChoice draft={draft} choice={tree} onChange={setTree} />
        </div>
      </fieldset>
      <DialogButtons>
        <CommandError state={state} className="w-full" />
        {isSaving && (
          <div role="status" className="grow text-xs text-ink-2">
            <ProgressBar label={t('saveDrill.playing')} done={null} />
            <p className="mt-1">{t('saveDrill.playing')}</p>
          </div>
        )}
        {!isSaving && <Button onClick={onClose}>{t('common.cancel')}</Button>}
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

function Outcome({ saved, onClose }: { readonly saved: SavedDrill; readonly onClose: () => void }) {
  const t = useTranslate();
  const localText = useLocalText();
  const { navigate, saveFile } = useOperations();
  const source = useCommand('drill.source');
  const { id, file, isReady, run, score } = saved;
  const open = (route: Parameters<typeof navigate>[0]) => () => {
    onClose();
    navigate(route);
  };

  async function download(): Promise<void> {
    const read = await source.send({ file });
    if (read.ok) saveFile(file, new Blob([read.value.text], { type: 'application/yaml' }));
  }

  return (
    <div className="flex flex-col gap-3">
      <p
        role="status"
        className={`rounded-md px-3 py-2 font-medium ${isReady ? 'bg-ok-soft text-ok' : 'bg-warn-soft text-warn'}`}
      >
        {isReady ? t('saveDrill.ready', { score: score ?? 0 }) : t('saveDrill.notReady')}
      </p>
      {isReady && <p>{t('saveDrill.send', { file })}</p>}
      <Lines title={t('saveDrill.problems')} lines={saved.problems.map(localText)} />
      <NotCaptured texts={saved.notCaptured} />
      <Lines title={t('saveDrill.subtrees')} lines={saved.subtrees} />
      <CommandError state={source.state} />
      <DialogButtons>
        {run !== null && (
          <Button onClick={open({ screen: 'drills', drill: null, run })}>{t('saveDrill.report')}</Button>
        )}
        <Button onClick={open({ screen: 'drills', part: 'files', file })}>{t('saveDrill.edit')}</Button>
        <Button onClick={open({ screen: 'drills', drill: id, run: null })}>{t('files.try')}</Button>
        <Button {...(isReady && { tone: 'primary' })} onClick={() => void download()}>
          {t('saveDrill.download')}
        </Button>
      </DialogButtons>
    </div>
  );
}

/** The test of a drill that has just been saved, and the ways to go on with it. */

import type { DrillTest, SavedDrill } from '#api/drills/saved-drills.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { DialogButtons } from '#renderer/ui/dialog.tsx';
import { ProgressBar } from '#renderer/ui/progress-bar.tsx';
import { CommandError } from '../commands/command-error.tsx';
import { type CommandState, useCommand } from '../commands/use-command.ts';
import { useOperations } from '../context/operations-context.tsx';
import { useLocalText } from '../text/use-local-text.ts';
import { Lines, NotCaptured } from './draft-content.tsx';

export function SaveOutcome({
  saved,
  test,
  onClose,
}: {
  readonly saved: SavedDrill;
  readonly test: CommandState<DrillTest>;
  readonly onClose: () => void;
}) {
  const t = useTranslate();
  const localText = useLocalText();
  const { navigate, saveFile } = useOperations();
  const source = useCommand('drill.source');
  const { id, file } = saved;
  const { isReady = false, run = null, score = 0, problems = [] } = test.kind === 'done' ? test.value : {};
  const open = (route: Parameters<typeof navigate>[0]) => () => {
    onClose();
    navigate(route);
  };

  async function download(): Promise<void> {
    const read = await source.send({ file });
    if (read.ok) saveFile(file, new Blob([read.value.text], { type: 'application/yaml' }));
  }

  if (test.kind === 'idle' || test.kind === 'running')
    return (
      <div role="status" className="flex flex-col gap-2 py-4">
        <p>{t('saveDrill.playing')}</p>
        <ProgressBar label={t('saveDrill.playing')} done={null} />
      </div>
    );
  return (
    <div className="flex flex-col gap-3">
      <p
        role="status"
        className={`rounded-md px-3 py-2 font-medium ${isReady ? 'bg-ok-soft text-ok' : 'bg-warn-soft text-warn'}`}
      >
        {isReady ? t('saveDrill.ready', { score: score ?? 0 }) : t('saveDrill.notReady')}
      </p>
      <CommandError state={test} />
      {isReady && <p>{t('saveDrill.send', { file })}</p>}
      <Lines title={t('saveDrill.problems')} lines={problems.map(localText)} />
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

/** The decision after a permanent quorum loss: what each copy holds, what each choice would lose, and then the result. */

import { useState } from 'react';
import type { Decision, NextStep } from '#api/recovery/next-step.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectIsLive } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { ConfirmPhrase } from '#renderer/ui/confirm-phrase.tsx';
import { Dialog, DialogButtons } from '#renderer/ui/dialog.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { CommandError } from '../shared/commands/command-error.tsx';
import { useFreshQuery } from '../shared/commands/use-fresh-query.ts';
import { AfterLoss } from '../shared/lost-writes/after-loss.tsx';
import { CopiesPicture } from '../shared/lost-writes/copies-picture.tsx';
import { LostWritesList } from '../shared/lost-writes/lost-writes-list.tsx';
import { StepCommands, useTakeStep } from '../shared/next-step/step-button.tsx';
import { FailureText } from '../shared/text/failure-text.tsx';
import { ServerText } from '../shared/text/server-text.tsx';
import { TextWithTerms } from '../shared/text/term.tsx';

export function DecisionDialog({ onClose }: { readonly onClose: () => void }) {
  const t = useTranslate();
  const localize = useLocalize();
  const { response, query, refetch } = useFreshQuery('recovery.choices', {});
  const { state, take } = useTakeStep();
  const [taken, setTaken] = useState<NextStep | null>(null);
  if (taken?.lostWrites !== undefined)
    return (
      <Dialog
        title={t('decision.done', { choice: localize(taken.title) })}
        closeLabel={t('common.close')}
        size="wide"
        open
        onClose={onClose}
      >
        <AfterLoss loss={taken.lostWrites} />
        <DialogButtons>
          <Button tone="primary" autoFocus onClick={onClose}>
            {t('decision.continue')}
          </Button>
        </DialogButtons>
      </Dialog>
    );
  // After a failure, the plans may be out of date.
  const choose = async (choice: NextStep) => ((await take(choice)) ? setTaken(choice) : refetch());
  return (
    <Dialog title={t('decision.title')} closeLabel={t('common.close')} size="full" open onClose={onClose}>
      <CommandError state={state} className="mb-2" />
      {query.kind === 'failed' ? (
        <div role="alert" className="text-bad">
          <FailureText failure={query.failure} />
        </div>
      ) : state.kind === 'running' ? (
        <Message kind="waiting" title={t('decision.running')} />
      ) : query.kind === 'waiting' ? (
        <Message kind="waiting" title={t('decision.comparing')} />
      ) : response === null || response.choices.length === 0 ? (
        <p>{t('decision.notNeeded')}</p>
      ) : (
        <Choices decision={response} onChoose={choose} />
      )}
    </Dialog>
  );
}

function Choices(props: { readonly decision: Decision; readonly onChoose: (choice: NextStep) => void }) {
  const t = useTranslate();
  const { choices } = props.decision;
  return (
    <div className="flex flex-col gap-3">
      <p className="text-ink-2">
        <TextWithTerms text={t('decision.why')} />
      </p>
      <CopiesPicture decision={props.decision} />
      <ul aria-label={t('decision.choices')} className="grid gap-3 md:auto-cols-fr md:grid-flow-col">
        {choices.map((choice, index) => (
          <Choice
            key={choice.calls[0]?.command}
            choice={choice}
            isRecommended={index === 0 && choices.length > 1}
            onChoose={() => props.onChoose(choice)}
          />
        ))}
      </ul>
    </div>
  );
}

function Choice(props: {
  readonly choice: NextStep;
  readonly isRecommended: boolean;
  readonly onChoose: () => void;
}) {
  const t = useTranslate();
  const localize = useLocalize();
  const live = useSelect(selectIsLive);
  const { kind, member, title, why, preview, lostWrites, calls } = props.choice;
  const phrase = kind === 'recover' ? `survivor ${member}` : 'rebuild';
  return (
    <li
      aria-label={localize(title)}
      className={classNames(
        'flex min-w-0 flex-col gap-1 rounded-lg border px-3 py-2',
        props.isRecommended ? 'border-accent' : 'border-line-strong',
      )}
    >
      <h3 className="flex items-center gap-2 text-md font-semibold">
        {localize(title)}
        {props.isRecommended && <Tag tone="accent">{t('decision.recommended')}</Tag>}
      </h3>
      {lostWrites !== undefined && <LostWritesList loss={lostWrites} />}
      <p className="grow text-xs text-ink-2 wrap-anywhere">
        {[why, ...preview].map((line) => (
          <span key={String(line)}>
            <ServerText text={line} />{' '}
          </span>
        ))}
      </p>
      <StepCommands calls={calls} />
      <ConfirmPhrase
        phrase={phrase}
        request={t('recovery.apply.type', { phrase })}
        action={localize(title)}
        disabled={!live}
        onConfirm={props.onChoose}
      />
    </li>
  );
}

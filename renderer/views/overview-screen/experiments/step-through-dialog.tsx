/** The recorded messages of a failure in the Lab's sequence diagram. */
import { StepBack, StepForward } from 'lucide-react';
import { type RefObject, useState } from 'react';
import type { FailureAccount, RecordedFailure } from '#api/history/accounts.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { labText } from '#renderer/i18n/messages/lab.en.ts';
import { Button } from '#renderer/ui/button.tsx';
import { Dialog } from '#renderer/ui/dialog.tsx';
import { Select } from '#renderer/ui/field.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { describeRow, SequenceDiagram } from '../../drills-screen/lab/sequence-diagram.tsx';
import { useLabText } from '../../drills-screen/lab/use-lab-text.ts';
import { useFreshQuery } from '../../shared/commands/use-fresh-query.ts';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';

export function StepThroughDialog(props: {
  readonly run: string | null;
  readonly failures: readonly FailureAccount[];
  /** The id of the failure to show first. By default, it is the earliest. */
  readonly first?: number;
  readonly returnTo: RefObject<HTMLElement | null>;
  readonly onClose: () => void;
}) {
  const t = useTranslate();
  const localize = useLocalize();
  const { clock } = useFormats();
  const { run, failures } = props;
  const [id, setId] = useState(props.first ?? failures[0]?.id ?? 0);
  return (
    <Dialog
      title={t('outcome.stepThrough')}
      closeLabel={t('common.close')}
      size="full"
      open
      onClose={props.onClose}
      returnTo={props.returnTo}
    >
      <div className="@container flex h-[calc(92vh-5rem)] min-h-96 flex-col gap-2">
        {failures.length > 1 && (
          <Select
            aria-label={t('outcome.failure')}
            className="shrink-0"
            value={id}
            onChange={({ target }) => setId(Number(target.value))}
          >
            {failures.map((failure) => (
              <option key={failure.id} value={failure.id}>
                {clock(failure.atMs)} {localize(failure.account.summary.headline)}
              </option>
            ))}
          </Select>
        )}
        <LoadedSteps key={id} run={run} id={id} />
      </div>
    </Dialog>
  );
}

function LoadedSteps(input: { readonly run: string | null; readonly id: number }) {
  const t = useTranslate();
  const { query, response } = useFreshQuery('account.show', input);
  if (response !== null) return <Steps failure={response} />;
  if (query.kind === 'failed')
    return (
      <Message kind="failed" title={t('outcome.noSteps')} detail={<FailureText failure={query.failure} />} />
    );
  return query.kind === 'waiting' ? (
    <Message kind="waiting" title={t('app.loading')} />
  ) : (
    <Message kind="empty" title={t('outcome.noSteps')} />
  );
}

function Steps({ failure: { account, diagram } }: { readonly failure: RecordedFailure }) {
  const t = useTranslate();
  const text = useLabText();
  const { headline, service, clients } = account.summary;
  const { members, rows, omitted } = diagram;
  const [selected, select] = useState(0);
  const row = rows[selected];
  return (
    <>
      <p className="shrink-0">{text(headline, service, clients)}</p>
      <div className="flex shrink-0 items-center gap-2">
        <Button
          icon={<StepBack size="0.875rem" aria-hidden />}
          unavailable={selected === 0 ? text(labText.atFirstStep) : null}
          onClick={() => select(selected - 1)}
        >
          {text(labText.previousEvent)}
        </Button>
        <Button
          autoFocus
          tone="primary"
          icon={<StepForward size="0.875rem" aria-hidden />}
          unavailable={selected >= rows.length - 1 ? text(labText.atEnd) : null}
          onClick={() => select(selected + 1)}
        >
          {text(labText.nextEvent)}
        </Button>
        <p className="text-xs text-ink-3">
          {t('outcome.recorded')} {omitted > 0 && t('outcome.omitted', { count: omitted })}
        </p>
      </div>
      <SequenceDiagram
        members={members}
        rows={rows}
        selected={selected}
        onSelect={select}
        emptyText={t('outcome.noSteps')}
      />
      <p role="status" className="sr-only">
        {row !== undefined && describeRow(text, row, selected + 1)}
      </p>
    </>
  );
}

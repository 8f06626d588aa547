/** Describes the recovery of the selected state, and saves it. */

import { type FormEvent, useState } from 'react';
import type { LogLocator } from '#api/history/log.ts';
import type { CopiesPlan, CopiesSelection } from '#api/outage/data-copies.ts';
import { hexId, parseId } from '#base/ids.ts';
import { parseTimestamp, timestampText } from '#base/timestamp.ts';
import { rangeText } from '#features/production/outage/diagnosis/report/zxid-axis.ts';
import { readReturnIncident } from '#renderer/bridge/console-navigation.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Field, TextInput } from '#renderer/ui/field.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { ProgressBar } from '#renderer/ui/progress-bar.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { PathField } from '../../shared/commands/path-field.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { ServerText } from '../../shared/text/server-text.tsx';
import { StepList } from '../../shared/text/step-list.tsx';
import { TransactionList } from './transaction-list.tsx';

const formRow = 'grid max-w-2xl grid-cols-[minmax(0,1fr)_auto] items-end gap-2';

export function ResultPanel({
  plan,
  selection,
}: {
  readonly plan: CopiesPlan;
  readonly selection: CopiesSelection;
}) {
  const t = useTranslate();
  return (
    <Panel title={t('copies.result')}>
      <div className="flex flex-col gap-2 px-3 pb-3">
        <RecoveryResult plan={plan} />
        <LimitForm selection={selection} />
        {readReturnIncident() !== null && selection.limit === null ? (
          <p className="text-ink-2">{t('incident.installedByPlan')}</p>
        ) : (
          <SaveForm plan={plan} />
        )}
      </div>
    </Panel>
  );
}

export function RecoveryResult({ plan }: { readonly plan: CopiesPlan }) {
  const t = useTranslate();
  const { znodes, zxid, epoch, digest, isComplete, missing, warnings, notes } = plan;
  return (
    <>
      <p>
        {t('copies.summary', { znodes, zxid: hexId(zxid), epoch: String(epoch) })}{' '}
        {digest === 'matches' && t('copies.digestMatches')}{' '}
        {isComplete && <strong className="text-ok">{t('copies.nothingMissing')}</strong>}
      </p>
      {missing.map(({ reason, count, what, entries, ...range }) => (
        <div key={`${what} ${range.from}`}>
          <strong className="text-bad">{t('copies.missing', { count, range: rangeText(range) })}</strong>{' '}
          <ServerText text={what} />
          <TransactionList
            label={t(
              reason === 'unreadable' || reason === 'incomplete' ? 'copies.apparent' : 'copies.transactions',
            )}
            entries={entries}
          />
        </div>
      ))}
      <ul className="list-disc pl-4">
        {[...warnings, ...notes].map((text) => (
          <li key={String(text)} className={warnings.includes(text) ? 'text-warn' : 'text-xs text-ink-2'}>
            <ServerText text={text} />
          </li>
        ))}
      </ul>
    </>
  );
}

function parseLimit(text: string): LogLocator | null {
  const timeMs = parseTimestamp(text);
  if (timeMs !== null) return { kind: 'time', timeMs };
  const zxid = text.startsWith('0x') ? parseId(text) : null;
  return zxid === null ? null : { kind: 'zxid', zxid };
}

function LimitForm({ selection: { survivor, limit } }: { readonly selection: CopiesSelection }) {
  const t = useTranslate();
  const { state, send, reject } = useCommand('copies.select');
  const [text, setText] = useState(
    limit === null ? '' : limit.at.kind === 'zxid' ? hexId(limit.at.zxid) : timestampText(limit.at.timeMs),
  );
  const apply = (event: FormEvent) => {
    event.preventDefault();
    const at = parseLimit(text.trim());
    if (at === null && text.trim() !== '') reject({ code: 'invalidInput', what: t('copies.beforeInvalid') });
    else void send({ survivor, limit: at && { at, isInclusive: false } });
  };
  return (
    <form onSubmit={apply} className={formRow}>
      <Field
        label={t('copies.before')}
        control={(ids) => (
          <TextInput
            {...ids}
            className="font-mono text-xs"
            value={text}
            onChange={({ target }) => setText(target.value)}
          />
        )}
      />
      <Button type="submit" disabled={state.kind === 'running'}>
        {t('copies.apply')}
      </Button>
      <CommandError state={state} />
    </form>
  );
}

function SaveForm({ plan }: { readonly plan: CopiesPlan }) {
  const t = useTranslate();
  const { state, send } = useCommand('copies.save');
  const [folder, setFolder] = useState(useSelect(({ copies }) => copies?.suggestedFolder ?? ''));
  const save = (event: FormEvent) => {
    event.preventDefault();
    void send({ folder, plan: plan.id });
  };
  if (state.kind === 'done')
    return (
      <div role="status" className="flex flex-col gap-2 break-words">
        {state.value.exported.map(({ history, file }) => (
          <p key={history}>{t('copies.exported', { history, file })}</p>
        ))}
        <strong>{t('copies.saved', { folder: state.value.folder })}</strong>
        <StepList steps={state.value.steps} />
      </div>
    );
  return (
    <form onSubmit={save} className={formRow}>
      <PathField
        kind="save"
        defaultName="recovered"
        label={t('copies.folder')}
        value={folder}
        onChange={setFolder}
      />
      <Button type="submit" tone="primary" disabled={folder === '' || state.kind === 'running'}>
        {t(plan.isComplete ? 'copies.save' : 'copies.saveIncomplete')}
      </Button>
      {state.kind === 'running' && <ProgressBar label={t('copies.save')} done={null} />}
      <CommandError state={state} />
    </form>
  );
}

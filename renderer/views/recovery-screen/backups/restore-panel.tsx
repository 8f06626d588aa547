/** Restore options, a preview of the changes, and the confirmation. */

import { CircleCheck } from 'lucide-react';
import { useState } from 'react';
import type { BackupList, ExistingRule, RestoreOutcome, RestoreRequest } from '#api/recovery/backups.ts';
import { hexId } from '#base/ids.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import type { RestoreRouteTarget } from '#renderer/store/route.ts';
import { routeHash } from '#renderer/store/route.ts';
import { Button } from '#renderer/ui/button.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { Field, TextInput } from '#renderer/ui/field.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { Segmented } from '#renderer/ui/segmented.tsx';
import { useFreshQuery } from '../../shared/commands/use-fresh-query.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { useKeptState } from '../../shared/context/use-kept-state.ts';
import { LostWritesList } from '../../shared/lost-writes/lost-writes-list.tsx';
import { SaveDrillButton } from '../../shared/save-drill/save-drill-button.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { DifferenceCounts, DifferenceView } from './difference-view.tsx';
import { RestoreConfirm } from './restore-confirm.tsx';

const link = 'font-medium underline underline-offset-2';

const currentTree = { backup: null, upTo: null };
const pathPattern = /^\/(?:[^/]+(?:\/[^/]+)*)?$/;

const rules = {
  replace: 'restore.rule.replaceHelp',
  overwrite: 'restore.rule.overwriteHelp',
  keep: 'restore.rule.keepHelp',
} as const satisfies Record<ExistingRule, LabelKey>;

export function RestorePanel(props: {
  readonly list: BackupList;
  readonly backup: string | null;
  readonly restoring: RestoreRouteTarget;
  readonly onDone: () => void;
}) {
  const t = useTranslate();
  const { list, backup, restoring, onDone } = props;
  const [existing, setExisting] = useKeptState<ExistingRule>('restore rule', () => 'replace');
  const [edit, setEdit] = useState<{ readonly of: string; readonly text: string } | null>(null);
  const input = edit?.of === restoring.path ? edit.text : restoring.path;
  const choice = `${existing} ${restoring.path}`;
  const [done, setDone] = useState<{ readonly choice: string; readonly outcome: RestoreOutcome } | null>(
    null,
  );
  const upTo = restoring.before === null ? null : String(BigInt(restoring.before) - 1n);
  const source = { backup, upTo };
  const request = { ...source, path: restoring.path, existing, confirm: null };
  const isFullRestore = restoring.path === '/' && existing === 'replace';
  return (
    <Panel title={t('restore.preview')}>
      <div className="flex flex-col gap-3 px-3 pb-3">
        <SourceSummary list={list} backup={backup} before={restoring.before} />
        <PathInput
          backup={backup}
          restoring={restoring}
          input={input}
          onInput={(text) => setEdit(text === null ? null : { of: restoring.path, text })}
        />
        <div className="flex flex-col items-start gap-1">
          <Segmented<ExistingRule>
            label={t('restore.rule')}
            value={existing}
            onChoose={setExisting}
            choices={[
              { value: 'replace', label: t('restore.rule.replace') },
              { value: 'overwrite', label: t('restore.rule.overwrite') },
              { value: 'keep', label: t('restore.rule.keep') },
            ]}
          />
          <p className="max-w-prose text-xs text-ink-2">
            {t(isFullRestore ? 'restore.rule.wholeHelp' : rules[existing])}
          </p>
        </div>
        {/* The plan and its button are for the committed path, so they are hidden while another one is typed. */}
        {input !== restoring.path ? null : done?.choice !== choice ? (
          <Plan
            key={choice}
            request={request}
            isFullRestore={isFullRestore}
            onDone={(outcome) => {
              setDone({ choice, outcome });
              onDone();
            }}
          />
        ) : (
          <RestoreResult outcome={done.outcome} path={restoring.path} />
        )}
      </div>
    </Panel>
  );
}

function Plan(props: {
  readonly request: RestoreRequest;
  readonly isFullRestore: boolean;
  readonly onDone: (outcome: RestoreOutcome) => void;
}) {
  const t = useTranslate();
  const [recreate, setRecreate] = useState<boolean>();
  const request = { ...props.request, ...(recreate && { recreate }) };
  const { response: plan, query, refetch } = useFreshQuery('backup.plan', request);
  if (query.kind === 'failed')
    return (
      <div role="alert" className="flex flex-col items-start gap-2 text-bad">
        <FailureText failure={query.failure} />
        <Button onClick={refetch}>{t('restore.retry')}</Button>
      </div>
    );
  if (plan === null) return <p role="status">{t('restore.planning')}</p>;
  return (
    <>
      <DifferenceView
        difference={plan.difference}
        from={currentTree}
        to={{ backup: request.backup, upTo: request.upTo }}
      />
      {(recreate !== undefined || plan.difference.warnings?.some(({ kind }) => kind === 'deletedSince')) && (
        <Checkbox label={t('transfer.recreate')} checked={recreate === true} onChange={setRecreate} />
      )}
      <RestoreConfirm
        plan={plan}
        request={request}
        isFullRestore={props.isFullRestore}
        isFresh={query.kind === 'answered'}
        onDone={props.onDone}
        onChanged={refetch}
      />
    </>
  );
}

function SourceSummary(props: {
  readonly list: BackupList;
  readonly backup: string | null;
  readonly before: string | null;
}) {
  const t = useTranslate();
  const { dateTime } = useFormats();
  const backup = props.list.backups.find(({ name }) => name === props.backup);
  if (props.before !== null)
    return <p className="font-medium">{t('restore.rightBefore', { zxid: hexId(props.before) })}</p>;
  if (backup === undefined) return <p className="text-bad">{t('restore.backupGone')}</p>;
  return <p className="font-medium">{t('restore.fromBackup', { time: dateTime(backup.takenAtMs) })}</p>;
}

/** Commits the path on Enter or blur. */
function PathInput({
  backup,
  restoring,
  input,
  onInput,
}: {
  readonly backup: string | null;
  readonly restoring: RestoreRouteTarget;
  readonly input: string;
  /** Null once the input is committed. */
  readonly onInput: (text: string | null) => void;
}) {
  const t = useTranslate();
  const { replace } = useOperations();
  const isPath = pathPattern.test(input);
  const commit = (): void => {
    if (!isPath || input === restoring.path) return;
    replace({ screen: 'backups', backup, restoring: { ...restoring, path: input } });
    onInput(null);
  };
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        commit();
      }}
    >
      <Field
        label={t('restore.path')}
        {...(isPath ? { help: t('restore.pathHelp') } : { error: t('restore.pathInvalid') })}
        control={(ids) => (
          <TextInput
            {...ids}
            className="font-mono"
            value={input}
            onChange={({ target }) => onInput(target.value)}
            onBlur={commit}
          />
        )}
      />
    </form>
  );
}

/** The result of a restore, with a link to the pre-restore backup. */
function RestoreResult({ outcome, path }: { readonly outcome: RestoreOutcome; readonly path: string }) {
  const t = useTranslate();
  const { before, difference } = outcome;
  return (
    <div role="status" className="flex flex-col items-start gap-2 rounded-md bg-ok-soft px-3 py-2">
      <p className="flex items-center gap-2 font-medium text-ok">
        <CircleCheck size="1rem" aria-hidden />
        {t('restore.done')}
      </p>
      <DifferenceCounts difference={difference} />
      {outcome.lostWrites !== undefined && <LostWritesList loss={outcome.lostWrites} isDone />}
      <p>
        <a href={routeHash({ screen: 'znodes', path })} className={link}>
          {t('restore.view', { path })}
        </a>
      </p>
      <SaveDrillButton failure={null} />
      <p className="text-ink-2">
        {before === null ? (
          t(outcome.archived === undefined ? 'restore.nothingModified' : 'restore.archived')
        ) : (
          <>
            {t('restore.undo')}{' '}
            <a
              href={routeHash({ screen: 'backups', backup: before, restoring: { path, before: null } })}
              className={`${link} font-mono text-xs break-all`}
            >
              {before}
            </a>
          </>
        )}
      </p>
    </div>
  );
}

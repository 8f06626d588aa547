/** Selects a restore point: either the state just before a past change, or a backup. */

import { Minus, Pencil, Plus, RotateCcw } from 'lucide-react';
import { useState } from 'react';
import type { PastOperation } from '#api/history/past-operations.ts';
import type { BackupList } from '#api/recovery/backups.ts';
import { escapeControls } from '#base/command-text.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import type { RestoreRouteTarget } from '#renderer/store/route.ts';
import { Button } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { Field, Select, TextInput } from '#renderer/ui/field.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { Segmented } from '#renderer/ui/segmented.tsx';
import { useClientName } from '../../shared/client-display/client-link.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { useAge } from '../../shared/text/use-age.ts';
import { useFormats } from '../../shared/text/use-formats.ts';
import { usePastChanges } from './use-past-changes.ts';

const styles = {
  deleted: { icon: Minus, color: 'text-bad', label: 'restore.change.deleted' },
  changed: { icon: Pencil, color: 'text-warn', label: 'restore.change.changed' },
  created: { icon: Plus, color: 'text-ok', label: 'restore.change.created' },
  replaced: { icon: RotateCcw, color: 'text-warn', label: 'restore.change.replaced' },
} as const;

const pathPattern = /^\/(?:[^/]+(?:\/[^/]+)*)?$/;

export function RestorePointsPanel(props: {
  readonly list: BackupList;
  readonly backup: string | null;
  readonly restoring: RestoreRouteTarget;
}) {
  const t = useTranslate();
  const { navigate } = useOperations();
  const { list, backup, restoring } = props;
  const [pathInput, setPathInput] = useState('/');
  const [changeType, setChangeType] = useState<'deleted' | 'any'>('deleted');
  const [path, setPath] = useState('/');
  const wanted = pathInput || '/';
  const isPath = pathPattern.test(wanted);
  const commitPath = (): void => setPath(isPath ? wanted : path);
  const choose = ({ path: top, first }: PastOperation): void =>
    navigate({ screen: 'backups', backup: null, restoring: { path: top, before: first.zxid } });
  return (
    <Panel title={t('restore.selectPoint')}>
      <div className="flex flex-col gap-3 px-3 pb-3">
        <form
          className="flex flex-wrap items-end gap-2"
          onSubmit={(event) => {
            event.preventDefault();
            commitPath();
          }}
        >
          <Segmented<'deleted' | 'any'>
            label={t('restore.changeType')}
            value={changeType}
            onChoose={setChangeType}
            choices={[
              { value: 'deleted', label: t('restore.deletions') },
              { value: 'any', label: t('restore.everything') },
            ]}
          />
          <Field
            label={t('restore.below')}
            error={isPath ? null : t('restore.pathInvalid')}
            control={(ids) => (
              <TextInput
                {...ids}
                className="w-44 font-mono"
                value={pathInput}
                onChange={({ target }) => setPathInput(target.value)}
                onBlur={commitPath}
              />
            )}
          />
        </form>
        <PastChanges
          key={`${changeType} ${path}`}
          what={changeType}
          path={path}
          chosen={restoring.before}
          onChoose={choose}
        />
        <BackupChoice list={list} backup={backup} path={restoring.path} />
      </div>
    </Panel>
  );
}

function PastChanges(props: {
  readonly what: 'deleted' | 'any';
  readonly path: string;
  readonly chosen: string | null;
  readonly onChoose: (change: PastOperation) => void;
}) {
  const t = useTranslate();
  const { changes, state, failure, loadMore } = usePastChanges(props);
  return (
    <ScrollRegion
      label={t(props.what === 'deleted' ? 'restore.deletions' : 'restore.everything')}
      className="max-h-96 overflow-y-auto rounded-md border border-line"
    >
      {changes.length === 0 && state === 'loading' && (
        <Message kind="waiting" title={t('restore.searching')} />
      )}
      {changes.length === 0 && state === 'done' && (
        <Message
          kind="empty"
          title={t(props.what === 'deleted' ? 'restore.nothingDeleted' : 'restore.nothingDone')}
          detail={t('restore.nothingHelp')}
        />
      )}
      <ul>
        {changes.map((change) => (
          <PastChangeRow
            key={`${change.first.zxid} ${change.what} ${change.path}`}
            change={change}
            isSelected={change.first.zxid === props.chosen}
            onChoose={() => props.onChoose(change)}
          />
        ))}
      </ul>
      {failure !== null && (
        <div role="alert" className="px-3 py-2 text-bad">
          <FailureText failure={failure} />
        </div>
      )}
      {loadMore !== null && (
        <div className="flex justify-center border-t border-line p-2">
          <Button disabled={state === 'loading'} onClick={loadMore}>
            {state === 'loading' ? t('restore.searching') : t('restore.loadOlder')}
          </Button>
        </div>
      )}
    </ScrollRegion>
  );
}

function BackupChoice(props: {
  readonly list: BackupList;
  readonly backup: string | null;
  readonly path: string;
}) {
  const t = useTranslate();
  const { navigate } = useOperations();
  const { dateTime } = useFormats();
  return (
    <Field
      label={t('restore.orBackup')}
      control={(ids) => (
        <Select
          {...ids}
          value={props.backup ?? ''}
          onChange={({ target }) =>
            navigate({
              screen: 'backups',
              backup: target.value === '' ? null : target.value,
              restoring: { path: props.path, before: null },
            })
          }
        >
          <option value="">{t('restore.noBackup')}</option>
          {props.list.backups.toReversed().map(({ name, takenAtMs, ensemble }) => (
            <option key={name} value={name}>
              {dateTime(takenAtMs)} · {ensemble}
            </option>
          ))}
        </Select>
      )}
    />
  );
}

/** A selectable past change in the list of restore points. */
function PastChangeRow(props: {
  readonly change: PastOperation;
  readonly isSelected: boolean;
  readonly onChoose: () => void;
}) {
  const t = useTranslate();
  const ageOf = useAge();
  const { clock } = useFormats();
  const { change, isSelected } = props;
  const { icon: Icon, color, label } = styles[change.what];
  return (
    <li className="border-b border-line last:border-b-0">
      <button
        type="button"
        aria-pressed={isSelected}
        onClick={props.onChoose}
        className={classNames(
          'flex w-full items-start gap-2 px-2.5 py-1.5 text-left -outline-offset-2',
          isSelected ? 'bg-accent-soft' : 'hover:bg-hover',
        )}
      >
        <Icon size="0.875rem" aria-hidden className={`mt-0.5 shrink-0 ${color}`} />
        <span className="min-w-0 grow">
          <span className="block font-mono text-xs break-all">{escapeControls(change.path)}</span>
          <span className="block text-xs text-ink-2">{t(label, { count: change.znodes })}</span>
          <span className="block text-xs text-ink-3">
            {clock(change.first.atMs)}
            {change.session !== null && <Author session={change.session} />}
          </span>
        </span>
        <span className="text-xs whitespace-nowrap text-ink-3">{ageOf(change.last.atMs)}</span>
      </button>
    </li>
  );
}

function Author({ session }: { readonly session: string }) {
  const t = useTranslate();
  const client = escapeControls(useLocalize()(useClientName(session)));
  return <>{` · ${t('restore.byClient', { client })}`}</>;
}

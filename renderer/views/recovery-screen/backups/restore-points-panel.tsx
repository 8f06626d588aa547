/** Selects a restore point: either the state just before a past change, or a backup. */

import { useState } from 'react';
import type { BackupList } from '#api/recovery/backups.ts';
import type { TreeChange } from '#api/tree/tree-history.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { RestoreRouteTarget } from '#renderer/store/route.ts';
import { Field, Select, TextInput } from '#renderer/ui/field.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { ChangeList } from '../../znodes-screen/changes/change-list.tsx';

const pathPattern = /^\/(?:[^/]+(?:\/[^/]+)*)?$/;

export function RestorePointsPanel(props: {
  readonly list: BackupList;
  readonly backup: string | null;
  readonly restoring: RestoreRouteTarget;
}) {
  const t = useTranslate();
  const { navigate, sendCommand } = useOperations();
  const { list, backup, restoring } = props;
  const [pathInput, setPathInput] = useState('/');
  const [path, setPath] = useState('/');
  const [chosen, setChosen] = useState<TreeChange | null>(null);
  const wanted = pathInput || '/';
  const isPath = pathPattern.test(wanted);
  const commitPath = (): void => setPath(isPath ? wanted : path);
  /** A recursive delete is restored to before its first transaction. */
  async function choose(change: TreeChange): Promise<void> {
    const fate =
      change.kind === 'deleted'
        ? await sendCommand('history.fate', { path: change.path, at: change.zxid })
        : null;
    const before =
      fate?.ok && fate.value.kind === 'deleted' ? String(BigInt(fate.value.restorePoint) + 1n) : change.zxid;
    setChosen(change);
    navigate({ screen: 'backups', backup: null, restoring: { path: change.path, before } });
  }
  return (
    <Panel title={t('restore.selectPoint')}>
      <div className="flex h-104 flex-col border-b border-line">
        <ChangeList
          path={path}
          initialKind="deleted"
          selected={restoring.before === null ? null : chosen}
          onChoose={(change) => void choose(change)}
        >
          <TextInput
            aria-label={t('restore.below')}
            aria-invalid={!isPath}
            className="w-36 font-mono"
            value={pathInput}
            onChange={({ target }) => setPathInput(target.value)}
            onBlur={commitPath}
            onKeyDown={({ key }) => key === 'Enter' && commitPath()}
          />
          {!isPath && (
            <p role="alert" className="w-full text-xs text-bad">
              {t('restore.pathInvalid')}
            </p>
          )}
        </ChangeList>
      </div>
      <div className="p-3">
        <BackupChoice list={list} backup={backup} path={restoring.path} />
      </div>
    </Panel>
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

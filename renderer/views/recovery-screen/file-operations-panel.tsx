/** Drill-only panel for unguarded operations on a stopped member's files. The drill records each one. */

import { useState } from 'react';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { DirectoryAction } from '#api/faults/faults.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Field, Select } from '#renderer/ui/field.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { ConfirmButton } from '../shared/commands/confirm-button.tsx';

type Action = DirectoryAction['operation'];

const actionLabels = {
  archive: 'recovery.shell.archive',
  copyFrom: 'recovery.shell.copyFrom',
  truncateLog: 'recovery.shell.truncateLog',
  deleteNewestLog: 'recovery.shell.deleteNewestLog',
  deleteSnapshots: 'recovery.shell.deleteSnapshots',
  delete: 'recovery.shell.delete',
} as const satisfies Record<Action, LabelKey>;

export function FileOperationsPanel({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  const isDrill = useSelect((state) => state.run.facts?.purpose === 'drill');
  const [action, setAction] = useState<Action>('archive');
  const [member, setMember] = useState<number | null>(null);
  const [from, setFrom] = useState<number | null>(null);
  if (!isDrill) return null;
  const down = ensemble.members
    .filter(({ process }) => process.kind === 'stopped' || process.kind === 'crashed')
    .map(({ id }) => id);
  // No other member takes the place of a chosen one that has been started.
  const chosen = member ?? down[0];
  const sources = ensemble.members.filter(({ id }) => id !== chosen);
  const source = sources.find(({ id }) => id === from) ?? sources[0];
  return (
    <Panel title={t('recovery.shell')}>
      <div className="flex flex-col gap-3 px-3 pb-3">
        <p className="text-xs text-ink-2">{t('recovery.shell.help')}</p>
        {chosen === undefined || down.length === 0 ? (
          <p className="text-ink-3">{t('recovery.shell.allRunning')}</p>
        ) : (
          <>
            <div className="flex flex-wrap gap-3">
              <MemberChoice
                label={t('recovery.shell.target')}
                members={[...new Set([...down, chosen])].sort((a, b) => a - b)}
                chosen={chosen}
                onChoose={setMember}
              />
              <Field
                label={t('recovery.shell.action')}
                control={(ids) => (
                  <Select
                    {...ids}
                    value={action}
                    onChange={({ target }) => {
                      setAction(target.value as Action);
                      setMember(chosen);
                    }}
                  >
                    {Object.entries(actionLabels).map(([name, label]) => (
                      <option key={name} value={name}>
                        {t(label)}
                      </option>
                    ))}
                  </Select>
                )}
              />
              {action === 'copyFrom' && source !== undefined && (
                <MemberChoice
                  label={t('recovery.shell.from')}
                  members={sources.map(({ id }) => id)}
                  chosen={source.id}
                  onChoose={setFrom}
                />
              )}
            </div>
            <div>
              <ConfirmButton
                name="directory.modify"
                input={{
                  member: chosen,
                  operation: action,
                  from: action === 'copyFrom' ? (source?.id ?? null) : null,
                }}
                label={t(actionLabels[action])}
                question={t('recovery.shell.question', { member: chosen })}
                disabled={!down.includes(chosen)}
              />
            </div>
          </>
        )}
      </div>
    </Panel>
  );
}

function MemberChoice(props: {
  readonly label: string;
  readonly members: readonly number[];
  readonly chosen: number;
  readonly onChoose: (member: number) => void;
}) {
  const t = useTranslate();
  return (
    <Field
      label={props.label}
      control={(ids) => (
        <Select {...ids} value={props.chosen} onChange={({ target }) => props.onChoose(Number(target.value))}>
          {props.members.map((id) => (
            <option key={id} value={id}>
              {t('common.member', { id })}
            </option>
          ))}
        </Select>
      )}
    />
  );
}

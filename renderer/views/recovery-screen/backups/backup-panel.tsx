/** Details and actions for the selected backup. */

import { type ReactNode, useState } from 'react';
import type { BackupView } from '#api/recovery/backups.ts';
import { hexId } from '#base/ids.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { FactList } from '#renderer/ui/fact-list.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { CommandButton } from '../../shared/commands/command-button.tsx';
import { ConfirmButton } from '../../shared/commands/confirm-button.tsx';
import { PathField } from '../../shared/commands/path-field.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { ServerText } from '../../shared/text/server-text.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { Verified } from './backups-table.tsx';
import { CompareSection } from './compare-section.tsx';
import { rangesLostWithout } from './restore-coverage.ts';
import { triggerLabels } from './trigger-labels.ts';
import type { CoverageOptions } from './use-coverage.ts';

type Section = 'compare' | 'copy';

export function BackupPanel(props: {
  readonly backup: BackupView;
  readonly coverage: CoverageOptions;
  readonly onChanged: () => void;
}) {
  const t = useTranslate();
  const { navigate } = useOperations();
  const { backup, coverage, onChanged } = props;
  const [openSection, setOpenSection] = useState<Section | null>(null);
  const sectionButton = (section: Section, label: ReactNode) => (
    <Button
      aria-expanded={openSection === section}
      onClick={() => setOpenSection(openSection === section ? null : section)}
    >
      {label}
    </Button>
  );
  return (
    <Panel title={t('backups.selected')}>
      <div className="flex flex-col gap-3 px-3 pb-3">
        <BackupFacts backup={backup} isOwnCluster={backup.cluster === coverage.cluster} />
        <div className="flex flex-wrap items-start gap-2">
          <Button
            tone="primary"
            onClick={() =>
              navigate({ screen: 'backups', backup: backup.name, restoring: { path: '/', before: null } })
            }
          >
            {t('backups.restore')}
          </Button>
          <CommandButton name="backup.verify" input={{ backup: backup.name }} onDone={onChanged}>
            {t('backups.verify')}
          </CommandButton>
          {sectionButton('compare', t('backups.compare'))}
          {sectionButton('copy', t('backups.copy'))}
          <ConfirmButton
            name="backup.delete"
            input={{ backup: backup.name }}
            label={t('backups.delete')}
            question={<DeletionLoss backup={backup} coverage={coverage} />}
            onDone={onChanged}
          />
        </div>
        {openSection === 'compare' && <CompareSection backup={backup} backups={coverage.backups} />}
        {openSection === 'copy' && <CopySection backup={backup} />}
      </div>
    </Panel>
  );
}

function BackupFacts({
  backup,
  isOwnCluster,
}: {
  readonly backup: BackupView;
  readonly isOwnCluster: boolean;
}) {
  const t = useTranslate();
  const { bytes, count, dateTime } = useFormats();
  const { verified } = backup;
  return (
    <>
      <FactList
        facts={[
          { name: t('backups.fact.taken'), value: dateTime(backup.takenAtMs) },
          { name: t('backups.fact.trigger'), value: t(triggerLabels[backup.why]) },
          { name: t('backups.fact.lastZxid'), value: hexId(backup.zxid), mono: true },
          {
            name: t('backups.fact.index'),
            value: backup.index === null ? t('backups.fact.noIndex') : count(backup.index),
          },
          {
            name: t('backups.fact.contents'),
            value: t('backups.fact.znodes', { count: backup.znodes, size: bytes(backup.sizeBytes) }),
          },
          { name: t('backups.fact.verified'), value: <Verified backup={backup} /> },
          { name: t('backups.fact.file'), value: backup.name, mono: true },
          ...(isOwnCluster ? [] : [{ name: t('backups.fact.from'), value: backup.ensemble }]),
        ]}
      />
      {verified?.problem != null && (
        <p className="text-xs break-words text-bad">
          <ServerText text={verified.problem} />
        </p>
      )}
    </>
  );
}

/** Copies a backup to another location, so that it survives a failure of the data disk. */
function CopySection({ backup }: { readonly backup: BackupView }) {
  const t = useTranslate();
  const [to, setTo] = useState('');
  const [replace, setReplace] = useState(false);
  const isAbsolute = /^(\/|[A-Za-z]:[\\/]|\\\\)./.test(to);
  return (
    <div className="flex flex-col gap-2">
      <PathField
        kind="save"
        label={t('backups.copy.to')}
        help={t('backups.copy.help')}
        placeholder={`/mnt/usb/${backup.name}`}
        defaultName={backup.name}
        value={to}
        onChange={setTo}
      />
      <Checkbox label={t('backups.copy.replace')} checked={replace} onChange={setReplace} />
      <CommandButton name="backup.copy" input={{ backup: backup.name, to, replace }} disabled={!isAbsolute}>
        {t('backups.copy.submit')}
      </CommandButton>
    </div>
  );
}

/** Confirms the deletion of a backup and lists the restore points that would be lost. */
function DeletionLoss(props: { readonly backup: BackupView; readonly coverage: CoverageOptions }) {
  const t = useTranslate();
  const { dateTime } = useFormats();
  const { backup, coverage } = props;
  const lost = rangesLostWithout(backup, coverage);
  return (
    <div className="flex flex-col items-start gap-2">
      <p>{t('backups.delete.warning', { time: dateTime(backup.takenAtMs) })}</p>
      {lost.length === 0 ? (
        <p className="text-ink-2">{t('backups.delete.noCoverageLost')}</p>
      ) : (
        <ul className="list-disc pl-4 text-warn">
          {lost.map(({ fromMs, toMs }) => (
            <li key={fromMs}>
              {t('backups.delete.coverageLost', { from: dateTime(fromMs), to: dateTime(toMs) })}
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}

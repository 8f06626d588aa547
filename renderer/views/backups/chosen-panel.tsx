/** Details and actions for the selected backup. */
import { type ReactNode, useState } from 'react';
import type { BackupView } from '../../../cluster/api/backups.ts';
import { hexId } from '../../format/ids.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { Button } from '../../ui/button.tsx';
import { FactList } from '../../ui/fact-list.tsx';
import { Panel } from '../../ui/panel.tsx';
import { CommandButton } from '../command-button.tsx';
import { useOperations } from '../operations-context.tsx';
import { ServerText } from '../server-text.tsx';
import { useFormats } from '../use-formats.ts';
import { reasonLabels, Verified } from './backups-table.tsx';
import { ComparePart } from './compare-part.tsx';
import { CopyPart } from './copying-part.tsx';
import { DeletePart } from './delete-part.tsx';
import type { ReachOptions } from './use-reach.ts';

type Part = 'compare' | 'copy' | 'delete';

export function BackupPanel(props: {
  readonly backup: BackupView;
  readonly reach: ReachOptions;
  readonly onChanged: () => void;
}) {
  const t = useTranslate();
  const { go } = useOperations();
  const { backup, reach, onChanged } = props;
  const [part, open] = useState<Part | null>(null);
  const opener = (wanted: Part, label: ReactNode) => (
    <Button aria-expanded={part === wanted} onClick={() => open(part === wanted ? null : wanted)}>
      {label}
    </Button>
  );
  return (
    <Panel title={t('backups.one')}>
      <div className="flex flex-col gap-3 px-3 pb-3">
        <BackupFacts backup={backup} isOurs={backup.cluster === reach.cluster} />
        <div className="flex flex-wrap items-start gap-2">
          <Button
            tone="primary"
            onClick={() =>
              go({ screen: 'backups', backup: backup.name, restoring: { path: '/', before: null } })
            }
          >
            {t('backups.restore')}
          </Button>
          <CommandButton name="backup.verify" input={{ backup: backup.name }} onDone={onChanged}>
            {t('backups.verify')}
          </CommandButton>
          {opener('compare', t('backups.compare'))}
          {opener('copy', t('backups.copy'))}
          {opener('delete', t('backups.delete'))}
        </div>
        {part === 'compare' && <ComparePart backup={backup} backups={reach.backups} />}
        {part === 'copy' && <CopyPart backup={backup} />}
        {part === 'delete' && <DeletePart backup={backup} reach={reach} onDone={onChanged} />}
      </div>
    </Panel>
  );
}

function BackupFacts({ backup, isOurs }: { readonly backup: BackupView; readonly isOurs: boolean }) {
  const t = useTranslate();
  const { bytes, count, dateTime } = useFormats();
  const { verified } = backup;
  return (
    <>
      <FactList
        facts={[
          { name: t('backups.fact.taken'), value: dateTime(backup.takenAtMs) },
          { name: t('backups.fact.why'), value: t(reasonLabels[backup.why]) },
          { name: t('backups.fact.upTo'), value: hexId(backup.zxid), mono: true },
          {
            name: t('backups.fact.index'),
            value: backup.index === null ? t('backups.fact.noIndex') : count(backup.index),
          },
          {
            name: t('backups.fact.holds'),
            value: t('backups.fact.znodes', { count: backup.znodes, size: bytes(backup.sizeBytes) }),
          },
          { name: t('backups.fact.verified'), value: <Verified backup={backup} /> },
          { name: t('backups.fact.file'), value: backup.name, mono: true },
          ...(isOurs ? [] : [{ name: t('backups.fact.from'), value: backup.ensemble }]),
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

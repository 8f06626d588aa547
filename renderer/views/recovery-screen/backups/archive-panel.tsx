/** The size of the archive, and deletion of selected entries after a preview. */

import { useState } from 'react';
import { toArchiveListing } from '#api/recovery/archive.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { ConfirmButton } from '../../shared/commands/confirm-button.tsx';
import { useQuery } from '../../shared/commands/use-query.ts';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';

export function ArchivePanel() {
  const t = useTranslate();
  const { bytes } = useFormats();
  const { query, refetch } = useQuery('archive.list', {}, { everyMs: 10_000 });
  const [checked, setChecked] = useState<readonly string[]>([]);
  const archive = query.last?.value;
  const selected = toArchiveListing(archive?.entries.filter(({ name }) => checked.includes(name)) ?? []);
  const names = selected.entries.map(({ name }) => name);
  return (
    <Panel title={t('archive.title')} aside={archive !== undefined && bytes(archive.sizeBytes)}>
      <div className="flex flex-col gap-2 px-3 pb-3">
        <p className="text-ink-2">{t('archive.help')}</p>
        {query.kind === 'failed' && <FailureText failure={query.failure} />}
        {archive?.entries.map(({ name, sizeBytes }) => (
          <Checkbox
            key={name}
            label={`${name} (${bytes(sizeBytes)})`}
            checked={names.includes(name)}
            onChange={(isChecked) =>
              setChecked(isChecked ? [...names, name] : names.filter((other) => other !== name))
            }
          />
        ))}
        {names.length > 0 && (
          <div>
            <ConfirmButton
              name="archive.prune"
              input={{ names }}
              label={t('archive.delete')}
              question={t('archive.preview', { size: bytes(selected.sizeBytes) })}
              onDone={refetch}
            />
          </div>
        )}
      </div>
    </Panel>
  );
}

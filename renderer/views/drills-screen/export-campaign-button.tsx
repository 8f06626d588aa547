/** Exports a campaign with its custom drills as one file. */
import { Download } from 'lucide-react';
import type { CampaignView } from '#api/drills/drill-campaigns.ts';
import { type CampaignFile, campaignText } from '#api/drills/drill-sharing.ts';
import type { DrillSummary } from '#api/drills/drills.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { CommandError } from '../shared/commands/command-error.tsx';
import { useCommand } from '../shared/commands/use-command.ts';
import { useOperations } from '../shared/context/operations-context.tsx';

export const fileNameOf = (title: string, kind: 'campaign' | 'results'): string =>
  `${[...(title.match(/[\p{L}\p{N}]+/gu) ?? []), kind].join('-')}.json`;

export function ExportCampaignButton(props: {
  readonly campaign: CampaignView;
  readonly drills: readonly DrillSummary[];
}) {
  const t = useTranslate();
  const { saveFile } = useOperations();
  const { state, send } = useCommand('drill.source');
  const { title, engine } = props.campaign;

  async function download(): Promise<void> {
    const drills: CampaignFile['drills'] = [];
    for (const { drill: id } of props.campaign.drills) {
      const isBuiltIn = props.drills.some((drill) => drill.id === id && drill.origin === 'built-in');
      const source = isBuiltIn ? null : await send({ drill: id });
      if (source?.ok === false) return;
      drills.push({ id, source: source?.value.text });
    }
    saveFile(
      fileNameOf(title, 'campaign'),
      new Blob([campaignText({ title, engine, drills })], { type: 'application/json' }),
    );
  }

  return (
    <>
      <CommandError state={state} />
      <Button icon={<Download size="0.875rem" aria-hidden />} onClick={() => void download()}>
        {t('sharing.export')}
      </Button>
    </>
  );
}

/** Exports entries as JSON Lines. */
import { Download } from 'lucide-react';
import { saveFile } from '#renderer/bridge/files.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';

export function ExportButton(props: {
  /** Null saves nothing. */
  readonly lines: () => readonly unknown[] | Promise<readonly unknown[] | null>;
  readonly help?: string;
  readonly name: string;
  readonly disabled?: boolean;
}) {
  const t = useTranslate();
  return (
    <Button
      tone="quiet"
      icon={<Download size="0.875rem" aria-hidden />}
      title={props.help ?? t('log.exportHelp')}
      disabled={props.disabled === true}
      onClick={async () => {
        const lines = await props.lines();
        if (lines === null) return;
        const text = lines.map((line) => `${JSON.stringify(line)}\n`);
        saveFile(`${props.name}.jsonl`, new Blob(text, { type: 'application/jsonl' }));
      }}
    >
      {t('log.export')}
    </Button>
  );
}

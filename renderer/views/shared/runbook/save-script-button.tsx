/** Saves the shell functions of the routine as a file. */
import { Download } from 'lucide-react';
import { routineScript } from '#api/runbook/routine-script.ts';
import { saveFile } from '#renderer/bridge/files.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';

export function SaveScriptButton() {
  const t = useTranslate();
  const { fileName, text } = routineScript;
  return (
    <Button
      icon={<Download size="0.875rem" aria-hidden />}
      className="self-start print:hidden"
      onClick={() => saveFile(fileName, new TextEncoder().encode(text))}
    >
      {t('runbook.saveScript', { file: fileName })}
    </Button>
  );
}

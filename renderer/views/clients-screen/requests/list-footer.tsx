/** The bar below the requests, which pauses and exports them. */
import { Pause as PauseIcon, Play } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { ExportButton } from '../../shared/text/export-button.tsx';

export interface Pause {
  readonly isPaused: boolean;
  readonly onPause: (isOn: boolean) => void;
}

export function ListFooter(props: {
  readonly pause: Pause;
  readonly status: string;
  readonly exportName: string;
  readonly exportHelp: string;
  readonly lines: () => Promise<readonly unknown[] | null>;
  readonly children?: ReactNode;
}) {
  const t = useTranslate();
  const { isPaused, onPause } = props.pause;
  const Icon = isPaused ? Play : PauseIcon;
  return (
    <div className="flex shrink-0 items-center gap-2 border-t border-line px-3 py-1">
      <Button
        tone={isPaused ? 'primary' : 'plain'}
        icon={<Icon size="0.875rem" aria-hidden />}
        onClick={() => onPause(!isPaused)}
      >
        {t(isPaused ? 'requests.resume' : 'requests.pause')}
      </Button>
      <p title={props.status} className="min-w-0 grow truncate text-xs text-ink-3">
        {props.status}
      </p>
      {props.children}
      <ExportButton name={props.exportName} help={props.exportHelp} lines={props.lines} />
    </div>
  );
}

/** Localized descriptions of a fault's effect and duration. */

import { faultCatalogue, faultLabel } from '#api/faults/catalogue.ts';
import type { Fault, FaultRequest } from '#api/faults/faults.ts';
import { escapeControls } from '#base/command-text.ts';
import type { NumberFormats } from '#renderer/format/numbers.ts';
import { useEngine, useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import type { Translate } from '#renderer/i18n/translate.ts';
import { useFormats } from '../shared/text/use-formats.ts';

export interface FormatContext {
  readonly t: Translate;
  readonly formats: NumberFormats;
}

/** For example, `member 2` or `members 1, 3`. */
export function formatMemberList({ t }: Pick<FormatContext, 't'>, members: readonly number[]): string {
  const names = members.join(', ');
  return t('faults.members', { count: members.length, names });
}

export function useFaultPreview(): (fault: Fault, affected: readonly number[]) => string {
  const t = useTranslate();
  const localize = useLocalize();
  const engine = useEngine();
  const { count: number, duration } = useFormats();
  return (fault, affected) => {
    const members = formatMemberList({ t }, affected);
    const label = (choice: string) => faultLabel(engine, fault.kind, choice);
    return escapeControls(
      localize(faultCatalogue[fault.kind].preview(fault, { members, number, duration, percent, label })),
    );
  };
}

export function describeFaultDuration({ t, formats }: FormatContext, request: FaultRequest): string {
  const { fault, durationMs } = request;
  const restart = fault.kind === 'stop' ? fault.restartAfterMs : null;
  const ends = [durationMs, restart].filter((ms) => ms !== null);
  return ends.length === 0
    ? t('faults.untilHealed')
    : t('faults.healsAfter', { time: formats.elapsed(Math.min(...ends)) });
}

function percent(fraction: number): number {
  return Math.round(fraction * 1_000) / 10;
}

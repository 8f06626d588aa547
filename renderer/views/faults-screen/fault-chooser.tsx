/** Radio list of fault types, grouped by layer, with arrow-key navigation. */

import { type KeyboardEvent, useRef } from 'react';
import { faultCatalogue, isFaultSupported } from '#api/faults/catalogue.ts';
import { kindUnavailableReason } from '#api/faults/fault-support.ts';
import type { FaultKind } from '#api/faults/faults.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectEngine } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { useHost } from '../shared/context/host-context.tsx';
import { faultGroups } from './fault-groups.ts';

const steps: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 };

export function FaultChooser(props: {
  readonly value: FaultKind;
  readonly onChoose: (kind: FaultKind) => void;
}) {
  const t = useTranslate();
  const localize = useLocalize();
  const { platform } = useHost();
  const engine = useSelect(selectEngine);
  const list = useRef<HTMLDivElement>(null);
  // A link can still select a fault that the engine lacks. Its form then gives the reason.
  const isListed = (kind: FaultKind) => kind === props.value || kindUnavailableReason(engine, kind) === null;
  const groups = faultGroups
    .map((group) => ({ ...group, kinds: group.kinds.filter(isListed) }))
    .filter(({ kinds }) => kinds.length > 0);

  function handleKeyDown(event: KeyboardEvent): void {
    const step = steps[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const all = groups.flatMap(({ kinds }) => kinds);
    const next = all[(all.indexOf(props.value) + step + all.length) % all.length];
    if (next === undefined) return;
    props.onChoose(next);
    list.current?.querySelector<HTMLElement>(`[data-kind="${next}"]`)?.focus();
  }

  return (
    <div
      ref={list}
      role="radiogroup"
      aria-label={t('faults.choose')}
      onKeyDown={handleKeyDown}
      className="flex min-h-0 w-50 max-w-[36%] shrink-0 flex-col overflow-y-auto border-r border-line px-1.5 py-2 2xl:w-56"
    >
      {groups.map(({ layer, label, kinds }) => (
        <div key={layer} className="mb-2">
          <p className="px-2 pb-0.5 text-2xs font-medium text-ink-3">{t(label)}</p>
          {kinds.map((kind) => (
            // biome-ignore lint/a11y/useSemanticElements: a native radio input cannot be styled as a list row.
            <button
              key={kind}
              type="button"
              role="radio"
              data-kind={kind}
              aria-checked={kind === props.value}
              tabIndex={kind === props.value ? 0 : -1}
              onClick={() => props.onChoose(kind)}
              className={classNames(
                'flex w-full items-baseline justify-between gap-2 rounded-md px-2 py-0.5 text-left -outline-offset-2',
                kind === props.value ? 'bg-accent-soft font-medium text-accent' : 'hover:bg-hover',
              )}
            >
              <span>
                {localize(faultCatalogue[kind].texts.title)}
                {!isFaultSupported(kind, platform) && (
                  <span className="block text-2xs text-warn">{t('common.unsupported')}</span>
                )}
              </span>
            </button>
          ))}
        </div>
      ))}
    </div>
  );
}

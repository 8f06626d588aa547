/** A fault's description, seed, and log of injection and healing actions. */

import { faultCatalogue } from '#api/faults/catalogue.ts';
import type { FaultRecord } from '#api/faults/faults.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { ServerText } from '../shared/text/server-text.tsx';
import { useFormats } from '../shared/text/use-formats.ts';
import { useFaultPreview } from './fault-description.ts';

export function FaultDetails({ record }: { readonly record: FaultRecord }) {
  const t = useTranslate();
  const localize = useLocalize();
  const formats = useFormats();
  const preview = useFaultPreview();
  const { request, members, done } = record;
  return (
    <div className="flex flex-col gap-1 text-xs text-ink-2">
      <p>{members.length === 0 ? t('faults.noneAffected') : preview(request.fault, members)}</p>
      {record.state !== 'healed' && (
        <p>{t('faults.undo', { what: localize(faultCatalogue[request.fault.kind].texts.undo) })}</p>
      )}
      <p className="font-mono">{record.id}</p>
      <p hidden={request.seed === null}>
        {t('faults.seed')} <span className="font-mono">{request.seed}</span>
      </p>
      {done.length > 0 && (
        <ol className="flex flex-col gap-0.5">
          {done.map(({ atMs, member, what }) => (
            <li key={`${atMs} ${member} ${what}`} className="flex gap-2">
              <span className="font-mono text-2xs leading-[1.125rem] text-ink-3">{formats.clock(atMs)}</span>
              <span className="min-w-0 break-words">
                {member !== null && `${t('common.member', { id: member })}${t('common.colon')}`}
                <ServerText text={what} />
              </span>
            </li>
          ))}
        </ol>
      )}
    </div>
  );
}

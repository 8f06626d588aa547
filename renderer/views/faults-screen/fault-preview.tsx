/** Previews a fault. The server resolves the targets with the same seed as the real injection. */
import { CircleAlert, Target } from 'lucide-react';
import { faultCatalogue } from '#api/faults/catalogue.ts';
import type { FaultRequest } from '#api/faults/faults.ts';
import type { DisplayText } from '#i18n/message.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { useQuery } from '../shared/commands/use-query.ts';
import { FailureText } from '../shared/text/failure-text.tsx';
import { ServerText } from '../shared/text/server-text.tsx';
import { useFormats } from '../shared/text/use-formats.ts';
import { describeFaultDuration, useFaultPreview } from './fault-description.ts';

/** Polled because role-based targets change with the leader. */
const everyMs = 2_000;

export function FaultPreview({ request }: { readonly request: FaultRequest | null }) {
  const t = useTranslate();
  if (request === null)
    return (
      <p role="status" className="min-h-10 text-bad">
        {t('faults.invalidInput')}
      </p>
    );
  return <Plan request={request} />;
}

function Plan({ request }: { readonly request: FaultRequest }) {
  const t = useTranslate();
  const localize = useLocalize();
  const formats = useFormats();
  const preview = useFaultPreview();
  const { query } = useQuery('fault.plan', request, { everyMs });
  const plan = query.last?.value ?? null;
  if (plan === null)
    return (
      <div role="status" className="min-h-10 text-ink-3">
        {query.kind === 'failed' ? <FailureText failure={query.failure} /> : t('faults.resolvingTargets')}
      </div>
    );
  const { members, links, refusal } = plan;
  const context = { t, formats };
  if (refusal !== null) return <FaultRefusal reason={refusal.what} />;
  return (
    <div role="status" className="flex min-h-10 gap-2">
      <Target size="1rem" className="mt-0.5 shrink-0 text-bad" aria-hidden />
      <div className="min-w-0">
        <p className="font-medium">
          {members.length === 0 ? t('faults.noneAffected') : preview(request.fault, members)}
        </p>
        <p className="text-ink-2">
          {t('common.sentences', {
            first: describeFaultDuration(context, request),
            second: t('faults.undo', { what: localize(faultCatalogue[request.fault.kind].texts.undo) }),
          })}
        </p>
        {links.length > 0 && (
          <p className="text-xs text-ink-3">
            {t('faults.affectedLinks', { links: links.map(({ from, to }) => `${from} → ${to}`).join(', ') })}
          </p>
        )}
      </div>
    </div>
  );
}

export function FaultRefusal({ reason }: { readonly reason: DisplayText }) {
  const t = useTranslate();
  return (
    <p role="status" className="flex min-h-10 gap-2 text-warn">
      <CircleAlert size="1rem" className="mt-0.5 shrink-0" aria-hidden />
      <span>
        {t('faults.cannotInject')}{' '}
        <span className="text-xs text-ink-2">
          <ServerText text={reason} />
        </span>
      </span>
    </p>
  );
}

/** Results of the post-recovery checks, with a button to test a write. */

import { Check, CircleAlert, LoaderCircle } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { fail, ok, type Result } from '#base/result.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { Failure } from '#renderer/store/failure.ts';
import { Button } from '#renderer/ui/button.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';
import { FailureText } from '../shared/text/failure-text.tsx';
import { useFormats } from '../shared/text/use-formats.ts';
import type { CheckStatus, RecoveryChecks } from './recovery-checks.ts';

export function RecoveryCheckList({ checks }: { readonly checks: RecoveryChecks }) {
  const t = useTranslate();
  const { voters, digests, writes } = checks;
  return (
    <div className="flex flex-col gap-2">
      <ul className="flex flex-col gap-1">
        <CheckItem status={voters.status}>
          {t('recovery.check.voters', { voting: voters.voting, total: voters.total })}
        </CheckItem>
        <CheckItem status={digests.status}>
          {digests.status === 'passed' && t('recovery.check.digests', { index: digests.index ?? 0 })}
          {digests.status === 'waiting' && t('recovery.check.digestsWaiting')}
          {digests.status === 'broken' && t('recovery.check.digestsBroken', { index: digests.index ?? 0 })}
        </CheckItem>
        {writes !== null && (
          <CheckItem status={writes}>
            {t(writes === 'passed' ? 'recovery.check.writes' : 'recovery.check.writesWaiting')}
          </CheckItem>
        )}
      </ul>
      <WriteProbe />
    </div>
  );
}

function CheckItem(props: { readonly status: CheckStatus; readonly children: ReactNode }) {
  const icons = {
    passed: <Check size="0.875rem" className="text-ok" aria-hidden />,
    waiting: (
      <LoaderCircle size="0.875rem" className="animate-[turn_1s_linear_infinite] text-ink-3" aria-hidden />
    ),
    broken: <CircleAlert size="0.875rem" className="text-bad" aria-hidden />,
  };
  return (
    <li className="flex items-center gap-2">
      {icons[props.status]}
      <span>{props.children}</span>
    </li>
  );
}

/** Tests the quorum by creating and deleting an ephemeral znode. */
function WriteProbe() {
  const t = useTranslate();
  const { sendCommand } = useOperations();
  const { duration } = useFormats();
  const [probe, setProbe] = useState<Result<number, Failure> | 'running' | null>(null);

  async function write(): Promise<void> {
    setProbe('running');
    const startMs = performance.now();
    const created = await sendCommand('znode.create', {
      path: '/muster-probe-',
      data: { base64: '', length: 0 },
      mode: 'ephemeralSequential',
      acl: null,
    });
    const tookMs = performance.now() - startMs;
    const deleted = created.ok
      ? await sendCommand('znode.delete', { path: created.value.path, version: -1 })
      : created;
    setProbe(deleted.ok ? ok(tookMs) : fail(deleted.error));
  }

  return (
    <div className="flex flex-col items-start gap-1.5">
      <div className="flex items-center gap-2">
        <Button changes disabled={probe === 'running'} onClick={() => void write()}>
          {t('recovery.probe')}
        </Button>
        <span role="status" className="text-xs text-ink-2">
          {probe !== null &&
            probe !== 'running' &&
            probe.ok &&
            t('recovery.probeDone', { span: duration(probe.value) })}
        </span>
      </div>
      {probe !== null && probe !== 'running' && !probe.ok && (
        <div role="alert" className="rounded-md bg-bad-soft px-2.5 py-1.5 text-xs text-bad">
          <FailureText failure={probe.error} />
        </div>
      )}
    </div>
  );
}

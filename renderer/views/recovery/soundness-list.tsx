/** Results of the post-recovery checks, with a button to test a write. */
import { Check, CircleAlert, LoaderCircle } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { fail, ok, type Result } from '../../../cluster/base/result.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import type { Failure } from '../../store/failure.ts';
import { Button } from '../../ui/button.tsx';
import { FailureText } from '../failure-text.tsx';
import { useOperations } from '../operations-context.tsx';
import { useFormats } from '../use-formats.ts';
import type { Finding, Soundness } from './soundness.ts';

export function SoundnessList({ soundness }: { readonly soundness: Soundness }) {
  const t = useTranslate();
  const { voters, digests, writes } = soundness;
  return (
    <div className="flex flex-col gap-2">
      <ul className="flex flex-col gap-1">
        <Found finding={voters.finding}>
          {t('recovery.sound.voters', { voting: voters.voting, total: voters.total })}
        </Found>
        <Found finding={digests.finding}>
          {digests.finding === 'holds' && t('recovery.sound.digests', { index: digests.index ?? 0 })}
          {digests.finding === 'waiting' && t('recovery.sound.digestsWaiting')}
          {digests.finding === 'broken' && t('recovery.sound.digestsBroken', { index: digests.index ?? 0 })}
        </Found>
        {writes !== null && (
          <Found finding={writes}>
            {t(writes === 'holds' ? 'recovery.sound.writes' : 'recovery.sound.writesWaiting')}
          </Found>
        )}
      </ul>
      <WriteProbe />
    </div>
  );
}

function Found(props: { readonly finding: Finding; readonly children: ReactNode }) {
  const icons = {
    holds: <Check size="0.875rem" className="text-ok" aria-hidden />,
    waiting: (
      <LoaderCircle size="0.875rem" className="animate-[turn_1s_linear_infinite] text-ink-3" aria-hidden />
    ),
    broken: <CircleAlert size="0.875rem" className="text-bad" aria-hidden />,
  };
  return (
    <li className="flex items-center gap-2">
      {icons[props.finding]}
      <span>{props.children}</span>
    </li>
  );
}

/** Tests the quorum by creating and deleting an ephemeral znode. */
function WriteProbe() {
  const t = useTranslate();
  const { ask } = useOperations();
  const { duration } = useFormats();
  const [probe, setProbe] = useState<Result<number, Failure> | 'running' | null>(null);

  async function write(): Promise<void> {
    setProbe('running');
    const begunMs = performance.now();
    const made = await ask('znode.create', {
      path: '/muster-probe-',
      data: { base64: '', length: 0 },
      mode: 'ephemeralSequential',
      acl: null,
    });
    const tookMs = performance.now() - begunMs;
    const gone = made.ok ? await ask('znode.delete', { path: made.value.path, version: -1 }) : made;
    setProbe(gone.ok ? ok(tookMs) : fail(gone.error));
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

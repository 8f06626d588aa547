/** Jumps to an index, a zxid or a time. */

import { useState } from 'react';
import type { LogLocator } from '#api/history/log.ts';
import { includesIndex } from '#api/history/log-ranges.ts';
import { parseId } from '#base/ids.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import type { LogState } from '#renderer/store/log.ts';
import { selectNow } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { TextInput } from '#renderer/ui/field.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';

type Target = { readonly kind: 'index'; readonly index: number } | LogLocator;

export function LogJump({ onGo }: { readonly onGo: (index: number) => void }) {
  const t = useTranslate();
  const { sendCommand } = useOperations();
  const nowMs = useSelect(selectNow);
  const log = useSelect((state) => state.log);
  const [input, setInput] = useState('');
  const [problem, setProblem] = useState<LabelKey | null>(null);

  async function jump(): Promise<void> {
    const target = parseJumpTarget(input, nowMs);
    setProblem(target === null ? 'log.jumpInvalid' : null);
    if (target === null) return;
    if (target.kind === 'index') return onGo(target.index);
    // The leader's files may lack a transaction that another server has.
    if (target.kind === 'zxid' && isLogged(log, Number(target.zxid))) return onGo(Number(target.zxid));
    const found = await sendCommand('log.find', { member: null, position: target });
    if (!found.ok) setProblem('log.jumpFailed');
    else if (found.value.index === null) setProblem('log.jumpNotFound');
    else onGo(found.value.index);
  }

  return (
    <form
      className="flex items-center gap-1.5"
      onSubmit={(event) => {
        event.preventDefault();
        void jump();
      }}
    >
      <TextInput
        aria-label={t('log.jump')}
        aria-describedby="log-jump-problem"
        aria-invalid={problem !== null}
        placeholder={t('log.jumpExample')}
        value={input}
        onChange={({ target }) => {
          setInput(target.value);
          setProblem(null);
        }}
        className="w-52 font-mono text-xs"
      />
      <Button type="submit" disabled={input.trim() === ''}>
        {t('log.jumpButton')}
      </Button>
      <span id="log-jump-problem" role="status" className="text-xs text-bad">
        {problem !== null && t(problem)}
      </span>
    </form>
  );
}

function isLogged({ members }: LogState, zxid: number): boolean {
  return [...members.values()].some(({ files }) => includesIndex(files?.ranges ?? [], zxid));
}

/** Accepts `1234`, `0x10000004d`, `14:03:07` or `2030-05-01 14:03`. Returns null otherwise. */
export function parseJumpTarget(text: string, nowMs: number): Target | null {
  const trimmed = text.trim().replaceAll(',', '');
  if (/^[1-9][0-9]{0,14}$/.test(trimmed)) return { kind: 'index', index: Number(trimmed) };
  const zxid = /[a-fx]/i.test(trimmed) ? parseId(trimmed) : null;
  if (zxid !== null) return { kind: 'zxid', zxid };
  const time = /^(?:(\d{4}-\d{2}-\d{2})[ T])?(\d{1,2}:\d{2}(?::\d{2}(?:\.\d{1,3})?)?)$/.exec(trimmed);
  if (time === null) return null;
  const [, date, clock = ''] = time;
  const timeMs = Date.parse(
    `${date ?? formatLocalDate(nowMs)}T${clock.padStart(clock.indexOf(':') === 1 ? clock.length + 1 : 0, '0')}`,
  );
  if (Number.isNaN(timeMs)) return null;
  const dayMs = 86_400_000;
  // A future time without a date refers to yesterday.
  return { kind: 'time', timeMs: date === undefined && timeMs > nowMs ? timeMs - dayMs : timeMs };
}

/** Formats YYYY-MM-DD in the local time zone. */
function formatLocalDate(atMs: number): string {
  const day = new Date(atMs);
  const pad = (value: number): string => String(value).padStart(2, '0');
  return `${day.getFullYear()}-${pad(day.getMonth() + 1)}-${pad(day.getDate())}`;
}

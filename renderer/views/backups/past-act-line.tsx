/** A selectable past change in the list of restore points. */
import { Minus, Pencil, Plus, RotateCcw } from 'lucide-react';
import type { PastAct } from '../../../cluster/api/moments.ts';
import { hexId } from '../../format/ids.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { classNames } from '../../ui/class-names.ts';
import { useAge } from '../use-age.ts';
import { useFormats } from '../use-formats.ts';

const looks = {
  deleted: { icon: Minus, color: 'text-bad', words: 'restore.act.deleted' },
  changed: { icon: Pencil, color: 'text-warn', words: 'restore.act.changed' },
  created: { icon: Plus, color: 'text-ok', words: 'restore.act.created' },
  replaced: { icon: RotateCcw, color: 'text-warn', words: 'restore.act.replaced' },
} as const;

export function PastActLine(props: {
  readonly act: PastAct;
  readonly isChosen: boolean;
  readonly onChoose: () => void;
}) {
  const t = useTranslate();
  const ageOf = useAge();
  const { clock } = useFormats();
  const { act, isChosen } = props;
  const { icon: Icon, color, words } = looks[act.what];
  return (
    <li className="border-b border-line last:border-b-0">
      <button
        type="button"
        aria-pressed={isChosen}
        onClick={props.onChoose}
        className={classNames(
          'flex w-full items-start gap-2 px-2.5 py-1.5 text-left -outline-offset-2',
          isChosen ? 'bg-accent-soft' : 'hover:bg-hover',
        )}
      >
        <Icon size="0.875rem" aria-hidden className={`mt-0.5 shrink-0 ${color}`} />
        <span className="min-w-0 grow">
          <span className="block font-mono text-xs break-all">{act.path}</span>
          <span className="block text-xs text-ink-2">{t(words, { count: act.znodes })}</span>
          <span className="block text-xs text-ink-3">
            {clock(act.first.atMs)}
            {act.session !== null && ` · ${t('restore.bySession', { session: hexId(act.session) })}`}
          </span>
        </span>
        <span className="text-xs whitespace-nowrap text-ink-3">{ageOf(act.last.atMs)}</span>
      </button>
    </li>
  );
}

/**
 * Compares the members' data directories. The last entry's term and index identify the most up-to-date
 * member; sizes and dates are dimmed because they are unreliable for that.
 */
import { CircleCheck, Star } from 'lucide-react';
import type { RecoveryScan, ScannedDirectory, ScannedMember } from '#api/recovery/recovery.ts';
import { hexId } from '#base/ids.ts';
import type { DisplayText } from '#i18n/message.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey, Translate } from '#renderer/i18n/translate.ts';
import { classNames } from '#renderer/ui/class-names.ts';
import { Hint } from '#renderer/ui/hint.tsx';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { ServerText } from '../shared/text/server-text.tsx';
import { useAge } from '../shared/text/use-age.ts';
import { useFormats } from '../shared/text/use-formats.ts';

const cell = 'h-8 px-2 text-left whitespace-nowrap first:pl-0';
const dimmedCell = `${cell} text-ink-3`;

const states = {
  absent: { tone: 'bad', label: 'recovery.directory.absent' },
  empty: { tone: 'bad', label: 'recovery.directory.empty' },
  unreadable: { tone: 'bad', label: 'recovery.directory.unreadable' },
  foreign: { tone: 'warn', label: 'recovery.directory.foreign' },
  damaged: { tone: 'warn', label: 'recovery.directory.damaged' },
  readable: { tone: 'ok', label: 'recovery.directory.readable' },
  server: { tone: 'ok', label: 'recovery.directory.readable' },
} as const;

const headings: readonly (readonly [LabelKey, LabelKey | null])[] = [
  ['recovery.column.member', null],
  ['recovery.column.directory', null],
  ['recovery.column.last', 'recovery.column.lastHelp'],
  ['recovery.column.committed', 'recovery.column.committedHelp'],
  ['recovery.column.zxid', null],
  ['recovery.column.snapshots', null],
  ['recovery.column.size', 'recovery.column.misleading'],
  ['recovery.column.changed', 'recovery.column.misleading'],
];

export function DirectoriesTable(props: {
  readonly scan: RecoveryScan;
  /** Adds radio buttons for selecting the survivor. */
  readonly choice?: { readonly chosen: number | null; readonly onChoose: (member: number) => void };
}) {
  const t = useTranslate();
  const { scan, choice } = props;
  return (
    <ScrollRegion label={t('recovery.directories')} className="overflow-x-auto">
      <table className="w-full border-collapse text-sm">
        <caption className="sr-only">{t('recovery.directories')}</caption>
        <thead className="text-xs text-ink-3">
          <tr>
            {headings.map(([label, help]) => (
              <th key={label} className={classNames(cell, 'font-medium')}>
                {help === null ? (
                  t(label)
                ) : (
                  <Hint
                    text={t(help)}
                    className="cursor-help underline decoration-line-strong decoration-dotted underline-offset-3"
                  >
                    {t(label)}
                  </Hint>
                )}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {scan.members.map((member) => (
            <tr key={member.member} className="border-t border-line">
              <th scope="row" className={classNames(cell, 'font-semibold')}>
                {choice === undefined ? (
                  member.member
                ) : (
                  <label className="flex items-center gap-2">
                    <input
                      type="radio"
                      name="survivor"
                      className="accent-accent"
                      checked={choice.chosen === member.member}
                      onChange={() => choice.onChoose(member.member)}
                    />
                    {t('common.member', { id: member.member })}
                  </label>
                )}
              </th>
              <DirectoryCells member={member} best={scan.recommended === member.member} />
            </tr>
          ))}
        </tbody>
      </table>
      <DirectoryNotes scan={scan} />
    </ScrollRegion>
  );
}

function DirectoryCells({ member, best }: { readonly member: ScannedMember; readonly best: boolean }) {
  const t = useTranslate();
  const ageOf = useAge();
  const { bytes, count } = useFormats();
  const { directory, files } = member;
  const isDamaged =
    (directory.kind === 'readable' || directory.kind === 'server') && directory.damage.length > 0;
  const { tone, label } = states[isDamaged ? 'damaged' : directory.kind];
  const content = directory.kind === 'readable' || directory.kind === 'foreign' ? directory : null;
  const state = directory.kind === 'readable' ? directory.state : null;
  const none = t('common.unknown');
  return (
    <>
      <td className={cell}>
        <span className="flex items-center gap-1.5">
          <Tag tone={tone}>{t(label)}</Tag>
          {member.membership === 'lost' && <Tag tone="idle">{t('membershipStatus.lost')}</Tag>}
          {member.runs && <Tag tone="idle">{t('process.up')}</Tag>}
        </span>
      </td>
      <td className={classNames(cell, 'font-mono text-xs')}>
        {content === null ? (
          none
        ) : (
          <span className={classNames('inline-flex items-center gap-1', best && 'font-semibold text-ok')}>
            {t('recovery.point', { term: content.last.term, index: content.last.index })}
            {best && <Star size="0.75rem" aria-label={t('recovery.mostUpToDate')} />}
          </span>
        )}
      </td>
      <td className={classNames(cell, 'font-mono text-xs')}>
        {content?.snapshots[0] === undefined ? none : count(content.snapshots[0].index)}
      </td>
      <td className={classNames(cell, 'font-mono text-xs')}>{state === null ? none : hexId(state.zxid)}</td>
      <td className={cell}>{content === null ? none : count(content.snapshots.length)}</td>
      <td className={dimmedCell}>{files === null ? none : bytes(files.sizeBytes)}</td>
      <td className={dimmedCell}>{files === null ? none : ageOf(files.changedAtMs)}</td>
    </>
  );
}

/** States whether the members that can be started form a quorum. */
export function ScanNote({ scan }: { readonly scan: RecoveryScan }) {
  const t = useTranslate();
  const startable = scan.majority;
  if (scan.unassisted) return null;
  return (
    <p className="mt-2 flex items-start gap-1.5 text-xs text-ink-2">
      <CircleCheck size="0.875rem" className="mt-0.5 shrink-0" aria-hidden />
      {startable === null
        ? t('recovery.noMajorityStarts')
        : t('recovery.majorityStarts', { members: startable.join(', ') })}
    </p>
  );
}

interface Note {
  readonly file: string | null;
  readonly text: DisplayText;
}

/** Lists what an inspection found wrong in the files of each data directory. */
function DirectoryNotes({ scan }: { readonly scan: RecoveryScan }) {
  const t = useTranslate();
  const notes = scan.members.flatMap(({ member, directory, runs }) =>
    notesOf(t, directory, runs).map((note) => ({ member, ...note })),
  );
  if (notes.length === 0) return null;
  return (
    <ul aria-label={t('recovery.notes')} className="mt-2 flex flex-col gap-1 text-xs text-ink-2">
      {notes.map(({ member, file, text }) => (
        <li key={`${member} ${file} ${text}`} className="break-words">
          <span className="mr-2 font-medium text-ink">{t('common.member', { id: member })}</span>
          {file !== null && <code className="mr-2 font-mono">{file}</code>}
          <ServerText text={text} />
        </li>
      ))}
    </ul>
  );
}

function notesOf(t: Translate, directory: ScannedDirectory, isRunning: boolean): readonly Note[] {
  if (directory.kind === 'unreadable') return [{ file: directory.error.file, text: directory.error.what }];
  if (directory.kind === 'server')
    return [
      ...directory.damage.map(({ file, what }) => ({ file, text: what })),
      ...(directory.warnings ?? []).map((text) => ({ file: null, text })),
    ];
  if (directory.kind !== 'readable') return [];
  const { damage, torn, problem } = directory;
  return [
    ...damage.map(({ file, what }) => ({ file, text: what })),
    // A running member may be in the middle of a write.
    ...(torn === null || isRunning
      ? []
      : [{ file: torn.file, text: t('recovery.notes.torn', { offset: torn.offset }) }]),
    ...(problem === null ? [] : [{ file: null, text: problem }]),
  ];
}

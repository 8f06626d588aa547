/** The commands of a lesson and of the routine, and the notice that replaces them without a POSIX shell. */
import {
  hasPosixShell,
  routine,
  type TaughtCommand,
  taughtCommands,
} from '../../../../cluster/drills/course/routine.ts';
import { useCourseTranslate } from '../../../i18n/use-course-translate.ts';
import { Banner } from '../../../ui/banner.tsx';
import { CodeText } from '../../code-text.tsx';
import { useHost } from '../../host-context.tsx';
import { RunbookText } from '../../runbook/runbook-text.tsx';
import { useCommandCaptions } from './use-lesson-texts.ts';

const stepLabels = {
  ask: 'routine.ask',
  readLog: 'routine.readLog',
  findZxid: 'routine.findZxid',
  copy: 'routine.copy',
  repair: 'routine.repair',
  verify: 'routine.verify',
} as const;

export function ShellCommand({ text }: { readonly text: string }) {
  return (
    <code className="mt-0.5 block rounded border border-line bg-surface px-1.5 py-1 font-mono text-xs wrap-anywhere select-all">
      {text}
    </code>
  );
}

export function TaughtCommands({ names }: { readonly names: readonly TaughtCommand[] }) {
  const captions = useCommandCaptions();
  if (!hasPosixShell(useHost().platform) || names.length === 0) return null;
  return (
    <dl className="flex flex-col gap-1.5">
      {names.map((name) => (
        <div key={name}>
          <dt className="text-xs text-ink-2">
            <CodeText text={captions[name]} />
          </dt>
          <dd>
            <ShellCommand text={taughtCommands[name]} />
          </dd>
        </div>
      ))}
    </dl>
  );
}

export function Routine({ isOpen = false }: { readonly isOpen?: boolean }) {
  const t = useCourseTranslate();
  return (
    <div className="flex flex-col items-stretch gap-1">
      {routine.map(({ name, commands }, index) => (
        <details key={name} open={isOpen} className="open:mb-1">
          <summary className="cursor-pointer font-medium">
            {index + 1}. {t(stepLabels[name])}
          </summary>
          <TaughtCommands names={commands} />
        </details>
      ))}
      <p className="text-xs">
        <RunbookText text="`muster runbook zookeeper-routine`" />
      </p>
    </div>
  );
}

export function NoShellNotice() {
  const t = useCourseTranslate();
  return hasPosixShell(useHost().platform) ? null : <Banner tone="warn">{t('course.noShell')}</Banner>;
}

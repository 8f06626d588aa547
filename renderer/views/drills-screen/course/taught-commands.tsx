/** The commands of a lesson, and the notices that say why they cannot be run. */

import { firstLessonWith, type LessonName } from '#drills/course/lessons.ts';
import {
  hasPosixShell,
  type SampledCommand,
  sampleOutputs,
  type TaughtCommand,
  taughtCommands,
} from '#drills/course/taught-commands.ts';
import { readTerminalKey } from '#renderer/bridge/console-navigation.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { useHost } from '../../shared/context/host-context.tsx';
import { AuthoredText, CodeText } from '../../shared/text/code-text.tsx';
import { ShellCommand } from './shell-command.tsx';
import { useCourseTexts } from './use-course-texts.ts';

const isSampled = (name: TaughtCommand): name is SampledCommand => name in sampleOutputs;

/** The `lesson` that first teaches a command also explains its output. */
export function TaughtCommands({
  names,
  lesson,
}: {
  readonly names: readonly TaughtCommand[];
  readonly lesson?: LessonName | undefined;
}) {
  const { captions } = useCourseTexts();
  if (!hasPosixShell(useHost().platform) || names.length === 0) return null;
  return (
    <dl className="flex flex-col gap-1.5">
      {names.map((name) => (
        <div key={name}>
          <dt className="text-xs text-ink-2">
            <AuthoredText text={captions[name]} />
          </dt>
          <dd>
            <ShellCommand text={taughtCommands[name]} />
            {isSampled(name) && lesson === firstLessonWith(name) && <SampleOutput name={name} />}
          </dd>
        </div>
      ))}
    </dl>
  );
}

function SampleOutput({ name }: { readonly name: SampledCommand }) {
  const { notes } = useCourseTexts();
  return (
    <figure className="my-1 ml-2 border-l-2 border-line pl-2.5 text-xs text-ink-2">
      <samp className="block font-mono whitespace-pre-wrap wrap-anywhere">
        {sampleOutputs[name].join('\n')}
      </samp>
      <figcaption className="mt-0.5 text-ink">
        <AuthoredText text={notes[name]} />
      </figcaption>
    </figure>
  );
}

export function NoShellNotice() {
  const t = useTranslate();
  return hasPosixShell(useHost().platform) ? null : <Banner tone="warn">{t('course.noShell')}</Banner>;
}

/** A browser gets the shells only with the terminal's key. */
export function ShellsOffNotice() {
  const t = useTranslate();
  if (!hasPosixShell(useHost().platform) || readTerminalKey() !== '') return null;
  return (
    <Banner tone="warn">
      <CodeText text={t('course.shellsOff')} />
    </Banner>
  );
}

/** Short commands side by side, each with its caption as a tooltip. */
export function CommandRow({ names }: { readonly names: readonly TaughtCommand[] }) {
  const { captions } = useCourseTexts();
  if (!hasPosixShell(useHost().platform) || names.length === 0) return null;
  return (
    <ul className="flex flex-wrap gap-x-1">
      {names.map((name) => (
        <li key={name} className="min-w-0">
          <ShellCommand text={taughtCommands[name]} caption={captions[name].replaceAll('`', '')} />
        </li>
      ))}
    </ul>
  );
}

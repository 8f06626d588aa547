/** The routine and the commands of the drill's lesson, beside the terminal of a guided drill on Apache ZooKeeper. */

import type { DrillRunView } from '#api/drills/drills.ts';
import { lessonOf, lessons } from '#drills/course/lessons.ts';
import { hasPosixShell } from '#drills/course/taught-commands.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectEngine } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useHost } from '../../shared/context/host-context.tsx';
import { Routine } from '../course/routine-view.tsx';
import { NoShellNotice, TaughtCommands } from '../course/taught-commands.tsx';
import { Section } from './section.tsx';

export function RoutineSection({ run }: { readonly run: DrillRunView }) {
  const t = useTranslate();
  const { platform } = useHost();
  if (useSelect(selectEngine) !== 'zookeeper' || !run.isSelfPaced) return null;
  if (!hasPosixShell(platform)) return <NoShellNotice />;
  const lesson = lessonOf(run.drill);
  const commands = lesson && lessons[lesson].commands;
  return (
    <Section title={t('routine.title')}>
      <Routine drill={run.drill} />
      {commands !== undefined && (
        <details className="mt-1">
          <summary className="cursor-pointer font-medium">{t('routine.ofLesson')}</summary>
          <TaughtCommands names={commands} />
        </details>
      )}
    </Section>
  );
}

/** The steps of the routine, with the branches of its tree that the course has reached. */
import type { LessonName } from '#drills/course/lessons.ts';
import { prunedTree, rareCases, rareNames, routine } from '#drills/course/routine.ts';
import { hasPosixShell } from '#drills/course/taught-commands.ts';
import { hasReached } from '#drills/course/tracks.ts';
import { useHost } from '../../shared/context/host-context.tsx';
import { Instructions, RoutineTree, useRoutineTexts } from '../../shared/runbook/routine-tree.tsx';
import { RunbookText } from '../../shared/runbook/runbook-text.tsx';
import { SaveScriptButton } from '../../shared/runbook/save-script-button.tsx';
import { AuthoredText } from '../../shared/text/code-text.tsx';
import { ShellCommand } from './shell-command.tsx';
import { TaughtCommands } from './taught-commands.tsx';

/** In its lesson, every step is open. Beside a terminal, the operator opens one. */
export function Routine({ drill, lesson }: { readonly drill: string; readonly lesson?: LessonName }) {
  const { steps } = useRoutineTexts();
  return (
    <div className="flex flex-col items-stretch gap-1">
      {routine.map(({ name, commands }, index) => (
        <details key={name} open={lesson !== undefined} className="text-sm open:mb-1">
          <summary className="cursor-pointer font-medium">
            {index + 1}. {steps[name].title}
          </summary>
          {name === 'repair' ? (
            <Repair drill={drill} isInLesson={lesson !== undefined} />
          ) : (
            <>
              <TaughtCommands names={commands} lesson={lesson} />
              <p className="mt-1.5">
                <AuthoredText text={steps[name].note} />
              </p>
            </>
          )}
        </details>
      ))}
      <p className="text-xs">
        <RunbookText text="`muster runbook zookeeper-routine`" />
      </p>
      {lesson !== undefined && <SaveScriptButton />}
    </div>
  );
}

function Repair({ drill, isInLesson }: { readonly drill: string; readonly isInLesson: boolean }) {
  const { steps, rare } = useRoutineTexts();
  const { cases } = rare;
  const isReached = hasReached(drill);
  const hasShell = hasPosixShell(useHost().platform);
  const showInDrill = (text: string) => hasShell && <ShellCommand text={text} />;
  const showCommand = isInLesson && hasShell ? undefined : showInDrill;
  return (
    <>
      <p className="my-1.5">
        <AuthoredText text={steps.repair.note} />
      </p>
      <RoutineTree node={prunedTree(isReached)} showCommand={showCommand} />
      {rareNames
        .filter((name) => isReached(rareCases[name].from))
        .map((name) => (
          <details key={name} className="mt-1 ml-5">
            <summary className="cursor-pointer">{cases[name].title}</summary>
            <AuthoredText text={cases[name].note} />
            <Instructions lines={rareCases[name].lines} isNumbered showCommand={showCommand} />
          </details>
        ))}
    </>
  );
}

/** The drawn tree of the routine, for the runbook, its printed page, the lesson and the drill panel. */
import type { ReactNode } from 'react';
import { englishRoutine } from '#drills/course/routine.en.ts';
import {
  instructions,
  type Leaf,
  type Procedure,
  type Question,
  type RoutineTexts,
} from '#drills/course/routine.ts';
import { chineseRoutine } from '#drills/course/routine.zh.ts';
import { taughtCommands } from '#drills/course/taught-commands.ts';
import { useLanguage } from '#renderer/i18n/language-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { RunbookText } from './runbook-text.tsx';

export function useRoutineTexts(): RoutineTexts {
  return useLanguage() === 'zh' ? chineseRoutine : englishRoutine;
}

/** Shows a command. The default is plain code. */
type ShowCommand = (text: string) => ReactNode;

/** A line runs down beside the branches, and turns towards each. It ends at the last one. */
const branchLines =
  'relative border-l border-line-strong pt-1 pl-2.5 last:border-transparent before:absolute before:top-0 before:-left-px before:h-4 before:w-2.5 before:border-b before:border-l before:border-line-strong';

export function RoutineTree(props: {
  readonly node: Question | Leaf;
  readonly answer?: string;
  readonly showCommand?: ShowCommand | undefined;
}) {
  const { node, answer, showCommand } = props;
  const { answers, questions, leaves } = useRoutineTexts();
  const isLeaf = 'leaf' in node;
  return (
    <>
      <div
        className={classNames(
          'break-inside-avoid rounded-md border px-1.5 py-1',
          isLeaf ? 'border-line-strong bg-surface' : 'border-transparent bg-accent-soft',
        )}
      >
        <p className="font-medium">
          {answer !== undefined && <strong className="mr-1.5 font-bold text-accent">{answer}</strong>}
          <RunbookText text={isLeaf ? leaves[node.leaf] : questions[node.question]} />
        </p>
        <Instructions lines={node.lines} isNumbered={isLeaf} showCommand={showCommand} />
      </div>
      {!isLeaf && (
        <ul className="ml-1.5">
          {node.branches.map(([name, next]) => (
            <li key={name} className={branchLines}>
              <RoutineTree node={next} answer={answers[name]} showCommand={showCommand} />
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

export function Instructions({
  lines,
  isNumbered,
  showCommand = (text) => (
    <code className="rounded bg-sunken px-1 font-mono text-xs font-semibold whitespace-nowrap">{text}</code>
  ),
}: Procedure & { readonly isNumbered: boolean; readonly showCommand?: ShowCommand | undefined }) {
  const texts = useRoutineTexts();
  if (lines.length === 0) return null;
  return (
    <ol className={classNames('flex flex-col gap-0.5', isNumbered && 'list-decimal pl-4.5')}>
      {lines.map((name) => {
        const { on, command } = instructions[name];
        return (
          <li key={name}>
            {on !== undefined && <strong className="font-semibold">{texts.places[on]} </strong>}
            <RunbookText text={texts.instructions[name]} /> {command && showCommand(taughtCommands[command])}
          </li>
        );
      })}
    </ol>
  );
}

/** Navigation rail with a link to each available screen, grouped by task. */
import { Keyboard, SquareTerminal } from 'lucide-react';
import { useId } from 'react';
import { useTranslate } from '../../i18n/language-context.tsx';
import { selectAbilities } from '../../store/abilities.ts';
import { routeHash, type Screen } from '../../store/route.ts';
import { useSelect } from '../../store/store-context.tsx';
import { classNames } from '../../ui/class-names.ts';
import { useOperations } from '../operations-context.tsx';
import { useOpenTerminal } from '../terminal/use-open-terminal.ts';
import { useCan } from '../use-can.ts';
import { useEntryRoute } from './frame-shortcuts.tsx';
import { screenLabels } from './screen-labels.ts';
import { screens } from './screens.ts';

const taskLabels = { inspect: 'nav.inspect', practise: 'nav.practise', recover: 'nav.recover' } as const;
type Task = keyof typeof taskLabels;
const tasks = Object.keys(taskLabels) as Task[];

/** Screens without a task are at the bottom of the rail. */
const screenTasks: Readonly<Record<Screen, Task | null>> = {
  overview: 'inspect',
  znodes: 'inspect',
  log: 'inspect',
  logs: 'inspect',
  sessions: 'inspect',
  metrics: 'inspect',
  connect: 'inspect',
  drills: 'practise',
  faults: 'practise',
  lab: 'practise',
  diagnose: 'recover',
  recovery: 'recover',
  backups: 'recover',
  settings: null,
};

/** The label is below the icon in a narrow rail, and beside it in a wide one. */
const itemClass = classNames(
  'flex w-full flex-col items-center rounded-md py-[0.1875rem] text-center text-2xs leading-3.5 font-medium',
  'hover:bg-hover hover:text-ink',
  '@min-[6rem]:flex-row @min-[6rem]:gap-2 @min-[6rem]:px-2 @min-[6rem]:py-1.5 @min-[6rem]:text-left @min-[6rem]:text-xs',
);

export function Rail() {
  const t = useTranslate();
  const { screens: available } = useSelect(selectAbilities);
  const { dispatch } = useOperations();
  const purpose = useSelect((state) => state.run.facts?.purpose);
  // The panel needs the width.
  const hasPanel = purpose === 'drill' || purpose === 'rehearsal';
  const screensOf = (task: Task | null) =>
    available.filter(
      (screen) => screenTasks[screen] === task && !(purpose === 'drill' && screen === 'faults'),
    );
  return (
    <nav
      aria-label={t('nav.label')}
      data-tour="rail"
      className={classNames(
        '@container flex w-[4.5rem] shrink-0 flex-col overflow-y-auto border-r border-line bg-surface p-1',
        !hasPanel && 'min-[80rem]:w-[8.75rem]',
      )}
    >
      {tasks.map((task) => (
        <TaskGroup key={task} task={task} members={screensOf(task)} />
      ))}
      <div className="mt-auto border-t border-line pt-1">
        <TerminalButton />
        {screensOf(null).map((screen) => (
          <ScreenLink key={screen} screen={screen} />
        ))}
        <button
          type="button"
          onClick={() => dispatch({ kind: 'shortcuts.toggled', open: true })}
          className={classNames(itemClass, 'text-ink-2')}
        >
          <Keyboard size="1rem" className="shrink-0" aria-hidden />
          {t('shortcuts.label')}
        </button>
      </div>
    </nav>
  );
}

function TerminalButton() {
  const t = useTranslate();
  const open = useOpenTerminal();
  const isOpen = useSelect((state) => state.frame.terminal !== null);
  if (!useCan('members')) return null;
  return (
    <button
      type="button"
      aria-pressed={isOpen}
      onClick={() => open(isOpen ? null : 1)}
      className={classNames(itemClass, isOpen ? 'text-accent' : 'text-ink-2')}
    >
      <SquareTerminal size="1rem" className="shrink-0" aria-hidden />
      {t('terminal.title')}
    </button>
  );
}

function TaskGroup({ task, members }: { readonly task: Task; readonly members: readonly Screen[] }) {
  const t = useTranslate();
  const id = useId();
  if (members.length === 0) return null;
  return (
    <div className="border-line pb-1 not-first:border-t @min-[6rem]:pb-2 @min-[6rem]:not-first:border-t-0">
      <p
        id={id}
        className="py-0.5 text-center text-2xs font-semibold text-ink-3 uppercase @min-[6rem]:px-2 @min-[6rem]:pt-1.5 @min-[6rem]:text-left @min-[6rem]:tracking-wide"
      >
        {t(taskLabels[task])}
      </p>
      <ul aria-labelledby={id}>
        {members.map((screen) => (
          <li key={screen}>
            <ScreenLink screen={screen} />
          </li>
        ))}
      </ul>
    </div>
  );
}

function ScreenLink({ screen }: { readonly screen: Screen }) {
  const t = useTranslate();
  const isCurrent = useSelect((state) => state.route.screen === screen);
  const entry = useEntryRoute();
  const { icon: Icon } = screens[screen];
  return (
    <a
      href={routeHash(entry(screen))}
      aria-current={isCurrent ? 'page' : undefined}
      className={classNames(itemClass, isCurrent ? 'bg-accent-soft text-accent' : 'text-ink-2')}
    >
      <Icon size="1rem" className="shrink-0" aria-hidden />
      {t(screenLabels[screen])}
    </a>
  );
}

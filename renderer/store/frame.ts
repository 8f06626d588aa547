/** Which global overlays are open: the palette, dialogs, the runbook, the events and the tour. */
import type { PageName } from '#api/runbook/runbook.ts';
import type { WorkloadProfile } from '#api/workload/workload.ts';
import type { Failure } from './failure.ts';
import type { MemberOperation } from './operation.ts';
import type { Screen } from './route.ts';

export type ConnectionsDialog =
  /** A null `id` creates a new connection. */
  { readonly kind: 'edit'; readonly id: string | null } | { readonly kind: 'open'; readonly id: string };

/** The ZooKeeper client, the four-letter words, and examples of client code. */
export const toolTabs = ['client', 'words', 'examples'] as const;
/** A number is the shell of that member. */
export type TerminalTab = number | (typeof toolTabs)[number];

export type ExperimentName =
  | 'loseTwoDisks'
  | 'loseMostDisks'
  | 'killLeader'
  | 'isolateLeader'
  | 'loseQuorum'
  | 'slowDisk'
  | 'slowLink'
  | 'cutLockHolder';

export interface ExperimentRun {
  readonly name: ExperimentName;
  readonly startedAtMs: number;
  readonly stage:
    | { readonly kind: 'starting' | 'injected' | 'cancelled' }
    | { readonly kind: 'failed'; readonly failure: Failure };
}

export type RunbookLocation = PageName | 'index';

export interface FrameState {
  readonly palette: boolean;
  /** Text from the palette, until the Znodes screen has started to search for it. */
  readonly pendingSearch: string | null;
  /** The health details popover. */
  readonly health: boolean;
  /** The drill panel. It is not a preference, so that it is open when the next drill raises its alert. */
  readonly drillOpen: boolean;
  /** Null if the terminal is hidden. */
  readonly terminal: TerminalTab | null;
  /** The tab that was shown when the terminal was last hidden. */
  readonly lastTerminal: TerminalTab | null;
  /** A command that the user has clicked, until the member's shell has received it. */
  readonly pendingInput: { readonly member: number; readonly text: string } | null;
  /** The experiment that was last started in this page. */
  readonly experiment: ExperimentRun | null;
  /** The workload that the user has chosen for the experiments. */
  readonly traffic: WorkloadProfile | null;
  /** The choices after a permanent quorum loss are shown. They stay while the next step changes. */
  readonly isDeciding: boolean;
  readonly runbook: RunbookLocation | null;
  /** A member operation that is waiting for confirmation. */
  readonly pendingOperation: { readonly operation: MemberOperation; readonly member: number } | null;
  /** The text that the glossary is searched for. Null if the help is closed. */
  readonly help: string | null;
  readonly connections: ConnectionsDialog | null;
  /** 0-based tour step; null if the tour is not running. */
  readonly tour: number | null;
  /** The screens on which the operator has opened the Events drawer where it is closed by default. */
  readonly eventsOpenedOn: readonly Screen[];
}

export const initialFrame: FrameState = {
  palette: false,
  pendingSearch: null,
  health: false,
  drillOpen: true,
  terminal: null,
  lastTerminal: null,
  pendingInput: null,
  experiment: null,
  traffic: null,
  isDeciding: false,
  runbook: null,
  pendingOperation: null,
  help: null,
  connections: null,
  tour: null,
  eventsOpenedOn: [],
};

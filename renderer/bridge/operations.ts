/** Everything the console can do: what views call. Each tells the store what came of it. */

import type { ExportOutcome } from '../../cluster/api/backups.ts';
import type { CommandInput, CommandName, CommandOutput } from '../../cluster/api/commands.ts';
import type { SettingsUpdate } from '../../cluster/api/settings.ts';
import type { ListedChild } from '../../cluster/api/tree-listing.ts';
import type { SearchRequest, TreeWork } from '../../cluster/api/tree-work.ts';
import type { ZnodeAcl, ZnodeCreateMode, ZnodeValue } from '../../cluster/api/znode.ts';
import type { Result } from '../../cluster/base/result.ts';
import type { Stop } from '../../cluster/base/scope.ts';
import type { Packing } from '../format/packing.ts';
import type { Action } from '../store/action.ts';
import type { Failure } from '../store/failure.ts';
import type { MemberOperation } from '../store/operation.ts';
import type { PreferenceChange } from '../store/preference.ts';
import type { Route } from '../store/route.ts';
import type { ShortcutName } from '../store/shortcuts.ts';

export interface NewZnode {
  readonly path: string;
  readonly data: Uint8Array<ArrayBuffer>;
  readonly mode: ZnodeCreateMode;
  /** Null, or left out: open to everyone. */
  readonly acl?: readonly ZnodeAcl[] | null;
  /** How the data is packed before it is written. */
  readonly packing?: Packing | null;
  /** Those that are missing: persistent, and open to everyone. */
  readonly createsParents?: boolean;
}

/** Larger subtrees are not gone through znode by znode (own choice: it would take minutes). */
export const subtreeZnodesMax = 10_000;

/** A subtree as it was counted. */
export type SubtreeCount =
  | { readonly kind: 'counting'; readonly found: number }
  /** All its paths, parents first; `complete` is false when there are more than are counted. */
  | { readonly kind: 'counted'; readonly paths: readonly string[]; readonly complete: boolean }
  | { readonly kind: 'failed'; readonly failure: Failure };

export interface Operations {
  /** A fact of the screen itself: something typed, opened or chosen. */
  tell(action: Action): void;
  go(route: Route): void;
  /** As `go`, without a step in the browser's history: for moves in small steps. */
  replace(route: Route): void;
  /** A link for others on this machine: it lets in, too. */
  addressOf(route: Route): string;
  prefer(change: PreferenceChange): void;
  /** `run` is what the shortcut does, until stopped; views use `useShortcut`. */
  onShortcut(name: ShortcutName, run: () => void): Stop;
  /** Shortcuts that would do something now. */
  readyShortcuts(): readonly ShortcutName[];
  /** Does what the shortcut stands for. */
  runShortcut(name: ShortcutName): void;
  /** What a person says to writes that wait for it; `lasts`: to others that follow soon, too. */
  answerWrites(yes: boolean, options: { readonly lasts: boolean }): void;
  /** The console from which this one was entered, as that of a drill is; null: none. */
  readonly home: string | null;
  /** Leaves for another console, such as that of a drill. */
  visit(address: string, route: Route): void;
  /** Back to the console from which this one was entered. */
  goHome(route: Route): void;
  /** Gives any command of the API; who asked shows what came of it. */
  ask<Name extends CommandName>(
    name: Name,
    input: CommandInput<Name>,
  ): Promise<Result<CommandOutput<Name>, Failure>>;
  /** Asks, and keeps the answer in the store for every view that reads it. */
  read<Name extends CommandName>(name: Name, input: CommandInput<Name>): Promise<void>;

  operateMember(operation: MemberOperation, member: number): void;
  heal(): void;
  takeBackup(): void;
  /** Whether they hold now; a failure is a notice. */
  changeSettings(wish: SettingsUpdate): Promise<boolean>;

  loadPage(path: string, page: number): void;
  /** Loads the page of its parent that a znode is on, so that the tree can show it. */
  locate(path: string): void;
  /** Children that a path typed so far can go on with. */
  complete(typed: string): Promise<readonly ListedChild[]>;
  /** Ends the search before. */
  search(request: SearchRequest): void;
  /** How it goes on shows in the store. */
  beginWork(work: TreeWork): Promise<Result<{ readonly id: number }, Failure>>;
  stopWork(id: number): void;
  /** Sends a file of the browser to the server, and answers where it is there. */
  upload(file: File, progress: (done: number) => void): Promise<Result<string, Failure>>;
  /** Saves a subtree as a file of the browser. */
  download(path: string): Promise<Result<ExportOutcome, Failure>>;
  /** Answers the created path, or null when it failed; the failure is a notice. */
  createZnode(znode: NewZnode): Promise<string | null>;
  /** Deletes one znode if it still has this version. */
  deleteZnode(znode: ZnodeValue): void;
  /** Goes through a subtree, telling as it goes. */
  countSubtree(path: string, listener: (count: SubtreeCount) => void): Stop;
  commitDraft(path: string): void;
  /** Those of the paths whose ACL is not known to be this one. */
  differingAcls(paths: readonly string[], acl: readonly ZnodeAcl[]): Promise<readonly string[]>;
  /** Sets the ACL of these znodes at and below `path`, the last ones first. */
  setAcls(path: string, paths: readonly string[], acl: readonly ZnodeAcl[]): void;
  loadLog(member: number, chunk: number): void;
  /** Whether the browser allowed it. */
  copyText(text: string): Promise<boolean>;
  /** Has the browser save a file. */
  saveFile(name: string, content: Blob): void;
  /** Shows a member's folder in the system's file manager. Null: a browser cannot. */
  readonly openFolder: ((member: number) => Promise<boolean>) | null;
}

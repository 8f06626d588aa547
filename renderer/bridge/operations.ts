/** The interface through which views perform side effects. Results are dispatched to the store. */

import type { CommandInput, CommandName, CommandOutput } from '#api/commands.ts';
import type { SettingsUpdate } from '#api/ensemble/settings.ts';
import type { UploadTarget } from '#api/outage/diagnosis-upload.ts';
import type { ExportOutcome } from '#api/recovery/backups.ts';
import type { ListedChild } from '#api/tree/tree-listing.ts';
import type { SearchRequest, TreeWriteRequest } from '#api/tree/tree-operations.ts';
import type { TreeWarning } from '#api/tree/tree-warnings.ts';
import type { UndoRule } from '#api/tree/write-impact.ts';
import type { ZnodeAcl, ZnodeCreateMode, ZnodeValue } from '#api/tree/znode.ts';
import type { Compression } from '#base/magic-bytes.ts';
import type { Result } from '#base/result.ts';
import type { Stop } from '#base/scope.ts';
import type { Action } from '#renderer/store/action.ts';
import type { DiagnosisProgress, EvidenceFile } from '#renderer/store/diagnosis.ts';
import type { Failure } from '#renderer/store/failure.ts';
import type { DrillAction, MemberOperation } from '#renderer/store/operation.ts';
import type { PreferenceChange } from '#renderer/store/preference-values.ts';
import type { Route } from '#renderer/store/route.ts';
import type { ShortcutName } from '#renderer/store/shortcuts.ts';

export interface NewZnode {
  readonly path: string;
  readonly data: Uint8Array<ArrayBuffer>;
  readonly mode: ZnodeCreateMode;
  /** Defaults to that of the nearest existing ancestor. Missing ancestors get this one only if they cannot get that. */
  readonly acl?: readonly ZnodeAcl[] | undefined;
  /** Compression to apply before writing. */
  readonly compression?: Compression | null;
  /** Creates missing ancestors as persistent znodes. */
  readonly createsParents?: boolean;
  /** The data version of a persistent znode that replaces a deleted one. */
  readonly version?: number | undefined;
}

export interface Operations {
  dispatch(action: Action): void;
  navigate(route: Route): void;
  /** Navigates without adding a browser history entry. */
  replace(route: Route): void;
  /** A shareable URL for this machine. It includes the access token. */
  shareUrl(route: Route): string;
  setPreferences(change: PreferenceChange): void;
  /** Views should call `useShortcut` instead. */
  onShortcut(name: ShortcutName, run: () => void): Stop;
  /** Shortcuts that currently have a handler. */
  availableShortcuts(): readonly ShortcutName[];
  runShortcut(name: ShortcutName): void;
  /** Approves or rejects the pending writes. `remember` also approves writes for the next five minutes. */
  confirmWrites(isApproved: boolean, options: { readonly remember: boolean }): void;
  /** The URL of the console that opened this one, if any. */
  readonly home: string | null;
  /** Navigates to another console, such as a drill's. */
  visitConsole(address: string, route: Route): void;
  /** Returns to the console that opened this one. */
  goHome(route: Route): void;
  /** Sends an API command. The caller displays the result. */
  sendCommand<Name extends CommandName>(
    name: Name,
    input: CommandInput<Name>,
  ): Promise<Result<CommandOutput<Name>, Failure>>;
  /** Sends a query and caches the response in the store. */
  read<Name extends CommandName>(name: Name, input: CommandInput<Name>): Promise<void>;

  operateMember(operation: MemberOperation, member: number): void;
  heal(): void;
  takeBackup(): void;
  operateDrill(action: DrillAction): void;
  /** Resolves to false and shows a notice on failure. */
  changeSettings(update: SettingsUpdate): Promise<boolean>;

  loadPage(path: string, page: number): void;
  /** Loads the page of the parent's children that contains this znode. */
  locate(path: string): void;
  /** Autocomplete candidates for a partial path. */
  complete(prefix: string): Promise<readonly ListedChild[]>;
  /** Cancels the previous search. */
  search(request: SearchRequest): void;
  /** Progress is reported through the store. */
  startTreeJob(work: TreeWriteRequest): Promise<Result<{ readonly id: number }, Failure>>;
  cancelTreeJob(id: number): void;
  /** Resolves to the file's location on the server. */
  upload(file: File, progress: (done: number) => void): Promise<Result<string, Failure>>;
  /** Exports a subtree as a browser download. */
  download(path: string): Promise<Result<ExportOutcome, Failure>>;
  /** Resolves to the created path. On failure, resolves to null and shows a notice. */
  createZnode(znode: NewZnode): Promise<string | null>;
  /** Conditional on the znode's version. */
  deleteZnode(znode: ZnodeValue, undo?: UndoRule): void;
  /** Shows the warnings of an ACL change in a notice, because the new ACL may hide its form. */
  showAclWarnings(path: string, warnings: readonly TreeWarning[]): void;
  commitDraft(path: string): void;
  loadLog(member: number, chunk: number): void;
  /** Uploads after any earlier files. Progress is reported through the store, and a new incident is opened. */
  addEvidence(files: readonly EvidenceFile[], target: UploadTarget): Promise<void>;
  cancelUpload(): void;
  /** Goes to a console that shows the data directories at these paths, unless that fails. */
  openCopies(
    paths: readonly string[],
    options: {
      readonly route: Route;
      /** Starts servers on the files. */
      readonly rehearse: boolean;
      readonly signal: AbortSignal;
      onProgress(progress: DiagnosisProgress): void;
    },
  ): Promise<Failure | null>;
  /** Resolves to false if the browser denied clipboard access. */
  copyText(text: string): Promise<boolean>;
  saveFile(name: string, content: Blob): void;
  /** Opens a member's data directory in the file manager. Null in a browser. */
  readonly openFolder: ((member: number) => Promise<boolean>) | null;
}

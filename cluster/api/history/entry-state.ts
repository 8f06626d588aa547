/** The state and the error with which a log entry is listed. */
import { capitalize } from '#i18n/template.ts';
import { type LogEntryView, type LogOperation, type LogPage, znodeOperations } from './log.ts';

/** The state machine has processed an entry in the first four states. `unknown` is a write whose result is not retained. */
export type EntryState = 'applied' | 'rejected' | 'void' | 'unknown' | 'committed' | 'uncommitted';

const writes: readonly LogOperation[] = [...znodeOperations, 'restore'];

export function entryState(
  { index, operation, result }: Pick<LogEntryView, 'index' | 'operation' | 'result'>,
  { applied, commit }: Pick<LogPage, 'applied' | 'commit'>,
): EntryState {
  if (index > applied) return index <= commit ? 'committed' : 'uncommitted';
  if (result === null) return writes.includes(operation) ? 'unknown' : 'applied';
  return result.kind === 'refused' ? 'rejected' : result.kind === 'void' ? 'void' : 'applied';
}

/** Uses the spelling of Apache ZooKeeper clients, such as `NoNode`. */
export const errorName = (error: string): string => capitalize(error);

/** The error of a rejected write. */
export function rejectionOf({ result }: Pick<LogEntryView, 'result'>): string | undefined {
  return result?.kind === 'refused' ? errorName(result.error) : undefined;
}

/** Such as `create (NoAuth)`. */
export const withRejection = (operation: string, error: string | undefined): string =>
  error === undefined ? operation : `${operation} (${error})`;

/** The operations and the results in the record of requests. */

const writeOperations = ['create', 'setData', 'setAcl', 'delete', 'multi'] as const;
const readOperations = [
  'exists',
  'getData',
  'getChildren',
  'getAcl',
  'getAllChildrenNumber',
  'getEphemerals',
  'multiRead',
  'sync',
] as const;
const otherOperations = [
  'addWatch',
  'setWatches',
  'checkWatches',
  'removeWatches',
  'check',
  'auth',
  'sasl',
  'whoAmI',
  'reconfig',
  'unsupported',
  'createSession',
  'reconnect',
  'closeSession',
] as const;
/** The client does not ask for these. */
const eventOperations = ['notification', 'disconnect', 'expireSession'] as const;

export const operationNames = [
  ...writeOperations,
  ...readOperations,
  ...otherOperations,
  ...eventOperations,
] as const;
export type OperationName = (typeof operationNames)[number];

const isOneOf = (names: readonly OperationName[]) => {
  const set = new Set(names);
  return (operation: OperationName): boolean => set.has(operation);
};
export const isWriteOperation = isOneOf(writeOperations);
export const isEventOperation = isOneOf(eventOperations);

const successes: ReadonlySet<string> = new Set([
  'ok',
  'nodeCreated',
  'nodeDeleted',
  'nodeDataChanged',
  'nodeChildrenChanged',
]);

/** A result is `ok`, the type of a notification, an error of the protocol, `noReply`, `refused` or `dropped`. */
export const isFailure = (result: string): boolean => !successes.has(result);

/** A result has the name that the clients give it, such as NodeExists. */
export const resultName = (result: string): string =>
  result === 'ok' ? 'OK' : result.replace(/^./, (it) => it.toUpperCase());

/** Why a connection was refused or has ended, or why a session has ended. `words` are those of the member's log. */
export type EndReason =
  | { readonly words: string }
  | 'closedByClient'
  | 'closedByServer'
  | 'closedAll'
  | 'fault'
  | 'tls'
  | 'clientTooSlow'
  | 'leaseLapsed'
  | 'tooManyWatches'
  | 'sessionEnded'
  | 'sessionMoved'
  | 'memberExited'
  | 'programExited'
  | 'invalidated';

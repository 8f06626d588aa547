/** The console's errors in words: what happened, what it means, what to do. */
import type { ApiError, ApiErrorCode } from '../api/errors.ts';

type Facts = ApiError['facts'];

interface Words {
  readonly meaning: string;
  readonly todo: string;
}

const words: Readonly<Record<ApiErrorCode, Words>> = {
  noNode: {
    meaning: 'The path, or the parent of a znode to create, is not in the tree.',
    todo: 'Check the path, or create the parent first.',
  },
  nodeExists: {
    meaning: 'A znode with this path is there already; nothing was changed.',
    todo: 'Set its value instead, or choose another name.',
  },
  badVersion: {
    meaning: 'The znode changed since that version was read; nothing was overwritten.',
    todo: 'Read it again and repeat with its current version, or use version -1 to match any.',
  },
  notEmpty: {
    meaning: 'A znode with children cannot be deleted; nothing was changed.',
    todo: 'Delete its children first.',
  },
  noAuth: {
    meaning: 'The ACL of the znode does not grant this to the session of the console.',
    todo: 'Use a client that has the right identity, or have the ACL changed by one.',
  },
  noChildrenForEphemerals: {
    meaning: 'The parent is ephemeral, and an ephemeral znode cannot have children.',
    todo: 'Choose a persistent parent.',
  },
  invalidAcl: {
    meaning: 'The ACL is empty or has an identity or permission that the store does not accept.',
    todo: 'Correct the ACL; world:anyone with all permissions is open to everyone.',
  },
  badArguments: {
    meaning: 'The store refused the request as not well formed; nothing was changed.',
    todo: 'Check the path: absolute, no empty, "." or ".." part, no trailing slash.',
  },
  unimplemented: {
    meaning: 'The members do not offer this operation.',
    todo: 'See docs/zookeeper.md.',
  },
  noQuorum: {
    meaning: 'Fewer than a majority of the members work together, so nothing can be read or written safely.',
    todo: '`muster status` says what is in the way: start or resume members, heal the partition or free the disk; then repeat.',
  },
  unreachable: {
    meaning: 'None of the servers in the connection string takes this console in, so nothing was done.',
    todo: 'Look at the Overview for what each server says; check the addresses, the network, TLS and the login.',
  },
  deadline: {
    meaning: 'No answer came in time. A write may still happen, or may have happened.',
    todo: 'Look at the health of the ensemble, then read before repeating a write.',
  },
  outcomeUnknown: {
    meaning: 'The connection broke before the answer came: what was asked may or may not have happened.',
    todo: 'Look at the znode, or at `muster status`, to find out; then repeat if needed.',
  },
  unknownMember: {
    meaning: 'The ensemble has no member with this number.',
    todo: 'Look at `muster status` to see the members.',
  },
  wrongState: {
    meaning: "The member's process is not in a state in which this can be done; nothing was changed.",
    todo: 'Look at `muster status` to see the state of each member.',
  },
  operationFailed: {
    meaning: 'The operation on the member did not succeed.',
    todo: "Read the member's log file, named in the status, then repeat.",
  },
  refused: {
    meaning: 'It was not safe or not possible now; nothing was done.',
    todo: 'Look at `muster status`, put right what it shows, then repeat.',
  },
  readOnly: {
    meaning: 'This client said that it only reads, so the server refuses it every change; nothing was done.',
    todo: 'Switch its read-only mode off, then repeat.',
  },
  invalidMessage: {
    meaning: 'The message is not of this protocol and was ignored.',
    todo: 'Use a client of the same version as the server.',
  },
  invalidInput: {
    meaning: 'The input of the command does not follow its schema; nothing was done.',
    todo: 'Correct the input and repeat.',
  },
  unknownCommand: {
    meaning: 'This server has no command with that name.',
    todo: 'Use a client of the same version as the server.',
  },
  notAuthenticated: {
    meaning: 'The console serves only those who know the token of this run.',
    todo: 'Open the address that `muster up` printed, or ask `muster status` for it.',
  },
  tooMany: {
    meaning: 'A bound of the server is reached; nothing was done.',
    todo: 'Wait for what is under way to finish, or close what is not needed.',
  },
  closing: {
    meaning: 'The instance is stopping and takes no more requests.',
    todo: 'Start it again with `muster up`.',
  },
  internal: {
    meaning: 'This is a defect of Muster, not of what you asked.',
    todo: 'Report it with the text above.',
  },
};

/** The error of this code; `what` says what happened, in this case. */
export function apiFailure(code: ApiErrorCode, what: string, facts: Facts = {}): ApiError {
  return { code, what, ...words[code], facts };
}

/** Builds API errors with a default explanation and next step for each code. */
import type { ApiError, ApiErrorCode } from '../api/errors.ts';
import type { DisplayText } from '../base/i18n/message.ts';
import { serverMessages } from '../base/i18n/messages/server.en.ts';

type Facts = ApiError['facts'];

interface Words {
  readonly meaning: DisplayText;
  readonly todo: DisplayText;
}

const words: Readonly<Record<ApiErrorCode, Words>> = {
  noNode: {
    meaning: serverMessages.pathOrParent,
    todo: serverMessages.checkPathOr,
  },
  nodeExists: {
    meaning: serverMessages.znodeWithThis,
    todo: serverMessages.setValueInstead,
  },
  badVersion: {
    meaning: serverMessages.znodeChangedSince,
    todo: serverMessages.readAgainAnd,
  },
  notEmpty: {
    meaning: serverMessages.znodeWithChildren,
    todo: serverMessages.deleteChildrenFirst,
  },
  noAuth: {
    meaning: serverMessages.aclZnodeDoes,
    todo: serverMessages.useClientHas,
  },
  noChildrenForEphemerals: {
    meaning: serverMessages.parentEphemeralAnd,
    todo: serverMessages.choosePersistentParent,
  },
  invalidAcl: {
    meaning: serverMessages.aclEmptyOr,
    todo: serverMessages.correctAclWorld,
  },
  badArguments: {
    meaning: serverMessages.storeRefusedRequest,
    todo: serverMessages.checkPathAbsolute,
  },
  unimplemented: {
    meaning: serverMessages.membersDoNot,
    todo: serverMessages.seeDocsZookeeper,
  },
  noQuorum: {
    meaning: serverMessages.fewerThanMajority,
    todo: serverMessages.musterStatusSays,
  },
  unreachable: {
    meaning: serverMessages.noneServersIn,
    todo: serverMessages.lookAtOverview,
  },
  deadline: {
    meaning: serverMessages.noAnswerCame,
    todo: serverMessages.lookAtHealth,
  },
  outcomeUnknown: {
    meaning: serverMessages.connectionBrokeBefore,
    todo: serverMessages.lookAtZnode,
  },
  unknownMember: {
    meaning: serverMessages.ensembleHasNo,
    todo: serverMessages.lookAtMuster,
  },
  wrongState: {
    meaning: serverMessages.membersProcessNot,
    todo: serverMessages.lookAtMuster2,
  },
  operationFailed: {
    meaning: serverMessages.operationOnMember,
    todo: serverMessages.readMembersLog,
  },
  refused: {
    meaning: serverMessages.notSafeOr,
    todo: serverMessages.lookAtMuster3,
  },
  readOnly: {
    meaning: serverMessages.thisClientSaid,
    todo: serverMessages.switchReadOnly,
  },
  invalidMessage: {
    meaning: serverMessages.messageNotThis,
    todo: serverMessages.useClientSame,
  },
  invalidInput: {
    meaning: serverMessages.inputCommandDoes,
    todo: serverMessages.correctInputAnd,
  },
  unknownCommand: {
    meaning: serverMessages.thisServerHas,
    todo: serverMessages.useClientSame,
  },
  notAuthenticated: {
    meaning: serverMessages.consoleServesOnly,
    todo: serverMessages.openAddressMuster,
  },
  tooMany: {
    meaning: serverMessages.boundServerReached,
    todo: serverMessages.waitForWhat,
  },
  closing: {
    meaning: serverMessages.instanceStoppingAnd,
    todo: serverMessages.startAgainWith,
  },
  internal: {
    meaning: serverMessages.thisDefectMuster,
    todo: serverMessages.reportWithText,
  },
};

export function apiFailure(code: ApiErrorCode, what: DisplayText, facts: Facts = {}): ApiError {
  return { code, what, ...words[code], facts };
}

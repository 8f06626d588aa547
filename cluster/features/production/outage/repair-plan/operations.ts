/**
 * Turns each action into operations, each with its target, its checks and its change. `steps/write-steps.ts` prints
 * them, the runner runs them and the model interprets them. None of the three chooses a check itself.
 */
import type { Action } from './actions.ts';
import { type Check, checksOf } from './checks.ts';
import type { AdviceStep, Fault, Member, Recovery, RepairSituation, Shortfall } from './situation.ts';
import {
  type FileChange,
  fileChangeOf,
  foldersOf,
  receiveStatements,
  transferredFiles,
} from './steps/file-changes.ts';
import {
  exportArguments,
  forcedTransactions,
  importArguments,
  recoverArguments,
  savedTreeFile,
  snapshotArguments,
} from './steps/muster-commands.ts';

export interface OperationContext extends RepairSituation {
  /** The new folder for the evidence that the plan collects. */
  readonly folder: string;
}

/** The arguments of a `muster` command that is a client of the target. */
type ClientWords = (connection: string) => readonly string[];

/** `result` is the file on the operator's computer that shows its success. */
type ServerChange =
  | { readonly kind: 'stop' | 'start' }
  | { readonly kind: 'wait'; readonly secondsMax: number; readonly stored: Shortfall['stored'] | undefined }
  | { readonly kind: 'copy'; readonly result: string }
  | ({ readonly kind: 'files' } & FileChange)
  | {
      readonly kind: 'transfer';
      readonly statements: readonly string[];
      readonly input: readonly string[];
      readonly recovery: Recovery;
    }
  /** Before a forced snapshot, it runs beside the server and also creates a missing `version-2`. */
  | {
      readonly kind: 'checkSpace';
      readonly statements: readonly string[];
      readonly mebibytes: number;
      readonly isForSnapshot: boolean;
    }
  | { readonly kind: 'saveTree'; readonly words: ClientWords; readonly result: string }
  | { readonly kind: 'snapshot'; readonly words: ClientWords; readonly transactions: number }
  | { readonly kind: 'import' | 'readBack'; readonly words: ClientWords };

type Change =
  | ({ readonly target: Member } & ServerChange)
  | {
      readonly target: Member | undefined;
      readonly kind: 'advice';
      readonly step: AdviceStep;
      readonly fault: Fault;
    }
  | {
      readonly target: undefined;
      readonly kind: 'recover';
      readonly words: readonly string[];
      readonly result: string;
      readonly recovery: Recovery;
    };

/** The change is made only if every check passes. */
export type Operation = Change & { readonly action: Action; readonly checks: readonly Check[] };
export type OperationOf<Kind extends Operation['kind']> = Operation & { readonly kind: Kind };

/** The transactions that cause a snapshot roll the log several times, and ZooKeeper preallocates 64 MiB each time. */
const forcedLogsMebibytes = 320;
/**
 * The time to join a quorum allows for loading the data, and for the longest pause between two rounds of an election.
 */
const joinSecondsMax = 100;

export const operationsOf = (actions: readonly Action[], context: OperationContext): readonly Operation[] =>
  actions.flatMap((action, index) => {
    const checks = checksOf(action, actions.slice(0, index), context);
    return changesOf(action, actions, context).map((change) => ({ ...change, action, checks }));
  });

function changesOf(action: Action, all: readonly Action[], context: OperationContext): readonly Change[] {
  const { kind, member: target } = action;
  switch (kind) {
    case 'advice':
      return action.fault.advice.map((step) => ({ kind, target, step, fault: action.fault }));
    case 'recover':
    case 'export': {
      const command = recoverArguments(kind, action.recovery, context);
      return command === null ? [] : [{ kind: 'recover', target, ...command, recovery: action.recovery }];
    }
    case 'transfer': {
      const { recovery } = action;
      return [
        {
          kind,
          target,
          recovery,
          statements: receiveStatements(target, recovery),
          input: transferredFiles(recovery),
        },
      ];
    }
    case 'import':
      return action.recovery.branches.flatMap(({ file }): readonly Change[] => [
        { kind, target, words: (connection) => importArguments(file, connection) },
        {
          kind: 'readBack',
          target,
          words: (connection) => [...importArguments(file, connection), '--check'],
        },
      ]);
    case 'saveTree': {
      const result = savedTreeFile(target, context.folder);
      return [{ kind, target, result, words: (connection) => exportArguments(result, connection) }];
    }
    case 'snapshot':
      return [
        {
          kind,
          target,
          transactions: forcedTransactions(context),
          words: (connection) => snapshotArguments(context, connection),
        },
      ];
    case 'copy':
      return [{ kind, target, result: `before-${context.folder}-${target.site.name}.tar.gz` }];
    case 'checkSpace':
      return [checkSpace(target, all, context)];
    case 'wait': {
      const secondsMax = joinSecondsMax + Math.ceil((target.site.initLimitMs ?? 20_000) / 1_000);
      return [{ kind, target, secondsMax, stored: storedAtStart(target, all) }];
    }
    case 'stop':
    case 'start':
      return [{ kind, target }];
    default:
      return [{ kind: 'files', target, ...fileChangeOf(action) }];
  }
}

/** Returns the state of the files with which the plan starts a server, if it starts that server with data. */
function storedAtStart(member: Member, actions: readonly Action[]): Shortfall['stored'] | undefined {
  const own = actions.filter((it) => it.member === member);
  const plan = own.flatMap((it) => (it.kind === 'install' ? it.recovery.plan : []))[0];
  if (plan !== undefined) return { zxid: Number(plan.zxid), znodes: plan.znodes };
  const { lastZxid: zxid = 0, znodes } = member.data.files ?? {};
  const keepsFiles = own.some(({ kind }) => kind === 'start') && !own.some(({ kind }) => kind === 'clear');
  return keepsFiles && znodes !== undefined ? { zxid, znodes } : undefined;
}

function checkSpace(target: Member, actions: readonly Action[], { members }: RepairSituation): Change {
  const isForSnapshot = actions.some(({ kind }) => kind === 'snapshot');
  const snapshotBytes = Math.max(...members.map(({ data }) => data.files?.snapshotBytes ?? 0));
  // A start can write two snapshots, and forcing them up to four.
  const mebibytes =
    (isForSnapshot ? forcedLogsMebibytes : 1) +
    Math.ceil(((isForSnapshot ? 4 : 2) * snapshotBytes) / 2 ** 20);
  const statements = foldersOf(target.site).flatMap((folder) => [
    isForSnapshot
      ? `[ -d ${folder}/version-2 ] || { mkdir -p ${folder}/version-2 && inherit_owner ${folder}/version-2 ${folder}; } || exit`
      : `mkdir -p ${folder}`,
    `require_space ${folder} ${mebibytes * 1024}`,
  ]);
  return { kind: 'checkSpace', target, statements, mebibytes, isForSnapshot };
}

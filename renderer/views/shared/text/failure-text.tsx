/** Displays a failure with its cause and next step. */
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import type { Failure, FailureCode } from '#renderer/store/failure.ts';
import { CodeText } from './code-text.tsx';
import { ServerText } from './server-text.tsx';

const meanings: Readonly<Record<FailureCode, LabelKey>> = {
  noNode: 'error.noNode',
  nodeExists: 'error.nodeExists',
  badVersion: 'error.badVersion',
  notEmpty: 'error.notEmpty',
  noAuth: 'error.noAuth',
  noChildrenForEphemerals: 'error.noChildrenForEphemerals',
  invalidAcl: 'error.invalidAcl',
  badArguments: 'error.badArguments',
  unimplemented: 'error.unimplemented',
  noQuorum: 'error.noQuorum',
  unreachable: 'error.unreachable',
  deadline: 'error.deadline',
  outcomeUnknown: 'error.outcomeUnknown',
  unknownMember: 'error.unknownMember',
  wrongState: 'error.wrongState',
  operationFailed: 'error.operationFailed',
  refused: 'error.refused',
  readOnly: 'error.readOnly',
  invalidMessage: 'error.invalidMessage',
  invalidInput: 'error.invalidInput',
  unknownCommand: 'error.unknownCommand',
  notAuthenticated: 'error.notAuthenticated',
  tooMany: 'error.tooMany',
  closing: 'error.closing',
  internal: 'error.internal',
  notConnected: 'error.notConnected',
  notConfirmed: 'error.notConfirmed',
};

export function failureMeaning(code: FailureCode): LabelKey {
  return meanings[code];
}

export function FailureText({ failure: { code, what, advice } }: { readonly failure: Failure }) {
  const t = useTranslate();
  if (advice !== undefined)
    return (
      <>
        <p className="break-words">
          <ServerText text={what} />
        </p>
        <p className="mt-1 text-xs break-words">
          <ServerText text={advice} />
        </p>
      </>
    );
  return (
    <>
      <p>
        <CodeText text={t(meanings[code])} />
      </p>
      <p className="mt-1 text-xs break-words">
        <ServerText text={what} />
      </p>
    </>
  );
}

/** Explains why a recovery action is not allowed and what to do instead. */

import { ShieldAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import type { ApiError } from '#api/errors.ts';
import { joinText } from '#i18n/message.ts';
import { ServerText } from '../shared/text/server-text.tsx';

export function RejectionNote(props: {
  readonly reason: ReactNode;
  readonly detail: ReactNode;
  /** Link to an alternative. */
  readonly children?: ReactNode;
}) {
  return (
    <div
      role="alert"
      className="flex max-w-prose items-start gap-2 rounded-md bg-warn-soft px-3 py-2 text-warn"
    >
      <ShieldAlert size="1rem" className="mt-0.5 shrink-0" aria-hidden />
      <div className="flex min-w-0 flex-col items-start gap-1.5">
        <p>{props.reason}</p>
        <p className="text-xs break-words">{props.detail}</p>
        {props.children}
      </div>
    </div>
  );
}

export function ServerRejectionNote({
  refusal,
}: {
  readonly refusal: Pick<ApiError, 'what' | 'meaning' | 'todo'>;
}) {
  const { what, meaning, todo } = refusal;
  const detail = joinText(
    [meaning, todo].filter((text) => text !== ''),
    ' ',
  );
  return <RejectionNote reason={<ServerText text={what} />} detail={<ServerText text={detail} />} />;
}

/** Job that performs a full restore by uploading a snapshot to a member's admin port. */
import { request } from 'node:http';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import type { ApiError } from '../../../api/errors.ts';
import { errorText, LocalizedError } from '../../../base/i18n/error.ts';
import type { DisplayText } from '../../../base/i18n/message.ts';
import { backupMessages } from '../../../base/i18n/messages/backup.en.ts';
import { adminTransferPeriodMs } from '../../../base/limits.ts';
import { fail, ok, type Result } from '../../../base/result.ts';
import { snapshotOf } from '../../../zk/snapshot-file/snapshot-of.ts';
import type { JobInput, JobOutcome } from '../../jobs/jobs.ts';
import { type OpenTree, openSource } from './open-source.ts';
import { answering } from './unusable-file.ts';

const answerTimeoutMs = 5 * 60_000;
/** Several rounds allow for an election if the leader fails during the upload. */
const roundsMax = 5;
const betweenRoundsMs = 2_000;
/** Attempts per member while it rate-limits transfers. */
const attemptsMax = 3;
const tooSoon = 429;
/** The member timed out waiting for the restore to commit. */
const gatewayTimeout = 504;

const restored = z.object({ last_zxid: z.number().optional(), error: z.string().nullable() });

type Sent =
  | { readonly kind: 'answered'; readonly status: number; readonly body: string }
  /** The upload was incomplete, so it cannot have been applied. */
  | { readonly kind: 'nothingDone'; readonly problem: DisplayText }
  | { readonly kind: 'unknown'; readonly problem: DisplayText };

export function replaceJob({
  source,
  ports,
  credential,
}: JobInput<'replaceTree'>): JobOutcome<'replaceTree'> {
  return answering(async () => {
    const opened = await openSource(source);
    if (!opened.ok) return opened;
    let problem: DisplayText = backupMessages.noAdminPort;
    for (let round = 1; round <= (ports.length === 0 ? 0 : roundsMax); round += 1) {
      if (round > 1) await sleep(betweenRoundsMs);
      for (const port of ports) {
        const sent = await send(opened.value, { port, credential });
        if (sent.kind === 'answered') return understood(sent);
        // A second restore would undo client writes made since the first.
        if (sent.kind === 'unknown') return fail(notKnown(sent.problem));
        problem = sent.problem;
      }
    }
    return fail(notReplaced(problem));
  });
}

async function send(
  tree: OpenTree,
  { port, credential }: { readonly port: number; readonly credential: string },
): Promise<Sent> {
  for (let attempt = 1; ; attempt += 1) {
    const sent = await post(tree, { port, credential });
    if (sent.kind !== 'answered' || sent.status !== tooSoon || attempt === attemptsMax) return sent;
    await sleep(adminTransferPeriodMs);
  }
}

async function post(
  { zxid, beginImage, nameOf }: OpenTree,
  { port, credential }: { readonly port: number; readonly credential: string },
): Promise<Sent> {
  const snapshot = Readable.from(snapshotOf(beginImage, { zxid, nameOf }), { objectMode: false });
  let piped: Promise<unknown> = Promise.resolve();
  const outcome = await new Promise<Sent>((settle) => {
    const sent = request({
      ...{ host: '127.0.0.1', port, method: 'POST', path: '/commands/restore' },
      headers: { Authorization: `digest ${credential}` },
      timeout: answerTimeoutMs,
      // A keep-alive connection could close just as it is reused.
      agent: false,
    });
    sent.on('response', (response) => {
      text(response).then(
        (body) => settle({ kind: 'answered', status: response.statusCode ?? 0, body }),
        (failure: unknown) => settle({ kind: 'unknown', problem: errorText(failure) }),
      );
    });
    sent.on('timeout', () =>
      sent.destroy(
        new LocalizedError(backupMessages.responseTimeout({ seconds: answerTimeoutMs / 1_000 })),
      ),
    );
    sent.on('error', (failure: NodeJS.ErrnoException) => {
      const isWhole = failure.code !== 'ECONNREFUSED' && sent.writableEnded;
      settle({ kind: isWhole ? 'unknown' : 'nothingDone', problem: errorText(failure) });
    });
    // A member may reject the upload before reading all of it. The `error` handler covers other failures.
    piped = pipeline(snapshot, sent).catch(() => undefined);
  });
  // Release the image, because a retry starts another one on the same tree.
  snapshot.destroy();
  await piped;
  return outcome;
}

function understood({
  status,
  body,
}: Extract<Sent, { readonly kind: 'answered' }>): Result<{ readonly zxid: string }, ApiError> {
  const parsed = restored.safeParse(parseJson(body));
  if (status === gatewayTimeout)
    return fail(notKnown(parsed.data?.error ?? backupMessages.httpStatus({ status })));
  if (!parsed.success) return fail(notReplaced(backupMessages.httpStatus({ status })));
  const { last_zxid: at, error } = parsed.data;
  return at === undefined
    ? fail(notReplaced(error ?? backupMessages.httpStatus({ status })))
    : ok({ zxid: String(at) });
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

function notKnown(problem: DisplayText): ApiError {
  return {
    code: 'outcomeUnknown',
    what: backupMessages.restoreUnknown({ problem }),
    meaning: backupMessages.restoreUnknownDetail,
    todo: backupMessages.restoreUnknownAdvice,
    facts: { problem },
  };
}

function notReplaced(problem: DisplayText): ApiError {
  return {
    code: 'operationFailed',
    what: backupMessages.restoreFailed({ problem }),
    meaning: backupMessages.restoreFailedDetail,
    todo: backupMessages.restoreFailedAdvice,
    facts: { problem },
  };
}

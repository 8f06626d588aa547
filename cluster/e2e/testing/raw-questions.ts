/** Sends malformed requests: truncated at each offset, or with -1 written at each offset. */
import { zkErrorCodes } from '../../zk/errors.ts';
import type { Answers } from './compare.ts';
import { int32, openSession, type RawSocket, replyHead, request } from './raw-socket.ts';
import { type RequestBody, requestBodies } from './request-bodies.ts';

/** Malformed requests of these types kill the write-processing thread of ZooKeeper 3.8.0. */
const fatalWhenCut: readonly string[] = ['reconfig'];
const fatalWhenBent: readonly string[] = ['reconfig', 'multi'];
/** Server-internal opcodes, whose handling is unspecified when a client sends them. */
const notForClients: readonly string[] = ['notification', 'createSession', 'closeSession', 'error'];
/** The server closes the connection after these errors. */
const endings: readonly number[] = [zkErrorCodes.unimplemented, zkErrorCodes.authFailed];
const silenceMs = 10_000;

/** Returns the error code of each response, or `closed` or `timeout` if there was none. */
export async function askRaw(port: number): Promise<Answers> {
  const answers = new Map<string, string>();
  let socket: RawSocket | null = null;
  let before = 0;
  for (const { question, opcode, body } of requestBodies.flatMap(questionsOf)) {
    // Use one session per opcode so that leftover state, such as a watch, cannot affect responses.
    if (opcode !== before) {
      socket?.socket.destroy();
      socket = null;
      before = opcode;
    }
    socket ??= (await openSession(port)).socket.pinging();
    const answer = await answerTo(socket, request(answers.size + 1, opcode, body));
    answers.set(question, typeof answer === 'string' ? answer : `error ${answer.error}`);
    if (typeof answer === 'string' || endings.includes(answer.error)) {
      socket.socket.destroy();
      socket = null;
    }
  }
  socket?.socket.destroy();
  return answers;
}

async function answerTo(
  socket: RawSocket,
  asked: Uint8Array,
): Promise<{ readonly error: number } | 'closed' | 'silence'> {
  const silence = new Promise<'silence'>((resolve) => setTimeout(resolve, silenceMs, 'silence'));
  return (await Promise.race([replyHead(socket.send(asked)), silence])) ?? 'closed';
}

function questionsOf({ operation, opcode, body }: RequestBody): readonly {
  readonly question: string;
  readonly opcode: number;
  readonly body: Uint8Array;
}[] {
  if (notForClients.includes(operation)) return [];
  const lengths = fatalWhenCut.includes(operation) ? [] : [...body.keys()];
  const places = fatalWhenBent.includes(operation) ? [] : [...body.keys()].slice(0, -3);
  return [
    ...lengths.map((length) => ({
      question: `${operation}, ${length} of ${body.length} bytes`,
      opcode,
      body: body.subarray(0, length),
    })),
    ...places.map((at) => {
      const bent = Buffer.from(body);
      bent.set(int32(-1), at);
      return { question: `${operation}, -1 at ${at}`, opcode, body: bent };
    }),
  ];
}

/** Sends malformed requests: truncated at each offset, or with -1 written at each offset. */
import { zkErrorCodes } from '#engine/store/errors.ts';
import type { Responses } from './compare.ts';
import { int32, nextReplyHeader, openSession, type RawSocket, request } from './raw-socket.ts';
import { type RequestBody, requestBodies } from './request-bodies.ts';

/** Malformed requests of these types kill the write-processing thread of ZooKeeper 3.8.0. */
const fatalWhenTruncated: readonly string[] = ['reconfig'];
const fatalWhenMutated: readonly string[] = ['reconfig', 'multi'];
/** Server-internal opcodes, whose handling is unspecified when a client sends them. */
const internalOperations: readonly string[] = ['notification', 'createSession', 'closeSession', 'error'];
/** The server closes the connection after these errors. */
const disconnectErrors: readonly number[] = [zkErrorCodes.unimplemented, zkErrorCodes.authFailed];
const timeoutMs = 10_000;

/** Returns the error code of each response, or `closed` or `timeout` if there was none. */
export async function sendMalformedRequests(port: number): Promise<Responses> {
  const responses = new Map<string, string>();
  let socket: RawSocket | null = null;
  let previousOpcode = 0;
  for (const { label, opcode, body } of requestBodies.flatMap(malformedVariants)) {
    // Use one session per opcode so that leftover state, such as a watch, cannot affect responses.
    if (opcode !== previousOpcode) {
      socket?.socket.destroy();
      socket = null;
      previousOpcode = opcode;
    }
    socket ??= (await openSession(port)).socket.startPinging();
    const response = await roundTrip(socket, request(responses.size + 1, opcode, body));
    responses.set(label, typeof response === 'string' ? response : `error ${response.error}`);
    if (typeof response === 'string' || disconnectErrors.includes(response.error)) {
      socket.socket.destroy();
      socket = null;
    }
  }
  socket?.socket.destroy();
  return responses;
}

async function roundTrip(
  socket: RawSocket,
  packet: Uint8Array,
): Promise<{ readonly error: number } | 'closed' | 'timeout'> {
  const timeout = new Promise<'timeout'>((resolve) => setTimeout(resolve, timeoutMs, 'timeout'));
  return (await Promise.race([nextReplyHeader(socket.send(packet)), timeout])) ?? 'closed';
}

function malformedVariants({ operation, opcode, body }: RequestBody): readonly {
  readonly label: string;
  readonly opcode: number;
  readonly body: Uint8Array;
}[] {
  if (internalOperations.includes(operation)) return [];
  const lengths = fatalWhenTruncated.includes(operation) ? [] : [...body.keys()];
  const offsets = fatalWhenMutated.includes(operation) ? [] : [...body.keys()].slice(0, -3);
  return [
    ...lengths.map((length) => ({
      label: `${operation}, ${length} of ${body.length} bytes`,
      opcode,
      body: body.subarray(0, length),
    })),
    ...offsets.map((offset) => {
      const mutated = Buffer.from(body);
      mutated.set(int32(-1), offset);
      return { label: `${operation}, -1 at ${offset}`, opcode, body: mutated };
    }),
  ];
}

/** A client connection that a traffic observer follows, with a clock that the test advances. */
import { ByteWriter } from '#base/bytes.ts';
import { sessionId, zxid } from '#base/ids.ts';
import type { ClientRequest } from '#engine/store/requests.ts';
import { encodeConnectResponse } from '#engine/store/wire/connect.ts';
import { type ClientRole, encodeConnectRequest, newSessionFor } from '#engine/store/wire/connect-client.ts';
import { encodeReply, type ResponseBody } from '#engine/store/wire/reply.ts';
import { appendRequest } from '#engine/store/wire/request-client.ts';
import { TrafficObserver } from '../traffic-observer.ts';
import type { TrafficReport } from '../traffic-report.ts';

/** A connection with the session 7, whose packets arrive in chunks of `chunkBytes`. */
export function connect({
  chunkBytes = 1_000,
  handshakeMs = 0,
  role = 'application' as ClientRole,
  granted = {},
  timeoutMs = 4_000,
} = {}) {
  const clock = { nowMs: 1_000 };
  const reports: TrafficReport[] = [];
  const traffic = new TrafficObserver({
    member: 1,
    nowMs: () => clock.nowMs,
    monotonicMs: () => clock.nowMs,
    send: (report) => reports.push(report),
  });
  const connection = traffic.observe('client');
  const deliver = (direction: 'fromClient' | 'toClient', bytes: Uint8Array) => {
    for (let at = 0; at < bytes.length; at += chunkBytes)
      connection[direction](bytes.subarray(at, at + chunkBytes));
  };
  deliver(
    'fromClient',
    encodeConnectRequest({ lastZxidSeen: zxid(0), timeoutMs, session: newSessionFor(role) }),
  );
  clock.nowMs += handshakeMs;
  deliver(
    'toClient',
    encodeConnectResponse({
      timeoutMs: 4_000,
      sessionId: sessionId(7),
      password: new Uint8Array(16),
      readOnly: false,
      ...granted,
    }),
  );
  let xid = 0;
  const send = (request: ClientRequest) => {
    xid += 1;
    const writer = new ByteWriter();
    appendRequest(writer, { xid, request });
    deliver('fromClient', writer.finish());
    return xid;
  };
  const answer = (id: number, response: ResponseBody) =>
    deliver('toClient', encodeReply({ xid: id, zxid: zxid(2 ** 32 + id), response }));
  return {
    clock,
    connection,
    traffic,
    reports,
    deliver,
    send,
    answer,
    exchange(request: ClientRequest, response: ResponseBody, latencyMs = 0) {
      const id = send(request);
      clock.nowMs += latencyMs;
      answer(id, response);
    },
    state() {
      traffic.flush();
      return reports.at(-1)?.connections[0];
    },
  };
}

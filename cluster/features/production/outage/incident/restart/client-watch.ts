/**
 * Observes the real clients during a rolling restart. Muster cannot log in as they do, so it reads the kernel's table of
 * their connections, and the rejections that the servers log.
 *
 * It reports only what it sees: a client that stays, or one that cannot. Clients leave a server at its stop, and need
 * not try it again, so the absence of both proves nothing. `last-server.ts` guards that case.
 */
import { z } from 'zod';
import { isLoopback } from '#base/loopback.ts';
import { restartMessages as messages } from '#i18n/messages/restart.en.ts';
import type { Member } from '../../repair-plan/situation.ts';
import { type ClientSocket, clientPorts, type PortKind } from '../../runner/client-sockets.ts';
import type { LoggedRejection } from './logged-rejections.ts';

const portKind = z.enum(['plain', 'secure']);

/** What was observed before the first stop. It is saved, so that a repeated restart still expects these clients. */
export const formerClients = z.object({
  hosts: z.array(
    z.object({
      kind: portKind,
      address: z.string(),
      connections: z.number(),
      /** The host has closed connections in the minute before, as a monitor does. Further ones then prove nothing. */
      hasClosed: z.boolean(),
    }),
  ),
  /** The causes for which the servers were already rejecting clients. */
  rejections: z.array(z.string()),
  /** The ports on which a client has kept a connection to a restarted server. */
  tested: z.array(portKind),
});
export type FormerClients = z.infer<typeof formerClients>;

export interface ClientLoss {
  readonly member: Member;
  readonly key: string;
  /** The client port. The log entry of a rejected login does not name it. */
  readonly kind?: PortKind;
  readonly text: ReturnType<typeof messages.clientsCannotStay>;
}

export interface ClientFindings {
  readonly losses: readonly ClientLoss[];
  /** The connections that have lasted on a server with the change. */
  readonly stayed: readonly { readonly member: Member; readonly kind: PortKind }[];
}

export interface Observed {
  readonly serving: readonly Member[];
  /** The servers that run with the change, whoever has restarted them. */
  readonly restarted: readonly Member[];
  readonly rejections: readonly LoggedRejection[];
}

export type Sample = (member: Member, seconds: number) => Promise<readonly ClientSocket[] | null>;
type Sockets = readonly (ClientSocket & { readonly member: Member })[];

export const clientLossKey = 'clients';

export const sampleSeconds = 2;
/** A client that has lost its server gets this many samples to find one, and this many to begin trying. */
const samplesMax = 6;
const samplesWithoutAttemptMax = 2;
/** One brief connection can be a client that has ended by itself. */
const attemptsMin = 2;
const hostsMax = 2_000;

const keyOf = ({ kind, address }: Pick<ClientSocket, 'kind' | 'address'>) => `${kind} ${address}`;
export const isLasting = ({ life }: ClientSocket): boolean => life === 'lasting';

function byHost(sockets: Sockets): ReadonlyMap<string, Sockets> {
  const groups = new Map<string, Sockets[number][]>();
  for (const socket of sockets) {
    const group = groups.get(keyOf(socket)) ?? [];
    groups.set(keyOf(socket), group);
    group.push(socket);
  }
  return groups;
}

export class ClientWatch {
  readonly #sample: Sample;
  /** The time of the last rejection that each server had logged before its restart, by its name and the cause. */
  readonly #loggedBefore = new Map<string, number>();

  constructor(sample: Sample) {
    this.#sample = sample;
  }

  async #sampleAll(members: readonly Member[]): Promise<Sockets> {
    const all = members.map(async (member) =>
      ((await this.#sample(member, sampleSeconds)) ?? []).map((it) => ({ ...it, member })),
    );
    return (await Promise.all(all)).flat();
  }

  async findClients(
    serving: readonly Member[],
    rejections: readonly LoggedRejection[],
  ): Promise<FormerClients> {
    const hosts = [...byHost(await this.#sampleAll(serving)).values()].flatMap((own) => {
      const [first, ...others] = own.filter(isLasting);
      if (first === undefined) return [];
      const { kind, address } = first;
      // Muster's own probes have left closed connections from the server's host.
      const hasClosed = own.some((it) => !isLasting(it) && !(it.life === 'closed' && isLoopback(address)));
      return { kind, address, connections: 1 + others.length, hasClosed };
    });
    const causes = rejections.flatMap(({ cause, isRecent }) => (isRecent ? cause : []));
    return { hosts: hosts.slice(0, hostsMax), rejections: [...new Set(causes)], tested: [] };
  }

  /** The rejections that these servers have logged so far were those of their former processes. */
  ignoreLogged(names: readonly string[], rejections: readonly LoggedRejection[]): void {
    for (const name of names)
      for (const cause of ['tlsHandshake', 'authenticationFailed'])
        this.#loggedBefore.set(`${name} ${cause}`, 0);
    for (const { server, cause, atMs } of rejections)
      if (names.includes(server)) this.#loggedBefore.set(`${server} ${cause}`, atMs);
  }

  async judge(former: FormerClients, observed: Observed): Promise<ClientFindings> {
    if (former.hosts.length === 0) return { losses: [], stayed: [] };
    const { lasting, brief, missing } = await this.#observe(former, observed);
    const attempts = byHost(brief);
    const losses = observed.restarted.flatMap((member) => {
      const host = missing.find(
        (it) => (attempts.get(keyOf(it)) ?? []).filter((own) => own.member === member).length >= attemptsMin,
      );
      if (host === undefined) return [];
      const port = clientPorts(member.site).get(host.kind) ?? '';
      const text = messages.clientsCannotStay({ address: host.address, port, server: member.site.name });
      return { member, key: clientLossKey, kind: host.kind, text };
    });
    return {
      losses: [...losses, ...this.newRejections(former, observed)],
      stayed: lasting.filter(({ member }) => observed.restarted.includes(member)),
    };
  }

  /** Samples until every host without a monitor has its connections back, or has had the time to. */
  async #observe({ hosts }: FormerClients, { serving, restarted }: Observed) {
    const brief: Sockets[number][] = [];
    for (let count = 1; ; count += 1) {
      const last = await this.#sampleAll(serving);
      brief.push(...last.filter(({ life, member }) => life === 'brief' && restarted.includes(member)));
      const lasting = last.filter(isLasting);
      const [present, trying] = [
        byHost(lasting),
        byHost([...brief, ...last.filter(({ life }) => life === 'opened')]),
      ];
      const missing = hosts.filter(
        (it) => !it.hasClosed && (present.get(keyOf(it))?.length ?? 0) < it.connections,
      );
      const isTrying = count < samplesWithoutAttemptMax || missing.some((it) => trying.has(keyOf(it)));
      if (missing.length === 0 || !isTrying || count === samplesMax) return { lasting, brief, missing };
    }
  }

  /** A client that another server has since accepted may have left no trace but this one. */
  newRejections(
    former: FormerClients,
    { restarted, rejections }: Omit<Observed, 'serving'>,
  ): readonly ClientLoss[] {
    return rejections.flatMap(({ server, cause, atMs, message, isOfProcess }) => {
      const member = restarted.find(({ site }) => site.name === server);
      const isNew =
        isOfProcess && atMs > (this.#loggedBefore.get(`${server} ${cause}`) ?? Number.POSITIVE_INFINITY);
      // A failed handshake on a port that had no clients is not theirs.
      const hadClients =
        cause !== 'tlsHandshake' ||
        member?.site.client.mayUseTls ||
        former.hosts.some(({ kind }) => kind === 'secure');
      if (member === undefined || !isNew || !hadClients || former.rejections.includes(cause)) return [];
      const text = messages.clientsRejected({ server, message });
      return {
        member,
        key: clientLossKey,
        text,
        ...(cause === 'tlsHandshake' && { kind: 'secure' as const }),
      };
    });
  }
}

/** Opens a member's plaintext client port and its optional TLS port. */
import { readFileSync } from 'node:fs';
import { fail, ok, type Result } from '#base/result.ts';
import type { StopAsync } from '#base/scope.ts';
import type { MemberConfiguration } from '#engine/member/protocol/member-messages.ts';
import type { Trace } from '#engine/ports/trace.ts';
import type { Replica } from '#engine/replica/replica.ts';
import { type ClientServerOptions, serveClients, type TlsOptions } from '#engine/runtime/client-server.ts';
import { ConnectionCounter } from '#engine/runtime/connection-counter.ts';
import { clientConnectionCapacity } from '#engine/runtime/open-files.ts';
import { errorText } from '#i18n/error.ts';
import { type MemberFailure, portTaken } from './failures.ts';

interface ClientPortOptions {
  readonly replica: Pick<Replica, 'limits' | 'vitals'>;
  readonly accept: ClientServerOptions['accept'];
  readonly trace: Trace;
  readonly onRefused: (address: string, reason: string) => void;
}

export interface ClientPorts {
  /** Null if TLS is disabled or the port could not be opened. */
  readonly tlsPort: number | null;
  readonly stop: StopAsync;
}

export async function openClientPorts(
  { clientPort, tls, settings }: Pick<MemberConfiguration, 'clientPort' | 'tls' | 'settings'>,
  { replica, trace, accept, onRefused }: ClientPortOptions,
): Promise<Result<ClientPorts, MemberFailure>> {
  const systemLimit = clientConnectionCapacity();
  const limits = () => {
    const { connectionsMax, connectionsPerAddressMax } = replica.limits;
    return { connectionsMax: Math.min(connectionsMax, systemLimit), connectionsPerAddressMax };
  };
  const common = {
    trace,
    counter: new ConnectionCounter({ trace, limits, metrics: replica.vitals, onRefused }),
    accept,
  };
  try {
    const plain = await serveClients({ ...common, port: clientPort, tls: null });
    const { tlsClientAuth: clientAuth } = settings.clients;
    const secure = tls === null ? null : await openTlsPort({ ...tls, clientAuth }, common);
    return ok({
      tlsPort: secure?.port ?? null,
      stop: async () => {
        await Promise.all([plain.stop(), secure?.stop()]);
      },
    });
  } catch (failure) {
    return fail(portTaken(clientPort, errorText(failure)));
  }
}

/** A failure is only logged, because the member can still serve plaintext clients. */
async function openTlsPort(
  {
    port,
    authority,
    server,
    clientAuth,
  }: NonNullable<MemberConfiguration['tls']> & Pick<TlsOptions, 'clientAuth'>,
  common: Omit<ClientServerOptions, 'port' | 'tls'>,
): Promise<Awaited<ReturnType<typeof serveClients>> | null> {
  try {
    const tls = {
      keyAndCertificate: readFileSync(server, 'utf8'),
      authority: readFileSync(authority, 'utf8'),
      clientAuth,
    };
    return await serveClients({ ...common, port, tls });
  } catch (failure) {
    common.trace.emit('error', 'tlsPortNotOpen', { port, reason: errorText(failure) });
    return null;
  }
}

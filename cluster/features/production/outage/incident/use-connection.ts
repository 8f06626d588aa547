/** Checks that a saved connection is that of the examined servers, and asks those that need TLS for their status. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fail } from '#base/result.ts';
import { isServingStatus, parseStatus } from '#base/server-status.ts';
import { sendFourLetterWord } from '#client/four-letter-word.ts';
import { incidentErrors } from '#i18n/messages/incident.en.ts';
import { readEntry } from '../hosts/collection-files.ts';
import { isDown, isServing } from '../repair-plan/predicates.ts';
import type { Member } from '../repair-plan/situation.ts';
import { readProgress } from '../runner/commit-test.ts';
import { type Credentials, readSrvr, savedTarget } from '../runner/member-client.ts';
import { hostOf } from '../runner/step-runner.ts';
import type { RecoveryEnvironment } from './recovery-environment.ts';

type Examine = RecoveryEnvironment['examine'];
type Access = Credentials & Pick<RecoveryEnvironment, 'hosts' | 'operator' | 'incident'>;

const responseMsMax = 5_000;

export function withConnection(examine: Examine, access: Access): Examine {
  // The incident also names a connection that has no credentials.
  const name = access.connection ?? access.incident.state.connection;
  if (name === null) return examine;
  let isChecked = false;
  return async (folder, choices) => {
    const first = await examine(folder, choices);
    const hasNew = first.ok && (await addTlsResponses(folder, first.value.context.members, access));
    const examined = hasNew ? await examine(folder, choices) : first;
    if (!examined.ok || isChecked) return examined;
    const address = await findForeignAddress(name, examined.value.context.members, access);
    isChecked = address === undefined;
    if (address === undefined) return examined;
    access.incident.update({ connection: null });
    return fail(incidentErrors.foreignConnection({ name, address }));
  };
}

const targetsOf = (members: readonly Member[], access: Credentials & Pick<Access, 'hosts'>) =>
  members.flatMap((member) => {
    const host = hostOf(member, access.hosts);
    return host === undefined ? [] : { ...access, host, site: member.site };
  });

/** The collection script has no certificate. Returns whether the evidence has gained a response. */
export async function addTlsResponses(
  folder: string,
  members: readonly Member[],
  access: Credentials & Pick<Access, 'hosts'> & { readonly operator: Pick<Access['operator'], 'report'> },
): Promise<boolean> {
  const silent = members.filter(
    ({ site }) =>
      site.secureClient?.isOnly &&
      site.pid !== undefined &&
      readEntry(join(folder, site.name), 'srvr.txt') === '',
  );
  const added = targetsOf(silent, access).map(async (target) => {
    const asked = await readSrvr(target);
    const [{ name }, response] = [target.site, asked.ok ? asked.value : asked];
    if (response.ok)
      writeFileSync(join(folder, name, 'srvr.txt'), `==> ${name} <==\n${response.value}`, { mode: 0o600 });
    else access.operator.report(response.error.what);
    return response.ok;
  });
  return (await Promise.all(added)).includes(true);
}

/**
 * Names cannot show this, because clients may use an alias or a load balancer. A server of this ensemble reports a zxid
 * between those that its members report before and after. An address that does not answer shows nothing, and no step
 * uses it.
 */
async function findForeignAddress(
  name: string,
  members: readonly Member[],
  access: Access,
): Promise<string | undefined> {
  const target = savedTarget({ ...access, connection: name });
  if (!target.ok || !(members.some(isServing) || members.every(isDown))) return undefined;
  const { servers, tls, tunnel } = target.value;
  if ((await tunnel?.open())?.ok === false) return undefined;
  const responses = await Promise.all(
    servers.map(async (server) => {
      const response = await sendFourLetterWord(server, {
        word: 'srvr',
        tls,
        tunnel,
        deadlineMs: responseMsMax,
      });
      const status = response.ok ? parseStatus(response.value.text) : null;
      return isServingStatus(status) ? [{ ...server, zxid: status.zxid }] : [];
    }),
  ).finally(() => tunnel?.close());
  const [first] = responses.flat();
  if (first === undefined) return undefined;
  const now = (await Promise.all(targetsOf(members, access).map(readProgress))).flatMap(
    (it) => it?.zxid ?? [],
  );
  if (now.length === 0 && members.some(isServing)) return undefined;
  const lowest = members.some(isServing)
    ? Math.min(...members.filter(isServing).map((it) => it.memoryZxid ?? 0))
    : 0;
  const isOwn = responses.flat().some(({ zxid }) => zxid >= lowest && zxid <= Math.max(...now));
  return isOwn ? undefined : `${first.host}:${first.port}`;
}

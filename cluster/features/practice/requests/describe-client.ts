/** How a client is shown. A drill does not reveal which clients are its injected load. */

import type { ClientReference } from '#api/traffic/clients.ts';
import { hexId } from '#base/ids.ts';
import { accountMessages } from '#i18n/messages/account.en.ts';
import { requestsMessages } from '#i18n/messages/requests.en.ts';
import type { Client } from '../client-history/observed-client.ts';

export type DescribeClient = (client: Client) => ClientReference;

export const describeClient: DescribeClient = ({ reference }) => reference;

export const describeDrillClient: DescribeClient = ({ current }) => {
  if (current.role !== 'load') return current.reference;
  const [session] = current.sessions;
  const name = session
    ? accountMessages.application({ id: hexId(session.id) })
    : requestsMessages.earlierClients;
  return { ...current.reference, name, role: 'application' };
};

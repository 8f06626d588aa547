/** Command handlers for the failures of this ensemble and of past drill runs. */

import { fail, ok } from '#base/result.ts';
import type { Handlers } from '#control/console-server/handlers.ts';
import type { ConsoleDrills } from '#control/console-server/ports.ts';
import { accountErrors } from '#i18n/messages/account.en.ts';
import type { AccountService } from './account-service.ts';

export function accountHandlers(
  { drill, accounts }: { readonly drill: object | null; readonly accounts: AccountService },
  { recordings }: ConsoleDrills,
) {
  // The operator of a drill must find the cause. The debrief then reads the recording.
  const live = drill === null ? accounts : null;
  return {
    'account.list': async ({ run }) =>
      ok(
        run === null
          ? (live?.list() ?? [])
          : (await recordings.failures(run)).map(({ diagram, ...rest }) => rest),
      ),
    'account.read': async (input) => live?.read(input) ?? fail(accountErrors.withheld()),
    'account.check': async ({ path }) =>
      live === null ? fail(accountErrors.withheld()) : ok(live.clients.check(path)),
    'account.dismiss': async ({ id }) => live?.dismiss(id) ?? fail(accountErrors.withheld()),
    'account.lostWrites': async ({ id }) => live?.lostWrites(id) ?? fail(accountErrors.withheld()),
    'lanes.read': async (input) => accounts.lanes.read(input),
    'session.byMember': async () => ok(live?.clients.byMember() ?? []),
    'account.show': async ({ run, id }) =>
      run === null
        ? (live?.show(id) ?? ok(null))
        : ok((await recordings.failures(run)).find((failure) => failure.id === id) ?? null),
  } satisfies Handlers;
}

/** Command handlers for drills. They are here because the drill service depends on `app`. */

import { ok } from '#base/result.ts';
import type { Handlers } from '#control/console-server/handlers.ts';
import type { ConsoleDrills, FailureSource } from '#control/console-server/ports.ts';

export function drillHandlers(drills: ConsoleDrills, source: FailureSource) {
  return {
    'drill.list': (input) => drills.list(input),
    'drill.show': (input) => drills.show(input),
    'drill.start': (input) => drills.start(input),
    'drill.read': async () => ok(drills.read()),
    'drill.installZooKeeper': () => drills.installZooKeeper(),
    ...drills.operator,
    'drill.history': (input) => drills.history(input),
    'drill.report': (input) => drills.report(input),
    'drill.document': (input) => drills.document(input),
    'drill.files': () => drills.files.list(),
    'drill.source': (input) => drills.files.source(input),
    'drill.check': (input) => drills.files.check(input),
    'drill.save': (input) => drills.files.save(input),
    'drill.delete': (input) => drills.files.remove(input),
    'drill.draft': (input) => drills.authoring.draft(input, source),
    'drill.saveFailure': (input) => drills.authoring.save(input, source),
    'drill.test': (input) => drills.test(input),
    'drill.import': (input) => drills.sharing.import(input),
    'drill.players': () => drills.sharing.players(),
    'drill.deletePlayer': (input) => drills.sharing.deletePlayer(input),
    'drill.campaigns': () => drills.campaigns.list(),
    'drill.beginCampaign': (input) => drills.campaigns.begin(input),
    'drill.deleteCampaign': (input) => drills.campaigns.remove(input),
  } satisfies Handlers;
}

/** IoT workload profile: gateways register devices, publish measurements and raise alerts. */
import { Ledger } from '../activities/ledger.ts';
import { Presence } from '../activities/presence.ts';
import { Registers } from '../activities/registers.ts';
import type { Profile } from './profile.ts';

const sites = ['harbour', 'mill', 'greenhouse', 'tower'];
const kinds = ['thermometer', 'valve', 'pump', 'door'];
const devicesPerGateway = 100;

export const iot: Profile = {
  name: 'things',
  client: 'gateway',
  folders: ['devices', ...sites.map((name) => `devices/${name}`), 'wanted', 'alerts'],
  activities: (root, clients) => {
    const alerts = new Ledger({
      folder: `${root}/alerts`,
      prefix: 'alert',
      clients,
      fields: (random) => ({
        site: random.pick(sites),
        what: random.pick(['too hot', 'too cold', 'battery low']),
      }),
    });
    const devicesByGateway = Array.from({ length: clients }, (_, gateway) => devicesOf(root, gateway));
    const presence = new Presence({
      pathsOf: ({ number }) => devicesByGateway[number] ?? [],
      folders: sites.map((name) => `${root}/devices/${name}`),
      fields: (random) => ({ celsius: random.below(400) / 10, battery: random.below(101) }),
    });
    const setpoints = new Registers({
      folder: `${root}/wanted`,
      names: sites,
      fields: (_, random) => ({ celsius: 15 + random.below(10) }),
      fallback: alerts,
    });
    return [
      { weight: 14, activity: presence },
      { weight: 4, activity: setpoints },
      { weight: 2, activity: alerts },
    ];
  },
};

function devicesOf(root: string, gateway: number): readonly string[] {
  return Array.from({ length: devicesPerGateway }, (_, index) => {
    const number = String(gateway * devicesPerGateway + index + 1).padStart(5, '0');
    return `${root}/devices/${sites[gateway % sites.length]}/${kinds[index % kinds.length]}-${number}`;
  });
}

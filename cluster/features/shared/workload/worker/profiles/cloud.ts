/** Cloud workload profile: service discovery, leader election and configuration. */
import { Ledger } from '../activities/ledger.ts';
import { Locks } from '../activities/locks.ts';
import { Presence } from '../activities/presence.ts';
import { Registers } from '../activities/registers.ts';
import type { Profile } from './profile.ts';

const services = ['checkout', 'catalogue', 'payments', 'search'];

export const cloud: Profile = {
  name: 'cloud',
  client: 'instance',
  folders: ['services', ...services.map((name) => `services/${name}`), 'leaders', 'config', 'deployments'],
  activities: (root, clients) => {
    const deployments = new Ledger({
      folder: `${root}/deployments`,
      prefix: 'deployment',
      clients,
      fields: (random) => ({
        service: random.pick(services),
        version: `3.${random.below(40)}.${random.below(10)}`,
      }),
    });
    const instances = new Presence({
      pathsOf: ({ name, number }) => [`${root}/services/${services[number % services.length]}/${name}`],
      folders: services.map((name) => `${root}/services/${name}`),
      fields: (random, { number }) => ({
        address: `10.1.${number % services.length}.${10 + number}:8080`,
        load: random.below(100),
      }),
    });
    const config = new Registers({
      folder: `${root}/config`,
      names: services,
      fields: (_, random) => ({ replicas: 1 + random.below(9), logLevel: random.pick(['info', 'warn']) }),
      fallback: deployments,
    });
    const leaders = new Locks({ folder: `${root}/leaders`, names: services, holdMs: 5_000 });
    return [
      { weight: 9, activity: instances },
      { weight: 5, activity: config },
      { weight: 4, activity: leaders },
      { weight: 2, activity: deployments },
    ];
  },
};

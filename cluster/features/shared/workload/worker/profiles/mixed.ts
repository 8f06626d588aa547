/** Mixed workload profile: an online shop with settings, orders, server registration and job locks. */
import { Ledger } from '../activities/ledger.ts';
import { Locks } from '../activities/locks.ts';
import { Presence } from '../activities/presence.ts';
import { Registers } from '../activities/registers.ts';
import type { Profile } from './profile.ts';

const goods = ['espresso', 'lamp', 'bicycle bell', 'notebook', 'umbrella', 'tea pot'];
const towns = ['Lisbon', 'Oslo', 'Pune', 'Quito', 'Riga'];

export const mixed: Profile = {
  name: 'shop',
  client: 'web',
  folders: ['settings', 'orders', 'servers', 'jobs'],
  activities: (root, clients) => {
    const orders = new Ledger({
      folder: `${root}/orders`,
      prefix: 'order',
      clients,
      fields: (random) => ({
        item: random.pick(goods),
        quantity: 1 + random.below(4),
        shipTo: random.pick(towns),
      }),
    });
    const settings = new Registers({
      folder: `${root}/settings`,
      names: ['free-shipping-from', 'checkout-timeout', 'basket-limit', 'search-depth', 'banner'],
      fields: (_, random) => ({ value: random.below(1_000) }),
      fallback: orders,
    });
    const servers = new Presence({
      pathsOf: ({ name }) => [`${root}/servers/${name}`],
      folders: [`${root}/servers`],
      fields: (random, { number }) => ({ host: `10.0.3.${11 + number}`, baskets: random.below(200) }),
    });
    const names = ['nightly-report', 'stock-count'];
    const jobs = new Locks({ folder: `${root}/jobs`, names, holdMs: 2_000 });
    return [
      { weight: 9, activity: settings },
      { weight: 6, activity: orders },
      { weight: 3, activity: servers },
      { weight: 2, activity: jobs },
    ];
  },
};

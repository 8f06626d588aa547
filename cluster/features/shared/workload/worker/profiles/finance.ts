/** Finance workload profile: account transfers, exchange rates and a journal. */
import { Ledger } from '../activities/ledger.ts';
import { Locks } from '../activities/locks.ts';
import { Registers } from '../activities/registers.ts';
import { Transfers } from '../activities/transfers.ts';
import type { Profile } from './profile.ts';

const owners = ['ada', 'blaise', 'carl', 'dorothy', 'emmy', 'fibonacci', 'grace', 'hypatia'];

export const finance: Profile = {
  name: 'bank',
  client: 'teller',
  folders: ['accounts', 'rates', 'journal', 'tasks'],
  activities: (root, clients) => {
    const journal = new Ledger({
      folder: `${root}/journal`,
      prefix: 'entry',
      clients,
      fields: (random) => ({ account: random.pick(owners), purpose: random.pick(['rent', 'wages', 'tax']) }),
    });
    const rates = new Registers({
      folder: `${root}/rates`,
      names: ['eur-usd', 'eur-gbp', 'usd-jpy', 'usd-cny'],
      fields: (_, random) => ({ rate: (9_000 + random.below(2_000)) / 10_000 }),
      fallback: journal,
    });
    const transfers = new Transfers({ folder: `${root}/accounts`, owners });
    const tasks = new Locks({ folder: `${root}/tasks`, names: ['settlement', 'interest'], holdMs: 2_000 });
    return [
      { weight: 8, activity: transfers },
      { weight: 5, activity: rates },
      { weight: 5, activity: journal },
      { weight: 2, activity: tasks },
    ];
  },
};

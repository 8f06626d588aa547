import { expect, it } from 'vitest';
import { LockHolders } from './lock-holders.ts';

it('keeps the places of new sessions when the earlier ends of the old ones are found', () => {
  const changes: string[] = [];
  const locks = new LockHolders((session, place, atMs) =>
    changes.push(`${atMs} ${session} ${place?.isHeld}`),
  );
  locks.set('/l/a__lock__0000000001', 'old-a', 1);
  locks.set('/l/b__lock__0000000003', 'old-b', 2);
  changes.length = 0;
  locks.set('/l/c__lock__0000000002', 'new-a', 20);
  locks.set('/l/b__lock__0000000003', 'new-b', 21);
  locks.release('/l/a__lock__0000000001', 'old-a', 10);
  locks.release('/l/b__lock__0000000003', 'old-b', 10);
  expect(changes.filter((it) => it.includes('new'))).toEqual([
    '20 new-a false',
    '21 new-b false',
    '20 new-a true',
  ]);
});

/** What every part of the form of a connection is given. */
import type { ConnectionWish } from '../../../cluster/api/connections.ts';

export interface WishFields {
  readonly wish: ConnectionWish;
  readonly onChange: (change: Partial<ConnectionWish>) => void;
}

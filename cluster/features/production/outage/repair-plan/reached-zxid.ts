/** Evidence, other than its files and its memory, that a server or its ensemble has reached a zxid. */
export interface ReachedZxid {
  /**
   * `client`: the server has refused a client that had seen the zxid. `connection`: the ensemble has served it to a
   * saved connection. In both cases, the transaction was committed.
   */
  readonly kind: 'log' | 'client' | 'collection' | 'connection';
  readonly zxid: number;
  readonly atMs: number | null;
  /** The text log, the time of the collection, or the name of the connection. */
  readonly source: string;
  /** The folder that the entry names. */
  readonly dataDir?: string | undefined;
  /** The server has since taken the history of a leader. */
  readonly isResynchronized: boolean;
  /** A person has accepted, on a connection, a loss that was found after this sign. */
  readonly isAccepted?: boolean;
  readonly served?: ServedState;
}

/** What a connection knows of the ensemble at its zxid. */
export interface ServedState {
  readonly znodes: number;
  /** A transaction with the time that its leader gave it. Another history has the same zxid at another time. */
  readonly stamp: { readonly zxid: number; readonly timeMs: number } | null;
  /** The connection has since found older data. */
  readonly isLost: boolean;
}

/** A sign, other than its files and its memory, that a server or its ensemble has reached a zxid. */
export interface ReachedZxid {
  /** `client`: the server has refused a client that had seen the zxid. */
  readonly kind: 'log' | 'client' | 'collection';
  readonly zxid: number;
  readonly atMs: number | null;
  /** The text log, or the time of the collection. */
  readonly source: string;
  /** The folder that the entry names. */
  readonly dataDir?: string | undefined;
  /** The server has since taken the history of a leader. */
  readonly isResynchronized: boolean;
}

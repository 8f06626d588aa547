/** The request to reproduce an outage on a local ensemble, from copies of its data directories. */

export interface OutageRequest {
  readonly paths: readonly string[];
  /** Names the copies relative to this folder. */
  readonly relativeTo?: string;
  readonly start: boolean;
  /** For the rehearsal of a plan: the original ids of the servers to start. By default, all are started. */
  readonly running?: readonly (number | null)[] | undefined;
  readonly signal: AbortSignal;
}

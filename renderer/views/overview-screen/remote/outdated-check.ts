/** Decides whether the last check before a restart still describes a monitored cluster. */

import type { RestartCheck } from '#api/outage/restart-check.ts';
import type { RemoteHealth } from '#api/remote/remote-status.ts';

/** `health` is undefined for a cluster that is not monitored. */
export const isOutdated = ({ checkedAtMs }: RestartCheck, health: RemoteHealth | undefined): boolean =>
  health?.changedAtMs !== undefined && health.changedAtMs > checkedAtMs;

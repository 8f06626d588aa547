// This import is allowed, because it loads nothing.
import type { limit } from '../../../control/supervisor/faults.ts';

export type Limit = typeof limit;

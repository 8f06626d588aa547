// Imports a type from the practice ensemble.
import type { limit } from '../../practice/recovery/limit.ts';

export type Limit = typeof limit;

// Imports a feature of the practice ensemble.
import { limit as imported } from '../../practice/recovery/limit.ts';

export const limit = imported;

// Imports a feature that imports this one.
import { limit } from '../recovery/limit.ts';

export const backupsMax = limit;

// Imports a feature that imports this one.
import { limit } from '../backups/limit.ts';

export const recoveriesMax = limit;

// Imports a feature that imports this one.
import { limit as imported } from '../outage/hosts/limit.ts';

export const limit = imported;

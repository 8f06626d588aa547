// Imports code for real clusters.
import { limit as imported } from '../../production/status/limit.ts';

export const limit = imported;

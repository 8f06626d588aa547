// Imports a feature that imports another stage of this one.
import { limit as imported } from '../../status/limit.ts';

export const limit = imported;

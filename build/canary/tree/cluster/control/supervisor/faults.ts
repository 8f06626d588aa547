// The supervisor may import fault injection.
import { limit as imported } from '../../engine/fault-injection/limit.ts';

export const limit = imported;

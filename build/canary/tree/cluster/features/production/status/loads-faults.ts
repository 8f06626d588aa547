// Loads fault injection through the supervisor.
import { limit as imported } from '../../../control/supervisor/faults.ts';

export const limit = imported;

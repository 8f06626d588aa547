/** The schema of a member id. */
import { z } from 'zod';

export const member = z.number().int().min(1).max(255);

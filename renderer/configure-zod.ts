/**
 * The Content Security Policy forbids the code generation that zod uses by default. Zod tries it when the first
 * schema is defined, which browsers report as a violation, so this module must be imported before any schema.
 */
import { z } from 'zod';

z.config({ jitless: true });

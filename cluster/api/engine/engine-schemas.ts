/** The schemas of engine names. They are apart from `engines.ts`, which the CLI loads without Zod. */
import { z } from 'zod';
import { embeddedEngineNames, engineNames } from './engines.ts';

export const embeddedEngineName = z.enum(embeddedEngineNames);
export const engineName = z.enum(engineNames);

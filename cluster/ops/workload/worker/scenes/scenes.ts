/** Workload profiles by name. */
import type { WorkloadProfile } from '../../../../api/workload.ts';
import { cloud } from './cloud.ts';
import { finance } from './finance.ts';
import { iot } from './iot.ts';
import { mixed } from './mixed.ts';
import type { Scene } from './scene.ts';

export const scenes: Readonly<Record<WorkloadProfile, Scene>> = { mixed, cloud, iot, finance };

/** The autopilot policies that each engine supports. */

import type { DisplayText } from '#i18n/message.ts';
import { type Capability, unavailableReason } from '../engine/engine-capabilities.ts';
import type { EngineName } from '../engine/engines.ts';
import type { AutopilotPolicy } from './autopilot.ts';

const requiredCapabilities: Partial<Record<AutopilotPolicy, Capability>> = {
  replaceLost: 'membership',
  replaceDiverged: 'membership',
  drainSlowDisk: 'memberActions',
  readOnlyWhenFull: 'settings',
  applySettings: 'settings',
};

/** Null if the engine supports the policy. */
export function policyUnavailableReason(engine: EngineName, policy: AutopilotPolicy): DisplayText | null {
  const capability = requiredCapabilities[policy];
  return capability === undefined ? null : unavailableReason(engine, capability);
}

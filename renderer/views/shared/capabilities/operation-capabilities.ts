/** The engine capability that each member operation needs. */
import type { Capability } from '#api/engine/engine-capabilities.ts';
import { unavailableReason } from '#api/engine/engine-capabilities.ts';
import type { EngineName } from '#api/engine/engines.ts';
import type { MemberOperation } from '#renderer/store/operation.ts';

const capabilities: Partial<Record<MemberOperation | 'promote' | 'remove', Capability>> = {
  transfer: 'memberActions',
  campaign: 'memberActions',
  snapshot: 'memberActions',
  promote: 'membership',
  replace: 'membership',
  remove: 'membership',
};

export function isSupported(engine: EngineName, operation: keyof typeof capabilities | undefined): boolean {
  const capability = operation && capabilities[operation];
  return capability === undefined || unavailableReason(engine, capability) === null;
}

/** Whether a drill can run on an operating system. */
import type { LocalText } from '../api/drills.ts';
import type { FaultKind } from '../api/faults.ts';
import { isFaultSupported } from '../fault/catalogue.ts';
import type { Drill } from './drill-file.ts';

/** Null if the drill can run on this `process.platform`. */
export function unavailableReason(drill: Drill, platform: string): LocalText | null {
  const missing = [...drill.preparation, ...drill.method, ...drill.decoys]
    .flatMap((step): FaultKind[] => {
      if ('fault' in step) return [step.fault.kind];
      return 'command' in step && step.command === 'member.pause' ? ['pause'] : [];
    })
    .find((kind) => !isFaultSupported(kind, platform));
  if (missing === undefined) return null;
  const system = platform === 'win32' ? 'Windows' : platform;
  return {
    en: `Not available on ${system}: the "${missing}" fault is not supported.`,
    zh: `在 ${system} 上不可用：不支持“${missing}”故障。`,
  };
}

/** The messages between the supervisor and the proxy process. Each command calls a method of `ServerNetwork`. */

import type { MemberReport } from '#api/ensemble/ensemble.ts';
import type { MemberFaults } from '#api/faults/definition/member-faults.ts';
import type { MemberRecord } from '#control/supervisor/ensemble-file.ts';
import type { TrafficReport } from '#engine/observation/traffic-report.ts';

export interface ProxyConfiguration {
  readonly members: readonly Pick<MemberRecord, 'id' | 'clientPort'>[];
  readonly ports: Readonly<Record<string, number>>;
}

export type ProxyCommand =
  | ({ readonly kind: 'configure' } & ProxyConfiguration)
  | { readonly kind: 'serverStarted' | 'serverExited' | 'readLinks'; readonly id: number }
  | { readonly kind: 'serverReady'; readonly id: number; readonly targetPort: number }
  | { readonly kind: 'setFaults'; readonly faults: Readonly<Record<number, MemberFaults>> };

export type ProxyRequest = ProxyCommand & { readonly request: number };

/** Sent when the command has taken effect. */
export interface ProxyResponse {
  readonly request: number;
  /** Only in the response to `readLinks`. */
  readonly links?: MemberReport['links'];
}

export type ProxyMessage = ProxyResponse | { readonly traffic: TrafficReport };

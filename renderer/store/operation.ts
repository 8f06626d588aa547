/** Asynchronous operations that are tracked with a notice. */
export type MemberOperation =
  | 'start'
  | 'stop'
  | 'kill'
  | 'pause'
  | 'resume'
  | 'restart'
  | 'isolate'
  /** Transfers leadership to the member. */
  | 'transfer'
  /** Makes the member start an election. */
  | 'campaign'
  | 'snapshot'
  /** Discards the member's data directory and re-adds the member with an empty one. */
  | 'replace';

export type DrillAction = 'begin' | 'declare' | 'hint';

export type Operation =
  | { readonly kind: 'member'; readonly operation: MemberOperation; readonly member: number }
  | { readonly kind: 'heal' }
  | { readonly kind: 'settings' }
  | { readonly kind: 'backup' }
  | { readonly kind: 'drill'; readonly action: DrillAction }
  | { readonly kind: 'preferences' }
  | { readonly kind: 'storedData' }
  | { readonly kind: 'znode.create'; readonly path: string }
  | { readonly kind: 'znode.set'; readonly path: string }
  | { readonly kind: 'znode.setAcl'; readonly path: string }
  | { readonly kind: 'znode.delete'; readonly path: string };

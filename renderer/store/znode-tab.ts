/** The tabs of a znode pane. */

export type ZnodeTab = 'data' | 'acl' | 'history' | 'changes' | 'stat' | 'difference';

/**
 * The strings that JSON, stored files and drill files spell differently from the manual. Each key is the standard name,
 * and each value the released spelling, which must never change.
 */
export const released = {
  /** The kinds of fault. */
  fault: {
    oneWayPartition: 'cutOneWay',
    partialPartition: 'cutPartly',
    tornWrite: 'tearTail',
    ignoreFsync: 'lieAboutSync',
    addInvalidMember: 'misuseMembership',
    startRemovedMember: 'zombie',
    disruptApply: 'spoilApply',
  },
  /** The modes of the fault `addInvalidMember`. */
  invalidMember: {
    duplicate: 'twice',
  },
  /** The components that can be repaired. */
  component: {
    removedMembers: 'strays',
  },
  /** The policies of the autopilot. */
  policy: {
    drainSlowDisk: 'leaveSickDisk',
    replaceDiverged: 'mendDiverged',
  },
  /** The root causes of drills. The diagnosis of a real outage has the two corruptions too. */
  cause: {
    processTerminated: 'processEnded',
    plannedMaintenance: 'plannedWork',
    corruptLog: 'damagedLog',
    corruptSnapshot: 'damagedSnapshot',
    clockSkew: 'clockWrong',
    misconfiguration: 'wrongConfiguration',
    removedMemberRunning: 'removedMemberBack',
  },
  /** The unsafe actions in a drill. */
  unsafeAction: {
    deletedWithoutArchive: 'wipedWithoutArchive',
    truncatedRecoverableLog: 'cutLogWithPeer',
    rebuiltWithoutNewEpoch: 'restoredWithoutBump',
  },
  /** The commands of the API. Each key is the standard name without its dot. */
  command: {
    changeStart: 'change.begin',
    changeAbort: 'change.abandon',
    componentRepair: 'site.repair',
    directoryModify: 'directory.act',
    recoveryInspect: 'recovery.survey',
    recoveryPlanRebuild: 'recovery.planRefounding',
    recoveryRebuild: 'recovery.refound',
    znodeGetAt: 'znode.past',
  },
  /** The probes of drill files. */
  probe: {
    findings: 'reasons',
    healthyVoters: 'working',
    failureTolerance: 'tolerance',
    membershipChange: 'change',
    settingsApplied: 'settingsInForce',
    memberHealthy: 'works',
    membership: 'standing',
    applying: 'applies',
  },
  /** The health findings. */
  finding: {
    memberUnresponsive: 'memberSilent',
    linkDown: 'linkDead',
    diskError: 'diskTrouble',
    clockSkew: 'clockOff',
    removedMemberRunning: 'removedKnocks',
    znodesDeleted: 'znodesGone',
    learnerNotPromoted: 'learnerWaits',
  },
  /** The states of a member. */
  memberState: {
    creating: 'making',
    absent: 'gone',
  },
  /** The values of the probe `subtree`. */
  subtreeState: {
    deleted: 'gone',
  },
  /** The values of the probe `serverList`. */
  serverListState: {
    current: 'present',
  },
  /** The values of the probe `autopilot`. */
  autopilotState: {
    idle: 'quiet',
    escalated: 'asks',
  },
  /** The outcomes of a drill's variant with the autopilot. */
  autopilotOutcome: {
    resolves: 'solves',
    escalates: 'asks',
  },
  /** The modes of a drill. */
  drillMode: {
    automatic: 'active',
    manual: 'passive',
  },
  /** The kinds of events. */
  event: {
    healFailed: 'faultStuck',
    logTruncated: 'tailCut',
    changeStarted: 'changeBegun',
    recoveryStarted: 'recoveryBegun',
    rebuildStarted: 'refoundingBegun',
    rebuildFinished: 'refoundingFinished',
    rebuildFailed: 'refoundingFailed',
    transferAborted: 'transferGivenUp',
    alertRaised: 'troubleFound',
    internalError: 'defectFound',
    autopilotEscalated: 'autopilotNeedsPerson',
  },
  /** The names of a rebuild: as a recovery method and a CLI command, and as an operation and its folder. */
  rebuild: {
    method: 'refound',
    operation: 'refounding',
  },
  /** How the clients of a workload learn the servers. */
  serverList: { dynamic: 'members', static: 'first' },
  /** The steps that undo a fault. */
  undoStep: { stopRemovedMember: 'endZombie' },
  /** The metrics. */
  metric: {
    clientFailures: 'clientTroubles',
  },
  /** The steps of a membership change. */
  changeStep: {
    removeMember: 'removeSeat',
  },
  /** The reasons for which a member exits. */
  exitReason: {
    removedMember: 'removedSeat',
  },
  /** The kinds of message on the WebSocket. */
  serverMessage: {
    viewError: 'trouble',
  },
} as const;

/** English messages for the experiments of the Overview and the explanation of a failure. */
export const en = {
  'experiment.title': 'Experiments',
  'experiment.moreFaults': 'More faults',
  'experiment.killLeader': 'Kill the leader',
  'experiment.killLeader.question': 'Who takes over, and how fast?',
  'experiment.killLeader.watch':
    'Watch the crown and the term in the ring: the others elect a new leader if they are a majority.',
  'experiment.killLeader.watch@paxos':
    'Watch the crown and the ballot in the ring: the others elect a new leader if they are a majority.',
  'experiment.killLeader.watch@zookeeper':
    'Watch the crown and the epoch in the ring: the others elect a new leader if they are a majority.',
  'experiment.isolateLeader': 'Isolate the leader',
  'experiment.isolateLeader.question': 'Can there be two leaders?',
  'experiment.isolateLeader.watch':
    'Watch the cut links: the leader still runs but can commit nothing, and the others need a timeout to notice.',
  'experiment.loseQuorum': 'Lose the quorum',
  'experiment.loseQuorum.question': 'Why does a minority stop?',
  'experiment.loseQuorum.watch':
    'Watch the top bar: writes stop although a member may still run, and resume as soon as a majority is back.',
  'experiment.slowDisk': 'Slow a disk',
  'experiment.slowDisk.question': 'Does everyone have to wait?',
  'experiment.slowLink': 'Slow a link',
  'experiment.slowLink.question': 'Does everyone have to wait?',
  'experiment.slowFollower.watch':
    'Watch the slowed follower: a majority commits without it, so only its own clients wait.',
  'experiment.starting': 'Starting light traffic…',
  'experiment.busy': 'The traffic is starting or stopping',
  'experiment.repairFirst': 'Repair the ensemble first',
  'experiment.needsPeers': 'This needs at least three voters',
  'experiment.cancelled':
    'No fault was injected, because a member stopped working while the traffic started. Repair it and try again.',

  'outcome.title': 'What happened',
  'outcome.empty':
    'Nothing has failed yet. Run an experiment, or break a member from the ring, the command line or with kill. Muster explains each failure here. An experiment starts a few clients, which write only to a subtree of their own.',
  'outcome.stepThrough': 'Step through it',
  'outcome.failure': 'Failure',
  'outcome.recorded':
    'The members recorded these events. Steady replication and repeated attempts are left out.',
  'outcome.omitted': { one: 'So is 1 event in the middle.', other: 'So are {count} events in the middle.' },
  'outcome.noSteps': 'No recorded events are available for this failure',
  'outcome.unseen': 'Muster did not see how this problem began.',
  'outcome.cause': 'Cause',
  'outcome.election': 'Election',
  'outcome.repair': 'Repair',
  'account.service': 'Service',
  'account.data': 'Data',
  'account.clients': 'Clients',
  'account.losses': 'Lost or deleted data',
  'account.applications': 'Your clients',
  'account.ownClients': "Muster's clients",
  'account.events': 'Events',
  'account.discarded': 'Discarded entries',
  'account.compareLogs': "Compare the members' logs",
  'account.inLog': 'Show this place in the log',
  'account.restore': 'Restore {path}…',
  'account.moreClients': {
    one: '{count} more client was affected.',
    other: '{count} more clients were affected.',
  },
  'account.undismissed': 'Losses in other failures',
  'account.dismiss': 'Dismiss',
  'account.others': 'Other failures',
  'account.earlier': 'Earlier failure',
  'account.later': 'Later failure',
  'ring.client': '{name}, on member {member}',
  'ring.clientUnserved': '{name}, without service on member {member}',
  'ring.clients': '{total} clients on member {member}, {unserved} of them without service',
  'ring.legend.application': 'your client',
  'ring.legend.own': "Muster's client",
  'ring.legend.unserved': 'without service',
  'repair.quitUndoes': 'Quitting Muster also undoes the injection, and puts the files back.',
  'repair.next': 'Next step',
  'repair.undo': 'Undo the injection: {fault}',
  'repair.stopTraffic': 'Stop the traffic and check its writes',

  'sample.title': 'Sample data',
  'sample.add': 'Add it under {path}',
  'sample.show': 'Show it',
  'sample.remove': 'Remove it',
  'sample.added': 'Added {path}',
  'sample.removed': 'Removed {path}',

  'overview.details': 'Details',
  'overview.summary':
    'Member {member} leads: it sends every write to the others, and commits it once {majority} of {total} voters have stored it. Select a member to stop or pause it.',
  'overview.summaryNoLeader':
    'There is no leader, so no write can be committed. An election needs {majority} of {total} voters that can reach each other.',
  'overview.legend.vote': 'vote',
  'member.moreActions': 'More actions',
  'member.fewerActions': 'Fewer actions',
} as const;

/** English messages for the decision after a permanent quorum loss, and for the lists of lost writes. */
export const en = {
  'experiment.loseTwoDisks': 'Lose two disks',
  'experiment.loseMostDisks': 'Lose most disks',
  'experiment.loseDisks.question': 'What must a person decide, and what is lost?',
  'experiment.loseDisks.watch':
    'A shop stores its orders here. Muster takes a backup, lets a member fall behind, and then destroys the other disks.',

  'decision.open': 'Decide what to keep…',
  'decision.title': 'Too few disks are left for a quorum. Which copy of the data do you continue from?',
  'decision.why':
    'No program can know whether the lost disks will return, or which writes you can give up, so the autopilot stops here. If a disk can return, wait for it. The lists come from what Muster has seen the members acknowledge.',
  'decision.comparing': 'Comparing the remaining copies…',
  'decision.notNeeded': 'There is nothing to decide now. Close this dialog, and take the next step.',
  'decision.copies': 'What each copy still holds',
  'decision.acknowledged': 'Acknowledged writes',
  'decision.order': 'Oldest first',
  'decision.earlier': 'Earlier writes',
  'decision.member': 'Member {member}',
  'decision.backup': 'Backup of {time}',
  'decision.missing': 'Its data is lost',
  'decision.damaged': 'Its data is damaged',
  'decision.lacksNone': 'Has every write',
  'decision.lacksUnknown': 'Has every recorded write',
  'decision.lacks': { one: 'Lacks 1 write', other: 'Lacks {count} writes' },
  'decision.lacksAtLeast': { one: 'Lacks at least 1 write', other: 'Lacks at least {count} writes' },
  'decision.choices': 'Choices',
  'decision.recommended': 'Loses the least',
  'decision.running': 'Installing that copy and starting the members…',
  'decision.continue': 'Continue',
  'decision.done': 'Done: {choice}',

  'lostWrites.title': 'Lost writes',
  'lostWrites.meaning': 'The clients were told that these writes were stored. They must repeat them.',
  'lostWrites.operation': 'Write',
  'lostWrites.path': 'Path',
  'lostWrites.value': 'Value',
  'lostWrites.client': 'Client',
  'lostWrites.more': { one: 'and 1 more operation', other: 'and {count} more operations' },
  'lostWrites.onZooKeeper': 'The same steps on Apache ZooKeeper',
  'lostWrites.step.stop':
    'Stop every server, and keep those with new disks stopped. A majority of empty servers would elect a leader without the data.',
  'lostWrites.step.compare':
    'Save a copy of each remaining data directory. Compare their last zxids with that of the newest backup, and choose.',
  'lostWrites.step.install':
    'Give every server the chosen snapshot and logs as its only `version-2` folder. Each keeps its own `myid`.',
  'lostWrites.step.start':
    'Start the servers, and restart the clients: a server refuses a client that has seen a later zxid.',
  'lostWrites.step.ask': 'Ask the applications what they have written since. ZooKeeper keeps no such list.',
  'lostWrites.withMuster': 'Muster plans these steps for your own servers, and asks before each:',
} as const;

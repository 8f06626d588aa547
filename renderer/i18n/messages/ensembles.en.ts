/** English messages for the ensemble switcher. */
export const en = {
  'ensembles.switch': 'Switch ensemble',
  'ensembles.running': 'Running on this machine',
  'ensembles.noneRuns': 'None running. Start one with `muster up`.',
  'ensembles.shown': 'current',
  'ensembles.drill': 'Drill {drill}',
  'ensembles.drillRuns': 'Drill {drill} running',
  'ensembles.silent': 'not responding',
  'ensembles.detail': '{folder}, started {age}',
  'ensembles.namesake': '{name} · {folder}',
  'ensembles.goTo': 'Go to {name}',
  'ensembles.drillGone': 'The drill has ended and its ensemble was deleted. The data shown is {age} old.',
  'palette.group.ensembles': 'Ensembles',
} as const;

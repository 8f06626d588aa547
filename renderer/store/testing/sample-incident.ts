/** An open incident on which nothing runs, as the server describes it. */
import { incidentProgress } from '#api/outage/incidents.ts';
import { noon } from './samples.ts';

export const sampleIncident = (progress: object) => ({
  id: 'a',
  title: 'Incident',
  connection: 'orders',
  createdAtMs: noon,
  state: 'open',
  folder: '/a',
  origin: 'own',
  sources: [],
  sudo: false,
  protectedName: null,
  choices: {},
  values: {},
  run: 'none',
  progress: incidentProgress.parse(progress),
  rehearsal: null,
});

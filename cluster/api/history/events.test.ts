import { describe, expect, it } from 'vitest';
import { inChinese } from '#i18n/chinese.ts';
import { type DisplayText, termText } from '#i18n/message.ts';
import { engineNames } from '../engine/engines.ts';
import { autopilotPolicy } from '../ensemble/autopilot.ts';
import { changeStep } from '../ensemble/changes.ts';
import { settingName } from '../ensemble/setting-names.ts';
import { defaultSettings } from '../ensemble/settings.ts';
import { fault } from '../faults/faults.ts';
import { health } from '../findings/health.ts';
import { remoteStatus } from '../remote/remote-status.ts';
import { sampleFindings, untranslatedWords, valueNames } from '../testing/sample-findings.ts';
import { applicationProcessState } from '../workload/applications.ts';
import { eventKinds, eventText } from './events.ts';

function expectReadable(text: DisplayText): void {
  expect(valueNames(String(text)), String(text)).toEqual([]);
  expect(inChinese(text)).toMatch(/\p{Script=Han}/u);
  expect(untranslatedWords(inChinese(text)), inChinese(text)).toEqual([]);
}

describe('the text of events', () => {
  const facts = {
    fault: 'oneWayPartition',
    struck: '2',
    level: 'noQuorum',
    settings: 'preVote, clients.readOnlyMode',
    application: 'kafka',
    process: '1',
    state: 'outOfSync',
    act: 'sendClientsAway',
  };

  it.each(engineNames)('exists in both languages and shows no enum value on %s', (engine) => {
    for (const kind of eventKinds) {
      expectReadable(eventText({ kind, member: 2, facts }, engine));
    }
  });

  it('includes the finding of an alert or an escalation', () => {
    for (const finding of sampleFindings) {
      expectReadable(eventText({ kind: 'alertRaised', member: null, facts: {}, finding }, 'raft'));
      expectReadable(eventText({ kind: 'autopilotEscalated', member: null, facts: {}, finding }, 'raft'));
    }
  });

  it('names the policies that the autopilot runs', () => {
    const changed = (settings: string) =>
      String(eventText({ kind: 'settingsChanged', member: null, facts: { settings } }, 'raft'));
    expect(changed('autopilot off')).toBe('settings changed: autopilot off');
    expect(changed('autopilot drainSlowDisk')).toBe('settings changed: autopilot on for: Avoid slow disks');
  });
});

describe('the values that messages show', () => {
  it.each([
    ['fault kinds', fault.options.map((option) => option.shape.kind.value)],
    ['membership steps', changeStep.options],
    ['application states', applicationProcessState.options],
    ['health levels', [...health.shape.level.options, ...remoteStatus.shape.health.shape.level.options]],
  ])('include words in both languages for all %s', (_, values) => {
    for (const value of values) expectReadable(termText(value));
  });

  it('include a name for every setting and autopilot policy', () => {
    const settings = Object.entries(defaultSettings).flatMap(([name, value]) =>
      typeof value === 'object' && value !== null
        ? Object.keys(value).map((key) => `${name}.${key}`)
        : [name],
    );
    for (const name of [...settings, ...autopilotPolicy.options]) expectReadable(settingName(name));
  });
});

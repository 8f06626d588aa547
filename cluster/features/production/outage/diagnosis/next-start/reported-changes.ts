/** Gives each change that a collection reports to the rule that judges it. A change without a rule is "unknown". */
import type { RestartObstacle } from '#api/outage/restart-check.ts';
import { escapeControls } from '#base/command-text.ts';
import type { DisplayText } from '#i18n/message.ts';
import { nextStartMessages } from '#i18n/messages/next-start.en.ts';
import { securityMessages as messages } from '#i18n/messages/security.en.ts';
import type { Participant } from '../servers/ensemble.ts';
import { collected, collectedPaths } from '../servers/running-state.ts';
import { type Obstacles, obstaclesOfKind } from './obstacle.ts';
import { credentialFile, type FileName, storeNames } from './security/settings.ts';

const { untested } = obstaclesOfKind('configuration');

/** Every fact that reports a change has such a name. `XChanged` concerns the file in the fact `XFile`. */
export const changeFact = /^(?:edited|changed)[A-Z]|Changed$/;

/** Other checks judge these facts, and `pendingChanges` has its own sentences for them. */
const judgedFacts = ['editedConfig', 'editedFiles', 'editedMyid', 'changedJars'];

type Doubt = (change: { readonly subject: string }) => DisplayText;

/**
 * What clients could lose, which Muster cannot decide because it does not know their credentials. Null marks a file on
 * which only the servers depend, and which `securityObstacles` judges.
 */
const doubts: Readonly<Record<`${FileName}Changed` | 'changedSecrets', Doubt | null>> = {
  quorumChanged: null,
  quorumTrustChanged: null,
  quorumPasswordChanged: null,
  quorumTrustPasswordChanged: null,
  clientPasswordChanged: null,
  clientTrustPasswordChanged: null,
  jaasLearnerKeyTabChanged: null,
  jaasServerKeyTabChanged: null,
  clientChanged: messages.changedKeyStore,
  clientTrustChanged: messages.changedTrustStore,
  // The process may have a section for clients even if the file no longer has one.
  jaasChanged: messages.changedLogins,
  jaasClientsKeyTabChanged: messages.changedLogins,
  changedSecrets: messages.changedSecrets,
};

/** The settings that name these files. They identify a file that the next start no longer uses. */
const settingOfFile: Readonly<Record<string, string>> = {
  clientChanged: 'ssl.keyStore.location',
  clientTrustChanged: 'ssl.trustStore.location',
  jaasChanged: 'java.security.auth.login.config',
};

function subjectOf(server: Participant, fact: string): string {
  const subject = collectedPaths(server, fact.replace(/Changed$/, 'File'));
  return subject === undefined || subject === 'yes' ? escapeControls(settingOfFile[fact] ?? fact) : subject;
}

function reportedChanges(server: Participant) {
  const reported = Object.keys(server.manifest?.values ?? {}).filter(
    (fact) => changeFact.test(fact) && !judgedFacts.includes(fact) && collected(server, fact) !== undefined,
  );
  // Only an earlier check shows that the configuration has switched to a store that is older than the process.
  const switched = storeNames.flatMap((name) =>
    credentialFile(server, name).isChanged ? `${name}Changed` : [],
  );
  const rules: Readonly<Record<string, Doubt | null>> = doubts;
  return [...new Set([...reported, ...switched])].map((fact) => ({
    subject: subjectOf(server, fact),
    doubt: fact in rules ? rules[fact] : nextStartMessages.unjudgedChange,
    credentials: credentialsOf(server, fact),
    // If the file itself has not changed, the change is in the setting that gives its path.
    setting: reported.includes(fact) ? undefined : settingOfFile[fact],
  }));
}

/** A JAAS file with sections for the quorum alone is taken to have had no logins of clients. */
function credentialsOf(server: Participant, fact: string): RestartObstacle['credentials'] {
  if (fact.startsWith('client')) return 'tls';
  const isForQuorum = collected(server, 'jaasLearner') && !collected(server, 'jaasClients');
  return fact.startsWith('jaas') && !isForQuorum ? 'login' : undefined;
}

/** The files and settings that have changed, beside those in `editedFiles`. */
export const changedSubjects = (server: Participant): readonly string[] =>
  reportedChanges(server).map(({ subject }) => subject);

export const changeObstacles = (server: Participant): Obstacles =>
  reportedChanges(server).flatMap(({ subject, doubt, credentials, setting }) =>
    doubt
      ? untested(doubt({ subject }), {
          ...(credentials && { credentials }),
          ...(setting && { settings: [setting] }),
        })
      : [],
  );

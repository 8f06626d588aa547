/** Checks the JAAS file of a server's next start. The collection replaces each login with a keyed digest. */

import { escapeControls } from '#base/command-text.ts';
import { securityMessages as messages } from '#i18n/messages/security.en.ts';
import type { Ensemble, Participant } from '../../servers/ensemble.ts';
import { serverText } from '../../servers/names.ts';
import { collected, collectedWords, isConfigurationEdited } from '../../servers/running-state.ts';
import { type Obstacles, obstaclesOfKind } from '../obstacle.ts';
import { asPresenter, asVerifier, type Exchange } from './exchange.ts';
import { credentialFile, servingPeers } from './settings.ts';
import { connectingStage, nextStage, runningStages, sasl } from './stages.ts';

const { unsafe, untested } = obstaclesOfKind('configuration');

const sections = ['Learner', 'Server', 'Clients'] as const;
type Section = (typeof sections)[number];

const factsOf = (server: Participant, section: Section) => collectedWords(server, `jaas${section}`);
const digestsOf = (server: Participant, section: Section, prefix: string) =>
  factsOf(server, section).flatMap((it) => (it.startsWith(prefix) ? it.slice(prefix.length) : []));
const sentBy = (server: Participant) => digestsOf(server, 'Learner', 'sends-')[0];
const acceptedBy = (server: Participant) => digestsOf(server, 'Server', 'accepts-');
const jaasOf = (server: Participant) => credentialFile(server, 'jaas');
const usesOtherModule = (server: Participant, section: Section) =>
  factsOf(server, section).includes('otherModule');

/** Digests can be compared only if they have the same key, and if no value needs Java to expand it. */
const areComparable = (...servers: readonly Participant[]) =>
  servers.every(
    (it) =>
      jaasOf(it).state === 'usable' &&
      ![sentBy(it), ...acceptedBy(it)].includes('opaque') &&
      !usesOtherModule(it, 'Learner') &&
      !usesOtherModule(it, 'Server'),
  ) && new Set(servers.map((it) => collected(it, 'comparisonId'))).size === 1;

const loginExchange = (ensemble: Ensemble): Exchange => ({
  presented: jaasOf,
  verifying: jaasOf,
  verify(presenter, verifier) {
    const ids = { presenting: serverText(presenter), verifying: serverText(verifier) };
    if (areComparable(presenter, verifier))
      return acceptedBy(verifier).includes(sentBy(presenter) ?? '') ? [] : unsafe(messages.wrongLogin(ids));
    // A Kerberos login that works today keeps working while its file is unchanged.
    const isUnchanged = ![presenter, verifier].some((it) => jaasOf(it).isChanged);
    return isUnchanged && logsIn(presenter, ensemble) ? [] : untested(messages.loginUnknown(ids));
  },
  isInUse: (presenter) => logsIn(presenter, ensemble),
  presentsAlike: (server, witness) => areComparable(server, witness) && sentBy(server) === sentBy(witness),
  acceptsAlike: (server, witness) =>
    areComparable(server, witness) && acceptedBy(witness).every((it) => acceptedBy(server).includes(it)),
  reloads: () => false,
});

const logsIn = (server: Participant, ensemble: Ensemble) =>
  runningStages(sasl, server, ensemble).every((it) => it >= connectingStage);

/** What the start itself needs: a valid file, its sections, and a login with each of their modules. */
function startObstacles(server: Participant, ensemble: Ensemble, usesSasl: boolean): Obstacles {
  const { path, state, isChanged } = jaasOf(server);
  const file = escapeControls(path ?? '');
  const mayBeNew = isChanged || isConfigurationEdited(server);
  if (path === undefined) return usesSasl && mayBeNew ? unsafe(messages.missingJaas) : [];
  if (state === 'unusable' && isChanged) return unsafe(messages.unusableJaas({ file }));
  if (state === 'unusable') return untested(messages.unusableJaas({ file }));
  if (
    usesSasl &&
    mayBeNew &&
    [factsOf(server, 'Learner'), factsOf(server, 'Server')].some((it) => it.length === 0)
  )
    return unsafe(messages.missingSection({ file }));
  const isNewlyUsed = usesSasl && runningStages(sasl, server, ensemble).includes(0);
  return sections
    .filter((section) => usesSasl || section === 'Clients')
    .flatMap((section) => {
      const keyTab = credentialFile(server, `jaas${section}KeyTab`);
      if (keyTab.state === 'unusable')
        return unsafe(messages.unusableKeyTab({ file: escapeControls(keyTab.path ?? '') }));
      const isUntried = isChanged || keyTab.isChanged || (isNewlyUsed && section !== 'Clients');
      return isUntried && usesOtherModule(server, section)
        ? untested(
            messages.otherModule({ file: keyTab.isChanged ? escapeControls(keyTab.path ?? '') : file }),
          )
        : [];
    });
}

export function loginObstacles(server: Participant, ensemble: Ensemble): Obstacles {
  if (collected(server, 'startedAt') === undefined) return [];
  const stage = nextStage(sasl, server) ?? 0;
  const own = startObstacles(server, ensemble, stage > 0);
  const [exchange, peers] = [loginExchange(ensemble), servingPeers(server, ensemble)];
  if (own.length > 0 || stage === 0) return own;
  return peers.flatMap((peer) => {
    const connection = { server, peer, witnesses: [server, ...peers.filter((it) => it !== peer)] };
    const peerMayLogIn = runningStages(sasl, peer, ensemble).some((it) => it >= connectingStage);
    return [
      ...(stage >= connectingStage ? asPresenter(exchange, connection) : []),
      ...(peerMayLogIn ? asVerifier(exchange, connection) : []),
    ];
  });
}

/** Describes a phase in a few sentences, both for a printed plan and for one that Muster carries out. */
import { type PlanPhase, type PlanStep, planPhases } from '#api/outage/repair-plan.ts';
import { type DisplayText, joinText, uniqueTexts } from '#i18n/message.ts';
import { diagnosisMessages } from '#i18n/messages/diagnosis.en.ts';
import { incidentActions, incidentMessages as messages } from '#i18n/messages/incident.en.ts';
import { isInTurn } from './phases.ts';

type Kind = PlanStep['action'];

/** These actions are mentioned only in a phase that has nothing else. */
const minorKinds: readonly Kind[] = [
  'wait',
  'checkSpace',
  'transfer',
  'check',
  'createFolder',
  'previewImport',
  'collect',
];

const otherTexts = {
  check: messages.observe,
  previewImport: incidentActions.import,
  createFolder: messages.collectAgain,
  collect: messages.collectAgain,
  diagnose: messages.collectAgain,
  verify: messages.verify,
};

export function stepText(kind: Kind, servers: DisplayText): DisplayText {
  const text = { ...incidentActions, ...otherTexts }[kind];
  return typeof text === 'function' ? text({ servers }) : text;
}

/** Consecutive steps that are described together. */
interface Group<Server> {
  readonly kinds: Kind[];
  readonly servers: (Server | null)[];
}

/** Keeps the order of the steps. Consecutive servers with the same steps share their sentences. */
export function phaseText<Server>(
  name: PlanPhase,
  steps: readonly { readonly action: Kind; readonly member: Server | null }[],
  textOf: (kind: Kind, servers: readonly Server[]) => DisplayText,
): DisplayText {
  const major = steps.filter(({ action }) => !minorKinds.includes(action));
  const byServer: Group<Server>[] = [];
  for (const { action, member } of major.length > 0 ? major : steps) {
    const last = byServer.at(-1);
    if (last?.servers[0] !== member) byServer.push({ kinds: [action], servers: [member] });
    else if (last.kinds.at(-1) !== action) last.kinds.push(action);
  }
  const byKind = mergeEqual(byServer).flatMap(({ kinds, servers }) =>
    kinds.map((kind) => ({ kinds: [kind], servers })),
  );
  const sentences = mergeEqual(byKind).flatMap(({ kinds, servers }) =>
    kinds.map((kind) =>
      textOf(
        kind,
        [...new Set(servers)].filter((it) => it !== null),
      ),
    ),
  );
  const kinds = steps.map(({ action }) => action);
  return joinText([...(isInTurn(name, kinds) ? [messages.inTurn] : []), ...uniqueTexts(sentences)], ' ');
}

function mergeEqual<Server>(groups: readonly Group<Server>[]): readonly Group<Server>[] {
  const merged: Group<Server>[] = [];
  for (const { kinds, servers } of groups)
    if (String(merged.at(-1)?.kinds) === String(kinds)) merged.at(-1)?.servers.push(...servers);
    else merged.push({ kinds, servers: [...servers] });
  return merged;
}

export function printedPhases(
  steps: readonly PlanStep[],
): readonly { readonly name: PlanPhase; readonly text: DisplayText }[] {
  const textOf = (kind: Kind, ids: readonly number[]) => {
    const nameOf = (member: number) =>
      steps.find((it) => it.member === member)?.server ?? diagnosisMessages.serverWithId({ member });
    const servers = joinText(ids.map(nameOf), ', ');
    return kind === 'advice'
      ? messages.applyFix
      : stepText(kind, ids.length === 0 ? messages.onlyServer : servers);
  };
  return planPhases.flatMap((name) => {
    const own = steps.filter(({ phase }) => phase === name);
    return own.length === 0 ? [] : { name, text: phaseText(name, own, textOf) };
  });
}

/** The history of the Lab's ensemble in the sequence diagram, with the buttons that move through it. */
import { StepBack, StepForward } from 'lucide-react';
import { useMemo, useState } from 'react';
import type { DiagramRow } from '#api/history/accounts.ts';
import { messageParts, sentLabels } from '#features/practice/lab/diagram-row.ts';
import type { AlgorithmName, LabEvent } from '#features/practice/lab/model.ts';
import { progressOf, rewind, type Session, stepForward } from '#features/practice/lab/session.ts';
import { nameOf } from '#features/practice/lab/values.ts';
import type { World } from '#features/practice/lab/world.ts';
import { labText } from '#renderer/i18n/messages/lab.en.ts';
import { describeRow, SequenceDiagram } from './sequence-diagram.tsx';
import { ShortcutButton } from './shortcut-button.tsx';
import { useLabText } from './use-lab-text.ts';

export function LabDiagram(props: {
  readonly world: World;
  readonly session: Session;
  readonly onChange: (session: Session) => void;
}) {
  const text = useLabText();
  const { world, session, onChange } = props;
  const rows = useMemo(() => world.events.map((event) => rowOf(world.setup.algorithm, event)), [world]);
  const latest = rows.at(-1);
  // A new history selects its latest event.
  const [selection, select] = useState({ world, index: rows.length - 1 });
  return (
    <>
      <SequenceDiagram
        members={world.members.map(({ id }) => id)}
        rows={rows}
        selected={selection.world === world ? selection.index : rows.length - 1}
        onSelect={(index) => select({ world, index })}
        emptyText={text(labText.noEvents)}
        stepStart={
          progressOf(session) === 'diverged' ? null : (session.steps[session.stepIndex]?.start ?? null)
        }
        onRewind={(count) => onChange(rewind(session, count))}
        tools={<EventButtons session={session} onChange={onChange} />}
      />
      <p role="status" className="sr-only">
        {latest !== undefined && describeRow(text, latest, rows.length)}
      </p>
    </>
  );
}

function EventButtons({
  session,
  onChange,
}: {
  readonly session: Session;
  readonly onChange: (session: Session) => void;
}) {
  const text = useLabText();
  const { actions } = session;
  const later = stepForward(session);
  return (
    <div className="flex shrink-0 justify-end gap-1 border-t border-line px-1 py-0.5">
      <ShortcutButton
        shortcut="lab.back"
        tone="quiet"
        icon={<StepBack size="0.875rem" aria-hidden />}
        unavailable={actions.length === 0 ? text(labText.atStart) : null}
        onPress={() => onChange(rewind(session, actions.length - 1))}
      >
        {text(labText.previousEvent)}
      </ShortcutButton>
      <ShortcutButton
        shortcut="lab.forward"
        tone="quiet"
        icon={<StepForward size="0.875rem" aria-hidden />}
        unavailable={later === null ? text(labText.atEnd) : null}
        onPress={() => onChange(later ?? session)}
      >
        {text(labText.nextEvent)}
      </ShortcutButton>
    </div>
  );
}

function rowOf(algorithm: AlgorithmName, event: LabEvent): DiagramRow {
  const { action, envelope, outcome, before, after, roles, sentences } = event;
  const sent = sentLabels(algorithm, event.sent);
  const row = { member: after.id, roles, sentences, sent, advancesCommit: after.commit > before.commit };
  const status = action.kind === 'delay' ? 'delayed' : action.kind === 'duplicate' ? 'duplicated' : outcome;
  if (envelope !== null && status !== null) return { ...row, ...messageParts(algorithm, envelope, status) };
  const last = after.log.at(-1);
  const isProposal = action.kind === 'propose' && last !== undefined;
  return {
    ...row,
    message: null,
    title: isProposal ? labText.proposeValue({ value: nameOf(last) }) : labText[action.kind],
  };
}

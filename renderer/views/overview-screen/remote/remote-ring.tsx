/** The ring of a remote ensemble. It has no links or votes, because a client cannot observe them. */

import { useRef } from 'react';
import { remoteServerLag } from '#api/ensemble/lag.ts';
import type { RemoteEnsembleView } from '#api/remote/connections.ts';
import type { RemoteServerStatus } from '#api/remote/remote-status.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { useRowHeight } from '#renderer/ui/use-row-height.ts';
import { useSize } from '#renderer/ui/use-size.ts';
import type { MemberCondition } from '../../shared/member-display/member-state.ts';
import { progressForLag } from '../lag.ts';
import { MemberDisc, Patterns } from '../member-disc.tsx';
import { DiscLabel } from '../member-label.tsx';
import { computeRingLayout, ringPosition } from '../ring-geometry.ts';
import { useFormatShortState } from './server-state.tsx';

/** Only a refused connection shows that no process is listening. */
function conditionOf({ state }: RemoteServerStatus): MemberCondition {
  if (state.kind === 'notServing') return 'preCandidate';
  if (state.kind === 'unreachable' && state.problem === 'refused') return 'down';
  if (state.kind !== 'answered') return 'silent';
  return state.mode === 'leader' ? 'leader' : state.mode === 'read-only' ? 'preCandidate' : 'follower';
}

export function RemoteRing({ remote: { servers, health } }: { readonly remote: RemoteEnsembleView }) {
  const t = useTranslate();
  const formatState = useFormatShortState();
  const frame = useRef<HTMLDivElement>(null);
  const layout = computeRingLayout({ ...useSize(frame), rem: useRowHeight(1), members: servers.length });
  const observed = servers.map(
    (it): RemoteServerStatus => (health.unknownReason ? { ...it, state: { kind: 'unknown' } } : it),
  );
  // The table of servers has the same facts as text.
  return (
    <Panel
      title={t('clusters.ring')}
      aside={<span className="truncate text-xs text-ink-3">{t('clusters.ringHelp')}</span>}
    >
      <div ref={frame} aria-hidden className="relative mx-4 mb-2 min-h-44 grow">
        <svg
          width={layout.width}
          height={layout.height}
          className="absolute inset-0 overflow-visible"
          aria-hidden
        >
          <Patterns />
          {layout.width > 0 &&
            observed.map((server, index) => {
              const { number, state, isObserver } = server;
              const common = {
                condition: conditionOf(server),
                position: ringPosition(layout, index, servers.length),
              };
              return (
                <g key={number}>
                  <MemberDisc
                    {...common}
                    id={number}
                    radius={layout.radius}
                    problem={null}
                    isLearner={isObserver}
                    progress={progressForLag(remoteServerLag(server, servers)?.count ?? null)}
                    justElected={false}
                    selected={false}
                  />
                  <DiscLabel
                    {...common}
                    layout={layout}
                    title={formatState(server)}
                    lines={state.kind === 'answered' ? [{ text: state.zxid, isBad: false }] : []}
                  />
                </g>
              );
            })}
        </svg>
      </div>
    </Panel>
  );
}

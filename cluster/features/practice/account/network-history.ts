/** The links that were cut during a failure, and one cause for the faults that have cut them together. */

import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { TimeRange } from '#api/history/timeline.ts';
import { majorityOf } from '#base/majority.ts';
import {
  describeCuts,
  groupsOf,
  groupsText,
  type Network,
  peersOf,
} from '#features/shared/timeline/link-cuts.ts';
import { Track } from '#features/shared/timeline/spans.ts';
import { openingMessages as messages } from '#i18n/messages/opening.en.ts';
import { reaches } from '../timeline/local-timeline.ts';
import type { Cause } from './causes.ts';

const changesMax = 200;

export class NetworkHistory {
  readonly #track = new Track<Network>(changesMax, null);

  /** Null while no link is cut. */
  get latest(): Network | null {
    return this.#track.latest;
  }

  observe(view: EnsembleView, atMs: number): void {
    const cuts = view.members.flatMap((sender) =>
      view.members.flatMap((receiver) => {
        const isBlocked =
          sender.blocked.to.includes(receiver.id) || receiver.blocked.from.includes(sender.id);
        const isOneWay = sender.blocked.from.includes(receiver.id) || receiver.blocked.to.includes(sender.id);
        // Without a fault, only a health finding shows that two members are apart.
        const isCut = isBlocked || (!isOneWay && !reaches(sender, receiver.id, view));
        return isCut ? { from: sender.id, to: receiver.id } : [];
      }),
    );
    this.#track.set(atMs, cuts.length === 0 ? null : { members: view.members.map(({ id }) => id), cuts });
  }

  spans(range: TimeRange): readonly (TimeRange & Network)[] {
    return this.#track.spans(range);
  }
}

/** Describes a cause by the network that it has left, instead of by its faults. */
export function asNetworkCause(cause: Cause, network: Network): Cause {
  const groups = groupsOf(network);
  const isolated = network.members.filter(
    (member) => peersOf(network, member).length < majorityOf(network.members.length),
  );
  const ends = network.members.filter((id) => network.cuts.some(({ from, to }) => from === id || to === id));
  return {
    ...cause,
    members: isolated.length > 0 ? isolated : ends,
    text: () => describeCuts(network, cause.leader ?? null),
    label: () => (groups === null ? messages.linksMark : messages.splitMark({ groups: groupsText(groups) })),
  };
}

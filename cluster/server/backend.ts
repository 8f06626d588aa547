/** What a console server speaks for: an ensemble that Muster runs, or one that somebody else does. */
import type { ConsolePurpose } from '../api/messages.ts';
import type { View } from '../api/views.ts';
import type { Outcome } from './ports.ts';
import type { Feed, FeedSink } from './subscription.ts';

export interface Backend {
  readonly purpose: ConsolePurpose;
  /** Answers a command as a client sent it. */
  execute(command: { readonly name: string; readonly input: unknown }): Outcome<unknown>;
  /** Starts the feed of a view. */
  openFeed(view: View, sink: FeedSink): Feed;
}

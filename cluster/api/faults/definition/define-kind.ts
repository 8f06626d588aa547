/** What a kind of fault must define. The type checker rejects a definition that lacks a part or a text. */
import type { z } from 'zod';
import { type DisplayText, defineMessages, type LocalizedMessage } from '#i18n/message.ts';
import type { faultKinds as chineseTexts } from '#i18n/messages/fault-kinds.zh.ts';
import type { terms as chineseTerms } from '#i18n/messages/terms.zh.ts';
import type { Template } from '#i18n/template.ts';
import type { EngineName } from '../../engine/engines.ts';
import type { Link, LinkTargets } from './links.ts';
import type { LinkFault, MemberFaults, SessionFault } from './member-faults.ts';
import type { Component } from './settings.ts';

type Chinese = typeof chineseTexts;

/** The English texts of a kind. `fault-kinds.zh.ts` must have the same names, and `terms.zh.ts` the kind's own. */
export function defineTexts<
  Kind extends keyof Chinese & (keyof typeof chineseTerms | 'common'),
  const Templates extends Record<keyof Chinese[Kind], Template>,
>(kind: Kind, templates: Templates & Record<Exclude<keyof Templates, keyof Chinese[Kind]>, never>) {
  return defineMessages<Templates>(`faultKinds.${kind}`, templates);
}

/** The labels of the settings and choices that several kinds have. */
export const commonLabels = defineTexts('common', {
  peers: 'Peers',
  stateAfter: 'After injection',
  mode: 'Mode',
  running: 'restart the member',
  down: 'leave it stopped',
});

/**
 * `title` is the name in the console, `what` describes the kind, and `undo` continues the sentence "Undoing it …". The
 * other texts are the labels of its settings and choices, under their names.
 */
type Texts<Labelled extends PropertyKey> = Readonly<
  Record<'title' | 'what' | 'undo' | Labelled, LocalizedMessage>
>;
type ChoicesIn<Value> = Value extends string ? (string extends Value ? never : Value) : never;
type LabelledIn<Settings> = Exclude<
  keyof Settings | { [Name in keyof Settings]: ChoicesIn<Settings[Name]> }[keyof Settings],
  keyof typeof commonLabels
>;

/** The embedded implementation runs Raft and Paxos. */
export type Implementation = 'embedded' | 'zookeeper';

interface UnavailableSetting<Name> {
  readonly name: Name;
  /** The unavailable choices. If absent, only the default value is available. */
  readonly choices?: readonly string[];
  readonly reason: LocalizedMessage;
}

interface PreviewContext {
  /** The affected members, such as `members 1, 3`. */
  readonly members: string;
  /** These format a value for the reader's language. */
  readonly number: (value: number) => string;
  readonly duration: (ms: number) => string;
  readonly percent: (fraction: number) => number;
  readonly label: (choice: string) => DisplayText;
}

export interface KindDefinition<Fault, Setting = string, Labelled extends PropertyKey = never> {
  readonly texts: Texts<Labelled>;
  /** The labels that differ on an engine. */
  readonly labelsOn?: Partial<Record<EngineName, Readonly<Record<string, LocalizedMessage>>>>;
  /** Its group in the console. `control` covers clock, configuration and membership; `store` covers applying entries and client load. */
  readonly layer: 'process' | 'links' | 'disk' | 'control' | 'store';
  /**
   * - `one-time`: an action that the undo reverts.
   * - `persistent`: survives restarts until it is undone.
   * - `per-process`: ends when the affected process exits.
   */
  readonly lifetime: 'one-time' | 'persistent' | 'per-process';
  /** The component whose repair clears this fault, if any. */
  readonly component: Component | null;
  /** A real incident of this kind, or a tool that injects the same fault. */
  readonly anchor: string;
  /** Values of `process.platform`. */
  readonly systems: readonly ('linux' | 'darwin' | 'win32')[];
  /** Why an implementation lacks the kind. */
  readonly unavailable?: Partial<Record<Implementation, LocalizedMessage>>;
  readonly unavailableSettings?: Partial<Record<Implementation, readonly UnavailableSetting<Setting>[]>>;
  /** Why the settings do not fit together, or null. */
  readonly refusal?: (fault: Fault) => LocalizedMessage | null;
  /** The lasting condition of each target. `sinceMs` is the wall time of the injection. */
  readonly onMember?: (fault: Fault, sinceMs: number) => Partial<MemberFaults>;
  /** The lasting condition of links between members. */
  readonly onLinks?: {
    readonly affects: (fault: Fault, link: Link, targets: LinkTargets) => boolean;
    readonly effect: (fault: Fault) => Partial<LinkFault>;
  };
  /** The lasting condition of the targeted session, on every member. */
  readonly onSession?: (fault: Fault) => Omit<SessionFault, 'session'>;
  /** Its cause in an account, in lower case and without a period. `who` names the `count` members, or the client. */
  readonly account: (
    fault: Fault,
    subject: { readonly who: DisplayText; readonly count: number },
  ) => DisplayText;
  /** The sentence with which the console describes the fault before its injection. */
  readonly preview: (fault: Fault, context: PreviewContext) => DisplayText;
}

/** A fault is a lasting condition, an action in `features/practice/faults/apply-fault.ts`, or both. */
type Effect = { readonly hasAction: true } | { readonly onMember: object } | { readonly onLinks: object };

type SettingsOf<Schema extends z.ZodType> = Omit<z.output<Schema>, 'kind'>;

/** By default, a kind is available on every system. */
export function defineKind<
  Schema extends z.ZodType<{ readonly kind: string }>,
  HasAction extends boolean = false,
>(
  definition: Omit<
    KindDefinition<z.output<Schema>, keyof SettingsOf<Schema>, LabelledIn<SettingsOf<Schema>>>,
    'systems'
  > &
    Partial<Pick<KindDefinition<unknown>, 'systems'>> &
    Effect & { readonly schema: Schema; readonly hasAction?: HasAction },
): KindDefinition<z.output<Schema>, PropertyKey, LabelledIn<SettingsOf<Schema>>> & {
  readonly schema: Schema;
  readonly hasAction: HasAction;
} {
  const { systems = ['linux', 'darwin', 'win32'], hasAction = false } = definition;
  return { ...definition, systems, hasAction: hasAction as HasAction };
}

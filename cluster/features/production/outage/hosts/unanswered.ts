/** Names the programs and mounts that have not answered a script on a host. `time-limits.sh` reports them. */
import { escapeControls } from '#base/command-text.ts';
import { type DisplayText, uniqueTexts } from '#i18n/message.ts';
import { hostsMessages as messages } from '#i18n/messages/hosts.en.ts';
import type { HostOptions } from './host.ts';

const report = /^muster: No answer within (\d+) s: (mount|host|program|user|process) (.+)$/gm;

const subjects: Readonly<Record<string, (name: string) => DisplayText>> = {
  mount: (name) => messages.silentMount({ name }),
  host: (name) => messages.silentLookUp({ name }),
  program: (name) => `\`${name}\``,
  user: () => messages.silentUsers,
  process: () => messages.silentProcess,
};

export class UnansweredProbes {
  readonly #name: string;
  readonly #options: Pick<HostOptions, 'onProgress' | 'onNotice'>;
  /** A repair collects many times, and each would repeat the notice. */
  readonly #announced = new Set<string>();

  constructor(name: string, options: Pick<HostOptions, 'onProgress' | 'onNotice'>) {
    [this.#name, this.#options] = [name, options];
  }

  /** Announces those in a script's standard error, and returns a sentence for each. */
  read(output: string): readonly DisplayText[] {
    const { onProgress, onNotice = onProgress } = this.#options;
    const texts = uniqueTexts(
      [...output.matchAll(report)].map(([, seconds, kind = '', name = '']) =>
        messages.silentProbe({ name: this.#name, subject: subjects[kind]?.(escapeControls(name)), seconds }),
      ),
    );
    for (const text of texts) {
      if (!this.#announced.has(String(text))) onNotice(text);
      this.#announced.add(String(text));
    }
    return texts;
  }
}

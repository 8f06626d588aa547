/** Turns sources into hosts. It asks Docker and Kubernetes for names, but runs nothing on a server. */

import { createReadStream } from 'node:fs';
import { isIP } from 'node:net';
import { join, posix } from 'node:path';
import type { Outcome } from '#api/errors.ts';
import { escapeControls } from '#base/command-text.ts';
import { fail, ok } from '#base/result.ts';
import type { DisplayText } from '#i18n/message.ts';
import { hostsErrors, hostsMessages as messages } from '#i18n/messages/hosts.en.ts';
import { StartInspector } from '../start-inspection/inspect-start.ts';
import { valuesOf } from './collection-files.ts';
import type { ControlledHost } from './control.ts';
import { currentDockerContext, openContainer } from './docker-container.ts';
import { forward } from './forward.ts';
import type { Host, HostOptions } from './host.ts';
import { identityOf } from './identity.ts';
import { openMachine } from './machine.ts';
import type { Container, Platform } from './platform.ts';
import { currentKubernetesContext, openPods } from './pod.ts';
import { probeSecondsMax } from './program-runner.ts';
import { collectHost } from './run-collection.ts';
import { refused } from './run-sequence.ts';
import { formatSource, parseSource, type Source } from './sources.ts';
import { UnansweredProbes } from './unanswered.ts';

const containerPlatforms = {
  docker: { currentContext: currentDockerContext, open: openContainer },
  k8s: { currentContext: currentKubernetesContext, open: openPods },
};

export async function openHosts(sources: readonly string[], given: HostOptions): Outcome<readonly Host[]> {
  const parsed: Source[] = [];
  for (const source of sources.map(parseSource)) {
    if (!source.ok) return source;
    parsed.push(source.value);
  }
  const options = withSharedTerminal(given);
  const contexts: Partial<Record<Source['scheme'], Outcome<string>>> = {};
  async function open(source: Source): Outcome<readonly Platform[]> {
    const { scheme } = source;
    if (scheme === 'ssh' || scheme === 'local') return ok([openMachine(source, options)]);
    if (source.context !== undefined) return containerPlatforms[scheme].open(source, options);
    contexts[scheme] ??= containerPlatforms[scheme].currentContext(options);
    const context = await contexts[scheme];
    return context.ok ? open({ ...source, context: context.value }) : context;
  }
  const platforms: Platform[] = [];
  for (const opened of await Promise.all(parsed.map(open))) {
    if (!opened.ok) return opened;
    platforms.push(...opened.value);
  }
  const all = platforms.map(({ source }) => source);
  const hosts = platforms.map((platform) => createHost(platform, nameOf(platform.source, all)));
  const repeated = hosts.find(
    (host) => hosts.find(({ name }) => name.toLowerCase() === host.name.toLowerCase()) !== host,
  );
  return repeated === undefined ? ok(hosts) : fail(hostsErrors.repeatedSource({ source: repeated.id }));
}

/** The hosts work in parallel. Their questions are asked in turn and only once, and no progress overwrites one. */
export function withSharedTerminal(options: HostOptions): HostOptions {
  const answers = new Map<string, Promise<boolean>>();
  const { onProgress, onNotice = onProgress, onTrial = onNotice } = options;
  let isAsking = false;
  let hasAnnouncedTrial = false;
  async function ask(question: DisplayText): Promise<boolean> {
    await Promise.all(answers.values());
    isAsking = true;
    const answer = await options.allowHelper(question);
    isAsking = false;
    return answer;
  }
  return {
    ...options,
    allowHelper(question) {
      const answer = answers.get(String(question)) ?? ask(question);
      answers.set(String(question), answer);
      return answer;
    },
    onProgress(text) {
      if (!isAsking) onProgress(text);
    },
    onNotice,
    onTrial(text) {
      if (!hasAnnouncedTrial) onTrial(text);
      hasAnnouncedTrial = true;
    },
  };
}

/** Servers with the same short name are told apart by the words in which their sources differ, in any order. */
function nameOf(source: Source, all: readonly Source[]): string {
  const shortName = ({ scheme, name }: Source) =>
    (scheme === 'ssh' && isIP(name) === 0 ? name.replace(/\..*/, '') : name).replace(/[^\w.-]/g, '_') ||
    'local';
  const wordsOf = (it: Source) =>
    formatSource({ ...it, user: undefined }, it.config ? [] : ['dataDir']).split(/\W+/);
  const namesakes = all.filter((it) => shortName(it) === shortName(source)).map(wordsOf);
  const own = wordsOf(source).filter((word, index) => namesakes.some((words) => words[index] !== word));
  return [shortName(source), ...own].join('-');
}

async function* concatenate(paths: readonly string[]): AsyncIterable<Buffer> {
  for (const path of paths) yield* createReadStream(path);
}

function refusalOf({ refusal, mounts }: Container, folders: readonly string[]): DisplayText | null {
  const innermostFirst = [...mounts].sort((a, b) => b.path.length - a.path.length);
  const folder = folders.find(
    (it) => !innermostFirst.find(({ path }) => `${it}/`.startsWith(posix.join(path, '/')))?.isShared,
  );
  return refusal ?? (folder === undefined ? null : messages.notOnVolume({ folder: escapeControls(folder) }));
}

export function createHost(platform: Platform, name: string): ControlledHost {
  const { source, runner, container } = platform;
  let folders: readonly string[] = [];
  let identity: string | undefined;
  const inspector = new StartInspector();
  const unanswered = new UnansweredProbes(name, runner.options);
  const refusal = () => container && refusalOf(container, folders);
  return {
    id: formatSource(source),
    name,
    context: source.context ?? null,
    get identity() {
      return identity;
    },
    get refusal() {
      return refusal();
    },
    container: container && {
      async state() {
        const status = await container.status();
        if (!status.ok) return status;
        return ok(
          status.value.isStopped ? 'stopped' : status.value.startedAt === null ? 'restarting' : 'running',
        );
      },
      stop: async () => (refusal() === null ? container.stop() : refused(refusal())),
      start: container.start,
      describe: container.describe,
    },
    async run({ script, place, user, input = [], read, isProbe }) {
      const helper = place === 'files' ? await container?.helperShell() : undefined;
      if (helper?.ok === false)
        return { exitCode: null, output: `${helper.error.what} ${helper.error.todo}` };
      const command =
        helper === undefined ? platform.shell(['-c', script], user) : [...helper.value, '-c', script];
      return runner.run(command, {
        input: concatenate(input),
        secondsMax: isProbe ? probeSecondsMax : undefined,
        ...(read && { read }),
      });
    },
    ...(container && { publishedPorts: () => container.publishedPorts() }),
    forward: (client) => forward(platform, client),
    async collect(request) {
      const result = await collectHost(platform, name, { ...request, inspector, unanswered });
      const values = valuesOf(join(request.folder, name));
      identity = identityOf(values) ?? identity;
      if (values.has('dataDir'))
        folders = ['dataDir', 'dataLogDir', 'dataLink', 'dataLogLink'].flatMap(
          (key) => values.get(key) ?? [],
        );
      return result;
    },
    release: async () => container?.release() ?? [],
  };
}

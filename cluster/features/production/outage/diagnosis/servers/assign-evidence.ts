/** Decides which logs and documents belong to the same server or client. */

import { parseServerSetting } from '#base/server-setting.ts';
import {
  type Document,
  type Evidence,
  evidenceLimits,
  type LogStream,
  type Origin,
} from '../input/evidence.ts';
import { manifestOf } from '../input/manifest.ts';
import { mergeCopies } from './duplicates.ts';
import { entriesOf, Group } from './group.ts';
import { normalName, ownerNames, withoutRotation } from './owners.ts';

export function groupEvidence(evidence: Evidence): readonly Group[] {
  const collected = new Map(
    [...evidence.manifests.values()].map((manifest) => [
      manifest,
      Object.assign(new Group(manifest.values['name'] ?? manifest.folder), { manifest }),
    ]),
  );
  const groupOf = ({ file }: Origin) => {
    const manifest = manifestOf(evidence, file);
    return manifest && collected.get(manifest);
  };
  for (const stream of evidence.streams) groupOf(stream)?.add({ streams: [stream] });
  for (const document of evidence.documents) groupOf(document)?.add({ documents: [document] });
  const isLoose = (origin: Origin) => groupOf(origin) === undefined;
  const loose = groupByOwner({
    streams: evidence.streams.filter(isLoose),
    documents: evidence.documents.filter(isLoose),
  });
  return shareConfiguration(mergeCopies(mergeById([...collected.values(), ...loose])));
}

function lastIdOf(streams: readonly LogStream[]): number | null {
  const entries = streams.flatMap(entriesOf).filter(({ run }) => run.id !== null);
  return entries.reduce((a, b) => ((b.at ?? 0) >= (a?.at ?? 0) ? b : a), entries[0])?.run.id ?? null;
}

const writtenIdOf = ({ documents }: Group): number | undefined =>
  documents.flatMap((document) => (document.kind === 'myid' ? (document.id ?? []) : []))[0];

/**
 * `myid` is what the next start will use, but only the log shows whether the running process has read it. Servers of one
 * installation can share their log, so an id that belongs to another server on the machine does not count.
 */
function idOf(group: Group, groups: readonly Group[]): number | null {
  const { streams, documents, manifest } = group;
  const [logged, written, machine] = [lastIdOf(streams), writtenIdOf(group), manifest?.values['machine']];
  const isOfNeighbour = groups.some(
    (other) =>
      machine !== undefined && other.manifest?.values['machine'] === machine && writtenIdOf(other) === logged,
  );
  if (isOfNeighbour && written !== undefined) return written;
  const [reported] = documents.flatMap((document) =>
    document.kind === 'configuration' ? document.assignments.filter(({ name }) => name === 'serverId') : [],
  );
  return logged ?? written ?? (Number(reported?.value) || null);
}

function groupByOwner({ streams, documents }: Pick<Evidence, 'streams' | 'documents'>): readonly Group[] {
  const ownerOf = ownerNames([...streams, ...documents], (file) =>
    'kind' in file ? (file.kind === 'myid' ? file.id : null) : lastIdOf([file]),
  );
  const groups = new Map<string, Group>();
  const groupOf = (name: string, suffix = ''): Group => {
    const key = `${name.split('/').map(normalName).join('/')} ${suffix}`;
    const group = groups.get(key) ?? new Group(name);
    groups.set(key, group);
    return group;
  };
  // In the order of their times, rotated logs do not overlap those that are already in their group.
  const startOf = ({ observations, entries }: LogStream) => observations[0]?.entry.at ?? entries[0]?.at ?? 0;
  const rotations = listsBy(streams, ({ file, label }) => `${label} ${withoutRotation(file)}`);
  for (const stream of [...rotations.values()].flatMap((logs) =>
    logs.sort((a, b) => startOf(a) - startOf(b)),
  )) {
    const owner = ownerOf(stream);
    const own = { streams: [stream] };
    if (stream.writer === 'client')
      groupOf(stream.label || stream.file, stream.label || withoutRotation(stream.file)).add(own);
    else if (stream.isShared)
      for (const [id, part] of partsById(stream))
        groupOf(id === null ? owner : `server ${id}`).add({ streams: [part] });
    // Without a number in their names, the logs of several servers in one folder have the same owner.
    else if (!/\d/.test(owner) && groupOf(owner).isOtherProcess(new Group('').add(own)))
      groupOf(stream.file, withoutRotation(stream.file)).add(own);
    else groupOf(owner).add(own);
  }
  for (const inFile of listsBy(documents, ({ file, label }) => `${label} ${file}`).values()) {
    // A file with the responses of several servers does not say whose each one is.
    const responses = inFile.filter((document) => document.kind === 'status');
    const modes = new Set(responses.flatMap(({ mode }) => mode ?? []));
    const filtered = responses.filter(({ zxid, znodes }) => zxid !== null && znodes === undefined);
    const coversSeveralServers =
      responses.length > 2 || modes.size > 1 || (responses.length > 1 && filtered.length > 0);
    for (const [index, document] of inFile.entries()) {
      const isAnonymous = coversSeveralServers && document.kind === 'status' && document.label === '';
      const group = isAnonymous
        ? groupOf(`response in ${document.file}`, `${document.file} ${index}`)
        : groupOf(ownerOf(document));
      group.add({ documents: [document] });
    }
  }
  return [...groups.values()];
}

function listsBy<Item>(items: readonly Item[], keyOf: (item: Item) => string): ReadonlyMap<string, Item[]> {
  const lists = new Map<string, Item[]>();
  for (const item of items) {
    const list = lists.get(keyOf(item)) ?? [];
    if (list.push(item) === 1) lists.set(keyOf(item), list);
  }
  return lists;
}

function partsById(stream: LogStream): readonly (readonly [number | null, LogStream])[] {
  return [...new Set(entriesOf(stream).map(({ run }) => run.id))].map((id) => [
    id,
    {
      ...stream,
      observations: stream.observations.filter(({ entry }) => entry.run.id === id),
      entries: stream.entries.filter(({ run }) => run.id === id),
    },
  ]);
}

function mergeById(groups: readonly Group[]): readonly Group[] {
  const [idOfHost, idOnPort] = [idsByHost(groups), idsByPort(groups)];
  for (const group of groups) group.id = idOf(group, groups) ?? idOfHost(group) ?? idOnPort(group);
  const withId: Group[] = [];
  return groups.filter((group) => {
    if (group.id === null) return true;
    const same = withId.find((other) => other.id === group.id && !other.isOtherServer(group));
    if (same === undefined && withId.length < evidenceLimits.participants) withId.push(group);
    same?.add(group);
    return same === undefined;
  });
}

/** A configuration that belongs to no single server, and is the only one, is taken to be that of all. */
function shareConfiguration(groups: readonly Group[]): readonly Group[] {
  const [only, ...others] = groups.filter(({ documents }) =>
    documents.some(({ kind }) => kind === 'configuration'),
  );
  const isServer = (group: Group) => group.streams.some(({ writer }) => writer === 'server');
  const isOwnerless =
    only?.name === '' &&
    only.streams.length === 0 &&
    only.documents.every(({ kind }) => kind === 'configuration');
  if (!isOwnerless || others.length > 0 || !groups.some(isServer)) return groups;
  return groups.filter((group) => group !== only).map((group) => (isServer(group) ? group.add(only) : group));
}

const assignmentsOf = (documents: readonly Document[]) =>
  documents.flatMap((document) => (document.kind === 'configuration' ? document.assignments : []));

/** Finds the id of the only server line or logged peer that has a group's name as its host. */
function idsByHost(groups: readonly Group[]): (group: Group) => number | null {
  const ids = new Map<string, number | null>();
  const add = (host: string | undefined, id: number) => {
    const name = normalName(host ?? '');
    if (name !== '') ids.set(name, ids.has(name) && ids.get(name) !== id ? null : id);
  };
  for (const { documents, streams } of groups) {
    for (const { id, hosts } of assignmentsOf(documents).flatMap(
      ({ name, value }) => parseServerSetting(name, value) ?? [],
    ))
      add(hosts[0], id);
    for (const { values } of streams.flatMap(({ observations }) => observations))
      if (values['peer'] !== undefined) add(values['host'], Number(values['peer']));
  }
  return ({ name, streams }) =>
    streams.some(({ writer }) => writer === 'client')
      ? null
      : (ids.get(normalName(name.replace(/:\d+$/, ''))) ?? null);
}

/** Servers on one host differ in their client ports, which identifies the response from `HOST:PORT`. */
function idsByPort(groups: readonly Group[]): (group: Group) => number | null {
  const ids = new Map<string | undefined, number | null>();
  for (const group of groups) {
    const ports = assignmentsOf(group.documents).flatMap(({ name, value }) =>
      name === 'clientPort' ? [value] : [],
    );
    for (const port of new Set(ports)) ids.set(port, ids.has(port) ? null : idOf(group, groups));
  }
  return ({ name }) => ids.get(/:(\d+)$/.exec(name)?.[1]) ?? null;
}

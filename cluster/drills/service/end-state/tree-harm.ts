/** Finds the znodes that differ from their state before the fault, although the drill had no reason to change them. */

import { z } from 'zod';
import { encodedBytes } from '#api/bytes.ts';
import { type FaultRecord, fault } from '#api/faults/faults.ts';
import { applicationRoot } from '#api/workload/applications.ts';
import { escapeControls } from '#base/command-text.ts';
import { ancestorsOf, isWithin, nameOf, parentPath } from '#base/path.ts';
import { openAcl } from '#client/client.ts';
import { fieldOf } from '#drills/actions/action-context.ts';
import type { OtherWrites } from '#drills/actions/other-writes.ts';
import type { Drill } from '#drills/drill-file.ts';
import type { ScriptStep } from '#drills/drill-steps.ts';
import { rootOfExport } from '#drills/drill-tree.ts';
import { solutionsOf } from '#drills/solutions.ts';
import { znodesOfLoad } from '#engine/fault-injection/load-znodes.ts';
import type { DisplayText } from '#i18n/message.ts';
import { endStateMessages as messages } from '#i18n/messages/end-state.en.ts';
import { aclText, deniedAcl, fingerprint, type TreeState, type ZnodeState } from './read-tree.ts';

export interface TreeComparison {
  readonly drill: Drill;
  /** Substitutes the variables of the run. */
  readonly resolve: (value: unknown) => unknown;
  readonly before: TreeState;
  readonly after: TreeState;
  /** Later transactions were lost through the fault. Null if the drill expects no loss. */
  readonly recoverableZxid: string | null;
  readonly others?: Pick<OtherWrites, 'explains'>;
}

interface Step {
  readonly command: string;
  readonly path: string;
  readonly input: unknown;
}

type Aspect = 'existence' | 'value' | 'acl';

/** A rehearsal imports the user's tree here, so that it cannot collide with a drill's paths, such as `/config`. */
export const treeRoot = '/rehearsal';
const pathsListedMax = 5;
/** The root of the workload has a child of this name. */
const workloadMarker = 'run-by';
const emptyValue = fingerprint(new Uint8Array(0));
const writtenValue = z.union([
  z.object({ data: encodedBytes }).transform(({ data }) => Buffer.from(data.base64, 'base64')),
  z.object({ text: z.string() }).transform(({ text }) => Buffer.from(text)),
]);

/** A new znode is no harm, so a copy costs nothing. */
export function findTreeHarm(comparison: TreeComparison): readonly DisplayText[] {
  const { before, after } = comparison;
  const rules = new ZnodeRules(comparison);
  const isHidden = (path: string) => ancestorsOf(path).some((parent) => after.get(parent)?.acl === deniedAcl);
  const changed: Record<Aspect, string[]> = { existence: [], value: [], acl: [] };
  for (const [path, original] of before) {
    const current = after.get(path);
    if ((current === undefined && isHidden(path)) || rules.isWrittenByOthers(path)) continue;
    for (const aspect of differences(original, current))
      if (!rules.mayChange(path, aspect)) changed[aspect].push(path);
  }
  // The clients create all their znodes with the open ACL.
  for (const [path, { acl }] of after)
    if (
      !before.has(path) &&
      rules.isOfClients(path) &&
      acl !== aclText(openAcl) &&
      !rules.isWrittenByOthers(path)
    )
      changed.acl.push(path);
  return [
    ...describe(changed.existence, messages.znodesMissing),
    ...describe(changed.value, messages.valuesChanged),
    ...describe(changed.acl, messages.aclsChanged),
  ];
}

/** Names the znodes that the operator has created, and both values of those that the operator has changed. */
export function listTreeChanges(comparison: TreeComparison): readonly DisplayText[] {
  const { before, after } = comparison;
  const rules = new ZnodeRules(comparison);
  const own = [...after].filter(([path]) => !rules.isWrittenByDrill(path) && !rules.isWrittenByOthers(path));
  const ownRoots = comparison.drill.tree.map(rootOfExport);
  const show = (text = '') => escapeControls(JSON.stringify(text)).replaceAll('`', "'");
  const changed = own.flatMap(([path, current]) => {
    const original = before.get(path);
    // A report can be exported, so it quotes no value of the user's own tree.
    if (
      original === undefined ||
      isWithin(path, treeRoot) ||
      ownRoots.some((root) => isWithin(path, root)) ||
      !differences(original, current).includes('value')
    )
      return [];
    return messages.settingChanged({
      name: escapeControls(path),
      from: show(original.excerpt),
      to: show(current.excerpt),
    });
  });
  const created = own.flatMap(([path]) => (before.has(path) ? [] : path));
  return [...changed.slice(0, pathsListedMax), ...describe(created, messages.znodesCreated)];
}

/** Finds the loads whose feature flag is still on, although every solution of the drill stops them. */
export function findActiveCauses(
  comparison: TreeComparison,
  faults: readonly FaultRecord[],
): readonly DisplayText[] {
  const { drill, after, resolve } = comparison;
  const solutions = solutionsOf(drill).filter((steps) => steps.length > 0);
  return faults.flatMap(({ state, request: { fault: load } }) => {
    if (state !== 'active' || load.kind !== 'load' || load.flag === null) return [];
    const stopsLoad = (step: ScriptStep) =>
      'command' in step && (resolve(step.with['path']) === load.flag || step.with['component'] === 'load');
    const mustStop = solutions.length > 0 && solutions.every((steps) => steps.some(stopsLoad));
    return mustStop && after.get(load.flag)?.excerpt?.trim() === 'on'
      ? messages.causeActive({ flag: load.flag, path: load.path })
      : [];
  });
}

/**
 * Compares the trees before and after a restart. Clients and the servers may have written since, so a difference counts
 * only if no later transaction explains it.
 */
export function findRestartLoss(
  before: TreeState,
  after: TreeState,
  isJudged: (path: string, znode: ZnodeState) => boolean = () => true,
): DisplayText | null {
  const isDeletedLater = (path: string) =>
    [...ancestorsOf(path)]
      .filter((parent) => after.has(parent))
      .sort((a, b) => b.length - a.length)
      .slice(0, 1)
      .some((parent) => (after.get(parent)?.pzxid ?? 0) > (before.get(parent)?.pzxid ?? 0));
  const lost = [...before].flatMap(([path, original]) => {
    if (!isJudged(path, original)) return [];
    const current = after.get(path);
    if (current === undefined) return isDeletedLater(path) ? [] : path;
    if (current.mzxid > original.mzxid) return [];
    return current.mzxid < original.mzxid || differences(original, current).length > 0 ? path : [];
  });
  return describe(lost, messages.lostInRestart)[0] ?? null;
}

function differences(original: ZnodeState, current: ZnodeState | undefined): readonly Aspect[] {
  if (current === undefined) return ['existence'];
  const areBothRead = original.value !== null && current.value !== null;
  return [
    ...(areBothRead && original.value !== current.value ? (['value'] as const) : []),
    ...(original.acl === current.acl ? [] : (['acl'] as const)),
  ];
}

function describe(paths: readonly string[], message: typeof messages.znodesMissing): readonly DisplayText[] {
  if (paths.length === 0) return [];
  const listed = paths.toSorted().slice(0, pathsListedMax).map(escapeControls).join(', ');
  return [message({ count: paths.length, paths: paths.length > pathsListedMax ? `${listed}, …` : listed })];
}

/** The changes that the drill itself accounts for: those of its clients, its faults, its solutions and its conditions. */
class ZnodeRules {
  readonly #comparison: TreeComparison;
  readonly #clientRoots: readonly string[];
  /** Containers and znodes with a TTL, which the servers delete themselves. */
  readonly #expiring: readonly string[];
  readonly #injected: readonly Step[];
  /** The steps of the injection and of all solutions. */
  readonly #steps: readonly Step[];
  readonly #solutions: readonly Step[];
  readonly #loads: readonly Extract<z.infer<typeof fault>, { kind: 'load' }>[];
  readonly #checks: readonly Step[];

  constructor(comparison: TreeComparison) {
    const { drill, resolve, before } = comparison;
    const toStep = (command: string, args: unknown): Step => {
      const input = resolve(args);
      return { command, input, path: String(fieldOf(input, 'path')) };
    };
    const commandsIn = (steps: readonly object[]) =>
      steps.flatMap((step) => ('command' in step ? toStep(String(step.command), fieldOf(step, 'with')) : []));
    const injection = [...drill.method, ...drill.decoys];
    this.#comparison = comparison;
    this.#clientRoots = [
      ...[...before.keys()].filter((path) => nameOf(path) === workloadMarker).map(parentPath),
      applicationRoot(drill.workload.profile),
    ];
    this.#expiring = commandsIn(drill.preparation)
      .filter(({ command, input }) => command === 'znode.create' && fieldOf(input, 'mode') !== 'persistent')
      .map(({ path }) => path);
    this.#injected = commandsIn(injection);
    this.#solutions = commandsIn(solutionsOf(drill).flat());
    this.#steps = [...this.#injected, ...this.#solutions];
    this.#checks = drill.success.map(({ probe, with: args }) => toStep(probe, args));
    this.#loads = [
      ...commandsIn([...drill.preparation, ...injection]).map(({ input }) => input),
      ...injection,
    ]
      .map((step) => fault.safeParse(resolve(fieldOf(step, 'fault'))).data)
      .filter((parsed) => parsed?.kind === 'load');
  }

  isOfClients(path: string): boolean {
    return this.#clientRoots.some((root) => isWithin(path, root));
  }

  isWrittenByOthers(path: string): boolean {
    const { others, after } = this.#comparison;
    return others?.explains(path, { isMissing: !after.has(path) }) ?? false;
  }

  isWrittenByDrill(path: string): boolean {
    const isCreatedByFault =
      !this.#comparison.before.has(path) && this.#injected.some((step) => step.path === path);
    return (
      isWithin(path, '/zookeeper') ||
      this.isOfClients(path) ||
      this.#isVolatile(path) ||
      this.#hasInjectedValue(path) ||
      isCreatedByFault
    );
  }

  mayChange(path: string, aspect: Aspect): boolean {
    const isNamedBy = (steps: readonly Step[], command: RegExp) =>
      steps.some((step) => step.path === path && command.test(step.command));
    if (aspect === 'acl') return isNamedBy(this.#steps, /^znode\.(?:setAcl|create)$/);
    if (this.#isVolatile(path)) return true;
    // A success condition judges these znodes.
    if (isNamedBy(this.#checks, /^znode$/)) return true;
    if (this.#checks.some((check) => check.command === 'subtree' && isWithin(path, check.path))) return true;
    if (aspect === 'existence')
      return (
        isNamedBy(this.#steps, /^znode\.delete$/) ||
        this.#loads.some((load) => load.mode === 'deleteTree' && isWithin(path, load.path))
      );
    return (
      isNamedBy(this.#solutions, /^znode\.(?:set|create)(?:On)?$/) ||
      this.#loads.some(({ flag }) => flag === path) ||
      this.#hasInjectedValue(path)
    );
  }

  /** Whether the znode can change or disappear without any action of the operator. */
  #isVolatile(path: string): boolean {
    const { before, recoverableZxid } = this.#comparison;
    const original = before.get(path);
    const isLostByFault = recoverableZxid !== null && (original?.mzxid ?? 0) > Number(recoverableZxid);
    // The workload verifies the znodes that its clients write, but not their empty parents, which must not change.
    const isFixed = original?.value === emptyValue || nameOf(path) === workloadMarker;
    return (
      isLostByFault ||
      this.#expiring.includes(path) ||
      (this.isOfClients(path) && !isFixed) ||
      this.#loads.some((load) => znodesOfLoad(load).includes(path))
    );
  }

  #hasInjectedValue(path: string): boolean {
    const written = writtenValue.safeParse(this.#injected.findLast((step) => step.path === path)?.input);
    return written.success && fingerprint(written.data) === this.#comparison.after.get(path)?.value;
  }
}

/** Turns the repair that was made into the steps of a reference solution. */
import { faultCatalogue } from '#api/faults/catalogue.ts';
import type { FaultRecord } from '#api/faults/faults.ts';
import type { JournalCommand } from '#api/history/operator-journal.ts';
import { isWithin, rootPath } from '#base/path.ts';
import { type DisplayText, termText } from '#i18n/message.ts';
import { savedDrillMessages as messages } from '#i18n/messages/saved-drill.en.ts';
import { drillPropertiesOf } from '../command-properties.ts';
import { isDown, isMemberHealthy, memberOf, votersOf } from '../members.ts';
import type { Cast } from './cast.ts';
import type { FailureRecord } from './failure-record.ts';

type Step = Readonly<Record<string, unknown>>;
type Input = NonNullable<JournalCommand['input']>;

const changeDone: Step = { wait: { probe: 'membershipChange', tolerance: 'done' }, timeout: '3min' };
const otherRepairs: Readonly<Record<string, string>> = {
  memberStarted: 'member.start',
  memberResumed: 'member.resume',
  memberStopped: 'member.stop',
  changeFinished: 'change.start',
};
const destroysFiles = ['deleteFiles', 'flipBits', 'tornWrite', 'ignoreFsync'];
/** The bookkeeping of backups is no part of a repair. */
const ignored = /^(?:backup\.(?:schedule|import|delete|verify)|tree\.(?:giveUp|limitRate))$/;
/** Matches the properties whose values are ports or paths, which differ between ensembles. */
const ownSetting = /^server\.|(?:dir|port|file|path|location)$/i;
const configurationFiles: Readonly<Record<string, string>> = {
  'conf/zoo.cfg': 'ZooCfg',
  'conf/java.env': 'JavaEnv',
};

export class RepairCapture {
  readonly steps: Step[] = [];
  /** The steps that read the original configuration files before the fault is injected. */
  readonly preparation: Step[] = [];
  /** The same commands, with the members of this failure. */
  readonly commands: { readonly command: string; readonly input: Input }[] = [];
  readonly notCaptured: DisplayText[] = [];
  expectedLoss: Step | undefined;
  /** The number of the author's writes that the reference solution replaces with a restore or a file write. */
  writesByHand = 0;
  needsBackup = false;
  readonly #record: FailureRecord;
  readonly #cast: Cast;
  readonly #restored = new Set<string>();
  #working = 0;

  /** `causes` are the commands that have caused the failure. */
  constructor(record: FailureRecord, cast: Cast, causes: readonly (JournalCommand | undefined)[]) {
    this.#record = record;
    this.#cast = cast;
    const commands = record.commands.filter(
      (command) => !causes.includes(command) && !ignored.test(command.name),
    );
    const actions = [
      ...commands.map((command) => ({ atMs: command.atMs, add: () => this.#addCommand(command) })),
      ...record.account
        .filter(({ kind, by }) => kind === 'repair' && (by === 'autopilot' || by === 'outside'))
        .map((repair) => ({ atMs: repair.atMs, add: () => this.#addObserved(repair) })),
    ];
    for (const { add } of actions.sort((a, b) => a.atMs - b.atMs)) add();
    for (const { root } of record.harm.filter((harm) => !this.#restored.has(harm.root))) {
      this.notCaptured.push(messages.restoredByHand({ path: root }));
      this.#restore({ path: root, upTo: '$zxidBefore' });
    }
  }

  #run(command: string, input: Input, extra: Step = {}): void {
    this.commands.push({ command, input });
    this.steps.push({
      command,
      ...(Object.keys(input).length > 0 && { with: this.#cast.substitute(input) }),
      ...extra,
    });
    if (command === 'change.start' || command === 'change.continue') this.steps.push(changeDone);
  }

  #addCommand(command: JournalCommand): void {
    const { name, input, before } = command;
    // The author has waited for these members, and a script must too.
    const working = votersOf(before).filter(({ id }) => isMemberHealthy(before, id)).length;
    if (working > this.#working && this.steps.length > 0)
      this.steps.push({ wait: { probe: 'healthyVoters', tolerance: { min: working } }, timeout: '2min' });
    this.#working = working;
    if (name === 'heal' || name === 'fault.heal') this.#addUndo(command);
    else if (/^(?:znode|tree)\./.test(name) && this.#record.harm.length > 0) this.writesByHand += 1;
    else if (input === null || !this.#addOwn(name, input, command))
      this.notCaptured.push(messages.commandNotCaptured({ command: name }));
  }

  /** Returns false if the command means nothing on another ensemble. */
  #addOwn(name: string, input: Input, { atMs }: JournalCommand): boolean {
    const { member, path } = input;
    if (name.startsWith('recovery.')) return this.#addRecovery(name, input, atMs);
    if (name === 'backup.restore') return this.#addRestore(input);
    if (name === 'serverFile.write' && String(path) in configurationFiles)
      return this.#addOriginal(Number(member), String(path));
    if (name === 'serverFile.set' && ownSetting.test(String(input['name'])))
      return this.#addOriginal(Number(member), `conf/${input['file']}`);
    if (name === 'backup.take') this.#run(name, {});
    else if (name === 'serverFile.write' && String(path).endsWith('myid'))
      this.#run(name, { member, path, text: `${this.#cast.name(Number(member))}\n` });
    else if (name === 'component.repair') this.#run(name, { component: input['component'], member });
    else if (name.startsWith('znode.') && !this.#isLoadFlag(path)) return false;
    else if (['serverFile.write', 'session.expire'].includes(name) || !drillPropertiesOf(name).isScriptable)
      return false;
    else this.#run(name, 'version' in input ? { ...input, version: -1 } : input);
    return true;
  }

  /**
   * Replaces an ensemble-specific edit with a step that restores the original file. Returns false if the member had no
   * `misconfigure` fault, because the purpose of the edit is then unknown.
   */
  #addOriginal(member: number, path: string): boolean {
    const isMisconfigured = this.#record.faults.some(
      ({ request, members }) => request.fault.kind === 'misconfigure' && members.includes(member),
    );
    const role = this.#cast.name(member);
    if (!isMisconfigured || typeof role !== 'string') return false;
    const as = `${role.slice(1)}${configurationFiles[path]}`;
    if (this.preparation.some((step) => step['as'] === as)) this.writesByHand += 1;
    else {
      this.preparation.push({ command: 'serverFile.read', with: { member: role, path }, as });
      this.#run('serverFile.write', { member, path, text: `$${as}.text` });
    }
    return true;
  }

  #isLoadFlag(path: unknown): boolean {
    return this.#record.faults.some(({ request: { fault } }) => fault.kind === 'load' && fault.flag === path);
  }

  #addRecovery(name: string, input: Input, atMs: number): boolean {
    const started = this.#record.events.find(
      (event) => event.kind === 'recoveryStarted' && event.atMs >= atMs,
    );
    const survivor = input['survivor'] ?? started?.member;
    const as = 'preview';
    if (name === 'recovery.rebuild') {
      const source = {
        backup: '$backup.name',
        ...(input['discardSurvivor'] === true && { discardSurvivor: true }),
      };
      this.needsBackup = true;
      this.expectedLoss = { kind: 'backup' };
      this.#run('recovery.planRebuild', source, { as });
      this.#run(name, { ...source, plan: '$preview.plan' });
      return true;
    }
    if (typeof survivor !== 'number') return false;
    this.expectedLoss = { kind: 'survivors', of: this.#cast.names([survivor]) };
    this.#run(name === 'recovery.run' ? 'recovery.plan' : 'recovery.planServers', { survivor }, { as });
    this.#run(name, { ...(name !== 'recovery.run' && { survivor }), plan: '$preview.plan.id' });
    return true;
  }

  #addRestore({ path, existing, backup, upTo }: Input): boolean {
    const isWhole = path === rootPath && existing === 'replace';
    const harmed = this.#record.harm.filter(
      ({ root }) => isWithin(root, String(path)) || isWithin(String(path), root),
    );
    if (!isWhole && harmed.length === 0) return false;
    const usesBackup = upTo === null && backup !== null;
    this.needsBackup ||= usesBackup;
    if (isWhole) this.expectedLoss = { kind: 'backup', ...(harmed.length > 0 && { penalty: 15 }) };
    const source = usesBackup ? { backup: '$backup.name' } : { upTo: '$zxidBefore' };
    this.#restore({ path, ...(existing !== 'replace' && { existing }), ...source });
    for (const { root } of harmed) this.#restored.add(root);
    return true;
  }

  #restore(source: Input): void {
    this.#run('backup.plan', source, { as: 'plan' });
    this.#run('backup.restore', { ...source, confirm: '$plan.id' });
  }

  /** A player cannot undo a fault, so each gets the repair that has the same effect. */
  #addUndo(command: JournalCommand): void {
    const isUndone = ({ healedAtMs }: FaultRecord) =>
      healedAtMs !== null && healedAtMs >= command.atMs && healedAtMs <= command.endedAtMs;
    const started = new Set<number>();
    for (const { request, members } of this.#record.faults.filter(isUndone)) {
      const { kind } = request.fault;
      const { component, lifetime } = faultCatalogue[kind];
      if (destroysFiles.includes(kind))
        this.notCaptured.push(messages.undoNotCaptured({ fault: termText(kind) }));
      else if (component !== null)
        this.#run('component.repair', { component, member: members.length === 1 ? members[0] : null });
      for (const member of destroysFiles.includes(kind) ? [] : members) {
        const process = memberOf(command.before, member)?.process;
        if (process !== undefined && isDown(process)) started.add(member);
        else if (process?.kind === 'paused') this.#run('member.resume', { member });
        else if (lifetime === 'per-process') this.#run('member.restart', { member });
      }
    }
    // A repair can start its member itself.
    for (const member of started) this.#run('member.start', { member }, { expect: 'any' });
  }

  /** A repair by the autopilot or in a shell is known only by its effect. */
  #addObserved({ atMs, text, by }: FailureRecord['account'][number]): void {
    const event = this.#record.events.find(
      (it) => it.atMs >= atMs && it.kind in otherRepairs && it.member !== null,
    );
    const member = event?.member;
    const command = otherRepairs[event?.kind ?? ''];
    const isFirstInShell = by === 'outside' && !this.notCaptured.includes(messages.shellNotCaptured);
    if (isFirstInShell) this.notCaptured.push(messages.shellNotCaptured);
    if (command === undefined) this.notCaptured.push(messages.repairNotCaptured({ repair: text }));
    else
      this.#run(command, command === 'change.start' ? { change: { kind: 'replace', member } } : { member });
  }
}

/** Localized descriptions of a fault's effect and duration. */
import type { Fault, FaultOf, FaultRequest } from '#api/faults/faults.ts';
import { unreachable } from '#base/assert.ts';
import type { NumberFormats } from '#renderer/format/numbers.ts';
import type { Translate } from '#renderer/i18n/translate.ts';
import { choiceLabels } from './field-format.ts';

export interface FormatContext {
  readonly t: Translate;
  readonly formats: NumberFormats;
}

/** For example, `member 2` or `members 1, 3`. */
export function formatMemberList({ t }: Pick<FormatContext, 't'>, members: readonly number[]): string {
  const names = members.join(', ');
  return t('faults.members', { count: members.length, names });
}

export const clientEffects = {
  disconnect: 'faults.effect.disconnect',
  cut: 'faults.effect.cutClient',
  expire: 'faults.effect.expire',
  loseReply: 'faults.effect.loseReply',
} as const;

export function describeFaultEffect(
  context: FormatContext,
  fault: Fault,
  affected: readonly number[],
): string {
  const { t, formats } = context;
  const members = formatMemberList(context, affected);
  const time = formats.duration;
  const choice = (name: string) => choiceText(t, name);
  switch (fault.kind) {
    case 'kill':
      return t('faults.effect.kill', { members });
    case 'stop':
      return t('faults.effect.stop', { members });
    case 'pause':
      return t('faults.effect.pause', { members });
    case 'starve':
      return t('faults.effect.starve', {
        members,
        share: percent(fault.cpuShare),
        memory: formats.bytes(fault.memoryBytes),
      });
    case 'crashAt':
      return t('faults.effect.crashAt', { members, place: choice(fault.point) });
    case 'client':
      return t(clientEffects[fault.mode]);
    case 'slowDisk':
      return t('faults.effect.slowDisk', { members, time: time(fault.delayMs) });
    case 'writeErrors':
      return fault.mode === 'failing'
        ? t('faults.effect.diskFails', { members })
        : t('faults.effect.diskFull', { members, bytes: formats.bytes(fault.freeBytes) });
    case 'tornWrite':
      return t(fault.mode === 'logHeader' ? 'faults.effect.logHeader' : 'faults.effect.tornWrite', {
        members,
      });
    case 'flipBits':
      if (fault.part === 'recordLength') return t('faults.effect.recordLength', { members });
      return fault.part.endsWith('Epoch')
        ? t('faults.effect.lowerEpoch', { members, file: fault.part })
        : t('faults.effect.flipBits', { members, count: fault.bytes, place: choice(fault.part) });
    case 'ignoreFsync':
      return fault.powerCutAfterMs === null
        ? t('faults.effect.ignoreFsync', { members })
        : t('faults.effect.ignoredFsyncWithPowerLoss', { members, time: time(fault.powerCutAfterMs) });
    case 'deleteFiles':
      return t('faults.effect.deleteFiles', { members, what: choice(fault.files) });
    case 'skewClock':
      return t('faults.effect.skewClock', {
        members,
        offset: `${fault.offsetMs < 0 ? '−' : '+'}${time(Math.abs(fault.offsetMs))}`,
        rate: fault.rate,
      });
    case 'misconfigure':
      return describeMisconfiguration(t, fault, members);
    case 'addInvalidMember':
      return fault.mode === 'duplicate'
        ? t('faults.effect.addTwice', { members })
        : t('faults.effect.addUnreachable');
    case 'startRemovedMember':
      return t('faults.effect.startRemovedMember', { members });
    case 'disruptApply':
      return fault.mode === 'stall'
        ? t('faults.effect.stallApply', { members })
        : t('faults.effect.skipApply', { members, count: fault.entries, path: fault.path });
    case 'load':
      return describeLoad(context, fault, members);
    default:
      return describeLinkFault(context, fault, members);
  }
}

function choiceText(t: Translate, name: string): string {
  return t(choiceLabels[name] ?? 'faults.choice.anywhere');
}

function describeMisconfiguration(
  t: Translate,
  { setting, name, value }: FaultOf<'misconfigure'>,
  members: string,
): string {
  if (name === null) return t('faults.effect.misconfigure', { members, what: choiceText(t, setting) });
  const file = setting === 'property' ? 'zoo.cfg' : 'java.env';
  return t('faults.effect.setProperty', { members, name, value: String(value), file });
}

function describeLoad(
  { t, formats }: FormatContext,
  { mode, clients: count, perSecond: rate, path, sizeBytes }: FaultOf<'load'>,
  members: string,
): string {
  const size = formats.bytes(sizeBytes);
  if (mode === 'growTree') return t('faults.effect.growTree', { members, path, size });
  if (mode === 'publish') return t('faults.effect.publish', { members, path, size });
  return mode === 'holdConnections'
    ? t('faults.effect.holdConnections', { members, count })
    : t('faults.effect.load', { members, count, what: choiceText(t, mode), rate, path });
}

type LinkFault = Extract<
  Fault,
  {
    readonly kind:
      | 'partition'
      | 'oneWayPartition'
      | 'partialPartition'
      | 'delayLinks'
      | 'unreliableLinks'
      | 'throttleLinks'
      | 'breakConnections'
      | 'clientLinks';
  }
>;

function describeLinkFault({ t, formats }: FormatContext, fault: LinkFault, members: string): string {
  const time = formats.duration;
  switch (fault.kind) {
    case 'partition':
      return t('faults.effect.partition', { members });
    case 'oneWayPartition':
      return fault.direction === 'to'
        ? t('faults.effect.cutTo', { members })
        : t('faults.effect.cutFrom', { members });
    case 'partialPartition':
      return t('faults.effect.partialPartition', { members });
    case 'delayLinks':
      return t('faults.effect.delayLinks', {
        members,
        time: time(fault.delayMs),
        jitter: time(fault.jitterMs),
      });
    case 'unreliableLinks':
      if (fault.duplicate === 0 && fault.reorder === 0)
        return t('faults.effect.packetLoss', { members, loss: percent(fault.loss) });
      return t('faults.effect.unreliableLinks', {
        members,
        loss: percent(fault.loss),
        duplicate: percent(fault.duplicate),
        reorder: percent(fault.reorder),
      });
    case 'throttleLinks':
      return t('faults.effect.throttleLinks', { members, bytes: formats.bytes(fault.bytesPerSecond) });
    case 'breakConnections':
      return fault.mode === 'halfOpen'
        ? t('faults.effect.halfOpen', { members })
        : t('faults.effect.reset', { members, time: time(fault.everyMs) });
    case 'clientLinks':
      return fault.mode === 'cut'
        ? t('faults.effect.cutClients', { members, share: percent(fault.clients) })
        : t('faults.effect.delayClients', {
            members,
            share: percent(fault.clients),
            time: time(fault.delayMs),
          });
    default:
      return unreachable(fault);
  }
}

export function describeFaultDuration({ t, formats }: FormatContext, request: FaultRequest): string {
  const { fault, durationMs } = request;
  const restart = fault.kind === 'stop' ? fault.restartAfterMs : null;
  const ends = [durationMs, restart].filter((ms) => ms !== null);
  return ends.length === 0
    ? t('faults.untilHealed')
    : t('faults.healsAfter', { time: formats.elapsed(Math.min(...ends)) });
}

function percent(fraction: number): number {
  return Math.round(fraction * 1_000) / 10;
}

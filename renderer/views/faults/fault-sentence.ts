/** Localized descriptions of a fault's effect and duration. */
import type { Fault, FaultRequest } from '../../../cluster/api/faults.ts';
import { unreachable } from '../../../cluster/base/assert.ts';
import type { NumberFormats } from '../../format/numbers.ts';
import type { Translate } from '../../i18n/translate.ts';
import { choiceLabels } from './field-words.ts';

export interface Words {
  readonly t: Translate;
  readonly formats: NumberFormats;
}

/** For example, `member 2` or `members 1, 3`. */
export function membersWords({ t }: Pick<Words, 't'>, members: readonly number[]): string {
  const names = members.join(', ');
  return t('faults.members', { count: members.length, names });
}

export function faultSentence(words: Words, fault: Fault, struck: readonly number[]): string {
  const { t, formats } = words;
  const members = membersWords(words, struck);
  const time = formats.duration;
  const choice = (name: string) => t(choiceLabels[name] ?? 'faults.choice.anywhere');
  switch (fault.kind) {
    case 'kill':
      return t('faults.will.kill', { members });
    case 'stop':
      return t('faults.will.stop', { members });
    case 'pause':
      return t('faults.will.pause', { members });
    case 'starve':
      return t('faults.will.starve', {
        members,
        share: percent(fault.cpuShare),
        memory: formats.bytes(fault.memoryBytes),
      });
    case 'crashAt':
      return t('faults.will.crashAt', { members, place: choice(fault.point) });
    case 'slowDisk':
      return t('faults.will.slowDisk', { members, time: time(fault.delayMs) });
    case 'writeErrors':
      return fault.how === 'failing'
        ? t('faults.will.diskFails', { members })
        : t('faults.will.diskFull', { members, bytes: formats.bytes(fault.freeBytes) });
    case 'tearTail':
      return t('faults.will.tearTail', { members });
    case 'flipBits':
      return t('faults.will.flipBits', { members, count: fault.bytes, place: choice(fault.part) });
    case 'lieAboutSync':
      return fault.powerCutAfterMs === null
        ? t('faults.will.lieAboutSync', { members })
        : t('faults.will.lieAndCut', { members, time: time(fault.powerCutAfterMs) });
    case 'deleteFiles':
      return t('faults.will.deleteFiles', { members, what: choice(fault.what) });
    case 'skewClock':
      return t('faults.will.skewClock', {
        members,
        offset: `${fault.offsetMs < 0 ? '−' : '+'}${time(Math.abs(fault.offsetMs))}`,
        rate: fault.rate,
      });
    case 'misconfigure':
      return t('faults.will.misconfigure', { members, what: choice(fault.what) });
    case 'misuseMembership':
      return fault.how === 'twice' ? t('faults.will.addTwice', { members }) : t('faults.will.addUnreachable');
    case 'zombie':
      return t('faults.will.zombie', { members });
    case 'spoilApply':
      return fault.how === 'stall'
        ? t('faults.will.stallApply', { members })
        : t('faults.will.skipApply', { members, count: fault.entries, path: fault.path });
    case 'load':
      return t('faults.will.load', {
        members,
        count: fault.clients,
        what: choice(fault.how),
        rate: fault.perSecond,
        path: fault.path,
      });
    default:
      return linkSentence(words, fault, members);
  }
}

type LinkFault = Extract<
  Fault,
  {
    readonly kind:
      | 'partition'
      | 'cutOneWay'
      | 'cutPartly'
      | 'delayLinks'
      | 'unreliableLinks'
      | 'throttleLinks'
      | 'breakConnections'
      | 'clientLinks';
  }
>;

function linkSentence({ t, formats }: Words, fault: LinkFault, members: string): string {
  const time = formats.duration;
  switch (fault.kind) {
    case 'partition':
      return t('faults.will.partition', { members });
    case 'cutOneWay':
      return fault.direction === 'to'
        ? t('faults.will.cutTo', { members })
        : t('faults.will.cutFrom', { members });
    case 'cutPartly':
      return t('faults.will.cutPartly', { members });
    case 'delayLinks':
      return t('faults.will.delayLinks', {
        members,
        time: time(fault.delayMs),
        jitter: time(fault.jitterMs),
      });
    case 'unreliableLinks':
      return t('faults.will.unreliableLinks', {
        members,
        loss: percent(fault.loss),
        duplicate: percent(fault.duplicate),
        reorder: percent(fault.reorder),
      });
    case 'throttleLinks':
      return t('faults.will.throttleLinks', { members, bytes: formats.bytes(fault.bytesPerSecond) });
    case 'breakConnections':
      return fault.how === 'halfOpen'
        ? t('faults.will.halfOpen', { members })
        : t('faults.will.reset', { members, time: time(fault.everyMs) });
    case 'clientLinks':
      return fault.how === 'cut'
        ? t('faults.will.cutClients', { members, share: percent(fault.clients) })
        : t('faults.will.delayClients', {
            members,
            share: percent(fault.clients),
            time: time(fault.delayMs),
          });
    default:
      return unreachable(fault);
  }
}

export function endSentence({ t, formats }: Words, request: FaultRequest): string {
  const { fault, durationMs } = request;
  const restart = fault.kind === 'stop' ? fault.restartAfterMs : null;
  const ends = [durationMs, restart].filter((ms) => ms !== null);
  return ends.length === 0
    ? t('faults.untilHealed')
    : t('faults.healsAfter', { time: formats.span(Math.min(...ends)) });
}

function percent(share: number): number {
  return Math.round(share * 1_000) / 10;
}

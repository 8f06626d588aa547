/** Formats the state of a remote server. */
import type { RemoteServerStatus } from '#api/remote/remote-status.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import type { Tone } from '#renderer/ui/tag.tsx';
import { connectErrorLabels } from '../../clusters-screen/connections/connection-labels.ts';

/** Keyed by the mode that `srvr` reports. Unknown modes are shown verbatim. */
const modes: Readonly<Record<string, LabelKey>> = {
  leader: 'role.leader',
  follower: 'role.follower',
  observer: 'remote.observer',
  standalone: 'remote.standalone',
  'read-only': 'remote.readOnlyMode',
};

export function useFormatMode(): (mode: string) => string {
  const t = useTranslate();
  return (mode) => {
    const label = Object.hasOwn(modes, mode) ? modes[mode] : undefined;
    return label === undefined ? mode : t(label);
  };
}

export function useFormatServerState(): (server: RemoteServerStatus) => string {
  const t = useTranslate();
  const formatMode = useFormatMode();
  return ({ state, standing }) => {
    switch (state.kind) {
      case 'unknown':
        return t('remote.querying');
      case 'answered':
        return formatMode(state.mode);
      case 'notServing':
        return t(standing === 'probableLeader' ? 'remote.probableLeader' : 'remote.notServing');
      case 'withheld':
        return t('remote.noSrvr');
      case 'unreachable':
        return t(connectErrorLabels[state.problem]);
    }
  };
}

const shortLabels = {
  unknown: 'restart.unknown',
  withheld: 'restart.unknown',
  notServing: 'clusters.notServing',
  unreachable: 'connectError.other',
} as const;

/** One or two words, without the reason. */
export function useFormatShortState(): (server: RemoteServerStatus) => string {
  const t = useTranslate();
  const formatMode = useFormatMode();
  return ({ state }) => (state.kind === 'answered' ? formatMode(state.mode) : t(shortLabels[state.kind]));
}

const modeTones: Readonly<Record<string, Tone>> = { leader: 'accent', follower: 'ok', 'read-only': 'warn' };
const stateTones = { unreachable: 'bad', notServing: 'warn', withheld: 'idle', unknown: 'idle' } as const;

export function serverTone({ state, standing }: RemoteServerStatus): Tone {
  if (standing === 'probableLeader') return 'accent';
  return state.kind === 'answered' ? (modeTones[state.mode] ?? 'idle') : stateTones[state.kind];
}

/** Button or link that performs a recovery action. */
import { ArrowRight } from 'lucide-react';
import { useTranslate } from '../../i18n/language-context.tsx';
import type { LabelKey } from '../../i18n/translate.ts';
import { routeHash } from '../../store/route.ts';
import { CommandButton } from '../command-button.tsx';
import type { AidAct } from './aid.ts';

const repairs = {
  links: 'recovery.repair.links',
  clientLinks: 'recovery.repair.clientLinks',
  disk: 'recovery.repair.disk',
  clock: 'recovery.repair.clock',
  configuration: 'recovery.repair.configuration',
  load: 'recovery.repair.load',
  strays: 'recovery.repair.strays',
} as const satisfies Record<Extract<AidAct, { kind: 'repair' }>['what'], LabelKey>;

const onMember = {
  start: { name: 'member.start', label: 'recovery.act.start' },
  resume: { name: 'member.resume', label: 'recovery.act.resume' },
  restart: { name: 'member.restart', label: 'recovery.act.restart' },
} as const;

export function AidButton({ act }: { readonly act: AidAct }) {
  const t = useTranslate();
  switch (act.kind) {
    case 'start':
    case 'resume':
    case 'restart': {
      const { name, label } = onMember[act.kind];
      return (
        <CommandButton name={name} input={{ member: act.member }}>
          {t(label, { member: act.member })}
        </CommandButton>
      );
    }
    case 'campaign':
      return (
        <CommandButton name="action.run" input={{ action: { kind: 'campaign', member: act.member } }}>
          {t('recovery.act.campaign', { member: act.member })}
        </CommandButton>
      );
    case 'transfer':
      return (
        <CommandButton name="action.run" input={{ action: { kind: 'transfer', to: null } }}>
          {t('recovery.act.transfer')}
        </CommandButton>
      );
    case 'tellClients':
      return (
        <CommandButton name="workload.refresh" input={{}}>
          {t('recovery.act.tellClients')}
        </CommandButton>
      );
    case 'promote':
      return (
        <CommandButton name="change.begin" input={{ change: { kind: 'promote', member: act.member } }}>
          {t('recovery.act.promote', { member: act.member })}
        </CommandButton>
      );
    case 'repair':
      return (
        <CommandButton name="site.repair" input={{ what: act.what, member: act.member }}>
          {t(repairs[act.what])}
        </CommandButton>
      );
    case 'go':
      return (
        <a
          href={routeHash(act.route)}
          className="inline-flex h-7 items-center gap-1 rounded-md border border-line bg-surface px-2.5 text-sm font-medium hover:border-line-strong hover:bg-hover"
        >
          {t(act.label)}
          <ArrowRight size="0.875rem" aria-hidden />
        </a>
      );
  }
}

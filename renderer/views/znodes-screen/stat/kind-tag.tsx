/** Badge for the znode type, with a tooltip about its lifetime. */

import type { ZnodeLifetime } from '#api/tree/tree-listing.ts';
import type { ZnodeStat } from '#api/tree/znode.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { Hint } from '#renderer/ui/hint.tsx';
import { Tag } from '#renderer/ui/tag.tsx';

const kindLabels = {
  persistent: { label: 'create.persistent', help: 'create.persistentHelp' },
  ephemeral: { label: 'create.ephemeral', help: 'kind.ephemeralHelp' },
  container: { label: 'create.container', help: 'create.containerHelp' },
  ttl: { label: 'create.ttl', help: 'create.ttlHelp' },
} as const satisfies Record<ZnodeLifetime['kind'], { readonly label: LabelKey; readonly help: LabelKey }>;

export function KindTag(props: { readonly stat: ZnodeStat; readonly nature: ZnodeLifetime | null }) {
  const t = useTranslate();
  const kind = props.stat.ephemeralOwner === '0' ? (props.nature?.kind ?? null) : 'ephemeral';
  // Stat cannot distinguish persistent, container and TTL znodes, so wait for the server.
  if (kind === null) return null;
  const { label, help } = kindLabels[kind];
  return (
    <Hint text={t(help)} className="rounded">
      <Tag tone={kind === 'persistent' ? 'idle' : 'warn'}>{t(label)}</Tag>
    </Hint>
  );
}

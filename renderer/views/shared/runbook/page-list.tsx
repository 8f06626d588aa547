/** The runbook's table of contents and its search results. */
import type { PageGroup, PageName } from '#api/runbook/runbook.ts';
import { groupOfPage, pageGroups } from '#api/runbook/runbook-groups.ts';
import type { PageMatch, RunbookPage } from '#api/runbook/runbook-search.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { selectEngine } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useCan } from '../capabilities/use-can.ts';

const groupLabels: Readonly<Record<PageGroup, LabelKey>> = {
  quorum: 'runbook.group.quorum',
  members: 'runbook.group.members',
  network: 'runbook.group.network',
  storage: 'runbook.group.storage',
  clients: 'runbook.group.clients',
  backups: 'runbook.group.backups',
  zookeeperGuides: 'runbook.group.zookeeperGuides',
  zookeeperCauses: 'runbook.group.zookeeperCauses',
};

type OnOpen = (page: PageName) => void;

export function Contents(props: { readonly pages: readonly RunbookPage[]; readonly onOpen: OnOpen }) {
  const t = useTranslate();
  const isLocal = useCan('members');
  const startsWithZooKeeper = useSelect(selectEngine) === 'zookeeper' || !isLocal;
  const isFirst = (group: PageGroup) => Number(group.startsWith('zookeeper') === startsWithZooKeeper);
  return pageGroups
    .toSorted((a, b) => isFirst(b) - isFirst(a))
    .map((group) => (
      <section key={group} className="mb-3">
        <h3 className="mb-0.5 text-xs font-semibold text-ink-2">{t(groupLabels[group])}</h3>
        <PageLinks
          label={t(groupLabels[group])}
          matches={props.pages
            .filter(({ name }) => groupOfPage(name) === group)
            .map((page) => ({ page, excerpt: null }))}
          onOpen={props.onOpen}
        />
      </section>
    ));
}

export function SearchResults(props: { readonly matches: readonly PageMatch[]; readonly onOpen: OnOpen }) {
  const t = useTranslate();
  const count = props.matches.length;
  return (
    <>
      <p role="status" className="mb-1 text-xs text-ink-3">
        {count === 0 ? t('runbook.noMatch') : t('runbook.matches', { count })}
      </p>
      {count > 0 && <PageLinks label={t('runbook.results')} {...props} />}
    </>
  );
}

function PageLinks(props: {
  readonly label: string;
  readonly matches: readonly PageMatch[];
  readonly onOpen: OnOpen;
}) {
  return (
    <ul aria-label={props.label} className="-mx-2">
      {props.matches.map(({ page, excerpt }) => (
        <li key={page.name}>
          <button
            type="button"
            onClick={() => props.onOpen(page.name)}
            className="w-full rounded px-2 py-1 text-left text-accent hover:bg-hover"
          >
            {page.title}
            {excerpt !== null && (
              <span className="line-clamp-2 text-xs text-ink-3 wrap-anywhere">
                {excerpt.before}
                <mark className="bg-warn-soft text-ink">{excerpt.match}</mark>
                {excerpt.after}
              </span>
            )}
          </button>
        </li>
      ))}
    </ul>
  );
}

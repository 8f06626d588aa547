/** The title of a runbook page, which is its first line. */
import type { PageName } from '#api/runbook/runbook.ts';
import { useRunbook } from './use-runbook.ts';

/** Shows the page's name until the runbook has loaded. */
export function PageTitle({ page }: { readonly page: PageName }) {
  return useRunbook()?.find(({ name }) => name === page)?.title ?? page;
}

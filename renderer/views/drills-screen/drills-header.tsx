/** Navigation tabs of the Drills screen. */

import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { selectIsOwnEnsemble } from '#renderer/store/abilities.ts';
import { entryRoutes, type Route } from '#renderer/store/route.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { SectionLinks } from '../frame/section-links.tsx';
import { ActiveDrillBanner } from './active-drill-banner.tsx';
import { ImportButton } from './import-button.tsx';

export type DrillsTab = 'course' | 'catalogue' | 'history' | 'files' | 'lab';

const tabs: readonly { readonly part: DrillsTab; readonly label: LabelKey; readonly route: Route }[] = [
  { part: 'course', label: 'drills.course', route: entryRoutes.drills },
  { part: 'catalogue', label: 'drills.all', route: { screen: 'drills', part: 'catalogue' } },
  { part: 'history', label: 'drills.history', route: { screen: 'drills', part: 'history' } },
  { part: 'files', label: 'drills.files', route: { screen: 'drills', part: 'files', file: null } },
  { part: 'lab', label: 'nav.lab', route: entryRoutes.lab },
];

export function DrillsHeader({ current }: { readonly current: DrillsTab }) {
  const t = useTranslate();
  const canImport = useSelect(selectIsOwnEnsemble) && current !== 'lab';
  return (
    <>
      <SectionLinks
        label={t('drills.sections')}
        links={tabs.map((tab) => ({ ...tab, isCurrent: tab.part === current }))}
        action={canImport && <ImportButton />}
      />
      <ActiveDrillBanner />
    </>
  );
}

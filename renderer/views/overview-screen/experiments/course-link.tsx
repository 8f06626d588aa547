/** The link from the Overview to the next step of the course. */
import { Flag } from 'lucide-react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { type Route, routeHash } from '#renderer/store/route.ts';
import { selectPreferences } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { stepRoute } from '../../drills-screen/course/step-route.ts';
import { useCourse } from '../../drills-screen/course/use-course.ts';
import { useQuery } from '../../shared/commands/use-query.ts';

/** The catalogue is read only for a user who has begun the course. */
export function CourseLink() {
  const t = useTranslate();
  const runs = useQuery('drill.history', { drill: null }).query.last?.value ?? [];
  const { finishedLessons } = useSelect(selectPreferences);
  if (runs.length + finishedLessons.length > 0) return <NextStepLink />;
  return <Link to={{ screen: 'drills', drill: 'D01', run: null }} label={t('outcome.firstDrill')} />;
}

function NextStepLink() {
  const t = useTranslate();
  const next = useCourse()?.next;
  return next && <Link to={stepRoute(next)} label={t('outcome.continueCourse')} />;
}

function Link({ to, label }: { readonly to: Route; readonly label: string }) {
  return (
    <a
      href={routeHash(to)}
      className="flex h-6 items-center gap-1 px-1.5 text-xs font-medium text-accent hover:underline"
    >
      <Flag size="0.75rem" aria-hidden />
      {label}
    </a>
  );
}

/** Copy of a report for printing and PDF export, rendered outside the console layout. */
import { Portal } from 'radix-ui';
import { ReportFrame } from './report-frame.tsx';

export function PrintedPage({ page }: { readonly page: string }) {
  return (
    <Portal.Root className="printed">
      <ReportFrame page={page} />
    </Portal.Root>
  );
}

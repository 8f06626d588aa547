/** Sends dropped, pasted and chosen files to an incident, and shows the progress. */
import { useEffect, useState } from 'react';
import { totalBytes, type UploadTarget } from '#api/outage/diagnosis-upload.ts';
import { diagnosisReportErrors } from '#i18n/messages/diagnosis-report.en.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { toFailure } from '#renderer/store/failure.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { ProgressBar } from '#renderer/ui/progress-bar.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';
import { FailureText } from '../shared/text/failure-text.tsx';
import { useFormats } from '../shared/text/use-formats.ts';
import { type EvidenceItem, transferredItems, withItems } from './diagnosis/evidence-files.ts';

export function useUpload(target: UploadTarget, onStart?: () => void) {
  const { addEvidence, cancelUpload, dispatch } = useOperations();
  const add = (items: readonly EvidenceItem[]) => {
    if (items.length === 0) return;
    onStart?.();
    void addEvidence(withItems([], items), target);
  };
  const isDragging = useTransfers((transfer) =>
    transferredItems(transfer).then(add, (problem: unknown) => {
      const failure = toFailure(diagnosisReportErrors.notRead({ problem: String(problem) }));
      cancelUpload();
      dispatch({ kind: 'diagnosis.changed', change: { request: { kind: 'failed', failure } } });
    }),
  );
  return { add, isDragging };
}

export function DropOverlay({ text }: { readonly text: string }) {
  return (
    <p className="pointer-events-none absolute inset-2 z-20 flex items-center justify-center rounded-xl border-2 border-dashed border-accent bg-accent-soft/90 text-lg font-semibold">
      {text}
    </p>
  );
}

export function UploadStatus() {
  const t = useTranslate();
  const { bytes } = useFormats();
  const { cancelUpload } = useOperations();
  const { request } = useSelect((state) => state.diagnosis);
  if (request.kind === 'idle') return null;
  if (request.kind === 'failed')
    return (
      <Banner tone="bad" action={<Button onClick={cancelUpload}>{t('common.dismiss')}</Button>}>
        <FailureText failure={request.failure} />
      </Banner>
    );
  const count = request.files.filter(({ name }) => !name.endsWith('/')).length;
  return (
    <Banner tone="info" action={<Button onClick={cancelUpload}>{t('common.cancel')}</Button>}>
      <div className="flex items-center gap-3">
        <span className="shrink-0">
          {t('diagnose.sending')}
          {t('common.colon')}
          {t('diagnose.files', { count, size: bytes(totalBytes(request.files)) })}
        </span>
        <ProgressBar label={t('diagnose.sending')} done={request.done} />
      </div>
    </Banner>
  );
}

/**
 * Receives whatever is dropped or pasted anywhere in the window, except text that goes into a field. Returns whether
 * files are being dragged over the window.
 */
function useTransfers(receive: (transfer: DataTransfer) => Promise<void>): boolean {
  const [isDragging, setDragging] = useState(false);
  useEffect(() => {
    const listeners = new AbortController();
    const hasFiles = (transfer: DataTransfer | null) => transfer?.types.includes('Files') === true;
    const accept = (event: Event, transfer: DataTransfer | null) => {
      const isField = event.target instanceof Element && event.target.matches('input, textarea');
      if (transfer === null || (isField && !hasFiles(transfer))) return;
      event.preventDefault();
      void receive(transfer);
    };
    const onDragOver = (event: DragEvent) => {
      if (!hasFiles(event.dataTransfer)) return;
      event.preventDefault();
      setDragging(true);
    };
    const onDrop = (event: DragEvent) => {
      setDragging(false);
      accept(event, event.dataTransfer);
    };
    const options = { signal: listeners.signal };
    addEventListener('dragover', onDragOver, options);
    addEventListener('dragleave', (event) => event.relatedTarget === null && setDragging(false), options);
    addEventListener('drop', onDrop, options);
    addEventListener('paste', (event) => accept(event, event.clipboardData), options);
    return () => listeners.abort();
  }, [receive]);
  return isDragging;
}

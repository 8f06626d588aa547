/** The Diagnose screen: takes logs and other files from a broken ZooKeeper cluster and shows their diagnosis. */
import { Plus, RotateCcw } from 'lucide-react';
import { useEffect, useState } from 'react';
import { totalBytes } from '../../../cluster/api/diagnosis-upload.ts';
import { diagnosisReportErrors } from '../../../cluster/i18n/messages/diagnosis-report.en.ts';
import { useLocalize, useTranslate } from '../../i18n/language-context.tsx';
import { type DiagnosisState, type EvidenceFile, initialDiagnosis } from '../../store/diagnosis.ts';
import { toFailure } from '../../store/failure.ts';
import { selectIsUnassisted } from '../../store/selectors.ts';
import type { AppState } from '../../store/state.ts';
import { useSelect } from '../../store/store-context.tsx';
import { Banner } from '../../ui/banner.tsx';
import { Button } from '../../ui/button.tsx';
import { Message } from '../../ui/message.tsx';
import { ProgressBar } from '../../ui/progress-bar.tsx';
import { OpenCopiesButton } from '../copies/open-copies.tsx';
import { selectLaunchedRun } from '../drills/run-selectors.ts';
import { FailureText } from '../failure-text.tsx';
import { useOperations } from '../operations-context.tsx';
import { RehearseButton } from '../rehearsal/rehearse-button.tsx';
import { useFormats } from '../use-formats.ts';
import { DiagnosisResult } from './diagnosis-result.tsx';
import { type EvidenceItem, transferredItems, withItems } from './evidence-files.ts';
import { EvidenceInput } from './evidence-input.tsx';
import { SaveReport } from './save-report.tsx';

const selectIsBlocked = (state: AppState) =>
  selectIsUnassisted(state) || selectLaunchedRun(state)?.unassisted === true;

export function DiagnoseScreen() {
  const localize = useLocalize();
  const { what, todo } = diagnosisReportErrors.unassisted();
  return useSelect(selectIsBlocked) ? (
    <Message kind="empty" title={localize(what)} detail={localize(todo)} />
  ) : (
    <Workspace />
  );
}

function Workspace() {
  const t = useTranslate();
  const { diagnose, cancelDiagnosis, dispatch } = useOperations();
  const { result, request } = useSelect((state) => state.diagnosis);
  const [isAdding, setAdding] = useState(false);
  const files = request.kind === 'running' ? request.files : (result?.files ?? []);
  const add = (items: readonly EvidenceItem[]) => {
    if (items.length === 0) return;
    setAdding(false);
    void diagnose(withItems(files, items));
  };
  const isDragging = useTransfers((transfer) =>
    transferredItems(transfer).then(add, (problem: unknown) => {
      const failure = toFailure(diagnosisReportErrors.notRead({ problem: String(problem) }));
      cancelDiagnosis();
      dispatch({ kind: 'diagnosis.changed', change: { request: { kind: 'failed', failure } } });
    }),
  );
  const startOver = () => {
    cancelDiagnosis();
    dispatch({ kind: 'diagnosis.changed', change: initialDiagnosis });
  };
  return (
    <div className="@container relative flex h-full flex-col">
      {result !== null && (
        <div className="flex min-h-10 shrink-0 flex-wrap items-center gap-2 border-b border-line bg-surface px-3 py-1.5">
          <h2 className="text-sm font-semibold">{t('nav.diagnose')}</h2>
          <span className="mr-auto text-xs text-ink-3">
            <FileCount files={result.files} />
          </span>
          <Button
            icon={<Plus size="0.875rem" aria-hidden />}
            aria-expanded={isAdding}
            onClick={() => setAdding(!isAdding)}
          >
            {t('diagnose.add')}
          </Button>
          <Button icon={<RotateCcw size="0.875rem" aria-hidden />} onClick={startOver}>
            {t('diagnose.startOver')}
          </Button>
          {result.diagnosis.inputs.some(({ kinds }) => kinds.includes('dataFile')) && (
            <>
              <OpenCopiesButton files={result.files} label={t('copies.fromDiagnosis')} />
              <RehearseButton files={result.files} />
            </>
          )}
          <SaveReport diagnosis={result.diagnosis} />
        </div>
      )}
      <RequestStatus request={request} />
      {result !== null && isAdding && (
        <div className="shrink-0 border-b border-line p-3">
          <EvidenceInput onAdd={add} />
        </div>
      )}
      <div className="relative min-h-0 grow overflow-y-auto p-3">
        {result === null ? <Introduction onAdd={add} /> : <DiagnosisResult diagnosis={result.diagnosis} />}
      </div>
      {isDragging && (
        <p className="pointer-events-none absolute inset-2 z-20 flex items-center justify-center rounded-xl border-2 border-dashed border-accent bg-accent-soft/90 text-lg font-semibold">
          {t(files.length === 0 ? 'diagnose.dropFirst' : 'diagnose.dropMore')}
        </p>
      )}
    </div>
  );
}

function Introduction({ onAdd }: { readonly onAdd: (items: readonly EvidenceItem[]) => void }) {
  const t = useTranslate();
  return (
    <div className="mx-auto max-w-4xl px-3 py-6">
      <h2 className="text-2xl font-semibold">{t('diagnose.title')}</h2>
      <p className="mt-2 mb-5 text-md text-ink-2">{t('diagnose.introduction')}</p>
      <EvidenceInput onAdd={onAdd} />
      <p className="mt-4 text-ink-3">{t('diagnose.privacy')}</p>
    </div>
  );
}

function FileCount({ files }: { readonly files: readonly EvidenceFile[] }) {
  const t = useTranslate();
  const { bytes } = useFormats();
  const count = files.filter(({ name }) => !name.endsWith('/')).length;
  return t('diagnose.files', { count, size: bytes(totalBytes(files)) });
}

function RequestStatus({ request }: Pick<DiagnosisState, 'request'>) {
  const t = useTranslate();
  const { cancelDiagnosis } = useOperations();
  if (request.kind === 'idle') return null;
  if (request.kind === 'failed')
    return (
      <Banner tone="bad" action={<Button onClick={cancelDiagnosis}>{t('common.dismiss')}</Button>}>
        <FailureText failure={request.failure} />
      </Banner>
    );
  const label = t(request.phase === 'sending' ? 'diagnose.sending' : 'diagnose.reading');
  return (
    <Banner tone="info" action={<Button onClick={cancelDiagnosis}>{t('common.cancel')}</Button>}>
      <div className="flex items-center gap-3">
        <span className="shrink-0">
          {label}
          {t('common.colon')}
          <FileCount files={request.files} />
        </span>
        <ProgressBar label={label} done={request.done} />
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

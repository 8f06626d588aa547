/** The changes of a znode or a subtree from the history, with their filters. */
import { type ReactNode, useState } from 'react';
import { type ChangeKind, type ChangesPage, changeKinds, type TreeChange } from '#api/tree/tree-history.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { ofRun } from '#renderer/store/past-route.ts';
import { selectPast } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { isLater } from '#renderer/store/tree-marks.ts';
import { Button } from '#renderer/ui/button.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { Select, TextInput } from '#renderer/ui/field.tsx';
import { useFailures } from '../../shared/commands/use-failures.ts';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { markLabels } from '../past/mark-labels.ts';
import { type ChangeLine, type ChangeRow, ChangeTable, kindLabels } from './change-table.tsx';
import { useChanges } from './use-changes.ts';

type Row = TreeChange & ChangeRow;

export const changeKey = ({ zxid, part }: TreeChange): string => `${zxid} ${part}`;

export function ChangeList(props: {
  readonly path: string;
  readonly initialKind?: ChangeKind;
  readonly selected: TreeChange | null;
  readonly onChoose: (change: TreeChange) => void;
  /** Precedes the filters. */
  readonly children?: ReactNode;
}) {
  const t = useTranslate();
  const past = useSelect(selectPast);
  const [isRecursive, setRecursive] = useState(true);
  const [kind, setKind] = useState(props.initialKind);
  const [client, setClient] = useState('');
  const [isPaused, setPaused] = useState(false);
  const filter = { ...ofRun(past), path: props.path, isRecursive, kind, ...(client && { client }) };
  const { page, failure, isSearching, loadOlder } = useChanges(filter, isPaused);
  const lines = useLines(page);
  return (
    <>
      <div className="flex shrink-0 flex-wrap items-center gap-x-3 gap-y-1 px-3 py-1.5">
        {props.children}
        <Select
          aria-label={t('requests.operation')}
          value={kind ?? ''}
          onChange={({ target }) => setKind(changeKinds.find((it) => it === target.value))}
        >
          <option value="">{t('changes.all')}</option>
          {changeKinds.map((it) => (
            <option key={it} value={it}>
              {t(kindLabels[it])}
            </option>
          ))}
        </Select>
        <TextInput
          aria-label={t('changes.client')}
          placeholder={t('changes.client')}
          className="w-36"
          onBlur={({ target }) => setClient(target.value.trim())}
          onKeyDown={({ key, currentTarget }) => key === 'Enter' && setClient(currentTarget.value.trim())}
        />
        <Checkbox label={t('changes.below')} checked={isRecursive} onChange={setRecursive} />
        <Checkbox
          label={t('changes.follow')}
          checked={!isPaused}
          onChange={(follows) => setPaused(!follows)}
        />
        {loadOlder !== null && (
          <Button
            className="ml-auto"
            disabled={isSearching}
            onClick={() => {
              setPaused(true);
              loadOlder();
            }}
          >
            {t(isSearching ? 'changes.searching' : 'changes.older')}
          </Button>
        )}
      </div>
      {failure !== null && (
        <div role="alert" className="px-3 pb-1.5 text-xs text-bad">
          <FailureText failure={failure} />
        </div>
      )}
      <div className="flex min-h-28 grow basis-0 flex-col border-t border-line">
        <ChangeTable<Row>
          lines={lines}
          showsClient
          selected={props.selected && changeKey(props.selected)}
          onChoose={props.onChoose}
          empty={failure === null && t(isSearching ? 'changes.searching' : 'changes.none')}
        />
      </div>
    </>
  );
}

/** Places the marks of the history and the failures between the changes. */
function useLines(page: ChangesPage | null): readonly ChangeLine<Row>[] {
  const t = useTranslate();
  const localize = useLocalize();
  const { clock } = useFormats();
  const past = useSelect(selectPast);
  const failures = useFailures();
  const { changes = [], marks = [] } = page ?? {};
  const note = (key: string, atMs: number, text: string) => ({
    key,
    note: <span className="truncate text-xs text-warn">{`${clock(atMs)} ${text}`}</span>,
  });
  const pending = marks.toSorted((a, b) => Number(b.zxid) - Number(a.zxid));
  const marksAfter = (zxid: string) =>
    pending
      .splice(0, pending.filter((mark) => isLater(mark.zxid, zxid)).length)
      .map((mark) => note(`mark ${mark.zxid}`, mark.toMs, t(markLabels[mark.kind])));
  const unplaced = new Set(past?.run ? [] : failures.toReversed());
  const lines = changes.flatMap((change, position) => {
    const laterMs = changes[position - 1]?.atMs ?? 0;
    const between = [...unplaced].filter(
      (it) => it.atMs > change.atMs && it.atMs <= laterMs && unplaced.delete(it),
    );
    return [
      ...marksAfter(change.zxid),
      ...between.map(({ id, atMs, account }) =>
        note(`failure ${id}`, atMs, localize(account.summary.headline)),
      ),
      { ...change, key: changeKey(change), isAhead: past?.at ? isLater(change.zxid, past.at) : false },
    ];
  });
  return [...lines, ...marksAfter('0')];
}

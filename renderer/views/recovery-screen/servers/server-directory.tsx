/** One server's process controls, shell, file list and open file. */

import { useState } from 'react';
import type { MemberView } from '#api/ensemble/ensemble.ts';
import type { ServerFile } from '#api/ensemble/server-files.ts';
import { readTerminalKey } from '#renderer/bridge/console-navigation.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { routeHash } from '#renderer/store/route.ts';
import { Button } from '#renderer/ui/button.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { ProcessTag } from '../../overview-screen/member-tags.tsx';
import { useOperate } from '../../shared/commands/use-operate.ts';
import { useQuery } from '../../shared/commands/use-query.ts';
import { conditionLabels, conditionOf } from '../../shared/member-display/member-state.ts';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { ServerText } from '../../shared/text/server-text.tsx';
import { FileEditor } from './file-editor.tsx';
import { FileList, type ListedFile } from './file-list.tsx';
import { ServerShell } from './server-shell.tsx';

/** The server and the operator's shell also change the files. */
const listEveryMs = 2_000;

const configurationPath = 'conf/zoo.cfg';
/** Listed even when missing, so that they can be created again. */
const requiredPaths = [configurationPath, 'data/myid'];

export function ServerDirectory({ member }: { readonly member: MemberView }) {
  const t = useTranslate();
  const { query, refetch } = useQuery('serverFile.list', { member: member.id }, { everyMs: listEveryMs });
  const [openPath, setOpenPath] = useState(configurationPath);
  const listing = query.last?.value ?? null;
  const files = withMissingFiles(listing?.entries ?? []);
  const open = files.find(({ path }) => path === openPath);
  const pending = listing?.pendingSettings ?? [];
  const isRunning = 'pid' in member.process;
  return (
    <div className="flex flex-col gap-3 p-3">
      <ProcessControls member={member} />
      {member.process.kind === 'crashed' && member.process.reason !== null && (
        <p className="text-xs break-words text-bad">
          <ServerText text={member.process.reason} />
        </p>
      )}
      {pending.length > 0 && (
        <p className="text-xs break-words text-warn">
          {t('serverFiles.pending', { names: pending.join(', ') })}
        </p>
      )}
      <ServerShell member={member.id} hasTerminal={readTerminalKey() !== ''} />
      {query.kind === 'failed' && (
        <div role="alert" className="text-bad">
          <FailureText failure={query.failure} />
        </div>
      )}
      {listing === null && query.kind !== 'failed' && <Message kind="waiting" title={t('app.opening')} />}
      {listing !== null && (
        <div className="grid items-start gap-3 @2xl:grid-cols-[minmax(0,24rem)_minmax(0,1fr)] @4xl:grid-cols-[minmax(0,26rem)_minmax(0,1fr)]">
          <FileList
            member={member.id}
            files={files}
            openPath={openPath}
            isRunning={isRunning}
            isCut={listing.isCut}
            onOpen={setOpenPath}
            onMoved={refetch}
          />
          {open === undefined ? (
            <Message kind="empty" title={t('serverFiles.choose')} />
          ) : (
            <FileEditor
              key={open.path}
              member={member.id}
              directory={listing.directory}
              file={open}
              isRunning={isRunning}
              onSaved={refetch}
            />
          )}
        </div>
      )}
    </div>
  );
}

function withMissingFiles(entries: readonly ServerFile[]): readonly ListedFile[] {
  const missing = requiredPaths
    .filter((path) => !entries.some((entry) => entry.path === path))
    .map((path): ListedFile => ({ path, kind: 'missing', sizeBytes: 0, modifiedAtMs: 0, isEditable: true }));
  return [...missing, ...entries];
}

const operations = [
  { operation: 'start', label: 'member.start', when: ['stopped', 'crashed'] },
  { operation: 'stop', label: 'member.stop', when: ['starting', 'up', 'paused'] },
  { operation: 'restart', label: 'member.restart', when: ['starting', 'up'] },
] as const;

function ProcessControls({ member }: { readonly member: MemberView }) {
  const t = useTranslate();
  const operate = useOperate();
  const condition = conditionOf(member, null);
  const { kind } = member.process;
  const state = t(kind === 'up' ? 'process.up' : conditionLabels[condition]);
  return (
    <div className="flex flex-wrap items-center gap-2">
      <ProcessTag member={member} condition={condition} />
      <a
        href={routeHash({ screen: 'logs', member: member.id })}
        className="mr-auto ml-2 text-accent underline underline-offset-2"
      >
        {t('member.openProcessLog')}
      </a>
      {operations.map(({ operation, label, when }) => (
        <Button
          key={operation}
          changes
          unavailable={when.some((allowed) => allowed === kind) ? null : t('refusal.state', { state })}
          onClick={() => operate(operation, member.id)}
        >
          {t(label)}
        </Button>
      ))}
    </div>
  );
}

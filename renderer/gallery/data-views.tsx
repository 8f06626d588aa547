/** Gallery section for tables, charts and status indicators. */
import { Play, X } from 'lucide-react';
import { useState } from 'react';
import { Banner } from '../ui/banner.tsx';
import { Checklist } from '../ui/checklist.tsx';
import { CodeEditor } from '../ui/code-editor.tsx';
import { DataTable } from '../ui/data-table.tsx';
import { FactList } from '../ui/fact-list.tsx';
import { Message } from '../ui/message.tsx';
import { Panel } from '../ui/panel.tsx';
import { ProgressBar } from '../ui/progress-bar.tsx';
import { Tabs } from '../ui/tabs.tsx';
import { Tag } from '../ui/tag.tsx';
import { TimeChart } from '../ui/time-chart.tsx';
import { TimeTrack } from '../ui/time-track.tsx';

const noonMs = Date.UTC(2026, 0, 1, 12);
const timesMs = Array.from({ length: 120 }, (_, at) => noonMs + at * 1_000);
const wave = (shift: number) => timesMs.map((_, at) => 5 + 4 * Math.sin((at + shift) / 9));
const rows = Array.from({ length: 5_000 }, (_, at) => ({ id: at + 1, name: `row ${at + 1}` }));

export function DataViews() {
  const [tab, setTab] = useState<'table' | 'empty'>('table');
  const [selected, select] = useState<string | null>(null);
  const [text, setText] = useState('{\n  "replicas": 3\n}');
  return (
    <>
      <Panel title="Chart">
        <TimeChart
          label="Two waves over two minutes"
          className="h-40 px-3 pb-3"
          timesMs={timesMs}
          lines={[
            { label: 'first', token: '--term-0', values: wave(0), filled: true },
            { label: 'second', token: '--term-1', values: wave(20) },
          ]}
          bands={[{ label: 'a fault', token: '--bad-soft', fromMs: noonMs + 30_000, toMs: noonMs + 50_000 }]}
          format={(value) => value.toFixed(1)}
          emptyText="No data"
          clock={(atMs) => new Date(atMs).toISOString().slice(11, 19)}
        />
      </Panel>
      <TimeTrackExample />
      <Panel title="Checklist">
        <Checklist
          label="Steps"
          steps={(['done', 'itself', 'now', 'running', 'failed', 'later'] as const).map((state) => ({
            key: state,
            title: `Step in state "${state}"`,
            why: 'A one-sentence explanation of the step.',
            state,
            stateLabel: state,
            evidence:
              state === 'now'
                ? { kind: 'word', label: 'Manual check' }
                : { kind: 'measured', label: 'Measured' },
            content: <p>Step content.</p>,
          }))}
        />
      </Panel>
      <Panel title="Editor">
        <CodeEditor
          label="Sample JSON"
          language="json"
          value={text}
          onChange={setText}
          className="m-3 mt-0 h-32"
        />
      </Panel>
      <Panel title="Tabs and a table" className="h-72 overflow-hidden">
        <Tabs
          label="Example"
          value={tab}
          onChoose={setTab}
          tabs={[
            {
              value: 'table',
              label: 'Rows',
              content: (
                <DataTable
                  label="Rows"
                  rows={rows}
                  keyOf={({ id }) => String(id)}
                  selected={selected}
                  onOpen={({ id }) => select(String(id))}
                  columns={[
                    {
                      key: 'id',
                      label: 'Id',
                      track: '6rem',
                      align: 'end',
                      cell: ({ id }) => id,
                      order: ({ id }) => id,
                    },
                    { key: 'name', label: 'Name', track: 'minmax(8rem,1fr)', cell: ({ name }) => name },
                  ]}
                />
              ),
            },
            {
              value: 'empty',
              label: 'Empty',
              content: <Message kind="empty" title="No rows yet" />,
            },
          ]}
        />
      </Panel>
      <Panel title="States">
        <div className="flex flex-col gap-3 p-3 pt-0">
          <div className="flex gap-2">
            {(['ok', 'warn', 'bad', 'idle', 'accent'] as const).map((tone) => (
              <Tag key={tone} tone={tone}>
                {tone}
              </Tag>
            ))}
          </div>
          <ProgressBar label="Determinate" done={0.4} />
          <ProgressBar label="Indeterminate" done={null} />
          <Banner tone="warn">Something needs attention.</Banner>
          <FactList
            facts={[
              { name: 'zxid', value: '0x200000001', mono: true },
              { name: 'Members', value: 3 },
            ]}
          />
        </div>
      </Panel>
    </>
  );
}

function TimeTrackExample() {
  const [atMs, setAt] = useState(noonMs + 60_000);
  return (
    <Panel title="Time track">
      <div className="flex px-3 pb-3">
        <TimeTrack
          label="Playback position"
          text="12:01:00"
          range={{ fromMs: noonMs, toMs: noonMs + 120_000 }}
          atMs={atMs}
          marks={[
            { key: 'down', atMs: noonMs + 30_000, label: 'Member 1 was killed', tone: 'bad', icon: X },
            { key: 'back', atMs: noonMs + 50_000, label: 'Member 1 started', tone: 'ok', icon: Play },
          ]}
          gaps={[{ fromMs: noonMs + 80_000, toMs: noonMs + 90_000 }]}
          stepMs={1_000}
          onSeek={setAt}
        />
      </div>
    </Panel>
  );
}

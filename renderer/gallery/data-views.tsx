/** Gallery section for tables, charts and status indicators. */
import { useState } from 'react';
import type { TimelineData } from '#api/timeline/lane-model.ts';
import type { SpanStyle } from '#api/timeline/lane-style.ts';
import { Banner } from '#renderer/ui/banner.tsx';
import { Checklist } from '#renderer/ui/checklist.tsx';
import { CodeEditor } from '#renderer/ui/code-editor.tsx';
import { DataTable } from '#renderer/ui/data-table.tsx';
import { FactList } from '#renderer/ui/fact-list.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { ProgressBar } from '#renderer/ui/progress-bar.tsx';
import { Tabs } from '#renderer/ui/tabs.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { TimeChart } from '#renderer/ui/time-chart.tsx';
import { TimelineChart } from '#renderer/ui/timeline/timeline-chart.tsx';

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
      <TimelineExample />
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

const span = (style: SpanStyle, from: number, to: number) => ({
  style,
  label: style,
  fromMs: noonMs + from * 1_000,
  toMs: noonMs + to * 1_000,
});
const lanes: TimelineData = {
  lanes: [
    [span('ok', 0, 30), span('stopped', 30, 30.1), span('ok', 30.1, 100), span('unknown', 100, 120)],
    [span('formerLeader', 0, 20), span('leader', 20, 40), span('down', 40, 70), span('warn', 70, 120)],
    [span('neutral', 0, 30), span('bounded', 30, 60), span('slow', 60, 80), span('held', 80, 120)],
  ].map((spans, at) => ({ key: String(at), group: 'all', name: `Lane ${at + 1}`, spans })),
  marks: [
    { atMs: noonMs + 30_000, label: 'Killed', text: 'It was killed.', kind: 'fault' },
    { atMs: noonMs + 70_000, label: 'Started', text: 'It started.', kind: 'repair' },
  ],
  localize: String,
};

function TimelineExample() {
  const [atMs, setAt] = useState<number | null>(noonMs + 80_000);
  return (
    <Panel title="Lanes">
      <div className="flex px-3 pb-3">
        <TimelineChart
          label="Three lanes over two minutes"
          data={lanes}
          range={{ fromMs: noonMs, toMs: noonMs + 120_000 }}
          originMs={noonMs + 30_000}
          clock={(ms) => new Date(ms).toISOString().slice(11, 23)}
          cursor={{ label: 'Playback position', text: '12:01:20', atMs, onSeek: setAt }}
        />
      </div>
    </Panel>
  );
}

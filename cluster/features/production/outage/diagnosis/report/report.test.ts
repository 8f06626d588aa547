import { describe, expect, it } from 'vitest';
import { diagnosisHtml } from './html.ts';
import { diagnosisMarkdown } from './markdown.ts';
import { layOutRoleChart } from './role-chart.ts';
import { sampleDiagnosis } from './testing/sample-diagnosis.ts';

const english = { language: 'en', replaceHosts: false } as const;

describe.each([
  ['HTML', diagnosisHtml],
  ['Markdown', diagnosisMarkdown],
])('the %s report', (_format, render) => {
  const diagnosis = sampleDiagnosis('10.1.2.3 and 2001:db8::7 with -Dssl.keyStore.password=hunter2');

  it('has the cause and the steps before the chart, and the log last', () => {
    expect(render(sampleDiagnosis(), english)).toMatch(
      /Disk full.*Server 1.*Evidence.*zookeeper\.log:7.*Plan.*Expect.*Risks.*Leader, epoch 3.*Missing.*Unrecognized.*Merged log.*12 other/s,
    );
    expect(render(sampleDiagnosis(), { ...english, language: 'zh' })).toContain('领导者，epoch 3');
  });

  it('never has a secret', () => {
    const report = render(diagnosis, english);
    expect(report).not.toContain('hunter2');
    expect(report).toContain('ssh zk-a1 echo 10.1.2.3 and 2001:db8::7 with');
  });

  it('replaces hosts on request, also in file names and commands', () => {
    const report = render(diagnosis, { ...english, replaceHosts: true });
    expect(report).not.toMatch(/zk-a1|10\.1\.2\.3|db8|hunter2/);
    expect(report).toContain('ssh host-a echo ipv4-a and ipv6-a with');
    expect(report).toContain('host-a/zookeeper.log:7');
  });
});

it('escapes markup and control characters in HTML', () => {
  const report = diagnosisHtml(sampleDiagnosis('`</code>`"><img src=x>\u001b\u202e'), english);
  expect(report).not.toMatch(/<img|[\u202e]/);
  expect(report).toContain('&quot;&gt;&lt;img src=x&gt;\\u001b\\u202e');
});

it('keeps a fence in a log line inside its Markdown block', () => {
  const report = diagnosisMarkdown(sampleDiagnosis('a\n```\n# b'), english);
  expect(report).toContain('````text\n  zk-a1/zookeeper.log:7  a\n    ```\n    # b\n````');
});

it('escapes markup in Markdown prose', () => {
  const report = diagnosisMarkdown(sampleDiagnosis('# <b> ![x](http://a) &lt; `a|b`'), english);
  expect(report).toContain('\n\\# \\<b\\> !\\[x\\](http\\://a) \\&lt; `a|b`\n');
});

describe('the role chart', () => {
  it('keeps a short election visible and marks the cause', () => {
    const chart = layOutRoleChart(sampleDiagnosis());
    const periods = chart?.rows[0]?.periods ?? [];
    expect(periods.map(({ width }) => Math.round(width))).toEqual([4, 58, 38]);
    expect(chart?.causeLeft).toBe(periods[2]?.left);
  });

  it('draws only the end of a long crash loop, and says so', () => {
    const starts = Array.from({ length: 5_000 }, (_, index) => index * 1_000);
    const servers = [{ member: 1, name: 'zk', version: null, roles: [], starts }];
    const chart = layOutRoleChart({ servers, causes: [] });
    expect([chart?.isTruncated, chart?.rows[0]?.starts.at(-1)]).toEqual([true, { at: 4_999_000, left: 100 }]);
    expect(chart?.rows[0]?.starts).toHaveLength(150);
  });
});

// biome-ignore-all lint/suspicious/noTemplateCurlyInString: These strings are shell scripts.
/** Runs the scripts of an inspection in a real shell. This process stands for the server. */
import { execFileSync } from 'node:child_process';
import { chmodSync, existsSync, readdirSync, readFileSync, realpathSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { writeEvidence } from '../diagnosis/testing/outages.ts';
import { HostFacts, HostFiles } from './host-files.ts';
import { factsScript, trialScript } from './scripts.ts';
import { runTrial } from './trial.ts';

const run = (input: string) => String(execFileSync('sh', { input }));
const pid = String(process.pid);

describe('on a host', { tags: ['linux'] }, () => {
  it('files are read through their links, and neither they nor their names are run', () => {
    const text = 'touch "${0%/*}/ran" "$HOME/ran"\n';
    const root = realpathSync(writeEvidence({ 'real/start $(touch ran).sh': text }));
    const path = join(root, 'link/start $(touch ran).sh');
    symlinkSync('real', join(root, 'link'));
    chmodSync(path, 0o755);
    const facts = new HostFacts();
    const files = new HostFiles(facts, { startedAt: 1, isContainer: false });
    const read = () => [
      files.text(path),
      files.status(path),
      files.status(`${root}/absent/../real`)?.kind,
      files.matching(`${root}/*/*.sh`, '*'),
    ];
    for (let round = 0; round < 10 && read() && facts.open.length > 0; round += 1)
      facts.add(
        run(`cd ${root}; HOME=${root}\n${factsScript({ pid, process: null, questions: facts.open })}`),
      );
    const realPath = path.replace('link', 'real');
    expect(read()).toMatchObject([
      text,
      { kind: 'file', access: 'rwx', realPath, isEdited: true },
      'absent',
      [path, realPath],
    ]);
    expect([readdirSync(root), readdirSync(join(root, 'real')).length]).toEqual([['link', 'real'], 1]);
  });

  it('a trial runs in a folder of its own, is the first to be ended for memory, and leaves nothing', async () => {
    const java =
      '#!/bin/sh\necho "$PWD $(cat /proc/self/oom_score_adj)" >"${0%/*}/seen"; echo Rejected; exit 1';
    const root = realpathSync(writeEvidence({ java }));
    chmodSync(join(root, 'java'), 0o755);
    const command = {
      java: join(root, 'java'),
      jars: [],
      mainClass: 'Main',
      settings: new Map(),
      isReplicated: true,
      hasNewSizes: true,
    };
    const host = {
      pid,
      usedPorts: [],
      run: async (variables: Record<string, string>) => run(trialScript(variables)),
    };
    expect(await runTrial({ ...command, flags: [`-Djava.io.tmpdir=${root}`] }, host)).toEqual({
      kind: 'failed',
      output: 'Rejected',
    });
    const [folder = '', score] = readFileSync(join(root, 'seen'), 'utf8').split(/\s/);
    expect([folder, score, existsSync(folder)]).toEqual([
      expect.stringContaining(`${root}/muster-trial.`),
      '1000',
      false,
    ]);
  });
});

/** Judges whether the running servers of a local ZooKeeper ensemble would start again, as a recovery does at its end. */
import { join } from 'node:path';
import { fail, ok } from '../../../../base/result.ts';
import { connectConsole } from '../../../../control/console-server/console-client.ts';
import { apiFailure } from '../../../../control/console-server/failures.ts';
import type { JobInput, JobOutcome } from '../../../../control/jobs/jobs.ts';
import { withRemoval } from '../../../../control/jobs/temporary-folder.ts';
import { catchFileErrors } from '../../../../control/jobs/unusable-file.ts';
import { restoreMessages } from '../../../../i18n/envelope.ts';
import { startsInFiles } from '../../diagnosis/next-start/verdicts.ts';
import { examineCollections } from '../../diagnosis/worker/diagnose.ts';
import { collectHosts } from '../../hosts/collect-hosts.ts';
import type { HostOptions } from '../../hosts/host.ts';
import type { incidentJobs } from '../jobs.ts';
import { memberHost } from './member-host.ts';

type JudgeStarts = typeof incidentJobs.judgeServerStarts;

export async function judgeServerStartsJob(input: JobInput<JudgeStarts>): JobOutcome<JudgeStarts> {
  const { dataFolder, members, url, token } = input;
  const client = await connectConsole({ url, token, connectTimeoutMs: 60_000, revive: restoreMessages });
  if (!client.ok) return fail(apiFailure('operationFailed', client.error.why));
  const options: HostOptions = {
    sudo: false,
    signal: new AbortController().signal,
    allowHelper: async () => false,
    memory: new Map<string, string | undefined>(),
    onCommand: () => undefined,
    onProgress: () => undefined,
  };
  const hosts = members.map((member) => memberHost(member, dataFolder, client.value, options));
  const folder = join(dataFolder, 'start-check');
  async function judge(): JobOutcome<JudgeStarts> {
    const [failure] = await collectHosts(hosts, { folder, earlier: [], withData: true });
    if (failure !== undefined) return fail(failure.error);
    const examined = await examineCollections(folder, { isOneEnsemble: true });
    if (!examined.ok) return examined;
    return ok(startsInFiles(examined.value.ensemble, examined.value.context.members, true));
  }
  return catchFileErrors(() => withRemoval(folder, judge)).finally(() => client.value.close());
}

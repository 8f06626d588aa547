/**
 * Unpacks the home folders that released versions wrote. Never regenerate these fixtures. Besides stored data, they
 * list what the version offered: `surface.txt`, `scripts.txt`, and since 5648160c `flags.txt` and `*-routes.txt`.
 * In 1cc8c8a0 and 995096af, `output` has the JSON of `du` and of the diagnosis of `outage.tar.gz`.
 * In 995096af, `evidence` has the archives of `muster collect` from a stale, a blank and a current server,
 * `recovered` has the result of `recover --from evidence`, and `output` has the JSON of that and of `diagnose`.
 * In 55281a1b, the connection `shop` has hosts, a backup, and an incident that was interrupted while it started a
 * server. `output` has the JSON of `du`, of `backup list` for it, and of `diagnose` for the incident's evidence.
 * 943dcd8e has the same, with the incident interrupted after it had moved a server's data aside. It also has a
 * restart check, and a rolling restart that was killed while its second server was stopped.
 * 6eb4712a has a Kerberos connection, a compressed export, a restart check with its inputs, and an incident whose first
 * phase was declined.
 * The home of version 0.6.0 has an ensemble that `muster reset` archived, an answer to every lesson of the course, and
 * the undo file of `muster rm -r /flags`. Its connection `staging` led to the home's own ensemble.
 * Version 0.7.0 was killed while a fault of one client was active. Its home has the undo files of `muster set` and
 * `muster rm -r` on `/flags`, an answer to every lesson, and the recording of a drill that cut off the clients.
 * Version 0.8.0 ran that drill too, so its report has lanes and its recording a summary. `application` has a faulty
 * client and the arguments with which `muster test` ran there, and `output` has the JSON and the JUnit file of that run.
 * Version 0.9.0 did the same with its new options of `muster test`. `routine.txt` and `rare-repairs.txt` are its pages
 * of shell functions.
 * Version 0.10.0 was killed on each engine, with two autopilot policies and an active fault of every kind. Its home has
 * four drill runs, the incident of the sample outage, and one drill file in each of its two spellings.
 * Version 0.11.0 deleted `/flags`, and on ZooKeeper then restored its backup, so both data folders have a history. Its
 * home has a saved drill, an exported campaign, exported and imported results, and the observations of a connection.
 * The ZooKeeper servers' `bin` folders and process logs are omitted, because they describe the machine.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export type Release =
  | '09c37a4'
  | '5648160c'
  | '1cc8c8a0'
  | '995096af'
  | '55281a1b'
  | '943dcd8e'
  | '6eb4712a'
  | 'f26603d9'
  | '51c3623f'
  | '07f928d6'
  | 'd1587baa'
  | 'be890282'
  | '5b7025eb';

export function unpackHome(release: Release, folder: string): void {
  const input = readFileSync(join(import.meta.dirname, `home-${release}.tar.gz`));
  // GNU tar would take the drive letter of a Windows path for a host name.
  execFileSync('tar', ['-xzf', '-'], { cwd: folder, input, timeout: 30_000 });
}

/** Throws for an empty list, with which any comparison would pass. */
export function readList(folder: string, name: string): readonly string[] {
  const lines = readFileSync(join(folder, name), 'utf8').split('\n').filter(Boolean);
  if (lines.length === 0) throw new Error(`${name} is empty. Restore the fixture from Git.`);
  return lines;
}

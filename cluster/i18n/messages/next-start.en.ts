/** English messages about the command, the files and the release of a server's next start. */
import { defineMessages } from '../message.ts';

export const nextStartMessages = defineMessages('nextStart', {
  startFails: 'Its start command would fail. Correct this error: {output}',
  scriptFails:
    'Its start script would fail, with or without the login profile. If you start it in another way, append `?supervisor=manual` to its source. Otherwise correct this error: {output}',
  reloadPending:
    'The files of {unit} have changed since systemd loaded them, so a restart would not apply them, but a reboot would. Run `systemctl daemon-reload`.',
  unitRejected:
    'systemd cannot load what the start needs: {units}. Find the reason with `systemctl status`, and correct the unit.',
  unusableInputs:
    'Its start needs these paths, but they are missing or its user lacks permission: {files}. Restore them.',
  unreadInputs: 'Its start depends on these files, which Muster could not read: {files}. Use `--sudo`.',
  untriedFlags:
    'These options name a file or a port, or run other code, so Muster does not try them beside the running server: {flags}. Check them.',
  untriedSecurity:
    'Its next start adds these flags for authentication or TLS, whose effect depends on its clients and credentials: {flags}. Check them.',
  trialFailed:
    'An empty server does not start with its next Java, flags, libraries and settings. Correct this error: {output}',
  trialNeedsMemory:
    'Its Java, flags, libraries or settings have changed, but less than 256 MiB of memory is free to try them. Check them.',
  trialImpossible:
    'Its Java, flags, libraries or settings have changed, but Muster could not try them. That needs Bash, `timeout`, a writable `/tmp` and at most 90 seconds.',
  losesSecurity:
    'Its next start changes these flags for authentication or TLS, so it may admit clients that it now rejects: {flags}. Restore them, unless that is intended.',
  reconfigFolder:
    'With `reconfigEnabled`, ZooKeeper rewrites its configuration at the start, but its user cannot write to {folder}. Correct the owner of that folder.',
  linesBesideDynamicFile:
    'ZooKeeper will reject `{name}` in a file that has `dynamicConfigFile`. Remove the server lines from that file.',
  noSnapshot:
    'It has no snapshot, so release {next} will refuse its data. Set `snapshot.trust.empty=true`, which needs 3.5.6 or later, until every server has written a snapshot.',
  tooOld: 'Peers with release {running} cannot form a quorum with {next}. Upgrade to 3.4.14 first.',
  downgrade:
    'Its next start has release {next}, which may not read the data or join the peers of {running}. Check that this downgrade is intended.',
  securedUpgrade:
    'The servers use {protocol} among themselves, and only a peer can show whether release {next} still connects to {running}. Check its release notes for changed defaults.',
  laterListVersion:
    'Its next server list has the version {next}, but the ensemble runs with {running}. A leader rejects a follower with a later version. Use a dynamic file without a version in its name.',
  allowList:
    'Release {next} refuses all four-letter words except `srvr` by default. Add those that your monitoring uses, such as `mntr` and `ruok`, to `4lw.commands.whitelist`.',
  adminPort:
    'Another process listens on port {port}, so the AdminServer cannot start. Change `admin.serverPort`, or set `admin.enableServer=false`.',
  stoppedUnits:
    'An interrupted restart or repair has left these units stopped: {units}. Start them with `systemctl start`.',
  unjudgedChange:
    'Muster has no check for this change: {subject}. Clients that depend on it could lose their access. Check it.',
  noEarlierValues:
    '`{file}` was edited after the start, and Muster has no earlier copy. Compare it with its previous version, especially these settings: {names}.',
  onlyInUse: 'Another server runs with these values, which does not show that clients can use it.',
  unseenRemoval:
    '`{file}` was edited after the start, and Muster has no earlier copy, so it cannot see whether a setting was removed. Compare it with its previous version.',
  unreportedRemoval:
    '`{file}` was edited after the start, and Muster has no earlier copy. It has compared the settings that the process reports, but cannot see whether another was removed. Compare it with its previous version.',
  unseenCommand:
    'Muster has no copy of {files} from before the edit, so it cannot see whether a command, such as `ulimit`, was removed. Compare the two versions.',
  pendingUnit: 'The files of {unit} have changed, and systemd has not loaded them.',
  pendingJars: 'Its libraries have changed.',
  addedSetting: 'The setting `{line}` is added.',
  removedSetting: 'The setting `{line}` is removed.',
  addedFlag: 'The flag `{flag}` is added.',
  removedFlag: 'The flag `{flag}` is removed.',
  stopsListening: 'It stops listening on {running}.',
  mayStopListening:
    'It listens on {running}, but Muster finds no setting or flag with which its next start would. Check whether the edit of the configuration has removed one.',
  onlyLoopback:
    'It listens on {running}, but its next start would listen only on {next}, which no other host can reach. Correct `{setting}`, or the address of that name on its host.',
  foreignAddress:
    'Its next start would listen on {next} instead of {running}, but its host does not have that address. Correct `{setting}`.',
  otherAddress:
    'Its next start would listen on {next} instead of {running}. Check that its clients and peers use that address, or correct `{setting}`.',
  unfollowedInputs:
    'Muster cannot work out which further files these read, so it cannot tell whether those have changed: {files}. `muster restart` can try the start on one follower first.',
  startingTrial: 'Starting an empty trial server on each changed host.',
  trialSkipped:
    'Its Java, flags, libraries or settings have changed, and the trial server was left out. Repeat the check with it, or let `muster restart` try them on one follower first.',
  trialInconclusive:
    'The trial server does not start with the changes, but neither without them, so they are untested: {output}',
  basisUnchanged: 'The configuration and the start scripts are unchanged.',
  basisNotFollowed: 'Muster could not read all start scripts. The files that it found are unchanged.',
  basisUnderstood: 'The changes were read. No start was tried.',
  basisTried: 'A trial server started with the changes.',
  basisWithoutPeers: 'A trial server started with the changes. Joining the peers was not tried.',
});

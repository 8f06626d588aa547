import { expect, it } from 'vitest';
import { type CommandName, commands, isWriteCommand } from './commands.ts';

const names = Object.keys(commands) as CommandName[];

it('classifies commands that modify members, links, settings or znodes as writes', () => {
  const writePattern =
    /^(member|partition|heal|settings|autopilot|site|directory)\b|^fault\.(heal|inject)|\.(run|begin|set|create|delete|restore|import|export|start|expire)$/;
  expect(names.filter((name) => writePattern.test(name) && !isWriteCommand(name))).toEqual([]);
});

it('allows a read-only client only these commands', () => {
  const readCommands = `
    action.plan archive.list backup.compare backup.list backup.plan backup.verify change.plan clientTest.read
    connection.close connection.collectLogs connection.forget connection.health connection.lastBackup
    connection.list connection.open connection.passphrases connection.protect connection.save
    connection.try connection.tryHosts copies.close copies.save copies.select
    drill.campaigns drill.check drill.document drill.draft drill.files drill.history drill.list
    drill.players drill.read
    drill.report drill.show drill.source ensemble.read
    account.check account.list account.lostWrites account.read account.show
    fault.list fault.plan faultSchedule.read
    identity.add identity.forget identity.read incident.answerRehearsal incident.checkKey incident.collect
    incident.compare incident.decide incident.diagnosis incident.endRehearsal incident.fill incident.list
    incident.measure incident.pause incident.read incident.readRestart incident.rehearse incident.restart
    incident.sample incident.tick
    client.list request.groups request.list request.trace watch.fired
    instance.list jars.read lanes.read log.find log.read log.search
    moment.get history.read history.locate history.changes history.fate history.znode history.children history.table history.send processLog.read recording.read recording.show recovery.choices recovery.compare recovery.next recovery.plan
    recovery.planRebuild recovery.planServers recovery.read recovery.inspect rehearsal.check rehearsal.login
    rehearsal.read remote.dismissLoss remote.read remoteBackup.cancel remoteBackup.list remoteBackup.take
    serverFile.list serverFile.read serverFile.shell session.byMember session.list session.show
    timeline.read tree.applications tree.children tree.fileValue tree.giveUp tree.limitRate tree.natures
    tree.openFile tree.pack tree.plan tree.planCopy tree.progress tree.read tree.readFile tree.search
    tree.scan tree.table tree.writeFile undo.forget undo.list undo.plan undo.value
    watch.list words.read work.list workload.read znode.acl
    znode.acls znode.children znode.get znode.history znode.getAt znode.stat znode.sync`;
  expect(names.filter((name) => !isWriteCommand(name)).sort()).toEqual(
    readCommands.trim().split(/\s+/).sort(),
  );
});

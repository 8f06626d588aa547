/** Messages about servers that are reached through `ssh`, `docker` or `kubectl`. */
import { defineErrors } from '../define-errors.ts';
import { defineMessages } from '../message.ts';

export const hostsMessages = defineMessages('hosts', {
  collecting: 'Collecting {name}',
  received: 'Collecting {name}: {size}',
  waitingForHost: '{name} has not answered for {seconds} seconds.',
  waitingForCollection: 'The collection on {name} has sent nothing for {seconds} seconds.',
  silentMount: 'the mount {name}',
  silentLookUp: 'the look-up of {name}',
  silentUsers: 'the look-up of users and groups',
  silentProcess: 'a process',
  silentProbe: 'On {name}, {subject} did not answer within {seconds} s. Muster goes on without it.',
  overdue: '`{program}` did not answer within {seconds} s.',
  trySudo: 'The login may lack permission to see the files, so try `--sudo` first.',
  cancelled: 'The command was cancelled.',
  notInstalled: '`{program}` was not found. Install it, or add it to PATH.',
  silent: 'The command made no progress for {minutes} minutes.',
  unexpectedAnswer: 'Its output has an unexpected format.',
  waitExpired: 'Timed out while `{command}` still printed "{answer}".',
  askForContainer: 'Create a temporary container to reach the volumes of {name}?',
  askForPod: 'Create the temporary pod {helper} to reach the volumes of {name}?',
  autoRemove:
    'The container was started with --rm, so a stop would delete it and its anonymous volumes. Copy its data, and create it again without --rm.',
  controlled:
    '{controller} controls this server and could replace it during a repair. Muster cannot pause that controller. Pause it yourself, and follow the plan of `muster diagnose`.',
  neverRestarted:
    'The pod’s `restartPolicy` is not `Always`, so its server might not start again after a stop. Create the pod again with that policy.',
  notOnVolume:
    '{folder} is not on a volume that a second container can mount, so its files cannot be reached while the server is stopped. Copy them to a persistent volume first.',
  helperRemains: 'The temporary container or pod for {name} may still exist. Remove it with `{command}`.',
  policyRemains:
    'The restart policy of {name} is still disabled. After the repair, restore it with `{command}`.',
  podRemains:
    'The pod {name} was stopped, and its annotation `{annotation}` has the original image. After the repair, start it with `{command}`.',
  operatorRemains: 'Strimzi’s operator is still paused. After the repair, resume it with `{command}`.',
  stopOperator:
    'First scale the deployment of the ZooKeeper operator to zero, and restore it after the repair.',
});

export const hostsErrors = defineErrors('hosts', {
  invalidSource: {
    code: 'invalidInput',
    reason: 'invalidSource',
    what: '{source} does not name a server.',
    todo: 'Use `ssh://[USER@]HOST[:PORT][/CONFIG]`, `local://[/CONFIG]`, `docker://CONTAINER`, `k8s://NAMESPACE/POD` or `k8s://NAMESPACE/statefulset/NAME`.',
  },
  repeatedSource: {
    code: 'invalidInput',
    reason: 'repeatedSource',
    what: '{source} is named twice.',
    todo: 'Name each server once.',
  },
  commandFailed: {
    code: 'operationFailed',
    reason: 'commandFailed',
    what: '`{command}` failed: {problem}',
    todo: 'Check the name, the context and your access with that command.',
  },
  composeService: {
    code: 'invalidInput',
    reason: 'composeService',
    what: '{name} is a Compose service, not a container.',
    todo: 'Name its container: {sources}.',
  },
  noPod: {
    code: 'invalidInput',
    reason: 'noPod',
    what: 'The namespace {namespace} of the context {context} has no pod or StatefulSet named {name}.',
    todo: 'Correct the name, or append `?context=NAME` to the source.',
  },
  noReplicas: {
    code: 'refused',
    reason: 'noReplicas',
    what: 'The StatefulSet {name} is scaled to zero, so its servers are unknown.',
    todo: 'Copy its volumes before you scale it up, and diagnose the copies.',
  },
  whichContainer: {
    code: 'invalidInput',
    reason: 'whichContainer',
    what: 'It is not known which container of the pod {name} runs ZooKeeper.',
    todo: 'Append `?container=NAME` to the source, with one of these: {containers}.',
  },
  helperDeclined: {
    code: 'refused',
    reason: 'helperDeclined',
    what: 'The files of {name} can only be reached from a temporary container or pod.',
    todo: 'Allow it when asked, or add `--yes`.',
  },
  helperFailed: {
    code: 'operationFailed',
    reason: 'helperFailed',
    what: 'The temporary pod {helper} did not start: {problem}',
    todo: 'Check the events and the quota of the namespace, and that a second pod may mount the volumes.',
  },
  notCollected: {
    code: 'unreachable',
    reason: 'notCollected',
    what: '{name} could not be collected: {problem}',
    todo: 'Check that you can run a command on it without a prompt for a password or a host key.',
  },
  noAnswer: {
    code: 'unreachable',
    reason: 'noAnswer',
    what: '{name} did not answer for {seconds} seconds.',
    todo: 'Check its load and its disks, and that neither it nor a jump host prompts for a password or a host key.',
  },
  givenUp: {
    code: 'unreachable',
    reason: 'givenUp',
    what: '{name} has not answered. It was given up, so Muster does not wait for it.',
    todo: 'Keep that server stopped until the others serve.',
  },
  severalServers: {
    code: 'invalidInput',
    reason: 'severalServers',
    what: '{name} has several servers.',
    todo: 'Name each with its configuration: {sources}',
  },
  severalPods: {
    code: 'invalidInput',
    reason: 'severalPods',
    what: '{source} has several pods.',
    todo: 'Name one, as in `k8s://NAMESPACE/POD`.',
  },
  noServer: {
    code: 'invalidInput',
    reason: 'noServer',
    what: 'No ZooKeeper configuration was found on {name}.',
    todo: 'Add its path or its data folders to the source, as in `{source}`.',
  },
  otherMount: {
    code: 'refused',
    reason: 'otherMount',
    what: 'The server on {name} sees other files at {path} than its host does, as in a container.',
    todo: 'Name its container, as in `docker://CONTAINER?context=ssh://HOST`, or its pod.',
  },
  protectedServer: {
    code: 'refused',
    reason: 'protectedServer',
    what: '{name} is a server of the protected connection "{connection}".',
    todo: 'To change it, add --allow-writes followed by the name of that connection.',
  },
  possiblyProtected: {
    code: 'refused',
    reason: 'possiblyProtected',
    what: 'Muster cannot tell whether {name} is a server of the protected connection "{connection}", because an address could not be resolved or may be forwarded to it.',
    todo: 'Save the hosts of that connection and check that their names resolve, or add --allow-writes followed by its name.',
  },
  hasIncident: {
    code: 'refused',
    reason: 'hasIncident',
    what: 'The unfinished incident in {folder} concerns these servers under other names.',
    todo: 'Continue that incident, because it has their safety copies.',
  },
  needsSudo: {
    code: 'refused',
    reason: 'needsSudo',
    what: 'Permission to read the files of {name} was denied.',
    todo: 'Add `--sudo`, or log in as their owner. If sudo allows only that user, append `?runAs=USER` to the source.',
  },
  incomplete: {
    code: 'operationFailed',
    reason: 'incomplete',
    what: 'The data of {name} is incomplete: {problem}',
    todo: 'Correct that, and run the command again.',
  },
  noSpace: {
    code: 'refused',
    reason: 'noSpace',
    what: 'The servers’ data needs up to {needed} in {folder}, but only {free} is free.',
    todo: 'Free some space, or use a folder on a larger volume.',
  },
});

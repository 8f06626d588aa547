/**
 * The commands that stop and start a server in a pod, and reach its files. A controller replaces a deleted pod, but
 * leaves a pod alone whose image cannot be pulled. An annotation keeps the real image, and a helper pod mounts the volumes.
 */
import { type Arguments, type CommandSequence, isNoneOf, isOneOf, variable } from './command-sequence.ts';

export interface PodAddress {
  readonly context: string | undefined;
  readonly namespace: string | undefined;
  readonly pod: string;
  readonly container: string;
  /**
   * The pod's StatefulSet. It is set if the pod may not exist: with `OrderedReady`, a StatefulSet creates none while
   * an earlier one is not ready.
   */
  readonly statefulSet: string | undefined;
  /** The Kafka resource, if Strimzi's operator would replace a stopped pod. */
  readonly strimziCluster: string | undefined;
}

export const stoppedImage = 'stopped.invalid/zookeeper';
export const imageAnnotation = 'muster/image';
const pauseAnnotation = 'strimzi.io/pause-reconciliation';

export const kubectlProgram = ({
  context,
  namespace,
}: Pick<PodAddress, 'context' | 'namespace'>): Arguments => [
  'kubectl',
  ...(context === undefined ? [] : ['--context', context]),
  ...(namespace === undefined ? [] : ['-n', namespace]),
];

const helperName = (pod: string) => `${pod}-muster-files`;
const named = (container: string) => `[?(@.name=="${container}")]`;

// The manifests are JSONPath templates that print YAML. An object is printed as JSON, and a missing one as nothing.
const template = (lines: readonly string[]) =>
  ['apiVersion: v1', 'kind: Pod', 'metadata:', ...lines].join('{"\\n"}');

const claimedVolumes = (pod: string) => [
  ' volumes:{range .spec.template.spec.volumes[*]}',
  ' - {@}{end}{range .spec.volumeClaimTemplates[*]}',
  ' - name: {.metadata.name}',
  '   persistentVolumeClaim:',
  `    claimName: {.metadata.name}-${pod}{end}`,
];

/**
 * The helper pod has the server's user, variables and volumes, but not its labels, probes, sidecars or resource
 * requests.
 */
function helperManifest({ pod, container }: PodAddress, spec: '.spec' | '.spec.template.spec'): string {
  const copied = (indent: string, parent: string, names: string) =>
    names.split(' ').map((name) => `${indent}${name}: {${parent}.${name}}`);
  return template([
    ` name: ${helperName(pod)}`,
    ' annotations:',
    '  sidecar.istio.io/inject: "false"',
    '  linkerd.io/inject: disabled',
    'spec:',
    ' restartPolicy: Never',
    ' terminationGracePeriodSeconds: 1',
    ...copied(
      ' ',
      spec,
      'nodeName nodeSelector tolerations securityContext serviceAccountName imagePullSecrets',
    ),
    ...(spec === '.spec' ? copied(' ', spec, 'volumes') : claimedVolumes(pod)),
    ` containers:{range ${spec}.containers${named(container)}}`,
    ' - command: [sleep, "604800"]',
    `   image: ${spec === '.spec' ? variable('original') : '{.image}'}`,
    ...copied('   ', '', 'name imagePullPolicy securityContext env envFrom volumeMounts'),
    '   resources:',
    ...['    requests:', '     cpu: 10m', '     memory: 16Mi'],
    ...['    limits:', '     cpu: 500m', '     memory: 128Mi{end}'],
  ]);
}

/** The pod as its StatefulSet would create it. The StatefulSet adopts it because of its name and labels. */
const podManifest = ({ pod }: PodAddress): string =>
  template([
    ` name: ${pod}`,
    ' annotations: {.spec.template.metadata.annotations}',
    ' labels:',
    '  <<: {.spec.template.metadata.labels}',
    '  controller-revision-hash: {.status.updateRevision}',
    `  statefulset.kubernetes.io/pod-name: ${pod}`,
    `  apps.kubernetes.io/pod-index: "${pod.split('-').at(-1)}"`,
    'spec:',
    ' <<: {.spec.template.spec}',
    ` hostname: ${pod}`,
    ' subdomain: {.spec.serviceName}',
    ...claimedVolumes(pod),
  ]);

export class PodCommands {
  readonly helper: string;
  readonly #address: PodAddress;
  readonly #pod: string;
  readonly #imagePath: string;
  readonly #statusPath: string;

  constructor(address: PodAddress) {
    this.helper = helperName(address.pod);
    this.#address = address;
    this.#pod = `pod/${address.pod}`;
    this.#imagePath = `.spec.containers${named(address.container)}.image`;
    this.#statusPath = `.status.containerStatuses${named(address.container)}`;
  }

  #kubectl(...words: Arguments): Arguments {
    return [...kubectlProgram(this.#address), ...words];
  }

  get(path: string, resource = this.#pod): Arguments {
    return this.#kubectl('get', resource, '--ignore-not-found', '-o', `jsonpath=${path}`);
  }

  exec(pod: string, ...options: Arguments): Arguments {
    return this.#kubectl('exec', ...options, pod, '-c', this.#address.container, '--');
  }

  /** The commands that print the logs of the previous and of the current process. */
  logs(): readonly Arguments[] {
    const logs = this.#kubectl('logs', '--tail=20000', this.#address.pod, '-c', this.#address.container);
    return [[...logs, '--previous'], logs];
  }

  /** Prints the image, a comma, and the start time if there is a process. */
  state(): Arguments {
    return this.get(`{${this.#imagePath}},{${this.#statusPath}.state.running.startedAt}`);
  }

  setImage(image: string, target: Arguments = [this.#pod]): Arguments {
    return this.#kubectl('set', 'image', ...target, `${this.#address.container}=${image}`);
  }

  savedImage(): Arguments {
    return this.get(`{.metadata.annotations.${imageAnnotation}}`);
  }

  /** Prints exactly `Running` if the helper pod can be used. */
  helperPhase(): Arguments {
    return this.get('{.status.phase}{.metadata.deletionTimestamp}', `pod/${this.helper}`);
  }

  removeHelper(): Arguments {
    return this.#kubectl('delete', 'pod', this.helper, '--ignore-not-found');
  }

  operator() {
    const { strimziCluster } = this.#address;
    if (strimziCluster === undefined) return undefined;
    const annotate = (text: string) =>
      this.#kubectl('annotate', '--overwrite', 'kafka', strimziCluster, text);
    return {
      isPaused: this.get(
        `{.metadata.annotations.${pauseAnnotation.replace('.', '\\.')}}`,
        `kafka/${strimziCluster}`,
      ),
      pause: annotate(`${pauseAnnotation}=true`),
      resume: annotate(`${pauseAnnotation}-`),
    };
  }

  /** Sets `image`, which is empty if the pod does not exist, and `original`. */
  #readImages(): CommandSequence {
    const query = this.get(`{${this.#imagePath}}`);
    return [
      { query, into: 'image' },
      { when: isNoneOf('image', stoppedImage), query, into: 'original' },
      { when: isOneOf('image', stoppedImage), query: this.savedImage(), into: 'original' },
    ];
  }

  #ifAbsent(steps: (statefulSet: string) => CommandSequence): CommandSequence {
    const { statefulSet } = this.#address;
    return statefulSet === undefined
      ? []
      : steps(`statefulset/${statefulSet}`).map((step) => ({ when: isOneOf('image', ''), ...step }));
  }

  /** A helper pod that is not running is replaced. */
  createHelper(): CommandSequence {
    const [helper, create] = [`pod/${this.helper}`, this.#kubectl('create', '-f', '-')];
    const hasNeither = { ...isOneOf('helper', ''), value: variable('helper') + variable('image') };
    return [
      ...this.#readImages(),
      { query: this.helperPhase(), into: 'phase' },
      { when: isNoneOf('phase', '', 'Running'), pipeline: [this.removeHelper()] },
      { query: this.get('{.kind}', helper), into: 'helper' },
      ...this.#ifAbsent((statefulSet) => [
        {
          when: hasNeither,
          pipeline: [this.get(helperManifest(this.#address, '.spec.template.spec'), statefulSet), create],
        },
        { query: this.get('{.kind}', helper), into: 'helper' },
      ]),
      { when: isOneOf('helper', ''), pipeline: [this.get(helperManifest(this.#address, '.spec')), create] },
      { pipeline: [this.#kubectl('wait', '--for=condition=Ready', '--timeout=5m', helper)] },
    ];
  }

  /** The helper pod comes first, so that the server keeps running if its files cannot be reached. */
  stop(): CommandSequence {
    const pause = this.operator()?.pause;
    const piped = ['--local', '-f', '-', '-o', 'json'];
    const annotate = (...target: Arguments) =>
      this.#kubectl('annotate', '--overwrite', ...target, `${imageAnnotation}=${variable('original')}`);
    return [
      ...this.createHelper(),
      ...(pause === undefined ? [] : [{ pipeline: [pause] }]),
      ...this.#ifAbsent((statefulSet) => [
        { query: this.get(`{.spec.template${this.#imagePath}}`, statefulSet), into: 'original' },
        {
          pipeline: [
            this.get(podManifest(this.#address), statefulSet),
            annotate(...piped),
            this.setImage(stoppedImage, piped),
            this.#kubectl('create', '-f', '-'),
          ],
        },
      ]),
      { pipeline: [annotate(this.#pod)] },
      { pipeline: [this.setImage(stoppedImage)] },
      {
        query: this.get(`{${this.#statusPath}.state.waiting.reason}`),
        into: 'reason',
        until: isOneOf('reason', 'ErrImagePull', 'ImagePullBackOff', 'ErrImageNeverPull'),
      },
    ];
  }

  /** Ends once there is a process, or a new one has already exited. */
  start(): CommandSequence {
    const id = `{${this.#statusPath}.containerID}`;
    return [
      ...this.#readImages(),
      { query: this.get(id), into: 'before' },
      { pipeline: [[...this.removeHelper(), '--wait=false']] },
      ...this.#ifAbsent((statefulSet) => [
        { pipeline: [this.get(podManifest(this.#address), statefulSet), this.#kubectl('create', '-f', '-')] },
      ]),
      { when: isOneOf('image', stoppedImage), pipeline: [this.setImage(variable('original'))] },
      { pipeline: [this.#kubectl('annotate', this.#pod, `${imageAnnotation}-`)] },
      {
        query: this.get(`${id}{${this.#statusPath}.state.running.startedAt}`),
        into: 'now',
        until: isNoneOf('now', '', variable('before')),
      },
    ];
  }
}

/**
 * Checks whether the process of a control plane component runs, and if not, why. A component either
 * runs on a simulated machine (as a static pod, as a systemd unit or from a shell), or is managed
 * and has no machine. An `entity` is the ID of a simulated process, such as
 * `scheduler/kube-scheduler-cp-1`. Part of the "Why?" diagnosis, whose terms are defined in
 * `finding.ts`.
 */

import {
  DEPENDENCY_DOWN_ERROR,
  type DownOnMachine,
  diagnoseManifest,
  diagnoseProbes,
  diagnoseProcess,
  getMachine,
  getProgramName,
} from '../../diagnosis/components/processes';
import { diagnosePendingStart, diagnoseRestart } from '../../diagnosis/components/staticContainers';
import { getName } from '../../diagnosis/instances';
import type { LocalizedText } from '../../i18n/text';
import { findDirectAction } from '../../player/directActions';
import type { MemberState } from '../../sim/control-plane/etcd/types';
import type { KubeEvent } from '../../sim/kube/api/types';
import { getEntityKind } from '../../sim/kube/contract/entities';
import { buildMachineView } from '../../sim/machines/os/machineView';
import { getPodComponent } from '../../sim/machines/os/staticPods';
import type { KubeletState } from '../../sim/nodes/host/kubeletTypes';
import type { StaticPodSource } from '../../sim/nodes/host/machineTypes';
import { readLog } from './changeLog';
import { showObject } from './evidence';
import { getFiles, matchInputs, suspectFiles } from './fileChanges';
import { collect, createStartSuspect, pickLatest, type Suspects, type WhyFinding } from './finding';
import { findJournalLine } from './logs';
import {
  type ContainerTrouble,
  checkKubeletProcess,
  checkPower,
  checkStopped,
  checkUnit,
  findContainerTrouble,
  hasChangedSince,
} from './machines';
import { describeUnmountedPath } from './mounts';
import { suspectFields } from './objectChanges';
import {
  describeProgram,
  describeUnit,
  suspectByError,
  suspectEvent,
  suspectExpiry,
  suspectInputs,
} from './processChanges';
import { checkFailedStart } from './programs';
import type { Scope } from './scope';
import { joinSentences } from './statusTexts';
import { WHY_TEXTS } from './texts';

/** Returns a process's display name, such as `kube-scheduler on cp-1` or `etcd member e2`. */
export function labelProcess(scope: Scope, entity: string): LocalizedText {
  const [program, name] = [getProgramName(entity), getName(entity)];
  const given = program === 'etcd' && scope.getState<MemberState>(entity)?.config.announced?.name;
  const hasPeers = given && scope.getState<MemberState>(entity)?.raft.config.voters.length !== 1;
  if (hasPeers) return WHY_TEXTS.member(given);
  const node = program === 'kubelet' ? name : getMachine(scope, entity)?.spec.name;
  if (node !== undefined) return WHY_TEXTS.process(program, node);
  if (program === 'etcd') return WHY_TEXTS.member(name);
  const isOnly = scope.listEntities(getEntityKind(entity)).length === 1;
  return WHY_TEXTS.process(isOnly ? program : name);
}

/**
 * Returns why a process does not run, or null if it runs. `checkDependency` checks the component
 * that the process needs, such as an API server's etcd. It is called only if the dependency may be
 * the cause.
 */
export function checkProcess(
  scope: Scope,
  entity: string,
  checkDependency: () => WhyFinding | null = () => null,
): WhyFinding | null {
  return scope.once(`process:${entity}`, () => {
    const fault = diagnoseProcess(scope, entity);
    if (fault === null) return null;
    if (fault.kind === 'downOnMachine')
      return checkHostedProcess(scope, entity, fault, checkDependency);
    const label = labelProcess(scope, entity);
    if (fault.kind === 'stopped') return checkStopped(scope, entity, label);
    const quote = fault.message;
    const listSuspects = (): Suspects => {
      const changes = suspectInputs(scope, entity);
      // The action that erased an etcd member's data directory.
      const wipe = readLog(scope, 'deliveries').findLast(
        ({ to, body }) => to === entity && body.type === 'WIPE',
      );
      return {
        ...suspectByError(changes, quote),
        ...(wipe && { certain: suspectEvent(scope, wipe.id, entity) }),
        initial: [createStartSuspect(entity)],
      };
    };
    const text = WHY_TEXTS.failsToStart(label);
    return { id: `process:${entity}`, subject: entity, text, quote, listSuspects };
  });
}

/**
 * Explains why a component on a machine is stopped, by checking what should have started it:
 * systemd, a shell or the kubelet.
 */
function checkHostedProcess(
  scope: Scope,
  entity: string,
  { kubelet, starter }: DownOnMachine,
  checkDependency: () => WhyFinding | null,
): WhyFinding {
  const { name: node } = kubelet.spec;
  const [program, label] = [getProgramName(entity), labelProcess(scope, entity)];
  const base = { id: `process:${entity}`, subject: entity };
  const evidence =
    kubelet.os?.starters[entity] === 'staticPod'
      ? { command: `crictl ps --name ${program}`, node, shows: 'CONTAINER' }
      : { command: 'ps aux', node, shows: 'COMMAND' };
  const down = { ...base, text: WHY_TEXTS.notRunning(label), evidence };
  const power = checkPower(scope, node);
  if (power) return { ...down, causes: [power] };
  if (starter.kind === 'unit') {
    const { daemon, unit } = starter;
    const dependency = DEPENDENCY_DOWN_ERROR.test(daemon.exit?.error ?? '') && checkDependency();
    return { ...down, causes: collect(dependency || checkUnit(scope, node, unit)) };
  }
  if (starter.kind === 'shell') {
    const { daemon } = starter;
    const dependency = DEPENDENCY_DOWN_ERROR.test(daemon.exit?.error ?? '') && checkDependency();
    const cause = dependency || checkFailedStart(scope, kubelet, daemon);
    if (cause) return { ...down, causes: [cause] };
    const end = readLog(scope, 'notes').findLast(
      ({ reason, data }) => reason === 'processEnded' && data.pid === daemon.pid,
    );
    const listSuspects = () => ({ certain: suspectEvent(scope, end?.id, entity) });
    return { ...down, quote: daemon.exit?.error, listSuspects };
  }
  // In all other cases the component runs in a pod, which needs the kubelet.
  const kubeletFinding = checkKubeletProcess(scope, node);
  if (starter.kind === 'daemonSet') {
    const cause = kubeletFinding ?? checkDependency() ?? checkCloudDaemonSet(scope);
    return { ...down, causes: collect(cause) };
  }
  if (starter.kind === 'pod')
    return { ...down, causes: collect(kubeletFinding ?? checkDependency()) };
  const manifestFault = checkManifest(scope, kubelet, entity);
  if (manifestFault) return { ...down, causes: collect(manifestFault, kubeletFinding) };
  if (kubeletFinding) {
    // Containers keep running when the kubelet stops, so an action that stopped this container is
    // suspected in addition.
    const stop = readLog(scope, 'notes').findLast(
      ({ reason, data }) => reason === 'containerStopped' && data.entity === entity,
    );
    const wasStoppedByAction =
      stop &&
      kubelet.os?.units.containerd.state === 'active' &&
      stop.at > kubelet.os.bootedAt &&
      findDirectAction(scope.history, stop.id);
    const listSuspects = () => ({ certain: suspectEvent(scope, stop?.id, entity) });
    return { ...down, causes: [kubeletFinding], ...(wasStoppedByAction && { listSuspects }) };
  }
  return checkComponentContainer(scope, entity, kubelet, starter.source, checkDependency);
}

/**
 * Explains a stopped component by its container. The kubelet and the manifest are known to be fine.
 */
function checkComponentContainer(
  scope: Scope,
  entity: string,
  kubelet: KubeletState,
  source: StaticPodSource | undefined,
  checkDependency: () => WhyFinding | null,
): WhyFinding {
  const node = kubelet.spec.name;
  const [program, label] = [getProgramName(entity), labelProcess(scope, entity)];
  const base = { id: `process:${entity}`, subject: entity };
  const trouble = source && findContainerTrouble(scope, kubelet, source);
  if (!trouble) {
    const start = diagnosePendingStart(kubelet, entity, source);
    if (start === 'awaitsOldServer') return { ...base, text: WHY_TEXTS.awaitsOldServer(label) };
    const causes = collect(start === 'restarted' && checkDependency());
    return { ...base, text: WHY_TEXTS.starting(label), causes };
  }
  const { quote = '', since } = trouble;
  const failing = describeTrouble(base, label, node, program, trouble);
  const inputs = describeProgram(scope, entity);
  const restart = diagnoseRestart(trouble.kind, quote, {
    isDependencyDown: () => checkDependency() !== null,
    wasRestored: () =>
      inputs !== null &&
      hasChangedSince(scope, inputs, scope.history.getEventCountAt(since)) &&
      suspectInputs(scope, entity).length === 0,
  });
  if (restart === 'dependencyDown') return { ...failing, causes: collect(checkDependency()) };
  if (restart === 'backingOff') return { ...base, text: WHY_TEXTS.backingOff(label) };
  const listSuspects = (): Suspects => {
    const expired = /expired/.test(quote) ? suspectExpiry(scope, inputs) : [];
    if (expired.length > 0) return { certain: expired };
    return suspectByError(suspectInputs(scope, entity), quote);
  };
  const error = createErrorFinding(base, trouble, listSuspects);
  const unmounted = describeUnmountedPath(scope, entity, (_, path) => quote.includes(path));
  return { ...failing, causes: [{ ...error, text: joinSentences(error.text, unmounted) }] };
}

/**
 * Checks the DaemonSet that runs the cloud-controller-manager, which has no static pod manifest.
 */
function checkCloudDaemonSet(scope: Scope): WhyFinding | null {
  const subject = 'daemonset/kube-system/cloud-controller-manager';
  const daemonSet = scope.run.get(subject);
  if (daemonSet) return scope.check(daemonSet);
  const certain = suspectFields(scope, [subject]);
  const text = WHY_TEXTS.objectMissing('daemonset/cloud-controller-manager');
  return certain.length > 0
    ? { id: `missing:${subject}`, subject, text, listSuspects: () => ({ certain }) }
    : null;
}

type FindingBase = Pick<WhyFinding, 'id' | 'subject'>;

function describeTrouble(
  base: FindingBase,
  label: LocalizedText,
  node: string,
  container: string,
  { kind }: ContainerTrouble,
): WhyFinding {
  const evidence = { command: `crictl ps -a --name ${container}`, node, shows: 'Exited' };
  if (kind === 'cannotStart')
    return {
      ...base,
      text: WHY_TEXTS.notRunning(label),
      evidence: { ...evidence, shows: 'CONTAINER' },
    };
  return { ...base, text: WHY_TEXTS.keepsExiting(label), evidence };
}

/**
 * Builds the root cause for a failing container: the error with which it exits or fails to start.
 */
function createErrorFinding(
  { id, subject }: FindingBase,
  { kind, quote, evidence }: ContainerTrouble,
  listSuspects: () => Suspects,
): WhyFinding {
  const text = kind === 'exited' ? WHY_TEXTS.exitsWithError() : WHY_TEXTS.containerCannotStart();
  return { id: `${id}:error`, subject, text, quote, evidence, listSuspects };
}

/** Finds out why a kubelet has no manifest for a component. */
function checkManifest(scope: Scope, kubelet: KubeletState, entity: string): WhyFinding | null {
  const [node, program] = [kubelet.spec.name, getProgramName(entity)];
  const fault = diagnoseManifest(kubelet, program, (path) => path in getFiles(scope, node));
  if (fault === null) return null;
  const { path } = fault;
  const base = { id: `process:${entity}:error`, subject: `machine/${node}` };
  const listChanges = () => suspectFiles(scope, node, (other) => other === path);
  if (fault.kind === 'otherFolder')
    return {
      id: `manifests:${node}`,
      subject: `kubelet/${node}`,
      text: WHY_TEXTS.otherFolder(fault.folder),
      listSuspects: () => ({
        certain: suspectInputs(scope, '', describeUnit(scope, node, 'kubelet')).filter(
          ({ changes }) =>
            changes.some(({ before, after }) =>
              /staticPodPath|manifest-path|--config/.test(`${before}${after}`),
            ),
        ),
      }),
    };
  if (fault.kind === 'missing')
    return {
      ...base,
      text: WHY_TEXTS.manifestMissing(program),
      evidence: { command: `ls ${path}`, node, shows: 'No such file' },
      listSuspects() {
        const [removal] = pickLatest(listChanges());
        if (removal === undefined) return {};
        // The removal may be meant, and the mistake that the file came back to another folder.
        const isNamesake = (other: string) => other !== path && other.endsWith(`/${program}.yaml`);
        const otherSide = suspectFiles(scope, node, isNamesake).filter(
          ({ verb, event, action }) =>
            verb === 'created' && event > removal.event && action !== removal.action,
        );
        // The finding's own evidence already shows that the file is missing.
        return { certain: [{ ...removal, evidence: undefined }], otherSide };
      },
    };
  return { ...base, ...describeInvalidManifest(scope, kubelet, fault) };
}

function describeInvalidManifest(
  scope: Scope,
  kubelet: KubeletState,
  { path, error }: { readonly path: string; readonly error: string },
): Omit<WhyFinding, 'id' | 'subject'> {
  return {
    text: WHY_TEXTS.manifestInvalid(path),
    ...findJournalLine(kubelet, 'kubelet', (text) => text.includes(path)),
    quote: error,
    listSuspects() {
      const changes = suspectFiles(scope, kubelet.spec.name, (other) => other === path).reverse();
      return changes.length === 1 ? { certain: changes } : { possible: changes };
    },
  };
}

/** The manifests of the control plane, which `checkManifest` looks at. */
const COMPONENT_MANIFEST = /\/(kube-(apiserver|scheduler|controller-manager)|etcd)\.yaml$/;

/**
 * Finds invalid manifests and failing containers among the static pods that are not control plane
 * components.
 */
export function checkStaticPods(scope: Scope, kubelet: KubeletState): WhyFinding[] {
  if (kubelet.os === undefined || kubelet.status !== 'running') return [];
  const node = kubelet.spec.name;
  const invalid = buildMachineView(kubelet)
    .manifests.filter(({ error, path }) => error !== '' && !COMPONENT_MANIFEST.test(path))
    .map((manifest) => ({
      id: `manifest:${node}${manifest.path}`,
      subject: `machine/${node}`,
      ...describeInvalidManifest(scope, kubelet, manifest),
    }));
  const failing = Object.values(kubelet.os.staticPods)
    .filter(({ pod }) => getPodComponent(pod) === '')
    .flatMap((source) => {
      const { name = '', namespace } = source.pod.metadata;
      const base = { id: `static:${node}/${name}`, subject: `pod/${namespace}/${name}` };
      const trouble = findContainerTrouble(scope, kubelet, source);
      if (trouble === null || source.pod.spec.restartPolicy !== 'Always') return [];
      const listSuspects = () => {
        const changes = suspectFiles(
          scope,
          node,
          matchInputs(getFiles(scope, node), [source.file]),
        );
        return changes.length === 1
          ? { certain: changes }
          : suspectByError(changes, trouble.quote ?? '');
      };
      const container = source.pod.spec.containers[0]?.name ?? '';
      const failure = describeTrouble(base, WHY_TEXTS.staticPod(name), node, container, trouble);
      return { ...failure, causes: [createErrorFinding(base, trouble, listSuspects)] };
    });
  return [...invalid, ...failing];
}

/** Checks the probes of a component that otherwise works. */
export function checkProbes(scope: Scope, entity: string): WhyFinding | null {
  const fault = diagnoseProbes(scope, entity);
  if (fault === null) return null;
  const label = labelProcess(scope, entity);
  if (fault.kind === 'starting')
    return { id: `process:${entity}`, subject: entity, text: WHY_TEXTS.starting(label) };
  const { name, namespace } = fault.pod.metadata;
  const mirrorPod = scope.run.get(`pod/${namespace}/${name}`);
  const events = scope.listObjects<KubeEvent>('Event', namespace);
  const event = events.findLast(
    (candidate) => candidate.involvedObject.name === name && candidate.reason === 'Unhealthy',
  );
  return {
    id: `process:${entity}:error`,
    subject: entity,
    text: WHY_TEXTS.probeFails(label, fault.probe),
    quote: event?.message,
    evidence: mirrorPod && event && showObject('describe', mirrorPod, 'probe failed'),
    listSuspects: () => suspectByError(suspectInputs(scope, entity), event?.message ?? ''),
  };
}

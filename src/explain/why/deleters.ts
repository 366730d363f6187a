/**
 * For the "Why?" panel: explains which component deleted an object and why, from the cluster's
 * state at the time of the DELETE request.
 */

import { hasCondition } from '../../diagnosis/conditions';
import { getName } from '../../diagnosis/instances';
import type { LocalizedText } from '../../i18n/text';
import { memoizeByIdentity } from '../../sim/base/kernel/memoize';
import { SECOND } from '../../sim/base/kernel/time';
import type { SimEvent } from '../../sim/base/kernel/types';
import { getObjectId } from '../../sim/cluster/inspection/controller-manager/ownerChain';
import { type ApiRequest, getObjectKey } from '../../sim/kube/api/api';
import { isPodTerminal } from '../../sim/kube/api/pods';
import type { KubeObject, Pod } from '../../sim/kube/api/types';
import type { ConnectedState } from '../../sim/kube/client/apiClient';
import { getEntityKind } from '../../sim/kube/contract/entities';
import { listExistenceChanges, readLog } from './changeLog';
import { labelProcess } from './components';
import { DELETER_TEXTS as TEXTS } from './deleterTexts';
import { formatNamespaceFlag, formatObjectName } from './evidence';
import type { WhyFinding } from './finding';
import { listOwners } from './podSpecs';
import { Scope } from './scope';
import { joinSentences } from './statusTexts';
import { WHY_TEXTS } from './texts';

interface Deleter extends Pick<WhyFinding, 'subject' | 'text' | 'quote' | 'evidence'> {
  /** Matches the paths of the object's own fields that caused the deletion, if any did. */
  readonly fields: RegExp | undefined;
}

/** The object and its owner at the time when an API server received the DELETE request. */
interface Deletion {
  /** Reads the cluster as it was at that time. */
  readonly past: Scope;
  readonly object: KubeObject;
  readonly owner: KubeObject | undefined;
  readonly ownerName: string;
  /** '' unless the object is a pod on a node. */
  readonly node: string;
}

type Reason = LocalizedText & { readonly fields?: RegExp };

const REASONS_BY_CONTROLLER = new Map<string, (deletion: Deletion) => Reason | undefined>([
  ['cloud-node-lifecycle-controller', TEXTS.machineGone],
  ['garbage-collector-controller', explainGarbageCollection],
  ['namespace-controller', TEXTS.namespaceDeleted],
  ['taint-eviction-controller', ({ node }) => TEXTS.tainted(node)],
  ['pod-garbage-collector-controller', explainPodGarbageCollection],
  ['replicaset-controller', ({ ownerName }) => TEXTS.surplus(ownerName)],
  ['replicationcontroller-controller', ({ ownerName }) => TEXTS.surplus(ownerName)],
  ['deployment-controller', ({ ownerName }) => TEXTS.beyondHistory(ownerName)],
  ['statefulset-controller', explainByStatefulSet],
  ['daemonset-controller', explainByDaemonSet],
  ['job-controller', explainByJob],
  ['cronjob-controller', explainByCronJob],
  [
    'ttl-after-finished-controller',
    () => ({ ...TEXTS.ttlOver(), fields: /ttlSecondsAfterFinished$/ }),
  ],
  [
    'serviceaccount-token-controller',
    () => ({ ...TEXTS.noAccount(), fields: /service-account\.name$/ }),
  ],
  ['token-cleaner-controller', TEXTS.expired],
  ['certificatesigningrequest-cleaner-controller', TEXTS.expired],
  ['endpoints-controller', TEXTS.noService],
  ['endpointslice-controller', TEXTS.sliceUnneeded],
  ['endpointslice-mirroring-controller', TEXTS.sliceUnneeded],
  ['persistentvolume-binder-controller', TEXTS.reclaimed],
  ['csi-provisioner', TEXTS.reclaimed],
  ['persistentvolume-attach-detach-controller', TEXTS.detached],
]);

/** The Events in which a component gives its reason for a deletion. */
const DELETION_EVENT_REASON = /^(Preempted|DeletingNode|OwnerRefInvalidNamespace)$/;

/** Restoring a past state is slow, so each request's deleters are cached by the object's UID. */
const getDeleterCache = memoizeByIdentity((_: SimEvent) => new Map<string, Deleter>());

/** Returns undefined if the request came from a user, or from a program in a pod. */
export function describeDeleter(
  scope: Scope,
  object: KubeObject,
  request: SimEvent,
): Deleter | undefined {
  const { uid, annotations = {} } = object.metadata;
  const kind = getEntityKind((request.body as ApiRequest).client);
  const isMirrorPodDeletion = kind === 'kubelet' && 'kubernetes.io/config.mirror' in annotations;
  if (!isMirrorPodDeletion && !/^(scheduler|controllers|cloud|storage)$/.test(kind))
    return undefined;
  const deleter = getDeleterCache(request).get(uid) ?? readDeleter(scope, object, request);
  getDeleterCache(request).set(uid, deleter);
  const event = scope.run
    .getEvents(object)
    .findLast(({ reason }) => DELETION_EVENT_REASON.test(reason));
  if (event === undefined) return deleter;
  const command = `kubectl get events${formatNamespaceFlag(event.metadata.namespace)} --field-selector reason=${event.reason}`;
  return { ...deleter, quote: event.message, evidence: { command, shows: object.metadata.name } };
}

function readDeleter({ history }: Scope, lastVersion: KubeObject, event: SimEvent): Deleter {
  const past = new Scope(history, event.id, event.at, () => null);
  const request = event.body as ApiRequest;
  // Controllers share a process, and some share a service account. Only the client's record of the
  // pending call says which controller sent the request.
  const call = past
    .getState<ConnectedState>(request.client)
    ?.connection.calls.find((it) => it.request.id === request.id);
  const { controller = '' }: { controller?: string } = Object(call?.what);
  const object = past.run.get(getObjectId(lastVersion)) ?? lastVersion;
  const [, owner] = listOwners(past, object);
  const [reference] = object.metadata.ownerReferences ?? [];
  const ownerName = owner
    ? formatObjectName(owner)
    : `${reference?.kind.toLowerCase()}/${reference?.name}`;
  const node = Object(object).spec?.nodeName ?? '';
  const reason = findReason({ past, object, owner, ownerName, node }, request, controller);
  const process = labelProcess(past, request.client);
  // Each controller of a storage driver is a program of its own.
  const isInManager = /^(controllers|cloud)\//.test(request.client) && controller !== '';
  const deleterText = isInManager
    ? TEXTS.byController(controller, process)
    : TEXTS.byProcess(controller ? WHY_TEXTS.process(controller) : process);
  return {
    subject: request.client,
    text: joinSentences(deleterText, reason),
    fields: reason?.fields,
  };
}

function findReason(
  deletion: Deletion,
  { client, credentials }: ApiRequest,
  controller: string,
): Reason | undefined {
  if (getEntityKind(client) === 'scheduler') return explainPreemption(deletion);
  if (getEntityKind(client) === 'kubelet') return TEXTS.staticPodGone();
  if (Object(credentials).account === `custom-${controller}`) return TEXTS.byRule();
  return REASONS_BY_CONTROLLER.get(controller)?.(deletion);
}

function explainPreemption({ past, object, node }: Deletion): Reason | undefined {
  const note = readLog(past, 'notes').findLast(
    ({ reason, data }) =>
      reason === 'preempted' && (data.victims as string[]).includes(getObjectKey(object)),
  );
  return note && TEXTS.preempted(getName(String(note.data.pod)), node);
}

function explainGarbageCollection({ past, object }: Deletion): Reason | undefined {
  const [reference] = object.metadata.ownerReferences ?? [];
  if (reference === undefined) return undefined;
  const name = `${reference.kind.toLowerCase()}/${reference.name}`;
  const owner = listExistenceChanges(past, reference.name)
    .map((change) => change.object)
    .find(({ kind, metadata }) => kind === reference.kind && metadata.uid === reference.uid);
  const fields = /^metadata\.ownerReferences.*\.(kind|name|uid)$/;
  if (owner === undefined) return { ...TEXTS.ownerUnknown(name), fields };
  const { namespace } = owner.metadata;
  return namespace && namespace !== object.metadata.namespace
    ? { ...TEXTS.ownerElsewhere(name, namespace), fields }
    : TEXTS.ownerDeleted(name);
}

function explainPodGarbageCollection({ past, node }: Deletion): Reason {
  return node === '' || past.run.get(`node/${node}`)
    ? TEXTS.tooManyEnded()
    : { ...TEXTS.nodeGone(node), fields: /^spec\.nodeName$/ };
}

function explainByStatefulSet({ object, owner, ownerName }: Deletion): Reason {
  if (object.kind !== 'Pod') return TEXTS.beyondHistory(ownerName);
  const { replicas = 1, ordinals } = Object(owner).spec ?? {};
  const index = Number(object.metadata.name.split('-').at(-1)) - (ordinals?.start ?? 0);
  if (index < 0 || index >= replicas) return TEXTS.surplus(ownerName);
  return isPodTerminal(object as Pod) ? TEXTS.ended() : TEXTS.outdated(ownerName);
}

function explainByDaemonSet({ object, owner, ownerName, node }: Deletion): Reason {
  if (object.kind !== 'Pod') return TEXTS.beyondHistory(ownerName);
  if (isPodTerminal(object as Pod)) return TEXTS.ended();
  const generation = owner?.metadata.annotations?.['deprecated.daemonset.template.generation'];
  if (object.metadata.labels?.['pod-template-generation'] !== generation)
    return TEXTS.outdated(ownerName);
  return node === '' ? TEXTS.surplus(ownerName) : TEXTS.unwantedOnNode(ownerName, node);
}

function explainByJob({ past, owner, ownerName }: Deletion): Reason {
  const { spec = {}, status = {} } = Object(owner);
  if (spec.suspend) return TEXTS.suspended(ownerName);
  if (status.active > spec.parallelism) return TEXTS.surplus(ownerName);
  // The controller deletes the pods before it writes the Job's condition.
  const isOverdue =
    status.startTime && past.getAge(status.startTime) >= spec.activeDeadlineSeconds * SECOND;
  return isOverdue ? TEXTS.jobOverdue(ownerName) : TEXTS.jobEnding(ownerName);
}

function explainByCronJob({ object, ownerName }: Deletion): Reason {
  const hasFinished = hasCondition(object, 'Complete') || hasCondition(object, 'Failed');
  return hasFinished ? TEXTS.beyondHistory(ownerName) : TEXTS.replacedByNextJob();
}

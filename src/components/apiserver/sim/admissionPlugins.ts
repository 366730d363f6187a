import { drawInteger } from '../../../kernel/draw';
import {
  defaultClassIn,
  namedClassOf,
  type PersistentVolume,
  type PersistentVolumeClaim,
  PROTECTIONS,
  type StorageClass,
  sizeAskedBy,
  withProtection,
} from '../../../kube/storage';
import type {
  Container,
  KubeObject,
  Node,
  Pod,
  PodSpec,
  PriorityClass,
  Status,
  Toleration,
} from '../../../kube/types';
import { type Kind, withField } from '../kinds/kind';
import type { InFlight, Verdict } from '../types';
import { objectsUnder } from './cache';
import { REGISTRY, type ServerTurn } from './etcd';
import { forbidden, invalid, notFound, refuse } from './status';

/**
 * Plugins that may change or refuse what is created, in the order in which the server runs them (pkg/kubeapiserver/options/plugins.go).
 * A new one is a record and a line in the list.
 */
interface Plugin {
  readonly name: string;
  /** The object as it goes on, or why it does not. */
  readonly admits?: (turn: ServerTurn, object: KubeObject, flight: InFlight) => KubeObject | Status;
  /** What it makes of an object that is changed. */
  readonly amends?: (object: KubeObject) => KubeObject;
  /** Asked after validation, of changes too: why not; '' = it may be stored. */
  readonly forbids?: (turn: ServerTurn, object: KubeObject, before: KubeObject | null) => string;
}

const NAMESPACES = { apiVersion: 'v1', kind: 'Namespace', resource: 'namespaces' };

/** Nothing is created in a namespace that does not exist or goes (plugin/namespace/lifecycle). */
const namespaceLifecycle: Plugin = {
  name: 'NamespaceLifecycle',
  admits: (turn, object, flight) => {
    const { namespace = '' } = object.metadata;
    const kind = flight.kind as Kind; // routing has found it
    if (!kind.isNamespaced) return object;
    const found = namespaceOf(turn, flight, namespace);
    if (found === null) return notFound(NAMESPACES, namespace);
    if (found.metadata.deletionTimestamp === undefined) return object;
    const why = `unable to create new content in namespace ${namespace} because it is being terminated`;
    const refused = forbidden(kind, object.metadata.name, why);
    const cause = {
      reason: 'NamespaceTerminating',
      message: `namespace ${namespace} is being terminated`,
      field: 'metadata.namespace',
    };
    return { ...refused, details: { ...refused.details, causes: [cause] } };
  },
};

/** As the cache has it, or etcd where the cache did not know it. */
export function namespaceOf(
  { state }: ServerTurn,
  { namespace }: InFlight,
  name: string,
): KubeObject | null {
  return state.cache.objects.get(`${REGISTRY}namespaces/${name}`) ?? namespace?.found ?? null;
}

const TOKEN_FOLDER = '/var/run/secrets/kubernetes.io/serviceaccount';

/**
 * Every pod runs as somebody, and gets a token for the API (plugin/pkg/admission/serviceaccount). Accounts are no
 * objects here: each namespace is taken to have those that are asked for.
 */
const serviceAccount: Plugin = {
  name: 'ServiceAccount',
  admits: (turn, object) => {
    if (object.kind !== 'Pod') return object;
    const { spec } = object as Pod;
    const name = spec.serviceAccountName || 'default';
    const named = { ...spec, serviceAccountName: name, serviceAccount: name };
    const { automountServiceAccountToken: wants = true } = spec as {
      readonly automountServiceAccountToken?: boolean;
    };
    return withField(object, 'spec', wants ? withToken(turn, named) : named);
  },
};

function withToken(turn: ServerTurn, spec: PodSpec): PodSpec {
  const name = drawName(turn, 'kube-api-access-');
  const mount = { name, readOnly: true, mountPath: TOKEN_FOLDER };
  const mounted = (container: Container): Container => {
    const { volumeMounts = [] } = container;
    return volumeMounts.some(({ mountPath }) => mountPath === TOKEN_FOLDER)
      ? container
      : { ...container, volumeMounts: [...volumeMounts, mount] };
  };
  return {
    ...spec,
    containers: spec.containers.map(mounted),
    ...(spec.initContainers !== undefined && { initContainers: spec.initContainers.map(mounted) }),
    volumes: [...(spec.volumes ?? []), { name, projected: TOKEN }],
  };
}

const TOKEN = {
  sources: [
    { serviceAccountToken: { expirationSeconds: 3607, path: 'token' } },
    { configMap: { name: 'kube-root-ca.crt', items: [{ key: 'ca.crt', path: 'ca.crt' }] } },
    {
      downwardAPI: {
        items: [
          {
            path: 'namespace',
            fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.namespace' },
          },
        ],
      },
    },
  ],
  defaultMode: 420,
};

/** Nobody schedules onto a node before its conditions are known (plugin/pkg/admission/nodetaint). */
const taintNodesByCondition: Plugin = {
  name: 'TaintNodesByCondition',
  admits: (_turn, object) => {
    if (object.kind !== 'Node') return object;
    const { spec } = object as Node;
    const taint = { key: 'node.kubernetes.io/not-ready', effect: 'NoSchedule' } as const;
    const { taints = [] } = spec;
    return taints.some(({ key, effect }) => key === taint.key && effect === taint.effect)
      ? object
      : withField(object, 'spec', { ...spec, taints: [...taints, taint] });
  },
};

const prioritiesIn = (turn: ServerTurn) =>
  objectsUnder(turn, `${REGISTRY}priorityclasses/`) as PriorityClass[];

/** A race may leave two: then the lower counts. */
function defaultPriority(turn: ServerTurn): PriorityClass | undefined {
  const marked = prioritiesIn(turn).filter(({ globalDefault }) => globalDefault);
  return marked.sort((a, b) => a.value - b.value)[0];
}

/** A pod's class becomes a number (plugin/pkg/admission/priority). */
const priority: Plugin = {
  name: 'Priority',
  admits: (turn, object, { kind }) => {
    if (object.kind !== 'Pod') return object;
    const { spec, metadata } = object as Pod;
    const { priorityClassName: name = '', priority: given, preemptionPolicy: asked } = spec;
    const refused = (why: string) => forbidden(kind as Kind, metadata.name, why);
    const found =
      name === ''
        ? defaultPriority(turn)
        : prioritiesIn(turn).find((one) => one.metadata.name === name);
    if (name !== '' && found === undefined)
      return refused(`no PriorityClass with name ${name} was found`);
    const { value = 0, preemptionPolicy = 'PreemptLowerPriority' } = found ?? {};
    const byHand = (what: string, computed: number | string) =>
      refused(
        `the ${what} must not be provided in pod spec; priority admission controller computed ${computed} from the given PriorityClass name`,
      );
    if (given !== undefined && given !== value)
      return byHand(`integer value of priority (${given})`, value);
    if (asked !== undefined && asked !== preemptionPolicy)
      return byHand(`string value of PreemptionPolicy (${asked})`, preemptionPolicy);
    const named = found && { priorityClassName: found.metadata.name };
    return withField(object, 'spec', { ...spec, ...named, priority: value, preemptionPolicy });
  },
  forbids: (turn, object, before) => {
    if (object.kind !== 'PriorityClass' || !(object as PriorityClass).globalDefault) return '';
    const name = defaultPriority(turn)?.metadata.name;
    return name === undefined || name === before?.metadata.name
      ? ''
      : `PriorityClass ${name} is already marked as default. Only one default can exist`;
  },
};

const classesIn = (turn: ServerTurn) =>
  objectsUnder(turn, `${REGISTRY}storageclasses/`) as StorageClass[];

/** A claim that says nothing of a class gets the default one (plugin/pkg/admission/storage/storageclass/setdefault). */
const defaultStorageClass: Plugin = {
  name: 'DefaultStorageClass',
  admits: (turn, object) => {
    const claim = object as PersistentVolumeClaim;
    if (object.kind !== 'PersistentVolumeClaim' || namedClassOf(claim) !== undefined) return object;
    const storageClassName = defaultClassIn(classesIn(turn));
    return storageClassName === undefined
      ? object
      : withField(object, 'spec', { ...claim.spec, storageClassName });
  },
};

/** Volumes and claims go only when a controller has seen that nobody uses them (storageobjectinuseprotection). */
const inUseProtection: Plugin = {
  name: 'StorageObjectInUseProtection',
  admits: (_turn, object) =>
    object.kind in PROTECTIONS
      ? withProtection(object as PersistentVolume | PersistentVolumeClaim, true)
      : object,
};

/** Only a class can allow a claim to grow (plugin/pkg/admission/storage/persistentvolume/resize). */
const claimResize: Plugin = {
  name: 'PersistentVolumeClaimResize',
  forbids: (turn, object, before) => {
    if (object.kind !== 'PersistentVolumeClaim' || before === null) return '';
    const [claim, old] = [object as PersistentVolumeClaim, before as PersistentVolumeClaim];
    if (sizeAskedBy(claim) <= sizeAskedBy(old)) return '';
    const own = classesIn(turn).find(({ metadata }) => metadata.name === namedClassOf(old));
    return own?.allowVolumeExpansion
      ? ''
      : 'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize';
  },
};

/** --default-not-ready-toleration-seconds and --default-unreachable-toleration-seconds. */
const TOLERATED_SECONDS = 300;
const NODE_TROUBLE = ['node.kubernetes.io/not-ready', 'node.kubernetes.io/unreachable'];

/** A pod stays 5 minutes on a node that has fallen silent (plugin/pkg/admission/defaulttolerationseconds). */
const defaultTolerationSeconds: Plugin = {
  name: 'DefaultTolerationSeconds',
  admits: (_turn, object) => withDefaultTolerations(object),
  amends: withDefaultTolerations,
};

function withDefaultTolerations(object: KubeObject): KubeObject {
  if (object.kind !== 'Pod') return object;
  const { spec } = object as Pod;
  const { tolerations = [] } = spec;
  const covers = ({ key = '', effect }: Toleration, trouble: string) =>
    (key === trouble || key === '') && (effect === undefined || effect === 'NoExecute');
  const missing = NODE_TROUBLE.filter((key) => !tolerations.some((one) => covers(one, key)));
  if (missing.length === 0) return object;
  const added = missing.map(
    (key): Toleration => ({
      key,
      operator: 'Exists',
      effect: 'NoExecute',
      tolerationSeconds: TOLERATED_SECONDS,
    }),
  );
  return withField(object, 'spec', { ...spec, tolerations: [...tolerations, ...added] });
}

/** A new cluster has no such classes, and here none can be made (plugin/pkg/admission/runtimeclass). */
const runtimeClass: Plugin = {
  name: 'RuntimeClass',
  admits: (_turn, object, { kind }) => {
    const name = object.kind === 'Pod' && (object as Pod).spec.runtimeClassName;
    return name
      ? forbidden(
          kind as Kind,
          object.metadata.name,
          `pod rejected: RuntimeClass "${name}" not found`,
        )
      : object;
  },
};

const PLUGINS: readonly Plugin[] = [
  namespaceLifecycle,
  serviceAccount,
  taintNodesByCondition,
  priority,
  defaultTolerationSeconds,
  defaultStorageClass,
  inUseProtection,
  claimResize,
  runtimeClass,
];

/** What the plugins make of an object that is created. */
export function admitted(
  turn: ServerTurn,
  object: KubeObject,
  flight: InFlight,
): KubeObject | Status {
  let next = object;
  for (const { admits } of PLUGINS) {
    const result = admits?.(turn, next, flight) ?? next;
    if (result.kind === 'Status') return result as Status;
    next = result as KubeObject; // the only other thing that it can be
  }
  return next;
}

export function amended(object: KubeObject): KubeObject {
  return PLUGINS.reduce((next, { amends }) => amends?.(next) ?? next, object);
}

/** Validating admission; then what may be given only once is given. */
export function admit(turn: ServerTurn, flight: InFlight): Verdict {
  const { object } = flight;
  const kind = flight.kind as Kind; // routing has found it
  if (object === null || flight.info.verb === 'delete') return { event: 'PASSED' };
  for (const { forbids } of PLUGINS) {
    const why = forbids?.(turn, object, flight.existing);
    if (why) return refuse(forbidden(kind, object.metadata.name, why));
  }
  if (kind.allocated === null) return { event: 'PASSED' };
  const others = objectsUnder(turn, kind.prefix);
  const given = kind.allocated(object, others, (below) => drawBelow(turn, below));
  return 'metadata' in given
    ? { event: 'PASSED', flight: { ...flight, object: given } }
    : refuse(invalid(kind, object.metadata.name, given));
}

/** Letters without vowels and without digits that look like some (apimachinery pkg/util/rand). */
const ALPHABET = 'bcdfghjklmnpqrstvwxz2456789';
/** Names have 63 characters at most, five of them by chance (apiserver storage/names/generate.go). */
const LONGEST_BASE = 58;

export function drawName(turn: ServerTurn, base: string): string {
  let name = base.slice(0, LONGEST_BASE);
  for (let i = 0; i < 5; i += 1) name += ALPHABET[drawBelow(turn, ALPHABET.length)];
  return name;
}

/** A whole number from 0 on, below a bound. */
export function drawBelow(turn: ServerTurn, below: number): number {
  const { seed, draws } = turn.state;
  turn.state = { ...turn.state, draws: draws + 1 };
  return drawInteger(seed, turn.self, draws, { min: 0, max: below - 1 });
}

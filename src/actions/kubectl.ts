/** Actions on a Kubernetes cluster that go through its API server, like any client's. */

import * as v from 'valibot';
import { formatApplyFlags, formatCommandLine, STDIN } from '../sim/clients/kubectl/formatCommand';
import { lowercaseHeaders, withIdentity } from '../sim/clients/kubectl/identity';
import { identitySchema, MAX_HEADER_CHARS, manifests } from '../sim/clients/kubectl/schema';
import type {
  ClientIdentity,
  KubectlBody,
  KubectlOperation,
  ObjectSelector,
} from '../sim/clients/kubectl/types';
import type {
  ListedObjectView,
  ObjectView,
  WorkloadView,
} from '../sim/cluster/inspection/apiserver/objectViews';
import { METHODS } from '../sim/kube/api/api';
import type { Manifest, Pod } from '../sim/kube/api/types';
import { MAX_SCALE_REPLICAS } from '../sim/kube/config/inputLimits';
import { integer } from '../sim/kube/config/valueSchemas';
import type { AddressedMessage } from '../sim/kube/contract/dispatch';
import { turnOnCosts } from './apiserver';
import {
  type ActionScene,
  type AvailableAction,
  defineAction,
  describeTarget,
  type EntityView,
  type ToolbarButton,
  targetSchema,
} from './definition';
import { inputAction, interruptAction } from './kubectlInput';
import { getDeployActions } from './sampleDeployment';

function sendToKubectl(body: KubectlBody): readonly AddressedMessage[] {
  return [{ to: 'kubectl/kubectl', body }];
}

export function runOperation(
  operation: KubectlOperation,
  by: ClientIdentity,
): readonly AddressedMessage[] {
  return sendToKubectl({ type: 'RUN', order: by === undefined ? operation : { ...operation, by } });
}

/** Fields that select the objects of a command. */
export const objectSelectorFields = {
  object: v.pipe(
    v.string('write an object such as pod/web-1'),
    v.regex(
      /^[A-Za-z][A-Za-z.]*(\/[a-z0-9]([-a-z0-9.]*[a-z0-9])?)?$/,
      'write TYPE/NAME, such as deployment/web, or TYPE alone for all objects of that type',
    ),
    v.maxLength(300),
  ),
  /** Used when no name is given. */
  selector: v.optional(v.pipe(v.string('write labels such as app=web'), v.maxLength(500)), ''),
  first: v.optional(v.nullable(integer(1, 500)), null),
  namespace: v.optional(
    v.pipe(v.string('write the name of a namespace'), v.regex(/^[a-z0-9][-a-z0-9]{0,62}$/)),
    'default',
  ),
};

type ObjectSelectorFields = {
  readonly [F in keyof typeof objectSelectorFields]: v.InferOutput<
    (typeof objectSelectorFields)[F]
  >;
};

function toObjectSelector({
  object,
  selector,
  first,
  namespace,
}: ObjectSelectorFields): ObjectSelector {
  const [type = '', name = ''] = object.split('/');
  return { type, name, selector, first, namespace };
}

/** Rejects a name combined with `selector` or `first`. */
function validateSelector({ object, selector, first }: ObjectSelectorFields) {
  if (!object.includes('/') || (selector === '' && first === null)) return null;
  const message = `${object} is a single object, so "selector" and "first" do not apply`;
  return { field: 'object', message, fix: `write object: ${object.split('/')[0]}` };
}

/** `pod/web-1`; `2 × pod app=web`. */
function formatSelector({ object, selector, first }: ObjectSelectorFields): string {
  return [first === null ? '' : `${first} ×`, object, selector]
    .filter((part) => part !== '')
    .join(' ');
}

const apply = defineAction('apply', {
  requires: 'kubernetes',
  description: 'Runs `kubectl apply`: creates or updates objects from manifests.',
  example: {
    objects: [
      { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'mode' }, data: { a: 'b' } },
    ],
  },
  fields: {
    objects: v.pipe(manifests, v.minLength(1, 'write at least one manifest')),
    serverSide: v.optional(v.boolean('write true or false')),
    manager: v.optional(
      v.pipe(v.string('write a name'), v.regex(/^[!-~]{1,128}$/, 'write a name such as ann')),
    ),
    force: v.optional(v.boolean('write true or false')),
    by: identitySchema,
  },
  validate: ({ force, serverSide }) =>
    force && !serverSide
      ? {
          field: 'force',
          message: '--force-conflicts only works with --server-side',
          fix: 'write serverSide: true',
        }
      : null,
  dispatch: ({ objects, serverSide, manager, force, by }) =>
    runOperation(
      {
        verb: 'apply',
        objects,
        file: STDIN,
        ...(serverSide && { serverSide }),
        ...(manager && { manager }),
        ...(force && { force }),
      },
      by,
    ),
  label: (action) =>
    `kubectl apply ${formatApplyFlags(action)}${formatManifestNames(action.objects)}`,
  phrases: {
    en: ({ objects }) => `apply ${formatManifestNames(objects)}`,
    past: ({ objects }) => `applied ${formatManifestNames(objects)}`,
    ko: ({ objects }) => `${formatManifestNames(objects)} 적용`,
  },
  getAvailable: getDeployActions,
});

/** Formats the first two manifests and counts the rest: `deployment/web, service/web +1`. */
function formatManifestNames(objects: readonly Manifest[]): string {
  const names = objects.slice(0, 2).map(({ kind, metadata }) => {
    const { name = '?' } = (metadata ?? {}) as { readonly name?: string };
    return `${String(kind ?? '?').toLowerCase()}/${name}`;
  });
  const more = objects.length - names.length;
  return `${names.join(', ')}${more > 0 ? ` +${more}` : ''}`;
}

const remove = defineAction('delete', {
  requires: 'kubernetes',
  description:
    'Runs `kubectl delete` on one object, or on the objects of a type that match a selector.',
  example: { object: 'pod', selector: 'app=web', first: 1, cascade: 'background' },
  fields: {
    ...objectSelectorFields,
    gracePeriod: v.optional(v.nullable(integer(0, 86_400)), null),
    cascade: v.optional(
      v.picklist(['background', 'foreground', 'orphan'], 'write background, foreground or orphan'),
    ),
    by: identitySchema,
  },
  validate: validateSelector,
  dispatch: ({ gracePeriod, cascade, ...fields }) =>
    runOperation(
      {
        verb: 'delete',
        object: toObjectSelector(fields),
        gracePeriod,
        ...(cascade && { cascade }),
      },
      fields.by,
    ),
  label: ({ gracePeriod, cascade, ...fields }) =>
    formatCommandLine({ verb: 'delete', object: toObjectSelector(fields), gracePeriod, cascade }),
  phrases: {
    en: (action) => `delete ${formatSelector(action)}`,
    past: (action) => `deleted ${formatSelector(action)}`,
    ko: (action) => `${formatSelector(action)} 삭제`,
  },
  getAvailable: (scene) =>
    [...listObjectTargets(scene), ...scene.entities.filter(isStorage).map(toObjectTarget)]
      .filter(({ view }) => view.kind !== 'pod' || !view.isEnding)
      .map((objectTarget) =>
        createObjectAction(objectTarget, {
          name: 'delete',
          label: { en: 'Delete', ko: '삭제' },
          paletteLabel: {
            en: `Delete ${objectTarget.commandArgs}`,
            ko: `${objectTarget.commandArgs} 삭제`,
          },
          tooltip: {
            en: `kubectl delete ${objectTarget.commandArgs}: if a controller manages it, the controller creates a replacement`,
            ko: `kubectl delete ${objectTarget.commandArgs}: 관리하는 컨트롤러가 있으면 새로 만들어요`,
          },
          action: {
            do: 'delete',
            object: objectTarget.object,
            ...objectTarget.scope,
            ...NO_SELECTOR,
            gracePeriod: null,
          },
        }),
      ),
});

const NO_SELECTOR = { selector: '', first: null };

/** An owned ReplicaSet is not scalable, because its owner would reset its size. */
function isScalable(
  entity: EntityView,
): entity is WorkloadView | (ListedObjectView & { wanted: number }) {
  return entity.kind === 'workload'
    ? (entity as WorkloadView).owner === ''
    : entity.kind === 'listed' && 'wanted' in entity;
}

const scale = defineAction('scale', {
  requires: 'kubernetes',
  description:
    'Runs `kubectl scale` on a Deployment, ReplicaSet, StatefulSet or ReplicationController.',
  example: { object: 'deployment/web', replicas: 5, inTurn: true },
  fields: {
    ...objectSelectorFields,
    replicas: integer(0, MAX_SCALE_REPLICAS),
    inTurn: v.optional(v.boolean('write true or false')),
    by: identitySchema,
  },
  validate: validateSelector,
  dispatch: ({ replicas, inTurn, ...fields }) =>
    runOperation(
      { verb: 'scale', object: toObjectSelector(fields), replicas, ...(inTurn && { inTurn }) },
      fields.by,
    ),
  label: ({ replicas, ...fields }) =>
    formatCommandLine({ verb: 'scale', object: toObjectSelector(fields), replicas }),
  phrases: {
    en: (action) => `scale ${formatSelector(action)} to ${action.replicas}`,
    past: (action) => `scaled ${formatSelector(action)} to ${action.replicas}`,
    ko: (action) => `${formatSelector(action)} 레플리카 ${action.replicas}개로`,
  },
  getAvailable: (scene) =>
    scene.entities.filter(isScalable).flatMap((view) => {
      const objectTarget = toObjectTarget(view);
      return [view.wanted + 1, view.wanted - 1]
        .filter((replicas) => replicas >= 0)
        .map((replicas) =>
          createObjectAction(objectTarget, {
            name: replicas > view.wanted ? 'grow' : 'shrink',
            label:
              replicas > view.wanted
                ? { en: 'One more', ko: '하나 더' }
                : { en: 'One fewer', ko: '하나 덜' },
            paletteLabel: {
              en: `Scale ${objectTarget.commandArgs} to ${replicas}`,
              ko: `${objectTarget.commandArgs} 레플리카 ${replicas}개로`,
            },
            tooltip: {
              en: `kubectl scale ${objectTarget.commandArgs} --replicas=${replicas}`,
              ko: `kubectl scale ${objectTarget.commandArgs} --replicas=${replicas}`,
            },
            action: {
              do: 'scale',
              object: objectTarget.object,
              ...objectTarget.scope,
              ...NO_SELECTOR,
              replicas,
            },
          }),
        );
    }),
});

const FILE_NAME_HELP = 'write the name of a file such as ann.yaml';
const fileNameSchema = v.pipe(
  v.string(FILE_NAME_HELP),
  v.regex(/^\w[\w.-]{0,62}$/, FILE_NAME_HELP),
);

const save = defineAction('save', {
  requires: 'kubernetes',
  description:
    'Runs `kubectl get -o yaml` and saves the object to a file, including its resourceVersion.',
  example: { object: 'deployment/web', file: 'ann.yaml' },
  fields: {
    object: v.pipe(
      objectSelectorFields.object,
      v.regex(/\//, 'write TYPE/NAME, such as deployment/web'),
    ),
    namespace: objectSelectorFields.namespace,
    file: fileNameSchema,
    by: identitySchema,
  },
  dispatch: (action) =>
    runOperation(
      { verb: 'save', object: toObjectSelector({ ...action, ...NO_SELECTOR }), file: action.file },
      action.by,
    ),
  phrases: {
    en: (action) => `read ${action.object} into ${action.file}`,
    past: (action) => `read ${action.object} into ${action.file}`,
    ko: (action) => `${action.file}에 ${action.object} 받기`,
  },
});

const edit = defineAction('edit', {
  requires: 'kubernetes',
  description: 'Edits a saved file. Nothing is sent to the cluster.',
  example: { file: 'ann.yaml', patch: { spec: { replicas: 5 } } },
  fields: {
    file: fileNameSchema,
    patch: v.record(v.string(), v.unknown(), 'write fields, such as { spec: { replicas: 5 } }'),
  },
  dispatch: (action) =>
    runOperation({ verb: 'edit', file: action.file, patch: action.patch }, undefined),
  phrases: {
    en: (action) => `edit ${action.file}`,
    past: (action) => `edited ${action.file}`,
    ko: (action) => `${action.file} 고치기`,
  },
});

const replace = defineAction('replace', {
  requires: 'kubernetes',
  description:
    'Runs `kubectl replace` with a saved file. The API server rejects it if its resourceVersion is stale.',
  example: { file: 'ann.yaml' },
  fields: { file: fileNameSchema, by: identitySchema },
  dispatch: (action) => runOperation({ verb: 'replace', file: action.file }, action.by),
  label: (action) => formatCommandLine({ verb: 'replace', file: action.file }),
  phrases: {
    en: (action) => `send ${action.file}`,
    past: (action) => `sent ${action.file}`,
    ko: (action) => `${action.file} 보내기`,
  },
});

const KILL_TARGET_HELP = 'write the name of a component or node, or a pod such as pod/web-1';

const kill = defineAction('kill', {
  requires: 'kubernetes',
  description:
    'Kills a component, a node with everything on it (like `crash`), or the containers of a pod.',
  example: { target: 'pod/web-1', container: 'web' },
  fields: {
    target: v.union(
      [
        targetSchema,
        v.pipe(v.string(), v.regex(/^pod\/[a-z0-9]([-a-z0-9.]*[a-z0-9])?$/, KILL_TARGET_HELP)),
      ],
      KILL_TARGET_HELP,
    ),
    namespace: objectSelectorFields.namespace,
    container: v.optional(v.nullable(v.pipe(v.string(), v.maxLength(63))), null),
  },
  processes: (action) => (getTargetPodKey(action) === null ? [action.target] : []),
  validate: (action) =>
    action.container === null || getTargetPodKey(action) !== null
      ? null
      : {
          field: 'container',
          message: `${action.target} is not a pod, so it has no containers`,
          fix: 'use a pod such as pod/web-1, or remove "container"',
        },
  dispatch: (action, context) => {
    const pod = getTargetPodKey(action);
    if (pod === null)
      return context
        .findProcesses(action.target)
        .map((to) => ({ to, body: { type: 'STOP', signal: 'KILL' } }));
    const { container } = action;
    const { spec }: Partial<Pod> = context.getStoredObject(`/registry/pods/${pod}`);
    const node = typeof spec?.nodeName === 'string' ? spec.nodeName : '';
    const body = { type: 'KILL_CONTAINER', pod, ...(container !== null && { container }) };
    return context.has(`kubelet/${node}`) ? [{ to: `kubelet/${node}`, body }] : [];
  },
  label: (action) =>
    `kill ${action.target}${action.container === null ? '' : ` ${action.container}`}`,
  phrases: {
    en: (action) => `stop ${describeTarget(action.target).en}`,
    past: (action) => `stopped ${describeTarget(action.target).en}`,
    ko: (action) => `${describeTarget(action.target).ko} 정지`,
  },
  // Offered only for pods; processes have `crash`, which does the same.
  getAvailable: (scene) =>
    listObjectTargets(scene)
      .filter(({ view }) => view.kind === 'pod' && view.node !== '')
      .map((podTarget) =>
        createObjectAction(podTarget, {
          name: 'stop',
          label: { en: 'Stop', ko: '정지' },
          paletteLabel: {
            en: `Stop the containers of ${podTarget.commandArgs} immediately (kill)`,
            ko: `${podTarget.commandArgs} 컨테이너 정지(kill)`,
          },
          tooltip: {
            en: 'The containers are killed, and the node’s kubelet restarts them',
            ko: '컨테이너를 강제 종료해요. 노드의 kubelet이 다시 시작해요',
          },
          action: { do: 'kill', target: podTarget.object, ...podTarget.scope, container: null },
        }),
      ),
});

/** Returns a pod key such as `default/web-1`, or null if the target is not a pod. */
function getTargetPodKey({
  target: targetName,
  namespace,
}: {
  readonly target: string;
  readonly namespace: string;
}) {
  return targetName.startsWith('pod/') ? `${namespace}/${targetName.slice('pod/'.length)}` : null;
}

/** A visible object, with the names that commands use for it. */
interface ObjectTarget<V extends ObjectView = ObjectView> {
  readonly view: V;
  /** `pod/web-1`. */
  readonly object: string;
  /** `object`, plus `-n` and the namespace unless that is `default`. */
  readonly commandArgs: string;
  readonly scope: { readonly namespace: string };
}

/** Matches nodes, pods and the workloads that create pods. */
const isNodeOrWorkload = (entity: EntityView): entity is ObjectView =>
  entity.kind === 'node' || 'owner' in entity;

const isStorage = (entity: EntityView): entity is ListedObjectView =>
  entity.id.startsWith('persistentvolume');

function listObjectTargets({ entities }: ActionScene): ObjectTarget[] {
  return entities.filter(isNodeOrWorkload).map(toObjectTarget);
}

export function toObjectTarget<V extends ObjectView>(view: V): ObjectTarget<V> {
  const object = `${view.id.slice(0, view.id.indexOf('/'))}/${view.name}`;
  const namespace = ('namespace' in view && view.namespace) || 'default';
  const commandArgs = namespace === 'default' ? object : `${object} -n ${namespace}`;
  return { view, object, commandArgs, scope: { namespace } };
}

export function createObjectAction(
  { view: { id } }: ObjectTarget<ObjectView>,
  options: Pick<ToolbarButton, 'name' | 'label' | 'tooltip' | 'replaces'> &
    Pick<AvailableAction, 'paletteLabel' | 'action'>,
): AvailableAction {
  const { paletteLabel, action, ...tool } = options;
  return {
    id: `${tool.name}/${id}`,
    paletteLabel,
    keywords: `kubectl ${action.do} ${tool.label.en} ${tool.label.ko}`,
    action,
    toolbarButton: { ...tool, entity: id, disabledReason: null },
  };
}

const request = defineAction('request', {
  requires: 'kubernetes',
  description: 'Sends one HTTP request to the API server, as any client could.',
  example: { method: 'GET', path: '/api/v1/nodes' },
  fields: {
    method: v.optional(v.picklist(METHODS, `write one of ${METHODS.join(', ')}`), 'GET'),
    path: v.pipe(
      v.string('write a path'),
      v.startsWith('/', 'write a path such as /api/v1/nodes'),
      v.maxLength(MAX_HEADER_CHARS),
    ),
    body: v.optional(v.unknown()),
    headers: v.optional(v.record(v.string(), v.string()), {}),
    by: identitySchema,
  },
  dispatch: ({ method, path, body, headers, by }) =>
    sendToKubectl({
      type: 'ASK',
      ask: withIdentity(
        { method, path, headers: lowercaseHeaders(headers), ...(body !== undefined && { body }) },
        by,
      ),
    }),
  label: ({ method, path }) => `${method} ${path}`,
  phrases: {
    en: ({ method, path }) => `send ${method} ${path}`,
    past: ({ method, path }) => `sent ${method} ${path}`,
    ko: ({ method, path }) => `${method} ${path} 보내기`,
  },
});

const hangup = defineAction('hangup', {
  requires: 'kubernetes',
  description: 'Cancels a request that is in progress, such as a watch.',
  example: { request: 'kubectl/kubectl#7' },
  fields: {
    request: v.pipe(
      v.string('write the id of a request'),
      v.regex(/^kubectl\/[\w-]+#\d+$/, 'write the id of a request, such as kubectl/kubectl#7'),
    ),
  },
  dispatch: ({ request }) => sendToKubectl({ type: 'HANG_UP', request }),
  phrases: {
    en: ({ request }) => `close request ${request}`,
    past: ({ request }) => `closed request ${request}`,
    ko: ({ request }) => `요청 ${request} 끊기`,
  },
});

const flood = defineAction('flood', {
  requires: 'kubernetes',
  description:
    'Makes many callers read from the API server at the same time. After a 429 they wait for `Retry-After`.',
  example: { callers: 20, rounds: 2 },
  fields: {
    callers: integer(1, 1_000),
    rounds: v.optional(integer(1, 20), 1),
    weight: v.optional(integer(1, 10_000)),
    path: v.optional(request.fields.path, '/api/v1/pods'),
    by: identitySchema,
  },
  dispatch: (action, context) => {
    const {
      callers,
      rounds,
      weight,
      path,
      by = { user: 'system:kube-controller-manager' },
    } = action;
    const ask = withIdentity({ method: 'GET', path, ...(weight && { copies: weight }) }, by);
    const requests = sendToKubectl({ type: 'FLOOD', callers, rounds, ask });
    return weight ? [...turnOnCosts(context), ...requests] : requests;
  },
  phrases: {
    en: ({ callers, weight = 1, path }) => `send ${callers * weight} × GET ${path}`,
    past: ({ callers, weight = 1, path }) => `sent ${callers * weight} × GET ${path}`,
    ko: ({ callers, weight = 1, path }) => `GET ${path} ${callers * weight}개 보내기`,
  },
});

const fileTextSchema = v.pipe(v.string('write a string'), v.maxLength(4_000_000));

const consoleLine = defineAction('kubectl', {
  requires: 'kubernetes',
  description: 'Runs a line in the terminal.',
  example: { command: 'kubectl get pods -o wide' },
  fields: {
    command: v.pipe(v.string('write a line such as kubectl get pods'), v.maxLength(16_384)),
    files: v.optional(v.record(v.pipe(v.string(), v.maxLength(300)), fileTextSchema)),
    stdin: v.optional(fileTextSchema),
    newShell: v.optional(v.boolean('write true or false')),
    reveals: v.optional(v.boolean('write true or false')),
    member: v.optional(v.pipe(v.string('write the name of an etcd member'), v.maxLength(63))),
  },
  dispatch: ({ command, files, stdin, member, newShell }, context) =>
    sendToKubectl({
      type: 'TYPE',
      line: command,
      files,
      stdin,
      ...(newShell && { newShell }),
      ...(member && { member: context.resolveName(member) }),
    }),
  phrases: {
    en: ({ command }) => command,
    past: ({ command }) => `ran ${command}`,
    ko: ({ command }) => `${command} 입력`,
  },
});

export const kubectlActions = [
  consoleLine,
  interruptAction,
  inputAction,
  apply,
  remove,
  scale,
  save,
  edit,
  replace,
  kill,
  request,
  hangup,
  flood,
] as const;

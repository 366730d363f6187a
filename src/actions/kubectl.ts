import * as v from 'valibot';
import type { ListedView, ObjectView, WorkloadView } from '../components/apiserver/objects';
import type { Addressed } from '../components/dispatch';
import { manifests, speaker } from '../components/kubectl/schema';
import { lowered, spoken } from '../components/kubectl/speaker';
import { flagsOf, lineOf, STDIN } from '../components/kubectl/typedLine';
import type { KubectlBody, Manifest, Named, Order, Speaker } from '../components/kubectl/types';
import { integer } from '../components/values';
import type { Pod } from '../kube/types';
import {
  type Entity,
  nameKo,
  type Offer,
  type Scene,
  type Tool,
  target,
  the,
  verb,
} from './definition';

/** What is done to a Kubernetes cluster from outside: through its API server, as everybody does it. */

const METHODS = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE'] as const;

function tell(body: KubectlBody): readonly Addressed[] {
  return [{ to: 'kubectl/kubectl', body }];
}

export function run(order: Order, by: Speaker): readonly Addressed[] {
  return tell({ type: 'RUN', order: by === undefined ? order : { ...order, by } });
}

/** Which objects a command is about. */
export const named = {
  object: v.pipe(
    v.string('write an object such as pod/web-1'),
    v.regex(
      /^[A-Za-z][A-Za-z.]*(\/[a-z0-9]([-a-z0-9.]*[a-z0-9])?)?$/,
      'write TYPE/NAME as kubectl takes it, such as deployment/web; or TYPE alone for all of them',
    ),
    v.maxLength(300),
  ),
  /** Where no name is given. */
  selector: v.optional(v.pipe(v.string('write labels such as app=web'), v.maxLength(500)), ''),
  first: v.optional(v.nullable(integer(1, 500)), null),
  namespace: v.optional(
    v.pipe(v.string('write the name of a namespace'), v.regex(/^[a-z0-9][-a-z0-9]{0,62}$/)),
    'default',
  ),
};

type NamedFields = { readonly [F in keyof typeof named]: v.InferOutput<(typeof named)[F]> };

function namedBy({ object, selector, first, namespace }: NamedFields): Named {
  const [type = '', name = ''] = object.split('/');
  return { type, name, selector, first, namespace };
}

/** A name says all; a selector chooses among several. */
function refusesBoth({ object, selector, first }: NamedFields) {
  if (!object.includes('/') || (selector === '' && first === null)) return null;
  const message = `${object} is one object, so there is nothing to choose`;
  return { field: 'object', message, remedy: `write object: ${object.split('/')[0]}` };
}

/** `pod/web-1`; `2 × pod app=web`. */
function told({ object, selector, first }: NamedFields): string {
  return [first === null ? '' : `${first} ×`, object, selector]
    .filter((part) => part !== '')
    .join(' ');
}

const apply = verb('apply', {
  on: 'kubernetes',
  about:
    'kubectl apply: creates objects, or changes them to what their manifests say. With `serverSide` the API server merges, and refuses to change a field that another `manager` owns, unless by `force`.',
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
    by: speaker,
  },
  refuses: ({ force, serverSide }) =>
    force && !serverSide
      ? {
          field: 'force',
          message: '--force-conflicts only works with --server-side',
          remedy: 'write serverSide: true',
        }
      : null,
  direct: ({ objects, serverSide, manager, force, by }) =>
    run(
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
  label: (action) => `kubectl apply ${flagsOf(action)}${namesOf(action.objects)}`,
  words: {
    en: ({ objects }) => `apply ${namesOf(objects)}`,
    ko: ({ objects }) => `${namesOf(objects)} 적용`,
  },
});

/** `deployment/web, service/web`; of many the first ones. */
function namesOf(objects: readonly Manifest[]): string {
  const names = objects.slice(0, 2).map(({ kind, metadata }) => {
    const { name = '?' } = (metadata ?? {}) as { readonly name?: string };
    return `${String(kind ?? '?').toLowerCase()}/${name}`;
  });
  const more = objects.length - names.length;
  return `${names.join(', ')}${more > 0 ? ` +${more}` : ''}`;
}

const remove = verb('delete', {
  on: 'kubernetes',
  about:
    'kubectl delete: one object, or all of a type that a selector chooses; with `first` only so many. `cascade: orphan` leaves what it owns, `cascade: foreground` has that go first.',
  example: { object: 'pod', selector: 'app=web', first: 1, cascade: 'background' },
  fields: {
    ...named,
    gracePeriod: v.optional(v.nullable(integer(0, 86_400)), null),
    cascade: v.optional(
      v.picklist(['background', 'foreground', 'orphan'], 'write background, foreground or orphan'),
    ),
    by: speaker,
  },
  refuses: refusesBoth,
  direct: ({ gracePeriod, cascade, ...fields }) =>
    run(
      { verb: 'delete', object: namedBy(fields), gracePeriod, ...(cascade && { cascade }) },
      fields.by,
    ),
  label: ({ gracePeriod, cascade, ...fields }) =>
    lineOf({ verb: 'delete', object: namedBy(fields), gracePeriod, cascade }),
  words: {
    en: (action) => `delete ${told(action)}`,
    ko: (action) => `${told(action)} 삭제`,
  },
  offers: (scene) =>
    [...objectsIn(scene), ...scene.entities.filter(isStorage).map(nameable)]
      .filter(({ view }) => view.kind !== 'pod' || !view.isEnding)
      .map((one) =>
        offer(one, {
          name: 'delete',
          label: { en: 'Delete', ko: '삭제' },
          line: { en: `Delete ${one.words}`, ko: `${one.words} 삭제` },
          does: {
            en: `kubectl delete ${one.words}: whoever wants it to be there makes another one`,
            ko: `kubectl delete ${one.words}: 있기를 바라는 쪽이 다시 만들어요`,
          },
          action: {
            do: 'delete',
            object: one.object,
            ...one.place,
            ...NOTHING_CHOSEN,
            gracePeriod: null,
          },
        }),
      ),
});

const NOTHING_CHOSEN = { selector: '', first: null };

/** Whoever owns a ReplicaSet sets its size again. */
function isScalable(one: Entity): one is WorkloadView | (ListedView & { wanted: number }) {
  return one.kind === 'workload'
    ? (one as WorkloadView).owner === ''
    : one.kind === 'listed' && 'wanted' in one;
}

const scale = verb('scale', {
  on: 'kubernetes',
  about:
    'kubectl scale: how many pods a Deployment, ReplicaSet, StatefulSet or ReplicationController shall have.',
  example: { object: 'deployment/web', replicas: 5 },
  fields: { ...named, replicas: integer(0, 10_000), by: speaker },
  refuses: refusesBoth,
  direct: ({ replicas, ...fields }) =>
    run({ verb: 'scale', object: namedBy(fields), replicas }, fields.by),
  label: ({ replicas, ...fields }) => lineOf({ verb: 'scale', object: namedBy(fields), replicas }),
  words: {
    en: (action) => `scale ${told(action)} to ${action.replicas}`,
    ko: (action) => `${told(action)} 레플리카 ${action.replicas}개로`,
  },
  offers: (scene) =>
    scene.entities.filter(isScalable).flatMap((view) => {
      const one = nameable(view);
      return [view.wanted + 1, view.wanted - 1]
        .filter((replicas) => replicas >= 0)
        .map((replicas) =>
          offer(one, {
            name: replicas > view.wanted ? 'grow' : 'shrink',
            label:
              replicas > view.wanted
                ? { en: 'One more', ko: '하나 더' }
                : { en: 'One less', ko: '하나 덜' },
            line: {
              en: `Scale ${one.words} to ${replicas}`,
              ko: `${one.words} 레플리카 ${replicas}개로`,
            },
            does: {
              en: `kubectl scale ${one.words} --replicas=${replicas}`,
              ko: `kubectl scale ${one.words} --replicas=${replicas}`,
            },
            action: { do: 'scale', object: one.object, ...one.place, ...NOTHING_CHOSEN, replicas },
          }),
        );
    }),
});

const FILE = 'write the name of a file such as ann.yaml';
const file = v.pipe(v.string(FILE), v.regex(/^\w[\w.-]{0,62}$/, FILE));

const save = verb('save', {
  on: 'kubernetes',
  about: 'kubectl get -o yaml: reads one object into a file, with its resourceVersion.',
  example: { object: 'deployment/web', file: 'ann.yaml' },
  fields: {
    object: v.pipe(named.object, v.regex(/\//, 'write TYPE/NAME, such as deployment/web')),
    namespace: named.namespace,
    file,
    by: speaker,
  },
  direct: (action) =>
    run(
      { verb: 'save', object: namedBy({ ...action, ...NOTHING_CHOSEN }), file: action.file },
      action.by,
    ),
  words: {
    en: (action) => `read ${action.object} into ${action.file}`,
    ko: (action) => `${action.file}에 ${action.object} 받기`,
  },
});

const edit = verb('edit', {
  on: 'kubernetes',
  about:
    'Changes a saved file by a strategic merge patch; `null` removes a field. The cluster hears nothing of it.',
  example: { file: 'ann.yaml', patch: { spec: { replicas: 5 } } },
  fields: {
    file,
    patch: v.record(v.string(), v.unknown(), 'write fields, such as { spec: { replicas: 5 } }'),
  },
  direct: (action) => run({ verb: 'edit', file: action.file, patch: action.patch }, undefined),
  words: { en: (action) => `edit ${action.file}`, ko: (action) => `${action.file} 고치기` },
});

const replace = verb('replace', {
  on: 'kubernetes',
  about:
    'kubectl replace: sends a saved file whole. It is refused if it names an old resourceVersion.',
  example: { file: 'ann.yaml' },
  fields: { file, by: speaker },
  direct: (action) => run({ verb: 'replace', file: action.file }, action.by),
  label: (action) => lineOf({ verb: 'replace', file: action.file }),
  words: { en: (action) => `send ${action.file}`, ko: (action) => `${action.file} 보내기` },
});

const TARGETS = 'write a component or a node by its name, or a pod: pod/web-1';

const kill = verb('kill', {
  on: 'kubernetes',
  about:
    'Ends at once what runs: a component, a node with everything on it (as `crash`), or the containers of a pod.',
  example: { target: 'pod/web-1', container: 'web' },
  fields: {
    target: v.union(
      [target, v.pipe(v.string(), v.regex(/^pod\/[a-z0-9]([-a-z0-9.]*[a-z0-9])?$/, TARGETS))],
      TARGETS,
    ),
    namespace: named.namespace,
    container: v.optional(v.nullable(v.pipe(v.string(), v.maxLength(63))), null),
  },
  processes: (action) => (podOf(action) === null ? [action.target] : []),
  refuses: (action) =>
    action.container === null || podOf(action) !== null
      ? null
      : {
          field: 'container',
          message: `${action.target} has no containers of its own`,
          remedy: 'name a pod, such as pod/web-1, or leave the container out',
        },
  direct: (action, around) => {
    const pod = podOf(action);
    if (pod === null)
      return around
        .processes(action.target)
        .map((to) => ({ to, body: { type: 'STOP', signal: 'KILL' } }));
    const { container } = action;
    const node = nodeOf(around.stored(`/registry/pods/${pod}`));
    const body = { type: 'KILL_CONTAINER', pod, ...(container !== null && { container }) };
    return around.has(`kubelet/${node}`) ? [{ to: `kubelet/${node}`, body }] : [];
  },
  label: (action) =>
    `kill ${action.target}${action.container === null ? '' : ` ${action.container}`}`,
  words: {
    en: (action) => `stop ${the(action.target)}`,
    ko: (action) => `${nameKo(action.target)} 정지`,
  },
  // Processes are offered `crash`, which is the same.
  offers: (scene) =>
    objectsIn(scene)
      .filter(({ view }) => view.kind === 'pod' && view.node !== '')
      .map((one) =>
        offer(one, {
          name: 'stop',
          label: { en: 'Stop', ko: '정지' },
          line: {
            en: `Stop the containers of ${one.words} at once (kill)`,
            ko: `${one.words} 컨테이너 정지(kill)`,
          },
          does: {
            en: 'Its containers die at once; the kubelet of its node starts them again',
            ko: '컨테이너가 바로 죽어요. 노드의 kubelet이 다시 시작해요',
          },
          action: { do: 'kill', target: one.object, ...one.place, container: null },
        }),
      ),
});

/** `default/web-1`; null = it is no pod. */
function podOf({
  target: whom,
  namespace,
}: {
  readonly target: string;
  readonly namespace: string;
}) {
  return whom.startsWith('pod/') ? `${namespace}/${whom.slice('pod/'.length)}` : null;
}

/** Where a pod runs, by what lies in etcd; '' = nowhere. */
function nodeOf(stored: string | null): string {
  // API servers alone write there.
  const { spec } = JSON.parse(stored ?? '{}') as Partial<Pod>;
  return spec?.nodeName ?? '';
}

/** An object in view as commands name it. */
interface Nameable<V extends ObjectView = ObjectView> {
  readonly view: V;
  /** `pod/web-1`. */
  readonly object: string;
  /** The same with its namespace, where that is not `default`. */
  readonly words: string;
  readonly place: { readonly namespace: string };
}

/** Nodes, pods, and whatever makes pods. */
const isObject = (one: Entity): one is ObjectView => one.kind === 'node' || 'owner' in one;

const isStorage = (one: Entity): one is ListedView => one.id.startsWith('persistentvolume');

function objectsIn({ entities }: Scene): Nameable[] {
  return entities.filter(isObject).map(nameable);
}

export function nameable<V extends ObjectView>(view: V): Nameable<V> {
  const object = `${view.id.slice(0, view.id.indexOf('/'))}/${view.name}`;
  const namespace = ('namespace' in view && view.namespace) || 'default';
  const words = namespace === 'default' ? object : `${object} -n ${namespace}`;
  return { view, object, words, place: { namespace } };
}

export function offer(
  { view: { id } }: Nameable<ObjectView>,
  given: Pick<Tool, 'name' | 'label' | 'does' | 'instead'> & Pick<Offer, 'line' | 'action'>,
): Offer {
  const { line, action, ...tool } = given;
  return {
    id: `${tool.name}/${id}`,
    line,
    find: `kubectl ${action.do} ${tool.label.en} ${tool.label.ko}`,
    action,
    tool: { ...tool, entity: id, because: null },
  };
}

const request = verb('request', {
  on: 'kubernetes',
  about: 'Sends one HTTP request to the API server, as any client could.',
  example: { method: 'GET', path: '/api/v1/nodes' },
  fields: {
    method: v.optional(v.picklist(METHODS, `write one of ${METHODS.join(', ')}`), 'GET'),
    path: v.pipe(
      v.string('write a path'),
      v.startsWith('/', 'write a path such as /api/v1/nodes'),
      v.maxLength(2_000),
    ),
    body: v.optional(v.unknown()),
    headers: v.optional(v.record(v.string(), v.string()), {}),
    by: speaker,
  },
  direct: ({ method, path, body, headers, by }) =>
    tell({
      type: 'ASK',
      ask: spoken(
        { method, path, headers: lowered(headers), ...(body !== undefined && { body }) },
        by,
      ),
    }),
  label: ({ method, path }) => `${method} ${path}`,
  words: {
    en: ({ method, path }) => `send ${method} ${path}`,
    ko: ({ method, path }) => `${method} ${path} 보내기`,
  },
});

const hangup = verb('hangup', {
  on: 'kubernetes',
  about: 'Closes a request before its end, as a client does that has seen enough of a watch.',
  example: { request: 'kubectl/kubectl#7' },
  fields: {
    request: v.pipe(
      v.string('write the id of a request'),
      v.regex(/^kubectl\/[\w-]+#\d+$/, 'write the id of a request, such as kubectl/kubectl#7'),
    ),
  },
  direct: ({ request }) => tell({ type: 'HANG_UP', request }),
  words: {
    en: ({ request }) => `close request ${request}`,
    ko: ({ request }) => `요청 ${request} 끊기`,
  },
});

const flood = verb('flood', {
  on: 'kubernetes',
  about:
    'So many `callers` read `path` at once, each `rounds` times in a row; after a 429 they wait as long as they are told. Without `by` they are a controller manager gone wild: the administrator is exempt from all limits.',
  example: { callers: 20, rounds: 2 },
  fields: {
    callers: integer(1, 1_000),
    rounds: v.optional(integer(1, 20), 1),
    path: v.optional(request.fields.path, '/api/v1/pods'),
    by: speaker,
  },
  direct: ({ callers, rounds, path, by = { user: 'system:kube-controller-manager' } }) =>
    tell({ type: 'FLOOD', callers, rounds, ask: spoken({ method: 'GET', path }, by) }),
  words: {
    en: ({ callers, path }) => `send ${callers} × GET ${path}`,
    ko: ({ callers, path }) => `GET ${path} ${callers}개 보내기`,
  },
});

const text = v.pipe(v.string('write a text'), v.maxLength(4_000_000));

const line = verb('kubectl', {
  on: 'kubernetes',
  about:
    'A line of the console, as one types it. `files` (texts by their paths) are there from now on; `stdin` is what `-f -` reads.',
  example: { command: 'kubectl get pods -o wide' },
  fields: {
    command: v.pipe(v.string('write a line such as kubectl get pods'), v.maxLength(16_384)),
    files: v.optional(v.record(v.pipe(v.string(), v.maxLength(300)), text)),
    stdin: v.optional(text),
  },
  direct: ({ command, files, stdin }) => tell({ type: 'TYPE', line: command, files, stdin }),
  words: { en: ({ command }) => command, ko: ({ command }) => `${command} 입력` },
});

const interrupt = verb('interrupt', {
  on: 'kubernetes',
  about: 'Ctrl+C: ends the lines of the console that still run.',
  example: {},
  fields: {},
  direct: () => tell({ type: 'INTERRUPT' }),
  words: { en: () => 'interrupt', ko: () => '중단' },
});

export const kubectlVerbs = [
  line,
  interrupt,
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

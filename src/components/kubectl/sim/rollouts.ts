import { isSameJson } from '../../../kernel/json';
import { pathOf } from '../../../kube/api';
import type { Ask } from '../../../kube/client/apiClient';
import type {
  ControllerRevision,
  Deployment,
  KubeList,
  KubeObject,
  Pod,
  ReplicaSet,
} from '../../../kube/types';
import { selectorText } from '../../apiserver/kinds/columns';
import { LAST_APPLIED } from '../../apiserver/sim/fields/managers';
import { mergePatched } from '../../apiserver/sim/patching';
import type { Order } from '../types';
import { ownWords } from './complaints';
import { ask, chosen, type Errand, hasGoneWell, nameOf, STRATEGIC, type Terminal } from './errands';

/**
 * A rollout is begun and undone in the same way, by writing a template: no server knows "undo" (kubectl
 * pkg/cmd/set/set_image.go, pkg/polymorphichelpers/rollback.go). `expose` reads the same template, to make a Service.
 */

type Setting = Extract<Order, { verb: 'setImage' }>;
type Exposing = Extract<Order, { verb: 'expose' }>;
type Undoing = Extract<Order, { verb: 'rollBack' }>;

interface Found {
  /** A StatefulSet and a DaemonSet have selector and template in the same place. */
  readonly live: Deployment;
  readonly path: string;
  /** `deployment.apps/web`. */
  readonly title: string;
}

export function* rollOut(terminal: Terminal, order: Setting | Undoing | Exposing): Errand {
  const place = yield* chosen(terminal, order.object);
  if (place === null) return;
  const { name } = order.object;
  const path = pathOf(place.kind, { namespace: place.namespace, name });
  const seen = yield* ask({ method: 'GET', path });
  if (!hasGoneWell(terminal, seen)) return;
  // The verbs take no other kinds.
  if (order.verb === 'expose') return yield* expose(terminal, seen.body as Pod | Deployment, order);
  const found = { live: seen.body as Deployment, path, title: nameOf(place.kind, name) };
  yield* order.verb === 'setImage'
    ? setImage(terminal, found, order)
    : undo(terminal, found, order);
}

function* setImage(
  terminal: Terminal,
  { live, path, title }: Found,
  { container, image }: Setting,
): Errand {
  const spec: Record<string, object> = {};
  let isFound = false;
  for (const list of ['initContainers', 'containers'] as const) {
    const all = live.spec.template.spec[list] ?? [];
    const meant = all.filter(({ name }) => container === '*' || name === container);
    const changed = meant.filter((one) => one.image !== image);
    isFound ||= meant.length > 0;
    if (changed.length === 0) continue;
    spec[`$setElementOrder/${list}`] = all.map(({ name }) => ({ name }));
    spec[list] = changed.map(({ name }) => ({ image, name }));
  }
  if (!isFound) terminal.fail(ownWords(`unable to find container named "${container}"`));
  if (Object.keys(spec).length === 0) return;
  const done = yield* ask({
    method: 'PATCH',
    path: `${path}?fieldManager=kubectl-set`,
    headers: STRATEGIC,
    body: { spec: { template: { spec } } },
  });
  if (done.error !== '')
    terminal.fail(ownWords(`failed to patch image update to pod template: ${done.error}`));
  else if (hasGoneWell(terminal, done)) terminal.print(`${title} image updated`);
}

export function* undo(
  terminal: Terminal,
  { live, path, title }: Found,
  { toRevision }: Undoing,
): Errand {
  const fail = (text: string) => terminal.fail(ownWords(text));
  const { name, namespace, uid } = live.metadata;
  const hasSets = live.kind === 'Deployment';
  const resource = hasSets ? 'replicasets' : 'controllerrevisions';
  const query = `labelSelector=${encodeURIComponent(selectorText(live.spec.selector))}`;
  const listed = yield* ask({
    method: 'GET',
    path: `${pathOf({ apiVersion: 'apps/v1', resource }, { namespace })}?${query}`,
  });
  if (!hasGoneWell(terminal, listed)) return;
  const history = (listed.body as KubeList).items
    .filter(({ metadata }) =>
      metadata.ownerReferences?.some((one) => one.controller && one.uid === uid),
    )
    .map((one) =>
      hasSets ? inSet(live, one as ReplicaSet) : inRecord(live, one as ControllerRevision),
    )
    .sort((a, b) => a.number - b.number);
  const wanted =
    toRevision === 0 ? history.at(-2) : history.find(({ number }) => number === toRevision);
  if (wanted === undefined) {
    if (toRevision > 0) return fail(`unable to find specified revision ${toRevision} in history`);
    return fail(
      hasSets
        ? `no rollout history found for deployment "${name}"`
        : 'no last revision to roll back to',
    );
  }
  if (live.spec.paused)
    return fail(
      "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again",
    );
  if (wanted.isCurrent)
    return terminal.print(
      `${title} skipped rollback (current template already matches revision ${toRevision})`,
    );
  const done = yield* ask({ method: 'PATCH', path, ...wanted.patch });
  if (done.error !== '') fail(`failed restoring revision ${toRevision}: ${done.error}`);
  else if (hasGoneWell(terminal, done)) terminal.print(`${title} rolled back`);
}

interface Revision {
  readonly number: number;
  readonly isCurrent: boolean;
  /** What brings it back. */
  readonly patch: Pick<Ask, 'headers' | 'body'>;
}

function inRecord({ spec }: Deployment, { revision, data }: ControllerRevision): Revision {
  return {
    number: revision,
    isCurrent: isSameJson(data, { spec: { template: { ...spec.template, $patch: 'replace' } } }),
    patch: { headers: STRATEGIC, body: data },
  };
}

/** These stay as the Deployment has them; all others come back with the template (annotationsToSkip). */
const KEPT = [
  LAST_APPLIED,
  'deprecated.deployment.rollback.to',
  ...['revision', 'revision-history', 'desired-replicas', 'max-replicas'].map(
    (name) => `deployment.kubernetes.io/${name}`,
  ),
];

function inSet(live: Deployment, set: ReplicaSet): Revision {
  const template = mergePatched(set.spec.template, {
    metadata: { labels: { 'pod-template-hash': null } },
  });
  const notes = ({ metadata }: KubeObject, isKept: boolean) =>
    Object.entries(metadata.annotations ?? {}).filter(([key]) => KEPT.includes(key) === isKept);
  const annotations = Object.fromEntries([...notes(live, true), ...notes(set, false)]);
  return {
    number: Number(set.metadata.annotations?.['deployment.kubernetes.io/revision'] ?? 0),
    isCurrent: isSameJson(template, live.spec.template),
    patch: {
      headers: { 'content-type': 'application/json-patch+json' },
      body: [
        { op: 'replace', path: '/spec/template', value: template },
        { op: 'replace', path: '/metadata/annotations', value: annotations },
      ],
    },
  };
}

/** pkg/cmd/expose; pkg/polymorphichelpers, mapBasedSelectorForObject. A ReplicaSet is built like a Deployment. */
function* expose(terminal: Terminal, live: Pod | Deployment, order: Exposing): Errand {
  const { labels, namespace } = live.metadata;
  const isPod = live.kind === 'Pod';
  const { matchLabels: selector, matchExpressions = [] } = isPod
    ? { matchLabels: labels }
    : live.spec.selector;
  const lacking = (why: string) =>
    terminal.fail(
      ownWords(`couldn't retrieve selectors via --selector flag or introspection: ${why}`),
    );
  if (Object.keys(selector ?? {}).length === 0)
    return lacking(
      isPod
        ? 'the pod has no labels and cannot be exposed'
        : `invalid ${live.kind.toLowerCase()}: no selectors, therefore cannot be exposed`,
    );
  const terms = matchExpressions.map(
    ({ key, operator, values = [] }) =>
      `{Key:${key} Operator:${operator} Values:[${values.join(' ')}]}`,
  );
  if (terms.length > 0)
    return lacking(
      `couldn't convert expressions - "[${terms.join(' ')}]" to map-based selector format`,
    );
  const ports = exposedPorts(isPod ? live.spec : live.spec.template.spec, order.port);
  if (ports.length === 0)
    return terminal.fail(ownWords("couldn't find port via --port flag or introspection"));
  const { type, service: name = live.metadata.name.slice(0, 63) } = order;
  const done = yield* ask({
    method: 'POST',
    path: `/api/v1/namespaces/${namespace}/services?fieldManager=kubectl-expose`,
    body: {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { ...(labels && { labels }), name },
      spec: { ports, selector, ...(type && { type }) },
    },
  });
  if (hasGoneWell(terminal, done)) terminal.print(`service/${name} exposed`);
}

/** Each with every protocol that a container names for it; only several need names. */
function exposedPorts({ containers }: Pod['spec'], given: number | undefined) {
  const open = containers.flatMap(({ ports = [] }) => ports);
  const numbers = given ? [given] : [...new Set(open.map((one) => one.containerPort))];
  return numbers.flatMap((port, i) => {
    const own = open.filter((one) => one.containerPort === port);
    return (own.length > 0 ? own : [{ protocol: 'TCP' }]).map(({ protocol = 'TCP' }) => ({
      ...(numbers.length > 1 && { name: `port-${i + 1}` }),
      ...(own.length > 1 && { name: `port-${i + 1}-${protocol.toLowerCase()}` }),
      port,
      protocol,
      targetPort: port,
    }));
  });
}

import type { KubeEvent, KubeObject } from '../../../../kube/types';
import { kindAt } from '../../../apiserver/kinds';
import { NONE } from '../../../apiserver/kinds/columns';
import { isFields } from '../../../apiserver/sim/patching';
import type { Fault } from '../../sim/complaints';
import { Fatal, fatal, type KubectlCommand, type Program, type Shell } from '../program';
import { FILE_FLAGS, type Found, objectsOf, pathTo, targetsOf } from '../resources';
import {
  bracketed,
  core,
  type Describer,
  entriesOf,
  field,
  itemsIn,
  type Lines,
  labelled,
  laidOut,
  lookUp,
  lookUpAll,
  needed,
  section,
  since,
  sortedBy,
} from './describeLayout';
import { NETWORK_DESCRIBERS } from './describeNetwork';
import { POD_DESCRIBERS } from './describePods';
import { SETTING_DESCRIBERS } from './describeSettings';
import { STORAGE_DESCRIBERS } from './describeStorage';
import { WORKLOAD_DESCRIBERS } from './describeWorkloads';

/** `kubectl describe` (kubectl pkg/cmd/describe, pkg/describe): which objects, their events, and kinds without a layout. */

const DESCRIBERS: Readonly<Record<string, Describer>> = {
  ...POD_DESCRIBERS,
  ...WORKLOAD_DESCRIBERS,
  ...NETWORK_DESCRIBERS,
  ...STORAGE_DESCRIBERS,
  ...SETTING_DESCRIBERS,
};

const WITHOUT_EVENTS =
  /^(Namespace|Secret|LimitRange|ResourceQuota|NetworkPolicy|(Cluster)?Role(Binding)?)$/;

/** `apiVersion` is `API Version`; a name with other signs than letters and hyphens stays. */
function titleOf(name: string): string {
  if (/[^\p{L}-]/u.test(name)) return name;
  const words = name.match(/\p{Lu}?\p{Ll}+|\p{Lu}+(?!\p{Ll})|[^\p{Lu}\p{Ll}]+/gu) ?? [];
  return words
    .map((word) => word.replace(/^(api|url|uid|osb|guid)$|^./i, (part) => part.toUpperCase()))
    .join(' ');
}

/** As Go's `%v`. */
function valueText(value: unknown): string {
  if (Array.isArray(value)) return bracketed(value.map(valueText));
  if (!isFields(value)) return String(value ?? '<nil>');
  return `map${bracketed(entriesOf(value).map(([key, one]) => `${key}:${valueText(one)}`))}`;
}

function treeLines(fields: Readonly<Record<string, unknown>>): Lines {
  return entriesOf(fields).map(([name, value]) => {
    if (!isFields(value) && !Array.isArray(value)) return field(titleOf(name), valueText(value));
    const members: unknown[] = Array.isArray(value) ? value : [value];
    return section(
      titleOf(name),
      members.map((one) => (isFields(one) ? treeLines(one) : valueText(one))),
    );
  });
}

function genericLines(object: KubeObject): Lines[] {
  const { name, namespace, labels, annotations, managedFields, ...metadata } = object.metadata;
  return [
    field('Name', name),
    field('Namespace', namespace),
    labelled(object.metadata),
    treeLines({ ...object, metadata }),
  ];
}

function eventLine(event: KubeEvent, shell: Shell): string {
  const { series, count = 0, type, reason, source, reportingComponent, message = '' } = event;
  const first = since(shell, event.eventTime ?? event.firstTimestamp);
  const last = since(shell, series?.lastObservedTime ?? event.lastTimestamp);
  const age = series || count > 1 ? `${last} (x${series?.count ?? count} over ${first})` : first;
  return [type, reason, age, source?.component || reportingComponent, message.trim()].join('\t');
}

function* eventLines(shell: Shell, { kind, metadata }: KubeObject, type: string): Program<Lines> {
  const { name, namespace, uid, annotations } = metadata;
  // Kubelets know a node by its name, and a static pod by the uid that they have given it.
  const uids = { Node: [uid, name], Pod: [annotations?.['kubernetes.io/config.mirror'] ?? uid] };
  const events: KubeEvent[] = [];
  for (const known of type === 'Node' || type === 'Pod' ? uids[type] : [uid]) {
    const about = { name, namespace: namespace ?? '', ...(type !== 'Pod' && { kind }), uid: known };
    const fieldSelector = Object.entries(about)
      .map(([key, value]) => `involvedObject.${key}=${value.replace(/[\\,=]/g, '\\$&')}`)
      .join(',');
    // Events that may not be read look like none, but for a ConfigMap.
    const heard = yield* lookUpAll(core('events'), namespace, { fieldSelector });
    events.push(...itemsIn<KubeEvent>(type === 'ConfigMap' ? needed(heard) : heard));
  }
  if (events.length === 0) return field('Events', NONE);
  return section(
    'Events',
    'Type\tReason\tAge\tFrom\tMessage',
    '----\t------\t----\t----\t-------',
    // The scheduler's have no such time, and so come first.
    sortedBy(events, (one) => one.lastTimestamp ?? '').map((one) => eventLine(one, shell)),
  );
}

/** It is read once more, as the real one does: whoever may list a kind need not be allowed to get it. */
function* description(shell: Shell, found: Found): Program<string> {
  const kind = kindAt('autoscaling/v2', found.kind.resource) ?? found.kind;
  const type = found.kind.custom === null ? found.kind.kind : '';
  const path = pathTo(shell, type === '' ? found : { ...found, kind });
  const object = needed(yield* lookUp(path)).body as KubeObject;
  const told = (DESCRIBERS[type] ?? genericLines)(object as never, shell);
  const hasEvents = shell.isOn('show-events', true) && !WITHOUT_EVENTS.test(type);
  return laidOut([
    'next' in told ? yield* told : told,
    hasEvents && (yield* eventLines(shell, object, type)),
  ]);
}

function* describe(shell: Shell): Program {
  const { args } = shell;
  if (args.length === 0 && !shell.has('filename'))
    fatal(
      'You must specify the type of resource to describe. Use "kubectl api-resources" for a complete list of supported resources.',
    );
  const targets = yield* targetsOf(shell);
  const isEverywhere = shell.isOn('all-namespaces');
  if (targets.some((one) => one.kind.isNamespaced && one.name && one.namespace === undefined))
    fatal('a resource cannot be retrieved by name across all namespaces');
  const faults: Fault[] = [];
  const fail = (fault: Fault | string) =>
    typeof fault === 'string' ? shell.fail(fault) : faults.push(fault);
  const all = yield* objectsOf({ ...shell, fail }, targets);
  const [only, ...others] = targets;
  if (only && others.length === 0 && args.length === 2 && faults[0]?.status?.code === 404) {
    // What is no name may be how names begin.
    const similar = (yield* objectsOf(shell, [{ ...only, name: '' }])).filter(({ name }) =>
      name.startsWith(only.name),
    );
    for (const one of similar) shell.out(`${yield* description(shell, one)}\n`);
    if (similar.length > 0) return;
  }
  let gap = '';
  for (const one of all) {
    try {
      shell.out(gap + (yield* description(shell, one)));
      gap = '\n\n';
    } catch (error) {
      if (!(error instanceof Fatal)) throw error;
      faults.push(error.fault);
    }
  }
  for (const fault of new Map(faults.map((one) => [one.status?.message ?? one.text, one])).values())
    shell.fail(fault);
  if (targets.length > 0 && all.length === 0 && faults.length === 0)
    shell.err(`No resources found${isEverywhere ? '' : ` in ${shell.namespace} namespace.`}\n`);
}

export const DESCRIBE_COMMANDS: readonly KubectlCommand[] = [
  {
    name: 'describe',
    about: 'Tell all about objects, with what belongs to them and their events',
    usage: '(TYPE [NAME_PREFIX | -l SELECTOR] | TYPE/NAME … | -f FILE)',
    flags: {
      ...FILE_FLAGS,
      'selector,l': 'text',
      'all-namespaces,A': 'switch',
      'show-events': 'switch',
    },
    lacks: ['chunk-size', 'kustomize', 'k'],
    run: describe,
  },
];

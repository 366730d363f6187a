/**
 * `kubectl describe` (kubectl pkg/cmd/describe, pkg/describe): object selection, events, and the
 * generic describer.
 *
 * Simplified: `describe` does not read in chunks, sorts a LimitRange's rows, and omits vendor
 * volumes. A node's pods show the requests of their spec, also during a resize.
 */

import { isJsonObject } from '../../../../base/kernel/json';
import { findKindByResource } from '../../../../control-plane/apiserver/kinds';
import { NONE_CELL } from '../../../../control-plane/apiserver/kinds/columns';
import type { KubeEvent, KubeObject } from '../../../../kube/api/types';
import type { KubectlError } from '../../errors';
import { formatAgeSince } from '../objectPrinters';
import {
  FatalError,
  fatal,
  hasManifests,
  type KubectlCommand,
  type Program,
  type Shell,
} from '../program';
import {
  buildTargetPath,
  FILE_FLAGS,
  fetchObjects,
  type ResourceInfo,
  resolveTargets,
  warnOfAmbiguousName,
} from '../resources';
import { describeCertificateRequest } from './describeCertificateRequest';
import {
  coreResource,
  type Describer,
  describeLabelsAndAnnotations,
  fetchRelated,
  field,
  formatGoList,
  getListItems,
  getSortedMapEntries,
  type Lines,
  listRelated,
  renderLines,
  requireSuccess,
  section,
  sortByKey,
} from './describeLayout';
import { NETWORK_DESCRIBERS } from './describeNetwork';
import { POD_DESCRIBERS } from './describePods';
import { SETTING_DESCRIBERS } from './describeSettings';
import { STORAGE_DESCRIBERS } from './describeStorage';
import { WORKLOAD_DESCRIBERS } from './describeWorkloads';

const DESCRIBERS: Readonly<Record<string, Describer>> = {
  ...POD_DESCRIBERS,
  ...WORKLOAD_DESCRIBERS,
  ...NETWORK_DESCRIBERS,
  ...STORAGE_DESCRIBERS,
  ...SETTING_DESCRIBERS,
  CertificateSigningRequest: describeCertificateRequest,
};

const KINDS_WITHOUT_EVENTS =
  /^(Namespace|Secret|LimitRange|ResourceQuota|NetworkPolicy|(Cluster)?Role(Binding)?)$/;

/** Splits a name into `Word`, `word`, `ACRONYM` and hyphens. `CIDRs` gives `CID` and `Rs`. */
const CAMEL_CASE_WORD = /\p{Lu}?\p{Ll}+|\p{Lu}+(?!\p{Ll})|[^\p{Lu}\p{Ll}]+/gu;
/** The same, but an acronym stays joined to a word that follows it. */
const WORD_OR_JOINED_ACRONYM =
  /\p{Lu}{3,}\p{Ll}+|\p{Lu}?\p{Ll}+|\p{Lu}+(?!\p{Ll})|[^\p{Lu}\p{Ll}]+/gu;

/**
 * Turns `apiVersion` into `API Version` (smartLabelFor). A name with characters other than letters
 * and hyphens is unchanged.
 */
function toFieldTitle(name: string, { hasChange }: Shell): string {
  if (/[^\p{L}-]/u.test(name)) return name;
  const keepsAcronyms = hasChange('kubectlDescribeFields');
  const lowersAcronyms = !keepsAcronyms && hasChange('kubectlTitleCaseFields');
  const knownAcronym = keepsAcronyms ? /^(api|url|uid|guid)$/i : /^(api|url|uid|guid|osb)$/i;
  const words = name.match(keepsAcronyms ? WORD_OR_JOINED_ACRONYM : CAMEL_CASE_WORD) ?? [];
  return words
    .map((word) => {
      if (knownAcronym.test(word)) return word.toUpperCase();
      const rest = word.slice(1);
      return word.charAt(0).toUpperCase() + (lowersAcronyms ? rest.toLowerCase() : rest);
    })
    .join(' ');
}

/** Formats like Go's `%v`. */
function formatValue(value: unknown): string {
  if (Array.isArray(value)) return formatGoList(value.map(formatValue));
  if (typeof value === 'number' && value !== 0 && Math.abs(value) < 1e-4)
    return value.toExponential().replace(/e-(\d)$/, 'e-0$1');
  if (!isJsonObject(value)) return String(value ?? '<nil>');
  return `map${formatGoList(getSortedMapEntries(value).map(([key, item]) => `${key}:${formatValue(item)}`))}`;
}

function describeFields(fields: Readonly<Record<string, unknown>>, shell: Shell): Lines {
  return getSortedMapEntries(fields).map(([name, value]) => {
    if (!isJsonObject(value) && !Array.isArray(value))
      return field(toFieldTitle(name, shell), formatValue(value));
    const members: unknown[] = Array.isArray(value) ? value : [value];
    return section(
      toFieldTitle(name, shell),
      members.map((item) => (isJsonObject(item) ? describeFields(item, shell) : formatValue(item))),
    );
  });
}

function describeGeneric(object: KubeObject, shell: Shell): Lines[] {
  const { name, namespace, labels, annotations, managedFields, ...metadata } = object.metadata;
  return [
    field('Name', name),
    field('Namespace', namespace),
    describeLabelsAndAnnotations(object.metadata),
    describeFields({ ...object, metadata }, shell),
  ];
}

function formatEventRow(event: KubeEvent, shell: Shell): string {
  const { series, count = 0, type, reason, source, reportingComponent, message = '' } = event;
  const first = formatAgeSince(shell, event.eventTime ?? event.firstTimestamp);
  const last = formatAgeSince(shell, series?.lastObservedTime ?? event.lastTimestamp);
  const age = series || count > 1 ? `${last} (x${series?.count ?? count} over ${first})` : first;
  const { fieldPath } = event.involvedObject;
  const prefix = fieldPath && shell.hasChange('kubectlEventFieldPath') ? `${fieldPath}: ` : '';
  const from = source?.component || reportingComponent;
  return [type, reason, age, from, prefix + message.trim()].join('\t');
}

function* describeEvents(
  shell: Shell,
  { kind, metadata }: KubeObject,
  type: string,
): Program<Lines> {
  const { name, namespace, uid, annotations } = metadata;
  // Kubelets use a node's name as its UID in events, and their own UID for a static pod.
  const uids = { Node: [uid, name], Pod: [annotations?.['kubernetes.io/config.mirror'] ?? uid] };
  const events: KubeEvent[] = [];
  for (const eventUid of type === 'Node' || type === 'Pod' ? uids[type] : [uid]) {
    const involvedObject = {
      name,
      namespace: namespace ?? '',
      ...(type !== 'Pod' && { kind }),
      uid: eventUid,
    };
    const fieldSelector = Object.entries(involvedObject)
      .map(([key, value]) => `involvedObject.${key}=${value.replace(/[\\,=]/g, '\\$&')}`)
      .join(',');
    // Events that cannot be read are shown as none, except for a ConfigMap, where that is an error.
    const response = yield* listRelated(coreResource('events'), namespace, { fieldSelector });
    events.push(
      ...getListItems<KubeEvent>(type === 'ConfigMap' ? requireSuccess(response) : response),
    );
  }
  if (events.length === 0) return field('Events', NONE_CELL);
  return section(
    'Events',
    'Type\tReason\tAge\tFrom\tMessage',
    '----\t------\t----\t----\t-------',
    // The scheduler's events have no lastTimestamp, so they sort first.
    sortByKey(events, (event) => event.lastTimestamp ?? '').map((event) =>
      formatEventRow(event, shell),
    ),
  );
}

/**
 * Fetches the object again, like the real kubectl: a user who may list a kind may not be allowed to
 * get it.
 */
function* describeObject(shell: Shell, info: ResourceInfo, showsEvents: boolean): Program<string> {
  // A custom kind may also be named `Pod`, but has no `type`. Autoscalers are described in their
  // newest version.
  const kind = findKindByResource('autoscaling/v2', info.kind.resource) ?? info.kind;
  const type = info.kind.type && info.kind.kind;
  const path = buildTargetPath(shell, type === '' ? info : { ...info, kind });
  const object = requireSuccess(yield* fetchRelated(path)).body as KubeObject;
  const lines = (DESCRIBERS[type] ?? describeGeneric)(object as never, shell);
  const hasEvents = showsEvents && !KINDS_WITHOUT_EVENTS.test(type);
  return renderLines([
    'next' in lines ? yield* lines : lines,
    hasEvents && (yield* describeEvents(shell, object, type)),
  ]);
}

function* runDescribe(shell: Shell): Program {
  const { args } = shell;
  if (args.length === 0 && !hasManifests(shell))
    fatal(
      'You must specify the type of resource to describe. Use "kubectl api-resources" for a complete list of supported resources.',
    );
  const targets = yield* resolveTargets(shell);
  const isAllNamespaces = shell.getBool('all-namespaces');
  const errors: KubectlError[] = [];
  const fail = (failure: KubectlError | string) =>
    typeof failure === 'string' ? shell.fail(failure) : errors.push(failure);
  const objects = yield* fetchObjects({ ...shell, fail }, targets);
  // A name prefix counts as several objects, because the lookup of the whole name has failed.
  const isOneObject = objects.length === 1 && errors.length === 0;
  const showsEvents = shell.getBool(
    'show-events',
    isOneObject || !shell.hasChange('kubectlEventsOfOneObject'),
  );
  const [firstTarget, ...others] = targets;
  if (firstTarget && others.length === 0 && args.length === 2 && errors[0]?.status?.code === 404) {
    // If no object has that name, treat it as a name prefix.
    warnOfAmbiguousName(shell, args[0] ?? '');
    const prefixMatches = (yield* fetchObjects(shell, [{ ...firstTarget, name: '' }])).filter(
      ({ name }) => name.startsWith(firstTarget.name),
    );
    for (const item of prefixMatches)
      shell.out(`${yield* describeObject(shell, item, showsEvents)}\n`);
    if (prefixMatches.length > 0) return;
  }
  let separator = '';
  for (const item of objects) {
    try {
      shell.out(separator + (yield* describeObject(shell, item, showsEvents)));
      separator = '\n\n';
    } catch (error) {
      if (!(error instanceof FatalError)) throw error;
      errors.push(error.error);
    }
  }
  for (const failure of new Map(
    errors.map((item) => [item.status?.message ?? item.text, item]),
  ).values())
    shell.fail(failure);
  if (targets.length > 0 && objects.length === 0 && errors.length === 0)
    shell.err(`No resources found${isAllNamespaces ? '' : ` in ${shell.namespace} namespace.`}\n`);
}

export const DESCRIBE_COMMANDS: readonly KubectlCommand[] = [
  {
    name: 'describe',
    description: 'Tell all about objects, with what belongs to them and their events',
    usage: '(TYPE [NAME_PREFIX | -l SELECTOR] | TYPE/NAME … | -f FILE) [--show-events]',
    flags: {
      ...FILE_FLAGS,
      'selector,l': 'text',
      'all-namespaces,A': 'switch',
      'show-events': 'switch',
    },
    unmodeledFlags: ['chunk-size', 'kustomize', 'k'],
    run: runDescribe,
  },
];

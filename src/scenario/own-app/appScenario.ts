/** Writes the scenario that runs an app's manifests, and reads them and their settings back. */

import { asFields } from '../../sim/base/kernel/json';
import type { Manifest } from '../../sim/kube/api/types';
import { readDocument } from '../read/readDocument';
import { type ClusterSettings, createAppCluster } from './appCluster';
import { readCallsField, writeCallsField } from './calls/callsField';
import { type AppCall, findCalls } from './calls/findCalls';
import { isTooLargeToApply } from './largeObjects';
import { APPLY_SECONDS, findDeadline } from './openingTimes';
import { OWN_APP } from './ownAppName';
import { listServices } from './services';
import { sizeCluster } from './sizeCluster';
import { getField, listWorkloads } from './workloads';

/** Where the manifests are in the document. */
export const OBJECTS_PATH = ['timeline', 0, 'objects'] as const;

const POD_TRIES = [
  { text: { en: 'Delete a pod', ko: '파드 삭제하기' }, outcome: 'podReplaced', handle: 'delete' },
  { text: { en: 'Switch off a node', ko: '노드 끄기' }, outcome: 'nodeLossRepaired' },
];
const USERS_TRY = {
  text: {
    en: 'Switch off two etcd members. Do users notice?',
    ko: 'etcd 멤버 2개 끄기. 사용자가 알아챌까요?',
  },
  outcome: 'servedWithoutEtcd',
};

export interface AppSettings extends ClusterSettings {
  /** Absent from a scenario that says nothing of calls, and so has none. */
  readonly calls?: readonly AppCall[];
}

export function getDefaultSettings(
  manifests: readonly Manifest[],
  calls: readonly AppCall[] = findCalls(manifests),
): AppSettings {
  const { nodes, zones } = sizeCluster(listWorkloads(manifests));
  return { service: listServices(manifests, undefined, calls)[0] ?? '', nodes, zones, calls };
}

/**
 * Builds the scenario for an app. The node size does not depend on `chosen`, so choosing too few
 * nodes leaves pods Pending.
 */
export function createAppScenario(
  title: string,
  manifests: readonly Manifest[],
  chosen: Partial<AppSettings> = {},
): object {
  const defaults = getDefaultSettings(manifests, chosen.calls);
  const { nodes, zones, calls = [] } = { ...defaults, ...chosen };
  const service = listServices(manifests).find((key) => key === chosen.service) ?? defaults.service;
  const { timeline, ...opening } = createOpening(service, manifests);
  return {
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: { name: OWN_APP, title: title || { en: 'Your own app', ko: '내 앱' } },
    kubeVersion: '1.37.0',
    seed: 42,
    ...opening,
    cluster: {
      ...createAppCluster(manifests, { service, nodes, zones }),
      ...(calls.length + findCalls(manifests).length > 0 && { calls: writeCallsField(calls) }),
    },
    timeline: [
      {
        at: `${APPLY_SECONDS}s`,
        do: 'apply',
        objects: manifests,
        ...(manifests.some(isTooLargeToApply) && { serverSide: true }),
      },
      ...timeline,
    ],
  };
}

/**
 * Returns the scenario fields that make a run open once its pods are ready and its users are
 * served. It does not count pods in advance, because the API server may reject some workloads.
 */
function createOpening(
  service: string,
  manifests: readonly Manifest[],
): { readonly timeline: readonly object[] } & Record<string, unknown> {
  const [namespace, name] = service.split('/');
  const deadline = findDeadline(manifests);
  const orAt = `${deadline}s`;
  const path = 'kubectl.last.isRunning';
  const moments = {
    applying: { when: { path, exists: true, orAt } },
    applied: { when: { path, exists: false, after: 'applying', orAt } },
  };
  const when = { path: 'workloads.missing', equals: 0, after: 'applied', orAt };
  // A load balancer needs a moment to find the nodes that serve.
  const ready = { when, plus: '4s' };
  const span = { until: `${deadline + 10}s`, poster: { moment: 'ready', plus: '3s' } };
  if (service === '')
    return { tries: POD_TRIES, ...span, moments: { ...moments, ready }, timeline: [] };
  const traffic = { name: 'ready', ...ready, do: 'traffic', service: name, namespace, rate: 3 };
  return { tries: [...POD_TRIES, USERS_TRY], ...span, moments, timeline: [traffic] };
}

/** A draft with any of these fields already defines what its run shows, and is left unchanged. */
const PRESENTATION_FIELDS = [
  'tries',
  'timeline',
  'moments',
  'poster',
  'panels',
  'focus',
  'charts',
  'lanes',
  'lesson',
  'lab',
  'expect',
];

/**
 * Gives a valid scenario that is only a cluster and an app the same opening as an own app. Returns
 * any other unchanged.
 */
export function withAppOpening(document: object): object {
  const { objects, cluster } = asFields(document);
  const { controlPlane } = asFields(cluster);
  const manifests: readonly Manifest[] = Array.isArray(objects) ? objects : [];
  const isPlain =
    controlPlane === undefined && PRESENTATION_FIELDS.every((key) => !(key in document));
  if (!isPlain || !listWorkloads(manifests).some(({ staysReady }) => staysReady)) return document;
  const calls = findCalls(manifests);
  const opened = {
    ...document,
    ...createOpening(listServices(manifests)[0] ?? '', manifests),
    ...(calls.length > 0 && { cluster: { calls: writeCallsField(calls), ...asFields(cluster) } }),
  };
  return 'scenario' in readDocument(opened) ? opened : document;
}

/** `document` is a valid scenario, which may have been changed by hand since it was written. */
export function readAppScenario(document: unknown): {
  readonly manifests: readonly Manifest[];
  readonly settings: AppSettings;
} {
  const { timeline, cluster } = asFields(document);
  const entries = Array.isArray(timeline) ? timeline.map(asFields) : [];
  const traffic = entries.find((entry) => entry.do === 'traffic');
  const listed = getField(cluster, 'nodes');
  const nodes = Array.isArray(listed) ? listed.map(asFields).filter((node) => !node.addable) : [];
  const calls = getField(cluster, 'calls');
  const objects = entries[0]?.objects;
  return {
    manifests: Array.isArray(objects) ? objects : [],
    settings: {
      service: traffic ? `${traffic.namespace ?? 'default'}/${traffic.service}` : '',
      nodes: Math.max(1, nodes.length),
      zones: Math.max(1, new Set(nodes.map(({ zone }) => zone)).size),
      ...(calls !== undefined && { calls: readCallsField(calls) }),
    },
  };
}

/**
 * A Secret may hold the only mention of a Service, as in a database's URL. Its values are replaced
 * before they are stored, so those calls are found first, and kept with the app.
 */

import type { Manifest } from '../../../sim/kube/api/types';
import type { ManifestFile } from '../../read/manifestDocuments';
import { MAX_COMPARED_OVERLAYS } from '../overlays';
import {
  type App,
  type KustomizeChoice,
  listOverlayChoices,
  readUnmaskedManifests,
} from '../readApp';
import { getAppGraph } from './appGraph';
import { type AppCall, findCalls, mergeCalls } from './findCalls';
import { findMeantService } from './missingServices';

/** `files` have the real values, and `app` was read from them. Every overlay is searched. */
export function findSecretCalls(
  files: readonly ManifestFile[],
  app: App,
  choice: KustomizeChoice,
): AppCall[] {
  const overlays = [choice.overlay, ...listOverlayChoices(app).slice(0, MAX_COMPARED_OVERLAYS)];
  return [...new Set(overlays)].flatMap((overlay) => {
    const manifests = readUnmaskedManifests(files, { ...choice, overlay });
    const open = findCalls(manifests.filter(({ kind }) => kind !== 'Secret'));
    return mergeCalls(findCalls(manifests), open).filter((call) => !open.includes(call));
  });
}

/** Returns the calls in the manifests, and those from Secrets that still fit the app. */
export function addSecretCalls(
  manifests: readonly Manifest[],
  secretCalls: readonly AppCall[] = [],
): AppCall[] {
  const graph = getAppGraph(manifests);
  const { workloads, services } = graph;
  const possible = secretCalls.filter(
    ({ from, to }) =>
      workloads.has(from) && (services.has(to) || findMeantService(graph, to, from)),
  );
  return mergeCalls(findCalls(manifests), possible);
}

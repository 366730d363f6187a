/** Chooses the objects to apply from an app's documents, and says what was left out and why. */

import { groupByKey, sumBy } from '../../sim/base/kernel/lists';
import { MAX_MANIFESTS } from '../../sim/clients/kubectl/schema';
import type { Manifest } from '../../sim/kube/api/types';
import { findFieldPlace, type ManifestDocument } from '../read/manifestDocuments';
import { readDocument } from '../read/readDocument';
import { APP_LIMITS } from './appLimits';
import { createAppScenario, OBJECTS_PATH } from './appScenario';
import { addMissingKeys, isStandInFile } from './missingObjects';
import { listOperatorObjects } from './operatorObjects';
import { type ExportSummary, listParsed, readExport } from './readExport';
import { createSuppliedObjects, isSupplied } from './suppliedObjects';
import {
  getField,
  getNamespace,
  getObjectId,
  listWorkloads,
  REPLICATED_KINDS,
  WORKLOAD_KINDS,
} from './workloads';

export interface AppProblem {
  readonly file: string;
  readonly line: number;
  /** Such as `Deployment web`, or ''. */
  readonly title: string;
  readonly message: string;
  /** A suggested fix from the YAML parser or the scenario validator, if there is one. */
  readonly hint?: string;
}

export interface AppObject {
  readonly manifest: Manifest;
  /** Null for an object that was supplied. */
  readonly source: ManifestDocument | null;
}

export interface Duplicate {
  readonly used: ManifestDocument;
  readonly dropped: readonly ManifestDocument[];
}

export interface ChosenObjects {
  /** In the order in which they are applied. If there are none, nothing can run. */
  readonly objects: readonly AppObject[];
  readonly problems: readonly AppProblem[];
  /** Warns of text that may have been parsed differently than the user intended. */
  readonly warnings: readonly AppProblem[];
  readonly duplicates: readonly Duplicate[];
  /** Null if no object is from a cluster. */
  readonly exported: ExportSummary | null;
  /** These are left out, because their operators do not run here. */
  readonly operatorObjects: readonly ManifestDocument[];
  readonly exceededLimit: keyof typeof APP_LIMITS | null;
}

const FIRST_KINDS = ['Namespace', 'CustomResourceDefinition'];

export const NO_OBJECTS: ChosenObjects = {
  objects: [],
  problems: [],
  warnings: [],
  duplicates: [],
  exported: null,
  operatorObjects: [],
  exceededLimit: null,
};

export function chooseObjects(all: readonly ManifestDocument[]): ChosenObjects {
  const problems = all.flatMap(findShapeProblem);
  const { documents, summary } = readExport(all.filter((it) => findShapeProblem(it).length === 0));
  const operatorObjects = listOperatorObjects(listParsed(documents));
  const leftOut = new Set<Manifest | null>(operatorObjects);
  const copies = groupByKey(
    documents.filter(({ manifest }) => !leftOut.has(manifest)),
    getIdentity,
  );
  const choices = [...copies.values()].flatMap(chooseCopy);
  const written = choices.map(({ object }) => object);
  const exceededLimit = findExceededLimit(written.map(({ manifest }) => manifest));
  if (exceededLimit !== null) return { ...NO_OBJECTS, exceededLimit };
  // Validating each object alone is slow, and needed only to find the invalid ones.
  const allManifests = written.map(({ manifest }) => manifest);
  const isValid = 'scenario' in readDocument(createAppScenario('', allManifests));
  const accepted = written.filter((object) => {
    if (isValid) return true;
    const refusals = findValidationProblems(object);
    problems.push(...refusals);
    return refusals.length === 0;
  });
  const supplied = createSuppliedObjects(
    accepted.map(({ manifest }) => manifest),
    operatorObjects,
  ).map((manifest) => ({ manifest, source: null }));
  const objects = [...supplied, ...accepted];
  if (objects.length > MAX_MANIFESTS) return { ...NO_OBJECTS, exceededLimit: 'objects' };
  return {
    objects: objects.toSorted((a, b) => getApplyOrder(a) - getApplyOrder(b)),
    problems,
    warnings: documents.flatMap(({ file, title, warnings }) =>
      warnings.map((warning) => ({ file, title, ...warning })),
    ),
    duplicates: choices.flatMap(({ object: { source }, dropped }) =>
      source && dropped.length > 0 ? { used: source, dropped } : [],
    ),
    exported: summary,
    operatorObjects: documents.filter(({ manifest }) => leftOut.has(manifest)),
    exceededLimit: null,
  };
}

/** Supplied objects do not count, because a link's objects include them. */
function findExceededLimit(manifests: readonly Manifest[]): ChosenObjects['exceededLimit'] {
  if (manifests.filter((it) => !isSupplied(it)).length > APP_LIMITS.objects) return 'objects';
  const pods = sumBy(listWorkloads(manifests), ({ replicas }) => replicas);
  return pods > APP_LIMITS.pods ? 'pods' : null;
}

function findShapeProblem(document: ManifestDocument): AppProblem[] {
  const { file, line, title, manifest, parseError, hint } = document;
  if (manifest === null) return [{ file, line, title, message: parseError, ...(hint && { hint }) }];
  const missing = ['apiVersion', 'kind'].filter(
    (key) => typeof getField(manifest, key) !== 'string',
  );
  const message = `error validating data: ${missing.map((key) => `${key} not set`).join(', ')}`;
  return missing.length === 0 ? [] : [{ file, line, title, message }];
}

/**
 * Returns the key by which duplicates are found. A Deployment, ReplicaSet and ReplicationController
 * of one name share a key: repositories often keep an app in several forms, and applying them all
 * would multiply its pods.
 */
function getIdentity({ manifest, file, line }: ManifestDocument): string {
  const kind = String(manifest?.kind);
  const name = getField(manifest, 'metadata', 'name');
  if (manifest === null || typeof name !== 'string') return `${file}:${line}`;
  const family = REPLICATED_KINDS.includes(kind) && kind !== 'StatefulSet' ? 'Deployment' : kind;
  return JSON.stringify([family, getNamespace(manifest), name]);
}

/**
 * Chooses among duplicates. The last one wins, as with `kubectl apply`, except that a complete
 * object beats a patch, and a Deployment beats an older kind. A stand-in only fills in what the
 * chosen one lacks.
 */
function chooseCopy(all: readonly ManifestDocument[]) {
  function getRank({ manifest }: ManifestDocument): number {
    const isWhole = getField(manifest, 'spec', 'selector') !== undefined;
    return (isWhole ? 2 : 0) + (manifest?.kind === 'Deployment' ? 1 : 0);
  }
  const standIns = all.filter(({ file }) => isStandInFile(file));
  const copies = all.filter(({ file }) => !isStandInFile(file));
  const source = copies.toSorted((a, b) => getRank(a) - getRank(b)).at(-1) ?? standIns[0];
  if (!source?.manifest) return [];
  const manifest = listParsed(standIns).reduce(addMissingKeys, source.manifest);
  const object: AppObject = { manifest, source };
  return [{ object, dropped: copies.filter((copy) => copy !== source) }];
}

/**
 * Validates one object alone, so that an invalid one (nested too deeply, for example) does not keep
 * the others from running.
 */
function findValidationProblems(object: AppObject): AppProblem[] {
  const result = readDocument(createAppScenario('', [object.manifest]));
  if ('scenario' in result) return [];
  return result.findings.slice(0, 1).map(({ path, message, fix }) => ({
    ...locateInObject(object, path.slice(OBJECTS_PATH.length + 1)),
    message,
    hint: fix,
  }));
}

/**
 * Returns an object's rank in the apply order. Workloads come last, so that their pods do not back
 * off while they wait for a Secret or a ServiceAccount.
 */
function getApplyOrder({ manifest }: AppObject): number {
  const kind = String(manifest.kind);
  return FIRST_KINDS.includes(kind) ? 0 : WORKLOAD_KINDS.includes(kind) ? 2 : 1;
}

type Place = Pick<AppProblem, 'file' | 'line' | 'title'>;

function locateInObject(object: AppObject | undefined, field: readonly (string | number)[]): Place {
  const source = object?.source;
  if (!source) return { file: '', line: 0, title: '' };
  return { ...findFieldPlace(source, field), title: source.title };
}

/** Finds a path of the app's scenario in its files. `file` is '' if it is not in any. */
export function locateInApp({ objects }: ChosenObjects, path: readonly (string | number)[]): Place {
  const isInObjects = OBJECTS_PATH.every((key, i) => path[i] === key);
  const [index, ...field] = path.slice(OBJECTS_PATH.length);
  return locateInObject(isInObjects ? objects[Number(index)] : undefined, field);
}

/**
 * Returns the app with the objects that a run applies. These differ from those of its files if an
 * earlier release has written the run.
 */
export function withAppliedObjects<App extends ChosenObjects>(
  app: App,
  applied: readonly Manifest[],
): App {
  const sources = new Map(
    app.objects.map(({ manifest, source }) => [getObjectId(manifest), source]),
  );
  const objects = applied.map((manifest) => ({
    manifest,
    source: sources.get(getObjectId(manifest)) ?? null,
  }));
  return { ...app, objects };
}

/** Chooses the objects to apply from an app's documents, and says what was left out and why. */

import type { Manifest } from '../../sim/kube/api/types';
import { findFieldLine, type ManifestDocument } from '../read/manifestDocuments';
import { readDocument } from '../read/readDocument';
import { APP_LIMITS } from './appLimits';
import { createAppScenario, OBJECTS_PATH } from './appScenario';
import {
  DNS_LABEL,
  getField,
  getNamespace,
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
  /** Null for a namespace that was added. */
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
  readonly exceededLimit: keyof typeof APP_LIMITS | null;
}

const BUILT_IN_NAMESPACES = ['default', 'kube-system', 'kube-public', 'kube-node-lease'];
const FIRST_KINDS = ['Namespace', 'CustomResourceDefinition'];

export const NO_OBJECTS: ChosenObjects = {
  objects: [],
  problems: [],
  warnings: [],
  duplicates: [],
  exceededLimit: null,
};

export function chooseObjects(documents: readonly ManifestDocument[]): ChosenObjects {
  const problems = documents.flatMap(findShapeProblem);
  const copies = new Map<string, ManifestDocument[]>();
  for (const document of documents.filter((item) => findShapeProblem(item).length === 0)) {
    const group = copies.get(getIdentity(document)) ?? [];
    group.push(document);
    copies.set(getIdentity(document), group);
  }
  if (copies.size > APP_LIMITS.objects) return { ...NO_OBJECTS, exceededLimit: 'objects' };
  const choices = [...copies.values()].flatMap(chooseCopy);
  const written = choices.flatMap(({ used }) =>
    used.manifest ? { manifest: used.manifest, source: used } : [],
  );
  const pods = listWorkloads(written.map(({ manifest }) => manifest));
  if (pods.reduce((total, { replicas }) => total + replicas, 0) > APP_LIMITS.pods)
    return { ...NO_OBJECTS, exceededLimit: 'pods' };
  const accepted = written.filter((object) => {
    const refusals = findValidationProblems(object);
    problems.push(...refusals);
    return refusals.length === 0;
  });
  return {
    ...NO_OBJECTS,
    objects: [...createMissingNamespaces(accepted), ...accepted].toSorted(
      (a, b) => getApplyOrder(a) - getApplyOrder(b),
    ),
    problems,
    warnings: documents.flatMap(({ file, title, warnings }) =>
      warnings.map((warning) => ({ file, title, ...warning })),
    ),
    duplicates: choices.filter(({ dropped }) => dropped.length > 0),
  };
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
 * object beats a patch, and a Deployment beats an older kind.
 */
function chooseCopy(copies: readonly ManifestDocument[]): Duplicate[] {
  function getRank({ manifest }: ManifestDocument): number {
    const isWhole = getField(manifest, 'spec', 'selector') !== undefined;
    return (isWhole ? 2 : 0) + (manifest?.kind === 'Deployment' ? 1 : 0);
  }
  const used = copies.toSorted((a, b) => getRank(a) - getRank(b)).at(-1);
  return used ? [{ used, dropped: copies.filter((copy) => copy !== used) }] : [];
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

function createMissingNamespaces(objects: readonly AppObject[]): AppObject[] {
  const declared = objects.flatMap(({ manifest }) =>
    manifest.kind === 'Namespace' ? [getField(manifest, 'metadata', 'name')] : [],
  );
  return [...new Set(objects.map(({ manifest }) => getNamespace(manifest)))]
    .filter((name) => DNS_LABEL.test(name) && ![...BUILT_IN_NAMESPACES, ...declared].includes(name))
    .map((name) => ({
      manifest: { apiVersion: 'v1', kind: 'Namespace', metadata: { name } },
      source: null,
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
  return { file: source.file, line: findFieldLine(source, field), title: source.title };
}

/** Finds a path of the app's scenario in its files. `file` is '' if it is not in any. */
export function locateInApp({ objects }: ChosenObjects, path: readonly (string | number)[]): Place {
  const isInObjects = OBJECTS_PATH.every((key, i) => path[i] === key);
  const [index, ...field] = path.slice(OBJECTS_PATH.length);
  return locateInObject(isInObjects ? objects[Number(index)] : undefined, field);
}

import type { Release } from '../../../kube/release';
import { versionOf } from '../../../kube/release';
import type { Kind } from '../kinds/kind';
import { TOKEN_REQUEST } from '../kinds/rbacKinds';
import type { Reply } from '../types';
import { groupOf } from './status';

/**
 * What a server says of itself: its release, its groups and their resources (apiserver pkg/endpoints/discovery). Made
 * of the list of kinds alone, so a new kind is found by every client.
 */

/** The answer to a path that names no resource; null = nothing is served there. */
export function describeServer(
  kinds: Kinds,
  path: string,
  accept: string,
  release: Release,
): Reply | null {
  const parts = path.split('/').filter((part) => part !== '');
  const [root, ...rest] = parts;
  if (path === '/version') return { code: 200, body: versionInfo(release) };
  if (root === 'api' && rest.length === 0) return coreVersions(kinds, accept);
  if (root === 'apis' && rest.length === 0) return groups(kinds, accept);
  if (root === 'api' && rest.length === 1) return resources(kinds, rest[0] ?? '');
  if (root !== 'apis') return null;
  if (rest.length === 2) return resources(kinds, rest.join('/'));
  const group = groupsOf(kinds, true).find(({ name }) => name === rest[0]);
  return group === undefined || rest.length > 1
    ? null
    : { code: 200, body: { kind: 'APIGroup', apiVersion: 'v1', ...group } };
}

/** Of a binary; the real one also says from which commit and when it was built (component-base pkg/version). */
function versionInfo(release: Release) {
  const { minor } = release;
  return {
    major: '1',
    minor: String(minor),
    emulationMajor: '1',
    emulationMinor: String(minor),
    minCompatibilityMajor: '1',
    minCompatibilityMinor: String(minor - 1),
    gitVersion: versionOf(release),
    platform: 'linux/amd64',
  };
}

/** Everything in two answers, where a client knows how to read that (KEP 3352). */
const AGGREGATED =
  /application\/json;g=apidiscovery\.k8s\.io;v=(v2|v2beta1);as=APIGroupDiscoveryList/;

function coreVersions(kinds: Kinds, accept: string): Reply {
  const version = AGGREGATED.exec(accept)?.[1];
  if (version !== undefined) return aggregated(kinds, version, ['']);
  const body = {
    kind: 'APIVersions',
    versions: ['v1'],
    serverAddressByClientCIDRs: [{ clientCIDR: '0.0.0.0/0', serverAddress: '' }],
  };
  return { code: 200, body };
}

function groups(kinds: Kinds, accept: string): Reply {
  const named = groupsOf(kinds, true);
  const version = AGGREGATED.exec(accept)?.[1];
  if (version !== undefined)
    return aggregated(
      kinds,
      version,
      named.map(({ name }) => name),
    );
  return { code: 200, body: { kind: 'APIGroupList', apiVersion: 'v1', groups: named } };
}

type Kinds = readonly Kind[];

function allVersions(kinds: Kinds): string[] {
  return [...new Set(kinds.map(({ apiVersion }) => apiVersion))];
}

function groupsOf(kinds: Kinds, isNamed: boolean) {
  const names = [...new Set(allVersions(kinds).map(groupOf))];
  return names
    .filter((name) => (name !== '') === isNamed)
    .map((name) => {
      const versions = versionsOf(kinds, name).map((groupVersion) => ({
        groupVersion,
        version: versionIn(groupVersion),
      }));
      return { name, versions, preferredVersion: versions[0] };
    });
}

function versionsOf(kinds: Kinds, group: string): readonly string[] {
  return allVersions(kinds).filter((apiVersion) => groupOf(apiVersion) === group);
}

function versionIn(apiVersion: string): string {
  return apiVersion.slice(apiVersion.indexOf('/') + 1);
}

function aggregated(kinds: Kinds, version: string, names: readonly string[]): Reply {
  const body = {
    kind: 'APIGroupDiscoveryList',
    apiVersion: `apidiscovery.k8s.io/${version}`,
    metadata: {},
    items: names.map((name) => ({
      metadata: { name, creationTimestamp: null },
      versions: versionsOf(kinds, name).map((apiVersion) => ({
        version: versionIn(apiVersion),
        freshness: 'Current',
        resources: kindsOf(kinds, apiVersion).map(discovered),
      })),
    })),
  };
  const type = `application/json;g=apidiscovery.k8s.io;v=${version};as=APIGroupDiscoveryList`;
  return { code: 200, body, headers: { 'content-type': type } };
}

/** By name, as the real server has them. */
function kindsOf(kinds: Kinds, apiVersion: string): readonly Kind[] {
  const own = kinds.filter((one) => one.apiVersion === apiVersion);
  return own.sort((a, b) => (a.resource < b.resource ? -1 : 1));
}

function discovered(kind: Kind) {
  const { shortNames, categories, subresources } = kind;
  return {
    resource: kind.resource,
    responseKind: splitKind(kind.apiVersion, kind.kind),
    scope: kind.isNamespaced ? 'Namespaced' : 'Cluster',
    singularResource: kind.singular,
    verbs: verbsOf(kind),
    ...(shortNames.length > 0 && { shortNames }),
    ...(categories.length > 0 && { categories }),
    ...(subresources.length > 0 && {
      subresources: subresources.map((name) => {
        const { apiVersion, kind: own, verbs } = partOf(kind, name);
        return { subresource: name, responseKind: splitKind(apiVersion, own), verbs };
      }),
    }),
  };
}

function splitKind(apiVersion: string, kind: string) {
  return { group: groupOf(apiVersion), version: versionIn(apiVersion), kind };
}

const VERBS = ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'update', 'watch'];

/** Nobody deletes all namespaces at once (registry/core/namespace/storage). */
function verbsOf({ kind, isQuestion }: Kind): readonly string[] {
  if (isQuestion) return ['create'];
  return kind === 'Namespace' ? VERBS.filter((verb) => verb !== 'deletecollection') : VERBS;
}

/** What a subresource takes and gives: most speak of the object itself. */
function partOf({ apiVersion, kind }: Kind, name: Kind['subresources'][number]) {
  const verbs = ['get', 'patch', 'update'];
  switch (name) {
    case 'binding':
      return { apiVersion: 'v1', kind: 'Binding', verbs: ['create'] };
    case 'eviction':
      return { apiVersion: 'policy/v1', kind: 'Eviction', verbs: ['create'] };
    case 'token':
      return { ...TOKEN_REQUEST, verbs: ['create'] };
    case 'scale':
      return { apiVersion: 'autoscaling/v1', kind: 'Scale', verbs };
    case 'finalize':
      return { apiVersion, kind, verbs: ['update'] };
    case 'status':
      return { apiVersion, kind, verbs };
  }
}

/** One group version in the older form, with its subresources as resources of their own. */
function resources(kinds: Kinds, apiVersion: string): Reply | null {
  if (!allVersions(kinds).includes(apiVersion)) return null;
  const own = kindsOf(kinds, apiVersion);
  const listed = own.flatMap((kind) => [
    {
      name: kind.resource,
      singularName: kind.singular,
      namespaced: kind.isNamespaced,
      kind: kind.kind,
      verbs: verbsOf(kind),
      ...(kind.shortNames.length > 0 && { shortNames: kind.shortNames }),
      ...(kind.categories.length > 0 && { categories: kind.categories }),
    },
    ...kind.subresources.map((name) => {
      const part = partOf(kind, name);
      const own = splitKind(part.apiVersion, part.kind);
      return {
        name: `${kind.resource}/${name}`,
        singularName: '',
        namespaced: kind.isNamespaced,
        ...(part.apiVersion !== apiVersion && { group: own.group, version: own.version }),
        kind: part.kind,
        verbs: part.verbs,
      };
    }),
  ]);
  const body = {
    kind: 'APIResourceList',
    apiVersion: 'v1',
    groupVersion: apiVersion,
    resources: listed,
  };
  return { code: 200, body };
}

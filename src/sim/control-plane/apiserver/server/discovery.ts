/**
 * Discovery: the server's version, groups and resources (apiserver pkg/endpoints/discovery). It is
 * derived from the list of kinds, so every client finds a new kind.
 */

import { getApiGroup } from '../../../kube/api/api';
import type { Release } from '../../../kube/api/release';
import { formatReleaseVersion, hasChange } from '../../../kube/api/release';
import type { Kind } from '../kinds/kind';
import { TOKEN_REQUEST } from '../kinds/rbacKinds';
import type { Reply } from '../types';
import type { ApiServerContext } from './etcdClient';
import { findAggregatedVersion } from './mediaTypes';
import { getStorageVersionHash } from './storageVersion';
import { listSubresources, SCALE_KIND } from './subresources';

/** Responds to a non-resource path; null = nothing is served there. */
export function serveDiscovery(
  ctx: ApiServerContext,
  kinds: Kinds,
  path: string,
  accept: string | undefined,
): Reply | null {
  const { release } = ctx.state;
  const parts = path.split('/').filter((part) => part !== '');
  const [root, ...rest] = parts;
  if (root === 'version' && rest.length === 0)
    return { code: 200, body: buildVersionInfo(release) };
  const aggregated = findAggregatedVersion(accept, getAggregatedVersions(release));
  if (root === 'api' && rest.length === 0) return serveCoreVersions(ctx, kinds, aggregated);
  if (root === 'apis' && rest.length === 0) return serveGroupList(kinds, release, aggregated);
  if (root === 'api' && rest.length === 1) return serveResourceList(kinds, release, rest[0] ?? '');
  if (root !== 'apis') return null;
  if (rest.length === 2) return serveResourceList(kinds, release, rest.join('/'));
  const group = listGroups(kinds).find(({ name }) => name === rest[0]);
  return group === undefined || rest.length > 1
    ? null
    : { code: 200, body: { kind: 'APIGroup', apiVersion: 'v1', ...group } };
}

/** `/version` names the emulated release from this one on. */
const FIRST_EMULATION_MINOR = 33;

/** Generated clients require the fields of a build. These are an unstamped binary's (version/base.go). */
function buildVersionInfo(release: Release) {
  const { minor } = release;
  return {
    major: '1',
    minor: String(minor),
    ...(minor >= FIRST_EMULATION_MINOR && {
      emulationMajor: '1',
      emulationMinor: String(minor),
      minCompatibilityMajor: '1',
      minCompatibilityMinor: String(minor - 1),
    }),
    gitVersion: formatReleaseVersion(release),
    gitCommit: '',
    gitTreeState: '',
    buildDate: '1970-01-01T00:00:00Z',
    goVersion: '',
    compiler: '',
    platform: 'linux/amd64',
  };
}

/**
 * Aggregated discovery returns everything in two responses to clients that accept it (KEP 3352).
 */
function getAggregatedVersions(release: Release): readonly string[] {
  return hasChange(release, 'noBetaAggregatedDiscovery') ? ['v2'] : ['v2', 'v2beta1'];
}

function serveCoreVersions({ state }: ApiServerContext, kinds: Kinds, version?: string): Reply {
  const { release, options, hosting } = state;
  const serverAddress = hosting ? `${options['advertise-address']}:${hosting.listener.port}` : '';
  if (version !== undefined) return serveAggregatedDiscovery(kinds, release, version, ['']);
  const body = {
    kind: 'APIVersions',
    versions: ['v1'],
    serverAddressByClientCIDRs: [{ clientCIDR: '0.0.0.0/0', serverAddress }],
  };
  return { code: 200, body };
}

function serveGroupList(kinds: Kinds, release: Release, version: string | undefined): Reply {
  const namedGroups = listGroups(kinds);
  if (version !== undefined)
    return serveAggregatedDiscovery(
      kinds,
      release,
      version,
      namedGroups.map(({ name }) => name),
    );
  return { code: 200, body: { kind: 'APIGroupList', apiVersion: 'v1', groups: namedGroups } };
}

type Kinds = readonly Kind[];

function listApiVersions(kinds: Kinds): string[] {
  return [...new Set(kinds.map(({ apiVersion }) => apiVersion))];
}

function listGroups(kinds: Kinds) {
  const names = [...new Set(listApiVersions(kinds).map(getApiGroup))];
  return names
    .filter((name) => name !== '')
    .map((name) => {
      const versions = listGroupVersions(kinds, name).map((groupVersion) => ({
        groupVersion,
        version: getVersionPart(groupVersion),
      }));
      return { name, versions, preferredVersion: versions[0] };
    });
}

function listGroupVersions(kinds: Kinds, group: string): readonly string[] {
  return listApiVersions(kinds).filter((apiVersion) => getApiGroup(apiVersion) === group);
}

function getVersionPart(apiVersion: string): string {
  return apiVersion.slice(apiVersion.indexOf('/') + 1);
}

function serveAggregatedDiscovery(
  kinds: Kinds,
  release: Release,
  version: string,
  names: readonly string[],
): Reply {
  const body = {
    kind: 'APIGroupDiscoveryList',
    apiVersion: `apidiscovery.k8s.io/${version}`,
    metadata: {},
    items: names.map((name) => ({
      metadata: { name, creationTimestamp: null },
      versions: listGroupVersions(kinds, name).map((apiVersion) => ({
        version: getVersionPart(apiVersion),
        freshness: 'Current',
        resources: listKindsInVersion(kinds, apiVersion).map((kind) =>
          toResourceDiscovery(kind, release),
        ),
      })),
    })),
  };
  const type = `application/json;g=apidiscovery.k8s.io;v=${version};as=APIGroupDiscoveryList`;
  return { code: 200, body, headers: { 'content-type': type } };
}

/** Sorted by resource name, as on the real server. */
function listKindsInVersion(kinds: Kinds, apiVersion: string): readonly Kind[] {
  const versionKinds = kinds.filter((kind) => kind.apiVersion === apiVersion);
  return versionKinds.sort((a, b) => (a.resource < b.resource ? -1 : 1));
}

function toResourceDiscovery(kind: Kind, release: Release) {
  const { shortNames, categories } = kind;
  const subresources = describeSubresources(kind, release).map(({ name, type, verbs }) => ({
    subresource: name,
    responseKind: type,
    verbs,
  }));
  return {
    resource: kind.resource,
    responseKind: toGroupVersionKind(kind.apiVersion, kind.kind),
    scope: kind.isNamespaced ? 'Namespaced' : 'Cluster',
    singularResource: kind.singular,
    verbs: getSupportedVerbs(kind),
    ...(shortNames.length > 0 && { shortNames }),
    ...(categories.length > 0 && { categories }),
    ...(subresources.length > 0 && { subresources }),
  };
}

function toGroupVersionKind(apiVersion: string, kind: string) {
  return { group: getApiGroup(apiVersion), version: getVersionPart(apiVersion), kind };
}

const STANDARD_VERBS = [
  'create',
  'delete',
  'deletecollection',
  'get',
  'list',
  'patch',
  'update',
  'watch',
];

/** In the order of apiextensions-apiserver's customresource_discovery_controller.go. */
const CUSTOM_VERBS = [
  'delete',
  'deletecollection',
  'get',
  'list',
  'patch',
  'create',
  'update',
  'watch',
];

/** Namespaces cannot be deleted as a collection (registry/core/namespace/storage). */
function getSupportedVerbs({ kind, isQuestion, verbs, custom }: Kind): readonly string[] {
  if (custom !== null) return CUSTOM_VERBS;
  if (verbs !== undefined) return verbs;
  if (isQuestion) return ['create'];
  return kind === 'Namespace'
    ? STANDARD_VERBS.filter((verb) => verb !== 'deletecollection')
    : STANDARD_VERBS;
}

const STREAM_VERBS = ['create', 'get'];

/** The subresources that do not simply read and write their parent's type. */
const SUBRESOURCES: Readonly<Record<string, Partial<Pick<Kind, 'apiVersion' | 'kind' | 'verbs'>>>> =
  {
    attach: { kind: 'PodAttachOptions', verbs: STREAM_VERBS },
    binding: { kind: 'Binding', verbs: ['create'] },
    eviction: { apiVersion: 'policy/v1', kind: 'Eviction', verbs: ['create'] },
    exec: { kind: 'PodExecOptions', verbs: STREAM_VERBS },
    finalize: { verbs: ['update'] },
    log: { verbs: ['get'] },
    portforward: { kind: 'PodPortForwardOptions', verbs: STREAM_VERBS },
    proxy: { verbs: ['create', 'delete', 'get', 'patch', 'update'] },
    scale: SCALE_KIND,
    token: { ...TOKEN_REQUEST, verbs: ['create'] },
  };

/** The subresources that lead to a node instead of etcd, by type. */
const CONNECTIONS: Readonly<Record<string, readonly string[]>> = {
  Node: ['proxy'],
  Pod: ['attach', 'exec', 'log', 'portforward', 'proxy'],
  Service: ['proxy'],
};

function describeSubresources(parent: Kind, release: Release) {
  const names = [...listSubresources(parent, release), ...(CONNECTIONS[parent.type] ?? [])];
  return (parent.custom ? names : names.sort()).map((name) => {
    const {
      apiVersion = parent.apiVersion,
      kind = name === 'proxy' ? `${parent.kind}ProxyOptions` : parent.kind,
      verbs = ['get', 'patch', 'update'],
    } = SUBRESOURCES[name] ?? {};
    return { name, apiVersion, type: toGroupVersionKind(apiVersion, kind), verbs };
  });
}

/**
 * Serves one group version in the legacy format, which lists subresources as separate resources.
 */
function serveResourceList(kinds: Kinds, release: Release, apiVersion: string): Reply | null {
  if (!listApiVersions(kinds).includes(apiVersion)) return null;
  const own = listKindsInVersion(kinds, apiVersion);
  const entries = own.flatMap((kind) => [
    {
      name: kind.resource,
      singularName: kind.singular,
      namespaced: kind.isNamespaced,
      kind: kind.kind,
      verbs: getSupportedVerbs(kind),
      ...(kind.shortNames.length > 0 && { shortNames: kind.shortNames }),
      ...(kind.categories.length > 0 && { categories: kind.categories }),
      ...(getSupportedVerbs(kind).includes('watch') && {
        storageVersionHash: getStorageVersionHash(kind, release),
      }),
    },
    ...describeSubresources(kind, release).map((subresource) => ({
      name: `${kind.resource}/${subresource.name}`,
      singularName: '',
      namespaced: kind.isNamespaced,
      ...(subresource.apiVersion === apiVersion
        ? { kind: subresource.type.kind }
        : subresource.type),
      verbs: subresource.verbs,
    })),
  ]);
  const body = {
    kind: 'APIResourceList',
    // The core group's list has none, for the sake of old clients (stripVersionEncoder).
    ...(apiVersion !== 'v1' && { apiVersion: 'v1' }),
    groupVersion: apiVersion,
    resources: entries,
  };
  return { code: 200, body };
}

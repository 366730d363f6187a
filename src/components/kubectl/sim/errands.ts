import { canonicalJson } from '../../../kernel/json';
import type { Micros } from '../../../kernel/types';
import { pathOf } from '../../../kube/api';
import type { Ask } from '../../../kube/client/apiClient';
import type { KubeList, KubeObject, Node } from '../../../kube/types';
import { KINDS, VERSIONS } from '../../apiserver/kinds';
import { kind as described, type Kind } from '../../apiserver/kinds/kind';
import { annotationOf, LAST_APPLIED } from '../../apiserver/sim/fields/managers';
import { type Paths, union } from '../../apiserver/sim/fields/sets';
import { isFields, mergePatched, strategicPatched } from '../../apiserver/sim/patching';
import { groupOf } from '../../apiserver/sim/status';
import type { Draining, Heard, Manifest, Named, Order, SavedFile } from '../types';
import { type Fault, ownWords, refusedWith } from './complaints';
import { labelled, tainted } from './nodePatches';
import { type Fields, patchFor } from './threeWayPatch';

/**
 * What each command does, written as kubectl goes about it (kubectl pkg/cmd/apply, delete, scale): it wishes
 * for something and goes on with what it hears. Nobody keeps a generator: it is run again with all that it has heard.
 */
export type Errand = Generator<Wish, void, Heard>;

export type Wish =
  | { readonly kind: 'answer'; readonly ask: Ask }
  /** The end of an object, told by a watch that this opens. */
  | { readonly kind: 'deletion'; readonly ask: Ask }
  | { readonly kind: 'pause'; readonly after: Micros };

/** Where an errand reads and prints. */
export interface Terminal {
  readonly input: SavedFile | undefined;
  /** As an errand's last deed only: what stands before a wish is done several times. */
  write(name: string, file: SavedFile): void;
  /** What the errand before has left to do, and how this one leaves something to the next. */
  readonly left: Draining | undefined;
  leave(rest: Draining): void;
  /** What the command's errands before this one have printed. */
  readonly printed: readonly string[];
  print(line: string): void;
  fail(fault: Fault): void;
}

/** A command's errands go one after the other, whether or not those before have failed; null = there is none left. */
export function errandOf(
  order: Exclude<
    Order,
    { verb: 'shell' | 'setImage' | 'rollBack' | 'expose' | 'cordon' | 'uncordon' | 'drain' }
  >,
  position: number,
  terminal: Terminal,
): Errand | null {
  if (order.verb === 'apply') {
    const manifest = order.objects[position];
    return manifest === undefined ? null : applyAll(terminal, itemsOf(manifest), order);
  }
  if (position > 0) return null;
  switch (order.verb) {
    case 'delete':
      return remove(terminal, order);
    case 'save':
      return save(terminal, order);
    case 'edit':
    case 'replace':
      return withFile(terminal, order);
    case 'scale':
      return scale(terminal, order);
    default:
      return mark(terminal, order);
  }
}

type Applying = Extract<Order, { verb: 'apply' }>;

function* applyAll(terminal: Terminal, manifests: readonly Manifest[], order: Applying): Errand {
  for (const manifest of manifests) yield* apply(terminal, manifest, order);
}

/** `kubectl get -o yaml` writes several objects as one List. */
function itemsOf(manifest: Manifest): readonly Manifest[] {
  const { kind, items } = manifest;
  return kind === 'List' && Array.isArray(items) ? items.filter(isFields) : [manifest];
}

export function* ask(request: Ask): Generator<Wish, Heard, Heard> {
  return yield { kind: 'answer', ask: request };
}

function queryOf(manager: string): string {
  return `fieldManager=${encodeURIComponent(manager)}&fieldValidation=Strict`;
}

/** A conflict is tried again so often; from the second time on after a second (patcher.go). */
const RETRIES = 5;
const BACK_OFF = 1_000_000;

export function* apply(terminal: Terminal, manifest: Manifest, order: Applying): Errand {
  const {
    file,
    serverSide,
    manager = serverSide ? 'kubectl' : 'kubectl-client-side-apply',
  } = order;
  const kind = yield* kindOfManifest(terminal, manifest, file);
  if (kind === null) return;
  const object = withNamespace(manifest, kind);
  const { name = '', namespace, generateName = '' } = object.metadata;
  const resource = `${kind.apiVersion.includes('/') ? '' : '/'}${kind.apiVersion}`;
  const info = `Resource: "${resource}, Resource=${kind.resource}", GroupVersionKind: "${resource}, Kind=${kind.kind}"\nName: ${JSON.stringify(name)}, Namespace: ${JSON.stringify(namespace ?? '')}`;
  const reading = `error when retrieving current configuration of:\n${info}\nfrom server for: ${JSON.stringify(file)}`;
  if (name === '') {
    terminal.fail(
      ownWords(
        generateName === ''
          ? `${reading}: resource name may not be empty`
          : `from ${generateName}: cannot use generate name with apply`,
      ),
    );
    return;
  }
  const path = pathOf(kind, { namespace, name });
  if (serverSide) {
    const isDone = yield* applyAtServer(terminal, object, {
      path,
      manager,
      force: order.force ?? false,
    });
    if (isDone) terminal.print(`${nameOf(kind, name)} serverside-applied`);
    return;
  }
  let seen = yield* ask({ method: 'GET', path });
  const wanted = withLastApplied(object);
  if (seen.code === 404) {
    const created = yield* ask({
      method: 'POST',
      path: `${pathOf(kind, { namespace })}?${queryOf(manager)}`,
      body: wanted,
    });
    const context = `error when creating ${JSON.stringify(file)}`;
    if (hasGoneWell(terminal, created, context)) terminal.print(`${nameOf(kind, name)} created`);
    return;
  }
  if (seen.error !== '') {
    terminal.fail(refusedWith(seen, reading));
    return;
  }
  if (lastAppliedOf(seen.body as KubeObject) === null)
    terminal.print(
      `Warning: resource ${kind.resource}/${name} is missing the ${LAST_APPLIED} annotation which is required by kubectl apply. kubectl apply should only be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The missing annotation will be patched automatically.`,
    );
  for (let tries = 0; ; tries += 1) {
    const patch = applyPatch(kind, seen.body as KubeObject, wanted);
    if (Object.keys(patch).length === 0) {
      terminal.print(`${nameOf(kind, name)} unchanged`);
      return;
    }
    const done = yield* ask({
      method: 'PATCH',
      path: `${path}?${queryOf(manager)}`,
      headers: kind.type === '' ? { 'content-type': 'application/merge-patch+json' } : STRATEGIC,
      body: patch,
    });
    if (done.code !== 409 || tries >= RETRIES) {
      const context = `error when applying patch:\n${canonicalJson(patch)}\nto:\n${info}\nfor: ${JSON.stringify(file)}`;
      if (hasGoneWell(terminal, done, context)) terminal.print(`${nameOf(kind, name)} configured`);
      return;
    }
    if (tries > 0) yield { kind: 'pause', after: BACK_OFF };
    seen = yield* ask({ method: 'GET', path });
    if (seen.error !== '') {
      terminal.fail(refusedWith(seen));
      return;
    }
  }
}

const ADVICE = `Please review the fields above--they currently have other managers. Here
are the ways you can resolve this warning:
* If you intend to manage all of these fields, please re-run the apply
  command with the \`--force-conflicts\` flag.
* If you do not intend to manage all of the fields, please edit your
  manifest to remove references to the fields that should keep their
  current managers.
* You may co-own fields by updating your manifest to match the existing
  value; in this case, you'll become the manager if the other manager(s)
  stop managing the field (remove it from their configuration).
See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts`;

/**
 * One request; four for what was applied on the client's side before. Then the fields of that old self become its own,
 * or none of them could ever be dropped from the file (apply.go, migrateToSSAIfNecessary).
 */
function* applyAtServer(
  terminal: Terminal,
  object: KubeObject,
  { path, manager, force }: { path: string; manager: string; force: boolean },
): Generator<Wish, boolean, Heard> {
  const patch = (type: string, query: string, body: object) =>
    ask({
      method: 'PATCH',
      path: `${path}?${query}`,
      headers: { 'content-type': `application/${type}` },
      body,
    });
  const applyAs = (who: string, body: object) =>
    patch('apply-patch+yaml', `${queryOf(who)}&force=${force}`, body);
  let heard = yield* applyAs(manager, object);
  if (heard.code === 409) terminal.fail(ownWords(`${heard.error}\n${ADVICE}`));
  if (heard.code === 409 || !hasGoneWell(terminal, heard)) return false;

  const { apiVersion, kind, metadata } = heard.body as KubeObject;
  const text = metadata.annotations?.[LAST_APPLIED];
  if (text !== undefined && annotators(metadata, 'Apply').length === 0)
    heard = yield* applyAs('kubectl-last-applied', {
      apiVersion,
      kind,
      metadata: { name: metadata.name, annotations: { [LAST_APPLIED]: text } },
    });
  for (let tries = 0; tries < RETRIES && heard.error === ''; tries += 1) {
    const now = (heard.body as KubeObject).metadata;
    const old = annotators(now, 'Update');
    if (old.length === 0) break;
    const all = now.managedFields ?? [];
    const own = all.filter(
      (one) => one.manager === manager && one.operation === 'Apply' && !one.subresource,
    );
    const joined = [...own, ...old];
    const fieldsV1 = joined.reduce<Paths>((set, one) => union(set, one.fieldsV1), undefined);
    const value = [
      ...all.filter((one) => !joined.includes(one)),
      { ...joined[0], manager, operation: 'Apply', fieldsV1 },
    ];
    heard = yield* patch('json-patch+json', queryOf(manager), [
      { op: 'replace', path: '/metadata/managedFields', value },
      { op: 'replace', path: '/metadata/resourceVersion', value: now.resourceVersion },
    ]);
    if (heard.code === 409) heard = yield* ask({ method: 'GET', path });
    else if (heard.error === '') heard = yield* applyAs(manager, object);
  }
  if (heard.error !== '')
    terminal.print(
      `Warning: server rejected managed fields migration to Server-Side Apply. This is non-fatal and will be retried next time you apply. Error: ${heard.error}`,
    );
  return true;
}

/** Those who own the annotation of client-side apply. */
function annotators({ managedFields = [] }: KubeObject['metadata'], by: 'Apply' | 'Update') {
  return managedFields.filter(
    ({ operation, subresource, fieldsV1 }) =>
      operation === by &&
      !subresource &&
      fieldsV1['f:metadata']?.['f:annotations']?.[`f:${LAST_APPLIED}`],
  );
}

export const STRATEGIC = { 'content-type': 'application/strategic-merge-patch+json' };

/** null = it is told that this cannot be applied. */
export function* kindOfManifest(
  terminal: Terminal,
  manifest: Manifest,
  file: string,
): Generator<Wish, Kind | null, Heard> {
  const { apiVersion, kind, metadata } = manifest;
  const unset = Object.entries({ apiVersion, kind }).flatMap(([field, value]) =>
    typeof value === 'string' && value !== '' ? [] : `${field} not set`,
  );
  if (unset.length > 0) {
    const said = unset.length === 1 ? unset[0] : `[${unset.join(', ')}]`;
    terminal.fail(
      ownWords(
        `error validating ${JSON.stringify(file)}: error validating data: ${said}; if you choose to ignore these errors, turn validation off with --validate=false`,
      ),
    );
    return null;
  }
  const found = yield* discovered(
    terminal,
    (one) => one.kind === kind && one.apiVersion === apiVersion,
  );
  if (found !== undefined) return found;
  const { name = '', namespace = '' } = isFields(metadata) ? metadata : {};
  terminal.fail(
    ownWords(
      `resource mapping not found for name: "${name}" namespace: "${namespace}" from "${file}": no matches for kind "${kind}" in version "${apiVersion}"\nensure CRDs are installed first`,
    ),
  );
  return null;
}

interface Discovery {
  readonly items?: readonly {
    readonly versions: readonly {
      readonly resources?: readonly {
        readonly resource: string;
        readonly singularResource: string;
        readonly shortNames?: readonly string[];
        readonly scope: string;
        readonly responseKind: Readonly<Record<'group' | 'version' | 'kind', string>>;
      }[];
    }[];
  }[];
}

/** Built-in kinds are in its cache; for others it asks. These have no type by which lists could be merged. */
export function* discovered(
  { printed }: Terminal,
  isMeant: (kind: Kind) => boolean,
): Generator<Wish, Kind | undefined, Heard> {
  const known = VERSIONS.find(isMeant);
  if (known !== undefined) return known;
  const accept = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';
  const { body } = yield* ask({ method: 'GET', path: '/apis', headers: { accept } });
  return (
    (body as Discovery | null)?.items
      ?.flatMap(({ versions }) => versions.flatMap(({ resources }) => resources ?? []))
      // The real one maps a whole file before it applies any of it: what it has defined itself comes too late.
      .filter(
        ({ resource, responseKind }) =>
          !printed.some((line) =>
            line.includes(`apiextensions.k8s.io/${resource}.${responseKind.group} created`),
          ),
      )
      .map(
        ({
          resource,
          singularResource: singular,
          shortNames = [],
          scope,
          responseKind: { group, version, kind },
        }) =>
          described({
            apiVersion: `${group}/${version}`,
            kind,
            type: '',
            resource,
            singular,
            shortNames,
            isNamespaced: scope === 'Namespaced',
          }),
      )
      .find(isMeant)
  );
}

function withNamespace(manifest: Manifest, { isNamespaced }: Kind): KubeObject {
  const metadata = isFields(manifest.metadata) ? manifest.metadata : {};
  // Many a manifest gives a volume or a class a namespace: kubectl drops it (cli-runtime, FilterNamespace).
  const { namespace: _, ...nowhere } = metadata;
  const placed = isNamespaced ? { namespace: 'default', ...metadata } : nowhere;
  // The server judges the rest.
  return { ...manifest, metadata: placed } as unknown as KubeObject;
}

/** The file, with itself as an annotation (kubectl pkg/util/apply.go, GetModifiedConfiguration). */
export function withLastApplied(object: KubeObject): KubeObject {
  const { [LAST_APPLIED]: _, ...annotations } = object.metadata.annotations ?? {};
  const plain = { ...object, metadata: { ...object.metadata, annotations } };
  const text = annotationOf(plain);
  return {
    ...object,
    metadata: { ...object.metadata, annotations: { ...annotations, [LAST_APPLIED]: text } },
  };
}

function lastAppliedOf({ metadata }: KubeObject): Fields | null {
  const text = metadata.annotations?.[LAST_APPLIED];
  // Nobody but kubectl writes there.
  return text === undefined ? null : (JSON.parse(text) as Fields);
}

/** What `apply` changes of a live object so that it is as the file says; `{}` = nothing. */
function applyPatch({ type }: Kind, live: KubeObject, wanted: KubeObject): Fields {
  return patchFor(
    type,
    lastAppliedOf(live) ?? {},
    wanted as unknown as Fields,
    live as unknown as Fields,
  );
}

/** The same for a file as it is written; for an object of a kind that is known. */
export function patchOfFile(live: KubeObject, file: Manifest): Fields {
  const kind = KINDS.find((one) => one.kind === live.kind && one.apiVersion === live.apiVersion);
  return kind === undefined
    ? {}
    : applyPatch(kind, live, withLastApplied(withNamespace(file, kind)));
}

type Removal = Extract<Order, { verb: 'delete' }>;
export const FORCED =
  'Warning: Immediate deletion does not wait for confirmation that the running resource has been terminated. The resource may continue to run on the cluster indefinitely.';

export const POLICIES = { background: 'Background', foreground: 'Foreground', orphan: 'Orphan' };

function* remove(terminal: Terminal, { object, gracePeriod, cascade }: Removal): Errand {
  if (gracePeriod === 0) terminal.print(FORCED);
  const found = yield* chosen(terminal, object);
  if (found === null) return;
  const { kind, names, namespace } = found;
  const uids = new Map<string, string>();
  const body = {
    propagationPolicy: POLICIES[cascade ?? 'background'],
    ...(gracePeriod !== null && { gracePeriodSeconds: gracePeriod }),
  };
  const within = namespace === undefined ? '' : ` from ${namespace} namespace`;
  for (const name of names) {
    const gone = yield* ask({ method: 'DELETE', path: pathOf(kind, { namespace, name }), body });
    if (!hasGoneWell(terminal, gone)) continue;
    uids.set(name, uidOf(gone.body));
    const how = gracePeriod === 0 ? 'force deleted' : 'deleted';
    terminal.print(`${typeOf(kind)} "${name}" ${how}${within}`);
  }
  for (const [name, uid] of uids) yield* untilGone(kind, { namespace, name }, uid);
}

/** kubectl does not return before the object is gone, or another one has its name (pkg/cmd/wait/delete.go). */
function* untilGone(
  kind: Kind,
  { namespace, name }: { readonly namespace: string | undefined; readonly name: string },
  uid: string,
): Errand {
  for (;;) {
    const seen = yield* ask({ method: 'GET', path: pathOf(kind, { namespace, name }) });
    if (seen.error !== '' || uidOf(seen.body) !== uid) return;
    const { resourceVersion } = (seen.body as KubeObject).metadata;
    const query = `fieldSelector=metadata.name%3D${name}&resourceVersion=${resourceVersion}&watch=true`;
    const path = `${pathOf(kind, { namespace })}?${query}`;
    yield { kind: 'deletion', ask: { method: 'GET', path } };
  }
}

/** Of the object, or of the Status that stands for it. */
export function uidOf(body: unknown): string {
  const { metadata, details } = body as {
    readonly metadata?: { readonly uid?: string };
    readonly details?: { readonly uid?: string };
  };
  return metadata?.uid ?? details?.uid ?? '';
}

interface Chosen {
  readonly kind: Kind;
  /** undefined = the kind has none. */
  readonly namespace: string | undefined;
  readonly names: readonly string[];
}

/** The objects that a command names; a selector is asked for first. null = there are none, and that is told. */
export function* chosen(terminal: Terminal, named: Named): Generator<Wish, Chosen | null, Heard> {
  const kind = yield* kindOfType(terminal, named.type);
  if (kind === null) return null;
  const namespace = kind.isNamespaced ? named.namespace : undefined;
  if (named.name !== '') return { kind, namespace, names: [named.name] };
  const selector =
    named.selector === '' ? '' : `labelSelector=${encodeURIComponent(named.selector)}&`;
  const path = `${pathOf(kind, { namespace })}?${selector}limit=500`;
  const listed = yield* ask({ method: 'GET', path });
  if (!hasGoneWell(terminal, listed)) return null;
  const names = (listed.body as KubeList).items
    .map(({ metadata }) => metadata.name)
    .slice(0, named.first ?? undefined);
  if (names.length > 0) return { kind, namespace, names };
  terminal.print('No resources found');
  return null;
}

/** By any of its names; `deployments.apps` says the group as well. */
export function isCalled(written: string): (kind: Kind) => boolean {
  const [type = '', ...group] = written.toLowerCase().split('.');
  return (kind) =>
    [kind.resource, kind.singular, ...kind.shortNames].includes(type) &&
    [groupOf(kind.apiVersion), ''].includes(group.join('.'));
}

function* kindOfType(terminal: Terminal, written: string): Generator<Wish, Kind | null, Heard> {
  const found = yield* discovered(terminal, isCalled(written));
  if (found !== undefined) return found;
  terminal.fail(ownWords(`the server doesn't have a resource type "${written}"`));
  return null;
}

function* save(terminal: Terminal, { object, file }: Extract<Order, { verb: 'save' }>): Errand {
  const found = yield* chosen(terminal, object);
  if (found === null) return;
  const { kind, namespace } = found;
  const seen = yield* ask({ method: 'GET', path: pathOf(kind, { namespace, name: object.name }) });
  if (!hasGoneWell(terminal, seen)) return;
  // They are printed only with --show-managed-fields.
  const read = mergePatched(seen.body, { metadata: { managedFields: null } }) as KubeObject;
  terminal.write(file, { read, content: { ...read } });
}

function* withFile(
  terminal: Terminal,
  order: Extract<Order, { verb: 'edit' | 'replace' }>,
): Errand {
  const { input } = terminal;
  if (input === undefined)
    return terminal.fail(ownWords(`the path "${order.file}" does not exist`));
  if (order.verb === 'replace') return yield* replace(terminal, input.content, order.file);
  const { value, error } = strategicPatched(input.read.kind, input.content, order.patch);
  if (error !== '') return terminal.fail(ownWords(error));
  terminal.write(order.file, { ...input, content: isFields(value) ? value : {} });
}

/** A file that names no version is given the newest one (cli-runtime, resource.Helper.Replace). */
function* replace(terminal: Terminal, manifest: Manifest, file: string): Errand {
  const kind = yield* kindOfManifest(terminal, manifest, file);
  if (kind === null) return;
  const object = withNamespace(manifest, kind);
  const { name, namespace, resourceVersion, annotations } = object.metadata;
  const context = `error when replacing ${JSON.stringify(file)}`;
  if (!name) return terminal.fail(ownWords(`${context}: resource name may not be empty`));
  const path = pathOf(kind, { namespace, name });
  let body = annotations?.[LAST_APPLIED] === undefined ? object : withLastApplied(object);
  const seen = resourceVersion ? null : yield* ask({ method: 'GET', path });
  if (seen?.error === '') {
    const { metadata } = seen.body as KubeObject;
    body = { ...body, metadata: { ...body.metadata, resourceVersion: metadata.resourceVersion } };
  }
  const query = queryOf('kubectl-replace');
  const done = yield* ask({ method: 'PUT', path: `${path}?${query}`, body });
  if (hasGoneWell(terminal, done, context)) terminal.print(`${nameOf(kind, name)} replaced`);
}

type Scaling = Extract<Order, { verb: 'scale' }>;

function* scale(terminal: Terminal, { object, replicas }: Scaling): Errand {
  const found = yield* chosen(terminal, object);
  if (found === null) return;
  const { kind, namespace, names } = found;
  for (const name of names) {
    const seen = yield* ask({ method: 'GET', path: pathOf(kind, { namespace, name }) });
    if (seen.code === 404) {
      terminal.fail(ownWords(`no objects passed to scale ${seen.error}`));
      continue;
    }
    if (!hasGoneWell(terminal, seen)) continue;
    const done = yield* ask({
      method: 'PATCH',
      path: pathOf(kind, { namespace, name, sub: 'scale' }),
      headers: { 'content-type': 'application/merge-patch+json' },
      body: { spec: { replicas } },
    });
    if (hasGoneWell(terminal, done)) terminal.print(`${nameOf(kind, name)} scaled`);
  }
}

type Marking = Extract<Order, { verb: 'label' | 'taint' }>;
function* mark(terminal: Terminal, { verb, node, changes }: Marking): Errand {
  const path = pathOf({ apiVersion: 'v1', resource: 'nodes' }, { name: node });
  const seen = yield* ask({ method: 'GET', path });
  if (!hasGoneWell(terminal, seen)) return;
  const live = seen.body as Node; // it was asked for
  const marked = verb === 'label' ? labelled(terminal, live, changes) : tainted(live, changes);
  if (typeof marked === 'string') return terminal.fail(ownWords(marked));
  const done = yield* ask({
    method: 'PATCH',
    path: `${path}?fieldManager=kubectl-${verb}`,
    headers: verb === 'label' ? { 'content-type': 'application/merge-patch+json' } : STRATEGIC,
    body: marked.body,
  });
  if (hasGoneWell(terminal, done)) terminal.print(`node/${node} ${marked.done}`);
}

/** Passes warnings on, and tells what was refused. */
export function hasGoneWell(terminal: Terminal, heard: Heard, context = ''): boolean {
  for (const warning of heard.warnings) terminal.print(`Warning: ${warning}`);
  if (heard.error !== '') terminal.fail(refusedWith(heard, context));
  return heard.error === '';
}

/** `deployment.apps`. */
export function typeOf(kind: Kind): string {
  const group = groupOf(kind.apiVersion);
  return group === '' ? kind.singular : `${kind.singular}.${group}`;
}

/** `deployment.apps/web`. */
export function nameOf(kind: Kind, name: string): string {
  return `${typeOf(kind)}/${name}`;
}

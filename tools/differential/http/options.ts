/** Valid and mistaken options of API requests. */

const WRITE = `dryRun=All dryRun=All dryRun=true fieldManager=me fieldManager=${'m'.repeat(129)}
  fieldValidation=Strict fieldValidation=Strict fieldValidation=Warn fieldValidation=Ignore
  fieldValidation=strict timeout=30s timeout=soon pretty=true`;
const SELECTORS = `labelSelector=app%3Dweb labelSelector=app!%3Dweb labelSelector=!tier
  labelSelector=app+in+(web,api) labelSelector=app+in+web labelSelector=a%3Db%3Dc
  fieldSelector=metadata.name%3Dweb fieldSelector=metadata.namespace!%3Ddefault
  fieldSelector=status.phase%3DPending fieldSelector=spec.nodeName%3D fieldSelector=name`;

/** Query parameters by verb, separated by spaces. */
export const QUERIES = {
  write: WRITE,
  patch: `${WRITE} force=true force=maybe`,
  delete: `dryRun=All dryRun=yes gracePeriodSeconds=0 gracePeriodSeconds=5 gracePeriodSeconds=-1
    gracePeriodSeconds=soon propagationPolicy=Foreground propagationPolicy=Background
    propagationPolicy=Orphan propagationPolicy=orphan orphanDependents=true orphanDependents=false`,
  get: 'resourceVersion=0 resourceVersion=$resourceVersion resourceVersion=abc resourceVersion=-1 pretty=true export=true',
  list: `${SELECTORS} limit=1 limit=1 limit=2 limit=0 limit=-1 limit=many continue=$continue
    limit=1&continue=$continue continue=abc resourceVersion=0 resourceVersion=abc
    resourceVersionMatch=Exact resourceVersionMatch=Newest
    resourceVersion=0&resourceVersionMatch=NotOlderThan resourceVersion=0&resourceVersionMatch=Exact
    sendInitialEvents=true allowWatchBookmarks=true timeoutSeconds=soon includeObject=None includeObject=All`,
  watch: `${SELECTORS} resourceVersion=0 resourceVersion=abc resourceVersionMatch=Exact
    sendInitialEvents=true sendInitialEvents=false&resourceVersionMatch=NotOlderThan continue=abc`,
};

export const READ_HEADERS = [
  'application/json;as=Table;v=v1;g=meta.k8s.io',
  'application/json;as=Table;v=v1;g=meta.k8s.io,application/json',
  'application/json;as=PartialObjectMetadata;v=v1;g=meta.k8s.io',
  'application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io',
  'application/json;as=Table;v=v2;g=meta.k8s.io',
  'application/yaml',
  'text/html',
];

export const DELETE_OPTIONS: readonly unknown[] = [
  {},
  { kind: 'DeleteOptions', apiVersion: 'v1', propagationPolicy: 'Foreground' },
  { propagationPolicy: 'Orphan' },
  { propagationPolicy: 'Never' },
  { propagationPolicy: 'Background', orphanDependents: true },
  { gracePeriodSeconds: 0 },
  { gracePeriodSeconds: '5' },
  { dryRun: ['All'] },
  { dryRun: ['Some'] },
  { preconditions: { uid: '$uid' } },
  { preconditions: { uid: 'wrong' } },
  { preconditions: { resourceVersion: '$resourceVersion' } },
  { preconditions: { resourceVersion: '1' } },
  { kind: 'Pod', apiVersion: 'v1' },
  '{',
];

export const OTHER_PATHS = `/api/v2 /api/v1/gadgets /apis/apps /apis/apps/v2 /apis/absent.example.com
  /apis/absent.example.com/v1 /apis/absent.example.com/v1/gadgets /apis/extensions/v1beta1/ingresses
  /api/v1/pod /api/v1/namespaces/default/nodes /healthz /livez /readyz /livez/ping /healthz/absent /absent`;

interface SubresourceBody {
  readonly resources: RegExp;
  readonly name: string;
  readonly method: string;
  readonly body: object;
}

const SCALABLE = /^(deployments|replicasets|statefulsets|replicationcontrollers)$/;
const POD = /^pods$/;

export const SUBRESOURCE_BODIES: readonly SubresourceBody[] = [
  {
    resources: SCALABLE,
    name: 'scale',
    method: 'PUT',
    body: { apiVersion: 'autoscaling/v1', kind: 'Scale', spec: { replicas: 3 } },
  },
  { resources: SCALABLE, name: 'scale', method: 'PATCH', body: { spec: { replicas: 0 } } },
  { resources: SCALABLE, name: 'scale', method: 'PATCH', body: { spec: { replicas: -1 } } },
  {
    resources: POD,
    name: 'binding',
    method: 'POST',
    body: { apiVersion: 'v1', kind: 'Binding', target: { kind: 'Node', name: 'n1' } },
  },
  {
    resources: POD,
    name: 'eviction',
    method: 'POST',
    body: { apiVersion: 'policy/v1', kind: 'Eviction' },
  },
  {
    resources: POD,
    name: 'ephemeralcontainers',
    method: 'PATCH',
    body: { spec: { ephemeralContainers: [{ name: 'debug', image: 'busybox:1.37' }] } },
  },
  {
    resources: POD,
    name: 'resize',
    method: 'PATCH',
    body: { spec: { containers: [{ name: 'web', resources: { requests: { cpu: '200m' } } }] } },
  },
  {
    resources: /^serviceaccounts$/,
    name: 'token',
    method: 'POST',
    body: {
      apiVersion: 'authentication.k8s.io/v1',
      kind: 'TokenRequest',
      spec: { audiences: ['api'], expirationSeconds: 3600 },
    },
  },
  {
    resources: /^namespaces$/,
    name: 'finalize',
    method: 'PUT',
    body: { apiVersion: 'v1', kind: 'Namespace', spec: { finalizers: [] } },
  },
  {
    resources: /^certificatesigningrequests$/,
    name: 'approval',
    method: 'PATCH',
    body: { status: { conditions: [{ type: 'Approved', status: 'True', reason: 'Tested' }] } },
  },
];

/**
 * Writes src/components/apiserver/fields.json: the fields of every served kind with their types, as the generated
 * client of the Kubernetes API has them (`@kubernetes/client-node`; its minor version stands for a release).
 *
 *     npx tsx scripts/apiFields.ts
 *
 * An object type is a map from fields to types, an enumeration the list of its values. `[]` and `map[string]` stand
 * before what they hold, `!` behind what is required: {"Container": {"name": "string!", "ports": "[]ContainerPort"}}.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import * as client from '@kubernetes/client-node';
import { KINDS } from '../src/components/apiserver/kinds/index.ts';

const TARGET = 'src/components/apiserver/fields.json';

/** What is sent beside the objects themselves. */
const OTHERS = [
  'V1HorizontalPodAutoscaler',
  'V1Binding',
  'V1DeleteOptions',
  'V1Scale',
  'V1Eviction',
  'AuthenticationV1TokenRequest',
];

/** The client knows these only as strings. */
const QUANTITIES = new Set([
  'ContainerStatus.allocatedResources',
  'EmptyDirVolumeSource.sizeLimit',
  'HPAScalingRules.tolerance',
  'LimitRangeItem.default',
  'LimitRangeItem.defaultRequest',
  'LimitRangeItem.max',
  'LimitRangeItem.maxLimitRequestRatio',
  'LimitRangeItem.min',
  'MetricTarget.averageValue',
  'MetricTarget.value',
  'MetricValueStatus.averageValue',
  'MetricValueStatus.value',
  'NodeStatus.allocatable',
  'NodeStatus.capacity',
  'Overhead.podFixed',
  'PersistentVolumeClaimStatus.allocatedResources',
  'PersistentVolumeClaimStatus.capacity',
  'PersistentVolumeSpec.capacity',
  'PodSpec.overhead',
  'PodStatus.allocatedResources',
  'ResourceFieldSelector.divisor',
  'ResourceQuotaSpec.hard',
  'ResourceQuotaStatus.hard',
  'ResourceQuotaStatus.used',
  'ResourceRequirements.limits',
  'ResourceRequirements.requests',
  'VolumeResourceRequirements.limits',
  'VolumeResourceRequirements.requests',
]);

/** Types that are marked as enumerations in the API's source (staging/src/k8s.io/api), in the order of the reference. */
const ENUMS: Readonly<Record<string, readonly string[]>> = {
  DNSPolicy: ['ClusterFirst', 'ClusterFirstWithHostNet', 'Default', 'None'],
  DeploymentStrategyType: ['Recreate', 'RollingUpdate'],
  NamespacePhase: ['Active', 'Terminating'],
  NodeInclusionPolicy: ['Honor', 'Ignore'],
  NodeSelectorOperator: ['DoesNotExist', 'Exists', 'Gt', 'In', 'Lt', 'NotIn'],
  PodPhase: ['Failed', 'Pending', 'Running', 'Succeeded', 'Unknown'],
  PodQOSClass: ['BestEffort', 'Burstable', 'Guaranteed'],
  PreemptionPolicy: ['Never', 'PreemptLowerPriority'],
  Protocol: ['SCTP', 'TCP', 'UDP'],
  PullPolicy: ['Always', 'IfNotPresent', 'Never'],
  RestartPolicy: ['Always', 'Never', 'OnFailure'],
  ServiceAffinity: ['ClientIP', 'None'],
  ServiceExternalTrafficPolicy: ['Cluster', 'Local'],
  ServiceInternalTrafficPolicy: ['Cluster', 'Local'],
  ServiceType: ['ClusterIP', 'ExternalName', 'LoadBalancer', 'NodePort'],
  TaintEffect: ['NoExecute', 'NoSchedule', 'PreferNoSchedule'],
  TerminationMessagePolicy: ['FallbackToLogsOnError', 'File'],
  TolerationOperator: ['Equal', 'Exists'],
  URIScheme: ['HTTP', 'HTTPS'],
  UnsatisfiableConstraintAction: ['DoNotSchedule', 'ScheduleAnyway'],
};
const ENUMERATED: Readonly<Record<string, keyof typeof ENUMS>> = {
  'Container.imagePullPolicy': 'PullPolicy',
  'Container.terminationMessagePolicy': 'TerminationMessagePolicy',
  'ContainerPort.protocol': 'Protocol',
  'DeploymentStrategy.type': 'DeploymentStrategyType',
  'EphemeralContainer.imagePullPolicy': 'PullPolicy',
  'EphemeralContainer.terminationMessagePolicy': 'TerminationMessagePolicy',
  'HTTPGetAction.scheme': 'URIScheme',
  'NamespaceStatus.phase': 'NamespacePhase',
  'NodeSelectorRequirement.operator': 'NodeSelectorOperator',
  'PodSpec.dnsPolicy': 'DNSPolicy',
  'PodSpec.preemptionPolicy': 'PreemptionPolicy',
  'PodSpec.restartPolicy': 'RestartPolicy',
  'PodStatus.phase': 'PodPhase',
  'PodStatus.qosClass': 'PodQOSClass',
  'PriorityClass.preemptionPolicy': 'PreemptionPolicy',
  'ServicePort.protocol': 'Protocol',
  'ServiceSpec.externalTrafficPolicy': 'ServiceExternalTrafficPolicy',
  'ServiceSpec.internalTrafficPolicy': 'ServiceInternalTrafficPolicy',
  'ServiceSpec.sessionAffinity': 'ServiceAffinity',
  'ServiceSpec.type': 'ServiceType',
  'Taint.effect': 'TaintEffect',
  'Toleration.effect': 'TaintEffect',
  'Toleration.operator': 'TolerationOperator',
  'TopologySpreadConstraint.nodeAffinityPolicy': 'NodeInclusionPolicy',
  'TopologySpreadConstraint.nodeTaintsPolicy': 'NodeInclusionPolicy',
  'TopologySpreadConstraint.whenUnsatisfiable': 'UnsatisfiableConstraintAction',
};

/** The client's types that are no objects, by type and format. */
const SCALARS: Readonly<Record<string, string>> = {
  'Date/date-time': 'Time',
  'IntOrString/int-or-string': 'IntOrString',
  'any/': 'any',
  'boolean/': 'boolean',
  'number/double': 'float64',
  'number/int32': 'int32',
  'number/int64': 'int64',
  'string/': 'string',
  'string/byte': 'bytes',
};

interface Attribute {
  readonly baseName: string;
  readonly type: string;
  readonly format: string;
}
type Model = { getAttributeTypeMap(): readonly Attribute[] };

const models = client as unknown as Readonly<Record<string, Model | undefined>>;
const declarations = new URL('gen/models/', import.meta.resolve('@kubernetes/client-node'));

const roots = [
  ...KINDS.map(
    ({ kind }) => [`V2${kind}`, `V1${kind}`].find((one) => one in models) ?? `CoreV1${kind}`,
  ),
  ...OTHERS,
];
const types: Record<string, Record<string, string>> = {
  // All else of a custom object is its definition's.
  CustomResource: { apiVersion: 'string', kind: 'string', metadata: 'ObjectMeta' },
};
for (const root of roots) add(root);
const sorted = Object.entries({ ...types, ...ENUMS }).sort(([a], [b]) => (a < b ? -1 : 1));
// One type a line: a change of release can be read as one.
const lines = sorted.map(([name, type]) => `  ${JSON.stringify(name)}: ${JSON.stringify(type)}`);
writeFileSync(TARGET, `{\n${lines.join(',\n')}\n}\n`);
console.log(`${sorted.length} types in ${TARGET}`);

function add(model: string): void {
  const name = nameOf(model);
  if (name in types) return;
  const found = models[model];
  if (found === undefined) throw new Error(`@kubernetes/client-node has no ${model}`);
  const fields: Record<string, string> = {};
  types[name] = fields;
  const text = readFileSync(fileURLToPath(new URL(`${model}.d.ts`, declarations)), 'utf8');
  for (const { baseName, type, format } of found.getAttributeTypeMap()) {
    const place = `${name}.${baseName}`;
    const own = ENUMERATED[place] ?? typeOf(type, format, QUANTITIES.has(place));
    const isRequired = new RegExp(`^ {4}'${baseName.replace('$', '_')}':`, 'm').test(text);
    fields[baseName] = isRequired ? `${own}!` : own;
  }
}

function typeOf(type: string, format: string, isQuantity: boolean): string {
  const [, item] = /^Array<(.*)>$/.exec(type) ?? [];
  if (item !== undefined) return `[]${typeOf(item, format, isQuantity)}`;
  const [, value] = /^\{ \[key: string\]: (.*); \}$/.exec(type) ?? [];
  if (value !== undefined) return `map[string]${typeOf(value, format, isQuantity)}`;
  if (isQuantity) return 'Quantity';
  if (type === 'V1MicroTime') return 'MicroTime';
  const scalar = SCALARS[`${type}/${format}`];
  if (scalar !== undefined) return scalar;
  add(type);
  return nameOf(type);
}

/** `V1Container` is `Container` in Go; a name that several groups have keeps its group: `RbacSubject`. */
function nameOf(model: string): string {
  if (model.startsWith('V1HorizontalPodAutoscaler')) return model;
  return model.replace(/(Core|Authentication)?V[12]/, '');
}

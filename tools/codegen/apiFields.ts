/**
 * Generates the API server's fields.json: the fields and types of every served kind, taken from the
 * generated Kubernetes client (`@kubernetes/client-node`, whose minor version identifies a
 * release).
 *
 * npx tsx tools/codegen/apiFields.ts
 *
 * An object type maps fields to types; an enum is the list of its values. `[]` and `map[string]`
 * prefix the element type, and `!` marks a required field: {"Container": {"name": "string!",
 * "ports": "[]ContainerPort"}}.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import * as client from '@kubernetes/client-node';
import { KIND_VERSIONS } from '../../src/sim/control-plane/apiserver/kinds/index.ts';
import { listClientModelNames } from '../build/descriptions/clientModels.ts';

const OUTPUT_FILE = 'src/sim/kube/api/fields.json';

/** Request bodies and versions that are needed in addition to the served kinds. */
const EXTRA_MODELS = ['V1DeleteOptions', 'V1Scale', 'V1Eviction', 'AuthenticationV1TokenRequest'];

/** Quantity fields, which the client types as plain strings. */
const QUANTITY_FIELDS = new Set([
  'CSIStorageCapacity.capacity',
  'CSIStorageCapacity.maximumVolumeSize',
  'CapacityRequestPolicy.default',
  'CapacityRequestPolicy.validValues',
  'CapacityRequestPolicyRange.max',
  'CapacityRequestPolicyRange.min',
  'CapacityRequestPolicyRange.step',
  'CapacityRequirements.requests',
  'ContainerStatus.allocatedResources',
  'Counter.value',
  'DeviceCapacity.value',
  'DeviceRequestAllocationResult.consumedCapacity',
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
const ENUM_FIELDS: Readonly<Record<string, keyof typeof ENUMS>> = {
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

/** Maps the client's scalar types, keyed by `type/format`, to our type names. */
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
  ...KIND_VERSIONS.map(({ type }) => {
    const model = listClientModelNames(type).find((candidate) => candidate in models);
    if (model === undefined) throw new Error(`@kubernetes/client-node has no model of ${type}`);
    return model;
  }),
  ...EXTRA_MODELS,
];
const types: Record<string, Record<string, string>> = {
  // The remaining fields of a custom object come from its CustomResourceDefinition.
  CustomResource: { apiVersion: 'string', kind: 'string', metadata: 'ObjectMeta' },
};
for (const root of roots) addModel(root);
const sorted = Object.entries({ ...types, ...ENUMS }).sort(([a], [b]) => (a < b ? -1 : 1));
// One type per line keeps the diff between releases readable.
const lines = sorted.map(([name, type]) => `  ${JSON.stringify(name)}: ${JSON.stringify(type)}`);
writeFileSync(OUTPUT_FILE, `{\n${lines.join(',\n')}\n}\n`);
console.log(`${sorted.length} types in ${OUTPUT_FILE}`);

function addModel(model: string): void {
  const name = toGoTypeName(model);
  if (name in types) return;
  const modelClass = models[model];
  if (modelClass === undefined) throw new Error(`@kubernetes/client-node has no ${model}`);
  const fields: Record<string, string> = {};
  types[name] = fields;
  const text = readFileSync(fileURLToPath(new URL(`${model}.d.ts`, declarations)), 'utf8');
  for (const { baseName, type, format } of modelClass.getAttributeTypeMap()) {
    const fieldPath = `${name}.${baseName}`;
    const fieldType =
      ENUM_FIELDS[fieldPath] ?? toFieldType(type, format, QUANTITY_FIELDS.has(fieldPath));
    // The declaration of an optional field has a `?` before its colon.
    const isRequired = new RegExp(`^ {4}'${baseName.replace('$', '_')}':`, 'm').test(text);
    fields[baseName] = isRequired ? `${fieldType}!` : fieldType;
  }
}

function toFieldType(type: string, format: string, isQuantity: boolean): string {
  const [, item] = /^Array<(.*)>$/.exec(type) ?? [];
  if (item !== undefined) return `[]${toFieldType(item, format, isQuantity)}`;
  const [, value] = /^\{ \[key: string\]: (.*); \}$/.exec(type) ?? [];
  if (value !== undefined) return `map[string]${toFieldType(value, format, isQuantity)}`;
  if (isQuantity) return 'Quantity';
  if (type === 'V1MicroTime') return 'MicroTime';
  const scalar = SCALARS[`${type}/${format}`];
  if (scalar !== undefined) return scalar;
  addModel(type);
  return toGoTypeName(type);
}

/**
 * `V1Container` is `Container` in Go. A name used by several API groups keeps its group prefix:
 * `RbacSubject`.
 */
function toGoTypeName(model: string): string {
  if (model.startsWith('V1HorizontalPodAutoscaler')) return model;
  return model.replace(/(Core|Authentication)?V[12]/, '');
}

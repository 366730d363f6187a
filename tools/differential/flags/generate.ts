/** Picks one flag of a component or one field of the kubelet's file, and a valid or mistaken value. */

import { SIMPLE_FIELDS } from '../../../src/sim/machines/os/kubeletFields';
import { FLAG_TABLES } from '../../../src/sim/machines/programs/flags/flagTables';
import type { FlagType } from '../../../src/sim/machines/programs/flags/flagTypes';
import type { Random } from '../random';

const COMPONENTS = [
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
  'kubelet',
] as const;

export interface FlagStep {
  readonly component: (typeof COMPONENTS)[number];
  /** It is added at the end of the command line, or without `--` to the kubelet's file. */
  readonly argument: string;
}

const INTEGERS = '0 1 5 100 -1 1.5 many';

/** None of these values is an address or a path, and no flag of these types takes one. */
const VALUES_BY_TYPE: { readonly [T in FlagType]?: string } = {
  bool: 'true false false yes',
  duration: '0s 1s 30s 5m 2h -5s 30 1d',
  float: '0 0.01 0.5 50 -1 half',
  int: INTEGERS,
  int32: INTEGERS,
};

const VALUES_BY_NAME: Readonly<Record<string, string>> = {
  'authorization-mode': 'RBAC AlwaysAllow rbac Webhook ABAC',
  controllers: '-deployment -deployments tokencleaner nothing',
  'disable-admission-plugins': 'ServiceAccount NodeRestriction Nothing',
  'enable-admission-plugins': 'AlwaysPullImages PodSecurityPolicy EventRateLimit noderestriction',
  'feature-gates':
    'HPAScaleToZero=true SidecarContainers=false TTLAfterFinished=true ImageVolume ImageVolume=on',
  'leader-elect-resource-lock': 'leases endpoints lease',
  'logging-format': 'text yaml',
  'runtime-config': 'batch/v1=false batch=false apps/v1=off',
  'storage-backend': 'etcd3 etcd2',
  'tls-cipher-suites': 'TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256 AES128',
  'tls-min-version': 'VersionTLS12 VersionTLS13 1.2',
  v: '0 2 high',
};

const KUBELET_VALUES_BY_FLAG: Readonly<Record<string, string>> = {
  'authorization-mode': 'AlwaysAllow Webhook RBAC',
  'enforce-node-allocatable': 'pods pod none pods,none kube-reserved',
  'eviction-hard': 'memory.available<500Mi memory.available=500Mi',
  'hairpin-mode': 'hairpin-veth veth',
  'kube-reserved': 'cpu=100m 100m',
  'node-labels': 'disk=ssd disk=fast! node-role.kubernetes.io/worker= -a=b',
  'register-with-taints': 'gpu=true:NoSchedule gpu:NoExecute gpu=true:NoSched gpu=true gpu',
  'reserved-cpus': '0 0-1 1-0 all',
  'topology-manager-policy': 'best-effort besteffort',
};

const FIELD_VALUES_BY_TYPE: Readonly<Record<string, string>> = {
  bool: 'true false yes "true" maybe 1',
  int32: '0 1 5 50 100 -1 -5 1.5 99999 "5" many',
  int64: '0 1000 -1 -5 1.5 many',
  float64: '0 0.5 1 2 half',
  duration: '0s 500ms 1s 30s 5m 2h -5s 30 1d',
  string: 'other "" 5 [a]',
  '[]string': '[] [pods] [other] other [5]',
  'map[string]string': '{} 500Mi [a] {"memory.available":"500Mi"} {"cpu":1}',
  'map[string]bool': '{"ImageVolume":true} {"Nothing":true} {"ImageVolume":1} ImageVolume',
};

const NESTED_FIELD_VALUES: Readonly<Record<string, string>> = {
  crashLoopBackOff: '{} {"maxContainerRestartPeriod":"10s"} 10s',
  logging: '{"verbosity":2} {"verbosity":-1} {"format":"yaml"} {"level":2} text',
  memorySwap: '{"swapBehavior":"LimitedSwap"} {"swapBehavior":"UnlimitedSwap"} NoSwap',
  registerWithTaints: '[{"key":"a","effect":"NoSchedule"}] [{"key":"a","effect":"No"}] [a]',
};

/** These name a place, which a scratch kubelet must not be sent to, or depend on the real host. */
const UNTESTED_KUBELET_SETTING =
  /address|Endpoint|URL|Dir$|File$|Path$|resolvConf|cgroupV1|OOMKill|^(apiVersion|kind|help)$/i;

/** These would make a scratch server listen elsewhere, or only print its help. */
const UNTESTED_SERVER_FLAG = /\b(port|address|help)\b/;
const TYPO_CHANCE = 0.05;

/** A flag or field with its values, separated by spaces. Without values it is never picked. */
type Candidate = readonly [name: string, values: string | undefined];

/** Picks a setting and one of its values. Sometimes the name gets a typo. */
function pickSetting(random: Random, candidates: readonly Candidate[], untested: RegExp) {
  const [name, values = ''] = random.pick(
    candidates.filter(([name, values]) => values !== undefined && !untested.test(name)),
  );
  return { name: random.chance(TYPO_CHANCE) ? `${name}x` : name, value: random.word(values) };
}

function generateKubeletFlag(random: Random): string {
  const usesValuesByName = random.chance(0.3);
  const candidates = [...FLAG_TABLES.kubelet].map(
    ([name, type]): Candidate => [
      name,
      usesValuesByName
        ? (KUBELET_VALUES_BY_FLAG[name] ?? VALUES_BY_NAME[name])
        : VALUES_BY_TYPE[type],
    ],
  );
  const { name, value } = pickSetting(random, candidates, UNTESTED_KUBELET_SETTING);
  return `--${name}=${value}`;
}

function generateKubeletField(random: Random): string {
  const isNested = random.chance(0.15);
  const candidates = isNested
    ? Object.entries(NESTED_FIELD_VALUES)
    : SIMPLE_FIELDS.map(({ field, type }): Candidate => [field, FIELD_VALUES_BY_TYPE[type]]);
  const { name, value } = pickSetting(random, candidates, UNTESTED_KUBELET_SETTING);
  return `${name}: ${value}`;
}

export function generateKubeletStep(random: Random): FlagStep {
  const argument = random.chance(0.4) ? generateKubeletFlag(random) : generateKubeletField(random);
  return { component: 'kubelet', argument };
}

export function generateFlagStep(random: Random): FlagStep {
  const component = random.pick(COMPONENTS);
  if (component === 'kubelet') return generateKubeletStep(random);
  const usesValuesByName = random.chance(0.3);
  const candidates = [...FLAG_TABLES[component]].map(
    ([name, type]): Candidate => [
      name,
      usesValuesByName ? VALUES_BY_NAME[name] : VALUES_BY_TYPE[type],
    ],
  );
  const { name, value } = pickSetting(random, candidates, UNTESTED_SERVER_FLAG);
  return { component, argument: `--${name}=${value}` };
}

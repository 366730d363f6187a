/** Picks one flag of a control plane program, and a valid or mistaken value. */

import { FLAG_TABLES } from '../../../src/sim/control-plane/flags/flagTables';
import type { FlagType } from '../../../src/sim/control-plane/flags/flagTypes';
import type { Random } from '../random';

const COMPONENTS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] as const;

export interface FlagStep {
  readonly component: (typeof COMPONENTS)[number];
  /** It is added at the end of the command line. */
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

export function generateFlagStep(random: Random): FlagStep {
  const component = random.pick(COMPONENTS);
  const isNamed = random.chance(0.3);
  const choices = [...FLAG_TABLES[component]].flatMap(([name, type]) => {
    const values = isNamed ? VALUES_BY_NAME[name] : VALUES_BY_TYPE[type];
    return values === undefined || /\b(port|address|help)\b/.test(name) ? [] : { name, values };
  });
  const { name, values } = random.pick(choices);
  return {
    component,
    argument: `--${name}${random.chance(0.05) ? 'x' : ''}=${random.word(values)}`,
  };
}

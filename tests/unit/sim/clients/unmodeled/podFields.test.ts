/** No field of a pod is silently ignored. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { POD_FIELDS } from '../../../../../src/sim/clients/unmodeled/podFields';
import { findUnmodeledFields } from '../../../../../src/sim/clients/unmodeled/unmodeled';
import type { KubeSpec } from '../../../../../src/sim/kube/config/spec';
import { webDeployment } from '../../../../support/kubeCluster';

const SCHEMA: Record<string, Record<string, string>> = JSON.parse(
  readFileSync('src/sim/kube/api/fields.json', 'utf8'),
);
const KUBE = {
  release: { minor: 37, patch: 0, featureGates: {} },
  kubelets: [],
} as unknown as KubeSpec;

const splitNames = (list = ''): string[] => list.split(/\s+/).filter(Boolean);
const getElementType = (type: string): string => type.replace(/^\[\]|!$/g, '');
const isObjectType = (type: string): boolean => type in SCHEMA && !Array.isArray(SCHEMA[type]);

/** A place in a pod's spec. `toSpec` returns a spec that has the given fields there. */
interface Place {
  readonly type: string;
  readonly toSpec: (content: object) => object;
}

/** Lists a place, and all places below its simulated fields. */
function listPlaces({ type, toSpec }: Place): Place[] {
  const inner = splitNames(POD_FIELDS[type]?.simulated).flatMap((name) => {
    const fieldType = SCHEMA[type]?.[name] ?? '';
    const elementType = getElementType(fieldType);
    if (!isObjectType(elementType)) return [];
    const wrap = (content: object) => {
      const element = elementType === 'Container' ? { image: 'nginx', ...content } : content;
      return toSpec({ [name]: fieldType.startsWith('[]') ? [element] : element });
    };
    return listPlaces({ type: elementType, toSpec: wrap });
  });
  return [{ type, toSpec }, ...inner];
}

const PLACES = listPlaces({ type: 'PodSpec', toSpec: (content) => content });

test('the table has every field of the schema exactly once', () => {
  expect(new Set(PLACES.map(({ type }) => type))).toEqual(new Set(Object.keys(POD_FIELDS)));
  for (const [type, treatments] of Object.entries(POD_FIELDS))
    expect(Object.values(treatments).flatMap(splitNames).sort(), type).toEqual(
      Object.keys(SCHEMA[type] ?? {}).sort(),
    );
});

/** Values over which a real pod may fail. Any other field gets `x` in all of its parts. */
const RISKY_VALUES: Readonly<Record<string, unknown>> = {
  capabilities: { drop: ['ALL'] },
  hostUsers: false,
  resources: { limits: { memory: '1Mi' } },
  scheme: 'HTTPS',
};

function buildValue(type: string): unknown {
  const elementType = getElementType(type);
  if (type.startsWith('[]')) return [buildValue(elementType)];
  if (!isObjectType(elementType)) return 'x';
  return Object.fromEntries(Object.keys(SCHEMA[elementType] ?? {}).map((name) => [name, 'x']));
}

test('each promised notice appears, wherever a template has the field', () => {
  for (const { type, toSpec } of PLACES)
    for (const name of splitNames(POD_FIELDS[type]?.notice)) {
      const spec = toSpec({ [name]: RISKY_VALUES[name] ?? buildValue(SCHEMA[type]?.[name] ?? '') });
      const notices = findUnmodeledFields(webDeployment(1, 'nginx', spec), KUBE);
      expect(
        notices.flatMap(({ path }) => path),
        JSON.stringify(spec),
      ).toContain(name);
    }
});

test('an ordinary hardened pod gets no notice', () => {
  const container = {
    image: 'nginxinc/nginx-unprivileged',
    workingDir: '/tmp',
    securityContext: { capabilities: { drop: ['ALL'] }, procMount: 'Default' },
    readinessProbe: { httpGet: { port: 8080, scheme: 'HTTP' } },
  };
  const spec = {
    containers: [container],
    securityContext: { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } },
    volumes: [{ name: 'tmp', emptyDir: { medium: 'Memory', sizeLimit: '1Mi' } }],
  };
  expect(findUnmodeledFields(webDeployment(1, '', spec), KUBE)).toEqual([]);
});

test.each([
  ['net.core.nothing', 1],
  ['net/core/rmem_max', 1],
  ['kernel.shmmaxx', 1],
  ['net.core.somaxconn', 0],
  ['net.ipv4.tcp_rmem', 0],
  ['vm.max_map_count', 0],
])('the sysctl %s gets %i notices', (name, count) => {
  const spec = { securityContext: { sysctls: [{ name, value: '1' }] } };
  expect(findUnmodeledFields(webDeployment(1, 'nginx', spec), KUBE)).toHaveLength(count);
});

test("a managed cluster says that it does not look for a local volume's path", () => {
  const volume = { kind: 'PersistentVolume', spec: { local: { path: '/mnt/a' } } };
  expect(findUnmodeledFields(volume, KUBE)[0]?.message).toContain('"/mnt/a" is assumed to exist');
});

import { expect, test } from 'vitest';
import type { FileTree } from '../../../../../src/sim/kube/component-base/files';
import { AGENT_FILES } from '../../../../../src/sim/nodes/host/cniFiles';
import type { KubeletState } from '../../../../../src/sim/nodes/host/kubeletTypes';
import {
  formatRoutes,
  hasRoute,
  isInRange,
  isRouted,
  listRoutes,
  parseAddress,
  ROUTES_PATH,
  type Route,
} from '../../../../../src/sim/nodes/host/routes';
import { toFiles } from './files';

const [FIRST, SECOND, THIRD] = ['10.0.0.1', '10.0.0.2', '10.0.0.3'] as const;
const [FIRST_POD, SECOND_POD] = ['10.200.1.5', '10.200.2.5'] as const;

const createRoute = (network: string, size: number, via: string): Route => ({
  range: { first: Number(parseAddress(network)), size },
  gateway: Number(parseAddress(via)),
});
const TO_FIRST = createRoute('10.200.1.0', 256, FIRST);
const TO_SECOND = createRoute('10.200.2.0', 256, SECOND);

function createHost(address: string, routes: Route[] = [], files: FileTree = {}): KubeletState {
  const host = { ...files, ...toFiles({ [ROUTES_PATH]: formatRoutes(routes) }) };
  return {
    address,
    os: { wasEmpty: true },
    machine: { volumeData: { host } },
  } as unknown as KubeletState;
}

test('/proc/net/route has each address with its lowest byte first', () => {
  const text = formatRoutes([TO_SECOND]);
  expect(text).toContain('eth0\t0002C80A\t0200000A\t0003\t0\t0\t0\t00FFFFFF\n');
  expect(listRoutes(toFiles({ [ROUTES_PATH]: text }))).toEqual([TO_SECOND]);
});

test.each([
  ['10.200.1.255', false],
  ['10.200.2.0', true],
  ['10.200.2.255', true],
  ['10.200.3.0', false],
])('%s lies in 10.200.2.0/24: %s', (address, expected) => {
  expect(isInRange(TO_SECOND.range, parseAddress(address))).toBe(expected);
});

test.each([
  ['no route', [], false],
  ['a route to its machine', [TO_SECOND], true],
  ['a wider route elsewhere', [createRoute('10.200.0.0', 65_536, THIRD), TO_SECOND], true],
  ['a narrower route elsewhere', [TO_SECOND, createRoute(SECOND_POD, 1, THIRD)], false],
])('a pod is reached with %s', (_, routes, expected) => {
  expect(hasRoute(createHost(FIRST, routes), createHost(SECOND), SECOND_POD)).toBe(expected);
});

test('the modeled pod network must be on both machines', () => {
  const from = createHost(FIRST, [], AGENT_FILES);
  expect(hasRoute(from, createHost(SECOND, [], AGENT_FILES), SECOND_POD)).toBe(true);
  expect(hasRoute(from, createHost(SECOND), SECOND_POD)).toBe(false);
});

test.each([
  { ipMasq: false, routesBack: [], expected: false },
  { ipMasq: false, routesBack: [TO_FIRST], expected: true },
  { ipMasq: true, routesBack: [], expected: true },
])('an answer needs a route back, or masquerading: %#', ({ ipMasq, routesBack, expected }) => {
  const cni = toFiles({ '/etc/cni/net.d/10.conf': JSON.stringify({ type: 'bridge', ipMasq }) });
  const from = createHost(FIRST, [TO_SECOND], cni);
  expect(isRouted(from, FIRST_POD, createHost(SECOND, routesBack), SECOND_POD)).toBe(expected);
});

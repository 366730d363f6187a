import { expect, test } from 'vitest';
import { sha256Hex } from '../../../../../src/sim/base/kernel/sha256';
import { findModeledAddon } from '../../../../../src/sim/clients/unmodeled/modeledAddons';
import type { NetworkRequest } from '../../../../../src/sim/kube/component-base/networkRequests';
import type { KubeSpec } from '../../../../../src/sim/kube/config/spec';
import { answerDownload } from '../../../../../src/sim/machines/terminal/downloads';
import { answerForManagedMember } from '../../../../../src/sim/machines/terminal/managedEtcd';
import { findReleaseFile } from '../../../../../src/sim/machines/terminal/releaseFiles';
import { parseProgramCopy } from '../../../../../src/sim/nodes/shell/lookup';
import { partial } from '../../../../support/partial';
import { ToolBench, toEntities } from '../../../../support/toolBench';

const URLS = { 'https://example.com/app': 'text' };
const EMPTY_MACHINES = { controlPlane: { isEmpty: true } };
const KUBE = partial<KubeSpec>({ epoch: 0, release: { minor: 34, patch: 3 } });

const download = (request: object, kube: object) =>
  answerDownload(request as NetworkRequest, new ToolBench({}, { kube }).io);

test.each([
  ['example.com', { urls: URLS }, true],
  ['github.com', { urls: URLS }, false],
  ['github.com', EMPTY_MACHINES, true],
  ['example.com', EMPTY_MACHINES, false],
  ['github.com', {}, false],
])('%s resolves in the cluster %j: %s', (name, kube, expected) => {
  expect(download({ kind: 'resolve', name }, kube) !== null).toBe(expected);
});

test.each([
  [{}, 'response'],
  [{ path: '/app/' }, 'response'],
  [{ method: 'HEAD' }, 'response'],
  [{ method: 'POST' }, 'unsimulated'],
  [{ isTls: false }, 'unsimulated'],
  [{ host: '10.0.0.5' }, undefined],
])('a request for a listed URL with %j gets: %s', (change, kind) => {
  const request = {
    kind: 'http',
    method: 'GET',
    isTls: true,
    host: '192.0.2.80',
    hostHeader: 'example.com',
    path: '/app',
  };
  expect(download({ ...request, ...change }, { urls: URLS })?.kind).toBe(kind);
});

test('a released program has its checksum beside it, and stable.txt names the simulated release', () => {
  const url = 'https://dl.k8s.io/release/v1.34.3/bin/linux/amd64/kubelet';
  const text = findReleaseFile(url, KUBE)?.text ?? '';
  expect(parseProgramCopy(text)).toBe('kubelet');
  expect(findReleaseFile(`${url}.sha256`, KUBE)?.text).toBe(sha256Hex(text));
  expect(findReleaseFile(url.replace('linux', 'darwin'), KUBE)).toBeUndefined();
  expect(findReleaseFile('https://dl.k8s.io/release/stable.txt', KUBE)?.text).toBe('v1.34.3');
});

test.each([
  [
    'https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml',
    /args:\s+- --kube-subnet-mgr/,
  ],
  ['https://docs.projectcalico.org/manifests/calico.yaml', /pod-network:v1\s+volumeMounts/],
  [
    'https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml',
    /kind: APIService/,
  ],
  ['https://k8s.io/examples/application/php-apache.yaml', /requests: \{ cpu: 200m \}/],
  ['https://example.com/app.yaml', /^undefined$/],
])('the manifest for %s', (url, text) => {
  expect(String(findModeledAddon(url)?.text)).toMatch(text);
});

test.each([
  ['running', { kind: 'connect' }, 'connected'],
  ['running', { kind: 'connect', port: 2380 }, 'unsimulated'],
  ['running', { isTls: true }, 'unsimulated'],
  ['running', { path: '/health' }, 'unsimulated'],
  ['running', { host: 'other' }, undefined],
  ['stopped', {}, 'refused'],
  ['paused', {}, 'timeout'],
])('a %s member of a managed etcd answers a scrape with %j: %s', (status, change, kind) => {
  const request = { kind: 'http', host: 'etcd-1', port: 2379, path: '/metrics', ...change };
  const entities = toEntities({ 'etcd/etcd-1': { status } });
  expect(answerForManagedMember(request as NetworkRequest, entities, 0)?.kind).toBe(kind);
});

/** Expected values follow client-go's tools/clientcmd and transport. */

import { expect, test } from 'vitest';
import type { FileTree } from '../../../../../src/sim/kube/component-base/files';
import { loadKubeconfig } from '../../../../../src/sim/kube/component-base/kubeconfig';
import { readMountedFile } from '../../../../../src/sim/machines/programs/startup';
import { parseServerUrl } from '../../../../../src/sim/nodes/dial/connect';

interface Change {
  readonly cluster?: object;
  readonly user?: object;
  readonly top?: object;
  readonly context?: string;
  readonly chosen?: { readonly cluster?: string; readonly user?: string };
}

function load({ cluster, user, top, context, chosen }: Change) {
  const text = JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': 'a',
    clusters: [
      { name: 'b', cluster: { server: 'https://b' } },
      { name: 'a', cluster: { server: 'https://a', ...cluster } },
    ],
    users: [
      { name: 'b', user: { token: 'b' } },
      { name: 'a', user: { token: 'a', ...user } },
    ],
    contexts: ['b', 'a'].map((name) => ({
      name,
      context: { cluster: name, user: name, namespace: name },
    })),
    ...top,
  });
  const files: FileTree = {
    '/k/config': { kind: 'file', text },
    '/k/pem': { kind: 'file', text: 'PEM' },
  };
  return loadKubeconfig('/k/config', (path) => readMountedFile(files, path), context, chosen);
}

test.each<[title: string, change: Change, expected: object]>([
  [
    'the current context chooses cluster, user and namespace',
    {},
    { server: 'https://a', token: 'a', namespace: 'a', isInsecure: false },
  ],
  ['--context overrides it', { context: 'b' }, { server: 'https://b', token: 'b', namespace: 'b' }],
  [
    '--cluster overrides only the cluster',
    { chosen: { cluster: 'b' } },
    { server: 'https://b', token: 'a' },
  ],
  [
    "a relative path starts at the file's folder",
    { cluster: { 'certificate-authority': 'pem' } },
    { authority: 'PEM' },
  ],
  ['tls-server-name is read', { cluster: { 'tls-server-name': 'x' } }, { serverName: 'x' }],
  [
    'a context whose user is missing has no credentials',
    { top: { users: [] } },
    { token: '', certificate: '' },
  ],
])('%s', (_, change, expected) => {
  expect(load(change)).toMatchObject(expected);
});

test.each<[Change, string]>([
  [{ context: 'x' }, 'context "x" does not exist'],
  [{ chosen: { user: 'x' } }, 'auth info "x" does not exist'],
  [{ chosen: { cluster: 'x' } }, 'cluster "x" does not exist'],
  [{ top: { 'current-context': 'x' } }, 'context was not found for specified context: x'],
  [{ top: { 'current-context': '' } }, 'no configuration has been provided'],
  [{ user: { 'client-certificate': 'pem' } }, 'client-key-data or client-key must be specified'],
  [{ cluster: { 'certificate-authority': '/no' } }, 'unable to read certificate-authority /no'],
  [
    { cluster: { 'certificate-authority': 'pem', 'certificate-authority-data': 'YQ==' } },
    'are both specified',
  ],
])('a kubeconfig with %j is refused', (change, message) => {
  expect(String(load(change))).toContain(message);
});

test.each([
  ['https://a', { host: 'a', port: 443, isTls: true }],
  ['http://a', { host: 'a', port: 80, isTls: false }],
  ['https://a:6443/path', { host: 'a', port: 6443, isTls: true }],
])('the server %s', (url, expected) => {
  expect(parseServerUrl(url)).toEqual(expected);
});

test('a relative link starts at its own folder, and a folder is no file', () => {
  const files: FileTree = {
    '/a/link': { kind: 'link', text: '../b/f' },
    '/b/f': { kind: 'file', text: 'x' },
  };
  expect(readMountedFile(files, 'link', '/a')).toBe('x');
  expect(String(readMountedFile(files, '/b'))).toContain('is a directory');
});

/** Expected values follow kubectl's pkg/cmd/config and auth, and client-go's clientcmd. */

import { describe } from 'vitest';
import { createLineTests } from '../../../../support/lineCases';
import { createStillCluster } from './stillCluster';

const config = (words: string) => `kubectl config ${words}`;
const view = (path: string, flags = '') => config(`view ${flags} -o 'jsonpath=${path}'`);

const testLines = createLineTests(() =>
  createStillCluster(
    config('set-credentials jane --token=secret'),
    config('set-context dev --cluster=orrery --user=jane --namespace=shop'),
    'kubectl create role r --verb=get --resource=pods/log,deployments.apps --resource-name=a',
    'kubectl create rolebinding r --role=r --user=jane',
  ),
);
const CLUSTER = view('{.clusters[0].cluster}');

describe('config', () => {
  testLines([
    ['view hides a token', view('{..token}'), 'REDACTED'],
    ['--raw shows it', view('{..token}', '--raw'), 'secret'],
    ['--flatten shows it', view('{..token}', '--flatten'), 'secret'],
    [
      '--minify keeps what the current context uses',
      view('{..name}', '--minify'),
      'orrery orrery kubernetes-admin',
    ],
    [
      '--minify follows --context',
      view('{.current-context} {.users[*].name}', '--minify --context=dev'),
      'dev jane',
    ],
    [
      'set-context keeps the fields that it is not given',
      [config('set-context dev --namespace=b'), view('{.contexts[0].context}')],
      '{"cluster":"orrery","namespace":"b","user":"jane"}',
    ],
    [
      'set-context tells a new context from an old one',
      `${config('set-context dev')}; ${config('set-context x')}`,
      'Context "dev" modified.\nContext "x" created.',
    ],
    [
      '--current refuses a name',
      config('set-context dev --current'),
      /cannot specify both a context name and --current/,
    ],
    [
      'use-context needs a context that exists',
      config('use-context no'),
      'error: no context exists with the name: "no"',
    ],
    [
      'get-contexts marks the current one',
      [config('use-context dev'), config('get-contexts --no-headers')],
      /^\* +dev +orrery +jane +shop\n +orrery/,
    ],
    [
      'get-contexts takes names',
      config('get-contexts dev no -o name'),
      'dev\nerror: context no not found',
    ],
    [
      'insecure mode drops the CA',
      [config('set-cluster orrery --insecure-skip-tls-verify'), CLUSTER],
      '{"insecure-skip-tls-verify":true,"server":"https://apiserver:6443"}',
    ],
    [
      'a CA ends insecure mode',
      [
        config('set-cluster orrery --insecure-skip-tls-verify'),
        config('set-cluster orrery --certificate-authority=/ca'),
        CLUSTER,
      ],
      '{"certificate-authority":"/ca","server":"https://apiserver:6443"}',
    ],
    [
      "a CA's path replaces its data",
      [config('set-cluster orrery --certificate-authority=/ca'), CLUSTER],
      '{"certificate-authority":"/ca","server":"https://apiserver:6443"}',
    ],
    [
      'a CA and insecure mode exclude each other',
      config('set-cluster a --insecure-skip-tls-verify --certificate-authority=/ca'),
      /at the same time/,
    ],
    [
      '--embed-certs stores the content',
      [
        'printf abc > ca',
        config('set-cluster orrery --certificate-authority=ca --embed-certs'),
        view('{..certificate-authority-data}', '--raw'),
      ],
      'YWJj',
    ],
    [
      'delete-context leaves the user',
      [config('delete-context dev'), view('{..name}')],
      'orrery orrery jane kubernetes-admin',
    ],
    [
      'deleting another context does not warn',
      config('delete-context dev'),
      /^deleted context dev from \S+$/,
    ],
    [
      'deleting the current context warns',
      config('delete-context orrery'),
      /\nwarning: this removed your active context, use "kubectl config use-context" to select a different one$/,
    ],
    [
      "a context's namespace is the default",
      [config('set-context --current --namespace=shop'), 'kubectl get pods'],
      'No resources found in shop namespace.',
    ],
    [
      '-n overrides it',
      [config('set-context --current --namespace=shop'), 'kubectl get pods -n default'],
      'No resources found in default namespace.',
    ],
    [
      "--user overrides the context's user",
      'kubectl get pods --context=dev --user=kubernetes-admin',
      'No resources found in shop namespace.',
    ],
    [
      '--kubeconfig overrides KUBECONFIG',
      [
        'cp ~/.kube/config c',
        `KUBECONFIG=c ${config('use-context dev')}`,
        `KUBECONFIG=c ${config('current-context --kubeconfig ~/.kube/config')}; KUBECONFIG=c ${config('current-context')}`,
      ],
      'orrery\ndev',
    ],
    [
      'a missing --kubeconfig is an error',
      'kubectl get pods --kubeconfig=/no',
      'error: stat /no: no such file or directory',
    ],
  ]);
});

const canI = (words: string) => `kubectl auth can-i --as=jane ${words}; echo $?`;

describe('auth can-i', () => {
  testLines([
    ['a short name stands for its resource and group', canI('get deploy/a'), 'yes\n0'],
    ['a rule with names allows no other', canI('get deploy/b'), 'no\n1'],
    ['-A asks for all namespaces', canI('get deploy/a -A'), 'no\n1'],
    [
      'a subresource is asked apart from its resource',
      `${canI('get pod/a --subresource=log')}; ${canI('get pod/a')}`,
      'yes\n0\nno\n1',
    ],
    ['-q only sets the exit code', canI('get deploy/a -q'), '0'],
    ['an unknown verb gets a warning', canI('read pods'), /verb 'read' is not a known verb/],
    ['-A silences the warning about scope', canI('list nodes -A'), 'no\n1'],
    [
      'a URL has no subresource',
      canI('get /logs --subresource=a'),
      /can not be used with NonResourceURL/,
    ],
    ['--list takes no arguments', canI('--list pods'), /must be specified with no arguments/],
  ]);
});

/** etcdctl in a pod, as the usual backup CronJob runs it. */

import { describe } from 'vitest';
import { ControlPlane } from '../../../../support/controlPlane';
import { createLineTests } from '../../../../support/lineCases';
import { ETCD_TLS } from '../../machines/terminal/session';

const testLines = createLineTests(() => {
  const plane = new ControlPlane({ clients: [{ name: 'you' }] });
  plane.run('kubectl create configmap kept');
  return plane.cluster;
});

const PKI = '/etc/kubernetes/pki/etcd';
const ETCDCTL = `etcdctl --endpoints=https://127.0.0.1:2379 ${ETCD_TLS}`;
const SAVE = `${ETCDCTL} snapshot save /backup/etcd.db`;
const toScript = (script: string) => ({ command: ['/bin/sh', '-c', script] });

function applyCronJob(container: object = toScript(SAVE), pod: object = {}): string {
  const spec = {
    hostNetwork: true,
    restartPolicy: 'Never',
    nodeSelector: { 'node-role.kubernetes.io/control-plane': '' },
    tolerations: [{ operator: 'Exists' }],
    containers: [
      {
        name: 'backup',
        image: 'registry.k8s.io/etcd:3.6.5-0',
        volumeMounts: [
          { name: 'certs', mountPath: PKI, readOnly: true },
          { name: 'backup', mountPath: '/backup' },
        ],
        ...container,
      },
    ],
    volumes: [
      { name: 'certs', hostPath: { path: PKI, type: 'Directory' } },
      { name: 'backup', hostPath: { path: '/srv/backup', type: 'DirectoryOrCreate' } },
    ],
    ...pod,
  };
  const cronJob = {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: { name: 'backup' },
    spec: { schedule: '@yearly', jobTemplate: { spec: { backoffLimit: 0, template: { spec } } } },
  };
  return `echo '${JSON.stringify(cronJob)}' | kubectl apply -f -`;
}
const RUN = 'kubectl create job a --from=cronjob/backup; sleep 12';
/** Prints `1/` if the Job has succeeded and `/1` if it has failed, and then its log. */
const RESULT =
  'kubectl get job a -o jsonpath={.status.succeeded}/{.status.failed}; kubectl logs job/a';

describe('a backup CronJob', () => {
  testLines([
    ['is applied without a warning', applyCronJob(), 'cronjob.batch/backup created'],
    [
      'writes a snapshot from which the cluster is restored',
      [
        applyCronJob(),
        RUN,
        'kubectl delete configmap kept',
        'etcdutl snapshot restore /srv/backup/etcd.db --data-dir /var/lib/restored',
        "sed -i 's,path: /var/lib/etcd,path: /var/lib/restored,' /etc/kubernetes/manifests/etcd.yaml; sleep 10",
        'crictl stop $(crictl ps -q --name kube-apiserver); sleep 10',
        'kubectl get configmap kept -o name',
      ],
      'configmap/kept',
    ],
    [
      'may run etcdctl without a shell',
      [applyCronJob({ command: SAVE.split(' ') }), RUN, RESULT],
      /^1\/.*Snapshot saved at \/backup\/etcd.db/s,
    ],
    [
      'may use another image, and go on with the file',
      [
        applyCronJob({
          image: 'bitnami/etcd:3.5',
          ...toScript(
            `${SAVE} && mv /backup/etcd.db /backup/$(date +%Y).db && etcdutl snapshot status /backup/*.db`,
          ),
        }),
        RUN,
        `${RESULT}; ls /srv/backup`,
      ],
      /^1\/.*\w+, \d+, \d+, .*\n\d{4}\.db$/s,
    ],
    [
      'may pipe a value to etcdctl',
      [applyCronJob(toScript(`printf b | ${ETCDCTL} put a`)), RUN, `${ETCDCTL} get a`],
      'a\nb',
    ],
    [
      "fails without the host's network",
      [applyCronJob(undefined, { hostNetwork: false }), RUN, RESULT],
      /^\/1.*127.0.0.1:2379: connect: connection refused/s,
    ],
    [
      'fails without the certificates',
      [applyCronJob({ ...toScript(SAVE), volumeMounts: [] }), RUN, RESULT],
      /^\/1.*server.crt: no such file/s,
    ],
    [
      'fails as a user who may not read the key',
      [applyCronJob(undefined, { securityContext: { runAsUser: 1001 } }), RUN, RESULT],
      /^\/1.*server.key: permission denied/s,
    ],
    [
      'fails on a read-only mount',
      [applyCronJob(toScript(`${ETCDCTL} snapshot save ${PKI}/a.db`)), RUN, RESULT],
      /^\/1.*read-only file system/s,
    ],
    [
      'fails with a command that is not simulated there',
      [applyCronJob(toScript(`${ETCDCTL} watch a`)), RUN, RESULT],
      /^\/1.*not simulated/s,
    ],
  ]);
});

/** Expected values follow systemd.service(5), systemd.unit(5) and the kubelet's pkg/kubelet/config. */

import { describe } from 'vitest';
import { createLineTests } from '../../../../support/lineCases';
import { openEmptyMachines, openWorker } from './nodeShell';

const testEmpty = createLineTests(() => openEmptyMachines().cluster);

const SCHEDULER = '/usr/bin/kube-scheduler --master=https://127.0.0.1:6443';
const writeUnit = (name: string, lines: string, command = SCHEDULER) =>
  `printf '[Service]\\nExecStart=${command}\\n${lines}\\n' > /etc/systemd/system/${name}.service`;
const STATE = 'systemctl is-active a';

describe('Restart=', () => {
  // For each policy below, the unit's states after these three signals.
  const ENDS = { TERM: 'a clean end', QUIT: 'an exit code', KILL: 'a kill' };
  testEmpty(
    Object.entries({
      no: ['inactive', 'failed', 'failed'],
      always: ['activating', 'activating', 'activating'],
      'on-success': ['activating', 'failed', 'failed'],
      'on-failure': ['inactive', 'activating', 'activating'],
      'on-abnormal': ['inactive', 'failed', 'activating'],
      'on-abort': ['inactive', 'failed', 'activating'],
    }).flatMap(([policy, states]) =>
      Object.entries(ENDS).map(([signal, end], i) => [
        `${policy} leaves a unit ${states[i]} after ${end}`,
        `${writeUnit('a', `Restart=${policy}\\nRestartSec=9`)}; systemctl start a; pkill -${signal} kube-scheduler; ${STATE}`,
        states[i] ?? '',
      ]),
    ),
  );
});

const CRASHING = writeUnit('a', 'Restart=always', '/usr/bin/none');
const STARTS = 'journalctl -u a | grep -c Started';
const PID = '$(systemctl show a -p MainPID --value)';

describe('systemd', () => {
  testEmpty([
    [
      'a death by TERM is a clean end',
      `${writeUnit('a', 'Restart=on-failure', '/usr/bin/etcd')}; systemctl start a; pkill etcd; ${STATE}`,
      'inactive',
    ],
    [
      'five starts in 10 s are the limit',
      `${CRASHING}; systemctl start a; sleep 1; ${STATE}; ${STARTS}`,
      'failed\n5',
    ],
    [
      'slower restarts go on',
      `${writeUnit('a', 'Restart=always\\nRestartSec=2.1', '/usr/bin/none')}; systemctl start a; sleep 11; ${STATE}; ${STARTS}`,
      'activating\n6',
    ],
    [
      'StartLimitInterval=0 lets fast ones go on',
      `${writeUnit('a', 'Restart=always\\nStartLimitInterval=0', '/usr/bin/none')}; systemctl start a; sleep 1; ${STATE}`,
      'activating',
    ],
    [
      'stop cancels a pending restart',
      `${CRASHING}; systemctl start a; systemctl stop a; sleep 1; ${STARTS}`,
      '1',
    ],
    [
      'start leaves a running unit alone',
      `${writeUnit('a', '')}; systemctl start a; p=${PID}; systemctl start a; test $p = ${PID}; echo $?; ${STARTS}`,
      '0\n1',
    ],
    [
      'restart starts a stopped unit',
      `${writeUnit('a', '')}; systemctl restart a; ${STATE}`,
      'active',
    ],
    [
      'enable starts nothing',
      `${writeUnit('a', '[Install]\\nWantedBy=multi-user.target')}; systemctl enable -q a; ${STATE}`,
      'inactive',
    ],
    [
      'disable stops nothing',
      `${writeUnit('a', '[Install]\\nWantedBy=multi-user.target')}; systemctl enable -q --now a; systemctl disable -q a; ${STATE}`,
      'active',
    ],
    [
      'a missing working directory is status 200',
      `${writeUnit('a', 'WorkingDirectory=/no')}; systemctl start a; journalctl -u a`,
      /status=200\/CHDIR/,
    ],
    [
      'Wants= does not stop with the other unit',
      `${writeUnit('a', '[Unit]\\nWants=z.service')}; ${writeUnit('z', '', '/usr/bin/etcd')}; systemctl start a; systemctl stop z; ${STATE}`,
      'active',
    ],
    [
      'a restart does not start a stopped unit that requires it',
      `${writeUnit('a', '[Unit]\\nRequires=z.service')}; ${writeUnit('z', '', '/usr/bin/etcd')}; systemctl daemon-reload; systemctl restart z; ${STATE}`,
      'inactive',
    ],
    [
      'a Go program ignores USR1',
      `${writeUnit('a', '')}; systemctl start a; pkill -USR1 kube-scheduler; ${STATE}`,
      'active',
    ],
  ]);
});

const testWorker = createLineTests(openWorker);

const CONFIG = '/var/lib/kubelet/config.yaml';
const writePod = (folder: string) =>
  `mkdir -p ${folder}; echo '{"apiVersion":"v1","kind":"Pod","metadata":{"name":"web"},"spec":{"containers":[{"name":"c","image":"nginx"}]}}' > ${folder}/web.yaml`;
const withFlag = (flag: string) => `echo KUBELET_EXTRA_ARGS=${flag} > /etc/default/kubelet`;
const RESTART = 'systemctl restart kubelet; sleep 1';
const COUNT = 'sleep 1; crictl pods | grep -c web';
const LOG = 'journalctl -u kubelet -n 4';

describe('the kubelet', () => {
  testWorker([
    [
      '--pod-manifest-path overrides staticPodPath',
      [writePod('/m'), withFlag('--pod-manifest-path=/m'), RESTART, COUNT],
      '1',
    ],
    [
      'without staticPodPath no folder is read',
      [`sed -i /staticPodPath/d ${CONFIG}`, writePod('/etc/kubernetes/manifests'), RESTART, COUNT],
      '0',
    ],
    [
      "a relative staticPodPath starts at the file's folder",
      [
        `sed -i 's,staticPodPath.*,staticPodPath: m,' ${CONFIG}`,
        writePod('/var/lib/kubelet/m'),
        RESTART,
        COUNT,
      ],
      '1',
    ],
    [
      "a relative clientCAFile starts at the file's folder",
      [
        `cp /etc/kubernetes/pki/ca.crt /var/lib/kubelet; sed -i 's,/etc/kubernetes/pki/,,' ${CONFIG}`,
        RESTART,
        'systemctl is-active kubelet',
      ],
      'active',
    ],
    [
      '--max-pods overrides maxPods',
      [
        `echo 'maxPods: 20' >> ${CONFIG}`,
        withFlag('--max-pods=30'),
        RESTART,
        'kubectl --kubeconfig /etc/kubernetes/kubelet.conf get node node-a -o jsonpath={.status.capacity.pods}',
      ],
      '30',
    ],
    [
      '--container-runtime-endpoint overrides the file',
      [withFlag('--container-runtime-endpoint=unix:///no.sock'), RESTART, LOG],
      /dial unix \/no.sock/,
    ],
    ['an empty file is an error', [`: > ${CONFIG}`, RESTART, LOG], /was empty/],
    [
      'a file of another version is an error',
      [`sed -i s/v1beta1/v1/ ${CONFIG}`, RESTART, LOG],
      /is registered for version/,
    ],
    [
      'an unknown feature gate in the file is an error',
      [`echo 'featureGates: {Nope: true}' >> ${CONFIG}`, RESTART, LOG],
      /unrecognized feature gate: Nope/,
    ],
  ]);
});

/** Expected values follow the tables of the Pod Security Standards in the Kubernetes docs. */

import { expect, test } from 'vitest';
import {
  findViolations,
  type PodSecurityStandard,
} from '../../../../../../src/sim/control-plane/apiserver/admission/podSecurityStandards';
import type { PodTemplate } from '../../../../../../src/sim/kube/api/types';
import { podWith } from '../bareApi';

type Case = [title: string, pod: object, container: object, reasons: string[], minor?: number];

function listReasons(
  level: PodSecurityStandard['level'],
  spec: object,
  securityContext: object,
  minor = 34,
): string[] {
  const template = podWith(spec, { securityContext }) as PodTemplate;
  return findViolations(template, { level, minor }, { minor: 34, patch: 0 }).map(
    ([reason]) => reason,
  );
}

const podContext = (securityContext: object) => ({ securityContext });
const sysctl = (name: string) => podContext({ sysctls: [{ name, value: '1' }] });
const other = (list: string, fields: object) => ({ [list]: [{ name: 'o', ...fields }] });
const UNCONFINED = { type: 'Unconfined' };
const PROBE_HOST = other('initContainers', { livenessProbe: { tcpSocket: { host: 'db' } } });

test.each<Case>([
  [
    'forbids a privileged init container',
    other('initContainers', podContext({ privileged: true })),
    {},
    ['privileged'],
  ],
  [
    'forbids a privileged ephemeral container',
    other('ephemeralContainers', podContext({ privileged: true })),
    {},
    ['privileged'],
  ],
  ['allows privileged: false', {}, { privileged: false }, []],
  ['forbids the host IPC namespace', { hostIPC: true }, {}, ['host namespaces']],
  ['forbids a host port', other('initContainers', { ports: [{ hostPort: 80 }] }), {}, ['hostPort']],
  ['allows the host port 0', other('initContainers', { ports: [{ hostPort: 0 }] }), {}, []],
  ['allows default capabilities', {}, { capabilities: { add: ['CHOWN', 'SYS_CHROOT'] } }, []],
  [
    'forbids NET_RAW',
    {},
    { capabilities: { add: ['CHOWN', 'NET_RAW'] } },
    ['non-default capabilities'],
  ],
  [
    'forbids an unconfined AppArmor profile',
    podContext({ appArmorProfile: UNCONFINED }),
    {},
    ['forbidden AppArmor profile'],
  ],
  ['forbids an unconfined seccomp profile', {}, { seccompProfile: UNCONFINED }, ['seccompProfile']],
  ['forbids an unmasked /proc', {}, { procMount: 'Unmasked' }, ['procMount']],
  ['allows the default /proc', {}, { procMount: 'Default' }, []],
  [
    'forbids an SELinux user',
    podContext({ seLinuxOptions: { user: 'u' } }),
    {},
    ['seLinuxOptions'],
  ],
  [
    'allows container_engine_t since 1.31',
    {},
    { seLinuxOptions: { type: 'container_engine_t' } },
    [],
    31,
  ],
  [
    'forbids it in 1.30',
    {},
    { seLinuxOptions: { type: 'container_engine_t' } },
    ['seLinuxOptions'],
    30,
  ],
  ['allows the keepalive sysctls since 1.29', sysctl('net.ipv4.tcp_keepalive_time'), {}, [], 29],
  ['forbids them in 1.28', sysctl('net.ipv4.tcp_keepalive_time'), {}, ['forbidden sysctls'], 28],
  ["forbids a probe's host since 1.34", PROBE_HOST, {}, ['probe or lifecycle host']],
  ['allows it in 1.33', PROBE_HOST, {}, [], 33],
  [
    'forbids a host process',
    podContext({ windowsOptions: { hostProcess: true } }),
    {},
    ['hostProcess'],
  ],
])('baseline %s', (_, pod, container, reasons, minor = 34) => {
  expect(listReasons('baseline', pod, container, minor)).toEqual(reasons);
});

const HARDENED = {
  allowPrivilegeEscalation: false,
  runAsNonRoot: true,
  capabilities: { drop: ['ALL'] },
  seccompProfile: { type: 'Localhost' },
};
const WINDOWS = { os: { name: 'windows' } };
const NO_LINUX_FIELDS = {
  allowPrivilegeEscalation: undefined,
  capabilities: undefined,
  seccompProfile: undefined,
};

test.each<Case>([
  [
    'lets containers inherit from the pod',
    podContext(HARDENED),
    { runAsNonRoot: undefined, seccompProfile: undefined },
    [],
  ],
  [
    'needs runAsNonRoot even with a user',
    {},
    { runAsNonRoot: undefined, runAsUser: 1000 },
    ['runAsNonRoot != true'],
  ],
  [
    'forbids a container to override the pod',
    podContext(HARDENED),
    { runAsNonRoot: false },
    ['runAsNonRoot != true'],
  ],
  [
    'forbids runAsNonRoot: false on the pod',
    podContext({ runAsNonRoot: false }),
    {},
    ['runAsNonRoot != true'],
  ],
  ['forbids the user 0 since 1.23', podContext({ runAsUser: 0 }), {}, ['runAsUser=0'], 23],
  ['allows it in 1.22', podContext({ runAsUser: 0 }), {}, [], 22],
  [
    'allows NET_BIND_SERVICE',
    {},
    { capabilities: { drop: ['ALL'], add: ['NET_BIND_SERVICE'] } },
    [],
  ],
  [
    'forbids other default capabilities',
    {},
    { capabilities: { drop: ['ALL'], add: ['CHOWN'] } },
    ['unrestricted capabilities'],
  ],
  [
    'needs ALL to be dropped',
    {},
    { capabilities: { drop: ['NET_RAW'] } },
    ['unrestricted capabilities'],
  ],
  [
    'names a hostPath volume once',
    other('volumes', { hostPath: {} }),
    {},
    ['restricted volume types'],
  ],
  ['allows a claim', other('volumes', { persistentVolumeClaim: {} }), {}, []],
  ['includes baseline', { hostPID: true }, {}, ['host namespaces']],
  ['asks for no Linux fields on Windows since 1.25', WINDOWS, NO_LINUX_FIELDS, [], 25],
  [
    'asks for them in 1.24',
    WINDOWS,
    NO_LINUX_FIELDS,
    ['allowPrivilegeEscalation != false', 'unrestricted capabilities', 'seccompProfile'],
    24,
  ],
])('restricted %s', (_, pod, container, reasons, minor = 34) => {
  expect(listReasons('restricted', pod, { ...HARDENED, ...container }, minor)).toEqual(reasons);
});

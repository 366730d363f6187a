/** How a machine reacts to signals, changed files and failures, each without a cluster around it. */

import { describe, expect, test } from 'vitest';
import { SECOND } from '../../../../src/sim/kernel/time';
import { formatCertificate, issueCertificate } from '../../../../src/sim/kubeadm/pki/certificates';
import { isScrapeRefused } from '../../../../src/sim/node/addonStarts';
import { followCertificates } from '../../../../src/sim/node/certificateWatch';
import { startContainerd } from '../../../../src/sim/node/containerRuntime';
import { getSystem, type MachineContext } from '../../../../src/sim/node/context';
import { findDaemon, signalDaemon } from '../../../../src/sim/node/daemons';
import { logMissingNode, logNote } from '../../../../src/sim/node/kubeletLog';
import { reportUsage } from '../../../../src/sim/node/programUsage';
import { CONTAINERD_CONFIG, CONTAINERD_CONFIG_PATH } from '../../../../src/sim/node/systemFiles';
import type { Daemon } from '../../../../src/sim/node/types';
import type { Signal } from '../../../../src/sim/shell/types';
import { partial } from '../../../support/partial';
import { toEntities } from '../../../support/toolBench';
import { toFiles } from './files';

const SELF = 'kubelet/cp-1';
const UNIT = { kind: 'unit', unit: 'test' };

/** `system` has fields of the operating system, and `state` those of the kubelet. */
function createMachine(
  system: object,
  texts: Record<string, string> = {},
  state: object = {},
): MachineContext {
  return {
    self: SELF,
    now: 60 * SECOND,
    effects: [],
    event: { from: 'apiserver/a' },
    entities: toEntities({}),
    state: {
      epoch: 0,
      address: '10.0.0.5',
      spec: { name: 'cp-1' },
      machine: { offSince: null, volumeData: { host: toFiles(texts) } },
      os: { daemons: [], containers: [], journal: [], notices: [], ...system },
      ...state,
    },
  } as unknown as MachineContext;
}

const readJournal = (machine: MachineContext) =>
  getSystem(machine)
    .journal.map(({ text }) => text)
    .join('\n');

test.each<[program: string, signal: Signal, exitCode: number | undefined]>([
  ['kube-apiserver', 'TERM', 0],
  ['kube-scheduler', 'INT', 0],
  ['kube-apiserver', 'KILL', 137],
  ['etcd', 'TERM', 143],
  ['etcd', 'HUP', 129],
  ['etcd', 'QUIT', 2],
  ['etcd', 'USR1', undefined],
])('%s answers %s with the exit code %s', (program, signal, exitCode) => {
  const machine = createMachine({ daemons: [{ pid: 700, program, entity: '', owner: UNIT }] });
  signalDaemon(machine, 700, signal);
  expect(findDaemon(machine, 700)?.exit?.code).toBe(exitCode);
});

describe('containerd', () => {
  const daemon = {
    pid: 700,
    program: 'containerd',
    argv: ['containerd'],
    owner: UNIT,
  } as unknown as Daemon;

  test.each([
    { title: 'its packaged file', text: CONTAINERD_CONFIG, isCriDisabled: false, notices: 0 },
    { title: 'CRI disabled', text: 'disabled_plugins = ["cri"]', isCriDisabled: true, notices: 0 },
    { title: 'a comment', text: '# disabled_plugins = ["cri"]', isCriDisabled: false, notices: 0 },
    {
      title: 'another plugin',
      text: 'disabled_plugins = ["zfs"]',
      isCriDisabled: false,
      notices: 1,
    },
    { title: 'another setting', text: 'root = "/data"', isCriDisabled: false, notices: 1 },
  ])('starts with $title', ({ text, isCriDisabled, notices }) => {
    const machine = createMachine({ daemons: [daemon] }, { [CONTAINERD_CONFIG_PATH]: text });
    startContainerd(machine, daemon);
    expect(getSystem(machine).isCriDisabled).toBe(isCriDisabled);
    expect(getSystem(machine).notices).toHaveLength(notices);
    expect(readJournal(machine)).toContain('successfully booted');
  });

  test('waits for the database of another that runs', () => {
    const machine = createMachine({ daemons: [{ ...daemon, pid: 600 }, daemon] });
    startContainerd(machine, daemon);
    expect(readJournal(machine)).toContain('waiting for response from boltdb');
  });
});

describe('the kubelet', () => {
  const daemons = [{ pid: 700, program: 'kubelet', entity: SELF, owner: UNIT }];
  const RENEWED = issueCertificate({ commonName: 'renewed' }, null, 0);
  const PEM = formatCertificate(RENEWED);

  test.each([
    ['a new CA, but before 1.31 no serving certificate', 30, PEM, PEM, undefined],
    ['a serving certificate, but no damaged CA', 31, 'damaged', 'old', RENEWED],
  ])('reloads %s', (_, minor, authorityText, clientAuthority, servingCertificate) => {
    const kubelet = {
      clientAuthority: 'old',
      watchedPaths: { authority: '/ca', certificate: '/crt' },
    };
    const machine = createMachine(
      { kubelet },
      { '/ca': authorityText, '/crt': PEM },
      { release: { minor } },
    );
    followCertificates(machine, {});
    expect(getSystem(machine).kubelet).toEqual({ ...kubelet, clientAuthority, servingCertificate });
  });

  test.each([
    [
      'requestFailed',
      { purpose: 'NODE_REGISTERED', error: 'denied' },
      /^E.*Unable to register node.*denied/,
    ],
    ['reported', { reason: 'Evicted', object: 'pod/ns/web' }, /^I.*is evicted.* pod="ns\/web"/],
    ['reported', { reason: 'OutOfcpu', object: 'pod/ns/web' }, /^E.*Failed to admit pod/],
    ['reported', { reason: 'FailedMount', object: 'pod/ns/web' }, /^E.*mount volumes/],
    ['reported', { reason: 'Started', object: 'pod/ns/web' }, /^$/],
    ['listFailed', { informer: 'nodes' }, /failed to list \*v1\.Node/],
    ['listFailed', { informer: 'pods' }, /^$/],
  ])('logs the note %s %j as %s', (reason, data, line) => {
    const machine = createMachine({ daemons });
    logNote(machine, { reason, data } as unknown as Parameters<typeof logNote>[1]);
    expect(readJournal(machine)).toMatch(line);
  });

  test.each([
    { hasSynced: true, names: [], isLogged: true },
    { hasSynced: true, names: ['cp-1'], isLogged: false },
    { hasSynced: false, names: [], isLogged: false },
  ])(
    'misses its Node among $names (synced: $hasSynced): $isLogged',
    ({ hasSynced, names, isLogged }) => {
      const informers = new Map([['nodes', { hasSynced, objects: new Set<string>(names) }]]);
      const state = { status: 'running', node: { isRegistered: true }, connection: { informers } };
      const machine = createMachine({ daemons }, {}, state);
      logMissingNode(machine);
      expect(readJournal(machine).includes('not found')).toBe(isLogged);
    },
  );

  test.each([
    [{ sockets: [{ address: '0.0.0.0', port: 10_250, isTls: true }] }, false],
    [
      { sockets: [{ address: '0.0.0.0', port: 10_250, isTls: true }], awaitsCertificate: true },
      true,
    ],
    [{ sockets: [{ address: '127.0.0.1', port: 10_250, isTls: true }] }, true],
    [{ sockets: [{ address: '0.0.0.0', port: 10_255 }] }, true],
  ])('with %j refuses a scrape: %s', (kubelet, expected) => {
    expect(isScrapeRefused(createMachine({ kubelet }))).toBe(expected);
  });

  test('gets the usage of the components on its machine only', () => {
    expect(reportUsage('coredns/cp-1', partial({}))).toMatchObject([{ to: SELF }]);
    expect(reportUsage('client/a', partial({}))).toEqual([]);
  });
});

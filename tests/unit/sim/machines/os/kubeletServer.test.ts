import { describe, expect, test } from 'vitest';
import {
  formatCertificate,
  formatPrivateKey,
  issueCertificate,
} from '../../../../../src/sim/kube/api/pki/certificates';
import type { MachineContext } from '../../../../../src/sim/machines/os/context';
import { admitKubeletRequest } from '../../../../../src/sim/machines/os/kubeletAuth';
import {
  configureServer,
  type ServerInput,
} from '../../../../../src/sim/machines/os/kubeletServer';
import {
  findHandshakeError,
  readServingCertificate,
} from '../../../../../src/sim/machines/os/servingCertificate';
import type { KubeletSettings } from '../../../../../src/sim/nodes/host/machineTypes';
import { partial } from '../../../../support/partial';
import { toEntities } from '../../../../support/toolBench';

const ADDRESS = '10.0.0.5';
const CA = issueCertificate({ commonName: 'ca' }, null, 0);
const OTHER_CA = issueCertificate({ commonName: 'other' }, null, 0);
const SERVING = issueCertificate(
  { commonName: 'node', names: [ADDRESS], usages: ['serverAuth'] },
  CA,
  0,
);
const PEM = formatCertificate(SERVING);

const readFrom = (texts: Record<string, string>) => (path: string) =>
  texts[path] ?? new Error(`open ${path}: no such file or directory`);

describe('the sockets', () => {
  const HEALTH = { address: '127.0.0.1', port: 10_248 };
  const SERVER = { address: '0.0.0.0', port: 10_250, isTls: true as const };
  const configure = (change: Partial<ServerInput>, sockets = [HEALTH, SERVER]) =>
    configureServer(
      {
        fields: {},
        keyPairPaths: ['', ''],
        readFile: readFrom({}),
        machineAddress: ADDRESS,
        minor: 34,
        ...change,
      },
      sockets,
    );

  test('enableServer: false leaves only the health port', () => {
    expect(configure({})).toEqual({ sockets: [HEALTH, SERVER] });
    expect(configure({ fields: { enableServer: false } })).toEqual({ sockets: [HEALTH] });
  });

  test("another machine's address is fatal for the server, but not for the health port", () => {
    const address = '10.0.0.6';
    expect(configure({}, [{ ...HEALTH, address }, SERVER])).toEqual({ sockets: [SERVER] });
    expect(configure({}, [{ ...SERVER, address }])).toMatchObject({
      listenError: 'listen tcp 10.0.0.6:10250: bind: cannot assign requested address',
    });
    expect(configure({}, [{ ...SERVER, address: ADDRESS }])).not.toHaveProperty('listenError');
  });

  test('a missing key pair is noticed at the start from 1.31 on, and before that when listening', () => {
    const keyPairPaths = ['/a.crt', '/a.key'] as const;
    expect(configure({ keyPairPaths, minor: 31 })).toBeInstanceOf(Error);
    expect(configure({ keyPairPaths, minor: 30 })).toHaveProperty('listenError');
    const readFile = readFrom({ '/a.crt': PEM, '/a.key': formatPrivateKey(SERVING.keyId) });
    expect(configure({ keyPairPaths, readFile })).toEqual({ sockets: [HEALTH, SERVER] });
  });

  test('half a self-signed pair is an error', () => {
    const readFile = readFrom({ '/var/lib/kubelet/pki/kubelet.crt': PEM });
    expect(String(configure({ readFile }))).toContain('kubelet.key, certificate and key must be');
  });
});

test('serverTLSBootstrap waits for a certificate, unless one is configured or issued', () => {
  const isBootstrapped = true;
  const issued = readFrom({ '/var/lib/kubelet/pki/kubelet-server-current.pem': PEM });
  expect(readServingCertificate(readFrom({}), '', isBootstrapped)).toEqual({
    awaitsCertificate: true,
  });
  expect(readServingCertificate(issued, '/a.crt', isBootstrapped)).toEqual({
    awaitsCertificate: false,
  });
  expect(readServingCertificate(issued, '', isBootstrapped)).toEqual({
    servingCertificate: SERVING,
  });
});

test.each([
  ['a trusted certificate', { servingCertificate: SERVING }, [CA], /^null$/],
  ['another CA', { servingCertificate: SERVING }, [OTHER_CA], /unknown authority/],
  ['a self-signed certificate', {}, [CA], /doesn't contain any IP SANs/],
  ['a client that checks nothing', {}, undefined, /^null$/],
  ['no certificate yet', { awaitsCertificate: true }, undefined, /tls: internal error/],
])('the handshake with %s', (_, settings, authorities, error) => {
  const client = { authorities, host: ADDRESS, now: 0 };
  expect(String(findHandshakeError(partial<KubeletSettings>(settings), client))).toMatch(error);
});

test.each([
  ['no certificate', undefined, 401, 401],
  ['no certificate, while anonymous requests are on', undefined, 200, 405],
  ["another CA's certificate, while anonymous requests are on", OTHER_CA, 200, 401],
  ['a trusted certificate', CA, 401, 405],
])(
  'a kubelet without debug endpoints answers a caller with %s',
  (_, issuer, anonymousStatus, code) => {
    const kubeletCertificate =
      issuer && issueCertificate({ commonName: 'api', usages: ['clientAuth'] }, issuer, 0);
    const kubelet = {
      clientAuthority: formatCertificate(CA),
      anonymousStatus,
      refusesDebugging: true,
    };
    const ctx = {
      state: { status: 'running', epoch: 0, os: { kubelet } },
      entities: toEntities({ 'apiserver/a': { hosting: { kubeletCertificate } } }),
      event: { from: 'apiserver/a' },
      now: 0,
      effects: [],
    } as unknown as MachineContext;
    admitKubeletRequest(ctx, partial({}));
    expect(ctx.effects).toMatchObject([{ to: 'apiserver/a', body: { result: { code } } }]);
  },
);

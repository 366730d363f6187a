import { describe, expect, test } from 'vitest';
import { SECOND } from '../../../../../src/sim/base/kernel/time';
import {
  type Command,
  type Context,
  fail,
  getList,
} from '../../../../../src/sim/machines/kubeadm/commands/command';
import { CONFIG_COMMANDS } from '../../../../../src/sim/machines/kubeadm/commands/config';
import { readConfigFile } from '../../../../../src/sim/machines/kubeadm/commands/configFile';
import { readInitSettings } from '../../../../../src/sim/machines/kubeadm/commands/init';
import {
  markControlPlane,
  requestNodeCertificate,
} from '../../../../../src/sim/machines/kubeadm/commands/nodePhases';
import {
  checkControlPlaneNode,
  listImages,
} from '../../../../../src/sim/machines/kubeadm/commands/preflight';
import { RESET_COMMANDS } from '../../../../../src/sim/machines/kubeadm/commands/reset';
import {
  checkCertificateKey,
  checkPin,
  checkTokenRights,
} from '../../../../../src/sim/machines/kubeadm/commands/validation';
import { defineWorkflow } from '../../../../../src/sim/machines/kubeadm/commands/workflow';
import { parseOptions } from '../../../../../src/sim/nodes/shell/commands/options';
import { ToolBench, toEntities } from '../../../../support/toolBench';

const FLAGS =
  'config= node-name= apiserver-advertise-address= apiserver-bind-port= cri-socket= pod-network-cidr= service-cidr= skip-phases= cert-dir= force';
const HEADER = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ';

/** kubeadm 1.34.3 on cp-1, with these arguments. `configText` is the file of `--config`. */
function setUp(line = '', configText?: string, capacity = { cpu: '2', memory: '1700Mi' }) {
  const bench = new ToolBench({
    '/proc/sys/kernel/hostname': 'cp-1\n',
    'kubeadm.yaml': configText ?? '',
  });
  const address = '10.0.0.5';
  bench.entities = toEntities({
    'kubelet/cp-1': {
      spec: { capacity },
      os: { address, daemons: [], units: { containerd: { state: 'active' } } },
      machine: { offSince: null, pods: new Map() },
    },
  });
  const args = [
    ...line.split(' ').filter(Boolean),
    ...(configText ? ['--config=kubeadm.yaml'] : []),
  ];
  const ctx = {
    io: bench.io,
    options: parseOptions({ name: 'kubeadm', args }, FLAGS),
    version: { minor: 34, patch: 3 },
    machine: { name: 'cp-1', address },
    print: (...lines: string[]) => bench.io.out(`${lines.join('\n')}\n`),
  } as unknown as Context;
  const runCommand = (commands: readonly Command[], name: string) => {
    const program = commands.find((command) => command.name === name)?.run(ctx);
    if (program) bench.run(program);
  };
  return { bench, ctx, runCommand };
}

describe('the settings', () => {
  test.each([
    ['', { node: { name: 'cp-1', address: '10.0.0.5', port: 6443 }, pullsImages: true }],
    ['--apiserver-advertise-address=0.0.0.0', { node: { address: '10.0.0.5' } }],
    ['--apiserver-bind-port=65535', { node: { port: 65_535 } }],
    ['--node-name=WEB', { kubeletArgs: { 'hostname-override': 'web' } }],
    ['--cri-socket=/run/cri.sock', { criSocket: 'unix:///run/cri.sock' }],
    ['--pod-network-cidr=10.244.0.0/24', { config: { podSubnet: '10.244.0.0/24' } }],
    ['--pod-network-cidr=10.0.0.0/8', { config: { podSubnet: '10.0.0.0/8' } }],
    ['--service-cidr=10.96.0.0/28', { config: { serviceSubnet: '10.96.0.0/28' } }],
    ['--apiserver-bind-port=0', { node: { port: 6443 } }],
  ])('of %j are %j', (line, expected) => {
    expect(readInitSettings(setUp(line).ctx)).toMatchObject(expected);
  });

  test.each([
    ['--apiserver-advertise-address=127.0.0.1', 'lo network interface'],
    ['--apiserver-advertise-address=host', 'must be ipv4 or ipv6 address'],
    ['--apiserver-bind-port=65536', 'port number is not valid'],
    ['--pod-network-cidr=10.244.0.0/25', 'smaller than the size of node subnet'],
    ['--pod-network-cidr=10.0.0.0/7', 'difference is greater than 16'],
    ['--service-cidr=10.96.0.0/29', 'too small, the minimum is 10'],
    ['--service-cidr=10.96.0.0/11', 'the mask must be >= 12'],
    ['--cert-dir=pki', 'path is not absolute'],
  ])('refuse %s', (line, message) => {
    expect(() => readInitSettings(setUp(line).ctx)).toThrow(message);
  });

  test.each([
    ['', 'nodeRegistration: { imagePullPolicy: Never }', { pullsImages: false }],
    ['', 'skipPhases: [addon]', { skippedPhases: ['addon'] }],
    ['--skip-phases=certs', 'skipPhases: [addon]', { skippedPhases: ['certs'] }],
    ['--node-name=flag', 'nodeRegistration: { name: file }', { node: { name: 'flag' } }],
    ['', 'nodeRegistration: { ignorePreflightErrors: [Mem] }', { ignoredChecks: ['Mem'] }],
  ])('of the flags %j and the file %j are %j', (line, fields, expected) => {
    const { ctx } = setUp(line, `${HEADER}InitConfiguration\n${fields}`);
    expect(readInitSettings(ctx)).toMatchObject(expected);
  });

  test('take timeouts from the file, up to twenty minutes', () => {
    const { ctx } = setUp(
      '',
      `${HEADER}InitConfiguration\ntimeouts: { discovery: 30s, tlsBootstrap: 1h }`,
    );
    expect(readInitSettings(ctx).timeouts).toMatchObject({
      discovery: 30,
      tlsBootstrap: 1_200,
      etcdAPICall: 120,
    });
  });

  test.each([
    ['a'.repeat(64), /^false$/],
    ['a'.repeat(62), /32/],
    [`${'a'.repeat(63)}g`, /invalid byte: U\+0067 'g'/],
  ])('check the key and the hash %s', (digits, problem) => {
    expect(String(checkCertificateKey('key', digits))).toMatch(problem);
    expect(String(checkPin(`sha256:${digits}`))).toMatch(problem);
  });

  test.each([
    [['authentication'], ['system:bootstrappers:a'], /^$/],
    [['signing'], [], /^$/],
    [['signing'], ['system:bootstrappers:a'], /unless --usages includes/],
    [['authentication'], ['system:masters'], /is invalid/],
    [['login'], [], /invalid bootstrap token usage/],
  ])('check a token with the usages %j and the groups %j', (usages, groups, problem) => {
    expect(checkTokenRights({ usages, groups }).filter(Boolean).join()).toMatch(problem);
  });
});

describe('the configuration file', () => {
  const CLUSTER = `${HEADER}ClusterConfiguration\n`;
  const OLD_CLUSTER = CLUSTER.replace('v1beta4', 'v1beta3');

  test.each([
    [`${CLUSTER}encryptionAlgorithm: RSA-2048`, /^$/],
    [`${CLUSTER}encryptionAlgorithm: RSA-4096`, /encryptionAlgorithm is not checked/],
    [`${CLUSTER}networking: { podSubnets: a }`, /unknown field "networking\.podSubnets"/],
    [`${OLD_CLUSTER}apiServer: { extraArgs: { v: "2" } }`, /^W .*deprecated API spec.*\n$/],
    [`${OLD_CLUSTER}proxy: { disabled: true }`, /unknown field "proxy"/],
    ['apiVersion: apps/v1\nkind: Deployment', /Ignored configuration document/],
  ])('%j is read, with the warnings %s', (text, warnings) => {
    const { bench, ctx } = setUp('', text);
    readConfigFile(ctx, FLAGS);
    expect(bench.stderr).toMatch(warnings);
  });

  test.each([
    ['', `${CLUSTER}---\n${CLUSTER}`, 'specified twice'],
    ['', 'kind: ClusterConfiguration', 'mandatory information'],
    ['', CLUSTER.replace('v1beta4', 'v1beta2'), 'kubeadm v1.22 instead'],
    ['', `${CLUSTER}apiServer: { extraArgs: { v: "2" } }`, 'cannot unmarshal'],
    ['--node-name=a --service-cidr=b', CLUSTER, 'with arguments [service-cidr]'],
  ])('with the flags %j, %j is refused', (line, text, message) => {
    expect(() => readConfigFile(setUp(line, text).ctx, FLAGS)).toThrow(message);
  });

  test('fails config validate with an unknown field', () => {
    const { runCommand } = setUp('', `${CLUSTER}typo: 1`);
    expect(() => runCommand(CONFIG_COMMANDS, 'config validate')).toThrow('unknown field "typo"');
  });
});

describe('a workflow', () => {
  /** Returns the phases that have run. The phase `broken` fails. */
  function runPhases(command: string, line: string): string[] {
    const ran: string[] = [];
    const phases = ['certs/ca', 'certs/sa', 'certs-upload', 'broken'].map((name) => ({
      name,
      run(): undefined {
        if (name === 'broken') fail('it broke');
        ran.push(name);
      },
    }));
    const commands = defineWorkflow<Context>({
      name: 'init',
      description: '',
      flags: FLAGS,
      phases,
      phaseFlags: { 'cert-dir': /^certs\/ca/ },
      prepare: (ctx) => ({ ...ctx, skippedPhases: getList(ctx, 'skip-phases') }),
    });
    setUp(line).runCommand(commands, command);
    return ran;
  }

  test.each([
    ['init', '--skip-phases=certs,broken', ['certs-upload']],
    ['init', '--skip-phases=certs/ca,broken', ['certs/sa', 'certs-upload']],
    ['init phase', 'certs sa', ['certs/sa']],
    ['init phase', 'certs all --cert-dir=/a', ['certs/ca', 'certs/sa']],
  ])('%s %s runs %j', (command, line, phases) => {
    expect(runPhases(command, line)).toEqual(phases);
  });

  test.each([
    ['init', '', 'error execution phase broken: it broke'],
    ['init', '--skip-phases=cert', 'invalid phase name: cert'],
    ['init phase', 'certs', 'subcommand is required: all, ca, sa'],
    ['init phase', 'certs sa --cert-dir=/a', 'unknown flag: --cert-dir'],
    ['init phase', 'certs sa extra', 'unknown command "extra" for "kubeadm init phase certs sa"'],
  ])('%s %s fails', (command, line, message) => {
    expect(() => runPhases(command, line)).toThrow(message);
  });
});

describe('the preflight', () => {
  test.each([
    ['2', '1700Mi', '', []],
    ['1', '1700Mi', '', ['NumCPU']],
    ['2', '1699Mi', '', ['Mem']],
    ['2', '1700Mi', '--apiserver-bind-port=22', ['Port-22']],
  ])('with %s CPUs, %s and %j fails the checks %j', (cpu, memory, line, failed) => {
    const { bench, ctx } = setUp(line, undefined, { cpu, memory });
    const settings = readInitSettings(ctx);
    const checks = bench.run(checkControlPlaneNode(settings, settings.config));
    expect(Object.keys(checks).filter((name) => checks[name])).toEqual(failed);
  });

  test("pulls etcd's image only for a stacked etcd", () => {
    const { config } = readInitSettings(setUp().ctx);
    expect(listImages(config).join()).toContain('/etcd:');
    expect(listImages({ ...config, externalEtcd: ['https://db'] }).join()).not.toContain('/etcd:');
  });
});

describe("a node's phases", () => {
  /** A client that gets the same body for every request. `sent` has the bodies of the requests. */
  function createClient(body: object) {
    const sent: unknown[] = [];
    const client = {
      *send(_method: string, _path: string, requestBody: unknown) {
        sent.push(requestBody);
        yield { kind: 'pause', after: 0 };
        return { code: 200, error: '', body };
      },
    } as unknown as Parameters<typeof markControlPlane>[1];
    return { client, sent };
  }

  test("marking replaces the control plane's taint, and keeps the others", () => {
    const { bench, ctx } = setUp();
    const key = 'node-role.kubernetes.io/control-plane';
    const other = { key: 'other', effect: 'NoExecute' };
    const { client, sent } = createClient({
      spec: { taints: [{ key, effect: 'PreferNoSchedule' }, other] },
    });
    bench.run(markControlPlane(readInitSettings(ctx), client));
    expect(sent.at(-1)).toMatchObject({
      metadata: { labels: { [key]: '' } },
      spec: { taints: [{ key, effect: 'NoSchedule' }, other] },
    });
  });

  test.each([10, 30])('an unsigned request is made once, and awaited for %d s', (seconds) => {
    const { bench, ctx } = setUp();
    const { client, sent } = createClient({ metadata: { name: 'csr-a' } });
    expect(
      bench.run(requestNodeCertificate(readInitSettings(ctx), client, seconds)),
    ).toBeInstanceOf(Error);
    expect(bench.now).toBe(seconds * SECOND);
    expect(sent.filter(Boolean)).toHaveLength(1);
  });
});

describe('reset', () => {
  const DATA = '/var/lib/etcd/db';
  const CA = '/etc/kubernetes/pki/ca.crt';
  const KUBECONFIG = '/etc/kubernetes/scheduler.conf';

  test.each([
    ['--force', []],
    ['--force --skip-phases=cleanup-node', [CA, KUBECONFIG]],
    ['--force --skip-phases=remove-etcd-member', [DATA]],
    ['--force --cert-dir=/other', [CA]],
  ])('%s leaves %j', (line, left) => {
    const { bench, runCommand } = setUp(line);
    const paths = [DATA, CA, KUBECONFIG];
    for (const folder of ['/var/lib/etcd', '/etc/kubernetes/pki'])
      bench.io.putEntry(folder, { kind: 'directory' });
    for (const path of paths) bench.io.write(path, 'text');
    runCommand(RESET_COMMANDS, 'reset');
    expect(paths.filter((path) => path in bench.files)).toEqual(left);
  });

  test('stops at the answer n', () => {
    const { bench, runCommand } = setUp();
    bench.io.write('-', 'n\n');
    expect(() => runCommand(RESET_COMMANDS, 'reset')).toThrow('aborted reset operation');
  });
});

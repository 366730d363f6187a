/** `kubeadm join` and `kubeadm reset`, for a worker. */

import type { ClientConfig } from '../../control-plane/kubeconfig';
import type { Program } from '../../kubectl/cli/program';
import { readKubelet, readMachine } from '../../node/access';
import { UnsimulatedError } from '../../shell/limits';
import { inspect } from '../../terminal/tool';
import { createKubeletFiles, KUBELET_CONFIG_PATH } from '../init/kubeletFiles';
import { findCertificate, KUBERNETES_DIR, PKI_DIR, toFile } from '../pki/certificateFiles';
import { formatCertificate } from '../pki/certificates';
import { changeOwnMachine, confirm, getTime, writeFiles } from '../tools/machine';
import {
  announceConfiguration,
  type Command,
  type Context,
  createClient,
  fail,
  fetchKubeletConfig,
  isEnabled,
  loadClient,
  poll,
  reportPreflight,
  request,
  SYSTEM_PATH,
  type WithData,
} from './command';
import { getPin, parseToken } from './token';

const KUBELET_CONF = `${KUBERNETES_DIR}/kubelet.conf`;
const UNVERIFIED =
  "error execution phase preflight: couldn't validate the identity of the API Server";

function* checkMachine(ctx: Context): Program {
  ctx.print('[preflight] Running pre-flight checks');
  const units = yield* inspect((entities) => readMachine(entities, ctx.machine.name)?.units);
  const checkFile = (path: string) => ({
    [`FileAvailable-${path.replaceAll('/', '-')}`]:
      ctx.io.read(path) !== undefined && `${path} already exists`,
  });
  reportPreflight(ctx, {
    CRI: units?.containerd.state !== 'active' && 'container runtime is not running',
    ...checkFile(KUBELET_CONF),
    'Port-10250': units?.kubelet.state === 'active' && 'Port 10250 is in use',
    ...checkFile(`${PKI_DIR}/ca.crt`),
  });
}

/** Fetches the CA without trusting the server, and compares it with the pins. */
function* discover(ctx: Context, address: string, token: string, pins: readonly string[]) {
  const anonymous: ClientConfig = {
    ...{ serverName: '', authority: '', certificate: '', key: '', token: '', namespace: '' },
    server: `https://${address}`,
    isInsecure: true,
  };
  const { data } = yield* request<WithData>(
    createClient(ctx, anonymous),
    `${UNVERIFIED}: failed to request the cluster-info ConfigMap`,
    'GET',
    '/api/v1/namespaces/kube-public/configmaps/cluster-info',
  );
  const kubeconfig = data?.kubeconfig ?? '';
  const invalid = `${UNVERIFIED}: cluster CA found in cluster-info ConfigMap is invalid`;
  const authority = findCertificate(kubeconfig, 'certificate-authority-data') ?? fail(invalid);
  if (pins.length > 0 && !pins.includes(getPin(authority)))
    fail(`${invalid}: none of the public keys "${getPin(authority)}" are pinned`);
  const client = createClient(ctx, {
    ...anonymous,
    server: /server: (\S+)/.exec(kubeconfig)?.[1] ?? anonymous.server,
    isInsecure: false,
    authority: formatCertificate(authority),
    token,
  });
  return { authority, client };
}

const join: Command = {
  name: 'join',
  description: 'Make this machine a worker of the cluster',
  operand: 'ADDRESS:PORT',
  flags:
    'token,discovery-token= discovery-token-ca-cert-hash= discovery-token-unsafe-skip-ca-verification ignore-preflight-errors=',
  *run(ctx) {
    const { io, options, machine, print } = ctx;
    const [[address], token] = [options.operands, options.get('token')];
    if (address === undefined || token === undefined)
      fail('discovery: Invalid value: "": bootstrapToken or file must be set');
    const { id } = parseToken(token);
    const pins = options.getAll('discovery-token-ca-cert-hash').flatMap((text) => text.split(','));
    if (pins.length === 0 && !isEnabled(ctx, 'discovery-token-unsafe-skip-ca-verification'))
      fail(
        'discovery.bootstrapToken.caCertHashes: Invalid value: "": using token-based discovery without caCertHashes can be unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or pass --discovery-token-unsafe-skip-ca-verification flag to continue',
      );
    yield* checkMachine(ctx);
    const { authority, client } = yield* discover(ctx, address, token, pins);
    const { code, error } = yield* client.send('GET', `${SYSTEM_PATH}/configmaps/kubeadm-config`);
    if (code === 401)
      fail(
        `${UNVERIFIED}: could not find a JWS signature in the cluster-info ConfigMap for token ID "${id}"`,
      );
    announceConfiguration(ctx, 'preflight');
    if (error !== '') fail(`unable to fetch the kubeadm-config ConfigMap: ${error}`);
    const kubeletConfig = yield* fetchKubeletConfig(client);
    writeFiles(io, {
      ...createKubeletFiles(machine.name, client.config.server, authority, getTime(io)),
      [KUBELET_CONFIG_PATH]: toFile(kubeletConfig, 0o644),
    });
    print(
      `[kubelet-start] Writing kubelet configuration to file "${KUBELET_CONFIG_PATH}"`,
      '[kubelet-start] Writing kubelet environment file with flags to file "/var/lib/kubelet/kubeadm-flags.env"',
      '[kubelet-start] Starting the kubelet',
      '[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap',
    );
    yield* changeOwnMachine(
      io,
      { kind: 'daemonReload' },
      { kind: 'unit', unit: 'kubelet', verb: 'restart' },
    );
    const kubelet = loadClient(ctx, KUBELET_CONF);
    const isRegistered = yield* poll(ctx, 240, function* () {
      return (yield* kubelet.send('GET', `/api/v1/nodes/${machine.name}`)).error === '';
    });
    if (!isRegistered) fail('[kubelet-check] The kubelet is not healthy after 4m0s');
    print(
      '\nThis node has joined the cluster:',
      '* Certificate signing request was sent to apiserver and a response was received.',
      '* The Kubelet was informed of the new secure connection details.',
      "\nRun 'kubectl get nodes' on the control-plane to see this node join the cluster.",
    );
  },
};

const reset: Command = {
  name: 'reset',
  description: 'Undo join on this worker',
  flags: 'force,f',
  *run(ctx) {
    const { io, machine, print } = ctx;
    if (machine.role === 'control-plane')
      throw new UnsimulatedError('kubeadm reset on a control plane node');
    if (
      !isEnabled(ctx, 'force') &&
      !confirm(io, '[reset] Are you sure you want to proceed? [y/N]:')
    )
      fail('error execution phase preflight: aborted reset operation');
    print('[reset] Stopping the kubelet service');
    const uids = yield* inspect((entities) =>
      [...(readKubelet(entities, machine.name)?.machine.pods.values() ?? [])].map(({ uid }) => uid),
    );
    yield* changeOwnMachine(
      io,
      { kind: 'unit', unit: 'kubelet', verb: 'stop' },
      ...uids.map((uid) => ({ kind: 'removePod', uid }) as const),
    );
    const directories = [`${KUBERNETES_DIR}/manifests`, '/var/lib/kubelet', PKI_DIR];
    for (const path of [...directories, KUBELET_CONF]) io.putEntry(path, null);
    for (const path of directories) io.putEntry(path, { kind: 'directory' });
    print(
      `[reset] Deleting contents of directories: [${directories.join(' ')}]`,
      `[reset] Deleting files: [${KUBELET_CONF}]`,
    );
  },
};

export const JOIN_COMMANDS = [join, reset];

/**
 * The Go structs of kubeadm's configuration (apis/kubeadm/v1beta4 and v1beta3), against which a file
 * is checked for unknown fields and wrong types. `$` is a struct's name, as errors print it.
 */

import { hasChange, type Version } from '../../../kube/api/release';
import type { Shape } from '../../../kube/component-base/configFile';

/** Builds string-typed fields from a space-separated list of names. */
const strings = (names: string) =>
  Object.fromEntries(names.split(' ').map((name) => [name, 'string']));

/** Returns undefined for a kind whose fields are not listed here. */
export function getShape(
  kind: string,
  version: 'v1beta3' | 'v1beta4',
  release: Version,
): Shape | undefined {
  const isV1beta4 = version === 'v1beta4';
  const extraArgs: Shape = isV1beta4
    ? [{ $: 'Arg', ...strings('name value') }]
    : 'map[string]string';
  const extraEnvs = isV1beta4 && { extraEnvs: 'any' };
  const image = strings('imageRepository imageTag');
  const component: Record<string, Shape> = {
    $: 'ControlPlaneComponent',
    extraArgs,
    extraVolumes: [
      { $: 'HostPathMount', ...strings('name hostPath mountPath pathType'), readOnly: 'bool' },
    ],
    ...extraEnvs,
  };
  const timeouts = strings(
    'controlPlaneComponentHealthCheck discovery etcdAPICall kubeletHealthCheck kubernetesAPICall tlsBootstrap upgradeManifests',
  );
  const localAPIEndpoint = { $: 'APIEndpoint', advertiseAddress: 'string', bindPort: 'int32' };
  const common: Record<string, Shape> = {
    nodeRegistration: {
      $: 'NodeRegistrationOptions',
      ...strings('name criSocket imagePullPolicy'),
      taints: [{ $: 'Taint', ...strings('key value effect timeAdded') }],
      kubeletExtraArgs: extraArgs,
      ignorePreflightErrors: ['string'],
      ...(isV1beta4 && { imagePullSerial: 'bool' }),
    },
    skipPhases: ['string'],
    patches: { $: 'Patches', directory: 'string' },
    ...(isV1beta4 && { dryRun: 'bool', timeouts: { $: 'Timeouts', ...timeouts } }),
  };
  const kinds: Record<string, Record<string, Shape>> = {
    InitConfiguration: {
      ...common,
      bootstrapTokens: [
        {
          $: 'BootstrapToken',
          ...strings('token description ttl expires'),
          usages: ['string'],
          groups: ['string'],
        },
      ],
      localAPIEndpoint,
      certificateKey: 'string',
    },
    JoinConfiguration: {
      ...common,
      caCertPath: 'string',
      discovery: {
        $: 'Discovery',
        bootstrapToken: {
          $: 'BootstrapTokenDiscovery',
          ...strings('token apiServerEndpoint'),
          caCertHashes: ['string'],
          unsafeSkipCAVerification: 'bool',
        },
        file: 'any',
        tlsBootstrapToken: 'string',
        ...(!isV1beta4 && { timeout: 'string' }),
      },
      controlPlane: { $: 'JoinControlPlane', localAPIEndpoint, certificateKey: 'string' },
    },
    ClusterConfiguration: {
      ...strings('kubernetesVersion controlPlaneEndpoint certificatesDir imageRepository'),
      clusterName: 'string',
      featureGates: 'map[string]bool',
      networking: { $: 'Networking', ...strings('serviceSubnet podSubnet dnsDomain') },
      etcd: {
        $: 'Etcd',
        local: {
          $: 'LocalEtcd',
          ...image,
          ...extraEnvs,
          extraArgs,
          dataDir: 'string',
          serverCertSANs: ['string'],
          peerCertSANs: ['string'],
        },
        external: {
          $: 'ExternalEtcd',
          endpoints: ['string'],
          ...(isV1beta4 &&
            hasChange(release, 'kubeadmHttpEndpoints') && { httpEndpoints: ['string'] }),
          ...strings('caFile certFile keyFile'),
        },
      },
      apiServer: {
        ...component,
        $: 'APIServer',
        certSANs: ['string'],
        ...(!isV1beta4 && { timeoutForControlPlane: 'string' }),
      },
      controllerManager: component,
      scheduler: component,
      dns: { $: 'DNS', ...image, ...(isV1beta4 && { disabled: 'bool' }) },
      ...(isV1beta4 && {
        proxy: { $: 'Proxy', disabled: 'bool' },
        ...strings('encryptionAlgorithm certificateValidityPeriod caCertificateValidityPeriod'),
      }),
    },
  };
  return Object.hasOwn(kinds, kind)
    ? { $: kind, ...strings('apiVersion kind'), ...kinds[kind] }
    : undefined;
}

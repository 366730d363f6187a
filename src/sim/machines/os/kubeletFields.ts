/**
 * Decodes the kubelet's configuration file, and applies the defaults and the flags that override
 * its fields. The field types are those of Kubernetes 1.34.3.
 */

import { memoizeByText } from '../../base/kernel/memoize';
import { formatYamlError, readYaml } from '../../base/text/yamlReader';
import { decodeFields, type Shape } from '../../kube/component-base/configFile';
import { parseBool, parseInteger } from '../../kube/config/flags';

export type Flags = Readonly<Record<string, string>>;
export type Fields = Readonly<Record<string, unknown>>;

/**
 * The top-level fields, grouped by Go type. An entry `field:flag` also names the flag that
 * overrides the field. Flags are listed only for the fields that are read from the result of
 * `resolveFields`, as in kubeletValidation.ts and kubeletServer.ts.
 */
const FIELDS_BY_TYPE = {
  bool: `cgroupsPerQOS:cgroups-per-qos cpuCFSQuota enableContentionProfiling
    enableControllerAttachDetach enableDebugFlagsHandler
    enableDebuggingHandlers:enable-debugging-handlers enableServer:enable-server
    enableProfilingHandler enableSystemLogHandler enableSystemLogQuery failCgroupV1
    failSwapOn:fail-swap-on kernelMemcgNotification localStorageCapacityIsolation
    makeIPTablesUtilChains mergeDefaultEvictionSettings protectKernelDefaults registerNode
    rotateCertificates runOnce:runonce seccompDefault serializeImagePulls:serialize-image-pulls
    serverTLSBootstrap:rotate-server-certificates singleProcessOOMKill`,
  int32: `containerLogMaxFiles:container-log-max-files containerLogMaxWorkers eventBurst:event-burst
    eventRecordQPS:event-qps evictionMaxPodGracePeriod healthzPort:healthz-port
    imageGCHighThresholdPercent:image-gc-high-threshold
    imageGCLowThresholdPercent:image-gc-low-threshold iptablesDropBit:iptables-drop-bit
    iptablesMasqueradeBit:iptables-masquerade-bit kubeAPIBurst:kube-api-burst
    kubeAPIQPS:kube-api-qps maxParallelImagePulls maxPods:max-pods nodeLeaseDurationSeconds
    nodeStatusMaxImages:node-status-max-images oomScoreAdj:oom-score-adj podsPerCore:pods-per-core
    port:port readOnlyPort:read-only-port registryBurst:registry-burst registryPullQPS:registry-qps`,
  int64: 'maxOpenFiles:max-open-files podPidsLimit',
  float64: 'memoryThrottlingFactor',
  duration: `containerLogMonitorInterval cpuCFSQuotaPeriod:cpu-cfs-quota-period
    cpuManagerReconcilePeriod evictionPressureTransitionPeriod fileCheckFrequency httpCheckFrequency
    imageMaximumGCAge imageMinimumGCAge:minimum-image-ttl-duration nodeStatusReportFrequency
    nodeStatusUpdateFrequency runtimeRequestTimeout shutdownGracePeriod
    shutdownGracePeriodCriticalPods streamingConnectionIdleTimeout syncFrequency
    volumeStatsAggPeriod`,
  string: `address apiVersion cgroupDriver cgroupRoot:cgroup-root clusterDomain containerLogMaxSize
    containerRuntimeEndpoint contentType cpuManagerPolicy hairpinMode:hairpin-mode
    healthzBindAddress imageServiceEndpoint kind kubeReservedCgroup:kube-reserved-cgroup
    kubeletCgroups memoryManagerPolicy podCIDR podLogsDir providerID reservedSystemCPUs:reserved-cpus
    resolvConf showHiddenMetricsForVersion staticPodPath staticPodURL systemCgroups:system-cgroups
    systemReservedCgroup:system-reserved-cgroup tlsCertFile tlsMinVersion:tls-min-version
    tlsPrivateKeyFile topologyManagerPolicy:topology-manager-policy
    topologyManagerScope:topology-manager-scope volumePluginDir`,
  '[]string': `allowedUnsafeSysctls clusterDNS enforceNodeAllocatable:enforce-node-allocatable
    preloadedImagesVerificationAllowlist tlsCipherSuites:tls-cipher-suites`,
  'map[string]string': `cpuManagerPolicyOptions evictionHard evictionMinimumReclaim evictionSoft
    evictionSoftGracePeriod kubeReserved qosReserved systemReserved topologyManagerPolicyOptions`,
  'map[string]bool': 'featureGates',
  'map[string][]string': 'staticPodURLHeader',
  'v1beta1.ImagePullCredentialsVerificationPolicy': 'imagePullCredentialsVerificationPolicy',
  'v1beta1.ResourceChangeDetectionStrategy': 'configMapAndSecretChangeDetectionStrategy',
};

export const SIMPLE_FIELDS = Object.entries(FIELDS_BY_TYPE).flatMap(([type, entries]) =>
  entries.split(/\s+/).map((entry) => {
    const [field = '', flag] = entry.split(':');
    return { field, flag, type };
  }),
);

/** The maximum number of characters of the file that an error message quotes. */
const MAX_QUOTED_CHARS = 2_000;

const OUTPUT_OPTIONS = { splitStream: 'bool', infoBufferSize: 'any' };

/** The Go struct against which the file is decoded. `$` is a struct's name, as errors print it. */
const SHAPE: Shape = {
  $: 'KubeletConfiguration',
  ...Object.fromEntries(
    SIMPLE_FIELDS.map(({ field, type }) => [field, type === '[]string' ? ['string'] : type]),
  ),
  authentication: {
    $: 'v1beta1.KubeletAuthentication',
    anonymous: { $: 'v1beta1.KubeletAnonymousAuthentication', enabled: 'bool' },
    webhook: { $: 'v1beta1.KubeletWebhookAuthentication', enabled: 'bool', cacheTTL: 'duration' },
    x509: { $: 'v1beta1.KubeletX509Authentication', clientCAFile: 'string' },
  },
  authorization: {
    $: 'v1beta1.KubeletAuthorization',
    mode: 'v1beta1.KubeletAuthorizationMode',
    webhook: {
      $: 'v1beta1.KubeletWebhookAuthorization',
      cacheAuthorizedTTL: 'duration',
      cacheUnauthorizedTTL: 'duration',
    },
  },
  crashLoopBackOff: { $: 'v1beta1.CrashLoopBackOffConfig', maxContainerRestartPeriod: 'duration' },
  logging: {
    $: 'LoggingConfiguration',
    format: 'string',
    flushFrequency: 'any',
    options: {
      $: 'FormatOptions',
      json: { $: 'JSONOptions', ...OUTPUT_OPTIONS },
      text: { $: 'TextOptions', ...OUTPUT_OPTIONS },
    },
    verbosity: 'v1.VerbosityLevel',
    vmodule: 'any',
  },
  memorySwap: { $: 'v1beta1.MemorySwapConfiguration', swapBehavior: 'string' },
  registerWithTaints: [
    { $: 'Taint', key: 'string', value: 'string', effect: 'v1.TaintEffect', timeAdded: 'any' },
  ],
  reservedMemory: [{ $: 'v1beta1.MemoryReservation', numaNode: 'int32', limits: 'any' }],
  shutdownGracePeriodByPodPriority: [
    {
      $: 'v1beta1.ShutdownGracePeriodByPodPriority',
      priority: 'int32',
      shutdownGracePeriodSeconds: 'int64',
    },
  ],
  tracing: { $: 'TracingConfiguration', endpoint: 'string', samplingRatePerMillion: 'int32' },
  userNamespaces: { $: 'v1beta1.UserNamespaces', idsPerPod: 'int64' },
};

export interface KubeletFile {
  readonly fields: Fields;
  /** The paths of fields that the kubelet does not know. It logs them, and still starts. */
  readonly unknownFields: readonly string[];
  /**
   * The error for the first field with a wrong type. If it is set, `fields` contains only the
   * top-level fields that were decoded successfully.
   */
  readonly typeError?: string;
}

export const decodeKubeletFile = memoizeByText((text): KubeletFile | Error => {
  const yaml = readYaml(text);
  if ('error' in yaml) return new Error(formatYamlError(yaml.error, text));
  const header = { $: 'KubeletConfiguration', apiVersion: 'string', kind: 'string' };
  const named = decodeFields<Partial<typeof header>>(yaml.value ?? {}, header);
  if (named instanceof Error) return named;
  const { apiVersion, kind } = named;
  if (!kind || !apiVersion)
    return new Error(
      `Object '${kind ? 'apiVersion' : 'Kind'}' is missing in '${text.slice(0, MAX_QUOTED_CHARS)}'`,
    );
  if (kind !== 'KubeletConfiguration' || apiVersion !== 'kubelet.config.k8s.io/v1beta1')
    return new Error(
      `no kind "${kind}" is registered for version "${apiVersion}" in scheme "pkg/kubelet/apis/config/scheme/scheme.go:33"`,
    );
  const unknownFields: string[] = [];
  // The real kubelet converts the YAML to JSON with sorted keys before decoding it. Sort the keys
  // here too, so that the same error is reported first.
  const decoded = Object.entries(yaml.value as object)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, value]) => decodeFields<Fields>({ [key]: value }, SHAPE, unknownFields));
  const error = decoded.find((result) => result instanceof Error);
  return {
    fields: Object.assign({}, ...decoded.filter((result) => !(result instanceof Error))),
    unknownFields,
    ...(error && { typeError: error.message }),
  };
});

/**
 * Defaults that also apply if the field is explicitly set to its zero value
 * (pkg/kubelet/apis/config/v1beta1/defaults.go).
 */
const ZERO_DEFAULTS: Fields = {
  hairpinMode: 'promiscuous-bridge',
  imageMinimumGCAge: '2m',
  nodeLeaseDurationSeconds: 40,
  podLogsDir: '/var/log/pods',
  port: 10_250,
  topologyManagerPolicy: 'none',
  topologyManagerScope: 'container',
};
const DEFAULTS: Fields = {
  ...ZERO_DEFAULTS,
  cgroupsPerQOS: true,
  containerLogMaxFiles: 5,
  containerLogMaxWorkers: 1,
  containerLogMonitorInterval: '10s',
  cpuCFSQuotaPeriod: '100ms',
  enableSystemLogHandler: true,
  enforceNodeAllocatable: ['pods'],
  failSwapOn: true,
  imageGCHighThresholdPercent: 85,
  imageGCLowThresholdPercent: 80,
  memoryThrottlingFactor: 0.9,
};

function parseFlagValue(type: string, text: string): unknown {
  if (type === 'bool') return parseBool(text);
  if (type.startsWith('int')) return parseInteger(text);
  return type === '[]string' ? text.split(',').filter(Boolean) : text;
}

/** An empty string, 0, or a duration such as `0s`. */
const ZERO_VALUE = /^(0[a-z]*)?$/;

/** Returns the effective configuration: flags override the file, which overrides the defaults. */
export function resolveFields(file: Fields, flags: Flags): Fields {
  const written = Object.entries(file).filter(
    ([field, value]) => !(field in ZERO_DEFAULTS && ZERO_VALUE.test(`${value}`)),
  );
  const overridden = SIMPLE_FIELDS.flatMap(({ field, flag = '', type }) => {
    const text = flags[flag];
    return text === undefined ? [] : [[field, parseFlagValue(type, text)]];
  });
  return { ...DEFAULTS, ...Object.fromEntries([...written, ...overridden]) };
}

/**
 * Says for every field of a pod what a simulated node does about it, so that no field by which a
 * real node can refuse or evict a pod is silently ignored. A test compares this table with the API's
 * schema, and checks that each promised notice appears.
 */

/** Each list has field names, separated by white space. */
interface FieldTreatments {
  /** The node acts on these. If one holds an object, that object's type has a row too. */
  readonly simulated?: string;
  /** The node checks these with the scheduler's own rules (kubelet/nodeAdmission.ts). */
  readonly placement?: string;
  /** A real node may refuse a pod over these, and the user is told what Orrery assumes instead. */
  readonly notice?: string;
  /** A Debian node with containerd 2 refuses no pod over these. Many have other effects here. */
  readonly harmless?: string;
}

/** The kinds of volume that need a storage server, a cloud's disk or a driver. */
export const EXTERNAL_VOLUMES = `awsElasticBlockStore azureDisk azureFile cephfs cinder csi fc
  flexVolume flocker gcePersistentDisk glusterfs iscsi nfs photonPersistentDisk portworxVolume
  quobyte rbd scaleIO storageos vsphereVolume`;

/** By the type's name in kube/api/fields.json. */
export const POD_FIELDS: Readonly<Record<string, FieldTreatments>> = {
  PodSpec: {
    simulated: `activeDeadlineSeconds containers hostNetwork hostname initContainers os priority
      runtimeClassName securityContext setHostnameAsFQDN subdomain volumes`,
    placement: 'affinity nodeName nodeSelector overhead tolerations',
    notice: 'hostUsers hostnameOverride imagePullSecrets resourceClaims resources',
    harmless: `automountServiceAccountToken dnsConfig dnsPolicy enableServiceLinks
      ephemeralContainers hostAliases hostIPC hostPID preemptionPolicy priorityClassName
      readinessGates restartPolicy schedulerName schedulingGates serviceAccount serviceAccountName
      shareProcessNamespace terminationGracePeriodSeconds topologySpreadConstraints`,
  },
  PodOS: { simulated: 'name' },
  Container: {
    simulated: `args command env envFrom image imagePullPolicy lifecycle livenessProbe
      readinessProbe resources securityContext startupProbe volumeDevices volumeMounts`,
    placement: 'ports',
    notice: 'workingDir',
    harmless: `name resizePolicy restartPolicy restartPolicyRules stdin stdinOnce
      terminationMessagePath terminationMessagePolicy tty`,
  },
  ResourceRequirements: { simulated: 'limits requests', notice: 'claims' },

  // Security
  PodSecurityContext: {
    simulated: 'appArmorProfile runAsNonRoot runAsUser seccompProfile sysctls',
    harmless: `fsGroup fsGroupChangePolicy runAsGroup seLinuxChangePolicy seLinuxOptions
      supplementalGroups supplementalGroupsPolicy windowsOptions`,
  },
  SecurityContext: {
    simulated: 'appArmorProfile readOnlyRootFilesystem runAsNonRoot runAsUser seccompProfile',
    notice: 'capabilities procMount',
    harmless: 'allowPrivilegeEscalation privileged runAsGroup seLinuxOptions windowsOptions',
  },
  AppArmorProfile: { simulated: 'localhostProfile type' },
  SeccompProfile: { simulated: 'localhostProfile type' },
  Sysctl: { simulated: 'name', notice: 'value' },

  // Variables
  EnvVar: { simulated: 'valueFrom', harmless: 'name value' },
  EnvVarSource: {
    simulated: 'configMapKeyRef secretKeyRef',
    notice: 'fileKeyRef',
    harmless: 'fieldRef resourceFieldRef',
  },
  ConfigMapKeySelector: { simulated: 'key name optional' },
  SecretKeySelector: { simulated: 'key name optional' },
  EnvFromSource: { simulated: 'configMapRef secretRef', harmless: 'prefix' },
  ConfigMapEnvSource: { simulated: 'name optional' },
  SecretEnvSource: { simulated: 'name optional' },

  // Probes and hooks
  Probe: {
    simulated: `exec failureThreshold grpc httpGet initialDelaySeconds periodSeconds
      successThreshold tcpSocket terminationGracePeriodSeconds timeoutSeconds`,
  },
  Lifecycle: { simulated: 'postStart preStop', harmless: 'stopSignal' },
  LifecycleHandler: { simulated: 'exec httpGet tcpSocket', harmless: 'sleep' },
  ExecAction: { simulated: 'command' },
  GRPCAction: { simulated: 'port', notice: 'service' },
  HTTPGetAction: { simulated: 'httpHeaders path port', notice: 'host scheme' },
  HTTPHeader: { simulated: 'name value' },
  TCPSocketAction: { simulated: 'port', notice: 'host' },

  // Volumes
  Volume: {
    simulated: 'configMap emptyDir ephemeral hostPath persistentVolumeClaim projected secret',
    notice: `${EXTERNAL_VOLUMES} gitRepo image`,
    harmless: 'downwardAPI name',
  },
  VolumeMount: {
    simulated: 'mountPath name readOnly subPath subPathExpr',
    harmless: 'mountPropagation recursiveReadOnly',
  },
  VolumeDevice: { simulated: 'name', harmless: 'devicePath' },
  EmptyDirVolumeSource: { simulated: 'sizeLimit', notice: 'medium' },
  HostPathVolumeSource: { simulated: 'path type' },
  PersistentVolumeClaimVolumeSource: { simulated: 'claimName', harmless: 'readOnly' },
  // A controller makes a claim of the template, and the node looks only at that claim.
  EphemeralVolumeSource: { harmless: 'volumeClaimTemplate' },
  ConfigMapVolumeSource: { simulated: 'items name optional', harmless: 'defaultMode' },
  SecretVolumeSource: { simulated: 'items optional secretName', harmless: 'defaultMode' },
  ProjectedVolumeSource: { simulated: 'sources', harmless: 'defaultMode' },
  VolumeProjection: {
    simulated: 'configMap secret',
    notice: 'clusterTrustBundle podCertificate',
    harmless: 'downwardAPI serviceAccountToken',
  },
  ConfigMapProjection: { simulated: 'items name optional' },
  SecretProjection: { simulated: 'items name optional' },
  KeyToPath: { simulated: 'key', harmless: 'mode path' },
};

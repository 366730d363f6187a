/** A container's spec and status as JSON. Import them from types.ts, like the other API types. */

/** Quantities by resource name: `{cpu: '500m', memory: '64Mi'}`. */
export type ResourceList = Readonly<Record<string, string>>;
export interface Resources {
  readonly requests?: ResourceList;
  readonly limits?: ResourceList;
}
export interface Container {
  readonly name: string;
  readonly image?: string;
  readonly imagePullPolicy?: 'Always' | 'IfNotPresent' | 'Never';
  readonly command?: readonly string[];
  readonly args?: readonly string[];
  readonly stdin?: boolean;
  readonly stdinOnce?: boolean;
  readonly tty?: boolean;
  readonly resources?: Resources;
  readonly resizePolicy?: readonly {
    readonly resourceName: string;
    readonly restartPolicy: string;
  }[];
  readonly restartPolicyRules?: readonly {
    readonly action: string;
    readonly exitCodes?: { readonly operator: string; readonly values?: readonly number[] };
  }[];
  readonly ports?: readonly {
    readonly name?: string;
    readonly containerPort: number;
    readonly hostPort?: number;
    readonly hostIP?: string;
    readonly protocol?: string;
  }[];
  readonly workingDir?: string;
  readonly securityContext?: SecurityContext & {
    readonly readOnlyRootFilesystem?: boolean;
    readonly privileged?: boolean;
  };
  readonly terminationMessagePath?: string;
  readonly terminationMessagePolicy?: string;
  readonly volumeMounts?: readonly {
    readonly name: string;
    readonly mountPath: string;
    readonly readOnly?: boolean;
    readonly subPath?: string;
    readonly subPathExpr?: string;
  }[];
  readonly volumeDevices?: readonly { readonly name: string }[];
  readonly readinessProbe?: Probe;
  readonly livenessProbe?: Probe;
  readonly startupProbe?: Probe;
  readonly lifecycle?: {
    readonly postStart?: LifecycleHandler;
    readonly preStop?: LifecycleHandler;
  };
  /** `Always` makes an init container a sidecar. */
  readonly restartPolicy?: string;
  readonly env?: readonly {
    readonly name: string;
    readonly value?: string;
    readonly valueFrom?: {
      readonly fieldRef?: { readonly apiVersion?: string; readonly fieldPath: string };
      readonly resourceFieldRef?: ResourceFieldReference;
      readonly configMapKeyRef?: ConfigMapReference;
      readonly secretKeyRef?: ConfigMapReference;
    };
  }[];
  readonly envFrom?: readonly {
    readonly prefix?: string;
    readonly configMapRef?: ConfigMapReference;
    readonly secretRef?: ConfigMapReference;
  }[];
}
/**
 * Refers to a whole ConfigMap or Secret, to one `key` for a variable, or to some `items` for a
 * volume.
 */
export interface ConfigMapReference {
  readonly name?: string;
  readonly optional?: boolean;
  readonly key?: string;
  readonly items?: readonly { readonly key: string }[];
}
export interface ResourceFieldReference {
  readonly containerName?: string;
  /** Such as `limits.cpu`. */
  readonly resource: string;
  readonly divisor?: string;
}
export interface SecurityContext {
  readonly runAsUser?: number;
  readonly runAsGroup?: number;
  readonly runAsNonRoot?: boolean;
  readonly seccompProfile?: SecurityProfile;
  readonly appArmorProfile?: SecurityProfile;
}
interface SecurityProfile {
  readonly type: string;
  /** Set exactly if the type is `Localhost`. */
  readonly localhostProfile?: string;
}
export interface LifecycleHandler extends Pick<Probe, 'exec' | 'httpGet'> {
  readonly sleep?: { readonly seconds: number };
}
export interface ExecAction {
  readonly command?: readonly string[];
}
export interface Probe {
  readonly exec?: ExecAction;
  /** `port` is a number or a name. */
  readonly httpGet?: {
    readonly scheme?: string;
    readonly httpHeaders?: readonly { readonly name: string; readonly value: string }[];
    readonly path?: string;
    readonly port: number | string;
  };
  readonly tcpSocket?: { readonly port: number | string };
  readonly grpc?: { readonly port: number };
  readonly initialDelaySeconds?: number;
  readonly periodSeconds?: number;
  readonly timeoutSeconds?: number;
  readonly successThreshold?: number;
  readonly failureThreshold?: number;
  readonly terminationGracePeriodSeconds?: number;
}
export interface ContainerStatus {
  readonly name: string;
  readonly ready: boolean;
  readonly started?: boolean;
  readonly restartCount: number;
  readonly image: string;
  readonly imageID: string;
  readonly containerID?: string;
  readonly state: ContainerState;
  readonly lastState: ContainerState;
  /** What the container runs with, and the requests that the kubelet has reserved for it. */
  readonly resources?: Resources;
  readonly allocatedResources?: ResourceList;
}
export interface ContainerState {
  readonly waiting?: { readonly reason?: string; readonly message?: string };
  readonly running?: { readonly startedAt: string };
  readonly terminated?: {
    readonly exitCode: number;
    readonly signal?: number;
    readonly reason?: string;
    readonly message?: string;
    readonly startedAt?: string;
    readonly finishedAt?: string;
    readonly containerID?: string;
  };
}

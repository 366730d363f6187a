/** Describes the fields of the control plane, the cloud and the storage. */

import { type FieldGroup, getActionPaths } from './fieldGroup';

export const KUBERNETES_FIELDS: readonly FieldGroup[] = [
  {
    title: 'API server',
    paths: ['cluster.apiserver'],
    fields: {
      replicas:
        'The number of API servers. They share one address, which passes a request on to the next if one refuses the connection.',
      flags:
        "Real flag names with their values, or a pasted command line. They override kubeadm's defaults, `null` removes a flag, and one whose effect is not simulated gets a warning.",
      flagsOf: 'Flags for individual servers, such as `apiserver-2`, in the same forms.',
      tokens: 'The contents of the token file. This also sets `--token-auth-file`.',
      audit: 'The audit policy. This also sets `--audit-policy-file`.',
      'audit.apiVersion': 'Accepted so that you can paste a real policy.',
      'audit.kind': 'Accepted so that you can paste a real policy.',
      'audit.omitStages': 'The stages for which no request is logged.',
      'audit.rules': 'The first rule that matches a request applies.',
      'audit.rules.level': 'How much of a matching request is logged.',
      'audit.rules.users': 'The users that the rule matches.',
      'audit.rules.userGroups': 'The groups that the rule matches.',
      'audit.rules.verbs': 'The verbs that the rule matches.',
      'audit.rules.namespaces': 'The namespaces that the rule matches.',
      'audit.rules.resources': 'The resources that the rule matches.',
      'audit.rules.resources.group': 'The API group. The core group is `""`.',
      'audit.rules.resources.resources': 'Resources of that group, such as `configmaps`.',
      'audit.rules.resources.resourceNames': 'The names of individual objects.',
      'audit.rules.nonResourceURLs': 'Other paths that the rule matches, such as `/readyz*`.',
      'audit.rules.omitStages': 'The stages that this rule does not log.',
    },
  },
  {
    title: 'Controller manager',
    paths: ['cluster.controllers'],
    fields: {
      replicas: 'The number of instances. One is active, and the others are on standby.',
      flags: 'Flags of kube-controller-manager, written like those of the API server.',
      mirrorOn:
        'One node for each replica. That node gets a mirror pod, which shows the command line.',
      syncTime:
        'The delay between a worker reading its caches and acting, by controller. The default is `200us`.',
      watchDelay: 'How far a cache lags behind the API server, as in an overloaded cluster.',
      'watchDelay.pods': 'The lag of the cache of pods.',
      custom:
        'Your own controllers. Each is a rule with exactly one of `create`, `patch` and `delete`.',
      'custom.name': "The controller's name, which ends in `-controller`.",
      'custom.watch': 'The kind of object that it watches.',
      'custom.if':
        'A CEL expression about `object`. The rule applies only to objects for which it is true.',
      'custom.create': 'The manifest of an object to create for each watched object.',
      'custom.create.kind': 'The kind of the new object.',
      'custom.create.metadata': 'The metadata of the new object.',
      'custom.create.metadata.name': 'The name of the new object.',
      'custom.create.metadata.namespace':
        "Its namespace, only if the watched kind has none. Otherwise it is created in its owner's namespace.",
      'custom.patch': 'The fields to set on the watched object.',
      'custom.delete': 'Deletes the watched object.',
    },
  },
  {
    title: 'Control plane nodes',
    paths: ['cluster.controlPlane'],
    fields: {
      nodes: 'The number of control plane nodes.',
      name: "The first node's name: `cp-1`, `controlplane` (whose peers are `controlplane2` and `controlplane3`), or for a single node `server`.",
      terminal: 'The machine on which the terminal starts, instead of the workstation.',
      empty:
        'With `true`, the programs are installed, but you build the cluster. Empty machines cannot have `cloud`, `storage` or external etcd.',
      bare: 'With `true`, the machines are empty and have no programs either.',
      practice:
        "With `true`, apt has its package list and holds nothing, workers have the administrator's kubeconfig, and downloads are answered.",
      memory: 'The memory of each control plane node.',
      etcd: '`stacked` runs a member on each control plane node. `external` uses the members of `cluster.etcd`, whose hosts have no files.',
      age: 'How long ago the certificates were issued, in `d` or `s`.',
      spares: 'Machines that run nothing until `kubeadm join`.',
      zones: 'One zone for each control plane node.',
    },
  },
  {
    title: 'Cloud provider',
    paths: ['cluster.cloud', ...getActionPaths('cloud')],
    fields: {
      region: "The name of the provider's region.",
      latency: 'How long each call to the provider takes.',
      provisioning: 'The extra time that a load balancer or a volume takes.',
      outage: 'With `true`, every call fails. Existing resources stay.',
      rights:
        'The rights to `machines`, `routes`, `loadBalancers` and `volumes`. With `denied`, calls fail, and with `hidden`, the provider reports that nothing exists.',
      quota: 'The most `loadBalancers`, `routes` and `volumes`. `null` is unlimited.',
      carriesTraffic:
        'With `true`, the users of a Service of type LoadBalancer enter through its load balancer, and fail while there is none.',
      replicas:
        'The number of cloud-controller-manager instances. With 0, no node is ever initialized.',
      flags: 'Flags of cloud-controller-manager.',
    },
  },
  {
    title: 'Storage',
    paths: ['cluster.storage'],
    fields: {
      driver: 'What provides the volumes.',
      volumeBindingMode:
        'Whether the default class binds a claim immediately, or when a pod first uses it.',
      reclaimPolicy: 'What becomes of a volume of the default class when its claim is deleted.',
      className: 'Names the default class, so that your manifests can have their own `standard`.',
      isDefaultClass: 'With `false`, a claim without a class waits for a volume without one.',
      otherProvisioners:
        'The driver also serves the classes of these provisioners, such as `ebs.csi.aws.com`. It does not apply to `in-tree`.',
      fileShares:
        'With `true`, a `ReadWriteMany` or `ReadOnlyMany` claim gets an NFS volume instead of a disk. It does not apply to `in-tree`.',
    },
  },
];

/** `kubectl expose` (kubectl pkg/cmd/expose, pkg/polymorphichelpers). */

import type { Fields } from '../../../base/kernel/json';
import type { Kind } from '../../../control-plane/apiserver/kinds/kind';
import { getApiGroup } from '../../../kube/api/api';
import type { KubeObject, LabelSelector, Pod } from '../../../kube/api/types';
import {
  applyOverrides,
  buildObject,
  createOrFail,
  GENERATOR_FLAGS,
  getBuiltInKind,
  OVERRIDE_FLAGS,
  omitEmpty,
  parseIntOrString,
  toTextFlags,
} from './generators';
import { fetchNamedObjects } from './patchHelpers';
import { fatal, type Program, type Shell } from './program';
import { FILE_FLAGS, type ResourceInfo } from './resources';
import { createResultPrinter, getListFlag, parseLabels, withFlagValidation } from './writeHelpers';

/** The spec fields that `expose` reads; each exposable kind has some of them. */
interface ExposableSpec {
  readonly selector?: LabelSelector;
  readonly template?: { readonly spec: Pod['spec'] };
  readonly containers?: Pod['spec']['containers'];
  readonly ports?: readonly { readonly port: number; readonly protocol?: string }[];
}

function getServiceSelector({ kind, object }: ResourceInfo, { selector }: ExposableSpec): Fields {
  const failNoSelector = (reason: string) =>
    fatal(`couldn't retrieve selectors via --selector flag or introspection: ${reason}`);
  if (kind.kind === 'Pod')
    return (
      omitEmpty(object.metadata.labels ?? {}) ??
      failNoSelector('the pod has no labels and cannot be exposed')
    );
  // The selector of a Service or a ReplicationController is a plain map.
  if (kind.apiVersion === 'v1')
    return omitEmpty({ ...selector }) ?? failNoSelector('the service has no pod selector set');
  if (Object.keys(selector?.matchLabels ?? {}).length === 0)
    failNoSelector(`invalid ${kind.kind.toLowerCase()}: no selectors, therefore cannot be exposed`);
  const terms = (selector?.matchExpressions ?? []).map(
    ({ key, operator, values = [] }) =>
      `{Key:${key} Operator:${operator} Values:[${values.join(' ')}]}`,
  );
  if (terms.length > 0)
    failNoSelector(
      `couldn't convert expressions - "[${terms.join(' ')}]" to map-based selector format`,
    );
  return selector?.matchLabels ?? {};
}

const parsePort = (text: string) =>
  /^[+-]?\d+$/.test(text) ? Number(text) : fatal(`strconv.Atoi: parsing "${text}": invalid syntax`);

/** Returns one port per number and protocol. Ports get names only if there are several. */
function getServicePorts(shell: Shell, spec: ExposableSpec): Fields[] {
  const declaredPorts =
    spec.ports ??
    (spec.template?.spec.containers ?? spec.containers ?? []).flatMap(({ ports = [] }) =>
      ports.map(({ containerPort: port, protocol }) => ({ port, protocol })),
    );
  const numbers = shell.hasFlag('port')
    ? getListFlag(shell, 'port').map(parsePort)
    : [...new Set(declaredPorts.map(({ port }) => port))];
  return numbers.flatMap((port, i) => {
    const declaredProtocols = declaredPorts
      .filter((declared) => declared.port === port)
      .map(({ protocol = 'TCP' }) => protocol);
    const protocols = shell.hasFlag('protocol')
      ? [shell.getString('protocol')]
      : (omitEmpty(declaredProtocols) ?? ['TCP']);
    const getName = (protocol: string) => {
      if (protocols.length > 1) return `port-${i + 1}-${protocol.toLowerCase()}`;
      return numbers.length > 1 ? `port-${i + 1}` : undefined;
    };
    return protocols.map((protocol) => ({
      name: getName(protocol),
      port,
      protocol,
      targetPort: parseIntOrString(shell.getString('target-port') || String(port)),
    }));
  });
}

const EXPOSABLE_KINDS = ['Pod', 'Service', 'ReplicationController', 'Deployment', 'ReplicaSet'];

const MAX_SERVICE_NAME_CHARS = 63;

function buildService(shell: Shell, serviceKind: Kind, info: ResourceInfo): KubeObject {
  const { object, namespace } = info;
  const { spec } = object as unknown as { spec: ExposableSpec };
  const getOptionalFlag = (flag: string) => shell.getString(flag) || undefined;
  const selector = getOptionalFlag('selector')
    ? parseLabels(shell.getString('selector'))
    : getServiceSelector(info, spec);
  const ports = omitEmpty(getServicePorts(shell, spec));
  if (ports === undefined && getOptionalFlag('cluster-ip') !== 'None')
    fatal("couldn't find port via --port flag or introspection");
  const name = getOptionalFlag('name') ?? info.name.slice(0, MAX_SERVICE_NAME_CHARS);
  const labels = getOptionalFlag('labels')
    ? parseLabels(shell.getString('labels'))
    : object.metadata.labels;
  const type = getOptionalFlag('type');
  return buildObject(shell, serviceKind, name, {
    metadata: { labels, ...(namespace !== shell.namespace && { namespace }) },
    spec: {
      ports,
      selector,
      type,
      clusterIP: getOptionalFlag('cluster-ip'),
      externalIPs: getOptionalFlag('external-ip')?.split(','),
      loadBalancerIP: type === 'LoadBalancer' ? getOptionalFlag('load-balancer-ip') : undefined,
      sessionAffinity: getOptionalFlag('session-affinity'),
    },
    status: { loadBalancer: {} },
  });
}

function* runExpose(shell: Shell): Program {
  const serviceKind = getBuiltInKind('Service');
  const typedShell = { ...shell, hasTypedObjects: true };
  const print = createResultPrinter(typedShell);
  // For `expose`, --selector is the new Service's selector. Hide it from `fetchNamedObjects`, which
  // would use it to filter objects.
  const getStringWithoutSelector: Shell['getString'] = (flag, fallback) =>
    flag === 'selector' ? '' : shell.getString(flag, fallback);
  for (const info of yield* fetchNamedObjects({ ...shell, getString: getStringWithoutSelector })) {
    const { kind } = info;
    const isCustomKind = kind.type === '';
    if (isCustomKind || !EXPOSABLE_KINDS.includes(kind.kind))
      fatal(
        `cannot expose a ${[kind.kind, getApiGroup(kind.apiVersion)].filter(Boolean).join('.')}`,
      );
    const service = applyOverrides(shell, serviceKind, buildService(shell, serviceKind, info));
    const created = yield* createOrFail(typedShell, serviceKind, service, 'kubectl-expose');
    print(serviceKind, created, 'exposed');
  }
}

export const EXPOSE_COMMAND = withFlagValidation({
  name: 'expose',
  description: 'Make a Service for the pods of an object',
  usage: 'TYPE NAME [--port=N] [--target-port=N] [--type=TYPE]',
  flags: {
    ...GENERATOR_FLAGS,
    ...FILE_FLAGS,
    ...OVERRIDE_FLAGS,
    ...toTextFlags(
      'port target-port protocol name type selector labels,l cluster-ip external-ip load-balancer-ip session-affinity',
    ),
  },
  run: runExpose,
});

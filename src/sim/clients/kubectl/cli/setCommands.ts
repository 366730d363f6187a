/** `kubectl scale` and `kubectl set` (kubectl pkg/cmd/scale, pkg/cmd/set). */

import { applyMergePatch, type Fields, isJsonObject } from '../../../base/kernel/json';
import { POD_SPEC_PATHS } from '../../../control-plane/apiserver/kinds/gatedRules';
import { canonicalizeQuantity, getQuantityError } from '../../../kube/api/quantity';
import type { KubeObject } from '../../../kube/api/types';
import { createRequestError } from '../errors';
import {
  createObjectPatch,
  getResourcesAndPairs,
  loadTargetObjects,
  MERGE_PATCH_HEADERS,
  patchObject,
  resolveExplicitTargets,
} from './patchHelpers';
import {
  type FlagSpecs,
  failNotModeled,
  fatal,
  hasManifests,
  type Program,
  type Shell,
  sendRequest,
  sendRequestOrFail,
  sleep,
} from './program';
import {
  buildTargetPath,
  fetchObjects,
  getDryRunMode,
  OUTPUT_FLAGS,
  printResult,
  type ResourceInfo,
  SELECTION_FLAGS,
  WRITE_FLAGS,
} from './resources';
import {
  getDurationFlag,
  getNumberFlag,
  trackFailures,
  type ValidatedCommandSpec,
  withFlagValidation,
} from './writeHelpers';

function* runScale(shell: Shell): Program {
  const replicas = getNumberFlag(shell, 'replicas', -1);
  const expected = getNumberFlag(shell, 'current-replicas', -1);
  const version = shell.getString('resource-version');
  if (replicas < 0)
    fatal('The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0');
  if (expected < -1) fatal('The --current-replicas must specify an integer of -1 or greater');
  const dryRun = getDryRunMode(shell);
  const errors: Parameters<Shell['fail']>[0][] = [];
  const objects = yield* fetchObjects(
    { ...shell, fail: (error) => errors.push(error) },
    yield* resolveExplicitTargets(shell, shell.args),
  );
  const messages = errors.map((error) =>
    typeof error === 'string'
      ? error
      : error.status && [error.context, error.status.message].filter(Boolean).join(': '),
  );
  const reportsErrorsAlone = errors.length > 0 && shell.hasChange('kubectlScaleNotFound');
  if (objects.length === 0 && !messages.includes(null) && !reportsErrorsAlone)
    fatal(['no objects passed to scale', ...messages].join(' '));
  if (version !== '' && objects.length > 1)
    fatal('cannot use --resource-version with multiple resources');
  for (const info of objects) {
    if (dryRun !== 'client') {
      const path = `${buildTargetPath(shell, info)}/scale`;
      const write = { path: `${path}${dryRun === 'server' ? '?dryRun=All' : ''}` };
      const body = { spec: { replicas } };
      const hasPrecondition = expected >= 0 || version !== '';
      let response = yield* sendRequest(
        shell,
        hasPrecondition
          ? { method: 'GET', path }
          : { method: 'PATCH', ...write, headers: MERGE_PATCH_HEADERS, body },
      );
      if (hasPrecondition && response.error === '') {
        const currentScale = response.body as KubeObject & {
          readonly spec: { readonly replicas?: number };
        };
        const [count, { resourceVersion }] = [
          currentScale.spec.replicas ?? 0,
          currentScale.metadata,
        ];
        if (expected >= 0 && count !== expected)
          fatal(`Expected replicas to be ${expected}, was ${count}`);
        if (version !== '' && version !== resourceVersion)
          fatal(`Expected resource version to be ${version}, was ${resourceVersion}`);
        response = yield* sendRequest(shell, {
          method: 'PUT',
          ...write,
          body: { ...currentScale, ...body },
        });
      }
      if (response.error !== '') fatal(createRequestError(response));
      if (dryRun === 'none') yield* waitForScale(shell, path, replicas);
    }
    // kubectl knows the place of the count only in the groups `apps` and core.
    const showsNewCount =
      shell.hasChange('kubectlScaledOutput') && /^(apps\/)?v1$/.test(info.kind.apiVersion);
    const printed = showsNewCount
      ? applyMergePatch(info.object, { spec: { replicas } })
      : info.object;
    printResult(shell, info.kind, printed as KubeObject, 'scaled');
  }
  for (const error of errors) shell.fail(error);
}

/** With `--timeout`, polls every second until the workload has that many pods. */
function* waitForScale(shell: Shell, path: string, replicas: number): Program {
  const timeout = getDurationFlag(shell, 'timeout');
  const deadline = shell.now() + timeout / 1_000;
  while (timeout > 0) {
    const scale = yield* sendRequestOrFail<{ status: { replicas: number } }>(shell, {
      method: 'GET',
      path,
    });
    if (scale.status.replicas === replicas) return;
    if (shell.now() >= deadline) fatal('context deadline exceeded');
    yield* sleep(1_000_000);
  }
}

/** A container in a copied object, mutated in place. One read from a file may hold anything. */
type Container = Record<string, unknown>;

function toObjectList(list: unknown): Container[] {
  return Array.isArray(list) ? list.filter(isJsonObject) : [];
}

/** Calls `change` on a copy of each pod spec, and patches the objects that changed. */
function* updatePodSpecs(
  shell: Shell,
  objects: readonly ResourceInfo[],
  messages: { readonly operation: string; readonly errorPrefix: string },
  change: (spec: Container, info: ResourceInfo) => void,
): Program {
  for (const info of objects) {
    const { kind, apiVersion } = info.kind;
    // The JSON round trip gives each container its own copy of any shared value.
    const desired = JSON.parse(JSON.stringify(info.object)) as KubeObject;
    // kubectl does not look into a PodTemplate.
    const spec = (kind === 'PodTemplate' ? undefined : POD_SPEC_PATHS[kind])?.reduce<unknown>(
      (item, key) => (isJsonObject(item) ? item[key] : undefined),
      desired,
    );
    if (!isJsonObject(spec)) {
      shell.fail(
        `error: ${info.kind.resource}/${info.name} the object is not a pod or does not have a pod template: *${apiVersion.split('/').at(-1)}.${kind}`,
      );
      continue;
    }
    change(spec, info);
    if (JSON.stringify(desired) === JSON.stringify(info.object)) continue;
    if (Object.keys(createObjectPatch(info, desired)).length > 0)
      yield* patchObject(shell, info, { ...messages, desired, manager: 'kubectl-set' });
  }
}

/** One object that cannot be read keeps the others from being changed. */
function* loadAllOrNone(shell: Shell, args: readonly string[]): Program<ResourceInfo[]> {
  const trackingShell = trackFailures(shell);
  const objects = yield* loadTargetObjects(trackingShell, args);
  return trackingShell.hasFailed() ? [] : objects;
}

function* setImage(shell: Shell): Program {
  const [args, pairs] = getResourcesAndPairs(shell, 'image');
  const invalidPairs = pairs.filter((pair) => !pair.includes('='));
  if (invalidPairs.length > 0) fatal(`invalid image format: ${invalidPairs.join(', ')}`);
  const objects = yield* loadTargetObjects({ ...shell, fail: fatal }, args);
  if (pairs.length === 0) fatal('at least one image update is required');
  if (pairs.length > 1 && pairs.some((pair) => pair.startsWith('*=')))
    fatal(
      'all containers are already specified by *, but saw more than one container_name=container_image pairs',
    );
  const messages = {
    operation: 'image updated',
    errorPrefix: 'failed to patch image update to pod template:',
  };
  yield* updatePodSpecs(shell, objects, messages, (spec) => {
    for (const pair of pairs) {
      const [name = '', ...image] = pair.split('=');
      const matching = [
        ...toObjectList(spec.initContainers),
        ...toObjectList(spec.containers),
      ].filter((candidate) => name === '*' || candidate.name === name);
      if (matching.length === 0) shell.fail(`error: unable to find container named "${name}"`);
      for (const container of matching) container.image = image.join('=');
    }
  });
}

/** Returns the containers that match `-c`, where `*` is a wildcard. */
function selectContainers(shell: Shell, spec: Container): Container[] {
  const parts = shell.getString('containers', '*').split('*');
  const matchesPattern = (name: string) => {
    if (parts.length === 1) return name === parts[0];
    let position = 0;
    for (const part of parts) {
      const next = name.indexOf(part, position);
      if (next < 0) return false;
      position = next + part.length;
    }
    return name.startsWith(parts[0] ?? '') && name.endsWith(parts.at(-1) ?? '');
  };
  return [...toObjectList(spec.initContainers), ...toObjectList(spec.containers)].filter(
    ({ name }) => matchesPattern(String(name)),
  );
}

function parseResourceList(text: string): Fields {
  return Object.fromEntries(
    text.split(',').map((pair) => {
      const [name, amount, extra] = pair.split('=');
      if (amount === undefined || extra !== undefined)
        return fatal(`Invalid argument syntax ${pair}, expected <resource>=<value>`);
      if (getQuantityError(amount) !== '') fatal(getQuantityError(amount));
      return [name, canonicalizeQuantity(amount)];
    }),
  );
}

function* setResources(shell: Shell): Program {
  const trackingShell = trackFailures(shell);
  const objects = yield* loadTargetObjects(trackingShell, shell.args);
  if (trackingShell.hasFailed()) return;
  const setFlags = ['limits', 'requests'].filter((flag) => shell.getString(flag) !== '');
  if (setFlags.length === 0)
    fatal('you must specify an update to requests or limits (in the form of --requests/--limits)');
  const patch = Object.fromEntries(
    setFlags.map((flag) => [flag, parseResourceList(shell.getString(flag))]),
  );
  const messages = {
    operation: 'resource requirements updated',
    errorPrefix: 'failed to patch resources update to pod template',
  };
  yield* updatePodSpecs(shell, objects, messages, (spec) => {
    const containers = selectContainers(shell, spec);
    if (containers.length === 0)
      shell.fail(`error: unable to find container named ${shell.getString('containers')}`);
    for (const container of containers)
      container.resources = applyMergePatch(container.resources, patch);
  });
}

/** One variable for each key of the ConfigMap or Secret that `--from` names. */
function* loadEnvFromSource(shell: Shell): Program<Container[]> {
  const keys = shell.getStrings('keys').flatMap((keyList) => keyList.split(','));
  if (!shell.hasFlag('from'))
    return keys.length === 0
      ? []
      : fatal('when specifying --keys, a configmap or secret must be provided with --from');
  const flaglessShell: Shell = {
    ...shell,
    getBool: () => false,
    getStrings: () => [],
    getString: (flag, fallback = '') => (flag === 'selector' ? shell.getString(flag) : fallback),
    fail: fatal,
  };
  return (yield* loadTargetObjects(flaglessShell, [shell.getString('from')])).flatMap(
    ({ kind, name, object }) => {
      if (kind.kind !== 'Secret' && kind.kind !== 'ConfigMap')
        fatal('unsupported resource specified in --from');
      const ref = kind.kind === 'Secret' ? 'secretKeyRef' : 'configMapKeyRef';
      return Object.keys((object as { data?: Fields }).data ?? {})
        .filter((key) => keys.length === 0 || keys.includes(key))
        .sort()
        .map((key) => {
          const variable = key.replace(/[^a-zA-Z0-9_]/g, '_').toUpperCase();
          if (variable !== key) shell.err(`Warning: key ${key} transferred to ${variable}\n`);
          return { name: variable, valueFrom: { [ref]: { key, name } } };
        });
    },
  );
}

function formatEnvVar({ name, value = '', valueFrom }: Container): string {
  if (!isJsonObject(valueFrom)) return `${name}=${value}\n`;
  const [sourceKind, from] = Object.entries(valueFrom)[0] ?? [];
  const ref = isJsonObject(from) ? from : {};
  const source = {
    configMapKeyRef: `configmap ${ref.name}, key ${ref.key}`,
    secretKeyRef: `secret ${ref.name}, key ${ref.key}`,
    fieldRef: `field path ${ref.fieldPath}`,
    resourceFieldRef: `resource field ${ref.containerName ?? ''}${ref.resource}`,
  }[sourceKind as 'fieldRef'];
  return `# ${name} from ${source ?? 'invalid valueFrom'}\n`;
}

function* setEnv(shell: Shell): Program {
  const [args, pairs] = getResourcesAndPairs(shell, 'environment');
  if (args.length === 0 && !hasManifests(shell))
    fatal('one or more resources must be specified as <resource> <name> or <resource>/<name>');
  if (shell.getBool('list') && shell.hasFlag('output'))
    fatal('--list and --output may not be specified together');
  const removed: unknown[] = [];
  const literals: Container[] = [];
  for (const pair of [...shell.getStrings('env'), ...pairs]) {
    const [, name, value] = /^([^=]+)=(.*)$/s.exec(pair) ?? [];
    if (pair === '-') failNotModeled('variables from standard input', 'write them on the line');
    if (name !== undefined && !/^[-._a-zA-Z][-._a-zA-Z0-9]*$/.test(name))
      fatal(
        `${JSON.stringify(name)} is not a valid key name: a valid environment variable name must consist of alphabetic characters, digits, '_', '-', or '.', and must not start with a digit (e.g. 'my.env-name',  or 'MY_ENV.NAME',  or 'MyEnvName1', regex used for validation is '[-._a-zA-Z][-._a-zA-Z0-9]*')`,
      );
    if (name !== undefined) literals.push({ name, ...(value && { value }) });
    else if (pair.endsWith('-')) removed.push(pair.slice(0, -1));
    else fatal(`unknown environment variable: ${pair}`);
  }
  const added = [...literals, ...(yield* loadEnvFromSource(shell))].map((envVar) => ({
    ...envVar,
    name: `${shell.getString('prefix')}${envVar.name}`,
  }));
  const messages = {
    operation: 'env updated',
    errorPrefix: 'failed to patch env update to pod template:',
  };
  yield* updatePodSpecs(
    shell,
    yield* loadAllOrNone(shell, args),
    messages,
    (spec, { kind, name }) => {
      const containers = selectContainers(shell, spec);
      if (containers.length === 0)
        shell.err(
          `Warning: ${kind.kind}/${name} does not have any containers matching "${shell.getString('containers')}"\n`,
        );
      for (const container of containers) {
        const before = toObjectList(container.env);
        const conflict = before.find((old) =>
          added.some((envVar: Container) => envVar.name === old.name && envVar.value !== old.value),
        );
        if (conflict !== undefined && !shell.getBool('overwrite', true))
          fatal(
            `${kind.resource}/${name} '${conflict.name}' already has a value (${conflict.value ?? ''}), and --overwrite is false`,
          );
        const byName = new Map([...before, ...added].map((envVar) => [envVar.name, envVar]));
        const env = [...byName.values()].filter((envVar) => !removed.includes(envVar.name));
        if (shell.getBool('list'))
          shell.out(
            `# ${kind.kind} ${name}, container ${container.name}\n${env.map(formatEnvVar).join('')}`,
          );
        else if (env.length > 0) container.env = env;
        else delete container.env;
      }
    },
  );
}

function* setServiceAccount(shell: Shell): Program {
  const name = shell.args.at(-1) ?? fatal('serviceaccount is required');
  const messages = {
    operation: 'serviceaccount updated',
    errorPrefix: 'failed to patch ServiceAccountName',
  };
  yield* updatePodSpecs(
    shell,
    yield* loadTargetObjects(shell, shell.args.slice(0, -1)),
    messages,
    (spec) => {
      spec.serviceAccountName = name;
    },
  );
}

const SET_FLAGS: FlagSpecs = { ...SELECTION_FLAGS, ...WRITE_FLAGS, local: 'switch' };
const UNMODELED_FLAGS = ['allow-missing-template-keys'];

const COMMAND_SPECS: readonly ValidatedCommandSpec[] = [
  {
    name: 'scale',
    description: 'Set how many pods a workload is to have',
    usage: 'TYPE NAME --replicas=COUNT [--current-replicas=COUNT]',
    flags: {
      ...SELECTION_FLAGS,
      ...OUTPUT_FLAGS,
      'dry-run': 'optional',
      replicas: 'text',
      'current-replicas': 'text',
      'resource-version': 'text',
      timeout: 'text',
    },
    unmodeledFlags: UNMODELED_FLAGS,
    numericFlags: ['replicas', 'current-replicas'],
    requiredFlags: ['replicas'],
    run: runScale,
  },
  {
    name: 'set image',
    description: 'Give containers another image',
    usage: 'TYPE NAME CONTAINER=IMAGE…',
    flags: SET_FLAGS,
    unmodeledFlags: UNMODELED_FLAGS,
    run: setImage,
  },
  {
    name: 'set resources',
    description: 'Give containers other requests and limits',
    usage: 'TYPE NAME [--requests=cpu=…,memory=…] [--limits=…]',
    flags: { ...SET_FLAGS, 'containers,c': 'text', limits: 'text', requests: 'text' },
    unmodeledFlags: UNMODELED_FLAGS,
    run: setResources,
  },
  {
    name: 'set env',
    description: 'Set, take away or list the variables of containers',
    usage: 'TYPE NAME KEY=VALUE… KEY-… [--from=configmap/NAME] [--list]',
    flags: {
      ...SET_FLAGS,
      ...{ 'containers,c': 'text', 'env,e': 'list', from: 'text', keys: 'list' },
      ...{ prefix: 'text', list: 'switch', overwrite: 'switch' },
    },
    unmodeledFlags: [...UNMODELED_FLAGS, 'resolve'],
    run: setEnv,
  },
  {
    name: 'set serviceaccount',
    aliases: ['set sa'],
    description: "Let a workload's pods run under another service account",
    usage: 'TYPE NAME SERVICE_ACCOUNT',
    flags: SET_FLAGS,
    unmodeledFlags: UNMODELED_FLAGS,
    run: setServiceAccount,
  },
];

export const SET_COMMANDS = COMMAND_SPECS.map(withFlagValidation);

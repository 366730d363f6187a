import { canonicalQuantity, quantityError } from '../../../kube/quantity';
import type { KubeObject } from '../../../kube/types';
import { isFields, mergePatched } from '../../apiserver/sim/patching';
import { refusedWith } from '../sim/complaints';
import type { Fields } from '../sim/threeWayPatch';
import { alter, difference, MERGE, meant, objectsAndPairs, present, wholeFlag } from './altering';
import {
  attempt,
  type Flags,
  fatal,
  type KubectlCommand,
  notModelled,
  type Program,
  type Shell,
} from './program';
import {
  CHOOSING_FLAGS,
  dryRunOf,
  type Found,
  OUTPUT_FLAGS,
  objectsOf,
  pathTo,
  printDone,
  WRITING_FLAGS,
} from './resources';

/** How many pods a workload has, and what its template says (kubectl pkg/cmd/scale, pkg/cmd/set). */

function* scale(shell: Shell): Program {
  const replicas = wholeFlag(shell, 'replicas', -1);
  const expected = wholeFlag(shell, 'current-replicas', -1);
  const version = shell.text('resource-version');
  if (!shell.has('replicas')) fatal('required flag(s) "replicas" not set');
  if (replicas < 0)
    fatal('The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0');
  if (expected < -1) fatal('The --current-replicas must specify an integer of -1 or greater');
  const dryRun = dryRunOf(shell);
  const faults: Parameters<Shell['fail']>[0][] = [];
  const all = yield* objectsOf(
    { ...shell, fail: (fault) => faults.push(fault) },
    yield* meant(shell, shell.args),
  );
  const said = faults.map((one) => (typeof one === 'string' ? one : one.status?.message));
  if (all.length === 0 && !said.includes(undefined))
    fatal(['no objects passed to scale', ...said].join(' '));
  if (version !== '' && all.length > 1)
    fatal('cannot use --resource-version with multiple resources');
  for (const found of all) {
    if (dryRun !== 'client') {
      const path = `${pathTo(shell, found)}/scale`;
      const write = { path: `${path}${dryRun === 'server' ? '?dryRun=All' : ''}` };
      const body = { spec: { replicas } };
      const isGuarded = expected >= 0 || version !== '';
      let heard = yield* attempt(
        shell,
        isGuarded ? { method: 'GET', path } : { method: 'PATCH', ...write, headers: MERGE, body },
      );
      if (isGuarded && heard.error === '') {
        const now = heard.body as KubeObject & { readonly spec: { readonly replicas?: number } };
        const [count, { resourceVersion }] = [now.spec.replicas ?? 0, now.metadata];
        if (expected >= 0 && count !== expected)
          fatal(`Expected replicas to be ${expected}, was ${count}`);
        if (version !== '' && version !== resourceVersion)
          fatal(`Expected resource version to be ${version}, was ${resourceVersion}`);
        heard = yield* attempt(shell, { method: 'PUT', ...write, body: { ...now, ...body } });
      }
      if (heard.error !== '') fatal(refusedWith(heard));
    }
    printDone(shell, found.kind, found.object, 'scaled');
  }
  for (const fault of faults) shell.fail(fault);
}

/** A container of a copy, to be changed in place. A file's may hold anything. */
type Container = Record<string, unknown>;

const TEMPLATE = ['spec', 'template', 'spec'];
const POD_SPECS: Readonly<Record<string, readonly string[]>> = {
  ...{ Pod: ['spec'], CronJob: ['spec', 'jobTemplate', ...TEMPLATE], Job: TEMPLATE },
  ...{ Deployment: TEMPLATE, ReplicaSet: TEMPLATE, ReplicationController: TEMPLATE },
  ...{ StatefulSet: TEMPLATE, DaemonSet: TEMPLATE },
};

function mapsIn(list: unknown): Container[] {
  return Array.isArray(list) ? list.filter(isFields) : [];
}

/** Lets `change` work on a copy of each pod spec, and sends what it has changed. */
function* setInPods(
  shell: Shell,
  all: readonly Found[],
  words: { readonly done: string; readonly failing: string },
  change: (spec: Container, found: Found) => void,
): Program {
  for (const found of all) {
    const { kind, apiVersion } = found.kind;
    // Through its text, so that containers which share a part get one each.
    const wanted = JSON.parse(JSON.stringify(found.object)) as KubeObject;
    const spec = POD_SPECS[kind]?.reduce<unknown>(
      (one, key) => (isFields(one) ? one[key] : undefined),
      wanted,
    );
    if (!isFields(spec)) {
      shell.fail(
        `the object is not a pod or does not have a pod template: *${apiVersion.split('/').at(-1)}.${kind}`,
      );
      continue;
    }
    change(spec, found);
    if (JSON.stringify(wanted) === JSON.stringify(found.object)) continue;
    if (Object.keys(difference(found, wanted)).length > 0)
      yield* alter(shell, found, { ...words, wanted, manager: 'kubectl-set' });
  }
}

function* setImage(shell: Shell): Program {
  const [args, pairs] = objectsAndPairs(shell, 'image');
  const bare = pairs.filter((pair) => !pair.includes('='));
  if (bare.length > 0) fatal(`invalid image format: ${bare.join(', ')}`);
  const all = yield* present(shell, args);
  if (pairs.length === 0) fatal('at least one image update is required');
  if (pairs.length > 1 && pairs.some((pair) => pair.startsWith('*=')))
    fatal(
      'all containers are already specified by *, but saw more than one container_name=container_image pairs',
    );
  const words = { done: 'image updated', failing: 'failed to patch image update to pod template' };
  yield* setInPods(shell, all, words, (spec) => {
    for (const pair of pairs) {
      const [name = '', ...image] = pair.split('=');
      const named = [...mapsIn(spec.initContainers), ...mapsIn(spec.containers)].filter(
        (one) => name === '*' || one.name === name,
      );
      if (named.length === 0) shell.fail(`unable to find container named "${name}"`);
      for (const container of named) container.image = image.join('=');
    }
  });
}

/** Those that `-c` means, where `*` stands for anything. */
function containersOf(shell: Shell, spec: Container): Container[] {
  const parts = shell.text('containers', '*').split('*');
  const fits = (name: string) => {
    if (parts.length === 1) return name === parts[0];
    let at = 0;
    for (const part of parts) {
      const next = name.indexOf(part, at);
      if (next < 0) return false;
      at = next + part.length;
    }
    return name.startsWith(parts[0] ?? '') && name.endsWith(parts.at(-1) ?? '');
  };
  return [...mapsIn(spec.initContainers), ...mapsIn(spec.containers)].filter(({ name }) =>
    fits(String(name)),
  );
}

function amountsOf(text: string): Fields {
  return Object.fromEntries(
    text.split(',').map((pair) => {
      const [name, amount, more] = pair.split('=');
      if (amount === undefined || more !== undefined)
        return fatal(`Invalid argument syntax ${pair}, expected <resource>=<value>`);
      if (quantityError(amount) !== '') fatal(quantityError(amount));
      return [name, canonicalQuantity(amount)];
    }),
  );
}

function* setResources(shell: Shell): Program {
  const all = yield* present(shell, shell.args);
  const given = ['limits', 'requests'].filter((flag) => shell.text(flag) !== '');
  if (given.length === 0)
    fatal('you must specify an update to requests or limits (in the form of --requests/--limits)');
  const patch = Object.fromEntries(given.map((flag) => [flag, amountsOf(shell.text(flag))]));
  const words = {
    done: 'resource requirements updated',
    failing: 'failed to patch resources update to pod template',
  };
  yield* setInPods(shell, all, words, (spec) => {
    const containers = containersOf(shell, spec);
    if (containers.length === 0)
      shell.fail(`unable to find container named ${shell.text('containers')}`);
    for (const one of containers) one.resources = mergePatched(one.resources, patch);
  });
}

/** One variable for each key of the ConfigMap or Secret that `--from` names. */
function* variablesFrom(shell: Shell): Program<Container[]> {
  const keys = shell.list('keys').flatMap((one) => one.split(','));
  if (!shell.has('from'))
    return keys.length === 0
      ? []
      : fatal('when specifying --keys, a configmap or secret must be provided with --from');
  const plain: Shell = {
    ...shell,
    isOn: () => false,
    list: () => [],
    text: (_, otherwise = '') => otherwise,
    fail: fatal,
  };
  return (yield* present(plain, [shell.text('from')])).flatMap(({ kind, name, object }) => {
    if (kind.kind !== 'Secret' && kind.kind !== 'ConfigMap')
      fatal('unsupported resource specified in --from');
    const ref = kind.kind === 'Secret' ? 'secretKeyRef' : 'configMapKeyRef';
    return Object.keys((object as { data?: Fields }).data ?? {})
      .filter((key) => keys.length === 0 || keys.includes(key))
      .map((key) => ({
        name: key.replace(/[^a-zA-Z0-9_]/g, '_').toUpperCase(),
        valueFrom: { [ref]: { key, name } },
      }));
  });
}

function listed({ name, value = '', valueFrom }: Container): string {
  if (!isFields(valueFrom)) return `${name}=${value}\n`;
  const [sort, from] = Object.entries(valueFrom)[0] ?? [];
  const ref = isFields(from) ? from : {};
  const source = {
    configMapKeyRef: `configmap ${ref.name}, key ${ref.key}`,
    secretKeyRef: `secret ${ref.name}, key ${ref.key}`,
    fieldRef: `field path ${ref.fieldPath}`,
    resourceFieldRef: `resource field ${ref.containerName ?? ''}${ref.resource}`,
  }[sort as 'fieldRef'];
  return `# ${name} from ${source ?? 'invalid valueFrom'}\n`;
}

function* setEnv(shell: Shell): Program {
  const [args, pairs] = objectsAndPairs(shell, 'environment');
  if (args.length === 0 && !shell.has('filename'))
    fatal('one or more resources must be specified as <resource> <name> or <resource>/<name>');
  if (shell.isOn('list') && shell.has('output'))
    fatal('--list and --output may not be specified together');
  const removed: unknown[] = [];
  const given: Container[] = [];
  for (const pair of [...shell.list('env'), ...pairs]) {
    const [, name, value] = /^([^=]+)=(.*)$/s.exec(pair) ?? [];
    if (pair === '-') notModelled('variables from standard input', 'write them on the line');
    if (name !== undefined) given.push({ name, ...(value && { value }) });
    else if (pair.endsWith('-')) removed.push(pair.slice(0, -1));
    else fatal(`unknown environment variable: ${pair}`);
  }
  const added = [...given, ...(yield* variablesFrom(shell))].map((one) => ({
    ...one,
    name: `${shell.text('prefix')}${one.name}`,
  }));
  if (added.length + removed.length === 0 && !shell.isOn('list'))
    fatal('at least one environment variable must be provided');
  const words = { done: 'env updated', failing: 'failed to patch env update to pod template' };
  yield* setInPods(shell, yield* present(shell, args), words, (spec, { kind, name }) => {
    const containers = containersOf(shell, spec);
    if (containers.length === 0)
      shell.err(
        `Warning: ${kind.kind}/${name} does not have any containers matching "${shell.text('containers')}"\n`,
      );
    for (const container of containers) {
      const before = mapsIn(container.env);
      const taken = before.find((old) =>
        added.some((one: Container) => one.name === old.name && one.value !== old.value),
      );
      if (taken !== undefined && !shell.isOn('overwrite', true))
        fatal(
          `'${taken.name}' already has a value (${taken.value ?? ''}), and --overwrite is false`,
        );
      const byName = new Map([...before, ...added].map((one) => [one.name, one]));
      const env = [...byName.values()].filter((one) => !removed.includes(one.name));
      if (shell.isOn('list'))
        shell.out(
          `# ${kind.kind} ${name}, container ${container.name}\n${env.map(listed).join('')}`,
        );
      else if (env.length > 0) container.env = env;
      else delete container.env;
    }
  });
}

function* setServiceAccount(shell: Shell): Program {
  const name = shell.args.at(-1) ?? fatal('serviceaccount is required');
  const words = { done: 'serviceaccount updated', failing: 'failed to patch ServiceAccountName' };
  yield* setInPods(shell, yield* present(shell, shell.args.slice(0, -1)), words, (spec) => {
    spec.serviceAccountName = name;
  });
}

const SETTING_FLAGS: Flags = { ...CHOOSING_FLAGS, ...WRITING_FLAGS, local: 'switch' };
const LACKED = ['kustomize', 'k', 'record', 'template', 'allow-missing-template-keys'];

export const SET_COMMANDS: readonly KubectlCommand[] = [
  {
    name: 'scale',
    about: 'Set how many pods a workload is to have',
    usage: 'TYPE NAME --replicas=COUNT [--current-replicas=COUNT]',
    flags: {
      ...CHOOSING_FLAGS,
      ...OUTPUT_FLAGS,
      'dry-run': 'optional',
      replicas: 'text',
      'current-replicas': 'text',
      'resource-version': 'text',
    },
    lacks: [...LACKED, 'timeout'],
    run: scale,
  },
  {
    name: 'set image',
    about: 'Give containers another image',
    usage: 'TYPE NAME CONTAINER=IMAGE…',
    flags: SETTING_FLAGS,
    lacks: LACKED,
    run: setImage,
  },
  {
    name: 'set resources',
    about: 'Give containers other requests and limits',
    usage: 'TYPE NAME [--requests=cpu=…,memory=…] [--limits=…]',
    flags: { ...SETTING_FLAGS, 'containers,c': 'text', limits: 'text', requests: 'text' },
    lacks: LACKED,
    run: setResources,
  },
  {
    name: 'set env',
    about: 'Set, take away or list the variables of containers',
    usage: 'TYPE NAME KEY=VALUE… KEY-… [--from=configmap/NAME] [--list]',
    flags: {
      ...SETTING_FLAGS,
      ...{ 'containers,c': 'text', 'env,e': 'list', from: 'text', keys: 'list' },
      ...{ prefix: 'text', list: 'switch', overwrite: 'switch' },
    },
    lacks: [...LACKED, 'resolve'],
    run: setEnv,
  },
  {
    name: 'set serviceaccount',
    aliases: ['set sa'],
    about: "Let a workload's pods run under another service account",
    usage: 'TYPE NAME SERVICE_ACCOUNT',
    flags: SETTING_FLAGS,
    lacks: LACKED,
    run: setServiceAccount,
  },
];

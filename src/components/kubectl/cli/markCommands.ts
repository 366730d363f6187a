import { pathOf } from '../../../kube/api';
import type { Ask } from '../../../kube/client/apiClient';
import { readSelector } from '../../../kube/labelSelectors';
import type { KubeObject, Node } from '../../../kube/types';
import { labelValue, qualifiedName } from '../../apiserver/kinds/metadataRules';
import { aggregate } from '../../apiserver/sim/admission/plugin';
import { mergePatched } from '../../apiserver/sim/patching';
import { groupOf } from '../../apiserver/sim/status';
import { sorted, urge } from '../sim/drain';
import { STRATEGIC } from '../sim/errands';
import type { Leaving } from '../types';
import { alter, MERGE, objectsAndPairs, present, relayed } from './altering';
import { entriesOf } from './describe/describeLayout';
import {
  attempt,
  type Flags,
  fatal,
  type KubectlCommand,
  type Program,
  type Shell,
  sleep,
  terminalOf,
} from './program';
import {
  CHOOSING_FLAGS,
  dryRunOf,
  type Found,
  kindCalled,
  pathTo,
  printDone,
  WRITING_FLAGS,
} from './resources';
import { checked, durationOf, misused, noting, numberOf, type Writer } from './writes';

/** Labels, annotations and taints; closing and emptying nodes (kubectl pkg/cmd/label, annotate, taint, drain). */

/** By key; null = it is taken away. */
function changesOf(pairs: readonly string[], what: 'label' | 'annotation') {
  const changes = new Map<string, string | null>();
  for (const pair of pairs) {
    const [, key = pair.slice(0, -1), value = null] = /^([^=]*)=(.*)$/s.exec(pair) ?? [];
    if (what === 'label' && value !== null) {
      if (value.includes('=')) fatal(`invalid label spec: ${pair}`);
      const faults = labelValue(value);
      if (faults.length > 0)
        fatal(`invalid label value: ${JSON.stringify(pair)}: ${faults.join(';')}`);
    }
    if (changes.has(key) && (changes.get(key) === null) !== (value === null))
      fatal(
        what === 'label'
          ? 'can not both modify and remove a label in the same command'
          : `can not both modify and remove the following annotation(s) in the same command: ${key}`,
      );
    changes.set(key, value);
  }
  return [...changes];
}

function* mark(shell: Shell, what: 'label' | 'annotation'): Program {
  const [args, pairs] = objectsAndPairs(shell, what);
  const changes = changesOf(pairs, what);
  const [isList, mayOverwrite] = [shell.isOn('list'), shell.isOn('overwrite')];
  if (args.length === 0 && !shell.has('filename'))
    fatal('one or more resources must be specified as <resource> <name> or <resource>/<name>');
  if (changes.length === 0 && !isList) fatal(`at least one ${what} update is required`);
  if (isList && shell.has('output')) fatal('--list and --output may not be specified together');
  const all = yield* present(shell, args);
  const isSingle = all.length === 1 && !shell.isOn('all') && !shell.has('selector');
  const resourceVersion = shell.text('resource-version');
  if (resourceVersion !== '' && all.length > 0 && !isSingle)
    fatal('--resource-version may only be used with a single resource');
  for (const found of all) {
    const field = `${what}s` as const;
    const before = new Map(Object.entries(found.object.metadata[field] ?? {}));
    const real = changes.filter(([key, value]) => value !== (before.get(key) ?? null));
    const taken = real
      .filter(([key, value]) => value !== null && before.has(key) && !mayOverwrite)
      .filter(([key]) => what === 'label' || key !== 'kubernetes.io/change-cause')
      .map(([key]) => `'${key}' already has a value (${before.get(key)})`);
    if (taken.length > 0) {
      if (what === 'label') for (const one of taken) shell.fail(`${one}, and --overwrite is false`);
      else
        shell.fail(
          `--overwrite is false but found the following declared annotation(s): ${taken.join('; ')}`,
        );
      continue;
    }
    const metadata = {
      ...(real.length > 0 && { [field]: Object.fromEntries(real) }),
      ...(resourceVersion !== '' && { resourceVersion }),
    };
    const body = Object.keys(metadata).length === 0 ? {} : { metadata };
    const wanted = mergePatched(found.object, body) as KubeObject;
    if (isList) {
      const { apiVersion, kind } = found.kind;
      if (!isSingle)
        shell.out(`Listing ${field} for ${kind}.${groupOf(apiVersion)}/${found.name}:\n`);
      for (const [key, value] of entriesOf(wanted.metadata[field]))
        shell.out(`${isSingle ? '' : ' '}${key}=${value}\n`);
      continue;
    }
    for (const [key, value] of what === 'label' ? changes : [])
      if (value === null && !before.has(key)) shell.out(`label "${key}" not found.\n`);
    // kubectl goes by whether the object's text has become shorter.
    const isShorter = JSON.stringify(wanted).length < JSON.stringify(found.object).length;
    const labelled = real.length === 0 ? 'not ' : isShorter && !mayOverwrite ? 'un' : '';
    yield* alter(shell, found, {
      wanted,
      done: what === 'label' ? `${labelled}labeled` : 'annotated',
      manager: what === 'label' ? 'kubectl-label' : 'kubectl-annotate',
      patch: { headers: MERGE, body },
    });
  }
}

interface Taint {
  readonly key: string;
  readonly value?: string;
  /** '' = any, of one that is taken away. */
  readonly effect: string;
}

function taintOf(written: string): Taint {
  const wrong = (text: string) => misused('taint', text);
  const spec = written.replace(/-$/, '');
  const [pair = '', effect, more] = spec.split(':');
  const [key = '', value = '', rest] = effect === undefined ? [pair] : pair.split('=');
  if (more !== undefined) wrong(`invalid taint spec: ${spec}`);
  if (effect !== undefined && !['NoSchedule', 'PreferNoSchedule', 'NoExecute'].includes(effect))
    wrong(`invalid taint effect: ${effect}, unsupported taint effect`);
  if (rest !== undefined) wrong(`invalid taint spec: ${spec}`);
  for (const faults of [labelValue(value), qualifiedName(key)])
    if (faults.length > 0) wrong(`invalid taint spec: ${spec}, ${faults.join('; ')}`);
  if (effect === undefined && spec === written) wrong(`invalid taint spec: ${spec}`);
  return { key, ...(value !== '' && { value }), effect: effect ?? '' };
}

function* taint(shell: Shell): Program {
  const isTaint = (arg: string) => /[=:]|-$/.test(arg);
  const first = shell.args.some(isTaint) ? shell.args.findIndex(isTaint) : shell.args.length;
  const [args, changes] = [shell.args.slice(0, first), shell.args.slice(first)];
  const late = changes.find((arg) => !isTaint(arg));
  if (late !== undefined) fatal(`all resources must be specified before taint changes: ${late}`);
  if (args.length === 0) fatal('one or more resources must be specified as <resource> <name>');
  if (changes.length === 0) fatal('at least one taint update is required');
  const added = changes.filter((one) => !one.endsWith('-')).map(taintOf);
  const removed = changes.filter((one) => one.endsWith('-')).map(taintOf);
  const like = (one: Taint) => (other: Taint) =>
    one.key === other.key && [other.effect, ''].includes(one.effect);
  const twice = added.find((one, i) => added.slice(0, i).some(like(one)));
  if (twice !== undefined)
    misused(
      'taint',
      `duplicated taints with the same key and effect: {${twice.key} ${twice.value ?? ''} ${twice.effect} <nil>}`,
    );
  const both = removed.filter((one) => added.some(like(one)));
  if (both.length > 0)
    fatal(
      `can not both modify and remove the following taint(s) in the same command: ${both.map(({ key, effect }) => `${key}=${effect}`).join(', ')}`,
    );
  const [type = ''] = args[0]?.split('/') ?? [];
  if ((yield* kindCalled(shell, type)).kind !== 'Node')
    fatal(`invalid resource type ${type}, only node types are supported`);
  if (args.length < 2 && type === args[0] && !shell.isOn('all') && !shell.has('selector'))
    fatal("at least one resource name must be specified since 'all' parameter is not set");
  const mayOverwrite = shell.isOn('overwrite');
  for (const found of yield* present(shell, args)) {
    const before: readonly Taint[] = (found.object as Node).spec?.taints ?? [];
    const taken = added.filter((one) => before.some(like(one))).map(({ key }) => key);
    const absent = removed.filter((one) => !before.some(like(one)));
    if (taken.length > 0 && !mayOverwrite) {
      shell.fail(
        `node ${found.name} already has ${taken.join()} taint(s) with same effect(s) and --overwrite is false`,
      );
      continue;
    }
    for (const { key, effect } of absent)
      shell.fail(`taint "${key}${effect && `:${effect}`}" not found`);
    if (absent.length > 0) continue;
    // New ones come first, and the list is sent whole.
    const kept = before.filter((one) => ![...added, ...removed].some((gone) => like(gone)(one)));
    const taints = [...added, ...kept];
    const body = { spec: { taints: taints.length === 0 ? null : taints } };
    const isMixed = mayOverwrite || (added.length > 0 && removed.length > 0);
    yield* alter(shell, found, {
      wanted: mergePatched(found.object, body) as KubeObject,
      done: isMixed ? 'modified' : added.length > 0 ? 'tainted' : 'untainted',
      manager: 'kubectl-taint',
      patch: { headers: STRATEGIC, body },
    });
  }
}

function* nodesOf(shell: Shell, command: string): Program<Found[]> {
  const { args } = shell;
  if (args.length === 0 && !shell.has('selector'))
    misused(command, `USAGE: ${command} NODE [flags]`);
  if (args.length > 0 && shell.text('selector') !== '')
    misused(command, 'cannot specify both a node name and a --selector option');
  const noted = noting(shell);
  const named = args.map((arg) => (arg.includes('/') ? arg : `nodes/${arg}`));
  const found = yield* present(noted, args.length === 0 ? ['nodes'] : named);
  const other = found.find(({ kind }) => kind.kind !== 'Node');
  if (other !== undefined) {
    const { apiVersion, resource } = other.kind;
    fatal(
      `expected resource of type node, got "${groupOf(apiVersion) ? '' : '/'}${apiVersion}, Resource=${resource}"`,
    );
  }
  // One name that is wrong stops it before anything is touched.
  return noted.hasFailed() ? [] : found;
}

function* cordon(shell: Shell, nodes: readonly Found[], verb: 'cordon' | 'uncordon'): Program {
  for (const found of nodes) {
    const { kind, object, name } = found;
    const isAlready = ((object as Node).spec?.unschedulable === true) === (verb === 'cordon');
    if (!isAlready && dryRunOf(shell) !== 'client') {
      const { error } = yield* attempt(shell, {
        method: 'PATCH',
        path: pathTo(shell, found, ...(dryRunOf(shell) === 'server' ? ['dryRun=All'] : [])),
        headers: STRATEGIC,
        body: { spec: { unschedulable: verb === 'cordon' ? true : null } },
      });
      if (error !== '') fatal(`unable to ${verb} node "${name}": ${error}`);
    }
    printDone(shell, kind, object, `${isAlready ? 'already ' : ''}${verb}ed`);
  }
}

function* drain(shell: Shell): Program {
  const timeout = durationOf(shell, 'timeout') / 1_000_000;
  const grace = numberOf(shell, 'grace-period', -1);
  if (typeof readSelector(shell.text('pod-selector')) === 'string')
    fatal('--pod-selector=<pod_selector> must be a valid label selector');
  const nodes = yield* nodesOf(shell, 'drain');
  yield* cordon(shell, nodes, 'cordon');
  const pending = new Map<string, readonly string[]>();
  for (const { kind, object, name } of nodes) {
    const errors = yield* relayed(emptied(shell, name, timeout), (ask) =>
      attempt(shell, asFlagsWant(shell, ask, grace)),
    );
    if (errors.length === 0) printDone(shell, kind, object, 'drained');
    else {
      pending.set(name, errors);
      shell.err(
        `error: unable to drain node "${name}" due to error: ${aggregate(errors)}, continuing command...\n`,
      );
    }
  }
  if (pending.size === 0) return;
  const lines = [...[...pending.keys()].map((name) => ` ${name}`), ...[...pending.values()].flat()];
  shell.err(`There are pending nodes to be drained:\n${lines.join('\n')}\n`);
  shell.exit(1);
}

/** The scenario's drain knows the plain eviction of all pods only. */
function asFlagsWant(shell: Shell, ask: Ask, grace: number): Ask {
  const selector = encodeURIComponent(shell.text('pod-selector'));
  if (ask.path.startsWith(`${pathOf({ apiVersion: 'v1', resource: 'pods' })}?`) && selector !== '')
    return { ...ask, path: `${ask.path}&labelSelector=${selector}` };
  if (ask.method !== 'POST') return ask;
  const deleteOptions = {
    ...(grace >= 0 && { gracePeriodSeconds: grace }),
    ...(dryRunOf(shell) === 'server' && { dryRun: ['All'] }),
  };
  return shell.isOn('disable-eviction')
    ? { method: 'DELETE', path: ask.path.replace(/\/eviction$/, ''), body: deleteOptions }
    : { ...ask, body: { ...(ask.body as object), deleteOptions } };
}

/** Returns why pods are left. */
function* emptied(shell: Shell, node: string, timeout: number): Program<readonly string[]> {
  const order = {
    ...{ verb: 'drain' as const, node, timeout, force: shell.isOn('force') },
    ignoreDaemonSets: shell.isOn('ignore-daemonsets'),
    deleteEmptyDirData: shell.isOn('delete-emptydir-data'),
  };
  const found = yield* sorted(order);
  if (found.errors.length > 0) return found.errors;
  if (found.warnings.length > 0) shell.err(`Warning: ${found.warnings.join('; ')}\n`);
  const dryRun = dryRunOf(shell);
  let pods = found.pods.map(
    ({ metadata: { namespace = '', name, uid } }): Leaving => ({
      ...{ namespace, name, uid },
      ...{ isEvicted: false, due: 0 },
    }),
  );
  if (dryRun === 'client') {
    for (const { namespace, name } of pods)
      shell.out(`evicting pod ${namespace}/${name} (dry run)\n`);
    return [];
  }
  const terminal = terminalOf(shell, {
    print(line) {
      if (line.startsWith('error')) shell.err(`${line}\n`);
      else if (!shell.isOn('disable-eviction'))
        shell.out(`${line}${dryRun === 'server' ? ' (server dry run)' : ''}\n`);
      else if (line.startsWith('pod/')) shell.out(line.replace(/evicted$/, 'deleted\n'));
    },
  });
  const errors: string[] = [];
  for (let slept = 0; pods.length > 0; ) {
    const due = Math.min(...pods.map((one) => one.due));
    if (due > slept) yield* sleep((due - slept) * 1_000_000);
    slept = due;
    const left: Leaving[] = [];
    for (const pod of pods) {
      const next = pod.due > slept ? pod : yield* urge(terminal, order, pod, slept);
      if (typeof next === 'string') errors.push(next);
      // A pod that was evicted only for a try will not go.
      else if (next !== null && !(next.isEvicted && dryRun === 'server')) left.push(next);
    }
    pods = left;
  }
  const still = errors.length === 0 ? [] : (yield* sorted(order)).pods;
  if (still.length > 0)
    shell.err(
      `There are pending pods in node "${node}" when an error occurred: ${aggregate(errors)}\n${still.map(({ metadata }) => `pod/${metadata.name}\n`).join('')}`,
    );
  return errors;
}

const MARKING_FLAGS: Flags = {
  ...CHOOSING_FLAGS,
  ...WRITING_FLAGS,
  'all-namespaces,A': 'switch',
  'field-selector': 'text',
  'resource-version': 'text',
  overwrite: 'switch',
  list: 'switch',
  local: 'switch',
};
const NODE_FLAGS: Flags = { 'selector,l': 'text', 'dry-run': 'optional' };
const LACKED = ['allow-missing-template-keys'];

const WRITERS: readonly Writer[] = [
  {
    name: 'label',
    about: 'Set labels of objects, or take them away',
    usage: 'TYPE NAME KEY=VALUE… KEY-… [--overwrite]',
    flags: MARKING_FLAGS,
    lacks: LACKED,
    run: (shell) => mark(shell, 'label'),
  },
  {
    name: 'annotate',
    about: 'Set annotations of objects, or take them away',
    usage: 'TYPE NAME KEY=VALUE… KEY-… [--overwrite]',
    flags: MARKING_FLAGS,
    lacks: LACKED,
    run: (shell) => mark(shell, 'annotation'),
  },
  {
    name: 'taint',
    about: 'Set taints of nodes, or take them away',
    usage: 'nodes NAME KEY=VALUE:EFFECT… KEY[:EFFECT]-…',
    flags: { ...WRITING_FLAGS, 'selector,l': 'text', all: 'switch', overwrite: 'switch' },
    lacks: ['validate', 'allow-missing-template-keys'],
    run: taint,
  },
  ...(['cordon', 'uncordon'] as const).map(
    (name): KubectlCommand => ({
      name,
      impliedKind: 'node',
      about: name === 'cordon' ? 'Close a node to new pods' : 'Open a node to new pods again',
      usage: 'NODE',
      flags: NODE_FLAGS,
      *run(shell) {
        yield* cordon(shell, yield* nodesOf(shell, name), name);
      },
    }),
  ),
  {
    name: 'drain',
    impliedKind: 'node',
    about: 'Close a node and evict its pods',
    usage: 'NODE [--ignore-daemonsets] [--delete-emptydir-data] [--force]',
    flags: {
      ...NODE_FLAGS,
      'ignore-daemonsets': 'switch',
      'delete-emptydir-data': 'switch',
      force: 'switch',
      'disable-eviction': 'switch',
      'grace-period': 'text',
      'pod-selector': 'text',
      timeout: 'text',
    },
    lacks: ['chunk-size', 'skip-wait-for-delete-timeout'],
    numbers: ['grace-period'],
    run: drain,
  },
];

export const MARK_COMMANDS = WRITERS.map(checked);

/**
 * `label`, `annotate`, `taint`, `cordon`, `uncordon` and `drain` (kubectl pkg/cmd/label, annotate,
 * taint, drain).
 */

import { applyMergePatch, isSameJson } from '../../../base/kernel/json';
import { aggregateErrors, getSortedEntries } from '../../../base/text/goFormat';
import { getApiGroup } from '../../../kube/api/api';
import { parseSelectorOrError } from '../../../kube/api/labelSelectors';
import { checkLabelValue, checkQualifiedName } from '../../../kube/api/nameRules';
import type { KubeObject, Node } from '../../../kube/api/types';
import { discoverKind, matchKindName } from '../resourceLookup';
import { STRATEGIC_PATCH_HEADERS } from '../taskSteps';
import { evictPods } from './drain';
import {
  getResourcesAndPairs,
  loadTargetObjects,
  MERGE_PATCH_HEADERS,
  patchObject,
} from './patchHelpers';
import {
  createTaskTerminal,
  type FlagSpecs,
  fatal,
  hasManifests,
  type KubectlCommand,
  type Program,
  type Shell,
  sendRequest,
} from './program';
import {
  buildTargetPath,
  getDryRunMode,
  printResult,
  type ResourceInfo,
  SELECTION_FLAGS,
  WRITE_FLAGS,
} from './resources';
import {
  failUsage,
  trackFailures,
  type ValidatedCommandSpec,
  withFlagValidation,
} from './writeHelpers';

/** Returns the changes by key; a null value removes the key. */
function parseChanges(pairs: readonly string[], metadataKind: 'label' | 'annotation') {
  const changes = new Map<string, string | null>();
  for (const pair of pairs) {
    const [, key = pair.slice(0, -1), value = null] = /^([^=]*)=(.*)$/s.exec(pair) ?? [];
    if (metadataKind === 'label' && value !== null) {
      if (value.includes('=')) fatal(`invalid label spec: ${pair}`);
      const errors = checkLabelValue(value);
      if (errors.length > 0)
        fatal(`invalid label value: ${JSON.stringify(pair)}: ${errors.join(';')}`);
    }
    if (changes.has(key) && (changes.get(key) === null) !== (value === null))
      fatal(
        metadataKind === 'label'
          ? 'can not both modify and remove a label in the same command'
          : `can not both modify and remove the following annotation(s) in the same command: ${key}`,
      );
    changes.set(key, value);
  }
  return [...changes];
}

function* runLabelOrAnnotate(shell: Shell, metadataKind: 'label' | 'annotation'): Program {
  const [args, pairs] = getResourcesAndPairs(shell, metadataKind);
  const changes = parseChanges(pairs, metadataKind);
  const [isList, mayOverwrite] = [shell.getBool('list'), shell.getBool('overwrite')];
  for (const flag of ['selector', 'field-selector'])
    if (shell.getBool('all') && shell.getString(flag) !== '')
      fatal(`cannot set --all and --${flag} at the same time`);
  if (args.length === 0 && !hasManifests(shell))
    fatal('one or more resources must be specified as <resource> <name> or <resource>/<name>');
  if (changes.length === 0 && !isList) fatal(`at least one ${metadataKind} update is required`);
  if (isList && shell.hasFlag('output')) fatal('--list and --output may not be specified together');
  const objects = yield* loadTargetObjects(shell, args);
  const isSingle = objects.length === 1 && !shell.getBool('all') && !shell.hasFlag('selector');
  const resourceVersion = shell.getString('resource-version');
  if (resourceVersion !== '' && objects.length > 0 && !isSingle)
    fatal('--resource-version may only be used with a single resource');
  for (const info of objects) {
    const field = `${metadataKind}s` as const;
    const before = new Map(Object.entries(info.object.metadata[field] ?? {}));
    const effectiveChanges = changes.filter(([key, value]) => value !== (before.get(key) ?? null));
    const conflicts = effectiveChanges
      .filter(([key, value]) => value !== null && before.has(key) && !mayOverwrite)
      .filter(([key]) => metadataKind === 'label' || key !== 'kubernetes.io/change-cause')
      .map(([key]) => `'${key}' already has a value (${before.get(key)})`);
    if (conflicts.length > 0) {
      if (metadataKind === 'label')
        for (const conflict of conflicts) shell.fail(`${conflict}, and --overwrite is false`);
      else
        shell.fail(
          `--overwrite is false but found the following declared annotation(s): ${conflicts.join('; ')}`,
        );
      continue;
    }
    const metadata = {
      ...(effectiveChanges.length > 0 && { [field]: Object.fromEntries(effectiveChanges) }),
      ...(resourceVersion !== '' && { resourceVersion }),
    };
    const body = Object.keys(metadata).length === 0 ? {} : { metadata };
    const desired = applyMergePatch(info.object, body) as KubeObject;
    if (isList) {
      const { apiVersion, kind } = info.kind;
      if (!isSingle)
        shell.out(`Listing ${field} for ${kind}.${getApiGroup(apiVersion)}/${info.name}:\n`);
      for (const [key, value] of getSortedEntries(desired.metadata[field] ?? {}))
        shell.out(`${isSingle ? '' : ' '}${key}=${value}\n`);
      continue;
    }
    const patch = { headers: MERGE_PATCH_HEADERS, body };
    if (metadataKind === 'annotation') {
      yield* patchObject(shell, info, {
        desired,
        operation: 'annotated',
        manager: 'kubectl-annotate',
        patch,
      });
      continue;
    }
    const isLocal = shell.getBool('local') || getDryRunMode(shell) === 'client';
    for (const [key, value] of changes)
      if (value === null && !before.has(key) && !isLocal) shell.out(`label "${key}" not found.\n`);
    const operation = shell.hasChange('kubectlLabelModified')
      ? describeLabelChanges(effectiveChanges.map(([, value]) => value))
      : guessLabelChanges(info.object, desired, mayOverwrite);
    if (effectiveChanges.length === 0 && shell.hasChange('kubectlLabelModified'))
      printResult(shell, info.kind, withLabelsMap(desired), operation);
    else yield* patchObject(shell, info, { desired, operation, manager: 'kubectl-label', patch });
  }
}

/** kubectl gives an object without labels an empty map of them. */
function withLabelsMap(object: KubeObject): KubeObject {
  return { ...object, metadata: { labels: {}, ...object.metadata } };
}

/** `values` has the new value of each label that changes, or null for one that is removed. */
function describeLabelChanges(values: readonly (string | null)[]): string {
  if (values.length === 0) return 'not labeled';
  if (values.every((value) => value === null)) return 'unlabeled';
  return values.includes(null) ? 'modified' : 'labeled';
}

/** Until 1.35, kubectl chooses the word by comparing the object's JSON before and after. */
function guessLabelChanges(before: KubeObject, after: KubeObject, mayOverwrite: boolean): string {
  // An object without labels gets an empty map, which counts as a change.
  const hadLabels = Object.keys(before.metadata.labels ?? {}).length > 0;
  if (hadLabels && isSameJson(before.metadata.labels, after.metadata.labels)) return 'not labeled';
  const isShorter = JSON.stringify(after).length < JSON.stringify(before).length;
  return isShorter && !mayOverwrite ? 'unlabeled' : 'labeled';
}

interface Taint {
  readonly key: string;
  readonly value?: string;
  /** When removing a taint, '' matches any effect. */
  readonly effect: string;
}

function parseTaint(arg: string): Taint {
  const usageError = (text: string) => failUsage('taint', text);
  const spec = arg.replace(/-$/, '');
  const [pair = '', effect, extra] = spec.split(':');
  const [key = '', value = '', rest] = effect === undefined ? [pair] : pair.split('=');
  if (extra !== undefined) usageError(`invalid taint spec: ${spec}`);
  if (effect !== undefined && !['NoSchedule', 'PreferNoSchedule', 'NoExecute'].includes(effect))
    usageError(`invalid taint effect: ${effect}, unsupported taint effect`);
  if (rest !== undefined) usageError(`invalid taint spec: ${spec}`);
  for (const errors of [checkLabelValue(value), checkQualifiedName(key)])
    if (errors.length > 0) usageError(`invalid taint spec: ${spec}, ${errors.join('; ')}`);
  if (effect === undefined && spec === arg) usageError(`invalid taint spec: ${spec}`);
  return { key, ...(value !== '' && { value }), effect: effect ?? '' };
}

function* runTaint(shell: Shell): Program {
  const isTaint = (arg: string) => /[=:]|-$/.test(arg);
  const first = shell.args.some(isTaint) ? shell.args.findIndex(isTaint) : shell.args.length;
  const [args, changes] = [shell.args.slice(0, first), shell.args.slice(first)];
  const misplacedArg = changes.find((arg) => !isTaint(arg));
  if (misplacedArg !== undefined)
    fatal(`all resources must be specified before taint changes: ${misplacedArg}`);
  if (args.length === 0) fatal('one or more resources must be specified as <resource> <name>');
  if (changes.length === 0) fatal('at least one taint update is required');
  const added = changes.filter((change) => !change.endsWith('-')).map(parseTaint);
  const removed = changes.filter((change) => change.endsWith('-')).map(parseTaint);
  const matchesTaint = (taint: Taint) => (other: Taint) =>
    taint.key === other.key && [other.effect, ''].includes(taint.effect);
  const duplicate = added.find((taint, i) => added.slice(0, i).some(matchesTaint(taint)));
  if (duplicate !== undefined)
    failUsage(
      'taint',
      `duplicated taints with the same key and effect: {${duplicate.key} ${duplicate.value ?? ''} ${duplicate.effect} <nil>}`,
    );
  const contradictory = removed.filter((taint) => added.some(matchesTaint(taint)));
  if (contradictory.length > 0)
    fatal(
      `can not both modify and remove the following taint(s) in the same command: ${contradictory.map(({ key, effect }) => `${key}=${effect}`).join(', ')}`,
    );
  const [type = ''] = args[0]?.split('/') ?? [];
  const kind = yield* discoverKind(createTaskTerminal(shell), matchKindName(type));
  if (kind === undefined) {
    shell.err(`the server doesn't have a resource type "${type}"\n`);
    return shell.exit(1);
  }
  if (kind.kind !== 'Node') fatal(`invalid resource type ${type}, only node types are supported`);
  if (args.length < 2 && type === args[0] && !shell.getBool('all') && !shell.hasFlag('selector'))
    fatal("at least one resource name must be specified since 'all' parameter is not set");
  const mayOverwrite = shell.getBool('overwrite');
  for (const info of yield* loadTargetObjects(shell, args)) {
    const before: readonly Taint[] = (info.object as Node).spec?.taints ?? [];
    const conflicts = added
      .filter((taint) => before.some(matchesTaint(taint)))
      .map(({ key }) => key);
    const absent = removed.filter((taint) => !before.some(matchesTaint(taint)));
    if (conflicts.length > 0 && !mayOverwrite) {
      shell.fail(
        `node ${info.name} already has ${conflicts.join()} taint(s) with same effect(s) and --overwrite is false`,
      );
      continue;
    }
    for (const { key, effect } of absent)
      shell.fail(`taint "${key}${effect && `:${effect}`}" not found`);
    if (absent.length > 0) continue;
    // New taints come first, and the whole list is sent.
    const remaining = before.filter(
      (taint) => ![...added, ...removed].some((replaced) => matchesTaint(replaced)(taint)),
    );
    const taints = [...added, ...remaining];
    const body = { spec: { taints: taints.length === 0 ? null : taints } };
    const isMixed = mayOverwrite || (added.length > 0 && removed.length > 0);
    yield* patchObject(shell, info, {
      desired: applyMergePatch(info.object, body) as KubeObject,
      operation: isMixed ? 'modified' : added.length > 0 ? 'tainted' : 'untainted',
      manager: 'kubectl-taint',
      // taint.go sets the operation after the dry-run suffix has been added to it.
      omitsDryRun: true,
      patch: { headers: STRATEGIC_PATCH_HEADERS, body },
    });
  }
}

function* resolveNodes(shell: Shell, command: string): Program<ResourceInfo[]> {
  const { args } = shell;
  if (args.length === 0 && !shell.hasFlag('selector'))
    failUsage(command, `USAGE: ${command} NODE [flags]`);
  if (args.length > 0 && shell.getString('selector') !== '')
    failUsage(command, 'cannot specify both a node name and a --selector option');
  const trackingShell = trackFailures(shell);
  const nodeArgs = args.map((arg) => (arg.includes('/') ? arg : `nodes/${arg}`));
  const nodes = yield* loadTargetObjects(trackingShell, args.length === 0 ? ['nodes'] : nodeArgs);
  const nonNode = nodes.find(({ kind }) => kind.kind !== 'Node');
  if (nonNode !== undefined) {
    const { apiVersion, resource } = nonNode.kind;
    fatal(
      `expected resource of type node, got "${getApiGroup(apiVersion) ? '' : '/'}${apiVersion}, Resource=${resource}"`,
    );
  }
  // One invalid name stops the command before any node is changed.
  return trackingShell.hasFailed() ? [] : nodes;
}

function* setCordon(
  shell: Shell,
  nodes: readonly ResourceInfo[],
  verb: 'cordon' | 'uncordon',
): Program {
  for (const info of nodes) {
    const { kind, object, name } = info;
    const isAlready = ((object as Node).spec?.unschedulable === true) === (verb === 'cordon');
    if (!isAlready && getDryRunMode(shell) !== 'client') {
      const { error } = yield* sendRequest(shell, {
        method: 'PATCH',
        path: buildTargetPath(
          shell,
          info,
          ...(getDryRunMode(shell) === 'server' ? ['dryRun=All'] : []),
        ),
        headers: STRATEGIC_PATCH_HEADERS,
        body: { spec: { unschedulable: verb === 'cordon' ? true : null } },
      });
      if (error !== '') fatal(`unable to ${verb} node "${name}": ${error}`);
    }
    printResult(shell, kind, object, `${isAlready ? 'already ' : ''}${verb}ed`);
  }
}

function* runDrain(shell: Shell): Program {
  if (typeof parseSelectorOrError(shell.getString('pod-selector')) === 'string')
    fatal('--pod-selector=<pod_selector> must be a valid label selector');
  const nodes = yield* resolveNodes(shell, 'drain');
  yield* setCordon(shell, nodes, 'cordon');
  const pending = new Map<string, readonly string[]>();
  for (const { kind, object, name } of nodes) {
    const errors = yield* evictPods(shell, name);
    if (errors.length === 0) printResult(shell, kind, object, 'drained');
    else {
      pending.set(name, errors);
      shell.err(
        `error: unable to drain node "${name}" due to error: ${aggregateErrors(errors)}, continuing command...\n`,
      );
    }
  }
  if (pending.size === 0) return;
  const lines = [...[...pending.keys()].map((name) => ` ${name}`), ...[...pending.values()].flat()];
  shell.err(`There are pending nodes to be drained:\n${lines.join('\n')}\n`);
  shell.exit(1);
}

const LABEL_FLAGS: FlagSpecs = {
  ...SELECTION_FLAGS,
  ...WRITE_FLAGS,
  'all-namespaces,A': 'switch',
  'field-selector': 'text',
  'resource-version': 'text',
  overwrite: 'switch',
  list: 'switch',
  local: 'switch',
};
const NODE_FLAGS: FlagSpecs = { 'selector,l': 'text', 'dry-run': 'optional' };
const UNMODELED_FLAGS = ['allow-missing-template-keys'];

const COMMAND_SPECS: readonly ValidatedCommandSpec[] = [
  {
    name: 'label',
    description: 'Set labels of objects, or take them away',
    usage: 'TYPE NAME KEY=VALUE… KEY-… [--overwrite]',
    flags: LABEL_FLAGS,
    unmodeledFlags: UNMODELED_FLAGS,
    run: (shell) => runLabelOrAnnotate(shell, 'label'),
  },
  {
    name: 'annotate',
    description: 'Set annotations of objects, or take them away',
    usage: 'TYPE NAME KEY=VALUE… KEY-… [--overwrite]',
    flags: LABEL_FLAGS,
    unmodeledFlags: UNMODELED_FLAGS,
    run: (shell) => runLabelOrAnnotate(shell, 'annotation'),
  },
  {
    name: 'taint',
    description: 'Set taints of nodes, or take them away',
    usage: 'nodes NAME KEY=VALUE:EFFECT… KEY[:EFFECT]-…',
    flags: { ...WRITE_FLAGS, 'selector,l': 'text', all: 'switch', overwrite: 'switch' },
    unmodeledFlags: ['validate', 'allow-missing-template-keys'],
    run: runTaint,
  },
  ...(['cordon', 'uncordon'] as const).map(
    (name): KubectlCommand => ({
      name,
      impliedKind: 'node',
      description: name === 'cordon' ? 'Close a node to new pods' : 'Open a node to new pods again',
      usage: 'NODE',
      flags: NODE_FLAGS,
      *run(shell) {
        yield* setCordon(shell, yield* resolveNodes(shell, name), name);
      },
    }),
  ),
  {
    name: 'drain',
    impliedKind: 'node',
    description: 'Close a node and evict its pods',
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
    unmodeledFlags: ['chunk-size', 'skip-wait-for-delete-timeout'],
    numericFlags: ['grace-period'],
    run: runDrain,
  },
];

export const LABEL_AND_NODE_COMMANDS = COMMAND_SPECS.map(withFlagValidation);

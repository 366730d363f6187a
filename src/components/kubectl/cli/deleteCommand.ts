import type { KubeObject } from '../../../kube/types';
import { refusedWith } from '../sim/complaints';
import { FORCED, nameOf, POLICIES, typeOf, uidOf } from '../sim/errands';
import {
  attempt,
  changes,
  type Flags,
  fatal,
  openWatch,
  type Program,
  type Shell,
} from './program';
import { CHOOSING_FLAGS, dryRunOf, objectsOf, pathTo, type Target, targetsOf } from './resources';
import { checked, durationOf, noting, numberOf, writtenOf } from './writes';

/** kubectl pkg/cmd/delete: all are deleted first, and then it waits for each. */

export const DELETING_FLAGS: Flags = {
  force: 'switch',
  cascade: 'optional',
  'grace-period': 'text',
  timeout: 'text',
};

function* remove(outer: Shell): Program {
  const shell = noting(outer);
  const [selector] = ['selector', 'field-selector'].filter((flag) => shell.text(flag) !== '');
  const isAll = shell.isOn('all');
  if (!['', 'name'].includes(shell.text('output')))
    fatal(`unexpected -o output mode: ${shell.text('output')}. We only support '-o name'`);
  if (isAll && selector !== undefined) fatal(`cannot set --all and --${selector} at the same time`);
  if (shell.isOn('now') && shell.has('grace-period'))
    fatal('--now and --grace-period cannot be specified together');
  if (shell.has('filename') && shell.args.length > 0)
    fatal(
      'when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well',
    );
  if (!shell.has('filename') && shell.args.length === 0)
    fatal(
      "You must provide one or more resources by argument or filename.\nExample resource specifications include:\n   '-f rsrc.yaml'\n   '--filename=rsrc.json'\n   '<resource> <name>'\n   '<resource>'",
    );
  const targets: Target[] = [];
  if (shell.has('filename')) targets.push(...(yield* writtenOf(shell)));
  else
    for (const target of yield* targetsOf(shell)) {
      const isNamed = target.name !== '';
      if (isNamed && (isAll || selector !== undefined))
        fatal('name cannot be provided when a selector is specified');
      if (isNamed && target.kind.isNamespaced && target.namespace === undefined)
        fatal('a resource cannot be retrieved by name across all namespaces');
      if (!isNamed && !isAll && selector === undefined)
        fatal('resource(s) were provided, but no name was specified');
      targets.push(...(isNamed ? [target] : yield* objectsOf(shell, [target])));
    }
  if (targets.length === 0 && !shell.hasFailed()) shell.out('No resources found\n');
  yield* deleteAll(shell, targets, { mayBeGone: isAll || selector !== undefined });
}

function optionsOf(shell: Shell) {
  const cascade = shell.text('cascade') || 'background';
  const isOld = cascade === 'true' || cascade === 'false';
  const policy = isOld ? (cascade === 'true' ? 'background' : 'orphan') : cascade;
  if (isOld)
    shell.err(
      `warning: --cascade=${cascade} is deprecated (boolean value) and can be replaced with --cascade=${policy}.\n`,
    );
  if (!Object.hasOwn(POLICIES, policy))
    fatal(`invalid cascade value (${cascade}). Must be "background", "foreground", or "orphan"`);
  const asked = shell.isOn('now') ? 1 : numberOf(shell, 'grace-period', -1);
  if (shell.isOn('force') && asked > 0)
    fatal('--force and --grace-period greater than 0 cannot be specified together');
  // Nothing goes at once without --force.
  const grace = shell.isOn('force') ? 0 : asked || 1;
  return {
    propagationPolicy: POLICIES[policy as keyof typeof POLICIES],
    ...(grace >= 0 && { gracePeriodSeconds: grace }),
    ...(dryRunOf(shell) === 'server' && { dryRun: ['All'] }),
  };
}

export function* deleteAll(
  shell: Shell,
  targets: readonly (Target & { readonly file?: string })[],
  { mayBeGone = false, isReplacing = false },
): Program {
  const options = optionsOf(shell);
  // The --force of `replace` means deleting at all, not deleting at once.
  const { gracePeriodSeconds, ...gentle } = options;
  const body = isReplacing && !shell.has('grace-period') ? gentle : options;
  const isForced = gracePeriodSeconds === 0 && body === options;
  if (isForced) shell.err(`${FORCED}\n`);
  const dry = dryRunOf(shell);
  const note = { none: '', client: ' (dry run)', server: ' (server dry run)' }[dry];
  if (shell.has('namespace') && targets.some(({ kind }) => !kind.isNamespaced))
    shell.err('Warning: deleting cluster-scoped resources, not scoped to the provided namespace\n');
  const going: [Target, string][] = [];
  for (const target of targets) {
    const { kind, name, namespace, file } = target;
    const context = file === undefined ? '' : `error when deleting "${file}"`;
    if (name === '') {
      shell.fail(`${context}: resource name may not be empty`);
      continue;
    }
    if (dry !== 'client') {
      const path = pathTo(shell, target, ...(dry === 'server' ? ['dryRun=All'] : []));
      const heard = yield* attempt(shell, { method: 'DELETE', path, body });
      if (heard.code === 404 && shell.isOn('ignore-not-found', mayBeGone || isReplacing)) continue;
      if (heard.error !== '') {
        shell.fail(refusedWith(heard, context));
        continue;
      }
      going.push([target, uidOf(heard.body)]);
    }
    const within = namespace === undefined ? '' : ` from ${namespace} namespace`;
    const told = `${typeOf(kind)} "${name}" ${isForced ? 'force ' : ''}deleted${within}${note}`;
    shell.out(`${shell.text('output') === 'name' ? nameOf(kind, name) : told}\n`);
  }
  if (dry !== 'none' || !shell.isOn('wait', true)) return;
  const timeout = durationOf(shell, 'timeout');
  const deadline = timeout > 0 ? shell.now() + timeout / 1_000 : null;
  for (const [target, uid] of going)
    if (!(yield* hasGone(shell, target, uid, deadline)))
      shell.fail(`timed out waiting for the condition on ${target.kind.resource}/${target.name}`);
}

/** Gone, or another one has its name. Who may delete but not look is not kept waiting. */
function* hasGone(
  shell: Shell,
  target: Target,
  uid: string,
  deadline: number | null,
): Program<boolean> {
  for (;;) {
    const seen = yield { kind: 'answer', ask: { method: 'GET', path: pathTo(shell, target) } };
    if (seen.code === 404 || seen.code === 403) return true;
    if (seen.error !== '') fatal(refusedWith(seen));
    if (uidOf(seen.body) !== uid) return true;
    const { resourceVersion } = (seen.body as KubeObject).metadata;
    const list = pathTo(shell, { ...target, name: '' }).split('?')[0];
    const query = `fieldSelector=metadata.name%3D${encodeURIComponent(target.name)}&resourceVersion=${resourceVersion}&watch=true`;
    yield* openWatch({ method: 'GET', path: `${list}?${query}` });
    for (;;) {
      const said = yield* changes(deadline === null ? null : (deadline - shell.now()) * 1_000);
      if (said === 'silence') return false;
      if (said === 'closed' || said.some(({ type }) => type === 'ERROR')) break;
      if (said.some(({ type }) => type === 'DELETED')) return true;
    }
  }
}

export const DELETE_COMMAND = checked({
  name: 'delete',
  about: 'Delete objects, and wait until they are gone',
  usage: '(TYPE NAME… | TYPE -l SELECTOR | TYPE --all | -f FILE)',
  flags: {
    ...CHOOSING_FLAGS,
    ...DELETING_FLAGS,
    'all-namespaces,A': 'switch',
    'field-selector': 'text',
    'ignore-not-found': 'switch',
    now: 'switch',
    wait: 'switch',
    'dry-run': 'optional',
    'output,o': 'text',
  },
  numbers: ['grace-period'],
  lacks: ['interactive', 'i'],
  run: remove,
});

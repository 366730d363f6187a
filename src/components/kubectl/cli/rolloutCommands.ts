import { pathOf } from '../../../kube/api';
import { timestamp } from '../../../kube/time';
import type {
  ControllerRevision,
  DaemonSet,
  Deployment,
  KubeList,
  KubeObject,
  ReplicaSet,
  StatefulSet,
} from '../../../kube/types';
import { selectorText } from '../../apiserver/kinds/columns';
import { mergePatched } from '../../apiserver/sim/patching';
import { groupOf, qualified } from '../../apiserver/sim/status';
import { nameOf } from '../sim/errands';
import { undo } from '../sim/rollouts';
import { alter, durationFlag, present, relayed, wholeFlag } from './altering';
import { follow } from './following';
import {
  attempt,
  type Flags,
  fatal,
  type KubectlCommand,
  must,
  type Program,
  type Shell,
  terminalOf,
} from './program';
import {
  dryRunOf,
  FILE_FLAGS,
  type Found,
  formatted,
  OUTPUT_FLAGS,
  pathTo,
  printDone,
  tabulated,
} from './resources';

/** `kubectl rollout` (kubectl pkg/cmd/rollout, pkg/polymorphichelpers). */

const REVISION = 'deployment.kubernetes.io/revision';
const CAUSE = 'kubernetes.io/change-cause';
const ROLLING = ['Deployment', 'StatefulSet', 'DaemonSet'];

function* workloadsOf(shell: Shell): Program<Found[]> {
  if (shell.args.length === 0 && !shell.has('filename')) fatal('required resource not specified');
  return yield* present(shell, shell.args, true);
}

/** `Job.batch`. */
function groupKind({ kind: { kind, apiVersion } }: Found): string {
  return [kind, groupOf(apiVersion)].filter(Boolean).join('.');
}

/** What is said of a rollout; it goes on while that begins with "Waiting" or "waiting". */
function progressOf(object: KubeObject, revision: number): string {
  if (object.kind === 'Deployment') return ofDeployment(object as Deployment, revision);
  const { updateStrategy } = (object as StatefulSet | DaemonSet).spec;
  if (updateStrategy?.type !== 'RollingUpdate')
    fatal('rollout status is only available for RollingUpdate strategy type');
  return object.kind === 'DaemonSet'
    ? ofDaemonSet(object as DaemonSet)
    : ofStatefulSet(object as StatefulSet);
}

function ofDeployment({ metadata, spec, status }: Deployment, revision: number): string {
  const running = Number(metadata.annotations?.[REVISION] ?? 0);
  if (revision > 0 && revision !== running)
    fatal(`desired revision (${revision}) is different from the running revision (${running})`);
  const { replicas = 0, updatedReplicas: updated = 0, availableReplicas = 0 } = status ?? {};
  if ((metadata.generation ?? 0) > (status?.observedGeneration ?? 0))
    return 'Waiting for deployment spec update to be observed...';
  const it = `deployment "${metadata.name}"`;
  if (status?.conditions?.some(({ reason }) => reason === 'ProgressDeadlineExceeded'))
    fatal(`${it} exceeded its progress deadline`);
  const waiting = `Waiting for ${it} rollout to finish:`;
  if (updated < (spec.replicas ?? 0))
    return `${waiting} ${updated} out of ${spec.replicas} new replicas have been updated...`;
  if (replicas > updated)
    return `${waiting} ${replicas - updated} old replicas are pending termination...`;
  if (availableReplicas < updated)
    return `${waiting} ${availableReplicas} of ${updated} updated replicas are available...`;
  return `${it} successfully rolled out`;
}

function ofDaemonSet({ metadata, status }: DaemonSet): string {
  const { desiredNumberScheduled: wanted = 0, updatedNumberScheduled: updated = 0 } = status ?? {};
  const available = status?.numberAvailable ?? 0;
  if ((metadata.generation ?? 0) > (status?.observedGeneration ?? 0))
    return 'Waiting for daemon set spec update to be observed...';
  const waiting = `Waiting for daemon set "${metadata.name}" rollout to finish:`;
  if (updated < wanted)
    return `${waiting} ${updated} out of ${wanted} new pods have been updated...`;
  if (available < wanted)
    return `${waiting} ${available} of ${wanted} updated pods are available...`;
  return `daemon set "${metadata.name}" successfully rolled out`;
}

function ofStatefulSet({ metadata, spec, status }: StatefulSet): string {
  const { readyReplicas: ready = 0, updatedReplicas: updated = 0 } = status ?? {};
  const { replicas = 0, updateStrategy } = spec;
  if (!status?.observedGeneration || (metadata.generation ?? 0) > status.observedGeneration)
    return 'Waiting for statefulset spec update to be observed...';
  if (ready < replicas) return `Waiting for ${replicas - ready} pods to be ready...`;
  if (updateStrategy?.rollingUpdate !== undefined) {
    const wanted = replicas - (updateStrategy.rollingUpdate.partition ?? 0);
    return updated < wanted
      ? `Waiting for partitioned roll out to finish: ${updated} out of ${wanted} new pods have been updated...`
      : `partitioned roll out complete: ${updated} new pods have been updated...`;
  }
  return status.updateRevision === status.currentRevision
    ? `statefulset rolling update complete ${status.currentReplicas ?? 0} pods at revision ${status.currentRevision}...`
    : `waiting for statefulset rolling update to complete ${updated} pods at revision ${status.updateRevision}...`;
}

function* status(shell: Shell): Program {
  const timeout = durationFlag(shell, 'timeout', 0);
  const revision = wholeFlag(shell, 'revision', 0);
  if (revision < 0) fatal(`revision must be a positive integer: ${revision}`);
  for (const found of yield* someOf(shell)) {
    if (!ROLLING.includes(found.kind.kind))
      fatal(`no status viewer has been implemented for ${groupKind(found)}`);
    const deadline = timeout === 0 ? null : shell.now() + timeout / 1_000;
    const isOver = yield* follow(shell, found, deadline, (object) => {
      const said = progressOf(object ?? fatal('object has been deleted'), revision);
      shell.out(`${said}\n`);
      return !/^waiting/i.test(said) || !shell.isOn('watch', true);
    });
    if (!isOver) fatal('timed out waiting for the condition');
  }
}

/** Says so where a selector has chosen nothing. */
function* someOf(shell: Shell): Program<Found[]> {
  let isSilent = true;
  const all = yield* workloadsOf({
    ...shell,
    fail(fault) {
      isSilent = false;
      shell.fail(fault);
    },
  });
  if (all.length === 0 && isSilent)
    shell.err(`No resources found in ${shell.namespace} namespace.\n`);
  return all;
}

type Template = Deployment['spec']['template'];

function* revisionsOf(shell: Shell, { kind, namespace, object }: Found) {
  const hasSets = kind.kind === 'Deployment';
  const resource = hasSets ? 'replicasets' : 'controllerrevisions';
  const selector = encodeURIComponent(selectorText((object as Deployment).spec.selector));
  const { items } = yield* must<KubeList>(shell, {
    method: 'GET',
    path: `${pathOf({ apiVersion: 'apps/v1', resource }, { namespace })}?labelSelector=${selector}`,
  });
  return items
    .filter(({ metadata }) =>
      metadata.ownerReferences?.some(
        ({ controller, uid }) => controller && uid === object.metadata.uid,
      ),
    )
    .map((record) => {
      const { [CAUSE]: cause, [REVISION]: number } = record.metadata.annotations ?? {};
      const { revision, data } = record as ControllerRevision;
      const { template } = ((hasSets ? record : data) as ReplicaSet).spec;
      const noted = hasSets && cause ? { metadata: { annotations: { [CAUSE]: cause } } } : {};
      return {
        number: hasSets ? Number(number) : revision,
        cause,
        record: hasSets ? { ...record, apiVersion: 'apps/v1', kind: 'ReplicaSet' } : null,
        template: mergePatched(template, { ...noted, $patch: null }) as Template,
      };
    })
    .filter(({ number }) => number > 0)
    .sort((a, b) => a.number - b.number);
}

function* history(shell: Shell): Program {
  const revision = wholeFlag(shell, 'revision', 0);
  if (revision < 0) fatal(`revision must be a positive integer: ${revision}`);
  for (const found of yield* workloadsOf(shell)) {
    if (!ROLLING.includes(found.kind.kind))
      fatal(`no history viewer has been implemented for "${groupKind(found)}"`);
    const all = yield* revisionsOf(shell, found);
    const shown = all.filter(({ number }) => revision === 0 || number === revision);
    const [title, first] = [nameOf(found.kind, found.name), shown[0]];
    if (first === undefined && all.length > 0) fatal('unable to find the specified revision');
    if (shell.has('output'))
      for (const { record, template } of shown) {
        const { spec } = found.object as StatefulSet;
        const object = record ?? { ...found.object, spec: { ...spec, template } };
        shell.out(formatted(shell, found.kind, object));
      }
    else if (first === undefined) shell.out(`${title} \nNo rollout history found.\n`);
    else if (revision > 0)
      shell.out(`${title} with revision #${revision}\n${describedTemplate(first.template)}\n`);
    else {
      const rows = all.map(({ number, cause }) => [String(number), cause || '<none>']);
      shell.out(`${title} \n${tabulated([['REVISION', 'CHANGE-CAUSE'], ...rows], 2, 0)}\n`);
    }
  }
}

function describedTemplate(_: Template): string {
  return fatal('Orrery does not model this');
}

function* rollBack(shell: Shell): Program {
  const toRevision = wholeFlag(shell, 'to-revision', 0);
  const dryRun = dryRunOf(shell);
  if (toRevision < 0) fatal(`unable to find specified revision ${toRevision} in history`);
  for (const found of yield* workloadsOf(shell)) {
    const { kind, name } = found;
    if (!ROLLING.includes(kind.kind))
      fatal(`no rollbacker has been implemented for "${groupKind(found)}"`);
    if (dryRun === 'client') {
      const all = yield* revisionsOf(shell, found);
      const wanted =
        toRevision === 0 ? all.at(-2) : all.find(({ number }) => number === toRevision);
      if (wanted !== undefined) {
        const lead = kind.kind === 'Deployment' ? '' : 'will roll back to ';
        printDone(shell, kind, found.object, `${lead}${describedTemplate(wanted.template)}`);
        continue;
      }
    }
    // Without a revision to go to it sends nothing, and says why.
    const terminal = terminalOf(shell, {
      print: (line) => printDone(shell, kind, found.object, line.trimStart()),
    });
    const object = {
      type: kind.resource,
      name,
      namespace: shell.namespace,
      selector: '',
      first: null,
    };
    const errand = undo(
      terminal,
      { live: found.object as Deployment, path: pathTo(shell, found), title: '' },
      { verb: 'rollBack', object, toRevision },
    );
    yield* relayed(errand, function* (ask) {
      const isTried = ask.method === 'PATCH' && dryRun === 'server';
      const heard = yield* attempt(
        shell,
        isTried ? { ...ask, path: `${ask.path}?dryRun=All` } : ask,
      );
      return { ...heard, warnings: [] };
    });
  }
}

function* steer(shell: Shell, verb: 'pause' | 'resume' | 'restart'): Program {
  const restartedAt = timestamp(0, Math.round(shell.now() * 1_000));
  const annotations = { 'kubectl.kubernetes.io/restartedAt': restartedAt };
  const [spec, doing, done] = (
    {
      pause: [{ paused: true }, 'pausing', 'paused'],
      resume: [{ paused: null }, 'resuming', 'resumed'],
      restart: [{ template: { metadata: { annotations } } }, 'restarting', 'restarted'],
    } as const
  )[verb];
  for (const found of yield* someOf(shell)) {
    const { kind, name, object } = found;
    const refuse = (why: string) => shell.fail(`${qualified(kind)} "${name}" ${why}`);
    const isPaused = (object as Partial<Deployment>).spec?.paused === true;
    const wanted = mergePatched(object, { spec }) as KubeObject;
    if (!(verb === 'restart' ? ROLLING : ['Deployment']).includes(kind.kind))
      refuse(`${doing} is not supported`);
    else if (verb === 'pause' && isPaused) refuse('is already paused');
    else if (verb === 'resume' && !isPaused) refuse('is not paused');
    else if (verb === 'restart' && isPaused)
      refuse("can't restart paused deployment (run rollout resume first)");
    else if (JSON.stringify(wanted) === JSON.stringify(object))
      shell.fail(
        `failed to create patch for ${name}: if restart has already been triggered within the past second, please wait before attempting to trigger another`,
      );
    else
      yield* alter(shell, found, {
        wanted,
        done,
        manager: 'kubectl-rollout',
        failing: 'failed to patch',
      });
  }
}

const FLAGS: Flags = { ...FILE_FLAGS, 'selector,l': 'text' };
const lacks = ['kustomize', 'k', 'template', 'allow-missing-template-keys'];
const STEERING = {
  pause: 'Let a Deployment ignore changes of its template for now',
  resume: 'Let a paused Deployment go on',
  restart: 'Replace all pods of a workload, as a rollout',
};

export const ROLLOUT_COMMANDS: readonly KubectlCommand[] = [
  {
    name: 'rollout status',
    about: 'Follow a rollout to its end',
    usage: 'TYPE/NAME [--timeout=DURATION]',
    flags: { ...FLAGS, 'watch,w': 'switch', revision: 'text', timeout: 'text' },
    lacks,
    run: status,
  },
  {
    name: 'rollout history',
    about: 'List the revisions of a workload, or show one',
    usage: 'TYPE/NAME [--revision=N]',
    flags: { ...FLAGS, ...OUTPUT_FLAGS, revision: 'text' },
    lacks,
    run: history,
  },
  {
    name: 'rollout undo',
    about: 'Bring back the template of an earlier revision',
    usage: 'TYPE/NAME [--to-revision=N]',
    flags: { ...FLAGS, ...OUTPUT_FLAGS, 'to-revision': 'text', 'dry-run': 'optional' },
    lacks,
    run: rollBack,
  },
  ...(['pause', 'resume', 'restart'] as const).map(
    (verb): KubectlCommand => ({
      name: `rollout ${verb}`,
      about: STEERING[verb],
      usage: 'TYPE/NAME',
      flags: { ...FLAGS, ...OUTPUT_FLAGS, 'field-manager': 'text' },
      lacks,
      run: (shell) => steer(shell, verb),
    }),
  ),
];

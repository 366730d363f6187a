/** `kubectl rollout` (kubectl pkg/cmd/rollout, pkg/polymorphichelpers). */

import { applyMergePatch } from '../../../base/kernel/json';
import { formatLabelSelector } from '../../../control-plane/apiserver/kinds/columns';
import { formatGroupResource } from '../../../control-plane/apiserver/server/status';
import { buildApiPath, getApiGroup } from '../../../kube/api/api';
import { formatTimestamp } from '../../../kube/api/time';
import type {
  ControllerRevision,
  DaemonSet,
  Deployment,
  KubeList,
  KubeObject,
  ReplicaSet,
  StatefulSet,
} from '../../../kube/api/types';
import { REVISION_ANNOTATION } from '../../../kube/api/wellKnownNames';
import { formatObjectName } from '../taskSteps';
import { undoRollout, warnOfAppliedWorkload } from '../undoTask';
import { CHANGE_CAUSE_ANNOTATION } from './changeCause';
import { indentLines } from './describe/describeLayout';
import { describePodTemplate } from './describe/describePods';
import { interceptRequests, loadTargetObjects, patchObject } from './patchHelpers';
import {
  createTaskTerminal,
  type FlagSpecs,
  fatal,
  hasManifests,
  type KubectlCommand,
  type Program,
  type Shell,
  sendRequest,
  sendRequestOrFail,
} from './program';
import {
  buildTargetPath,
  FILE_FLAGS,
  formatObject,
  formatTable,
  getDryRunMode,
  OUTPUT_FLAGS,
  printResult,
  type ResourceInfo,
} from './resources';
import { watchUntil } from './watchUntil';
import {
  getDurationFlag,
  getNumberFlag,
  trackFailures,
  type ValidatedCommandSpec,
  withFlagValidation,
} from './writeHelpers';

const ROLLOUT_KINDS = ['Deployment', 'StatefulSet', 'DaemonSet'];

function* loadWorkloads(shell: Shell): Program<ResourceInfo[]> {
  if (shell.args.length === 0 && !hasManifests(shell)) fatal('required resource not specified');
  return yield* loadTargetObjects(shell, shell.args, true);
}

/** For example `Job.batch`. */
function formatGroupKind({ kind: { kind, apiVersion } }: ResourceInfo): string {
  return [kind, getApiGroup(apiVersion)].filter(Boolean).join('.');
}

/** kubectl's kind visitor (pkg/apps) knows the workloads, even those without revisions. */
function failUnsupportedKind(info: ResourceInfo, helper: 'rollbacker' | 'history'): never {
  const { kind, apiVersion } = info.kind;
  const name = `"${formatGroupKind(info)}"`;
  return fatal(
    /^(Pod|ReplicaSet|ReplicationController|(Cron)?Job)$/.test(kind)
      ? `no ${helper === 'history' ? 'history viewer' : helper} has been implemented for ${name}`
      : `error retrieving ${helper} for ${name}, no visitor method exists for {${getApiGroup(apiVersion)} ${kind}}`,
  );
}

/**
 * Returns the rollout's status line. The rollout is in progress while the line starts with
 * "Waiting" or "waiting".
 */
function getRolloutStatus(object: KubeObject, revision: number): string {
  if (object.kind === 'Deployment') return getDeploymentStatus(object as Deployment, revision);
  const { updateStrategy } = (object as StatefulSet | DaemonSet).spec;
  if (updateStrategy?.type !== 'RollingUpdate')
    fatal('rollout status is only available for RollingUpdate strategy type');
  return object.kind === 'DaemonSet'
    ? getDaemonSetStatus(object as DaemonSet)
    : getStatefulSetStatus(object as StatefulSet);
}

function getDeploymentStatus({ metadata, spec, status }: Deployment, revision: number): string {
  const running = Number(metadata.annotations?.[REVISION_ANNOTATION] ?? 0);
  if (revision > 0 && revision !== running)
    fatal(`desired revision (${revision}) is different from the running revision (${running})`);
  const { replicas = 0, updatedReplicas: updated = 0, availableReplicas = 0 } = status ?? {};
  if ((metadata.generation ?? 0) > (status?.observedGeneration ?? 0))
    return 'Waiting for deployment spec update to be observed...';
  const subject = `deployment "${metadata.name}"`;
  if (status?.conditions?.some(({ reason }) => reason === 'ProgressDeadlineExceeded'))
    fatal(`${subject} exceeded its progress deadline`);
  const waiting = `Waiting for ${subject} rollout to finish:`;
  if (updated < (spec.replicas ?? 0))
    return `${waiting} ${updated} out of ${spec.replicas} new replicas have been updated...`;
  if (replicas > updated)
    return `${waiting} ${replicas - updated} old replicas are pending termination...`;
  if (availableReplicas < updated)
    return `${waiting} ${availableReplicas} of ${updated} updated replicas are available...`;
  return `${subject} successfully rolled out`;
}

function getDaemonSetStatus({ metadata, status }: DaemonSet): string {
  const { desiredNumberScheduled: desired = 0, updatedNumberScheduled: updated = 0 } = status ?? {};
  const available = status?.numberAvailable ?? 0;
  if ((metadata.generation ?? 0) > (status?.observedGeneration ?? 0))
    return 'Waiting for daemon set spec update to be observed...';
  const waiting = `Waiting for daemon set "${metadata.name}" rollout to finish:`;
  if (updated < desired)
    return `${waiting} ${updated} out of ${desired} new pods have been updated...`;
  if (available < desired)
    return `${waiting} ${available} of ${desired} updated pods are available...`;
  return `daemon set "${metadata.name}" successfully rolled out`;
}

function getStatefulSetStatus({ metadata, spec, status }: StatefulSet): string {
  const { readyReplicas: ready = 0, updatedReplicas: updated = 0 } = status ?? {};
  const { replicas = 0, updateStrategy } = spec;
  if (!status?.observedGeneration || (metadata.generation ?? 0) > status.observedGeneration)
    return 'Waiting for statefulset spec update to be observed...';
  if (ready < replicas) return `Waiting for ${replicas - ready} pods to be ready...`;
  if (updateStrategy?.rollingUpdate !== undefined) {
    const desired = replicas - (updateStrategy.rollingUpdate.partition ?? 0);
    return updated < desired
      ? `Waiting for partitioned roll out to finish: ${updated} out of ${desired} new pods have been updated...`
      : `partitioned roll out complete: ${updated} new pods have been updated...`;
  }
  return status.updateRevision === status.currentRevision
    ? `statefulset rolling update complete ${status.currentReplicas ?? 0} pods at revision ${status.currentRevision}...`
    : `waiting for statefulset rolling update to complete ${updated} pods at revision ${status.updateRevision}...`;
}

function* runStatus(shell: Shell): Program {
  const timeout = getDurationFlag(shell, 'timeout');
  const revision = getNumberFlag(shell, 'revision');
  if (revision < 0) fatal(`revision must be a positive integer: ${revision}`);
  for (const info of yield* loadWorkloadsOrWarn(shell)) {
    if (!ROLLOUT_KINDS.includes(info.kind.kind))
      fatal(`no status viewer has been implemented for ${formatGroupKind(info)}`);
    const deadline = timeout === 0 ? null : shell.now() + timeout / 1_000;
    const isDone = yield* watchUntil(shell, info, deadline, (object) => {
      const message = getRolloutStatus(object ?? fatal('object has been deleted'), revision);
      shell.out(`${message}\n`);
      return !/^waiting/i.test(message) || !shell.getBool('watch', true);
    });
    if (!isDone) fatal('timed out waiting for the condition');
  }
}

/** Prints a notice if a selector matched nothing. */
function* loadWorkloadsOrWarn(shell: Shell): Program<ResourceInfo[]> {
  const trackingShell = trackFailures(shell);
  const workloads = yield* loadWorkloads(trackingShell);
  if (workloads.length === 0 && !trackingShell.hasFailed())
    shell.err(`No resources found in ${shell.namespace} namespace.\n`);
  return workloads;
}

type Template = Deployment['spec']['template'];

function* listRevisions(shell: Shell, { kind, namespace, object }: ResourceInfo) {
  const usesReplicaSets = kind.kind === 'Deployment';
  const resource = usesReplicaSets ? 'replicasets' : 'controllerrevisions';
  const selector = encodeURIComponent(formatLabelSelector((object as Deployment).spec.selector));
  const { items } = yield* sendRequestOrFail<KubeList>(shell, {
    method: 'GET',
    path: `${buildApiPath({ apiVersion: 'apps/v1', resource }, { namespace })}?labelSelector=${selector}`,
  });
  return items
    .filter(({ metadata }) =>
      metadata.ownerReferences?.some(
        ({ controller, uid }) => controller && uid === object.metadata.uid,
      ),
    )
    .map((record) => {
      const { [CHANGE_CAUSE_ANNOTATION]: cause, [REVISION_ANNOTATION]: number } =
        record.metadata.annotations ?? {};
      const { revision, data } = record as ControllerRevision;
      const { template } = ((usesReplicaSets ? record : data) as ReplicaSet).spec;
      const causePatch =
        usesReplicaSets && cause
          ? { metadata: { annotations: { [CHANGE_CAUSE_ANNOTATION]: cause } } }
          : {};
      return {
        number: usesReplicaSets ? Number(number) : revision,
        cause,
        record: usesReplicaSets ? { ...record, apiVersion: 'apps/v1', kind: 'ReplicaSet' } : null,
        template: applyMergePatch(template, { ...causePatch, $patch: null }) as Template,
      };
    })
    .filter(({ number }) => number > 0)
    .sort((a, b) => a.number - b.number);
}

function* runHistory(shell: Shell): Program {
  const revision = getNumberFlag(shell, 'revision');
  if (revision < 0) fatal(`revision must be a positive integer: ${revision}`);
  for (const info of yield* loadWorkloads(shell)) {
    if (!ROLLOUT_KINDS.includes(info.kind.kind)) failUnsupportedKind(info, 'history');
    const revisions = yield* listRevisions(shell, info);
    const selected = revisions.filter(({ number }) => revision === 0 || number === revision);
    const [title, first] = [formatObjectName(info.kind, info.name), selected[0]];
    if (first === undefined && revisions.length > 0) fatal('unable to find the specified revision');
    if (shell.hasFlag('output'))
      for (const { record, template } of selected) {
        const { spec } = info.object as StatefulSet;
        const object = record ?? { ...info.object, spec: { ...spec, template } };
        shell.out(formatObject(shell, info.kind, object));
      }
    else if (first === undefined) shell.out(`${title} \nNo rollout history found.\n`);
    else if (revision > 0)
      shell.out(
        `${title} with revision #${revision}\n${describeTemplate(shell, first.template)}\n`,
      );
    else {
      const rows = revisions.map(({ number, cause }) => [String(number), cause || '<none>']);
      shell.out(`${title} \n${formatTable([['REVISION', 'CHANGE-CAUSE'], ...rows], 2, 0)}\n`);
    }
  }
}

/**
 * Keeps raw tabs, because kubectl prints this without a tabwriter. Continuation lines have nothing
 * before their tab.
 */
function describeTemplate(shell: Shell, template: Template): string {
  return `${indentLines(describePodTemplate(template, shell), '').join('\n')}\n`.replace(
    /^ +\t/gm,
    '\t',
  );
}

function* runUndo(shell: Shell): Program {
  const toRevision = getNumberFlag(shell, 'to-revision');
  const dryRun = getDryRunMode(shell);
  if (toRevision < 0) fatal(`unable to find specified revision ${toRevision} in history`);
  for (const info of yield* loadWorkloads(shell)) {
    const { kind } = info;
    warnOfAppliedWorkload(shell, kind, info.object);
    if (!ROLLOUT_KINDS.includes(kind.kind)) failUnsupportedKind(info, 'rollbacker');
    if (dryRun === 'client') {
      const revisions = yield* listRevisions(shell, info);
      const targetRevision =
        toRevision === 0 ? revisions.at(-2) : revisions.find(({ number }) => number === toRevision);
      if (targetRevision !== undefined) {
        const prefix = kind.kind === 'Deployment' ? '' : 'will roll back to ';
        printResult(
          shell,
          kind,
          info.object,
          `${prefix}${describeTemplate(shell, targetRevision.template)}`,
        );
        continue;
      }
    }
    // If there is no revision to roll back to, the task sends nothing and prints the reason.
    const terminal = createTaskTerminal(shell, {
      print: (line) => printResult(shell, kind, info.object, line.trimStart()),
    });
    const task = undoRollout(
      terminal,
      { live: info.object as Deployment, path: buildTargetPath(shell, info), title: '' },
      toRevision,
    );
    yield* interceptRequests(task, function* (request) {
      const isDryRunPatch = request.method === 'PATCH' && dryRun === 'server';
      const response = yield* sendRequest(
        shell,
        isDryRunPatch ? { ...request, path: `${request.path}?dryRun=All` } : request,
      );
      return { ...response, warnings: [] };
    });
  }
}

function* runPauseResumeOrRestart(shell: Shell, verb: 'pause' | 'resume' | 'restart'): Program {
  const restartedAt = formatTimestamp(0, Math.round(shell.now() * 1_000));
  const annotations = { 'kubectl.kubernetes.io/restartedAt': restartedAt };
  const [spec, gerund, done] = (
    {
      pause: [{ paused: true }, 'pausing', 'paused'],
      resume: [{ paused: null }, 'resuming', 'resumed'],
      restart: [{ template: { metadata: { annotations } } }, 'restarting', 'restarted'],
    } as const
  )[verb];
  for (const info of yield* loadWorkloadsOrWarn(shell)) {
    const { kind, name, object } = info;
    const reportError = (reason: string) =>
      shell.fail(`error: ${formatGroupResource(kind)} "${name}" ${reason}`);
    const isPaused = (object as Partial<Deployment>).spec?.paused === true;
    const desired = applyMergePatch(object, { spec }) as KubeObject;
    if (!(verb === 'restart' ? ROLLOUT_KINDS : ['Deployment']).includes(kind.kind))
      reportError(`${gerund} is not supported`);
    else if (verb === 'pause' && isPaused) reportError('is already paused');
    else if (verb === 'resume' && !isPaused) reportError('is not paused');
    else if (verb === 'restart' && isPaused)
      reportError("can't restart paused deployment (run rollout resume first)");
    else if (JSON.stringify(desired) === JSON.stringify(object))
      shell.fail(
        `failed to create patch for ${name}: if restart has already been triggered within the past second, please wait before attempting to trigger another`,
      );
    else
      yield* patchObject(shell, info, {
        desired,
        operation: done,
        manager: 'kubectl-rollout',
        errorPrefix: 'failed to patch:',
      });
  }
}

const COMMON_FLAGS: FlagSpecs = { ...FILE_FLAGS, 'selector,l': 'text' };
const UNMODELED_FLAGS = ['allow-missing-template-keys'];
const SUBCOMMAND_DESCRIPTIONS = {
  pause: 'Let a Deployment ignore changes of its template for now',
  resume: 'Let a paused Deployment go on',
  restart: 'Replace all pods of a workload, as a rollout',
};

const COMMAND_SPECS: readonly ValidatedCommandSpec[] = [
  {
    name: 'rollout status',
    description: 'Follow a rollout to its end',
    usage: 'TYPE/NAME [--timeout=DURATION]',
    flags: { ...COMMON_FLAGS, 'watch,w': 'switch', revision: 'text', timeout: 'text' },
    unmodeledFlags: UNMODELED_FLAGS,
    numericFlags: ['revision'],
    run: runStatus,
  },
  {
    name: 'rollout history',
    description: 'List the revisions of a workload, or show one',
    usage: 'TYPE/NAME [--revision=N]',
    flags: { ...COMMON_FLAGS, ...OUTPUT_FLAGS, revision: 'text' },
    unmodeledFlags: UNMODELED_FLAGS,
    numericFlags: ['revision'],
    run: runHistory,
  },
  {
    name: 'rollout undo',
    description: 'Bring back the template of an earlier revision',
    usage: 'TYPE/NAME [--to-revision=N]',
    flags: { ...COMMON_FLAGS, ...OUTPUT_FLAGS, 'to-revision': 'text', 'dry-run': 'optional' },
    unmodeledFlags: UNMODELED_FLAGS,
    numericFlags: ['to-revision'],
    run: runUndo,
  },
  ...(['pause', 'resume', 'restart'] as const).map(
    (verb): KubectlCommand => ({
      name: `rollout ${verb}`,
      description: SUBCOMMAND_DESCRIPTIONS[verb],
      usage: 'TYPE/NAME',
      flags: { ...COMMON_FLAGS, ...OUTPUT_FLAGS, 'field-manager': 'text' },
      unmodeledFlags: UNMODELED_FLAGS,
      run: (shell) => runPauseResumeOrRestart(shell, verb),
    }),
  ),
];

export const ROLLOUT_COMMANDS = COMMAND_SPECS.map(withFlagValidation);

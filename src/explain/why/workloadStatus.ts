/** Tells "Why?" whether a pod or a workload is healthy according to its status. */

import { findFailedJob } from '../../diagnosis/workloads/cronJobs';
import { listOutdatedPods } from '../../diagnosis/workloads/podTemplates';
import { SECOND } from '../../sim/base/kernel/time';
import {
  getReplicaCounts,
  type WorkloadObject,
} from '../../sim/cluster/inspection/controller-manager/ownerChain';
import { isReady } from '../../sim/kube/api/conditions';
import type { CronJob } from '../../sim/kube/api/jobs';
import type { Pod } from '../../sim/kube/api/types';
import { hasCondition } from './conditions';
import { formatObjectName } from './evidence';
import { readSkippedRuns } from './jobs';
import { escapePattern } from './podSpecs';
import type { Reading } from './reading';
import type { Scope } from './scope';
import { joinSentences, STATUS_TEXTS as TEXTS } from './statusTexts';
import { WHY_TEXTS } from './texts';

/** A Job's pod that has run for this long has got past its start. */
const STEADY_MICROS = 10 * SECOND;

export function readPod(_scope: Scope, pod: Pod): Reading {
  const name = formatObjectName(pod);
  if (pod.status.phase === 'Succeeded')
    return { state: 'works', text: TEXTS.state(name, 'Completed') };
  if (!isReady(pod)) return { state: 'fails', text: TEXTS.notState(name, 'Ready') };
  const text = joinSentences(TEXTS.state(name, 'Ready'), TEXTS.answersUnchecked());
  return { state: 'works', text };
}

/** Reads a workload that keeps a number of pods. It works once all are ready and up to date. */
export function readPodSet(scope: Scope, owner: WorkloadObject): Reading {
  const { kind, metadata, spec, status = {} } = owner;
  const name = formatObjectName(owner);
  const { have, wanted } = getReplicaCounts(owner);
  const isObserved = status.observedGeneration === metadata.generation;
  if (wanted === 0 && isObserved)
    return kind === 'DaemonSet'
      ? {
          state: 'fails',
          text: TEXTS.wantsNoPods(name),
          heldBy: /nodeSelector|nodeAffinity|nodeName|tolerations/,
        }
      : { state: 'absent', text: TEXTS.wantsNoPods(name), heldBy: /^spec\.replicas$/ };
  const total: number = Object(status).replicas ?? wanted;
  const hasRollouts = !kind.startsWith('Replica');
  const updated = hasRollouts
    ? (status.updatedReplicas ?? status.updatedNumberScheduled ?? 0)
    : total;
  const text = TEXTS.rollout(name, have, updated, wanted);
  if (!isObserved || have < wanted) return { state: 'fails', text };
  if (updated >= Math.max(wanted, total)) {
    const outdated = listOutdatedPods(scope.run, owner);
    if (outdated[0]) {
      const { pod, field } = outdated[0];
      const counts = TEXTS.rollout(name, have, updated - outdated.length, wanted);
      return {
        state: 'fails',
        text: joinSentences(counts, TEXTS.keepsOldPod(pod.metadata.name, field)),
        heldBy: new RegExp(escapePattern(`spec.template.spec.${field}`)),
        isServing: true,
      };
    }
    const pause = Object(spec).paused === true && WHY_TEXTS.paused();
    return { state: 'works', text: joinSentences(text, pause, TEXTS.answersUnchecked()) };
  }
  const { type, rollingUpdate } = spec?.updateStrategy ?? {};
  if (type === 'OnDelete') return { state: 'fails', text, heldBy: /updateStrategy\.type$/ };
  return { state: 'fails', text, ...(rollingUpdate?.partition && { heldBy: /\.partition$/ }) };
}

export function readJob(scope: Scope, job: WorkloadObject): Reading {
  const name = formatObjectName(job);
  if (hasCondition(job, 'Complete')) return { state: 'works', text: TEXTS.state(name, 'Complete') };
  if (job.spec?.suspend) return readSuspended(job);
  if (job.spec?.parallelism === 0)
    return { state: 'fails', text: TEXTS.wantsNoPods(name), heldBy: /^spec\.parallelism$/ };
  const runsSteadily = (pod: Pod) =>
    pod.status.containerStatuses?.every(
      ({ state, restartCount }) =>
        restartCount === 0 &&
        state.running &&
        scope.getAge(state.running.startedAt) > STEADY_MICROS,
    );
  return !job.status?.failed && scope.run.getChildren<Pod>(job, 'Pod').some(runsSteadily)
    ? { state: 'works', text: TEXTS.jobRuns(name) }
    : { state: 'fails', text: TEXTS.notState(name, 'Complete') };
}

export function readCronJob(scope: Scope, cronJob: WorkloadObject): Reading {
  const name = formatObjectName(cronJob);
  const { suspend, schedule = '' } = cronJob.spec ?? {};
  if (suspend) return readSuspended(cronJob);
  const skipping = readSkippedRuns(scope, cronJob as CronJob);
  if (skipping) return skipping;
  if (findFailedJob(scope.run, cronJob)) return { state: 'fails', text: TEXTS.lastJobFailed(name) };
  const completedAt: string | undefined = Object(cronJob.status).lastSuccessfulTime;
  if (completedAt !== undefined) {
    const seconds = Math.floor(scope.getAge(completedAt) / SECOND);
    return { state: 'works', text: TEXTS.lastJobComplete(name, seconds, schedule) };
  }
  const [firstJob] = scope.run.getChildren(cronJob, 'Job');
  return firstJob
    ? readJob(scope, firstJob)
    : { state: 'unchecked', text: TEXTS.noJobYet(name, schedule) };
}

function readSuspended(owner: WorkloadObject): Reading {
  const text = TEXTS.suspended(formatObjectName(owner));
  return { state: 'fails', text, heldBy: /^spec\.suspend$/ };
}

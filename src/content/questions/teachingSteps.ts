/**
 * Maps each self-test question to the lesson step that teaches its answer. That also decides which
 * chapter's test asks it.
 */

import { parseStepRef, type StepRef } from '../../scenario/format/stepIds';

/**
 * For each `LESSON/STEP`, patterns for the ids of the questions that it teaches. `*` stands for any
 * text, and the first match counts.
 *
 * A question's id is its topic's `id` and its variant's `parameters`, joined by slashes. For
 * example, `limits/200/400` is the topic `limits` in settings.ts, with limits of 200m of CPU and
 * 400Mi of memory. A topic `lesson-NAME` was written for the lesson NAME.
 *
 * A question that matches no pattern is left out of the chapter tests. It is still used in the
 * tables of the chapter summaries, and in Review for students who got it wrong.
 */
export const TEACHING_STEPS: Readonly<Record<string, readonly string[]>> = {
  'cluster-components/do-without': ['lesson-cluster-components/*'],
  'replicas-heal/pod-created': ['lesson-replicas-heal/*', 'ownership/*/delete pods --all'],
  'replicas-heal/keep-the-evidence': ['ownership/*/label *'],
  'apply-journey/pod-bound': ['lesson-apply-journey/Scheduled'],
  'apply-journey/kubelet-starts': ['lesson-apply-journey/Started'],
  'apply-journey/controllers-create': ['lesson-apply-journey/*'],
  'deployments/deployment-updates': ['lesson-deployments/*'],
  'deployments/replicaset-restored': ['ownership/*/delete rs *'],
  'rollout/max-surge': ['rollout/*/1/*/active'],
  'rollout/first-wave': ['rollout/*/2/ready'],
  'rollout/rollout-stalls': ['rollout/*/0/ready'],
  'service-endpoints/endpoint-slice': ['lesson-service-endpoints/*'],
  'zero-of-three/quota-needs-requests': ['lesson-zero-of-three/*'],

  'node-selector/label-matches': ['filter/*/1/0'],
  'node-selector/second-waits': ['pending/selector/*'],
  'feasible/tainted': ['filter/*/0/0'],
  'feasible/no-second-choice': ['pending/*'],
  'node-selector/share-a-node': ['lesson-node-selector/*'],
  'taints/new-pod-avoids-node': ['placement/NoSchedule taint/new', 'filter/*'],
  'taints/evicted': [
    'placement/NoExecute taint/old',
    'toleration/*/ml/Exists',
    'toleration/NoExecute/*/NoSchedule',
  ],
  'taints/reserve-gpu': ['toleration/*/team/*', 'placement/* taint/*'],
  'anti-affinity/extra-pending': ['lesson-anti-affinity/*/hostname'],
  'requests-limits/serve-everyone': ['limits/*'],
  'requests-limits/limit-not-counted': ['lesson-requests-limits/*'],

  'score/move-the-points': ['winner/*/LeastAllocated/0/*'],
  'score/strategy-and-weight': ['winner/*/MostAllocated/0/*'],
  'affinity/preferred-affinity': ['winner/*'],
  'affinity/required-waits': ['placement/* node affinity/new'],
  'affinity/ignored-during-execution': ['placement/* node affinity/old'],
  'near-data/reach-the-cache': ['lesson-near-data/*'],
  'zone-spread/grow-in-an-outage': ['lesson-zone-spread/*'],
  'preemption/lowest-priority': ['preemption/10/*/2', 'preemption/*/40/*'],
  'preemption/replacement-pending': ['preemption/30/20/*'],
  'custom-scheduler/no-event': ['lesson-custom-scheduler/packer/*'],
  'custom-scheduler/split-room': ['lesson-custom-scheduler/*'],
  'two-of-six/two-run': ['lesson-two-of-six/*/Ignore'],
  'two-of-six/node-taints-policy': ['lesson-two-of-six/*'],

  'reconcile-loop/level-triggered': ['lesson-custom-controller/*'],
  'work-queue/deduplicated': ['lesson-work-queue/*'],
  'one-binary/time-the-lease': ['lesson-one-binary/*'],
  'one-binary/standby-idle': ['controllers/*'],
  'jobs/job': ['identity/Job/exit', 'identity/Deployment/exit'],
  'jobs/beat-the-deadline': ['retries/*', 'pod-count/Job/*'],
  'persistent-volumes/binding': ['volumes/*'],
  'stateful/ordered-start': ['identity/StatefulSet/order', 'identity/Deployment/order'],
  'stateful/same-identity': ['identity/StatefulSet/name', 'identity/Deployment/name'],
  'stateful/scale-down': ['kept-claims/*'],

  'node-dies/not-ready': ['node-loss/*/20'],
  'node-dies/two-outages': ['node-loss/Deployment/*', 'node-loss/*/60/80'],
  'node-dies/not-replaced': ['node-loss/StatefulSet/*'],
  'cloud/retire-the-machine': ['lesson-cloud/*'],
  'cloud/node-skipped': ['new-node/0/0', 'new-node/1/*'],
  'cloud/taint-restored': ['new-node/*'],
  'cloud-load-balancers/csi-driver': ['cloud/LoadBalancer/LoadBalancer/1'],
  'cloud-load-balancers/service-created': ['cloud/LoadBalancer/LoadBalancer/0'],

  'rejected/unauthorized': ['status/stranger/*'],
  'rejected/only-the-shop': ['status/reader/*', 'status/writer/80000/*'],
  'rejected/quota-exceeded': ['status/writer/80/1/*'],
  'rejected/already-exists': ['status/*/web'],
  'rejected/stored': ['status/*'],
  'rbac/role': ['access/*/get secrets *'],
  'rbac/binding-scope': ['access/rolebinding *'],
  'rbac/cluster-role-binding': ['access/*'],
  'options/stop-one-pod': ['privileged/*'],
  'options/admission-plugin': ['lesson-options/AlwaysPullImages/*'],
  'revisions-watch/compacted-error': ['revisions/*'],
  'two-writers/conflict': ['conflict/*'],
  'field-ownership/force': ['field-managers/*--force-conflicts'],
  'field-ownership/conflict': ['field-managers/*'],

  'etc-to-etcd/every-key': ['lesson-etc-to-etcd/*'],
  'etc-to-etcd/survive-a-zone': ['commit/4/1', 'commit/4/2', 'commit/6/*'],
  'first-election/majority': ['quorum-size/3', 'quorum-size/4', 'quorum-size/6', 'quorum-size/7'],
  'log-replication/follower-learns-commit': [
    'lesson-log-replication/5/2',
    'lesson-log-replication/*/3',
  ],
  'log-replication/committed': ['lesson-log-replication/*'],
  'minority-leader/entry-erased': ['lesson-minority-leader/*'],
  'quorum-loss/quorum': ['commit/2/1', 'commit/3/1', 'commit/3/2', 'commit/5/*', 'commit/7/*'],
  'quorum-loss/local-read-only': ['read/*'],
  'etcd-backup/restored': ['lesson-etcd-backup/*'],
  'disturbing-rejoin/leader-steps-down': ['lesson-disturbing-rejoin/off/*'],
  'disturbing-rejoin/leader-stays': ['lesson-disturbing-rejoin/*'],

  'static-pods/mirror-pod': ['static-pods/mirror/*'],
  'static-pods/move-the-file': ['static-pods/*'],
  'high-availability/still-working': ['availability/3-1/*'],
  'high-availability/no-quorum': ['availability/*'],
  'certificates/renewal': ['lesson-certificates/*'],
  'upgrades/kubelets': ['lesson-upgrades/*'],

  'no-control-plane/nothing-repairs': ['lesson-no-control-plane/*'],
  'priority-and-fairness/watch-cache': ['lesson-priority-and-fairness/cached'],
  'priority-and-fairness/watch': [
    'lesson-priority-and-fairness/watch',
    'lesson-priority-and-fairness/own',
  ],
  'priority-and-fairness/seats': [
    'lesson-priority-and-fairness/all',
    'lesson-priority-and-fairness/single',
  ],
  'autoscaler/formula': ['lesson-autoscaler/*'],
  'node-pressure/above-request': ['lesson-node-pressure/*'],

  'cap-side-by-side/two-stores': ['lesson-cap-side-by-side/etcd-*'],
  'cap-side-by-side/partition-tolerance': ['cap/etcd (linearizable)'],
  'cap-side-by-side/shared-cart': ['levels/*', 'lesson-cap-side-by-side/*'],
  'ca-illusion/write-rejected': ['lesson-ca-illusion/rdbms-2pc/*'],
  'ca-illusion/no-answer': ['lesson-ca-illusion/*'],
  'pacelc-else/local-read': ['pacelc/etcd *'],
  'far-follower/near-majority': ['lesson-far-follower/3/*'],
  'far-follower/far-majority': ['lesson-far-follower/*'],
  'sloppy-quorum/overlapping-quorums': ['quorums/*'],
  'lost-acks/writes-discarded': ['lesson-lost-acks/*'],
  'cap-databases/redis-is-neither': ['cap/Redis *'],
  'cap-databases/choose-a-store': ['cap/MongoDB *', 'cap/Cassandra *'],
  'cap-databases/classes': ['pacelc/Cassandra *'],
  'bad-tuesday/pods-doubled': ['lesson-bad-tuesday/*'],
};

const MATCHERS = Object.entries(TEACHING_STEPS).map(([key, patterns]) => {
  const source = patterns.map((pattern) =>
    pattern.replace(/[^\w*]/g, '\\$&').replaceAll('*', '.*'),
  );
  return {
    step: parseStepRef(key),
    pattern: new RegExp(`^(?:${source.join('|')})$`),
  };
});

export function findTeachingStep(questionId: string): StepRef | null {
  return MATCHERS.find(({ pattern }) => pattern.test(questionId))?.step ?? null;
}

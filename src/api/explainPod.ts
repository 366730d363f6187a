import {
  describeRemedy,
  formatDiagnosisHeadline,
  getDiagnosisNotes,
  getFirstStep,
} from '../explain/pending/describeDiagnosis';
import {
  buildSearch,
  diagnoseWithoutRemedies,
  findPod,
  getDumpRelease,
  withRemedies,
} from '../explain/pending/diagnosis';
import { type Dump, readDump, runToCompletion } from '../explain/pending/dump';
import { formatSubjectHeadline, getNextCheck } from '../explain/pending/paste/describePaste';
import { buildReport } from '../explain/pending/paste/report';
import { computeReplicaFit } from '../explain/pending/remedies';
import { describeRefusal } from '../explain/refusalTexts';
import { checkText, toProblem } from './arguments';
import { OrreryError } from './error';
import { formatPodNotFound, getPodOutcome } from './podOutcome';
import type { KubernetesObject, PodExplanation } from './types';

/**
 * Says why a pod is Pending. `pod` is `web`, `shop/web` or `deployment/web`. `cluster` is the output
 * of `kubectl get nodes,pods -A -o yaml` (or JSON), or a list of objects.
 */
export function explainPod(
  pod: string,
  cluster: string | readonly KubernetesObject[],
): PodExplanation {
  const text =
    typeof cluster !== 'string' && Array.isArray(cluster)
      ? JSON.stringify({ apiVersion: 'v1', kind: 'List', items: cluster })
      : checkText('the dump', cluster as string);
  const dump = runToCompletion(readDump([{ name: 'dump', text }]));
  const found = findPod(dump, checkText('the pod', pod));
  const listed = Array.isArray(found) && found.length === 0 && explainListedPod(dump, pod);
  if (listed) return listed;
  if (Array.isArray(found))
    throw new OrreryError(
      formatPodNotFound(dump, pod, found),
      dump.problems.map(({ line, message }) =>
        toProblem({ line, column: 1, path: '', message, fix: '' }),
      ),
    );
  const search = buildSearch(dump, found, getDumpRelease(dump));
  const diagnosis = runToCompletion(
    withRemedies(diagnoseWithoutRemedies(dump, found, search), search),
  );
  const replicas = runToCompletion(computeReplicaFit(search, diagnosis));
  const firstStep = getFirstStep(diagnosis, 'en');
  return {
    pod: diagnosis.key,
    verdict: getPodOutcome(diagnosis, replicas),
    summary: formatDiagnosisHeadline(diagnosis, replicas, 'en').join(' '),
    schedulerMessage: diagnosis.message,
    nodes: diagnosis.review.nodes.map(({ name, refusals }) => ({
      name,
      reasons: refusals.map((refusal) => describeRefusal(refusal, 'en')),
    })),
    fixes: diagnosis.remedies.flat().map((remedy) => ({
      node: remedy.node,
      summary: describeRemedy(remedy, 'en'),
      commands: remedy.changes.flatMap(({ commands }) => commands),
    })),
    notes: [
      ...(firstStep ? [`First, ${firstStep.title}. ${firstStep.about}`] : []),
      ...(diagnosis.events?.inference ? [getNextCheck(diagnosis.events, 'en')] : []),
      ...getDiagnosisNotes(diagnosis, 'en'),
      ...dump.problems.map(({ line, message }) => `line ${line} of the dump: ${message}`),
    ],
  };
}

/** Answers for a pod that only a table or events name. */
function explainListedPod({ rows }: Dump, query: string): PodExplanation | null {
  const [subject, other] = buildReport(rows).subjects.filter(
    ({ kind, namespace, name }) =>
      kind === 'pod' &&
      name !== '' &&
      [name, `pod/${name}`, `${namespace}/${name}`].includes(query),
  );
  if (subject === undefined || other !== undefined) return null;
  const { namespace, name, state } = subject;
  return {
    pod: namespace ? `${namespace}/${name}` : name,
    verdict: state === 'unknown' ? state : state === 'unscheduled' ? 'pending' : 'ok',
    summary: formatSubjectHeadline(subject, 'en').join(' '),
    schedulerMessage: '',
    nodes: [],
    fixes: [],
    notes: [getNextCheck(subject, 'en')].filter(Boolean),
  };
}

/**
 * The state of the Why tab: the problems detected in the cluster, the user's question about one of
 * them, and the chain of causes that answers it.
 */

import type { Chain, Problem, Symptom } from '../explain/why/types';
import type { Queries } from '../player/types';
import { parseProgramId } from '../sim/node/topology';
import type { Instant } from './instant';

export interface Diagnosis {
  /**
   * The problems at the timeline cursor's time. They lag by about a second during playback. Null if
   * they are unknown or hidden from the user.
   */
  readonly problems: readonly Problem[] | null;
  /** The user's current question. If there is none, the Why tab lists the problems. */
  readonly question?: WhyQuestion | undefined;
  /**
   * The chain of causes that answers `question`. Undefined until computed; null if there is none.
   */
  readonly chain?: Chain | null | undefined;
  /**
   * Whether the problem is gone in a replay without the blamed actions. It arrives after the chain,
   * and is null if the replay could not be computed.
   */
  readonly proof?: Queries['whyProof']['response'] | undefined;
  /** The cause whose numbered marker on the map was clicked. Each click makes a new object. */
  readonly pointed?: { readonly index: number };
  /**
   * Set by the button "Replay without it", which reruns the simulation without a problem's cause.
   * `branch` names the new branch, and `parent` the branch that was open before.
   */
  readonly replay?: { readonly branch: string; readonly parent: string };
}

export interface WhyQuestion {
  /** What the question is about, in the format of the `why` query's `subject`. */
  readonly subject: string;
  /** Simulated microseconds. */
  readonly at: number;
  /** If true, `at` does not follow the cursor. The debrief after a lab uses this. */
  readonly isPinned?: boolean;
}

/** Cached for each list of problems, because the map looks up every workload in every frame. */
const symptomIndexes = new WeakMap<object, ReadonlyMap<string, Symptom>>();

/**
 * Maps each subject to its symptom. `problems` is sorted worst first, and is reversed here so that
 * the worst problem's symptom overwrites the others.
 */
function indexSymptoms(problems: readonly Problem[]): ReadonlyMap<string, Symptom> {
  const symptoms = problems.toReversed().flatMap((problem) => problem.symptoms);
  return new Map(symptoms.map((symptom) => [symptom.subject, symptom]));
}

/** Returns the subject's symptom in the worst problem that affects it. */
export function findSymptom(problems: Diagnosis['problems'], subject: string): Symptom | undefined {
  if (problems === null) return undefined;
  const index = symptomIndexes.get(problems) ?? indexSymptoms(problems);
  symptomIndexes.set(problems, index);
  return index.get(subject);
}

/**
 * Returns the symptom of a process that runs but does not work, or that keeps exiting. Neither
 * "Running" nor "Stopped" describes such a process, so the UI shows the symptom in place of the
 * state: on the cluster map, in the process's diagram, on its card and in the sentence above the
 * diagram.
 */
export function findTrouble(
  problems: Diagnosis['problems'],
  objects: Pick<Instant['objects'], 'get'>,
  entity: string,
): Symptom | undefined {
  const symptom = findSymptom(problems, entity);
  if (symptom === undefined) return undefined;
  const process = objects.get(entity);
  const machine = objects.get(`machine/${parseProgramId(entity)?.node}`);
  const isRunning = process !== undefined && 'status' in process && process.status === 'running';
  const keepsExiting =
    machine?.kind === 'machine' &&
    machine.pods.some(
      (pod) => pod.entity === entity && ['CrashLoopBackOff', 'Error'].includes(pod.phase),
    );
  return isRunning || keepsExiting ? symptom : undefined;
}

interface WhyState {
  readonly diagnosis: Diagnosis;
  readonly instant: { readonly at: number };
  readonly view: { readonly dock: string | null };
}

/**
 * Returns the chain of causes to draw in the cluster's diagram, or null. It is drawn only while the
 * Why tab is open and the cursor is at the question's time.
 */
export function getDrawnChain({ diagnosis, instant, view }: WhyState): Chain | null {
  const { chain, question } = diagnosis;
  const isShown = view.dock === 'why' && question?.at === instant.at;
  return isShown && (chain?.verdict === 'explained' || chain?.verdict === 'unknown') ? chain : null;
}

/** Removes backticks, for places that cannot render inline code, such as a label in a diagram. */
export function stripBackticks(text: string): string {
  return text.replaceAll('`', '');
}

/** What is wrong in the cluster, and what the user has asked about it. */

import type { Chain, Problem, Symptom } from '../explain/why/types';
import type { Queries } from '../player/types';
import { parseProgramId } from '../sim/node/topology';
import type { Instant } from './instant';

export interface Diagnosis {
  /** At the cursor, and a second or so behind it during playback. Null if unknown or withheld. */
  readonly problems: readonly Problem[] | null;
  /** Without one, the Why tab lists the problems. */
  readonly question?: WhyQuestion | undefined;
  /** The answer to `question`, once it is known. Null if there is none. */
  readonly chain?: Chain | null | undefined;
  /**
   * Whether the problem is gone in a replay without the blamed actions. It arrives after the chain,
   * and is null if the replay could not be computed.
   */
  readonly proof?: Queries['whyProof']['response'] | undefined;
  /** The cause whose numbered marker on the map was clicked. Each click makes a new object. */
  readonly pointed?: { readonly index: number };
  /** Set by "Replay without it": the branch that it has opened, and the one that it has left. */
  readonly replay?: { readonly branch: string; readonly parent: string };
}

export interface WhyQuestion {
  /** As the `why` query takes it. */
  readonly subject: string;
  /** Simulated microseconds. */
  readonly at: number;
  /** It stays about its moment when time moves on, as a lab's debrief does. */
  readonly isPinned?: boolean;
}

/** Cached for each list of problems, because the map looks up every workload in every frame. */
const symptomIndexes = new WeakMap<object, ReadonlyMap<string, Symptom>>();

/**
 * The worst problem is listed first. It is added last, so that its symptoms replace the others'.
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
 * Returns what is wrong with a process that neither "Running" nor "Stopped" describes: it runs but
 * does not work, or it keeps exiting. The map, the opened picture, the card and the sentence above
 * the picture all show this in place of the process's state.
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

/** The picture shows a chain only beside its list, and only at the moment that it is about. */
export function getDrawnChain({ diagnosis, instant, view }: WhyState): Chain | null {
  const { chain, question } = diagnosis;
  const isShown = view.dock === 'why' && question?.at === instant.at;
  return isShown && (chain?.verdict === 'explained' || chain?.verdict === 'unknown') ? chain : null;
}

/** For places that cannot set code apart, such as a mark's label. */
export function stripBackticks(text: string): string {
  return text.replaceAll('`', '');
}

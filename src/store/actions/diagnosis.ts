/** Store actions for the problems, and for asking why. */

import type { Diagnosis, WhyQuestion } from '../diagnosis';
import type { Store } from '../store';

/** An unchanged list keeps its identity, so that nothing is drawn again. */
export function showProblems(store: Store, problems: Diagnosis['problems']): void {
  const { diagnosis } = store.getState();
  if (JSON.stringify(diagnosis.problems) !== JSON.stringify(problems))
    store.setState({ diagnosis: { ...diagnosis, problems } });
}

/** Opens the Why tab with a subject's chain, by default at the cursor. */
export function askWhy(store: Store, subject: string, moment?: Omit<WhyQuestion, 'subject'>): void {
  openWhyTab(store, { question: { subject, at: store.getState().instant.at, ...moment } });
}

/** Opens the Why tab with the list of problems. */
export function listProblems(store: Store, replay?: Diagnosis['replay']): void {
  openWhyTab(store, replay ? { replay } : {});
}

function openWhyTab(store: Store, content: Omit<Diagnosis, 'problems'>): void {
  store.setState(({ diagnosis: { problems }, view }) => ({
    diagnosis: { problems, ...content },
    view: { ...view, dock: 'why', maximized: false },
  }));
}

/** The question no longer fits the run. The open tab stays. */
export function dropQuestion(store: Store): void {
  store.setState(({ diagnosis: { problems } }) => ({ diagnosis: { problems } }));
}

export function closeWhy(store: Store): void {
  store.setState(({ diagnosis: { problems }, view }) => ({
    diagnosis: { problems },
    view: view.dock === 'why' ? { ...view, dock: 'terminal' } : view,
  }));
}

/** An answer to an earlier question is ignored. */
export function showAnswer(
  store: Store,
  question: WhyQuestion,
  answer: Pick<Diagnosis, 'chain' | 'proof'>,
): void {
  const { diagnosis } = store.getState();
  if (diagnosis.question === question) store.setState({ diagnosis: { ...diagnosis, ...answer } });
}

/** The user has clicked the map's numbered marker for the cause with this index in the chain. */
export function pointAtLink(store: Store, index: number): void {
  store.setState(({ diagnosis }) => ({ diagnosis: { ...diagnosis, pointed: { index } } }));
}

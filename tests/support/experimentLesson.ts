import { readFileSync } from 'node:fs';
import { load } from 'js-yaml';
import { encodePayload } from '../../src/protocols/link/payload';

/** Links to a small lesson whose second step, `try-it`, is an experiment, and whose summary has a dial. */
export async function linkToExperimentLesson(
  query: string,
  edit?: (document: object) => void,
): Promise<string> {
  const document = load(readFileSync('tests/unit/scenario/fixtures/v1-experiment.yaml', 'utf8'));
  edit?.(document);
  const { timeline, moments, until, controls } = document.lesson[1].experiment;
  const dial = {
    question: 'Which request fits?',
    controls: [{ name: 'request', label: 'Request', values: [1, 2, 3], start: 2 }, controls[1]],
    timeline,
    moments,
    until,
    outcomes: [{ if: { moment: 'bound' }, text: 'It fits.', upTo: 'fits' }, { text: 'It waits.' }],
  };
  const summary = { takeaway: 'Requests must fit.', challenge: 'Add a pod.', dial };
  return `#/x/${await encodePayload({ ...document, summary })}?${query}`;
}

/** Lets the step after the experiment ask for a gesture. */
export function addGesture(document): void {
  document.timeline = [{ at: '5.5s', do: 'cordon', node: 'node-1' }];
  document.lesson[2].gesture = { do: 'cordon', say: 'Cordon node-1.' };
}

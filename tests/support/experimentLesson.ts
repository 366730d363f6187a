import { readFileSync } from 'node:fs';
import { load } from 'js-yaml';
import { encodePayload } from '../../src/protocols/link/payload';

/** Links to a small lesson whose second step, `try-it`, is an experiment, and whose summary has a dial. */
export async function linkToExperimentLesson(query: string): Promise<string> {
  const document = load(readFileSync('tests/unit/scenario/fixtures/v1-experiment.yaml', 'utf8'));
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

/** Orders a problem's symptoms for a lab's debrief, whose chain starts where the student started. */

import type { Finding } from './finding';

/**
 * Failing users come first, and then what the task names earliest. Of a Service and a Deployment
 * with one name, the one with the longer chain leads to the other. The rest keep their order.
 */
export function sortForTask(symptoms: readonly Finding[], task: string): Finding[] {
  const words = task.split(/[^\w-]+/);
  const unnamed = words.length;
  const getPosition = ({ subject }: Finding) => {
    if (subject.startsWith('traffic/')) return -1;
    const position = words.indexOf(subject.slice(subject.lastIndexOf('/') + 1));
    return position < 0 ? unnamed : position;
  };
  return symptoms.toSorted((a, b) => {
    const [first, second] = [getPosition(a), getPosition(b)];
    return first - second || (first === unnamed ? 0 : getDepth(b) - getDepth(a));
  });
}

function getDepth({ causes = [] }: Finding): number {
  return 1 + Math.max(0, ...causes.map(getDepth));
}

/** Orders symptoms for a lab's debrief, whose chain starts where the student started. */

import type { Finding } from './finding';
import { TRAFFIC_PREFIX } from './traffic';

/**
 * Failing users come first, then a failing kubectl, and then the namespaced objects that the task
 * names, the earliest first. A node does not count, because a task names it as the place to work.
 * The rest keep their order.
 */
export function sortForTask(symptoms: readonly Finding[], task: string): Finding[] {
  const words = task.split(/[^\w-]+/);
  const rank = { traffic: -2, kubectl: -1, unnamed: words.length };
  const getPosition = ({ id, subject }: Finding) => {
    const [kind, _namespace, name] = subject.split('/');
    if (id.startsWith(TRAFFIC_PREFIX)) return rank.traffic;
    if (kind === 'kubectl') return rank.kubectl;
    return name !== undefined && words.includes(name) ? words.indexOf(name) : rank.unnamed;
  };
  return symptoms.toSorted((a, b) => {
    const [first, second] = [getPosition(a), getPosition(b)];
    // Of a Service and a Deployment with one name, the longer chain includes the other.
    return first - second || (first === rank.unnamed ? 0 : getDepth(b) - getDepth(a));
  });
}

function getDepth({ causes = [] }: Finding): number {
  return 1 + Math.max(0, ...causes.map(getDepth));
}

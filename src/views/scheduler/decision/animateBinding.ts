/** Animates the pod to its chosen node, in the drawing of a scheduling attempt, while it binds. */

import type { AttemptRef } from '../../../sim/cluster/inspection/scheduler/boardQueries';
import { interpolateMarks } from '../../../viz/interpolateMarks';
import type { Mark } from '../../../viz/marks';
import { type DecisionInput, layoutDecision } from './layoutDecision';

/**
 * Returns 0 at the time of the attempt, rising to 1 when the binding is stored. 0 if it never is.
 */
export function getBindingProgress(attempt: AttemptRef | undefined, now: number): number {
  const { at = 0, boundAt = 0 } = attempt ?? {};
  return boundAt <= at ? 0 : Math.min(1, (now - at) / (boundAt - at));
}

/**
 * Returns the shapes to draw at `progress` of the binding. `marks` is the layout of `input`, and is
 * returned unchanged if the binding has not started or the pod is already bound.
 */
export function animateBinding(input: DecisionInput, marks: Mark[], progress: number): Mark[] {
  const { board, matrix } = input;
  const { pod } = board;
  if (progress <= 0 || pod === null || pod.spec.nodeName) return marks;
  const boundPod = { ...pod, spec: { ...pod.spec, nodeName: matrix?.node ?? '' } };
  const endMarks = layoutDecision({ ...input, board: { ...board, pod: boundPod } }).marks;
  // Throughout the animation, the pod is drawn at the small size that it has on its node.
  const podOnNode = endMarks.find(({ key }) => key.startsWith('pod/'));
  const startMarks = marks.map((mark) =>
    mark.key === podOnNode?.key ? { ...podOnNode, x: mark.x, y: mark.y } : mark,
  );
  return interpolateMarks(startMarks, endMarks, progress);
}

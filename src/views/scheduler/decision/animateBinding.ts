/** Moves the pod along its lane to the chosen node, for as long as its binding takes. */

import type { AttemptRef } from '../../../sim/scheduler/boardQueries';
import { interpolateMarks } from '../../../viz/interpolateMarks';
import type { Mark } from '../../../viz/marks';
import { type DecisionInput, layoutDecision } from './layoutDecision';

/** Runs from 0 at the attempt to 1 when the binding is stored. Without a binding it stays 0. */
export function getBindingProgress(attempt: AttemptRef | undefined, now: number): number {
  const { at = 0, boundAt = 0 } = attempt ?? {};
  return boundAt <= at ? 0 : Math.min(1, (now - at) / (boundAt - at));
}

/** `marks` is the layout of `input`. It is returned as it is unless the pod is on its way. */
export function animateBinding(input: DecisionInput, marks: Mark[], progress: number): Mark[] {
  const { board, matrix } = input;
  const { pod } = board;
  if (progress <= 0 || pod === null || pod.spec.nodeName) return marks;
  const boundPod = { ...pod, spec: { ...pod.spec, nodeName: matrix?.node ?? '' } };
  const endMarks = layoutDecision({ ...input, board: { ...board, pod: boundPod } }).marks;
  // The pod travels in the small size that it has on its node.
  const podOnNode = endMarks.find(({ key }) => key.startsWith('pod/'));
  const startMarks = marks.map((mark) =>
    mark.key === podOnNode?.key ? { ...podOnNode, x: mark.x, y: mark.y } : mark,
  );
  return interpolateMarks(startMarks, endMarks, progress);
}

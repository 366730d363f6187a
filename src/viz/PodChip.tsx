import { InlineMark } from './InlineMark';
import { createPodMark, type PodItem, type PodOptions } from './kit/pod';

/** The kit's pod as an inline picture, for tables and lists. Wrap it in a button to select it. */
export function PodChip({ pod, ...options }: PodOptions & { readonly pod: PodItem }) {
  const { label = `${pod.workload} ${pod.suffix}`, ...item } = pod;
  const mark = createPodMark(item, { x: 1, y: 1 }, options);
  return <InlineMark mark={mark} className="pod-chip" role="img" aria-label={label} />;
}

/** The scheduler's queues and phases, above the verdicts. */

import { memo, useState } from 'react';
import { useSize } from '../../../hooks/useSize';
import type { Lang } from '../../../i18n/text';
import { getObjectKey } from '../../../sim/kube/api';
import type { SchedulingBoard } from '../../../sim/scheduler/boardQueries';
import { CaptionedDrawing } from '../../../viz/Drawing';
import { highlightMarks } from '../../../viz/marks';
import { createPodDescriber } from './boardPods';
import { layoutPipeline } from './pipelineLayout';
import { pipelineTexts } from './pipelineTexts';

/** The box is far narrower for a moment while the window changes to the phone's layout. */
const MIN_WIDTH = 120;

interface PipelineProps {
  readonly board: SchedulingBoard;
  readonly scale: number;
  readonly lang: Lang;
  readonly onChoose: (key: string) => void;
}

/** Of several schedulers, it shows the one that has the chosen pod or that the pod names. */
export const Pipeline = memo(function Pipeline({ board, scale, lang, onChoose }: PipelineProps) {
  const [ref, size] = useSize<HTMLDivElement>();
  const [selection, setSelection] = useState<string | null>(null);
  const { queues, pod } = board;
  const chosen = pod && getObjectKey(pod);
  const queue =
    queues.find(({ lanes }) =>
      Object.values(lanes).some(({ first }) => first.some(({ key }) => key === chosen)),
    ) ??
    queues.find(({ scheduler }) => scheduler === pod?.spec.schedulerName) ??
    queues[0];
  if (queue === undefined) return null;
  const labels = pipelineTexts[lang];
  const width = Math.max(MIN_WIDTH, (size?.width || 720) / scale);
  const layout = layoutPipeline({ ...queue, width, labels, getPod: createPodDescriber(board) });
  function onSelect(id: string | null): void {
    if (id?.startsWith('pod/')) onChoose(id.slice('pod/'.length));
    else setSelection(id === selection ? null : id);
  }
  return (
    <div ref={ref} className="board-pipeline">
      <CaptionedDrawing
        caption={labels.caption}
        marks={{ ...layout, marks: highlightMarks(layout.marks, selection) }}
        selection={selection}
        scale={scale}
        onSelect={onSelect}
      />
    </div>
  );
});

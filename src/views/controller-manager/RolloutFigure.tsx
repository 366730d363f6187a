import './workload.css';
import { useMemo } from 'react';
import type { FigureProps } from '../../hooks/viewProps';
import { Drawing } from '../../viz/Drawing';
import { drawRollout } from './drawWorkload';
import { readWorkloadViews } from './replicasLayout';
import { layoutRollout } from './rolloutLayout';
import { texts as workloadTexts } from './workloadTexts';

/** Lesson figure that shows a rolling update. */
export default function RolloutFigure(props: FigureProps) {
  const { instant, size, bounds, variant, show, lang, selection, onSelect } = props;
  const texts = workloadTexts[lang];
  const world = useMemo(
    () => ({
      ...readWorkloadViews(instant.objects),
      nodes: [...instant.objects.values()].filter((object) => object.kind === 'node'),
    }),
    [instant.objects],
  );
  const marks = useMemo(
    () => layoutRollout({ ...world, size, bounds, show, selection, texts }),
    [world, size, bounds, show, selection, texts],
  );
  const ready = world.pods.filter(({ isReady }) => isReady).length;
  return (
    <div className={`workload ${variant}`}>
      <Drawing
        className="workload-drawing"
        caption={texts.rollout(ready, world.pods.length)}
        marks={marks}
        draw={drawRollout}
        scale={1}
        onSelect={onSelect}
      />
    </div>
  );
}

import './workload.css';
import { useMemo } from 'react';
import type { FigureProps } from '../../hooks/viewProps';
import { Drawing } from '../../viz/Drawing';
import { drawReplicas } from './drawWorkload';
import { layoutReplicas, readWorkloadViews } from './replicasLayout';
import { texts as workloadTexts } from './workloadTexts';

/** Lesson figure that compares desired and actual pods. */
export default function ReplicasFigure(props: FigureProps) {
  const { instant, size, bounds, variant, show, lang, selection, onSelect } = props;
  const texts = workloadTexts[lang];
  const world = useMemo(() => readWorkloadViews(instant.objects), [instant.objects]);
  const replicaSet = world.sets.at(-1) ?? null;
  const marks = useMemo(
    () => layoutReplicas({ ...world, set: replicaSet, size, bounds, show, selection, texts }),
    [world, replicaSet, size, bounds, show, selection, texts],
  );
  return (
    <div className={`workload ${variant}`}>
      <Drawing
        className="workload-drawing"
        caption={texts.replicas(replicaSet?.wanted ?? 0, world.pods.length)}
        marks={marks}
        draw={drawReplicas}
        scale={1}
        onSelect={onSelect}
      />
    </div>
  );
}

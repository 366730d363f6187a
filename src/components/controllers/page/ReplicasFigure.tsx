import './workload.css';
import { useMemo } from 'react';
import { Drawing } from '../../../ui/Drawing';
import type { FigureProps } from '../../../ui/viewProps';
import { drawReplicas } from './drawWorkload';
import { layoutReplicas, readWorkload } from './replicasLayout';
import { texts as allTexts } from './workloadTexts';

/** Wanted pods and those that there are, as a lesson's picture. */
export default function ReplicasFigure(props: FigureProps) {
  const { instant, size, room, variant, show, lang, selection, onSelect } = props;
  const texts = allTexts[lang];
  const world = useMemo(() => readWorkload(instant.objects), [instant.objects]);
  const set = world.sets.at(-1) ?? null;
  const marks = useMemo(
    () => layoutReplicas({ ...world, set, size, room, show, selection, texts }),
    [world, set, size, room, show, selection, texts],
  );
  return (
    <div className={`workload ${variant}`}>
      <Drawing
        className="workload-drawing"
        caption={texts.replicas(set?.wanted ?? 0, world.pods.length)}
        marks={marks}
        draw={drawReplicas}
        scale={1}
        onSelect={onSelect}
      />
    </div>
  );
}

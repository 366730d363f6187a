import './workload.css';
import { useMemo } from 'react';
import { Drawing } from '../../../ui/Drawing';
import type { FigureProps } from '../../../ui/viewProps';
import { drawRollout } from './drawWorkload';
import { readWorkload } from './replicasLayout';
import { layoutRollout } from './rolloutLayout';
import { texts as allTexts } from './workloadTexts';

/** A rolling update as a lesson's picture. */
export default function RolloutFigure(props: FigureProps) {
  const { instant, size, room, variant, show, lang, selection, onSelect } = props;
  const texts = allTexts[lang];
  const world = useMemo(
    () => ({
      ...readWorkload(instant.objects),
      nodes: [...instant.objects.values()].filter((one) => one.kind === 'node'),
    }),
    [instant.objects],
  );
  const marks = useMemo(
    () => layoutRollout({ ...world, size, room, show, selection, texts }),
    [world, size, room, show, selection, texts],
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

import './cluster.css';
import { useMemo } from 'react';
import { Drawing } from '../../../ui/Drawing';
import type { FigureProps } from '../../../ui/viewProps';
import { readCluster } from './clusterMarks';
import { texts as allTexts } from './clusterTexts';
import { drawCluster } from './drawCluster';
import { layoutJourney } from './journeyLayout';

/** The control plane as a lesson's picture. */
export default function ClusterFigure(props: FigureProps) {
  const { instant, size, room, variant, show, landed, lang, still, selection, onSelect } = props;
  const texts = allTexts[lang];
  const world = useMemo(() => readCluster(instant.objects), [instant.objects]);
  const marks = useMemo(
    () =>
      layoutJourney({ world, now: instant.at, size, room, show, landed, still, selection, texts }),
    [world, instant.at, size, room, show, landed, still, selection, texts],
  );
  return (
    <div className={`cluster-map story ${variant}`}>
      <Drawing
        className="cluster-drawing"
        caption={texts.caption(world.pods.length, world.kubelets.length)}
        marks={marks}
        draw={drawCluster}
        scale={1}
        onSelect={onSelect}
      />
    </div>
  );
}

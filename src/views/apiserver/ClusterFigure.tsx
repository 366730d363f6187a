import './cluster.css';
import { useMemo } from 'react';
import type { FigureProps } from '../../hooks/viewProps';
import { Drawing } from '../../viz/Drawing';
import { collectClusterViews } from './clusterMarks';
import { clusterTexts } from './clusterTexts';
import { drawCluster } from './drawCluster';
import { layoutPodJourney } from './podJourneyLayout';

/** The control plane map as a lesson figure. */
export default function ClusterFigure(props: FigureProps) {
  const {
    instant,
    size,
    bounds,
    variant,
    show,
    arrivedMessages,
    lang,
    reducedMotion,
    selection,
    onSelect,
  } = props;
  const texts = clusterTexts[lang];
  const world = useMemo(() => collectClusterViews(instant.objects), [instant.objects]);
  const marks = useMemo(
    () =>
      layoutPodJourney({
        world,
        now: instant.at,
        size,
        bounds,
        show,
        arrivedMessages,
        reducedMotion,
        selection,
        texts,
      }),
    [world, instant.at, size, bounds, show, arrivedMessages, reducedMotion, selection, texts],
  );
  return (
    <div className={`cluster-map in-lesson ${variant}`}>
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

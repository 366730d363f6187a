/** The control plane map as a panel of the Explore page. */

import './cluster.css';
import { useMemo } from 'react';
import { TableHead } from '../../components/TableHead';
import { useOrreryState } from '../../hooks/useOrrery';
import { usePanelSelection } from '../../hooks/usePanelSelection';
import type { PanelProps } from '../../hooks/viewProps';
import { Drawing } from '../../viz/Drawing';
import { layoutCluster } from './clusterLayout';
import { collectClusterViews, type MapShape } from './clusterMarks';
import { clusterTexts } from './clusterTexts';
import { drawCluster } from './drawCluster';
import { clusterPanelTexts } from './objectTexts';

const PROJECTOR_SCALE = 1.5;
const HEADER_HEIGHT = 24;
/** Map height on phones, where the page scrolls. */
const ARTICLE_HEIGHT = 500;

/** Shows every layer of the control plane and every node. */
export default function ClusterPanel({ instant, size, variant, side }: PanelProps) {
  const { lang, reducedMotion, tableView } = useOrreryState(({ view }) => view);
  const { selection, onSelect } = usePanelSelection(side);
  const texts = clusterTexts[lang];
  const panelTexts = clusterPanelTexts[lang];
  const world = useMemo(() => collectClusterViews(instant.objects), [instant.objects]);
  const scale = variant === 'projector' ? PROJECTOR_SCALE : 1;
  const canvasSize = {
    width: size.width / scale,
    height: (variant === 'article' ? ARTICLE_HEIGHT : size.height - HEADER_HEIGHT) / scale,
  };
  const marks = layoutCluster({
    world,
    now: instant.at,
    size: canvasSize,
    panelTexts,
    arrivedMessages: [],
    reducedMotion,
    selection,
    texts,
  });
  const caption = texts.caption(world.pods.length, world.kubelets.length);
  return (
    <figure className={`cluster-map ${variant}`} data-figure="cluster">
      <figcaption className="cluster-map-head">
        <span className="label">{panelTexts.map}</span>
        <span className="hint-text">{world.pods.length === 0 ? panelTexts.empty : ''}</span>
      </figcaption>
      {tableView ? (
        <ClusterTable
          shapes={marks.shapes}
          caption={caption}
          columns={panelTexts.columns}
          onSelect={onSelect}
        />
      ) : (
        <Drawing
          className="cluster-drawing"
          caption={caption}
          marks={marks}
          draw={drawCluster}
          scale={scale}
          onSelect={onSelect}
        />
      )}
    </figure>
  );
}

/** The map's table view, with one row per shape. */
function ClusterTable(props: {
  readonly shapes: readonly MapShape[];
  readonly caption: string;
  readonly columns: readonly string[];
  readonly onSelect: (id: string) => void;
}) {
  return (
    <table>
      <caption className="sr-only">{props.caption}</caption>
      <TableHead columns={props.columns} />
      <tbody>
        {props.shapes
          .filter(({ id }) => id !== '')
          .map(({ id, layer, label, textLabels }) => (
            <tr key={`${layer} ${id}`}>
              <th scope="row">
                <button type="button" className="link" onClick={() => props.onSelect(id)}>
                  {id}
                </button>
              </th>
              <td>{label ?? textLabels.map(({ text }) => text).join(' ')}</td>
            </tr>
          ))}
      </tbody>
    </table>
  );
}

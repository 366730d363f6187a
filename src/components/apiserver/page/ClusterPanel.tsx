import './cluster.css';
import { useMemo } from 'react';
import { Drawing } from '../../../ui/Drawing';
import { useOrreryState } from '../../../ui/orrery';
import { TableHead } from '../../../ui/TableHead';
import { usePicking } from '../../../ui/usePicking';
import type { PanelProps } from '../../../ui/viewProps';
import { layoutCluster } from './clusterLayout';
import { readCluster, type Thing } from './clusterMarks';
import { texts as allTexts } from './clusterTexts';
import { drawCluster } from './drawCluster';
import { exploreTexts } from './objectTexts';

/** Everything is half as large again on a projector. */
const PROJECTOR = 1.5;
const HEAD = 24;
/** On a phone the page is as tall as it needs to be. */
const TALL = 500;

/** The control plane as Explore shows it: every layer, and every node. */
export default function ClusterPanel({ instant, size, variant, side }: PanelProps) {
  const { lang, reducedMotion, tableView } = useOrreryState(({ view }) => view);
  const { selection, onSelect } = usePicking(side);
  const texts = allTexts[lang];
  const said = exploreTexts[lang];
  const world = useMemo(() => readCluster(instant.objects), [instant.objects]);
  const scale = variant === 'projector' ? PROJECTOR : 1;
  const paper = {
    width: size.width / scale,
    height: (variant === 'article' ? TALL : size.height - HEAD) / scale,
  };
  const marks = layoutCluster({
    world,
    now: instant.at,
    size: paper,
    said,
    landed: [],
    still: reducedMotion,
    selection,
    texts,
  });
  const caption = texts.caption(world.pods.length, world.kubelets.length);
  return (
    <figure className={`cluster-map ${variant}`} data-figure="cluster">
      <figcaption className="cluster-map-head">
        <span className="label">{said.map}</span>
        <span className="look">{world.pods.length === 0 ? said.empty : ''}</span>
      </figcaption>
      {tableView ? (
        <Twin things={marks.things} caption={caption} columns={said.columns} onSelect={onSelect} />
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

/** The things that the map draws, one a row. */
function Twin(props: {
  readonly things: readonly Thing[];
  readonly caption: string;
  readonly columns: readonly string[];
  readonly onSelect: (id: string) => void;
}) {
  return (
    <table>
      <caption className="unseen">{props.caption}</caption>
      <TableHead columns={props.columns} />
      <tbody>
        {props.things
          .filter(({ id }) => id !== '')
          .map(({ id, layer, label, words }) => (
            <tr key={`${layer} ${id}`}>
              <th scope="row">
                <button type="button" className="link" onClick={() => props.onSelect(id)}>
                  {id}
                </button>
              </th>
              <td>{label ?? words.map(({ text }) => text).join(' ')}</td>
            </tr>
          ))}
      </tbody>
    </table>
  );
}

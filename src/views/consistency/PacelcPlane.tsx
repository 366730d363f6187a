/** The PACELC plane of the consistency lab. */

import { useMemo, useState } from 'react';
import { lazyComponent } from '../../hooks/lazyModule';
import { Drawing } from '../../viz/Drawing';
import { drawPlane } from './drawPlane';
import { getMissingPointMessages, layoutPlane, type PlaneView } from './planeLayout';
import type { PacelcPlaneProps } from './planeProps';

// Loaded when the table view is first opened.
const PlaneTable = lazyComponent(async () => ({
  default: (await import('./PlaneTable')).PlaneTable,
}));

const TABS = ['plane', 'scatter'] as const;
const PLANE_HEIGHT = 322;
const SCATTER_HEIGHT = 216;

/** Plots each store at its measured position, not at a claimed classification. */
export function PacelcPlane(props: PacelcPlaneProps) {
  const [tab, setTab] = useState<(typeof TABS)[number]>('plane');
  const { texts, tableView } = props;
  const { plane } = texts;
  return (
    <figure className="cap-plane" data-figure="pacelc">
      <figcaption>
        <h3>{plane.title}</h3>
        <div className="cap-plane-head">
          <p className="hint-text">{plane.subtitle}</p>
          {!tableView && (
            <div className="cap-tabs">
              {TABS.map((name) => (
                <button
                  key={name}
                  type="button"
                  aria-pressed={tab === name}
                  onClick={() => setTab(name)}
                >
                  {plane.tabs[name]}
                </button>
              ))}
            </div>
          )}
        </div>
      </figcaption>
      {tableView ? (
        <PlaneTable {...props} />
      ) : tab === 'plane' ? (
        <Scatter {...props} view="pacelc" height={PLANE_HEIGHT} title={plane.answered} />
      ) : (
        <>
          <p className="label">{plane.scatterTitle.partition}</p>
          <Scatter {...props} view="partition" height={SCATTER_HEIGHT} title={plane.fresh} />
          <p className="label">{plane.scatterTitle.healthy}</p>
          <Scatter {...props} view="healthy" height={SCATTER_HEIGHT} title={plane.stale} />
        </>
      )}
    </figure>
  );
}

function Scatter(
  props: PacelcPlaneProps & {
    readonly view: PlaneView;
    readonly height: number;
    /** Title of the vertical axis, shown above it. */
    readonly title: string;
  },
) {
  const { lanes, view, width, height, scale, selection, lang, texts, title, onSelect } = props;
  const marks = useMemo(
    () =>
      layoutPlane({
        lanes,
        view,
        width: width / scale,
        height,
        selection,
        lang,
        texts: texts.plane,
      }),
    [lanes, view, width, height, scale, selection, lang, texts],
  );
  return (
    <>
      <p className="cap-axis">{title}</p>
      <Drawing
        className="cap-scatter"
        caption={`${title}, ${marks.xTitle}`}
        marks={marks}
        draw={drawPlane}
        scale={scale}
        onSelect={onSelect}
      />
      <ul className="cap-missing">
        {getMissingPointMessages(lanes, view, lang, texts.plane).map((message) => (
          <li key={message}>{message}</li>
        ))}
      </ul>
    </>
  );
}

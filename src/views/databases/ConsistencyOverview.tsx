/**
 * What Inspect shows of a consistency cluster while nothing is selected: the plane, and the
 * details.
 */

import '../cards/dataTable.css';
import './consistency.css';
import { useCallback } from 'react';
import { lazyComponent, lazyImport } from '../../hooks/lazyModule';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { usePanelSelection } from '../../hooks/usePanelSelection';
import { useSize } from '../../hooks/useSize';
import type { CheckProgress, CheckRequest } from '../../sim/databases/checker/incrementalChecker';
import { CardHead, Fold } from '../cards/cardParts';
import { consistencyTexts } from './consistencyTexts';
import { LaneCheck } from './LaneCheck';
import { LaneCounts } from './LaneCounts';
import { LettersTable } from './LettersTable';
import { readConsistencyObjects } from './laneSummary';
import { PacelcPlane, PlaneTable } from './PacelcPlane';
import type { QuorumQuery } from './pbsEstimate';
import { getPacelcClass } from './stores/figureCaptions';
import { getStoreTone } from './stores/storeMarks';

const loadChecker = lazyImport(() => import('../../worker/client/historyCheckClient'));
const CapIndex = lazyComponent(() => import('./CapIndex'));
const CheckHistory = lazyComponent(() => import('./CheckHistory'));
const PbsExplorer = lazyComponent(() => import('./PbsExplorer'));

export default function ConsistencyOverview() {
  const { session, labRules } = useOrrery();
  const { lang, tableView, theme } = useOrreryState(({ view }) => view);
  const { lanes } = readConsistencyObjects(useOrreryState(({ instant }) => instant.objects));
  const { onSelect } = usePanelSelection();
  const [ref, size] = useSize<HTMLElement>();
  const estimate = useCallback((query: QuorumQuery) => session.query('quorum', query), [session]);
  const texts = consistencyTexts[lang];
  const width = Math.min(size?.width || 340, 760);
  const scale = theme === 'projector' ? Math.max(1, Math.min(1.5, width / 280)) : 1;
  // The plane would be empty until there has been a partition.
  const view = lanes.some(({ point }) => point.answered !== null) ? 'pacelc' : 'healthy';
  const props = { lanes, lang, texts, width, scale, tableView, onSelect };

  return (
    <article ref={ref} className="cap" data-figure="pacelc">
      <CardHead glyph={null} name={texts.plane.title} sentence={texts.plane.subtitle} />
      {tableView ? <PlaneTable {...props} /> : <PacelcPlane {...props} view={view} />}
      {lanes.map((lane) => {
        const letters = getPacelcClass(lane);
        return (
          letters && (
            <p key={lane.id} className={`cap-class tone-${getStoreTone(lane)}`}>
              <b>{lane.title[lang]}</b>: {texts.tradeOff[letters]} ({letters}).
            </p>
          )
        );
      })}
      <Fold title={texts.sections.measured}>
        <LettersTable {...props} />
        <PacelcPlane {...props} view="partition" />
        <PacelcPlane {...props} view="healthy" />
      </Fold>
      <Fold title={texts.counts}>
        {lanes.map((lane) => (
          <LaneCounts key={lane.id} {...props} lane={lane} />
        ))}
      </Fold>
      <Fold title={texts.sections.linearizability}>
        {lanes.map((lane) => (
          <LaneCheck key={lane.id} {...props} lane={lane} />
        ))}
      </Fold>
      <Fold title={texts.sections.check}>
        <CheckHistory check={startLazyCheck} lang={lang} />
      </Fold>
      <Fold title={texts.sections.pbs}>
        <PbsExplorer
          estimate={estimate}
          measured={null}
          lang={lang}
          scale={scale}
          width={Math.min(width, 390 * scale)}
        />
      </Fold>
      {labRules === undefined && (
        <Fold title={texts.sections.note}>
          <CapIndex lang={lang} width={width} scale={scale} onOpen={openScenario} />
        </Fold>
      )}
    </article>
  );
}

/** Starts the checker's worker once its code has loaded. */
function startLazyCheck(
  request: CheckRequest,
  onProgress: (progress: CheckProgress) => void,
): () => void {
  let cancel: (() => void) | null = null;
  let isCanceled = false;
  void loadChecker().then(({ startCheck }) => {
    if (!isCanceled) cancel = startCheck(request, onProgress);
  });
  return () => {
    isCanceled = true;
    cancel?.();
  };
}

function openScenario(id: string): void {
  // An iframe shares its session history with the parent page.
  window.location[parent === window ? 'assign' : 'replace'](`#/s/${id}`);
}

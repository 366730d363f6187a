/** A lab's picture of the cluster, with its toolbar and the inspector. */

import '../../styles/actions.css';
import { useEffect } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { LayoutVariant } from '../../scenario/panel';
import { hasMap, showMainPanel } from '../../store/panelSelectors';
import { changeView, select } from '../../store/store';
import { SkipButtons } from '../actions/SkipButtons';
import { Inspector } from '../inspector/Inspector';
import { Picture } from '../workspace/Picture';
import { workspaceTexts } from '../workspace/texts';
import { AllowedActions } from './AllowedActions';
import { CopyAttemptLink } from './AttemptLink';
import { useLabTexts } from './labTexts';
import type { OpenedLab } from './openLab';

interface Props {
  readonly opened: OpenedLab;
  readonly layout: LayoutVariant;
  /** An open component explains its decisions, which would solve the lab. */
  readonly canOpenComponents: boolean;
  readonly hasLink: boolean;
  /** The target of the page's skip link. */
  readonly id: string | undefined;
}

export function LabStage({ opened, layout, canOpenComponents, hasLink, id }: Props) {
  const { store } = useOrrery();
  const texts = useLabTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const isReady = useOrreryState(
    ({ run, instant }) => run !== null && instant.at >= opened.lab.start,
  );
  const isCluster = useOrreryState(hasMap);
  const isInspectorOpen = useOrreryState(({ view }) => view.dock === 'inspect');
  const selected = useOrreryState(({ selection }) =>
    selection?.kind === 'entity' ? selection.id : null,
  );
  useEffect(() => {
    if (isCluster && !canOpenComponents) showMainPanel(store, 'cluster');
  }, [store, isCluster, canOpenComponents]);
  const isListOpen = isInspectorOpen && selected === null;
  function toggleObjects(): void {
    select(store, null);
    changeView(store, { dock: isListOpen ? null : 'inspect' });
  }
  return (
    <section className="labs-stage" id={id} tabIndex={-1} aria-label={texts.cluster}>
      <div className="labs-tools action-bar-tools">
        {canOpenComponents
          ? null
          : isCluster && (
              <p className="map-breadcrumb">
                <b className="tone-ink">{texts.cluster}</b>
                <small>{texts.selectHint}</small>
              </p>
            )}
        {isReady && isCluster && <SkipButtons />}
        {isReady && <AllowedActions opened={opened} />}
        {isCluster && (
          <>
            <button type="button" aria-pressed={isListOpen} onClick={toggleObjects}>
              {workspaceTexts[lang].objects}
            </button>
            <button
              type="button"
              aria-haspopup="dialog"
              onClick={() => changeView(store, { manifests: { kind: 'apply' } })}
            >
              {texts.editor}
            </button>
          </>
        )}
        {hasLink && <CopyAttemptLink opened={opened} />}
      </div>
      <div className={isInspectorOpen ? 'labs-picture has-sheet' : 'labs-picture'}>
        <div className={`labs-panels ${layout}`}>
          {isReady ? (
            <Picture variant={layout} isBare={!canOpenComponents} />
          ) : (
            <p className="hint-text" role="status" data-busy="true">
              {texts.loading}
            </p>
          )}
        </div>
        {isReady && isInspectorOpen && <Inspector form="sheet" isVisible />}
      </div>
    </section>
  );
}

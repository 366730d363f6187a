/** The stage of the failure table: a copy of the user's cluster, with the table in its dock. */

import { type ReactElement, useContext } from 'react';
import { useStore } from 'zustand';
import { OrreryContext, useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { getUserActions } from '../../../store/store';
import { Workspace } from '../../stage/Workspace';
import { EmbedLinkContext } from './embedLink';
import { FailurePanel } from './FailurePanel';
import { getTableStage } from './tableRun';
import { askColumnQuestion } from './texts';
import { useStageLifetime } from './useStageLifetime';
import { type TablePlay, useTablePlay } from './useTablePlay';
import './failures.css';

export default function FailureStage(): ReactElement {
  const page = useOrrery();
  const stage = getTableStage(page);
  useStageLifetime(page, stage);
  const play = useTablePlay(stage);
  const isLed = useOrreryState(({ view }) => view.isLed);
  const embedLink = useContext(EmbedLinkContext);
  const isTouched = useStore(stage.store, (state) => getUserActions(state).length > 0);
  const text = findOwnSentence(play, isTouched);
  const sentence = text && (
    <div className="step-sentence">
      <div role="status">
        <p className="step-caption">{text}</p>
      </div>
    </div>
  );
  return (
    <OrreryContext value={stage}>
      <div className="failure-stage" data-led={isLed || undefined}>
        <Workspace
          failures={<FailurePanel play={play} />}
          sentence={sentence}
          menus={null}
          transportEnd={embedLink && <OrreryContext value={page}>{embedLink}</OrreryContext>}
        />
      </div>
    </OrreryContext>
  );
}

/** Undefined while the story of a cell, or of the user's own touch, has the word. */
function findOwnSentence(play: TablePlay, isTouched: boolean): string | undefined {
  const { texts, cellPlay, column } = play;
  if (cellPlay.phase === 'asked') return play.question;
  if (cellPlay.phase !== null) return play.success || undefined;
  if (play.isWaiting) return texts.computing;
  if (isTouched) return undefined;
  if (column !== undefined) return askColumnQuestion(column, texts);
  if (play.isInClass) return texts.title;
  const { group } = play.shown;
  const invitation = group === 'control-plane' ? texts.invitation : texts.app.invitations[group];
  return `${invitation} ${texts.copyNote}`;
}

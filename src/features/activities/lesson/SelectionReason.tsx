import { type RefObject, useEffect } from 'react';
import { getPowerAction } from '../../../actions/powerButtons';
import { findTermForEntity } from '../../../components/glossaryMatching';
import { describeRefusal } from '../../../explain/refusalTexts';
import { lazyComponent } from '../../../hooks/lazyModule';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { useRunQuery } from '../../../hooks/useRunQuery';
import type { ExplanationValues } from '../../../sim/kube/contract/explanation';
import { getActionObstacle } from '../../../store/actionSelectors';
import { logError } from '../../../store/logError';
import { findClient, getLastOperationSelection, getMembers } from '../../../store/selectors';
import { select } from '../../../store/store';
import { isPresented } from '../../../store/view';
import { whyTexts } from '../../../views/cards/whyTexts';
import { describeThing } from '../../../views/things/describeThing';
import type { Queries } from '../../../worker/protocol/types';
import { ThingCard } from '../../stage/ThingCard';
import { useCanTouch } from './LessonHandles';
import { useActiveQuestion, useLessonContext, useLessonPlaybackState } from './lessonContext';
import { lessonTexts } from './lessonTexts';

const WhatIfChoices = lazyComponent(() => import('./WhatIfChoices'));

interface Props {
  readonly selection: string;
  readonly figureRef: RefObject<HTMLElement | null>;
}

/** Gives one reason for the state of a lesson's pressed thing. Its details are in Explore. */
export default function SelectionReason({ selection, figureRef }: Props) {
  const { store, session, containerRef } = useOrrery();
  const { lessonPlayback, lessonNavigation } = useLessonContext();
  const lang = useOrreryState(({ view }) => view.lang);
  const titles = useOrreryState(({ run }) => run?.input.scenario.titles);
  const topic = useOrreryState(({ run }) => run?.input.scenario.topic);
  const at = useLessonPlaybackState(({ sceneFrame }) => sceneFrame?.at ?? 0);
  const eventCount = useLessonPlaybackState(({ sceneFrame }) => sceneFrame?.eventCount ?? 0);
  // For a terminating pod, how it was scheduled is irrelevant.
  const isTerminating = useLessonPlaybackState(({ sceneFrame }) => {
    const object = sceneFrame?.objects.get(selection);
    return object?.kind === 'pod' && object.isEnding;
  });
  // Pause the animation and move the cursor to its position, so that the query is about this
  // moment.
  useEffect(() => {
    lessonPlayback.pause();
    session.pauseAndSeek({ at, eventCount });
  }, [lessonPlayback, session, at, eventCount]);
  const hasArrived = useOrreryState(
    ({ instant, playback }) =>
      instant.at === at && (playback.state === 'paused' || playback.state === 'atEnd'),
  );
  const subject = useOrreryState(({ instant, run }) => {
    const client = findClient(instant.objects, selection);
    return client === null || run === null
      ? selection
      : (getLastOperationSelection(
          client,
          getMembers(instant.objects),
          run.timeline,
          instant.event,
        ) ?? selection);
  });
  const answer = useRunQuery('explain', hasArrived ? { selection: subject } : null).data;
  const thingName = useOrreryState(({ instant: { objects }, run }) => {
    const cluster = run?.input.scenario.cluster;
    return cluster && describeThing(selection, { objects, cluster, lang, panel: undefined })?.name;
  });
  // If no decision explains the entity, the card shows its accessible label.
  const label = figureRef.current
    ?.querySelector(`[data-entity="${selection}"]`)
    ?.getAttribute('aria-label');
  const canAct = useOrreryState((state) => getActionObstacle(state) === 'none');
  const runningMember = useOrreryState(
    ({ instant }) =>
      getMembers(instant.objects).find(({ id, status }) => id === selection && status === 'running')
        ?.name,
  );
  // While the run is revealing an answer, a what-if would give it away.
  const isAnswering = useActiveQuestion()?.state === 'answering';
  // The builder's preview has no Explore to switch to.
  const canTry = canAct && !isAnswering && containerRef === undefined;
  const isTeaching = useOrreryState(
    ({ view, place }) =>
      place.page === 'lesson' && (view.theme === 'projector' || isPresented(view)),
  );
  const stoppableMember = useCanTouch() && canTry ? (runningMember ?? null) : null;
  const hasPowerButton = !!figureRef.current?.querySelector(
    `[data-handle="power/${runningMember}"]`,
  );
  function stopMember(target: string): void {
    lessonNavigation.tryOut([getPowerAction(target, false)]).catch(logError);
  }
  if (answer === undefined) return null;
  const whyLabels = whyTexts[lang];
  // kubectl also omits the default namespace.
  const shortName = selection.slice(selection.indexOf('/') + 1).replace(/^default\//, '');
  // Use the same client names as the figure.
  const getDisplayName = (value: string) => titles?.[`client/${value}`]?.[lang] ?? value;
  const withDisplayNames = (values: ExplanationValues): ExplanationValues =>
    Object.fromEntries(
      Object.entries(values).map(([key, value]) => [
        key,
        typeof value === 'string' ? getDisplayName(value) : value,
      ]),
    );
  // Explaining a pod's placement needs scores, which have their own lessons.
  const mayExplain = topic === 'scheduler' || !selection.startsWith('pod/');
  const explanation = mayExplain && !isTerminating ? answer : null;
  const sentence =
    explanation === null
      ? (label ?? whyLabels.noExplanation)
      : whyLabels.sentence[explanation.code](withDisplayNames(explanation.values));
  const reason = explanation === null ? null : pickMainReason(explanation.reasons, shortName);
  const term = explanation === null ? findTermForEntity(selection) : null;
  // A link, a zone or an empty slot has no details to show.
  const hasDetails = selection.includes('/') && !/^(zone|about)\//.test(selection);
  return (
    <ThingCard
      id={selection}
      name={titles?.[selection]?.[lang] ?? thingName}
      onDetails={hasDetails ? () => lessonNavigation.explore(selection) : undefined}
      onClose={() => select(store, null)}
    >
      {sentence !== term?.name[lang] && <p>{sentence}</p>}
      {reason !== null && (
        <p>
          {reason.who} {whyLabels.reason[reason.code](reason.values, reason.refusal)}
        </p>
      )}
      {term !== null && (
        <p>
          <b>{term.name[lang]}</b> {term.definition[lang]}
        </p>
      )}
      {canTry && isTeaching && (
        <WhatIfChoices id={selection} except={stoppableMember ? 'stop' : ''} />
      )}
      {stoppableMember !== null && !hasPowerButton && (
        <div>
          <button type="button" className="btn" onClick={() => stopMember(stoppableMember)}>
            {lessonTexts[lang].whatIf}
          </button>
        </div>
      )}
    </ThingCard>
  );
}

type Reasons = NonNullable<Queries['explain']['response']>['reasons'];

/** Picks one reason, preferably the entity's own, and lists all members that it applies to. */
function pickMainReason(reasons: Reasons, name: string) {
  const main = reasons.find(({ values }) => values.member === name) ?? reasons[0];
  if (main === undefined) return null;
  const sameCode = reasons.filter(({ code }) => code === main.code);
  const distinctValues = new Set(
    sameCode.map(({ values: { member: _, ...rest }, refusal }) =>
      JSON.stringify([rest, refusal && describeRefusal(refusal, 'en')]),
    ),
  );
  const who =
    distinctValues.size === 1
      ? sameCode
          .map(({ values }) => values.member)
          .sort()
          .join(', ')
      : String(main.values.member ?? name);
  return { who, code: main.code, values: main.values, refusal: main.refusal };
}

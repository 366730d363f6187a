/** The map of a run that plays: a drawing of what stands still, and an overlay of what moves. */

import { memo, useCallback, useContext, useMemo, useRef, useState } from 'react';
import type { MarkedChange } from '../../explain/standing-changes/standingChange';
import { CaptionContext } from '../../hooks/captionContext';
import { TouchContext } from '../../hooks/touchContext';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { HasThingCardsContext } from '../../hooks/usePanelSelection';
import type { PanelProps } from '../../hooks/viewProps';
import { MAP_PART_NAMES } from '../../scenario/format/panel';
import { focusWorkload } from '../../store/actions/focus';
import { showsCaptions } from '../../store/captions';
import { findChosenWorkload } from '../../store/chosenWorkload';
import { select } from '../../store/store';
import { Drawing } from '../../viz/Drawing';
import { drawMarks } from '../../viz/drawMarks';
import { isEqual } from '../../viz/equality';
import { areasOverlap } from '../../viz/geometry';
import { highlightMarks, type Mark } from '../../viz/marks';
import type { HandleListener } from '../../viz/useHandles';
import { listBusyComponents, omitPassingWork } from './cardWork';
import { useFoldedList } from './folding/useFoldedList';
import { layoutMap, listMapParts, type MapLayout } from './layoutMap';
import { layoutAllUsers, layoutMotion, listTravelingPods } from './layoutMotion';
import { listShownRequests } from './layoutRequests';
import { isUnfolding } from './layoutSteps';
import { listUserAreas } from './layoutUsers';
import { CHOOSE_PREFIX, MORE_WORKLOADS } from './layoutWorkloadChips';
import { MapOverlay } from './MapOverlay';
import { listNamedNodes } from './mapCaption';
import { fitMap } from './mapGeometry';
import { MAP_COMPONENTS, type MapModel } from './mapModel';
import { mapTexts } from './mapTexts';
import { useCaptionMarks } from './useCaptionMarks';
import { useCardWork } from './useCardWork';
import { useChainLayer } from './useChainLayer';
import { useMapSteps } from './useMapSteps';
import { WorkloadList } from './WorkloadList';

interface LiveMapProps extends PanelProps {
  readonly model: MapModel;
  readonly canOpen: boolean;
  /** The page has sentences of its own about the map, so it shows no steps and no further facts. */
  readonly isNarrated?: boolean;
  readonly changes?: readonly MarkedChange[];
  readonly onHandle?: HandleListener;
  readonly selection: string | null;
  readonly onSelect: (id: string | null) => void;
}

/** During playback, a pod takes this long to reach its node, in real microseconds. */
const TRAVEL_MICROS = 400_000;
/** Above this many simulated seconds per second, the eye cannot follow a user's request. */
const MAX_FOLLOWED_SPEED = 5;
const API_CLIENTS = ['controller-manager', 'scheduler', 'cloud-controller-manager'];

const StillDrawing = memo(Drawing<MapLayout>);

export function LiveMap(props: LiveMapProps) {
  const { instant, model, selection, canOpen, onSelect } = props;
  const { labRules, store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const reducedMotion = useOrreryState(({ view }) => view.reducedMotion);
  const rate = useOrreryState(({ view, playback }) =>
    playback.state === 'playing' && typeof view.rate === 'number' ? Math.min(1, view.rate) : 0,
  );
  const commandSteps = useMapSteps();
  const steps = props.isNarrated ? [] : commandSteps;
  const addChain = useChainLayer();
  const caption = useContext(CaptionContext);
  const isFast = useOrreryState(({ view, playback }) => {
    const speed = caption?.caption.speed ?? view.rate;
    return playback.state === 'playing' && typeof speed === 'number' && speed > MAX_FOLLOWED_SPEED;
  });
  const travelMicros = TRAVEL_MICROS * (rate || 0.1);
  const showsFacts = !useOrreryState(showsCaptions) && !props.isNarrated;
  // At full speed, a message or a queued key would only flash for a frame.
  const showsMessages = showsFacts && rate < 1;
  const clock = { now: instant.at, travelMicros, reducedMotion, isFast, caption, showsMessages };
  const hasThingCards = useContext(HasThingCardsContext);
  const cannotScale = !useContext(TouchContext)?.allows({ do: 'scale' });
  const hidesEffects = useOrreryState(({ view }) => view.outage?.isAsked === true);
  const hidesComponentStates = useOrreryState(({ view }) => view.hidesComponentStates);
  const awaitedServices = useAwaitedServices();
  const selectedWorkload = useOrreryState((state) => findChosenWorkload(state)?.id);
  const [listsWorkloads, setListsWorkloads] = useState(false);
  const chooseWorkload = useCallback(
    (id: string) => {
      if (id === selectedWorkload) return onSelect(id);
      // A selected workload would stay the chosen one.
      select(store, null);
      focusWorkload(store, id);
    },
    [store, selectedWorkload, onSelect],
  );
  const onHandle = useCallback<HandleListener>(
    (event) => {
      if (event.key === MORE_WORKLOADS) setListsWorkloads(true);
      else if (event.key.startsWith(CHOOSE_PREFIX))
        chooseWorkload(event.key.slice(CHOOSE_PREFIX.length));
      else props.onHandle?.(event);
    },
    [chooseWorkload, props.onHandle],
  );
  const { hasUsers } = listMapParts(model, { awaitedServices });
  const { scale, canvas } = fitMap(props.size, props.variant === 'projector', hasUsers);
  // If repairing a component could solve a lab, the student has to find out which has stopped.
  const concealed = MAP_COMPONENTS.filter((target) => {
    if (hidesComponentStates) return true;
    const restart = { do: 'restart', target };
    const isSuspect = model.unchecked
      ? model.controlPlaneNodes?.every(({ name }) =>
          model.unchecked?.includes(`${name} ${MAP_PART_NAMES[target]}`),
        )
      : API_CLIENTS.includes(target) && !labRules?.showsStopped && labRules?.allowsAction(restart);
    const wire = target === 'apiserver' ? 'etcd' : target;
    return isSuspect && !steps.some(({ place, isWork }) => isWork && place === wire);
  });
  const followsClock = rate > 0 && !isUnfolding({ steps });
  const traveling = followsClock || caption ? listTravelingPods(model, clock) : [];
  const stillModel = useEqualValue<MapModel>(
    { ...model, messages: [], latestRequests: [], userRequests: {} },
    showsFacts && followsClock && !showsMessages ? omitPassingWork : undefined,
  );
  const input = useEqualValue<Parameters<typeof layoutMap>>([
    stillModel,
    canvas,
    {
      lang,
      canOpen,
      steps,
      concealed,
      traveling,
      showsFacts,
      canOpenNodes: canOpen && !hasThingCards,
      ...(showsMessages &&
        !isUnfolding({ steps }) && { cardsShowingQueues: listBusyComponents(model) }),
      awaitedServices,
      namedNodes: listNamedNodes(model, caption?.caption),
      cannotScale,
      hidesEffects,
      hidesUserState: hidesEffects,
      selectedWorkload,
      changes: props.changes,
    },
  ]);
  const layout = useMemo(() => layoutMap(...input), [input]);
  const captioned = useCaptionMarks(useCardWork(layout, caption?.caption), caption?.caption);
  const still = useMemo(
    () => ({
      ...layout,
      marks:
        addChain?.(layout.marks, layout, layout.userPlaces.flatMap(listUserAreas)) ??
        highlightMarks(captioned, selection),
    }),
    [layout, captioned, selection, addChain],
  );
  const playsAtRest = rate > 0 && !reducedMotion && caption?.caption.speed === 'rest';
  const isCalm = playsAtRest && !addChain && listShownRequests(model, clock.now).length === 0;
  function layoutAfter(micros: number): Mark[] {
    const later = { ...clock, now: clock.now + micros, hasJourneys: isCalm };
    return addChain
      ? keepOffCauses(layoutAllUsers(layout, model, later), still.marks)
      : layoutMotion(layout, model, later);
  }
  const [selectOrOpen, foldedList] = useFoldedList(model, layout.marks, onSelect);
  const texts = mapTexts[lang];
  return (
    <div className="map-layers">
      <StillDrawing
        className="map-drawing"
        caption={texts.caption(model.podCount, model.nodes.length)}
        marks={still}
        draw={drawMarks}
        scale={scale}
        onSelect={selectOrOpen}
        onHandle={onHandle}
      />
      {foldedList}
      <MapOverlay {...{ canvas, scale, layoutAfter, isCalm, onSelect }} />
      {listsWorkloads && (
        <WorkloadList
          model={model}
          chosen={selectedWorkload}
          onChoose={chooseWorkload}
          onClose={() => setListsWorkloads(false)}
        />
      )}
      {/* The users are drawn in the overlay, which a screen reader skips. */}
      {layout.userPlaces
        .filter(({ people }) => people.length > 0)
        .map(({ service: { id } }) => (
          <span
            key={id}
            className="sr-only"
            role="img"
            aria-label={`${texts.users} ${hidesEffects ? '?' : texts.userStates[model.userRequests?.[id]?.verdict ?? 'idle']}`}
          />
        ))}
    </div>
  );
}

/** Leaves out the moving marks that would hide the number of a cause. */
function keepOffCauses(moving: readonly Mark[], still: readonly Mark[]): Mark[] {
  const discs = still.filter(({ key }) => key.startsWith('cause/'));
  return moving.filter((mark) => !discs.some((disc) => areasOverlap(disc, mark)));
}

/** The Services to which the run sends users at any time, so that their arrival moves nothing. */
function useAwaitedServices(): string[] {
  const input = useOrreryState(({ run }) => run?.input);
  return useMemo(
    () =>
      [...(input?.scenario.timeline ?? []), ...(input?.actions ?? [])].flatMap(({ action }) =>
        action?.do === 'traffic' ? `service/${action.namespace}/${action.service}` : [],
      ),
    [input],
  );
}

/** Keeps a value for as long as its content, or the part that `pick` returns, stays the same. */
function useEqualValue<T>(value: T, pick: (whole: T) => T = (whole) => whole): T {
  const last = useRef(value);
  if (!isEqual(pick(last.current), pick(value))) last.current = value;
  return last.current;
}

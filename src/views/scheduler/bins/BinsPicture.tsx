import './bins.css';
import { useContext, useEffect, useMemo, useRef, useState } from 'react';
import { CaptionContext } from '../../../hooks/captionContext';
import { usePanelQuery } from '../../../hooks/queryHooks';
import { TouchContext } from '../../../hooks/touchContext';
import { useOrreryState } from '../../../hooks/useOrrery';
import { HasThingCardsContext, usePanelSelection } from '../../../hooks/usePanelSelection';
import {
  HidesCausesContext,
  OpenedFontSizeContext,
  type PanelProps,
} from '../../../hooks/viewProps';
import { isSameJson } from '../../../sim/base/kernel/json';
import { hasTries } from '../../../store/actionSelectors';
import { getUserActions } from '../../../store/store';
import { Drawing } from '../../../viz/Drawing';
import { drawMarks } from '../../../viz/drawMarks';
import { getMinLabelSize } from '../../../viz/labelSize';
import { highlightMarks } from '../../../viz/marks';
import type { HandleEvent } from '../../../viz/useHandles';
import { readUsersVerdict } from '../../map/usersLine';
import { interpolateStages } from '../node-columns/pictureMotion';
import { listClusterCpuChoices, listMemoryChoices } from './binsControls';
import { type BinsInput, readCluster } from './binsModel';
import { applyCaption, getCaptionPhases, getMotionShare } from './binsMotion';
import { binsTexts } from './binsTexts';
import { getNextPodName, POD_RULES, type PodRule } from './draftPod';
import { fitBins, getNodePage, layoutSchedulerBins } from './layoutSchedulerBins';

const DEFAULT_CPUS = 2;

/**
 * The interactive picture of scheduling as bin packing: each node is a bin, filled by its pods' CPU
 * requests. The user configures a pod (the "draft") and adds it. Each node then shows the
 * scheduler's verdict: the filter that rejected the node, or its score.
 */
export function BinsPicture({ instant, size: box, variant }: PanelProps) {
  const { onSelect: inspect } = usePanelSelection();
  const lang = useOrreryState(({ view }) => view.lang);
  const hidesCauses = useContext(HidesCausesContext);
  const hasCards = useContext(HasThingCardsContext);
  const shown = useContext(CaptionContext);
  const [cpus, setCpus] = useState(DEFAULT_CPUS);
  const [gibibytes, setGibibytes] = useState(0);
  const [rules, setRules] = useState<readonly PodRule[]>([]);
  const [isChoosingRule, setChoosingRule] = useState(false);
  const [pagedNode, setPagedNode] = useState<string | null>(null);
  const [selection, setSelection] = useState<string | null>(null);

  const actionCount = useOrreryState((state) => getUserActions(state).length);
  const hasActions = actionCount > 0;
  useEffect(() => {
    // A selected pod would hide the story of an action from its card, or from outside the picture.
    setSelection(null);
    if (actionCount > 0) return;
    // Starting again also discards the pod that is being drafted.
    setCpus(DEFAULT_CPUS);
    setGibibytes(0);
    setRules([]);
    setChoosingRule(false);
  }, [actionCount]);

  const openedFontSize = useContext(OpenedFontSizeContext);
  const cluster = {
    ...readCluster(instant.objects, hidesCauses),
    // An opened scheduler has its power button in the title bar.
    ...(openedFontSize !== null && { isSchedulerOff: null }),
  };
  const verdict = useOrreryState(hasTries) ? readUsersVerdict(instant.objects) : undefined;
  // An opened scheduler has its users on the small map.
  const users = openedFontSize === null ? verdict : undefined;
  const podNames = cluster.pods.map((pod) => pod.name);
  const name = useOrreryState((state) => getNextPodName(podNames, getUserActions(state)));
  // Show the selected pod's verdicts. Otherwise prefer those in the caption, as the query lags.
  const selectedPod = selection?.startsWith('pod/') ? selection : '';
  const queried = usePanelQuery('schedulingVerdicts', { pod: selectedPod }) ?? null;
  const caption = selectedPod === '' ? shown?.caption : undefined;
  // Verdicts that no sentence speaks of, as for the initial pods, would seem to be about the draft.
  const isOfSetup = verdict !== undefined && (!hasActions || shown === null) && selectedPod === '';
  const subject = applyCaption(cluster, isOfSetup ? null : queried, caption);
  const { attempt } = subject;
  const [fromPhase, phase] = getCaptionPhases(caption);
  const { scale, size } = fitBins(box, openedFontSize ?? getMinLabelSize(box, variant));
  const isScoreSelected =
    attempt?.verdicts.some(({ node, score }) => score && selection === `verdict/${node}`) === true;
  const input = useStableValue<BinsInput>({
    ...subject,
    phase,
    draft: { name, cpus, gibibytes, rules },
    isChoosingRule,
    isScoreUnfolded: isScoreSelected || selection?.startsWith('points/') === true,
    users,
    hasCards,
    isOpened: openedFontSize !== null,
    nodeInView: pagedNode ?? attempt?.preemption?.node ?? attempt?.node ?? '',
    size,
    lang,
  });
  const share = shown && fromPhase !== phase ? getMotionShare(shown.caption, shown.progress) : 1;
  const to = useMemo(
    () => highlightMarks(layoutSchedulerBins(input), selection),
    [input, selection],
  );
  const from = useMemo(
    () => (fromPhase === input.phase ? [] : layoutSchedulerBins({ ...input, phase: fromPhase })),
    [input, fromPhase],
  );
  // Without its button, as in an export, the drafted pod would look like one of the cluster's.
  const hidesDraft = useContext(TouchContext)?.allows({ do: 'apply' }) === false;
  const canvas = useMemo(() => {
    const marks = share < 1 ? interpolateStages([from, to], share) : to;
    return {
      ...input.size,
      marks: hidesDraft ? marks.filter(({ key }) => key !== 'draft') : marks,
    };
  }, [input, from, to, share, hidesDraft]);

  function onHandle({ key, index }: HandleEvent): void {
    const rule = POD_RULES.find((item) => key === `rule/${item}`);
    if (rule)
      setRules(rules.includes(rule) ? rules.filter((item) => item !== rule) : [...rules, rule]);
    if (key === 'cpu') setCpus(listClusterCpuChoices(cluster)[index] ?? DEFAULT_CPUS);
    if (key === 'memory') setGibibytes(listMemoryChoices(cluster)[index] ?? 0);
    // After adding a pod, show the page of nodes where it lands. Other controls keep the page.
    if (key === 'next-nodes') setPagedNode(getNodePage(input).nextNode);
    else setPagedNode(key === 'add-pod' ? null : input.nodeInView);
    setChoosingRule(key === 'memory' || key === 'strategy' || (key === 'rules' && !isChoosingRule));
    setSelection(null);
  }

  function onSelect(id: string | null): void {
    setSelection(id === selection ? null : id);
    if (id !== null && instant.objects.get(id)) inspect(id);
  }

  // Pods and nodes have a card in Inspect.
  const hasCard = instant.objects.get(selection ?? '') !== undefined;
  return (
    <div className="bins">
      <Drawing
        className="sheets-drawing"
        caption={binsTexts[lang].caption}
        marks={canvas}
        draw={drawMarks}
        scale={scale}
        onSelect={onSelect}
        onHandle={onHandle}
      />
      <p
        className="bins-why"
        aria-live="polite"
        style={{ fontSize: 12 * scale }}
        onPointerUp={() => setSelection(null)}
      >
        {!hasCard &&
          !isScoreSelected &&
          to.find(({ target }) => target?.entity === selection)?.target?.label}
      </p>
    </div>
  );
}

/** Returns the same object for as long as it has the same value, which most frames do not change. */
function useStableValue<T>(value: T): T {
  const last = useRef(value);
  if (!isSameJson(last.current, value)) last.current = value;
  return last.current;
}

/** The opened API server: a request travels through its gates. The user chooses who asks for what. */

import { type ReactElement, useContext, useEffect, useRef, useState } from 'react';
import {
  ASKS,
  type Ask,
  createRequestAction,
  findSampleRequest,
  SENDERS,
  type Sender,
} from '../../../actions/gateActions';
import { PictureSelect } from '../../../components/PictureSelect';
import type { RequestState } from '../../../explain/captions/apiserver/gates/memory';
import { CaptionContext } from '../../../hooks/captionContext';
import { InvitedHandleContext, TouchContext } from '../../../hooks/touchContext';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { usePanelSelection } from '../../../hooks/usePanelSelection';
import type { PanelProps } from '../../../hooks/viewProps';
import { getStagePanel, openMapPart } from '../../../store/panelSelectors';
import type { State } from '../../../store/store';
import { Drawing } from '../../../viz/Drawing';
import { drawMarks } from '../../../viz/drawMarks';
import type { Mark } from '../../../viz/marks';
import { findRequestCaption } from '../../charts/folded/chartRequest';
import { useOpenedCanvas } from '../../map/opened/useOpenedCanvas';
import { hasBob, isRuleChanging } from './gatesModel';
import { describeNarratedRequest } from './gatesRequest';
import { gatesTexts } from './gatesTexts';
import { layoutApiServerGates } from './layoutApiServerGates';
import type { GatesContent } from './openedGatesMarks';
import { useTracedRequest } from './useTracedRequest';

export default function ApiServerGatesPanel(props: PanelProps): ReactElement {
  // A slide opens the picture, but keeps the map's story.
  const isNarrated = useOrreryState((state) => getStagePanel(state)?.name === 'gates');
  // The story follows the form's requests. Elsewhere, a typed command should travel too.
  const isTold = useOrreryState(({ run }) => {
    const latest = run?.input.actions.at(-1)?.action;
    const isOfForm = latest !== undefined && findSampleRequest(latest) !== undefined;
    return isNarrated && (run?.input.scenario.tries !== undefined || isOfForm);
  });
  const { scale, canvas } = useOpenedCanvas(props);
  const senders = SENDERS.filter(
    (name) => hasBob(props.instant.objects) || (name !== 'bob' && name !== 'page'),
  );
  const [chosen, setChosen] = useState<Sender | null>(null);
  const sender = senders.find((name) => name === chosen) ?? senders[0] ?? 'you';
  const canAsk = useContext(TouchContext)?.allows({ do: 'request' }) === true;
  const Source = isTold ? NarratedGates : TracedGates;
  const ref = useRef<HTMLDivElement>(null);
  function openSenders(): void {
    const menu = ref.current?.querySelector('select');
    menu?.focus();
    try {
      menu?.showPicker();
    } catch {
      // Safari and a frame of another origin refuse it, and the focus then points to the menu.
    }
  }
  return (
    <div ref={ref} className="opened-inside">
      <Source {...props} sender={canAsk ? sender : null} onPressSender={openSenders} />
      {canAsk && (
        <RequestForm {...{ sender, senders, scale }} width={canvas.width} onChoose={setChosen} />
      )}
    </div>
  );
}

interface GatesProps extends PanelProps {
  /** Who is chosen to ask next. Null if the user cannot ask. */
  readonly sender: Sender | null;
  readonly onPressSender: () => void;
}

/** The request moves on with the sentences of its story. */
function NarratedGates(props: GatesProps): ReactElement {
  const lang = useOrreryState(({ view }) => view.lang);
  const shown = useContext(CaptionContext);
  const latest = useOrreryState(findRequestCaption);
  const told = shown ? (latest?.details?.requestState as RequestState | undefined) : undefined;
  const progress = shown?.caption === latest ? shown.progress : 1;
  return (
    <Gates {...props} request={told && describeNarratedRequest(told, lang)} progress={progress} />
  );
}

function TracedGates(props: GatesProps): ReactElement {
  const traced = useTracedRequest();
  // A touch is told before its request is sent.
  const isEarlier = useContext(CaptionContext)?.caption.kind === 'userAction';
  const request = isEarlier ? undefined : traced?.request;
  return <Gates {...props} request={request} progress={traced?.progress ?? 1} />;
}

function Gates({
  request,
  progress,
  sender,
  onPressSender,
  ...props
}: GatesProps & Pick<GatesContent, 'request' | 'progress'>) {
  const { store } = useOrrery();
  const { canvas, scale } = useOpenedCanvas(props);
  const { onSelect } = usePanelSelection();
  const lang = useOrreryState(({ view }) => view.lang);
  const texts = gatesTexts[lang];
  const marks = layoutApiServerGates({
    ...{ size: canvas, lang, request, progress },
    objects: props.instant.objects,
    sender: sender ? texts.senders[sender] : '',
    hasRules: sender !== null,
  }).map(
    (mark): Mark =>
      sender && mark.key === 'sender'
        ? { ...mark, handle: { kind: 'button', label: texts.who } }
        : mark,
  );
  return (
    <Drawing
      className="map-drawing"
      caption={texts.caption}
      marks={{ ...canvas, marks }}
      draw={drawMarks}
      scale={scale}
      onSelect={(id) => (id === 'open/etcd' ? openMapPart(store, 'etcd') : onSelect(id))}
      onHandle={({ key }) => key === 'sender' && onPressSender()}
    />
  );
}

interface FormProps {
  readonly sender: Sender;
  readonly senders: readonly Sender[];
  readonly onChoose: (sender: Sender) => void;
  readonly width: number;
  readonly scale: number;
}

function awaitsRule({ run, instant }: State): boolean {
  const latest = run?.input.actions.findLast(({ at }) => at <= instant.at);
  return isRuleChanging(latest, instant);
}

function RequestForm({ sender, senders, onChoose, width, scale }: FormProps): ReactElement {
  const { store, session } = useOrrery();
  const texts = gatesTexts[useOrreryState(({ view }) => view.lang)];
  const touch = useContext(TouchContext);
  const isInvited = useContext(InvitedHandleContext) === 'send';
  const [ask, setAsk] = useState<Ask>('pod');
  // A request that overtook the user's own change would meet the old rule.
  const [isHeld, setHeld] = useState(false);
  const isChanging = useOrreryState(awaitsRule);
  useEffect(() => {
    if (!isHeld || isChanging) return;
    setHeld(false);
    void touch?.perform(createRequestAction(sender, ask));
  }, [isHeld, isChanging, touch, sender, ask]);
  function send(): void {
    if (awaitsRule(store.getState())) setHeld(true);
    else void touch?.perform(createRequestAction(sender, ask));
  }
  return (
    <form
      className="opened-controls"
      style={{ fontSize: 12 * scale }}
      onSubmit={(event) => {
        event.preventDefault();
        // A switch that was pressed just before is not in the run until the worker has answered.
        if (session.isBusy()) void session.enqueue(send);
        else send();
      }}
    >
      {/* The selects have no other options. */}
      <PictureSelect
        text={texts.senders[sender]}
        style={{ width: '9em' }}
        name="who"
        aria-label={texts.who}
        value={sender}
        onChange={({ target }) => onChoose(target.value as Sender)}
      >
        {senders.map((name) => (
          <option key={name} value={name}>
            {texts.senders[name]}
          </option>
        ))}
      </PictureSelect>
      {width > 440 && <span>{texts.asksTo}</span>}
      <PictureSelect
        text={texts.asks[ask]}
        style={{ width: '14em' }}
        name="what"
        aria-label={texts.what}
        value={ask}
        onChange={({ target }) => setAsk(target.value as Ask)}
      >
        {ASKS.map((name) => (
          <option key={name} value={name}>
            {texts.asks[name]}
          </option>
        ))}
      </PictureSelect>
      <button
        type="submit"
        className="btn primary"
        data-handle="send"
        data-invited={isInvited || undefined}
      >
        {isHeld && isChanging ? texts.waits : texts.send}
      </button>
    </form>
  );
}

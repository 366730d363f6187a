/**
 * The dialog with the full state machine, including all states and guards. It opens when the user
 * clicks the title of the simplified statechart (`FoldedChart`).
 */

import { type ReactElement, useState } from 'react';
import { CONTROLLER_IDS, CONTROLLERS } from '../../../actions/controllerSwitches';
import { Modal } from '../../../components/Modal';
import { Select } from '../../../components/Select';
import { lazyComponent } from '../../../hooks/lazyModule';
import { useChart, useIsPaused } from '../../../hooks/queryHooks';
import { useOrreryState } from '../../../hooks/useOrrery';
import { useSize } from '../../../hooks/useSize';
import type { LayoutVariant } from '../../../scenario/format/panel';
import type { FoldedChartId } from '../../../sim/kube/contract/foldedChart';
import { getMembers } from '../../../store/selectors';
import { PathPanel } from '../PathPanel';
import { foldedTexts } from './foldedTexts';
import { getFoldedTexts } from './machineTexts';

// Loaded lazily because it pulls in the layout library.
const LiveChart = lazyComponent(() => import('../../../viz/statechart/Statechart'));

interface WholeMachineProps {
  readonly machine: FoldedChartId;
  /** The member or key to begin with, or ''. */
  readonly subject: string;
  readonly variant: LayoutVariant;
  readonly onClose: () => void;
}

export default function WholeMachine(props: WholeMachineProps): ReactElement {
  const { machine, subject, variant, onClose } = props;
  const texts = getFoldedTexts(
    machine,
    useOrreryState(({ view }) => view.lang),
  );
  const [title = ''] = texts.titles;
  const [space, size] = useSize<HTMLDivElement>();
  const id = CONTROLLER_IDS.find((other) => other === machine.replace('Lifecycle', ''));
  const controller = id && CONTROLLERS[id];
  const chart = controller?.names.at(machine === id ? 0 : -1) ?? machine;
  return (
    <Modal className="whole-machine" label={title} onClose={onClose}>
      {(close) => (
        <>
          <header>
            <h2>{title}</h2>
            <button type="button" className="btn" onClick={close}>
              {texts.close}
            </button>
          </header>
          <div ref={space} className="whole-machine-space">
            {machine === 'raft' && <WholeMemberChart first={subject} />}
            {machine !== 'raft' && size !== null && size.width > 0 && (
              <PathPanel
                part={controller?.manager ?? 'scheduler'}
                opensWhole={{ chart, key: subject }}
                size={size}
                variant={variant}
              />
            )}
          </div>
        </>
      )}
    </Modal>
  );
}

function WholeMemberChart({ first }: { readonly first: string }): ReactElement {
  const lang = useOrreryState(({ view }) => view.lang);
  const members = getMembers(useOrreryState(({ instant }) => instant.objects));
  const [chosen, setChosen] = useState(first);
  const member = members.find(({ name }) => name === chosen) ?? members[0];
  const chart = useChart(member?.id ?? '', `${member?.status} ${member?.role}`);
  const isPaused = useIsPaused();
  return (
    <>
      <Select
        aria-label={foldedTexts[lang].member}
        value={member?.name}
        options={members.map(({ name }) => name)}
        onChange={setChosen}
      />
      {chart && <LiveChart chart={chart} lang={lang} isPaused={isPaused} startsExpanded />}
    </>
  );
}

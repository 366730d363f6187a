/** The button above a running app that opens the list of its calls. */

import { useState } from 'react';
import { lazyComponent } from '../../../../../hooks/lazyModule';
import { getAppGraph } from '../../../../../scenario/own-app/calls/appGraph';
import {
  applyCallChoices,
  getCallMode,
  listCallableServices,
} from '../../../../../scenario/own-app/calls/callChoices';
import {
  type AppCall,
  getCallKey,
  mergeCalls,
} from '../../../../../scenario/own-app/calls/findCalls';
import type { Manifest } from '../../../../../sim/kube/api/types';
import { useCallTexts } from './texts';

const CallsDialog = lazyComponent(() => import('./CallsDialog'));

interface Props {
  readonly manifests: readonly Manifest[];
  /** The calls in the app's files. */
  readonly found: readonly AppCall[];
  /** The calls of the open run. */
  readonly calls: readonly AppCall[];
  readonly onChange: (calls: readonly AppCall[]) => void;
}

export function CallsButton({ manifests, found, calls, onChange }: Props) {
  const texts = useCallTexts();
  const [isOpen, setIsOpen] = useState(false);
  const workloads = [...getAppGraph(manifests).workloads.keys()];
  const canAdd = workloads.some((from) => listCallableServices(manifests, from).length > 0);
  if (calls.length === 0 && !canAdd) return null;
  const running = new Map(calls.map((call) => [getCallKey(call), call]));
  const known = mergeCalls(found, calls);
  return (
    <>
      <button type="button" className="quiet own-app-open-calls" onClick={() => setIsOpen(true)}>
        {texts.open(calls.length)}
      </button>
      {isOpen && (
        <CallsDialog
          manifests={manifests}
          initialRows={known.map(({ from, to }) => ({
            from,
            to,
            mode: getCallMode(running.get(getCallKey({ from, to }))),
          }))}
          onChange={(rows) => onChange(applyCallChoices(manifests, known, rows))}
          onClose={() => setIsOpen(false)}
        />
      )}
    </>
  );
}

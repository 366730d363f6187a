/** Wraps a component that runs in a static pod: it takes its settings from its program, and it logs. */

import type { Component, Note } from '../../base/kernel/types';
import {
  formatNoteLine,
  isLoggedNote,
} from '../../control-plane/apiserver/component-logs/logLines';
import type { ProcessState } from '../../kube/api/processLifecycle';
import type { Hosting } from '../../kube/component-base/hosting';
import { stampLine } from '../../kube/component-base/klog';
import { type ProgramOutput, reportOutput } from '../../kube/component-base/program';
import { editManifest } from './manifestEdits';

type HostedState = ProcessState & { readonly hosting?: Hosting | undefined };
export type RecordedNote = Pick<Note, 'reason' | 'data'>;

/** From this --v on, the log also lists the component's recorded decisions. */
const DECISION_VERBOSITY = 2;

/** `toOutput` returns what the real program prints for a note, in lines that `stampLine` completes. */
export function asConfiguredProcess<S extends HostedState>(
  process: Component<S>,
  toOutput: (note: RecordedNote, state: S) => ProgramOutput | null,
): Component<S> {
  return {
    react(before, event, entities, network) {
      const edit = entities && editManifest(before, event, entities);
      if (edit) return [before, [edit]];
      const { type, settings } = event.body as { type: string; settings?: Partial<S> };
      if (type === 'RELOAD') return [{ ...before, ...settings }, []];
      const configured = type === 'START' && settings ? { ...before, ...settings } : before;
      const result = process.react(configured, event, entities, network);
      const [state, effects] = result;
      const outputs: ProgramOutput[] = [];
      for (const effect of effects) {
        if (effect.kind !== 'note') continue;
        const output = toOutput(effect, state);
        if (output !== null) outputs.push(output);
        else if ((state.hosting?.verbosity ?? 0) >= DECISION_VERBOSITY && isLoggedNote(effect))
          outputs.push({
            log: [`Orrery: ${formatNoteLine(effect, state.epoch, event.at).trimEnd()}`],
          });
      }
      if (outputs.length === 0) return result;
      const reports = outputs.flatMap(({ log = [], ...rest }) =>
        reportOutput(event.to, {
          ...rest,
          log: log.map((line) => stampLine(line, state.epoch + event.at)),
        }),
      );
      return [state, [...effects, ...reports]];
    },
  };
}

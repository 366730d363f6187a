/** The texts of a reconcile statechart. The compiler checks them against its states and guards. */

import type { LocalizedText } from '../../i18n/text';
import type { GuardValues } from '../../sim/kube/controller-runtime/reconcileRecord';

/** A short label for the chart, and a sentence that says what the state does. */
export type StateText = readonly [label: LocalizedText, description: LocalizedText];

type AnswerText<V> = LocalizedText | ((values: V) => LocalizedText);

export interface GuardText<V = GuardValues> {
  /** A short condition for the chart's arrow. */
  readonly label: LocalizedText;
  readonly yes: AnswerText<V>;
  readonly no: AnswerText<V>;
}

export interface ReconcileTexts<
  M extends { readonly stateNames: readonly string[]; readonly guards: object },
> {
  readonly name: LocalizedText;
  readonly states: Readonly<Record<M['stateNames'][number], StateText>>;
  readonly guards: {
    readonly [G in keyof M['guards']]: GuardText<
      M['guards'][G] extends (sync: never) => infer V ? V : never
    >;
  };
}

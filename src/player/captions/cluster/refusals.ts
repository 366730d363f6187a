/**
 * The cluster map's captions for a kubectl request that the API server rejects: one for each check
 * that passed (authentication, authorization, admission), and one for the check that failed.
 */

import type { Note } from '../../../sim/kernel/types';
import { LABELS } from './labels';
import { createMessage, type Line, SENTENCE_SECONDS, type Teller } from './story';
import { say } from './texts';

const CHECKS = ['authentication', 'authorization', 'admission'] as const;

export function readRefusal(teller: Teller, { reason, data }: Note): void {
  if (reason !== 'replied' || !String(data.request).startsWith('kubectl/')) return;
  const failed = CHECKS.find((check) => check === data.stage);
  const code = Number(data.code);
  // A request can also time out during a check, which is no refusal.
  if (failed === undefined || code >= 500 || !teller.isNews('refusal', 1)) return;
  const subjects = ['apiserver'];
  const message = createMessage('client', 'apiserver', LABELS.request);
  teller.tell(teller.story.request ?? { kind: 'request', subjects, details: { message } });
  for (const check of CHECKS.slice(0, CHECKS.indexOf(failed))) {
    const note = { on: 'apiserver', text: LABELS.passed(LABELS[check]) };
    teller.tell({ kind: 'checkPassed', subjects, details: { note } }, SENTENCE_SECONDS);
  }
  const refusal: Line = {
    kind: `${failed}Failed`,
    sentence: say(`${failed}Failed`),
    subjects,
    details: {
      note: { on: 'apiserver', text: LABELS.refused(LABELS[failed], code), isFailure: true },
    },
  };
  teller.tell({ ...refusal, outcomes: ['changeFailed'] });
  teller.update({ request: null, refusal });
}

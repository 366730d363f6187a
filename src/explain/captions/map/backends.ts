/**
 * The captions for the Services behind the one that users call: a call to one of them fails, or the
 * users are served although one has no Ready pod.
 */

import { judgeUsers } from '../../../diagnosis/clusterStatus';
import {
  listBackendsWithoutReadyPod,
  listServicesWithoutReadyPod,
} from '../../../diagnosis/services/readyPods';
import { describeCallFault } from '../../endings/describeCallFault';
import type { Sentence } from '../../wording/sentences';
import { fitsCaption } from '../../wording/stopTexts';
import type { MapCaptionWriter } from './memory';
import { hasDeadRoute } from './routing';
import { buildSentence } from './texts';

/** A call that has failed since before the story's action is not mentioned again. */
export function reportFailedCall(writer: MapCaptionWriter): void {
  const { sentence } = describeCallFault(writer.status) ?? {};
  const failedCall = sentence?.en ?? '';
  if (failedCall === writer.memory.failedCall) return;
  writer.remember({ failedCall });
  if (sentence && writer.tryMention(failedCall, 1))
    writer.tell({ kind: 'callFailed', sentence, subjects: ['users', 'service'] });
}

/** Mentions each Service once, and again only after it has had a Ready pod in between. */
export function reportUnreadyBackends(writer: MapCaptionWriter): void {
  const { status, memory } = writer;
  const names = listBackendsWithoutReadyPod(status).map(({ metadata }) => metadata.name);
  const known = memory.unreadyBackends.filter((name) => names.includes(name));
  if (known.length < memory.unreadyBackends.length) writer.remember({ unreadyBackends: known });
  if (names.every((name) => known.includes(name)) || judgeUsers(status) !== 'served') return;
  // If a Service that the users need has lost its pods, their requests begin to fail only a little later.
  if (hasDeadRoute(status) || listServicesWithoutReadyPod(status).length > 0) return;
  writer.remember({ unreadyBackends: names });
  writer.tell({
    kind: 'unreadyBackends',
    sentence: describeBackends(names),
    subjects: ['users', 'service'],
  });
}

function describeBackends(names: readonly string[]): Sentence {
  const whole = buildSentence('backendsUnready', { name: names });
  const [name = '', ...others] = names.toSorted((a, b) => a.length - b.length);
  return fitsCaption(whole) || others.length === 0
    ? whole
    : buildSentence('manyBackendsUnready', { name, count: others.length });
}

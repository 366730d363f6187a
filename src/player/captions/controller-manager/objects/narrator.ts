/** Tells a cluster's run from inside its controller manager: which controller does what, and why. */

import type { Action } from '../../../../actions/registry';
import { findLabelChange, findSample } from '../../../../actions/sampleObjects';
import { listDoers } from '../../../work-stops/findWorkStops';
import { createInsideNarrator } from '../../createInsideNarrator';
import type { Touch } from '../../createNarrator';
import { createCountdown } from '../../map/details';
import { getName } from '../../map/parts';
import { isAvailable, listRoutes, type Status } from '../../map/status';
import type { TypedNote } from '../../notes';
import type { Sentence } from '../../sentences';
import type { Line, Wait } from '../../story';
import type { Teller } from '../../teller';
import { listAnswers, listOutcomes } from './answers';
import { describeOnlyManagerStop } from './switches';
import { say, UNTIL_NEXT_RUN } from './texts';
import { readWrite, tellWrite, type WritesMemory } from './writes';

interface ObjectsMemory extends WritesMemory {
  /** What the story's touches have done, which its ending answers. */
  readonly touches: readonly Action[];
}

type ObjectsTeller = Teller<ObjectsMemory, Status>;

export const controllerObjectsNarrator = createInsideNarrator<ObjectsMemory>({
  initialMemory: { writes: [], endpointCount: 0, setWrittenAt: 0, touches: [] },
  opening: say('opening'),
  readTouch,
  readNote,
  readEvent(teller) {
    readWrite(teller);
    for (const { reason, data } of teller.event.notes)
      if (reason === 'scaled') tellScaling(teller, Number(data.from), Number(data.to));
  },
  findWait,
  listOutcomes,
  listAnswers: ({ status, memory, story }) =>
    listAnswers(status, memory.touches, story.topics.has('controllerObjects.createsJobPod')),
});

function readTouch(
  teller: ObjectsTeller,
  { action, before, interrupts }: Touch<Status>,
): Line | null {
  const touches = [...(interrupts ? teller.memory.touches : []), action];
  teller.remember({ touches, endpointCount: listRoutes(before).length });
  return describeOnlyManagerStop(action, before) ?? describeChange(action);
}

function describeChange(action: Action): Line | null {
  const toLine = (sentence: Sentence, about: string): Line => ({
    kind: 'touch',
    sentence,
    subjects: [about],
    holdSeconds: 0,
  });
  const sample = findSample(action);
  if (sample && action.do === 'apply') {
    const { kind = '', metadata } = Object(action.objects.at(-1));
    const about = `${kind.toLowerCase()}/default/${metadata.name}`;
    return toLine(
      say(sample === 'claim' ? 'youAddClaim' : 'youAdd', { kind, name: metadata.name }),
      about,
    );
  }
  const label = findLabelChange(action);
  if (label) return toLine(say(label.app ? 'youLabel' : 'youUnlabel'), `pod/default/${label.pod}`);
  if (action.do === 'kill' && action.target.startsWith('pod/'))
    return toLine(say('youCrash'), `pod/default/${getName(action.target)}`);
  if (action.do !== 'setImage' && action.do !== 'rollBack' && action.do !== 'delete') return null;
  const about = action.object.replace('/', `/${action.namespace}/`);
  if (action.do === 'setImage') return toLine(say('youRelease', { image: action.image }), about);
  if (action.do === 'rollBack') return toLine(say('youRollBack'), about);
  if (action.gracePeriod === 0) return toLine(say('youForce'), about);
  return about.startsWith('pod/')
    ? null
    : toLine(say('youDelete', { object: action.object }), about);
}

function readNote(teller: ObjectsTeller, note: TypedNote): boolean {
  if (note.reason !== 'replied') return false;
  tellWrite(teller, note);
  // The picture shows the stored change. The map's subject follows only scaling and pods.
  return (
    note.data.request.startsWith('kubectl/') &&
    note.data.code < 300 &&
    !/\/scale/.test(note.data.path) &&
    !(note.data.method === 'DELETE' && note.data.path.includes('/pods/'))
  );
}

/** A rollout has many steps. The first up and the first down show how it works. */
function tellScaling(teller: ObjectsTeller, from: number, to: number): void {
  if (
    teller.story.claim?.key === 'controllerObjects.createsSet' ||
    !teller.isNews(`scaled ${to > from}`, 1)
  )
    return;
  teller.tell({
    kind: 'act',
    beganAt: teller.memory.setWrittenAt,
    sentence: say('scalesSet', { from, to }),
    subjects: ['controller-manager'],
    details: { loop: 'deployment' },
  });
}

/** Only this picture shows Jobs, so only it waits for them. */
function findWait({ status }: ObjectsTeller): Wait | null {
  if (!isAvailable(status, 'controller-manager')) return null;
  const doers = listDoers(status, 'unhindered');
  if (!doers.includes('job') && !doers.includes('cronJob')) return null;
  const due = doers.includes('cronJob') && status.waits.find(({ kind }) => kind === 'cronJob');
  if (!due) return { kind: 'awaitWork', subjects: ['controller-manager'] };
  return {
    kind: 'awaitSchedule',
    sentence: say('awaitsSchedule'),
    details: { loop: 'cronJob' },
    countdown: createCountdown(UNTIL_NEXT_RUN, due.until),
  };
}

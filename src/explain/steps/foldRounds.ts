/** Tells the first round of a rolling update in full, and all later rounds as one step. */

import type { Activity } from '../activity/types';
import { getStepKind, type Work } from './work';

const isCreation = ({ activity }: Work) =>
  /^(replicas|statefulPod|daemons)Created$/.test(activity.kind);
const isDeletion = ({ activity }: Work) => /^(replicas|pods)Deleted$/.test(activity.kind);
const isReadiness = ({ activity }: Work) => activity.kind === 'podsReady';
const isScaling = ({ activity }: Work) => activity.kind === 'scaled';

/** `all` is in order. A round has a new pod that becomes Ready, and an old one that is deleted. */
export function foldRounds(all: readonly Work[]): readonly Work[] {
  const firsts = [isCreation, isDeletion, isReadiness].map((matches) => all.findIndex(matches));
  const creator = all.find(isCreation)?.activity;
  if (
    firsts.includes(-1) ||
    !creator ||
    creator.controller !== all.find(isDeletion)?.activity.controller
  )
    return all;
  const cut = all.findIndex(
    (work, i) =>
      i > Math.max(...firsts) && (isCreation(work) || isDeletion(work) || isScaling(work)),
  );
  if (cut < 0) return all;
  const rest = all.slice(cut);
  const count = (matches: typeof isCreation) =>
    new Set(rest.filter(matches).flatMap(({ activity }) => activity.names ?? [])).size;
  const { actor, controller = '' } = all.find(isScaling)?.activity ?? creator;
  const values = { created: count(isCreation), deleted: count(isDeletion) };
  const activity: Activity = { kind: 'rolloutContinued', actor, controller, values };
  const isRepeated = ({ activity: { kind } }: Work) =>
    /^(endpoints|stopping|podsRemoved)$/.test(kind) &&
    rest.some((work) => work.activity.kind === kind);
  return [
    ...all.slice(0, cut).filter((work) => !isRepeated(work)),
    ...rest.map((work) =>
      getStepKind(work) === 'work' && !work.request ? { ...work, activity } : work,
    ),
  ];
}

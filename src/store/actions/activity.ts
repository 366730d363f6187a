/**
 * Store actions for the open activity (see ../activity.ts) and the class's vote on its question.
 * Pass the page's top-level store, never the nested store of a lab.
 */

import type { Activity, Direction, VoteCounts } from '../activity';
import { changeView, type Store } from '../store';
import type { PublishedPoll } from '../view';

export function showActivity(page: Store, activity: Activity): void {
  page.setState({ activity });
}

/** Does nothing if the next activity has opened already. */
export function closeActivity(page: Store, activity: Activity): void {
  if (page.getState().activity === activity) page.setState({ activity: null });
}

/** Asks the talk for its next or previous part. Does nothing outside a talk. */
export function requestActivityExit(page: Store, direction: Direction): void {
  const { talk } = page.getState().view;
  if (talk !== null) page.setState({ activityExit: { direction, talk } });
}

/** Clears the exit request and returns its direction, or null if the talk has since moved on. */
export function takeActivityExit(page: Store): Direction | null {
  const { activityExit, view } = page.getState();
  if (activityExit === null) return null;
  page.setState({ activityExit: null });
  return activityExit.talk === view.talk ? activityExit.direction : null;
}

/** The chart of the votes closes with its poll. */
export function publishPoll(page: Store, poll: PublishedPoll): void {
  const votesOpen = poll.id !== '' && page.getState().view.votesOpen;
  changeView(page, { levelPoll: poll, votesOpen });
}

export function showVoteCounts(page: Store, votes: VoteCounts): void {
  page.setState({ votes });
}

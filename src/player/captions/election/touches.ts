/**
 * The election diagram's first caption after a user's action (a touch), such as "You healed all
 * wires."
 */

import { type Action, describeAction } from '../../../actions/registry';
import { sentences } from './sentences';
import { findRunning, readSituation, type Situation } from './situation';
import { type Line, type Moment, type Story, tell } from './story';

const TOUCH_SECONDS = 0.8;

/** Shows that caption, and records what to follow next: a write, votes or a booting machine. */
export function acknowledge(moment: Moment, { action, event }: NonNullable<Story['touch']>): void {
  const { story, situation, now, context } = moment;
  const before = readSituation(context.history.worldAt(event));
  story.touch = null;
  story.touchedAt = now;
  story.result = null;
  story.hasShownHopelessCampaign = false;
  if (action.do === 'put') {
    const member =
      action.member === 'leader' ? (before.leader ?? before.strandedLeader)?.name : undefined;
    const write = {
      entry: `${action.key}=${action.value}`,
      member: member ?? action.member,
      sentAt: now,
      givesUpAt: action.timeout === null ? null : now + action.timeout,
    };
    story.writes = [...story.writes, write];
    story.traffic ??= 'entries';
  }
  if (action.do === 'transfer' || action.do === 'crash') story.traffic ??= 'votes';
  if (action.do === 'crash') story.booting = story.booting.filter((name) => name !== action.target);
  if (action.do === 'restart' && hasOwnMachine(situation, action.target))
    story.booting = [...story.booting, action.target];
  const description = describeTouch(action, before, situation);
  if (action.do === 'electionTimeout' && situation.leader)
    story.result = {
      kind: 'timeout',
      sentence: sentences.timeoutRange(situation.electionTimeout / 1e6),
      members: [],
    };
  tell(moment, { ...description, kind: 'touch', speed: 0.01 }, TOUCH_SECONDS);
}

function hasOwnMachine({ world }: Situation, name: string): boolean {
  return [`etcd/${name}`, `kubelet/${name}`].every((id) => world.entities.get(id) !== undefined);
}

function describeTouch(
  action: Action,
  before: Situation,
  after: Situation,
): Pick<Line, 'sentence' | 'members'> {
  const getRole = (name: string) => findRunning(before, name)?.role;
  switch (action.do) {
    case 'crash':
      return {
        sentence: sentences.switchedOff(action.target, getRole(action.target)),
        members: [action.target],
      };
    case 'restart':
      return { sentence: sentences.switchedOn(action.target), members: [action.target] };
    case 'isolate':
      return {
        sentence: sentences.cutOff(action.target, getRole(action.target)),
        members: [action.target],
      };
    case 'partition': {
      const [members = []] = action.groups.toSorted((a, b) => a.length - b.length);
      return { sentence: sentences.partitioned(members), members };
    }
    case 'cut':
      return {
        sentence: sentences.wireCut(action.from, action.to),
        members: [action.from, action.to],
      };
    case 'reconnect':
      return action.to === null
        ? { sentence: sentences.reconnected(action.from), members: [action.from] }
        : {
            sentence: sentences.wireHealed(action.from, action.to),
            members: [action.from, action.to],
          };
    case 'heal':
      return { sentence: sentences.healed(), members: [] };
    case 'put': {
      const { key, value, member } = action;
      const say = member === after.leader?.name ? sentences.wroteToLeader : sentences.wrote;
      return { sentence: say(`${key}=${value}`, member), members: [member] };
    }
    case 'electionTimeout':
      return { sentence: sentences.timeoutSet(after.electionTimeout / 1e6), members: [] };
    default:
      return {
        sentence: sentences.acted({
          en: describeAction(action, 'en'),
          ko: describeAction(action, 'ko'),
        }),
        members: [],
      };
  }
}

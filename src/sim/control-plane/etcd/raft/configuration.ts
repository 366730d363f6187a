import { abortTransfer, changeRole } from './campaign';
import { maybeCommit } from './commit';
import { lastIndex } from './log';
import { addNote, type RaftContext, replaceProgress } from './raftContext';
import { broadcastAppend, maybeSendAppend, newProgress } from './replicate';
import {
  type ConfChange,
  type Configuration,
  type Index,
  type MemberId,
  type Progress,
  type SingleChange,
  toSortedIds,
} from './types';

/**
 * Configuration changes, after etcd-io/raft confchange/confchange.go. The error texts are the
 * library's.
 */
export interface TrackerConfig {
  readonly config: Configuration;
  readonly progress: Readonly<Record<MemberId, Progress>>;
}
type ConfChangeResult = TrackerConfig | { readonly error: string };

export const EMPTY_CONFIGURATION: Configuration = {
  voters: [],
  outgoing: [],
  learners: [],
  learnersNext: [],
  autoLeave: false,
};

export function isJoint(config: Configuration): boolean {
  return config.outgoing.length > 0;
}

export function isMember(config: Configuration, id: MemberId): boolean {
  return config.voters.includes(id) || config.outgoing.includes(id) || config.learners.includes(id);
}

/** Applies a change according to its form: leave joint, enter joint, or simple. */
function applyChange(
  members: TrackerConfig,
  change: ConfChange,
  lastIndex: Index,
): ConfChangeResult {
  const { changes, transition } = change;
  if (changes.length === 0 && transition === 'auto') return leaveJoint(members);
  if (transition !== 'auto' || changes.length > 1) {
    return enterJoint(members, changes, transition !== 'explicit', lastIndex);
  }
  return applySimpleChange(members, changes, lastIndex);
}

/** Applies a change that affects at most one voter. */
export function applySimpleChange(
  members: TrackerConfig,
  changes: readonly SingleChange[],
  lastIndex: Index,
): ConfChangeResult {
  if (isJoint(members.config)) return { error: "can't apply simple config change in joint config" };
  const draft = createDraft(members, lastIndex);
  const error = applyAll(draft, changes);
  if (error !== null) return { error };
  const before = new Set(members.config.voters);
  const changedVoterCount =
    [...draft.voters].filter((id) => !before.has(id)).length +
    [...before].filter((id) => !draft.voters.has(id)).length;
  if (changedVoterCount > 1)
    return { error: 'more than one voter changed without entering joint config' };
  return finishDraft(draft);
}

export function enterJoint(
  members: TrackerConfig,
  changes: readonly SingleChange[],
  autoLeave: boolean,
  lastIndex: Index,
): ConfChangeResult {
  if (isJoint(members.config)) return { error: 'config is already joint' };
  if (members.config.voters.length === 0) return { error: "can't make a zero-voter config joint" };
  const draft = createDraft(members, lastIndex);
  draft.outgoing = new Set(draft.voters);
  const error = applyAll(draft, changes);
  if (error !== null) return { error };
  draft.autoLeave = autoLeave;
  return finishDraft(draft);
}

export function leaveJoint(members: TrackerConfig): ConfChangeResult {
  if (!isJoint(members.config)) return { error: "can't leave a non-joint config" };
  const draft = createDraft(members, 0);
  for (const id of draft.learnersNext) {
    draft.learners.add(id);
    setLearner(draft, id, true);
  }
  draft.learnersNext.clear();
  for (const id of draft.outgoing) {
    if (!draft.voters.has(id) && !draft.learners.has(id)) draft.progress.delete(id);
  }
  draft.outgoing.clear();
  draft.autoLeave = false;
  return finishDraft(draft);
}

interface ConfigDraft {
  voters: Set<MemberId>;
  outgoing: Set<MemberId>;
  learners: Set<MemberId>;
  learnersNext: Set<MemberId>;
  autoLeave: boolean;
  progress: Map<MemberId, Progress>;
  readonly lastIndex: Index;
}

function createDraft({ config, progress }: TrackerConfig, lastIndex: Index): ConfigDraft {
  return {
    voters: new Set(config.voters),
    outgoing: new Set(config.outgoing),
    learners: new Set(config.learners),
    learnersNext: new Set(config.learnersNext),
    autoLeave: config.autoLeave,
    progress: new Map(Object.entries(progress)),
    lastIndex,
  };
}

function finishDraft(draft: ConfigDraft): TrackerConfig {
  return {
    config: {
      voters: toSortedIds(draft.voters),
      outgoing: toSortedIds(draft.outgoing),
      learners: toSortedIds(draft.learners),
      learnersNext: toSortedIds(draft.learnersNext),
      autoLeave: draft.autoLeave,
    },
    progress: Object.fromEntries(
      toSortedIds(draft.progress.keys()).map((id) => [id, draft.progress.get(id) as Progress]),
    ),
  };
}

function applyAll(draft: ConfigDraft, changes: readonly SingleChange[]): string | null {
  for (const { type, id } of changes) {
    // The library uses ID 0 to mark a rejected change, which is skipped.
    if (id === '' || id === '0') continue;
    if (type === 'voter') makeVoter(draft, id);
    else if (type === 'learner') makeLearner(draft, id);
    else if (type === 'remove') removeMember(draft, id);
  }
  return draft.voters.size === 0 ? 'removed all voters' : null;
}

function makeVoter(draft: ConfigDraft, id: MemberId): void {
  if (!draft.progress.has(id)) initProgress(draft, id, false);
  setLearner(draft, id, false);
  draft.learners.delete(id);
  draft.learnersNext.delete(id);
  draft.voters.add(id);
}

function makeLearner(draft: ConfigDraft, id: MemberId): void {
  const existing = draft.progress.get(id);
  if (existing?.learner === true) return;
  if (existing === undefined) {
    initProgress(draft, id, true);
    draft.learners.add(id);
    return;
  }
  removeMember(draft, id);
  draft.progress.set(id, existing);
  // A demoted voter still counts in the outgoing half, so it becomes a learner only when that ends.
  if (draft.outgoing.has(id)) {
    draft.learnersNext.add(id);
  } else {
    setLearner(draft, id, true);
    draft.learners.add(id);
  }
}

function removeMember(draft: ConfigDraft, id: MemberId): void {
  if (!draft.progress.has(id)) return;
  draft.voters.delete(id);
  draft.learners.delete(id);
  draft.learnersNext.delete(id);
  if (!draft.outgoing.has(id)) draft.progress.delete(id);
}

function initProgress(draft: ConfigDraft, id: MemberId, learner: boolean): void {
  // A new peer counts as active, so that the next quorum check does not fail because of it.
  draft.progress.set(id, {
    ...newProgress(Math.max(draft.lastIndex, 1), learner),
    recentActive: true,
  });
}

function setLearner(draft: ConfigDraft, id: MemberId, learner: boolean): void {
  const existing = draft.progress.get(id);
  if (existing !== undefined && existing.learner !== learner)
    draft.progress.set(id, { ...existing, learner });
}

/**
 * Configuration changes take effect when they are applied, after etcd-io/raft raft.go
 * (applyConfChange).
 */
export function applyMembershipChange(ctx: RaftContext, change: ConfChange, index: Index): void {
  const { node } = ctx;
  const changed = applyChange(
    { config: node.config, progress: node.progress },
    change,
    lastIndex(node.log),
  );
  if ('error' in changed) {
    addNote(ctx, { kind: 'ignored', message: 'Prop', from: node.id, because: changed.error });
    return;
  }
  replaceProgress(ctx, changed.progress);
  node.config = changed.config;
  addNote(ctx, { kind: 'config', config: changed.config, index });
  switchToConfig(ctx);
}

/** Adopts the configuration of a snapshot and resets all peer progress. */
export function adoptConfiguration(ctx: RaftContext, config: Configuration, index: Index): void {
  ctx.node.config = config;
  replaceProgress(ctx, createProgressMap(ctx.node.id, config, lastIndex(ctx.node.log)));
  addNote(ctx, { kind: 'config', config, index });
}

export function createProgressMap(
  ownId: MemberId,
  config: Configuration,
  last: Index,
): Record<MemberId, Progress> {
  const ids = toSortedIds([...config.voters, ...config.outgoing, ...config.learners]);
  return Object.fromEntries(
    ids.map((id): [MemberId, Progress] => {
      const fresh = {
        ...newProgress(Math.max(last, 1), config.learners.includes(id)),
        recentActive: true,
      };
      return [id, id === ownId ? { ...fresh, match: last, next: last + 1 } : fresh];
    }),
  );
}

/** Lets a leader react to its new configuration. */
function switchToConfig(ctx: RaftContext): void {
  if (ctx.node.role !== 'leader') return;
  const ownProgress = ctx.node.progress[ctx.node.id];
  if (ownProgress === undefined || ownProgress.learner) {
    // Without `stepDownOnRemoval` the node keeps leading, without a vote of its own, until it stops
    // or is deposed.
    changeRole(ctx, { type: 'REMOVED' }, 'this node is no voter any more');
    return;
  }
  const { node } = ctx;
  if (node.config.voters.length === 0) return;
  if (maybeCommit(ctx)) {
    broadcastAppend(ctx);
  } else {
    for (const id of Object.keys(node.progress)) {
      if (id !== node.id) maybeSendAppend(ctx, id, false);
    }
  }
  const { transferee, config } = node;
  if (
    transferee !== null &&
    !config.voters.includes(transferee) &&
    !config.outgoing.includes(transferee)
  ) {
    abortTransfer(ctx, `${transferee} is no voter any more`);
  }
}

/**
 * Follows work that the API server had rejected, once a write may have removed the obstacle.
 * Components do not watch quotas or permissions. They retry on a timer, which records no cause.
 */

import type { ActivityEntry } from '../../explain/activity/types';
import { createWork, type Work } from '../../explain/command-steps/work';
import type { Micros, SimEvent } from '../../sim/kernel/types';
import type { History } from '../history';
import {
  getCreationOwner,
  listRejectedCreations,
  needsMore,
  type RejectedCreation,
} from './rejectedCreations';
import type { ApiCall, ObjectWrite, StorageLog } from './storageLog';

/** The kinds whose change can end a rejection, the change that cannot, and the rejection's words. */
const OBSTACLES: readonly (readonly [kind: RegExp, useless: RegExp, message: RegExp])[] = [
  [/^ResourceQuota$/, /create/, /quota/],
  [/^Pod$/, /create|update/, /exceeded quota/],
  [/^LimitRange$/, /create/, /(usage|ratio) per/],
  [/^LimitRange$/, /delete/, /failed quota/],
  [/^Namespace$/, /create|delete/, /PodSecurity/],
  [/WebhookConfiguration$/, /create/, /webhook/],
  [/AdmissionPolicy/, /create/, /AdmissionPolicy/],
  [/^ServiceAccount$/, /update|delete/, /service account/],
  [/^(Priority|Runtime)Class$/, /update|delete/, /(Priority|Runtime)Class/],
  [/Role(Binding)?$/, /delete/, /cannot \w+ resource/],
];
/** The scheduler's longest backoff, and time for the request to arrive. */
const MIN_RETRY_MICROS = 12_000_000;
/**
 * A backoff that doubles is as long as all earlier ones together. Reconciles that a watch event
 * starts in between fail too, and double it without waiting.
 */
const BACKOFF_FACTOR = 4;

export class Obstacles {
  /** By the pod to bind, or the owner that needs an object: `replicasets/default/web-1`. */
  private readonly blocked = new Map<string, { readonly wait: Work; readonly until: Micros }>();
  /** By request ID. */
  private readonly retries = new Map<string, Work>();
  /** The owners for which the command has made a controller create something. */
  private readonly owners = new Set<string>();

  constructor(
    private readonly storage: StorageLog,
    private readonly history: History,
  ) {}

  listWaits(now: Micros): Work[] {
    return [...this.blocked].flatMap(([owner, { wait, until }]) =>
      now <= until && needsMore(this.storage.getObject(`/registry/${owner}`)) ? wait : [],
    );
  }

  addOwnCall({ event }: ApiCall): void {
    const owner = getCreationOwner(event);
    if (owner !== undefined) this.owners.add(owner);
  }

  /** Returns the command's creations that are rejected as of an event, and wait for no retry. */
  listOwnRejections(before: number): RejectedCreation[] {
    if (this.owners.size === 0) return [];
    return listRejectedCreations(this.history, before).filter(
      ({ owner }) => this.owners.has(owner) && !this.blocked.has(owner),
    );
  }

  /** Whether some of the command's work is still rejected. */
  blocks(work: Iterable<ActivityEntry>, before: number): boolean {
    return findRejections(work, before).size > 0 || this.listOwnRejections(before).length > 0;
  }

  /**
   * `entries` has the rejections to consider, and the work that has ended some of them. Another
   * command's write matters only to this command's own work.
   */
  addWrite(event: SimEvent, write: ObjectWrite, entries: Iterable<ActivityEntry>): void {
    const { kind, metadata } = write.object;
    const change = write.isRemoval ? 'delete' : write.before === null ? 'create' : 'update';
    const rules = OBSTACLES.filter(([kinds, useless]) => kinds.test(kind) && !useless.test(change));
    if (rules.length === 0 || write.call.info.subresource === 'status') return;
    const reported = [...findRejections(entries, event.id).values()].map(toRejection);
    const replied = listRejectedCreations(this.history, event.id).filter(
      ({ owner }) => write.call.isOwn || this.owners.has(owner),
    );
    for (const { owner, entity, controller, message, since } of [...reported, ...replied]) {
      const object = this.storage.getObject(`/registry/${owner}`);
      const isAffected =
        needsMore(object) &&
        [undefined, object.metadata.namespace].includes(metadata.namespace) &&
        rules.some(([, , words]) => words.test(message));
      if (!isAffected) continue;
      const activity = { kind: 'waitForRetry', actor: entity, controller } as const;
      const until = event.at + BACKOFF_FACTOR * (event.at - since) + MIN_RETRY_MICROS;
      this.blocked.set(owner, { wait: createWork(event, activity, { entity }), until });
    }
  }

  /** Returns whether a request is the first retry of blocked work. */
  takeRetry({ id, info, name, event }: ApiCall): boolean {
    if (this.blocked.size === 0) return false;
    const key =
      info.subresource === 'binding' ? `pods/${info.namespace}/${name}` : getCreationOwner(event);
    const wait = this.blocked.get(key ?? '')?.wait;
    if (wait?.entity !== event.from) return false;
    this.retries.set(id, wait);
    return this.blocked.delete(key ?? '');
  }

  /** Returns the work for each retry that an event rejects. */
  readReplies(event: SimEvent): Work[] {
    if (this.retries.size === 0) return [];
    return event.notes.flatMap(({ reason, data }) => {
      const wait = reason === 'replied' && this.retries.get(String(data.request));
      if (!wait || Number(data.code) < 400) return [];
      const latest = { message: String(data.message) };
      const activity = { ...wait.activity, kind: 'retryRejected', latest } as const;
      return createWork(event, activity, { entity: wait.entity, isRetry: true });
    });
  }
}

function toRejection({ at, activity }: ActivityEntry): RejectedCreation {
  const { actor, controller = '', values, latest } = activity;
  const message = String(values?.message ?? latest?.message);
  return { owner: String(latest?.object), entity: actor, controller, message, since: at };
}

/** Returns the rejections before an event that no later attempt has overcome, by object name. */
function findRejections(
  entries: Iterable<ActivityEntry>,
  before: number,
): Map<string, ActivityEntry> {
  const rejections = new Map<string, ActivityEntry>();
  for (const entry of entries) {
    if (entry.event >= before) break;
    const { kind, names, values, latest, decision = 0 } = entry.activity;
    if (latest?.object !== undefined)
      rejections.set(String(latest.object).replace(/.*\//, ''), entry);
    else if (rejections.size > 0 && (kind === 'bound' || kind.endsWith('Created'))) {
      const name = String(values?.name ?? names);
      if (decision > (rejections.get(name)?.event ?? Infinity)) rejections.delete(name);
    }
  }
  return rejections;
}

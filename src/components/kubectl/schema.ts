import * as v from 'valibot';

/**
 * Manifests as `kubectl apply` takes them. What they say is judged by kubectl and the API server, in the run: a broken
 * one then stops none of the others, as with a real file.
 */
export const manifests = v.pipe(
  v.array(
    v.record(v.string(), v.unknown(), 'write a manifest: { apiVersion: v1, kind: Pod, … }'),
    'write a list of manifests, or put them behind the scenario, each after a line with ---',
  ),
  v.maxLength(500, 'at most 500 objects are possible'),
);

const word = v.pipe(v.string('write a name'), v.maxLength(300));
const words = v.pipe(
  v.array(word, 'write a list of groups, such as [dev]'),
  v.maxLength(20),
  v.readonly(),
);
const WHO = 'write { token: abc }, { user: alice, groups: [dev] } or { anonymous: true }';

/** What a command shows in place of the administrator's certificate, and whom it wants to be taken for. */
export const speaker = v.optional(
  v.pipe(
    v.strictObject(
      {
        token: v.optional(v.pipe(v.string('write a token'), v.maxLength(4_000))),
        /** Common name and organizations of a certificate that the cluster's authority has signed. */
        user: v.optional(word),
        groups: v.optional(words),
        anonymous: v.optional(v.literal(true, WHO)),
        as: v.optional(word),
        asGroups: v.optional(words),
        headers: v.optional(v.record(v.string(), v.string())),
      },
      `${WHO}; beside them as, asGroups and headers are possible`,
    ),
    v.check(
      ({ token, user, groups, anonymous }) =>
        [token, user, anonymous].filter((one) => one !== undefined).length <= 1 &&
        (groups === undefined || user !== undefined),
      WHO,
    ),
  ),
);

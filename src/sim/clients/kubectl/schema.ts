/** Scenario schemas for manifests and for the identity that a kubectl action uses. */

import * as v from 'valibot';

export const MAX_MANIFESTS = 2_500;

/**
 * Manifests in `kubectl apply` format. kubectl and the API server validate them during the run, so
 * an invalid one does not block the others, as with a real file.
 */
export const manifests = v.pipe(
  v.array(
    v.record(v.string(), v.unknown(), 'write a manifest: { apiVersion: v1, kind: Pod, … }'),
    'write a list of manifests, or append them to the scenario, each after a line with ---',
  ),
  v.maxLength(MAX_MANIFESTS, `use at most ${MAX_MANIFESTS} objects`),
);

/** The longest path or token. Node accepts no longer one, so every served request can be saved. */
export const MAX_HEADER_CHARS = 65_536;

const nameSchema = v.pipe(v.string('write a name'), v.maxLength(300));
const groupsSchema = v.pipe(
  v.array(nameSchema, 'write a list of groups, such as [dev]'),
  v.maxLength(20),
  v.readonly(),
);
const IDENTITY_HELP = 'write { token: abc }, { user: alice, groups: [dev] } or { anonymous: true }';

/**
 * The credentials that a command uses instead of the administrator's certificate, and the user that
 * it impersonates.
 */
export const identitySchema = v.optional(
  v.pipe(
    v.strictObject(
      {
        token: v.optional(v.pipe(v.string('write a token'), v.maxLength(MAX_HEADER_CHARS))),
        /** Common name and organizations of a certificate signed by the cluster's CA. */
        user: v.optional(nameSchema),
        groups: v.optional(groupsSchema),
        anonymous: v.optional(v.literal(true, IDENTITY_HELP)),
        as: v.optional(nameSchema),
        asGroups: v.optional(groupsSchema),
        headers: v.optional(v.record(v.string(), v.string())),
      },
      `${IDENTITY_HELP}; you can also add as, asGroups and headers`,
    ),
    v.check(
      ({ token, user, groups, anonymous }) =>
        [token, user, anonymous].filter((credential) => credential !== undefined).length <= 1 &&
        (groups === undefined || user !== undefined),
      IDENTITY_HELP,
    ),
  ),
);

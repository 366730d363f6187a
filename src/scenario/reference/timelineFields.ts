/** Describes the fields of a timeline entry, and those that many actions share. */

import { type FieldGroup, getActionPaths } from './fieldGroup';

export const TIMELINE_FIELDS: readonly FieldGroup[] = [
  {
    title: 'Timeline entries',
    paths: [...getActionPaths()],
    fields: {
      do: 'The action, such as `crash`, `restart`, `partition`, `heal`, `put` or `kubectl`.',
      at: 'The time of the action.',
      when: 'The action happens the first time that this condition holds.',
      plus: 'Delays the action by this much.',
      name: 'Makes the entry a moment with this name.',
    },
  },
  {
    title: 'kubectl actions',
    paths: [...getActionPaths()],
    fields: {
      by: 'Who sends the request. The default is the administrator.',
      'by.token': 'A bearer token.',
      'by.user': 'The user of a client certificate.',
      'by.groups': 'The groups of that certificate.',
      'by.anonymous': 'With `true`, the request has no credentials.',
      'by.as': 'The user to impersonate.',
      'by.asGroups': 'The groups to impersonate.',
      'by.headers': 'More HTTP headers.',
    },
  },
];

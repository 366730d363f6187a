/** Formats a section for each action, from its definition and the descriptions of its fields. */

import { stringify } from 'yaml';
import type { AnyActionDefinition } from '../../../src/actions/definition';
import { ACTIONS } from '../../../src/actions/registry';
import { ACTION_GROUPS, FIELD_GROUPS } from '../../../src/scenario/reference/fieldDescriptions';
import { findObjects } from '../../../src/scenario/reference/schemaPaths';
import { formatFieldTable, formatSharedFields } from './fieldTables';
import { formatCode, formatLink } from './markdown';

export function formatActions(): string {
  const actions = ACTIONS as readonly AnyActionDefinition[];
  const index = actions.map(({ name }) => formatLink(formatCode([name]), '', name));
  return [index.join(', '), ...actions.map(formatAction)].join('\n\n');
}

function formatAction({ name, description, example }: AnyActionDefinition): string {
  const own = ACTION_GROUPS.filter(({ title }) => title === name);
  const timing = FIELD_GROUPS.filter(({ fields }) => 'do' in fields);
  const line = stringify({ do: name, ...example }, { collectionStyle: 'flow', lineWidth: 0 });
  return [
    `### ${name}`,
    description,
    formatCode([line.trim()]),
    ...own.map(formatFieldTable),
    ...findObjects(`timeline[${name}]`).map((object) =>
      formatSharedFields(object, [...own, ...timing]),
    ),
  ]
    .filter((part) => part !== '')
    .join('\n\n');
}

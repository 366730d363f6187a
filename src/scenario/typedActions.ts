/** Turns typed lines into actions, in the same way for the page's terminal and `orrery sim`. */

import { CLIENT_TIMEOUT_MICROS } from '../actions/definition';
import type { Action } from '../actions/registry';
import { VIEWER_CLIENT } from '../sim/client/types';
import type { UserAction } from './types';

export function createEtcdctlAction(line: string, member: string): Action {
  return {
    do: 'etcdctl',
    client: VIEWER_CLIENT,
    member,
    command: line.replace(/^(ETCDCTL_API=3 +)?etcdctl +/, ''),
    timeout: CLIENT_TIMEOUT_MICROS,
  };
}

/**
 * Lets a console line read the editor's files: each is sent with the first line, and again if it
 * has changed and the line names it.
 */
export function attachFiles(
  action: Action,
  files: readonly { readonly name: string; readonly text: string }[],
  earlier: readonly UserAction[],
): Action {
  // Every shell line is a `kubectl` action.
  if (action.do !== 'kubectl') return action;
  // A file travels in the `files` of an action, so that a saved run has all that its lines read.
  const sentTexts = new Map(
    earlier.flatMap((item) =>
      item.action.do === 'kubectl' ? Object.entries(item.action.files ?? {}) : [],
    ),
  );
  const added = files
    .filter(({ name, text }) =>
      sentTexts.has(name)
        ? sentTexts.get(name) !== text && action.command.includes(name)
        : text !== '',
    )
    .map(({ name, text }) => [name, text]);
  if (added.length === 0) return action;
  return { ...action, files: { ...Object.fromEntries(added), ...action.files } };
}

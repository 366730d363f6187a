import { type Action, describeAction } from '../../actions/registry';
import type { Lang } from '../../i18n/text';
import { withProgramName } from '../../sim/clients/etcdctl/ctl/commandText';

/** Returns a console line as it is typed, and describes any other action. */
export function formatCommand(action: Action, lang: Lang): string {
  if (action.do === 'kubectl') return action.command;
  if (action.do === 'send' && action.line) return action.line;
  return action.do === 'etcdctl' ? withProgramName(action.command) : describeAction(action, lang);
}

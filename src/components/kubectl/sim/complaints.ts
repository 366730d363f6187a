import type { Status } from '../../../kube/types';
import type { Complaint, Heard } from '../types';

/** What kubectl prints of errors (kubectl pkg/cmd/util/helpers.go, checkErr and StandardErrorMessage). */

export type Fault = Omit<Complaint, 'task'>;

/** kubectl's own words, without `error: ` before them. */
export function ownWords(text: string): Fault {
  return { context: '', status: null, text };
}

/** A request that failed; `context` = what it was for, such as `error when creating "web.yaml"`. */
export function refusedWith({ code, body, error }: Heard, context = ''): Fault {
  // Whoever answers with an error sends a Status.
  if (code > 0) return { context, status: body as Status, text: '' };
  return { context, status: null, text: connectionError(error) };
}

/** The balancer in front of the API servers, as a kubeconfig names it. */
const HOST = 'apiserver:6443';

function connectionError(error: string): string {
  const why = error.slice(error.indexOf('": ') + 3);
  return why.includes('connection refused')
    ? `The connection to the server ${HOST} was refused - did you specify the right host or port?`
    : `Unable to connect to the server: ${why}`;
}

/** All errors of a command, at its end. One alone is told more fully than several. */
export function printComplaints(complaints: readonly Fault[]): readonly string[] {
  const [first, ...more] = complaints;
  if (first === undefined) return [];
  return (more.length === 0 ? [alone(first)] : complaints.map(oneOfSeveral)).flatMap((text) =>
    text.split('\n'),
  );
}

function alone(fault: Fault): string {
  const { status, text } = fault;
  if (status?.reason === 'Invalid') return invalid(status);
  return status === null && !isOfConnection(text) ? `error: ${text}` : oneOfSeveral(fault);
}

function oneOfSeveral({ status, text, context }: Fault): string {
  if (status === null) return text;
  const { reason = '', message = '' } = status;
  const said = context === '' ? message : `${context}: ${message}`;
  if (reason === 'Unauthorized') return `error: You must be logged in to the server (${said})`;
  return reason === '' ? `Error from server: ${said}` : `Error from server (${reason}): ${said}`;
}

/** Nobody has answered. */
export function isOfConnection(text: string): boolean {
  return /^(The connection to the server|Unable to connect)/.test(text);
}

function invalid({ details = {}, message }: Status): string {
  const { kind = '', name = '', causes = [] } = details;
  const what =
    kind === '' && name === ''
      ? 'The request is invalid'
      : `The ${kind} ${JSON.stringify(name)} is invalid`;
  const told = [...new Set(causes.map(({ field = '', message = '' }) => `${field}: ${message}`))];
  if (told.length === 0) return message && !kind && !name ? `${what}: ${message}` : what;
  return told.length === 1
    ? `${what}: ${told[0]}`
    : [`${what}: `, ...told.map((one) => `* ${one}`)].join('\n');
}

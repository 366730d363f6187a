/** The cards of the API server's entrance and gates. Each has the flags that act there. */

import { GATES } from '../../../actions/gateActions';
import { API_STAGE_NAMES } from '../../../i18n/apiStages';
import { PAGE_ORIGIN } from '../../../sim/clients/kubectl/webPage';
import { hasAlwaysAllow } from '../../../sim/kube/config/flags';
import type { Thing, ThingChoice, ThingContext } from '../../cards/thing';
import { findServer } from './gatesModel';
import { gatesTexts } from './gatesTexts';

const PKI_DIR = '/etc/kubernetes/pki';

type Option = readonly [text: string, set: Readonly<Record<string, string | null>>];

export function describeGate(name: string, { objects, lang }: ThingContext): Thing | null {
  const texts = gatesTexts[lang];
  const server = findServer(objects);
  const gate = GATES.find((other) => other === name);
  if (server === undefined) return null;
  const flags: Readonly<Record<string, string | undefined>> = server.machine.flags;

  /** The first option holds unless the flags are those of the second. */
  function choose(label: string, ...options: readonly [Option, Option]): ThingChoice {
    const isSecond = Object.entries(options[1][1]).every(
      ([flag, value]) => (flags[flag] ?? null) === value,
    );
    return {
      label,
      options: options.map(([text, set], i) => ({
        id: `flag/${Object.keys(set)[0]}/${i}`,
        text,
        ...(i !== Number(isSecond) && { action: { do: 'flags', set } }),
      })),
    };
  }
  const chooseValue = (
    flag: string,
    [usual, other]: readonly [string, string],
    value = other,
  ): ThingChoice => choose(`--${flag}`, [usual, { [flag]: null }], [other, { [flag]: value }]);
  const isAnonymousReset = gate === 'authentication' && hasAlwaysAllow(server.machine.flags);
  const job = texts.jobs[gate ?? 'entrance'];
  const choices: Readonly<Record<string, readonly ThingChoice[]>> = {
    entrance: [
      chooseValue('bind-address', ['0.0.0.0', '127.0.0.1']),
      choose(
        texts.certificate,
        [
          texts.signed,
          {
            'tls-cert-file': `${PKI_DIR}/apiserver.crt`,
            'tls-private-key-file': `${PKI_DIR}/apiserver.key`,
          },
        ],
        [texts.selfSigned, { 'tls-cert-file': null, 'tls-private-key-file': null }],
      ),
      chooseValue(
        'cors-allowed-origins',
        [texts.none, 'shop.example'],
        `^${PAGE_ORIGIN.replace('.', '\\.')}$`,
      ),
    ],
    authentication: isAnonymousReset ? [] : [chooseValue('anonymous-auth', ['true', 'false'])],
    authorization: [
      choose(
        '--authorization-mode',
        ['Node,RBAC', { 'authorization-mode': 'Node,RBAC' }],
        ['AlwaysAllow', { 'authorization-mode': 'AlwaysAllow' }],
      ),
    ],
    mutation: [chooseValue('disable-admission-plugins', [texts.none, 'LimitRanger'])],
    admission: [chooseValue('disable-admission-plugins', [texts.none, 'ResourceQuota'])],
  };
  return {
    name: gate ? API_STAGE_NAMES[lang][gate] : texts.entrance,
    sentence: isAnonymousReset ? `${job} ${texts.anonymousReset}` : job,
    choices: choices[name] ?? [],
    details: server.id,
  };
}

/** The actions of the pictures' power buttons. `isOff` is the state before the press. */

type PowerAction =
  | { readonly do: 'restart'; readonly target: string }
  | {
      readonly do: 'crash';
      readonly target: string;
      readonly signal: 'KILL';
      readonly powerCut: true;
    };

type ZonePowerAction = {
  readonly do: 'power';
  readonly zone: string;
  readonly to: 'on' | 'off';
  readonly powerCut?: true;
};

export function getPowerAction(target: string, isOff: boolean): PowerAction {
  return isOff
    ? { do: 'restart', target }
    : { do: 'crash', target, signal: 'KILL', powerCut: true };
}

export function getZonePowerAction(zone: string, isOff: boolean): ZonePowerAction {
  return isOff ? { do: 'power', zone, to: 'on' } : { do: 'power', zone, to: 'off', powerCut: true };
}

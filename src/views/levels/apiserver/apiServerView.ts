/**
 * Selects the drawings and sentences for the levels in which the student makes the decisions of
 * kube-apiserver. See `RoleView` for what each member is used for.
 */

import type {
  AccessPicture,
  ApiServerBoard,
  ApiServerPicture,
  ApiServerReason,
  UpdatePicture,
} from '../../../scenario/levels/roles/apiserver';
import type { PlayedTurn } from '../../../scenario/levels/types';
import type { Board, RoleContext, RoleView } from '../roleView';
import { narrowScene, type Scene, toBoardScene, toFilmScene } from '../scene';
import { type AccessScene, isMishandled, isServed, layoutAccessScene } from './accessLayout';
import { type ApiServerLevelTexts, apiServerLevelTexts } from './apiServerTexts';
import { isWronglyRejected, layoutUpdateScene, type UpdateScene, wasStored } from './updateLayout';

export const apiServerView: RoleView<ApiServerBoard, ApiServerReason, ApiServerPicture> = {
  getTone: () => 'apiserver',
  getRealName: () => 'kube-apiserver',
  layoutBoard: (input) => layoutScene(toBoardScene(input)),
  layoutPicture: (input) => layoutScene(toFilmScene(input)).marks,
  describeTurn({ known, subject }, { lang }) {
    const texts = apiServerLevelTexts[lang];
    if (known.type === 'update') return texts.askAboutUpdate(subject, known.name);
    if (known.type === 'admit') return texts.askAboutAdmission(known.name);
    return known.action.startsWith('create')
      ? texts.askAboutCreation(known.name)
      : texts.askAboutAccess(known.name);
  },
  describeOption: (_, option, context) => nameMove(option, context),
  describeMove: (turn, context) => `\`${nameRequest(turn)}\`: ${nameMove(turn.choice, context)}`,
  explainDifference(turn, context) {
    const texts = apiServerLevelTexts[context.lang];
    const difference = texts.differs(
      nameMove(turn.choice, context),
      nameMove(turn.componentChoice, context),
    );
    return `${difference} ${explainRealChoice(turn, texts)}`;
  },
  describePicture(picture, { lang }) {
    const texts = apiServerLevelTexts[lang];
    return picture.type === 'access'
      ? describeAccess(picture, texts)
      : describeUpdates(picture, texts);
  },
  summarize(picture, { lang }) {
    const texts = apiServerLevelTexts[lang];
    if (picture.type === 'update')
      return texts.updateCounts(
        countStored(picture),
        picture.updates.flatMap(({ undone }) => undone).length,
      );
    const { requests } = picture;
    return texts.handledCount(
      requests.length - requests.filter(isMishandled).length,
      requests.length,
    );
  },
};

function sketchPicture(known: ApiServerBoard): ApiServerPicture {
  if (known.type !== 'update') return { type: 'access', requests: [] };
  return { ...known, updates: [], copies: {}, reader: '' };
}

function layoutScene(moment: Scene<ApiServerBoard, ApiServerPicture>): Board {
  const scene = narrowScene(moment, sketchPicture);
  return scene.picture.type === 'access'
    ? layoutAccessScene(scene as AccessScene)
    : layoutUpdateScene(scene as UpdateScene);
}

/**
 * Returns a short name for a turn's request: the user for an update, the token for an access check,
 * and the object's name for an admission check.
 */
function nameRequest({
  known,
  subject: user,
}: PlayedTurn<ApiServerBoard, ApiServerReason>): string {
  if (known.type === 'update') return user;
  return known.type === 'access' ? known.token : known.name;
}

function nameMove(move: string, { lang }: RoleContext): string {
  const names: Readonly<Record<string, string>> = apiServerLevelTexts[lang].moves;
  return names[move] ?? move;
}

/** Explains the simulated kube-apiserver's decision, not the student's. */
function explainRealChoice(
  { known, reason, componentChoice }: PlayedTurn<ApiServerBoard, ApiServerReason>,
  texts: ApiServerLevelTexts,
): string {
  if (known.type === 'update') {
    const { sent, stored } = known;
    return componentChoice === 'store'
      ? texts.current(sent.version)
      : texts.stale(sent.version, stored.version);
  }
  const { user = '', message = '' } = reason ?? {};
  if (known.type === 'admit')
    return message === '' ? texts.admitted : texts.recordedReason(message);
  if (componentChoice === 'unauthorized') return texts.unknownToken(message || 'Unauthorized');
  if (componentChoice === 'forbidden') return texts.noBinding(user, known.action);
  return message === ''
    ? texts.allowed(user)
    : `${texts.allowed(user)} ${texts.recordedReason(message)}`;
}

/** Describes the latest request that was handled wrongly, or else the latest answer. */
function describeAccess({ requests }: AccessPicture, texts: ApiServerLevelTexts): string {
  const mishandled = requests.findLast(isMishandled);
  const last = requests.at(-1);
  if (last === undefined) return texts.noRequests;
  if (mishandled === undefined)
    return texts.answered(last.user || texts.stranger, texts.results(last.code));
  const { user, action, name, code, stages } = mishandled;
  if (user === '')
    return isServed(mishandled) ? texts.unauthenticatedServed(name) : texts.forbiddenForBadToken;
  if (!isServed(mishandled)) return texts.lockedOut(user, code);
  const hasSlippedPastAdmission = stages.at(-1) === 'missed';
  return hasSlippedPastAdmission
    ? texts.objectStored(name)
    : texts.unauthorizedServed(user, action);
}

function describeUpdates(picture: UpdatePicture, texts: ApiServerLevelTexts): string {
  const rejected = picture.updates.find(isWronglyRejected);
  if (rejected) return texts.rejectedInVain(rejected.user);
  const stale = picture.updates.find(({ undone }) => undone.length > 0);
  if (stale) return texts.undid(stale.user, stale.undone.join(', '));
  if (picture.reader !== '') return texts.takesCopy(picture.reader);
  const last = picture.updates.at(-1);
  return last && !wasStored(last)
    ? texts.answered(last.user, texts.results(last.code))
    : texts.nothingLost(countStored(picture));
}

function countStored({ updates }: UpdatePicture): number {
  return updates.filter(wasStored).length;
}

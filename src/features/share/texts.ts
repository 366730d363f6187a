/** English and Korean texts for the Share dialog. */

import type { Lang } from '../../i18n/text';
import type { LinkReach } from '../links/sharedLink';

export type ShareKind = 'moment' | 'run' | 'file' | 'along';

interface ShareTexts {
  readonly button: string;
  readonly title: string;
  readonly classroom: string;
  readonly kindLabel: string;
  readonly whats: Readonly<Record<ShareKind, string>>;
  readonly about: Readonly<Record<ShareKind, string>>;
  /** Overrides for the lesson page, where the moment is a step and the run is the lesson. */
  readonly inLesson: Readonly<Record<'whats' | 'about', Partial<Record<ShareKind, string>>>>;
  readonly localLinkWarning: string;
  readonly link: string;
  readonly length: (count: string) => string;
  readonly lengthAdvice: Readonly<Record<LinkReach, string>>;
  readonly include: string;
  readonly changes: string;
  readonly lang: string;
  readonly theme: (name: string) => string;
  readonly themes: Readonly<Record<'light' | 'dark' | 'projector', string>>;
  readonly copy: string;
  readonly markdown: string;
  readonly iframe: string;
  readonly copied: string;
  readonly failed: string;
  readonly qr: string;
  readonly qrFix: string;
  readonly qrCustomUrl: string;
  readonly qrSearchCaption: string;
  readonly qrLabel: (title: string) => string;
  /** Explains why there is no QR code. */
  readonly qrTooLong: (length: string, max: number) => string;
  readonly download: string;
  readonly saved: (name: string) => string;
  readonly fileFailed: string;
  readonly secretWarning: string;
  readonly linkPending: string;
  readonly linkFailed: string;
  readonly fileInstead: string;
  readonly runCommand: (name: string) => string;
  readonly moment: (title: string, time: string) => string;
  /** The comment at the top of a saved file. */
  readonly fileHeaderComment: (count: number) => string;
  readonly close: string;
  readonly fork: string;
}

const en: ShareTexts = {
  button: 'Share',
  title: 'Share',
  classroom: 'Download for classroom…',
  kindLabel: 'What is shared',
  whats: { moment: 'This moment', run: 'Whole run', file: 'Scenario file', along: 'Picture, data' },
  about: {
    moment: 'Opens paused at this moment, and verifies that the replay is identical.',
    run: 'Opens the same run at its start.',
    file: 'A standalone document that reproduces this run.',
    along: 'The current pictures and tables, a video, and every event of the run.',
  },
  inLesson: {
    whats: { moment: 'This step', run: 'Whole lesson' },
    about: {
      moment: 'Opens the lesson at this step.',
      run: 'Opens the lesson at its beginning.',
      along: 'The lesson on paper or as a video, and this step as a picture or a table.',
    },
  },
  localLinkWarning: 'This address opens on this computer only. For a class: orrery --host',
  link: 'Link',
  length: (count) => `${count} characters`,
  lengthAdvice: {
    everywhere: 'short enough for chat and mail',
    perhaps: 'may be cut by chat and mail',
    fileFirst: 'too long for most chats and mails: the scenario file is safer',
    fileOnly: 'too long for a link: use the scenario file',
  },
  include: 'Include',
  changes: 'my changes',
  lang: 'language: English',
  theme: (name) => `theme: ${name}`,
  themes: { light: 'light', dark: 'dark', projector: 'projector' },
  copy: 'Copy link',
  markdown: 'Copy as Markdown',
  iframe: 'Copy as iframe',
  copied: 'Copied',
  failed: 'Could not copy: copy it from the field',
  qr: 'QR code',
  qrFix: 'Copy it from Share to your course page, and have that page’s address shown here.',
  qrCustomUrl: 'Address of your page',
  qrSearchCaption: 'The end of the lesson: search there for this run yourself',
  qrLabel: (title) => `QR code of the link: ${title}`,
  qrTooLong: (length, max) =>
    `No QR code: the link has ${length} characters, and codes of more than ${max} do not scan from a projector.`,
  download: 'Download file',
  saved: (name) => `${name} is saved.`,
  fileFailed: 'The file could not be made.',
  secretWarning: 'This run has a Secret. Anyone with the link, file or trace can read its values.',
  linkPending: 'Making the link…',
  linkFailed: 'The link could not be created: no run is open.',
  fileInstead: 'Download the file instead',
  runCommand: (name) => `orrery sim ${name}`,
  moment: (title, time) => `${title}, t = ${time}`,
  fileHeaderComment: (count) =>
    count === 0
      ? ' Saved from Orrery.'
      : ` Saved from Orrery with ${count === 1 ? '1 action' : `${count} actions`} of the viewer at the end of the timeline.\n What was expected of the untouched run is left out.`,
  close: 'Close',
  fork: 'Fork this in the builder',
};

const ko: ShareTexts = {
  button: '공유',
  title: '공유',
  classroom: '수업용 파일 내려받기…',
  kindLabel: '공유할 것',
  whats: { moment: '이 순간', run: '전체 실행', file: '시나리오 파일', along: '그림·데이터' },
  about: {
    moment: '이 순간에 멈춘 채로 열리고, 같은 실행인지 스스로 확인해요.',
    run: '같은 실행이 첫 장면에서 열려요.',
    file: '이 페이지 없이도 같은 실행을 만드는 문서예요.',
    along: '지금 보이는 그림과 표, 영상, 그리고 실행 전체의 이벤트를 파일로 받아요.',
  },
  inLesson: {
    whats: { moment: '이 단계', run: '레슨 전체' },
    about: {
      moment: '레슨이 이 단계에서 열려요.',
      run: '레슨이 처음부터 열려요.',
      along: '레슨은 유인물이나 영상으로, 이 단계는 그림이나 표로 받아요.',
    },
  },
  localLinkWarning: '이 주소는 이 컴퓨터에서만 열려요. 수업에서는 orrery --host',
  link: '링크',
  length: (count) => `${count}자`,
  lengthAdvice: {
    everywhere: '메신저와 메일로 보낼 수 있는 길이예요',
    perhaps: '메신저와 메일에서 잘릴 수 있어요',
    fileFirst: '메신저와 메일에는 너무 길어요. 시나리오 파일이 더 안전해요',
    fileOnly: '링크로는 너무 길어요. 시나리오 파일을 쓰세요',
  },
  include: '함께 담기',
  changes: '내가 한 일',
  lang: '언어: 한국어',
  theme: (name) => `테마: ${name}`,
  themes: { light: '밝게', dark: '어둡게', projector: '프로젝터' },
  copy: '링크 복사',
  markdown: '마크다운으로 복사',
  iframe: 'iframe으로 복사',
  copied: '복사했어요',
  failed: '복사하지 못했어요. 입력란에서 직접 복사하세요',
  qr: 'QR 코드',
  qrFix: '공유에서 링크를 복사해 강의 페이지에 올리고, 그 페이지 주소를 여기에 넣으세요.',
  qrCustomUrl: '내 페이지 주소',
  qrSearchCaption: '레슨의 끝이에요. 거기서 이 실행을 직접 찾아보세요',
  qrLabel: (title) => `링크의 QR 코드: ${title}`,
  qrTooLong: (length, max) =>
    `QR 코드가 없어요. 링크가 ${length}자인데, ${max}자가 넘는 코드는 프로젝터에서 읽히지 않아요.`,
  download: '파일 내려받기',
  saved: (name) => `${name} 파일을 저장했어요.`,
  fileFailed: '파일을 만들지 못했어요.',
  secretWarning:
    '이 실행에는 시크릿이 있어요. 링크, 파일, 트레이스에 그 값이 그대로 담겨 누구나 읽을 수 있어요.',
  linkPending: '링크를 만드는 중…',
  linkFailed: '링크를 만들지 못했어요. 실행이 없어요.',
  fileInstead: '파일로 받기',
  runCommand: (name) => `orrery sim ${name}`,
  moment: (title, time) => `${title}, t = ${time}`,
  fileHeaderComment: (count) =>
    count === 0
      ? ' Orrery에서 저장했어요.'
      : ` Orrery에서 저장했어요. 본 사람이 한 일 ${count}건이 타임라인 끝에 있어요.\n 손대지 않은 실행에 대한 기대(expect)는 뺐어요.`,
  close: '닫기',
  fork: '빌더로 가져가 고치기',
};

export const shareTexts: Readonly<Record<Lang, ShareTexts>> = { en, ko };

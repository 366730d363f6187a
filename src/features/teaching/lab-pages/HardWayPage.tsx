/** Says where to get Kubernetes the Hard Way, and opens the downloaded zip as a guide. */

import '../../activities/labs/labList.css';
import './hardWay.css';
import { FileButton } from '../../../components/FileButton';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { HARD_WAY_URL } from '../../../scenario/guides/hardWay';
import { LABS_PAGE } from '../../../store/appLocation';
import { changeView } from '../../../store/store';
import { LabsBar } from '../../activities/labs/LabsBar';
import { useLabTexts } from '../../activities/labs/labTexts';
import { HARD_WAY_PAGE } from '../../session/catalog/hardWayEntry';

const ZIP_URL = `${HARD_WAY_URL}/archive/refs/heads/master.zip`;

const en = {
  about:
    'Kelsey Hightower’s course builds a cluster without an installer. Here its commands run unchanged on four simulated machines, and you see each certificate and program arrive.',
  get: 'Get the course',
  getHow: 'Orrery does not include it. It is free on GitHub.',
  download: 'Download the zip',
  repository: 'Repository',
  open: 'Open it here',
  openHow: 'Drop the zip on this page. It stays on your computer.',
  chooseZip: 'Choose the zip',
  chooseFolder: 'Choose a folder',
  stepsTitle: 'Three steps are only in the course’s prose',
  stepsHow: 'Orrery adds each where you need it, with a Run button.',
  steps: [
    ['Chapter 3', 'Write the machines’ addresses into a file.', 'cat > machines.txt'],
    ['Chapters 8 and 9', 'Return to the jumpbox.', 'exit'],
    ['Chapter 9', 'Repeat the commands on the second worker.', 'ssh root@node-1'],
  ],
  withoutCourse: 'Try the four machines without the course',
};

const ko: typeof en = {
  about:
    '설치 도구 없이 클러스터를 만드는 Kelsey Hightower의 강좌예요. 시뮬레이션하는 머신 4대에서 명령을 그대로 실행하면서, 인증서와 프로그램이 하나씩 놓이는 모습을 볼 수 있어요.',
  get: '강좌 받기',
  getHow: 'Orrery에는 들어 있지 않아요. GitHub에서 무료로 받으세요.',
  download: 'zip 내려받기',
  repository: '저장소',
  open: '여기서 열기',
  openHow: 'zip을 이 페이지에 끌어다 놓으세요. 컴퓨터 밖으로 나가지 않아요.',
  chooseZip: 'zip 선택',
  chooseFolder: '폴더 선택',
  stepsTitle: '강좌가 글로만 설명하는 세 단계',
  stepsHow: '필요한 자리마다 Orrery가 실행 버튼과 함께 넣어 줘요.',
  steps: [
    ['3장', '머신의 주소를 파일에 적어요.', 'cat > machines.txt'],
    ['8장, 9장', 'jumpbox로 돌아가요.', 'exit'],
    ['9장', '두 번째 워커에서 같은 명령을 반복해요.', 'ssh root@node-1'],
  ],
  withoutCourse: '강좌 없이 머신 4대 써 보기',
};

export function HardWayPage() {
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const texts = { en, ko }[lang];
  const title = HARD_WAY_PAGE.title[lang];
  const back = { link: LABS_PAGE.link, text: useLabTexts().labs };
  const openFiles = (files: File[]) =>
    changeView(store, { incoming: { name: files[0]?.name ?? '', text: '', files } });
  return (
    <div className="page home labs-page">
      <LabsBar title={title} back={back}>
        <b>{title}</b>
      </LabsBar>
      <main id="stage" tabIndex={-1} className="labs-sheet hard-way">
        <div className="labs-head">
          <div>
            <h1>{title}</h1>
            <p>{texts.about}</p>
          </div>
        </div>
        <ol>
          <li>
            <h2>1. {texts.get}</h2>
            <p>{texts.getHow}</p>
            <a className="btn primary" href={ZIP_URL} rel="noreferrer">
              {texts.download}
            </a>
            <a className="btn" href={HARD_WAY_URL} target="_blank" rel="noreferrer">
              {texts.repository}
            </a>
          </li>
          <li>
            <h2>2. {texts.open}</h2>
            <p>{texts.openHow}</p>
            <FileButton label={texts.chooseZip} onChosen={openFiles} />
            <FileButton label={texts.chooseFolder} isFolder onChosen={openFiles} />
          </li>
        </ol>
        <h2>{texts.stepsTitle}</h2>
        <p>{texts.stepsHow}</p>
        <ul>
          {texts.steps.map(([chapter, step, command]) => (
            <li key={command}>
              <b>{chapter}</b> <span>{step}</span> <code>{command}</code>
            </li>
          ))}
        </ul>
        <a className="link" href="#/s/bare-machines">
          {texts.withoutCourse}
        </a>
      </main>
    </div>
  );
}

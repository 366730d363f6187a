/** English and Korean texts about an app that Kustomize builds. */

import { formatCount } from '../../../../sim/base/text/plural';
import { FIXES, type Fix } from '../../../../sim/clients/kubectl/cli/kustomize/errors';

const en = {
  overlay: 'Overlay',
  base: (name: string) => `${name} (base)`,
  plainFiles: 'Files without Kustomize',
  built: (folder: string) => `The objects are those of kubectl kustomize ${folder}.`,
  notBuilt: 'No kustomization is built. Only the files that none of them names run.',
  unnamed: (amount: number, names: string) =>
    `Left out ${formatCount(amount, 'file')} that no kustomization names: ${names}`,
  dropParent: 'It is outside what you dropped. Drop the parent folder that holds both.',
  dropFolder: 'Drop the whole folder, with the files that the kustomization names.',
  notText: 'Only text files can be read. Save this one as UTF-8, or remove the entry.',
  createInput:
    'Git often ignores such a file. Choose it in the editor and type its content, such as KEY=value lines, or add it and drop the folder again.',
  fixes: FIXES as Readonly<Record<Fix, string>>,
};

const ko: typeof en = {
  overlay: '오버레이',
  base: (name) => `${name} (베이스)`,
  plainFiles: 'Kustomize를 쓰지 않는 파일',
  built: (folder) => `오브젝트는 kubectl kustomize ${folder} 명령의 결과예요.`,
  notBuilt: 'kustomization은 빌드하지 않아요. 어느 kustomization에도 없는 파일만 실행해요.',
  unnamed: (amount, names) => `어느 kustomization에도 없는 파일 ${amount}개는 뺐어요: ${names}`,
  dropParent: '끌어다 놓은 폴더 밖에 있어요. 둘 다 들어 있는 상위 폴더를 끌어다 놓으세요.',
  dropFolder: 'kustomization에 적힌 파일이 모두 들어 있는 폴더를 끌어다 놓으세요.',
  notText: '텍스트 파일만 읽을 수 있어요. UTF-8로 저장하거나 이 항목을 지워 주세요.',
  createInput:
    '이런 파일은 Git에서 빠져 있을 때가 많아요. 편집기에서 이 파일을 골라 KEY=value 같은 내용을 적거나, 파일을 넣고 폴더를 다시 끌어다 놓으세요.',
  fixes: {
    syntax: '이 줄의 YAML을 고쳐 주세요.',
    field: '이 필드를 고치거나 지워 주세요.',
    quote: '값을 따옴표로 감싸 주세요.',
    render: '실제 kustomize로 빌드한 뒤 그 출력을 페이지에 끌어다 놓으세요.',
    download: '이 폴더에 내려받고 그 사본의 경로를 적어 주세요.',
    path: '경로를 고치거나 파일을 넣어 주세요.',
    generatorInput: '파일을 만들어 주세요. 이런 파일은 Git에서 빠져 있을 때가 많아요.',
    outside:
      '파일을 이 kustomization의 폴더로 옮기거나, 파일이 있는 폴더에 kustomization을 만들고 그 폴더를 적어 주세요.',
    cycle: 'kustomization은 자신을 포함할 수 없으니 이 항목을 지워 주세요.',
    oneFile: '이 폴더에 kustomization 파일을 하나만 두세요.',
    tooLarge: '포함하는 폴더를 줄여 주세요.',
    component: 'Component는 components에, Kustomization은 resources에 적어 주세요.',
    duplicate:
      '오브젝트는 한 번만 정의해 주세요. 베이스의 오브젝트를 바꾸려면 파일을 patches에 적으세요.',
    object: '오브젝트에 kind와 metadata.name을 적어 주세요.',
    target: '이 kustomization에 포함된 오브젝트의 kind, 이름, 네임스페이스를 적어 주세요.',
    operation: '이 연산의 path를 고쳐 주세요. 상위 필드가 오브젝트에 있어야 해요.',
    behavior:
      'behavior: merge나 replace는 베이스에 있는 오브젝트에만, 같은 이름과 네임스페이스로 써 주세요.',
    ambiguous: '이 오브젝트들의 이름을 서로 다르게 지어 주세요.',
  },
};

export const KUSTOMIZE_TEXTS = { en, ko } as const;

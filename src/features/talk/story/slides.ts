/**
 * The slides of the introductory talk, "The first hour", in which the student puts an online shop
 * on Kubernetes. Each slide describes a problem and asks one question before the next exercise.
 */

import type { LocalizedText } from '../../../i18n/text';

export type Component = 'controllers' | 'scheduler' | 'apiserver' | 'cloud' | 'etcd';

export interface SlideOption {
  readonly text: LocalizedText;
  /** Why the option is right or wrong. */
  readonly because: LocalizedText;
  readonly isRight?: true;
}

export interface Slide {
  /** Set if the slide starts a chapter: that chapter's index in `FIRST_HOUR.chapters`. */
  readonly opens?: number;
  readonly title: LocalizedText;
  /** Code is in backticks, new terms are in asterisks, and a blank line separates paragraphs. */
  readonly text: LocalizedText;
  readonly question: LocalizedText;
  readonly options: readonly SlideOption[];
  /** What the student does next. It appears with the answer. */
  readonly next: LocalizedText;
  /** The component that the diagram highlights once the question is answered. */
  readonly stressedComponent?: Component;
  readonly cluster: SlideCluster;
}

/** What a slide's diagram shows: the shop's cluster at that point of the talk. */
export interface SlideCluster {
  /** `unknown` draws the control plane without names, and `stopped` as outlines. */
  readonly controlPlane: 'unknown' | 'stopped' | 'running';
  readonly hasCloud?: true;
  /**
   * The number of etcd members on each side of a network partition. Has one entry if there is none.
   */
  readonly members?: readonly number[];
  /** The pods of each node. Null is a node that does not answer, and '' is a missing pod. */
  readonly nodes: readonly (readonly string[] | null)[];
  /** Pods that have no node. */
  readonly pending?: readonly string[];
}

/** Returns a text that is the same in both languages, such as a component's name. */
const untranslated = (text: string): LocalizedText => ({ en: text, ko: text });
/** The shop's three pods on two nodes. */
const SHOP_NODES = [['shop', 'shop'], ['shop']];

export const SLIDES: Readonly<Record<string, Slide>> = {
  shop: {
    opens: 0,
    title: { en: 'You have built a small shop', ko: '작은 쇼핑몰을 만들었어요' },
    text: {
      en: 'It is a web server in a *container*: a program packed with all that it needs. It runs on your laptop, so it closes whenever you shut the lid.\n\nIn this hour you get it online with Kubernetes, and keep it there. Guess freely: a wrong answer never stops you.',
      ko: '쇼핑몰은 *컨테이너*에 담긴 웹 서버예요. 컨테이너는 프로그램과 실행에 필요한 것을 한데 묶은 거예요. 지금은 노트북에서 돌고 있어서, 노트북을 덮으면 가게도 닫혀요.\n\n앞으로 1시간 동안 쿠버네티스로 쇼핑몰을 열고, 멈추지 않게 지킬 거예요. 틀려도 계속 진행되니 편하게 골라 보세요.',
    },
    question: {
      en: 'You rent two machines, and one dies at night. Which instruction lets you sleep?',
      ko: '머신 2대를 빌렸는데 밤중에 1대가 꺼졌어요. 뭐라고 시켜 두었어야 계속 잘 수 있을까요?',
    },
    options: [
      {
        text: { en: '“Start the shop on both machines.”', ko: '“두 머신에서 쇼핑몰을 시작해.”' },
        because: {
          en: 'A command is carried out once. Nothing replaces the copy that was lost.',
          ko: '명령은 한 번 실행되면 끝이에요. 사라진 쇼핑몰을 아무도 다시 띄우지 않아요.',
        },
      },
      {
        text: {
          en: '“There should be two copies of the shop.”',
          ko: '“쇼핑몰은 2개가 떠 있어야 해.”',
        },
        isRight: true,
        because: {
          en: '“Two copies” is a *desired state*. Kubernetes keeps comparing it with what runs, and repairs the difference.',
          ko: '“2개”가 *의도한 상태(desired state)*예요. 쿠버네티스는 이 상태를 실제와 계속 비교해서 차이를 메워요.',
        },
      },
    ],
    next: {
      en: 'Machines that Kubernetes manages together are a *cluster*. First, watch a finished one.',
      ko: '쿠버네티스가 함께 관리하는 머신들을 *클러스터*라고 해요. 먼저 완성된 클러스터를 구경해 볼게요.',
    },
    cluster: { controlPlane: 'unknown', nodes: [[], []], pending: ['shop'] },
  },
  build: {
    opens: 1,
    title: { en: 'Your own machines are still empty', ko: '내 머신은 아직 비어 있어요' },
    text: {
      en: 'That cluster was someone else’s. For your shop you have three machines, on which nothing runs yet.\n\nThe components are ordinary programs, so you can start them one at a time.',
      ko: '방금 본 클러스터는 남의 것이에요. 쇼핑몰을 올릴 내 머신 3대에서는 아직 아무것도 실행되지 않아요.\n\n컴포넌트는 평범한 프로그램이라서 하나씩 직접 시작할 수 있어요.',
    },
    question: {
      en: 'When kube-scheduler has chosen a node, whom does it tell?',
      ko: 'kube-scheduler는 노드를 고른 뒤 누구에게 알릴까요?',
    },
    options: [
      {
        text: { en: 'That node’s kubelet', ko: '그 노드의 kubelet' },
        because: {
          en: 'The two never talk. The kubelet learns of its pods from kube-apiserver.',
          ko: '둘은 직접 통신하지 않아요. kubelet은 맡을 파드를 kube-apiserver에서 받아요.',
        },
      },
      {
        text: untranslated('etcd'),
        because: {
          en: 'Only one component may read and write etcd.',
          ko: 'etcd를 읽고 쓰는 컴포넌트는 하나뿐이에요.',
        },
      },
      {
        text: untranslated('kube-apiserver'),
        isRight: true,
        because: {
          en: 'Everything goes through it. Pods, nodes and Deployments are records there, called *objects*.',
          ko: '모든 것이 kube-apiserver를 거쳐요. 파드, 노드, 디플로이먼트는 모두 여기서 다루는 기록이고, 이를 *오브젝트*라고 해요.',
        },
      },
    ],
    next: {
      en: 'Now build it. The commands are real, and you only press and choose.',
      ko: '이제 만들어 볼게요. 모두 실제 명령이고, 입력할 필요 없이 누르고 고르기만 하면 돼요.',
    },
    stressedComponent: 'apiserver',
    cluster: { controlPlane: 'stopped', nodes: [[], []], pending: ['shop'] },
  },
  gate: {
    title: {
      en: 'The shop runs. Who may change it?',
      ko: '쇼핑몰이 떴어요. 누가 바꿀 수 있을까요?',
    },
    text: {
      en: 'On a real cluster, kube-apiserver checks a change three times before it stores it.\n\n*Authentication* asks who you are. *Authorization* asks whether you may do this. *Admission* then checks or adjusts the object itself.',
      ko: '실제 클러스터의 kube-apiserver는 변경을 저장하기 전에 세 번 검사해요.\n\n*인증(authentication)*은 누구인지, *인가(authorization)*는 이 일을 해도 되는지 확인해요. 마지막으로 *어드미션(admission)*이 오브젝트의 내용을 검사하거나 고쳐요.',
    },
    question: {
      en: 'Your intern has a valid token, and may only read. Which check stops them from deleting the shop?',
      ko: '인턴에게는 유효한 토큰과 읽기 권한만 있어요. 인턴이 쇼핑몰을 삭제하려 하면 어느 검사가 막을까요?',
    },
    options: [
      {
        text: { en: 'Authentication', ko: '인증' },
        because: {
          en: 'The token is valid, so the server knows who is asking.',
          ko: '토큰이 유효하므로 누구인지는 확인돼요.',
        },
      },
      {
        text: { en: 'Authorization', ko: '인가' },
        isRight: true,
        because: {
          en: 'No rule lets the intern delete, so the answer is `403 Forbidden`, and etcd is not changed.',
          ko: '인턴에게 삭제를 허용하는 규칙이 없어요. 응답은 `403 Forbidden`이고 etcd는 바뀌지 않아요.',
        },
      },
      {
        text: { en: 'Admission', ko: '어드미션' },
        because: {
          en: 'The request is rejected before it gets that far.',
          ko: '요청은 어드미션까지 가기 전에 거부돼요.',
        },
      },
    ],
    next: {
      en: 'People who are allowed to delete make mistakes too.',
      ko: '하지만 삭제 권한이 있는 사람도 실수를 해요.',
    },
    stressedComponent: 'apiserver',
    cluster: { controlPlane: 'running', nodes: [['shop', 'shop', 'shop']] },
  },
  controller: {
    opens: 2,
    title: { en: 'Someone deletes a pod of the shop', ko: '누군가 쇼핑몰 파드를 지웠어요' },
    text: {
      en: 'The shop’s ReplicaSet says how many pods there should be, in its field `replicas`. One is now missing.\n\nComponents never call each other. Each *watches* kube-apiserver, gets every change as an *event*, and keeps its own copy of the objects, a *cache*.',
      ko: '쇼핑몰의 레플리카셋에는 파드가 몇 개여야 하는지가 `replicas` 필드에 적혀 있어요. 그런데 지금 하나가 모자라요.\n\n컴포넌트끼리는 서로 호출하지 않아요. 저마다 kube-apiserver를 *감시(watch)*하다가 변경을 *이벤트*로 받고, 오브젝트의 사본인 *캐시*를 갱신해요.',
    },
    question: { en: 'Who creates a new pod?', ko: '새 파드는 누가 만들까요?' },
    options: [
      {
        text: untranslated('kube-controller-manager'),
        isRight: true,
        because: {
          en: 'It runs dozens of controllers, such as those for Deployments, ReplicaSets and nodes. Closing such a gap is called *reconciling*.',
          ko: '디플로이먼트, 레플리카셋, 노드 컨트롤러 등 수십 개의 컨트롤러가 여기서 실행돼요. 이렇게 차이를 메우는 일을 *조정(reconcile)*이라고 해요.',
        },
      },
      {
        text: untranslated('kube-scheduler'),
        because: {
          en: 'It only chooses nodes for pods that already exist.',
          ko: 'kube-scheduler는 이미 있는 파드의 노드를 고르기만 해요.',
        },
      },
      {
        text: { en: 'The node’s kubelet', ko: '그 노드의 kubelet' },
        because: {
          en: 'It restarts a crashed container, but does not replace a deleted pod.',
          ko: 'kubelet은 죽은 컨테이너는 재시작하지만, 삭제된 파드를 새로 만들지는 않아요.',
        },
      },
    ],
    next: {
      en: 'Your turn. Careful: `replicas` changes too.',
      ko: '이제 직접 해 보세요. `replicas` 값도 바뀌니 조심하세요.',
    },
    stressedComponent: 'controllers',
    cluster: { controlPlane: 'running', nodes: [['shop', '', 'shop']] },
  },
  scheduler: {
    title: { en: 'New pods need a place to run', ko: '새 파드가 들어갈 자리가 필요해요' },
    text: {
      en: 'The shop grows: it gets a web front, a chat and a checkout, and three nodes. Each pod states how much CPU it needs, its *request*.\n\nkube-scheduler first *filters* out the nodes that cannot take the pod. It then *scores* the rest, and binds the pod to the best.',
      ko: '쇼핑몰이 커져서 웹 화면, 채팅, 결제 파드가 생기고 노드도 3개가 됐어요. 파드마다 필요한 CPU의 양인 *요청량(request)*이 적혀 있어요.\n\nkube-scheduler는 먼저 파드를 받을 수 없는 노드를 *필터링*으로 걸러요. 남은 노드는 *스코어링*으로 점수를 매겨, 가장 높은 노드에 파드를 바인딩해요.',
    },
    question: {
      en: 'Two equal nodes pass the filter. Which gets the higher score, by default?',
      ko: '사양이 같은 노드 2개가 필터링을 통과했어요. 기본 설정에서는 어느 노드의 점수가 높을까요?',
    },
    options: [
      {
        text: { en: 'The fuller one', ko: '더 많이 찬 노드' },
        because: {
          en: 'Packing pods tightly saves machines, but you have to configure it.',
          ko: '빽빽하게 채우면 머신을 아낄 수 있지만, 따로 설정해야 해요.',
        },
      },
      {
        text: { en: 'The emptier one', ko: '더 비어 있는 노드' },
        isRight: true,
        because: {
          en: 'The default spreads the load, so that one failure hits fewer pods.',
          ko: '기본 설정은 부하를 분산해요. 그러면 노드 하나가 고장 나도 피해가 작아요.',
        },
      },
    ],
    next: {
      en: 'Now do the filtering yourself. Mind which node is really full.',
      ko: '이제 필터링을 직접 해 보세요. 정말로 가득 찬 노드가 어느 것인지 잘 보세요.',
    },
    stressedComponent: 'scheduler',
    cluster: {
      controlPlane: 'running',
      nodes: [['db'], ['cache'], ['train']],
      pending: ['web', 'chat', 'checkout'],
    },
  },
  raft: {
    opens: 3,
    title: { en: 'All of this is on one disk', ko: '이 모든 것이 디스크 하나에 있어요' },
    text: {
      en: 'If your only etcd is lost, the cluster forgets the shop. So you run three copies, called *members*.\n\nThey agree by the *Raft* algorithm. One member is the *leader*, and puts all writes into a *log*, which the others copy. If it goes silent, another becomes a *candidate* and starts a new *term*, a numbered election. Winning takes a majority of all members.',
      ko: '하나뿐인 etcd를 잃으면 클러스터는 쇼핑몰을 잊어버려요. 그래서 etcd를 3개 실행해요. 각각을 *멤버*라고 해요.\n\n멤버들은 *Raft* 알고리즘으로 합의해요. *리더* 하나가 모든 쓰기를 *로그*에 적고, 나머지는 이를 복제해요. 리더의 소식이 끊기면 다른 멤버가 *후보*가 되어, 번호가 붙은 새 *임기(term)*의 선거를 시작해요. 전체 멤버의 과반수를 얻어야 이겨요.',
    },
    question: {
      en: 'Three members survive the loss of one. How many losses would four survive?',
      ko: '멤버가 3개면 1개가 고장 나도 버텨요. 4개라면 몇 개까지 버틸까요?',
    },
    options: [
      {
        text: { en: 'Still one', ko: '여전히 1개' },
        isRight: true,
        because: {
          en: 'A majority of four is three. The fourth member gains nothing, so clusters have three or five.',
          ko: '4개의 과반수는 3개예요. 네 번째 멤버는 보탬이 되지 않아서 보통 3개나 5개를 써요.',
        },
      },
      {
        text: { en: 'Two', ko: '2개' },
        because: {
          en: 'Two of four are only half, and half is not a majority.',
          ko: '4개 중 2개는 절반일 뿐 과반수가 아니에요.',
        },
      },
      {
        text: { en: 'Three', ko: '3개' },
        because: {
          en: 'The majority is counted among all members, including those that are down.',
          ko: '과반수는 멈춘 멤버까지 포함한 전체를 기준으로 따져요.',
        },
      },
    ],
    next: {
      en: 'You are the member e3, and the other two both want to lead.',
      ko: '이제 멤버 e3이 되어 보세요. 나머지 둘이 서로 리더가 되려고 해요.',
    },
    stressedComponent: 'etcd',
    cluster: { controlPlane: 'running', members: [3], nodes: SHOP_NODES },
  },
  commit: {
    title: { en: 'A leader can fail at any moment', ko: '리더는 언제든 멈출 수 있어요' },
    text: {
      en: 'You raise the shop’s `replicas` for a sale, and etcd now has five members.\n\nThe leader adds the write to its *log* as an *entry*, and sends it to the others, its *followers*. At some point it *commits* the entry, which makes it final, and tells you “saved”.',
      ko: '할인 행사를 앞두고 쇼핑몰의 `replicas` 값을 올려요. etcd 멤버는 이제 5개예요.\n\n리더는 이 쓰기를 자기 *로그*에 *엔트리*로 추가하고, 나머지 멤버인 *팔로워*에게 보내요. 그러다 엔트리를 *커밋*해서 확정하고 “저장했다”고 응답해요.',
    },
    question: {
      en: 'Only the leader has the entry when its power fails. What does the next leader know of it?',
      ko: '엔트리가 리더에게만 있을 때 리더의 전원이 꺼졌어요. 다음 리더는 이 엔트리를 알까요?',
    },
    options: [
      {
        text: { en: 'It fetches the entry first', ko: '먼저 엔트리를 받아 와요' },
        because: {
          en: 'The only member that has it is off, and the others do not wait for it.',
          ko: '엔트리가 있는 유일한 멤버는 꺼져 있고, 나머지는 그 멤버를 기다리지 않아요.',
        },
      },
      {
        text: { en: 'Nothing', ko: '전혀 몰라요' },
        isRight: true,
        because: {
          en: 'The write is lost. That is harmless only if no client was told “saved”.',
          ko: '그 쓰기는 사라져요. 아직 “저장했다”고 응답하지 않았을 때만 문제가 없어요.',
        },
      },
    ],
    next: {
      en: 'You are the leader. Decide when it is safe to say so.',
      ko: '이제 리더가 되어 언제 응답해야 안전한지 정해 보세요.',
    },
    stressedComponent: 'etcd',
    cluster: { controlPlane: 'running', members: [5], nodes: SHOP_NODES },
  },
  partition: {
    title: { en: 'Then a cable is cut', ko: '그런데 케이블이 끊겼어요' },
    text: {
      en: 'A *network partition* splits the machines into groups that cannot reach each other. All of them keep running.\n\netcd *commits* a write, or makes it final, only when a majority of its members, a *quorum*, has stored it.',
      ko: '*네트워크 분할*이 일어나면 머신들이 서로 통신할 수 없는 그룹으로 나뉘어요. 머신은 모두 켜져 있어요.\n\netcd는 멤버의 과반수, 즉 *쿼럼(quorum)*이 저장한 쓰기만 *커밋*해서 확정해요.',
    },
    question: {
      en: 'Five members are split into three and two. The leader is one of the two. Where can you still change the shop?',
      ko: '멤버 5개가 3개와 2개로 나뉘었고, 리더는 2개 쪽에 있어요. 어느 쪽에서 쇼핑몰 설정을 바꿀 수 있을까요?',
    },
    options: [
      {
        text: { en: 'On the leader’s side', ko: '리더가 있는 쪽' },
        because: {
          en: 'Two of five are not a quorum, so that leader can commit nothing.',
          ko: '5개 중 2개는 쿼럼이 아니라서 그 리더는 아무것도 커밋하지 못해요.',
        },
      },
      {
        text: { en: 'On both sides', ko: '양쪽 모두' },
        because: {
          en: 'The two sides would then disagree, which Raft never allows.',
          ko: '그러면 양쪽의 내용이 달라져요. Raft는 이를 허용하지 않아요.',
        },
      },
      {
        text: { en: 'On the side of three', ko: '3개가 있는 쪽' },
        isRight: true,
        because: {
          en: 'They elect a new leader. The other side stops, rather than give a wrong answer.',
          ko: '3개 쪽은 새 리더를 뽑아요. 반대쪽은 틀린 답을 주느니 응답하지 않아요.',
        },
      },
    ],
    next: {
      en: 'The shop’s database, Cassandra, may answer anyway, at the risk of an old, *stale* value. Be one of its copies, a *replica*.',
      ko: '쇼핑몰의 데이터베이스인 Cassandra는 *오래된 값(stale)*일 위험을 안고 응답할 수도 있어요. 그 *복제본* 하나가 되어 보세요.',
    },
    stressedComponent: 'etcd',
    cluster: { controlPlane: 'running', members: [3, 2], nodes: SHOP_NODES },
  },
  cloud: {
    opens: 4,
    title: { en: 'Customers still cannot get in', ko: '손님은 아직 들어올 수 없어요' },
    text: {
      en: 'The shop has no public address, so you move it to a *cloud*, whose provider rents out machines and networks.\n\nThere, a *load balancer* takes customers at one address. It passes them to a *node port*, which the Service opens on every node.',
      ko: '쇼핑몰에는 외부에서 접속할 주소가 없어서 *클라우드*로 옮겨요. 클라우드 공급자는 머신과 네트워크를 빌려줘요.\n\n여기서는 *로드밸런서*가 주소 하나로 손님을 받아 *노드 포트*로 넘겨요. 노드 포트는 서비스가 모든 노드에 여는 포트예요.',
    },
    question: {
      en: 'Your hand-built control plane has four components. What happens if you ask it for a load balancer?',
      ko: '직접 만든 컨트롤 플레인에는 컴포넌트가 4개뿐이에요. 여기에 로드밸런서를 요청하면 어떻게 될까요?',
    },
    options: [
      {
        text: { en: 'The request is rejected', ko: '요청이 거부돼요' },
        because: {
          en: 'kube-apiserver stores a valid object, whether or not anything acts on it.',
          ko: 'kube-apiserver는 처리할 컨트롤러가 있든 없든 올바른 오브젝트를 저장해요.',
        },
      },
      {
        text: { en: 'It is stored, and nothing follows', ko: '저장만 되고 아무 일도 없어요' },
        isRight: true,
        because: {
          en: 'Only cloud-controller-manager calls the provider for load balancers, network routes and facts about machines.',
          ko: '로드밸런서, 네트워크 경로(route), 머신 정보를 공급자에게 요청하는 컴포넌트는 cloud-controller-manager뿐이에요.',
        },
      },
      {
        text: { en: 'A kubelet starts one', ko: 'kubelet이 하나 띄워요' },
        because: {
          en: 'A kubelet only runs pods, and the load balancer is outside the cluster.',
          ko: 'kubelet은 파드만 실행해요. 로드밸런서는 클러스터 밖에 있어요.',
        },
      },
    ],
    next: {
      en: 'It is separate because each provider has its own API. You add it, and its *service controller* takes over.',
      ko: '공급자마다 API가 달라서 별도의 컴포넌트예요. 이제 이 컴포넌트를 추가해요. 로드밸런서는 그 안의 *서비스 컨트롤러*가 맡아요.',
    },
    stressedComponent: 'cloud',
    cluster: { controlPlane: 'running', members: [3], nodes: SHOP_NODES },
  },
  'silent-node': {
    title: {
      en: 'The shop is online. A node goes silent',
      ko: '쇼핑몰을 열었는데 노드 하나가 조용해요',
    },
    text: {
      en: 'Each kubelet reports every few seconds that it is alive. When these *heartbeats* stop, the node controller in kube-controller-manager marks the node `NotReady`.\n\nFive minutes later its pods are deleted, and their ReplicaSet gets new ones on other nodes.',
      ko: 'kubelet은 살아 있다는 *하트비트*를 몇 초마다 보내요. 하트비트가 끊기면 kube-controller-manager의 노드 컨트롤러가 그 노드를 `NotReady`로 표시해요.\n\n5분이 더 지나면 그 노드의 파드가 삭제되고, 다른 노드에 새 파드가 생겨요.',
    },
    question: {
      en: 'Is the machine only cut off, or gone forever? Who can find out?',
      ko: '머신은 연결만 끊긴 걸까요, 아예 사라진 걸까요? 누가 알아낼 수 있을까요?',
    },
    options: [
      {
        text: untranslated('kube-apiserver'),
        because: {
          en: 'It receives no heartbeats in either case.',
          ko: '어느 경우든 하트비트가 오지 않는 것은 똑같아요.',
        },
      },
      {
        text: untranslated('etcd'),
        because: {
          en: 'It knows only what was written to it.',
          ko: 'etcd는 누군가 기록한 것만 알아요.',
        },
      },
      {
        text: untranslated('cloud-controller-manager'),
        isRight: true,
        because: {
          en: 'It asks the provider, and deletes the Node object if the machine no longer exists.',
          ko: '공급자에게 물어보고, 머신이 없어졌다면 노드 오브젝트를 삭제해요.',
        },
      },
    ],
    next: {
      en: 'The cluster repairs this without you. It cannot repair everything.',
      ko: '이 정도는 클러스터가 스스로 복구해요. 하지만 모든 장애가 그렇지는 않아요.',
    },
    stressedComponent: 'cloud',
    cluster: {
      controlPlane: 'running',
      hasCloud: true,
      members: [3],
      nodes: [['shop', 'shop'], null],
    },
  },
  'on-call': {
    opens: 5,
    title: { en: 'Tonight you are on call', ko: '오늘 밤은 내가 당번이에요' },
    text: {
      en: 'Being *on call* means that your phone rings when something breaks.\n\nCustomers reach the shop through its Service. kube-proxy sends each request to one of the Service’s ready pods, its *endpoints*.',
      ko: '*온콜(on call)* 당번은 장애가 나면 전화를 받는 사람이에요.\n\n손님은 서비스를 거쳐 쇼핑몰에 들어와요. kube-proxy가 각 요청을 서비스의 준비된 파드, 즉 *엔드포인트* 중 하나로 보내요.',
    },
    question: {
      en: 'The first alert: new pods are created, but stay Pending without a node. The nodes are fine. Where do you look?',
      ko: '첫 경보예요. 새 파드가 만들어지긴 하는데 노드 없이 Pending으로 남아요. 노드는 정상이에요. 어디를 살펴볼까요?',
    },
    options: [
      {
        text: untranslated('kube-controller-manager'),
        because: {
          en: 'The pods exist, so the controllers have done their part.',
          ko: '파드가 만들어졌으니 컨트롤러는 제 할 일을 했어요.',
        },
      },
      {
        text: untranslated('kube-scheduler'),
        isRight: true,
        because: {
          en: 'It is down, or finds no node that fits. Always ask whose step is missing.',
          ko: '멈췄거나, 맞는 노드를 찾지 못한 거예요. 언제나 누구의 단계가 빠졌는지 따져 보세요.',
        },
      },
      {
        text: { en: 'The kubelets', ko: 'kubelet' },
        because: {
          en: 'A kubelet sees a pod only once the pod has its node.',
          ko: 'kubelet은 노드가 정해진 파드만 봐요.',
        },
      },
    ],
    next: {
      en: 'Remember that for later. The second alert sounds worse: it is about etcd.',
      ko: '이 요령을 기억해 두세요. 두 번째 경보는 더 심각해 보여요. etcd 문제예요.',
    },
    stressedComponent: 'scheduler',
    cluster: {
      controlPlane: 'running',
      hasCloud: true,
      members: [3],
      nodes: [['shop'], ['shop']],
      pending: ['shop'],
    },
  },
  outage: {
    title: { en: '3 a.m.: the shop is down', ko: '새벽 3시, 쇼핑몰이 멈췄어요' },
    text: {
      en: 'This time the control plane is fine. A colleague has begun to upgrade the nodes.\n\nBefore such work, a node is *cordoned*: closed to new pods, which `kubectl get nodes` shows as `SchedulingDisabled`. Its pods are then *evicted*, that is, removed so that they start elsewhere.',
      ko: '이번에는 컨트롤 플레인이 멀쩡해요. 동료가 노드 업그레이드를 시작했을 뿐이에요.\n\n이런 작업 전에는 노드가 새 파드를 받지 않게 닫아요. 이것이 *cordon*이고, `kubectl get nodes`에 `SchedulingDisabled`로 표시돼요. 그런 다음 파드가 다른 노드에서 뜨도록 내보내요. 이것이 *축출(eviction)*이에요.',
    },
    question: {
      en: 'Every request fails, and you do not know why. What do you do first?',
      ko: '모든 요청이 실패하는데 이유를 몰라요. 무엇부터 할까요?',
    },
    options: [
      {
        text: { en: 'Restart the shop', ko: '쇼핑몰을 재시작해요' },
        because: {
          en: 'Kubernetes already replaces what is missing. Whatever stops it will stop the new pods too.',
          ko: '모자란 파드는 쿠버네티스가 이미 다시 만들고 있어요. 그것을 막는 원인은 새 파드도 막아요.',
        },
      },
      {
        text: { en: 'Look at the pods and nodes', ko: '파드와 노드를 살펴봐요' },
        isRight: true,
        because: {
          en: 'Find the step that is missing. Then stop the harm, and prevent its return.',
          ko: '어느 단계가 빠졌는지부터 찾아요. 그다음 피해를 멈추고, 마지막으로 재발을 막아요.',
        },
      },
    ],
    next: {
      en: 'This one happened to a real team. Now it is yours.',
      ko: '실제로 어느 팀이 겪은 장애예요. 이제 직접 해결해 보세요.',
    },
    cluster: { controlPlane: 'running', hasCloud: true, members: [3], nodes: [[''], ['']] },
  },
  morning: {
    title: { en: 'Morning: more customers than ever', ko: '아침이 되자 손님이 몰려와요' },
    text: {
      en: 'You ask for a fourth pod, and kube-apiserver stores that in etcd.',
      ko: '파드를 4개로 늘려 달라고 요청했고, kube-apiserver가 이를 etcd에 저장했어요.',
    },
    question: { en: 'Who acts next, and in which order?', ko: '그다음은 어떤 순서로 움직일까요?' },
    options: [
      {
        text: { en: 'Scheduler, controllers, kubelet', ko: '스케줄러, 컨트롤러, kubelet' },
        because: { en: 'There is no pod to schedule yet.', ko: '아직 스케줄링할 파드가 없어요.' },
      },
      {
        text: { en: 'Controllers, scheduler, kubelet', ko: '컨트롤러, 스케줄러, kubelet' },
        isRight: true,
        because: {
          en: 'They create the pod, choose its node, and start it.',
          ko: '차례로 파드를 만들고, 노드를 고르고, 실행해요.',
        },
      },
    ],
    next: { en: 'Your shift is over.', ko: '이제 당번이 끝났어요.' },
    cluster: {
      controlPlane: 'running',
      hasCloud: true,
      members: [3],
      nodes: SHOP_NODES,
      pending: ['shop'],
    },
  },
};

import type { LabContents, LabPageEntry } from '../lab.ts'

/** The group headings in the quorum lab's scenario picker. */
const QUORUMS = 'Read and write quorums'
const READ_CONSISTENCY = 'Read repair and linearizability'
const DYNAMO = 'Techniques from Dynamo'
const CAP = 'CAP theorem'
const LEADERS = 'Leaders and update order'

/** Scenarios with a goal, from easy to hard. */
const CHALLENGES = 'Challenges'

/**
 * Lists the scenarios and pages of the quorum lab.
 *
 * @param experiments Creates the entry for the Experiments page, which every lab has. `hint` is the short description
 * shown with that entry.
 */
export const quorumContents = (experiments: (hint: string) => LabPageEntry): LabContents => ({
  scenarios: [
    {
      name: 'quorum-sliders',
      title: 'Quorum overlap',
      group: QUORUMS,
      keywords: 'lecture sliders choose N W R W + R > N W > N/2 majority stale read chance',
    },
    {
      name: 'quorum-put-at-3-get-at-3',
      title: 'Quorums tolerate a crashed replica',
      group: QUORUMS,
      keywords: 'lecture overlap crash availability put at 3 get at 3 one down',
    },
    {
      name: 'quorum-put-k14',
      title: 'A write succeeds although N3 fails',
      group: QUORUMS,
      keywords: 'lecture refuse ack replica set put(K14, V14) fails on N3',
    },
    {
      name: 'quorum-n3-alone-nil',
      title: 'With R = 1, a read misses the write',
      group: QUORUMS,
      keywords: 'lecture stale N3 alone answers NIL',
    },
    {
      name: 'quorum-overlap',
      title: 'Read and write quorums always overlap',
      group: QUORUMS,
      keywords: 'lecture W + R > N intersection fresh write set read set',
    },
    {
      name: 'quorum-stale-read',
      title: 'A stale read with W + R ≤ N',
      group: QUORUMS,
      keywords: 'PBS staleness eventual consistency late write',
    },
    {
      name: 'quorum-lost-copy',
      title: 'W + R = N + 1 fails after a lost disk',
      group: QUORUMS,
      keywords: 'wipe durability NIL copy replica',
    },
    {
      name: 'quorum-lost-copy-overlap',
      title: 'W + R = N + 2 survives a lost disk',
      group: QUORUMS,
      keywords: 'wipe durability copy replica',
    },
    {
      name: 'quorum-read-repair',
      title: 'Read repair updates a stale replica',
      group: READ_CONSISTENCY,
      keywords: 'get asynchronous',
    },
    {
      name: 'quorum-new-then-old',
      title: 'Quorum reads are not linearizable',
      group: READ_CONSISTENCY,
      keywords: 'linearizability history consistency regular register new then old',
      opensInKeySteps: true,
    },
    {
      name: 'quorum-write-back',
      title: 'Write-back makes reads linearizable',
      group: READ_CONSISTENCY,
      keywords: 'linearizable linearizability history ABD atomic register',
    },
    {
      name: 'quorum-lost-update',
      title: 'Clock skew causes a lost update',
      group: DYNAMO,
      keywords: 'timestamps last write wins',
      opensInKeySteps: true,
    },
    {
      name: 'quorum-siblings',
      title: 'Vector clocks detect concurrent writes',
      group: DYNAMO,
      keywords: 'siblings conflict merge causal context version history shopping cart',
    },
    {
      name: 'quorum-sloppy',
      title: 'Sloppy quorum and hinted handoff',
      group: DYNAMO,
      keywords: 'hint fallback preference list',
    },
    {
      name: 'quorum-merkle',
      title: 'Anti-entropy with Merkle trees',
      group: DYNAMO,
      keywords: 'anti-entropy hash synchronization repair',
    },
    {
      name: 'quorum-cap-stock',
      title: 'CAP: consistency for units in stock',
      group: CAP,
      keywords: 'network partition CP unavailable',
    },
    {
      name: 'quorum-cap-views',
      title: 'CAP: availability for video views',
      group: CAP,
      keywords: 'network partition AP stale vector clock',
    },
    {
      name: 'quorum-order-lost',
      title: 'Unordered updates make replicas diverge',
      group: LEADERS,
      keywords: 'everyone replication different orders versions',
    },
    {
      name: 'quorum-order-kept',
      title: 'Versions make replicas converge',
      group: LEADERS,
      keywords: 'everyone replication converge order',
    },
    {
      name: 'quorum-leader-lost',
      title: 'The leader replies, then crashes',
      group: LEADERS,
      keywords: 'follower failover primary backup lost write asynchronous',
      opensInKeySteps: true,
    },
    {
      name: 'quorum-leader-kept',
      title: 'The leader waits for a follower',
      group: LEADERS,
      keywords: 'failover primary backup synchronous',
    },
    {
      name: 'quorum-challenge-stale',
      title: 'Cause a stale read with W + R = N',
      group: CHALLENGES,
      keywords: 'goal lose message write',
    },
    {
      name: 'quorum-challenge-old-value',
      title: 'Cause a stale read although W + R > N',
      group: CHALLENGES,
      keywords: 'goal clock skew timestamp W + R > N',
    },
    {
      name: 'quorum-challenge-new-then-old',
      title: 'Read the new value, then the old one',
      group: CHALLENGES,
      keywords: 'goal lose messages linearizable',
    },
  ],
  pages: [
    {
      id: 'exercise',
      title: 'Enter your own exercise',
      hint: 'Legal R and W, weighted votes, availability and requests',
      load: async () => (await import('./pages/exercise/QuorumExercisePage.tsx')).QuorumExercisePage,
    },
    {
      id: 'explore',
      title: 'Explore N, W and R',
      hint: 'Calculate overlap, staleness and availability',
      load: async () => (await import('./pages/explore/QuorumCalculatorPage.tsx')).QuorumCalculatorPage,
    },
    {
      id: 'history',
      title: 'Check your own history',
      hint: 'Test a log of reads and writes for linearizability',
      load: async () => (await import('./pages/history/LinearizabilityCheckPage.tsx')).LinearizabilityCheckPage,
      urlStateForText: async (name, text) =>
        (await import('./pages/history/userHistoryUrl.ts')).historyUrlStateForText(name, text),
    },
    {
      id: 'leaders',
      title: 'Asynchronous vs. synchronous leader',
      hint: 'Compare how each handles a leader crash',
      runs: ['/quorum/quorum-leader-lost', '/quorum/quorum-leader-kept'],
    },
    experiments('Measure staleness and latency'),
  ],
  firstInEmbed: 'quorum-put-at-3-get-at-3',
  blankScenario: 'quorum-new',
})

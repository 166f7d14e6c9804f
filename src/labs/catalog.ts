/**
 * Everything that belongs to one topic. The topic pages, the menus, the search, the home page and the manual's tables
 * all come from these declarations. An *entry* is the name of a built-in scenario or the ID of a page in `lab`.
 */
export interface CourseTopic {
  readonly id: string
  readonly title: string
  readonly description: string
  /** The ID of the topic's lab. HDFS shares the MapReduce lab, and the lab `custom` has several topics. */
  readonly lab: string
  /** The topic's page in the manual, if it is not named after `id`. */
  readonly manual?: string
  /** Only a core topic has a chapter. `figures` are the screens of its one-page summary, each as `STOP/NUMBER`. */
  readonly chapter?: { readonly id: string; readonly figures: readonly string[] }
  /** The small working system that "Build your own" opens. Every core topic has one. */
  readonly build?: string
  /** At most six entries, in teaching order. */
  readonly lessons: readonly string[]
  /** The entries that the topic's card on the home page links to, each with a short title. */
  readonly highlights?: Readonly<Record<string, string>>
  /** The page of the live system. It is the second tab of "Build your own", so no list has an entry for it. */
  readonly live?: string
  /** The other entries, by heading. */
  readonly more?: Readonly<Record<string, readonly string[]>>
  /** The IDs of problem types, including those that exist only for the user's own values. */
  readonly problems?: readonly string[]
  /** From easy to hard. */
  readonly challenges?: readonly string[]
  /** The scenario in which the Practice part starts Predict mode. */
  readonly predict?: string
  /** Scenarios that no list offers. They still open, because stored links and lectures name them. */
  readonly unlisted?: readonly string[]
}

/** All topics, in teaching order. */
export const COURSE_TOPICS: readonly CourseTopic[] = [
  {
    id: 'quorum',
    title: 'Quorums',
    description: 'Write to W replicas and read from R\u00a0replicas. Can a read be stale?',
    lab: 'quorum',
    manual: 'quorums',
    chapter: { id: 'chapter-quorums', figures: ['the-rule/2', 'the-cap-theorem/2'] },
    build: 'quorum-build',
    lessons: [
      'quorum-sliders',
      'quorum-put-at-3-get-at-3',
      'quorum-stale-read',
      'quorum-put-k14',
      'quorum-read-repair',
      'quorum-cap-stock',
    ],
    highlights: { 'quorum-sliders': 'Choose the quorums', 'quorum-stale-read': 'A stale read' },
    live: 'live',
    more: {
      'Read and write quorums': [
        'quorum-n3-alone-nil',
        'quorum-overlap',
        'quorum-lost-copy',
        'quorum-lost-copy-overlap',
      ],
      'Linearizability and CAP': ['quorum-new-then-old', 'quorum-write-back', 'quorum-cap-views'],
      'Techniques from Dynamo': ['quorum-lost-update', 'quorum-siblings', 'quorum-sloppy', 'quorum-merkle'],
      'Leaders and update order': [
        'quorum-order-lost',
        'quorum-order-kept',
        'quorum-leader-lost',
        'quorum-leader-kept',
        'leaders',
      ],
      'Comparisons and experiments': ['explore', 'history', 'experiments'],
    },
    problems: ['quorum-overlap', 'quorum-stale-read', 'quorum-pairs', 'quorum-availability'],
    challenges: ['quorum-challenge-stale', 'quorum-challenge-old-value', 'quorum-challenge-new-then-old'],
    predict: 'quorum-stale-read',
  },
  {
    id: 'chord',
    title: 'Chord',
    description: 'Find the node that stores a key while nodes join and fail.',
    lab: 'chord',
    chapter: {
      id: 'chapter-chord',
      figures: ['shortcuts/2', 'a-node-joins/4'],
    },
    build: 'chord-build',
    lessons: [
      'chord-key-mapping',
      'chord-fingers-80',
      'chord-lookup-54',
      'chord-join-50',
      'chord-join-50-fingers',
      'chord-successor-lists',
    ],
    highlights: { 'chord-join-50': 'Node 50 joins', 'chord-fingers-80': 'How fingers work' },
    live: 'live',
    more: {
      'Lookups and joins': ['directory', 'chord-lookup-37', 'chord-lookup-42', 'chord-lost-notify'],
      'Replicas and load': ['chord-replicas-15', 'chord-virtual-nodes'],
      'Larger rings': ['chord-64-nodes', 'chord-half-fails', 'chord-4096-nodes'],
      'Known bugs in the original Chord (Zave)': [
        'chord-broken-two-rings',
        'chord-broken-two-rings-corrected',
        'chord-broken-no-ring',
        'chord-broken-no-ring-corrected',
      ],
      'Comparisons and experiments': ['lookup-success', 'variants', 'experiments'],
    },
    problems: [
      'chord-owner',
      'chord-fingers',
      'chord-lookup',
      'chord-join',
      'chord-join-fingers',
      'chord-fail',
      'consistent-hashing',
    ],
    challenges: [
      'chord-challenge-unheard',
      'chord-challenge-two-copies',
      'chord-challenge-passed-over',
      'chord-challenge-no-ring',
    ],
    predict: 'chord-lookup-37',
  },
  {
    id: 'mesos',
    title: 'Mesos',
    description: 'Share a cluster by offering its resources to frameworks.',
    lab: 'mesos',
    chapter: { id: 'chapter-mesos', figures: ['summary/1', 'a-resource-offer/2'] },
    build: 'mesos-build',
    lessons: [
      'mesos-two-frameworks',
      'mesos-drf-contended',
      'mesos-blue-file',
      'mesos-jobs-and-tasks',
      'mesos-place-tasks',
      'mesos-three-masters',
    ],
    highlights: { 'mesos-two-frameworks': 'Resource offers', 'mesos-drf-contended': 'Dominant shares' },
    live: 'live',
    more: {
      'Offers and fairness': ['mesos-drf-priority', 'mesos-remainder', 'mesos-gpus', 'mesos-200-agents'],
      'Without competition for resources': ['mesos-drf', 'mesos-answer-yourself'],
      'Comparisons and experiments': ['design', 'four', 'grain', 'sharing', 'experiments'],
    },
    problems: ['mesos-drf', 'mesos-offers'],
    challenges: ['mesos-challenge-idle', 'mesos-challenge-starve'],
    predict: 'mesos-two-frameworks',
  },
  {
    id: 'mapreduce',
    title: 'MapReduce',
    description: 'Count words in parallel with map, shuffle and reduce.',
    lab: 'mapreduce',
    chapter: { id: 'chapter-mapreduce', figures: ['three-reducers/4', 'a-worker-crashes/3'] },
    build: 'mapreduce-build',
    lessons: [
      'mapreduce-word-count',
      'mapreduce-placement',
      'mapreduce-pairs',
      'mapreduce-worker-crash',
      'mapreduce-slow-worker',
      'mapreduce-overview',
    ],
    highlights: { 'mapreduce-word-count': 'Word count', 'mapreduce-worker-crash': 'A worker crashes' },
    live: 'live',
    more: {
      'Word count in detail': [
        'mapreduce-pairs-combined',
        'mapreduce-placement-replicas',
        'mapreduce-hello-world',
        'mapreduce-block-boundary',
        'mapreduce-text-file',
        'mapreduce-worker-fails',
        'result',
      ],
      'Example jobs': [
        'mapreduce-inverted-index',
        'mapreduce-grep',
        'mapreduce-average',
        'mapreduce-join',
        'mapreduce-top-bigrams',
        'mapreduce-secondary-sort',
        'mapreduce-matrix',
        'mapreduce-pagerank',
      ],
      'Comparisons and experiments': ['scale-out', 'experiments'],
    },
    problems: ['mapreduce-shuffle', 'mapreduce-network', 'mapreduce-crash', 'mapreduce-phases'],
    challenges: ['mapreduce-challenge-backup', 'mapreduce-challenge-again'],
    predict: 'mapreduce-word-count',
  },
  {
    id: 'hdfs',
    title: 'HDFS',
    description: 'Replicate the blocks of a file so that it survives failures.',
    lab: 'mapreduce',
    chapter: { id: 'chapter-hdfs', figures: ['finding-the-blocks/2', 'replacing-a-replica/3'] },
    build: 'mapreduce-hdfs-build',
    lessons: [
      'mapreduce-hdfs-blocks',
      'mapreduce-hdfs-read',
      'mapreduce-hdfs-silent',
      'mapreduce-hdfs-append',
      'mapreduce-hdfs-rebalance',
      'mapreduce-hdfs-cluster',
    ],
    highlights: { 'mapreduce-hdfs-blocks': 'Writing a file', 'mapreduce-hdfs-silent': 'Two datanodes crash' },
    live: 'hdfs-live',
    more: { 'Design decisions': ['blocks', 'scan', 'hdfs-disks', 'hdfs-standby'] },
    problems: ['hdfs-placement', 'hdfs-repair'],
    challenges: ['mapreduce-challenge-lost-block'],
    predict: 'mapreduce-hdfs-blocks',
    unlisted: ['mapreduce-hdfs-write'],
  },
  {
    id: 'spark',
    title: 'Spark',
    description: 'Lineage, stages and cache',
    lab: 'spark',
    lessons: [
      'spark-lazy',
      'spark-dependencies',
      'spark-reduce-by-key',
      'spark-group-by-key',
      'spark-pagerank',
      'spark-recovery',
    ],
    more: { 'Cache and recovery': ['spark-pagerank-no-cache'] },
    problems: ['spark-stages'],
    predict: 'spark-lazy',
  },
  {
    id: 'overlays',
    title: 'Other DHTs',
    description: 'CAN, Pastry, Tapestry and Kademlia',
    lab: 'overlays',
    manual: 'other-dhts',
    lessons: [
      'compare',
      'overlays-can-lookup',
      'overlays-pastry-lookup',
      'overlays-tapestry-lookup',
      'overlays-kademlia-lookup',
    ],
    more: {
      Joins: ['overlays-can-join', 'overlays-pastry-join', 'overlays-tapestry-join', 'overlays-kademlia-join'],
      Failures: [
        'overlays-can-failure',
        'overlays-pastry-failure',
        'overlays-tapestry-failure',
        'overlays-kademlia-failure',
      ],
      'Comparisons and experiments': ['experiments'],
    },
    predict: 'overlays-can-lookup',
  },
  {
    id: 'logical-clocks',
    title: 'Logical clocks',
    description: 'Lamport and vector timestamps',
    lab: 'custom',
    lessons: ['custom-logical-clocks'],
    problems: ['clocks-timestamps', 'clocks-vectors'],
  },
  {
    id: 'two-phase-commit',
    title: 'Two-phase commit',
    description: 'All commit or all abort',
    lab: 'custom',
    manual: 'example-protocols',
    lessons: [
      'custom-two-phase-commit',
      'custom-two-phase-commit-abort',
      'custom-two-phase-commit-blocking',
      'custom-two-phase-commit-broken',
    ],
    problems: ['two-phase-commit-outcome'],
    predict: 'custom-two-phase-commit',
  },
  {
    id: 'paxos',
    title: 'Paxos',
    description: 'Consensus on one value',
    lab: 'custom',
    manual: 'example-protocols',
    lessons: ['custom-paxos', 'custom-paxos-dueling', 'custom-paxos-broken'],
    problems: ['paxos-value'],
    predict: 'custom-paxos',
  },
  {
    id: 'raft',
    title: 'Raft',
    description: 'Elections and replicated logs',
    lab: 'raft',
    lessons: ['raft-election', 'raft-split-vote', 'raft-request', 'raft-leader-kept', 'raft-minority', 'raft-figure-8'],
    more: {
      'Figures from the paper': ['raft-figure-7', 'raft-figure-8-kept', 'raft-figure-8-lost', 'figure-8'],
      'Membership changes': ['raft-two-leaders', 'raft-joint', 'raft-one-at-a-time'],
      'In practice': ['raft-retry', 'raft-snapshot', 'raft-pre-vote', 'raft-read-index'],
      'Comparisons and experiments': ['leaders', 'experiments'],
    },
    problems: ['raft-election'],
    predict: 'raft-election',
  },
  {
    id: 'threads',
    title: 'Concurrency',
    description: 'Races, locks and deadlocks',
    lab: 'threads',
    manual: 'concurrency',
    lessons: [
      'threads-counter',
      'threads-counter-lock',
      'threads-semaphore',
      'threads-condition',
      'threads-barrier',
      'threads-philosophers',
    ],
    more: {
      'Classic problems': ['threads-philosophers-right', 'threads-livelock', 'threads-barber', 'threads-smokers'],
      'Design patterns': ['threads-buffer', 'threads-master', 'threads-queue', 'divide'],
      'Comparisons and experiments': ['experiments'],
    },
    challenges: ['threads-challenge-deadlock'],
    predict: 'threads-counter',
  },
  {
    id: 'tiers',
    title: 'Cloud tiers',
    description: 'Caches and tail latency',
    lab: 'tiers',
    manual: 'cloud-tiers',
    lessons: ['tiers-fan-out', 'tiers-hedged', 'tiers-update', 'tiers-stale', 'tiers-request', 'tiers-cold-cache'],
    more: {
      'Caches and fan-out': ['slowest', 'tiers-hundred', 'tiers-hot-key', 'tiers-lost-shard'],
      'Why clusters?': ['rent', 'deluge', 'stacks'],
      'Comparisons and experiments': ['experiments'],
    },
    predict: 'tiers-request',
  },
  {
    id: 'stack',
    title: 'The whole stack',
    description: 'One job through every layer',
    lab: 'stack',
    lessons: ['stack-word-count', 'stack-machine-dies', 'stack-replica-dies'],
  },
  {
    id: 'systems',
    title: 'Other systems',
    description: 'Pregel, Bigtable, YARN and MPI',
    lab: 'custom',
    manual: 'example-protocols',
    lessons: ['custom-pregel', 'custom-bigtable', 'custom-yarn', 'custom-mpi'],
    more: {
      'After a crash': ['custom-pregel-crash', 'custom-bigtable-crash', 'custom-yarn-crash', 'custom-mpi-crash'],
      'Systems with a bug': [
        'custom-pregel-broken',
        'custom-bigtable-broken',
        'custom-yarn-broken',
        'custom-mpi-broken',
      ],
    },
  },
  {
    id: 'custom',
    title: 'Write a protocol',
    description: 'Run and check your own code',
    lab: 'custom',
    manual: 'own-protocols',
    lessons: ['custom-new', 'custom-snapshot', 'custom-gossip', 'custom-primary-backup'],
    more: {
      'Examples with a bug': ['custom-snapshot-broken', 'custom-gossip-broken', 'custom-primary-backup-broken'],
    },
  },
]

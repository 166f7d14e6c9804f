import { LECTURE_1, LECTURE_2 } from './lectureTitles.ts'

/** A lecture stop: one run or lab page that illustrates a part of the lecture. */
export interface LectureStopSpec {
  /** The codes of the lecture figures that this stop shows, as listed in docs/lectures.md. */
  readonly rows: readonly string[]
  /** A label for the matching slides, such as "slide 13". Absent if the slides are not numbered. */
  readonly slides?: string
  /** The numbers of those slides, which the command palette uses to find the stop. */
  readonly slideRange?: readonly [first: number, last?: number]
  /** The title of the chapter that begins at this stop. */
  readonly chapter?: string
  readonly question: string
  /**
   * A built-in scenario or a lab page. For a page, the stop includes only the key steps whose URL state starts with
   * `rest`.
   */
  readonly place: { readonly lab: string; readonly name: string; readonly rest?: string }
  /** True if this stop continues the question of the previous stop. */
  readonly isPair?: true
}

export interface Lecture {
  readonly id: string
  readonly title: string
  readonly about: string
  readonly stops: readonly LectureStopSpec[]
}

const route = (lab: string, name: string, rest?: string): LectureStopSpec['place'] => ({
  lab,
  name,
  ...(rest && { rest }),
})

/** Quorums, directories, Chord and Mesos, in the order of the slides. */
const lecture1: Lecture = {
  ...LECTURE_1,
  stops: [
    {
      rows: ['Q1'],
      slides: 'slide 3',
      slideRange: [3],
      chapter: 'Quorums',
      question: 'How large must the write and read quorums be?',
      place: route('quorum', 'quorum-sliders'),
    },
    {
      rows: ['Q1'],
      slides: 'slide 3',
      slideRange: [3],
      question: 'Does every read see the latest write?',
      place: route('quorum', 'quorum-overlap'),
    },
    {
      rows: ['Q4'],
      slides: 'slide 3: W + R = N + 1',
      slideRange: [3],
      question: 'What if a replica loses its data after a write?',
      place: route('quorum', 'quorum-lost-copy'),
    },
    {
      rows: ['Q4'],
      slides: 'W + R = N + 2',
      question: 'Can a write be lost if quorums overlap in two replicas?',
      place: route('quorum', 'quorum-lost-copy-overlap'),
      isPair: true,
    },
    {
      rows: ['Q2', 'Q3'],
      slides: 'slides 4, 5',
      slideRange: [4, 5],
      question: 'Replica N3 rejects a write. Does the write still succeed?',
      place: route('quorum', 'quorum-put-k14'),
    },
    {
      rows: ['Q3'],
      slides: 'slide 5',
      slideRange: [5],
      question: 'Is it safe to read from only one replica?',
      place: route('quorum', 'quorum-n3-alone-nil'),
    },
    {
      rows: ['D1', 'D2'],
      slides: 'slides 8, 9',
      slideRange: [8, 9],
      chapter: 'Directories',
      question: 'How many keys must move when a node joins?',
      place: route('chord', 'directory'),
    },
    {
      rows: ['D3'],
      slides: 'slide 10',
      slideRange: [10],
      question: 'Which node stores key 14?',
      place: route('chord', 'chord-key-mapping'),
    },
    {
      rows: ['D4'],
      slides: 'slides 11, 12',
      slideRange: [11, 12],
      question: 'Can we find a key if no node knows all the others?',
      place: route('chord', 'chord-64-nodes'),
    },
    {
      rows: ['D5'],
      slides: 'slide 12',
      slideRange: [12],
      question: 'How many hops does a lookup take with 1,000 nodes?',
      place: route('overlays', 'compare'),
    },
    {
      rows: ['D5'],
      slides: 'slide 12: CAN',
      slideRange: [12],
      question: 'How does CAN route to a point in a 2-D space?',
      place: route('overlays', 'overlays-can-lookup'),
    },
    {
      rows: ['D5'],
      slides: 'slide 12: Pastry',
      slideRange: [12],
      question: 'How does Pastry route by ID prefix?',
      place: route('overlays', 'overlays-pastry-lookup'),
    },
    {
      rows: ['D5'],
      slides: 'slide 12: Tapestry',
      slideRange: [12],
      question: 'How does Tapestry find the server that stores an object?',
      place: route('overlays', 'overlays-tapestry-lookup'),
    },
    {
      rows: ['D5'],
      slides: 'slide 12: Kademlia',
      slideRange: [12],
      question: 'How does Kademlia route by XOR distance?',
      place: route('overlays', 'overlays-kademlia-lookup'),
    },
    {
      rows: ['C1'],
      slides: 'slide 13',
      slideRange: [13],
      chapter: 'Chord',
      question: 'How does a lookup find the node that stores key 37?',
      place: route('chord', 'chord-lookup-37'),
    },
    {
      rows: ['C2'],
      slides: 'slide 14',
      slideRange: [14],
      question: 'How does stabilization repair the ring?',
      place: route('chord', 'chord-lost-notify'),
    },
    {
      rows: ['C3'],
      slides: 'slides 15 to 28',
      slideRange: [15, 28],
      question: 'How does node 50 join the ring?',
      place: route('chord', 'chord-join-50'),
    },
    {
      rows: ['C4'],
      slides: 'slide 29',
      slideRange: [29],
      question: 'How does a finger table speed up lookups?',
      place: route('chord', 'chord-fingers-80'),
    },
    {
      rows: ['C5'],
      slides: 'slide 30',
      slideRange: [30],
      question: 'Do lookups still succeed if half of the nodes crash?',
      place: route('chord', 'chord-half-fails'),
    },
    {
      rows: ['C6', 'C7'],
      slides: 'slides 31, 32',
      slideRange: [31, 32],
      question: 'Does key 14 survive when node 15 crashes?',
      place: route('chord', 'chord-replicas-15'),
    },
    {
      rows: ['S1'],
      slides: 'slides 35 to 38',
      slideRange: [35, 38],
      chapter: 'Big data',
      question: 'What if data grows faster than Moore’s law?',
      place: route('tiers', 'deluge'),
    },
    {
      rows: ['S2'],
      slides: 'slides 41 to 46',
      slideRange: [41, 46],
      question: 'How is the big-data software stack layered?',
      place: route('tiers', 'stacks'),
    },
    {
      rows: ['M1'],
      slides: 'slides 48 to 50',
      slideRange: [48, 50],
      chapter: 'Mesos',
      question: 'How much of a cluster is idle with static partitioning?',
      place: route('mesos', 'four', 'bursts'),
    },
    {
      rows: ['M3'],
      slides: 'slide 49',
      slideRange: [49],
      question: 'Which scheduler decides where a job’s tasks run?',
      place: route('mesos', 'mesos-jobs-and-tasks'),
    },
    {
      rows: ['M2'],
      slides: 'slide 51',
      slideRange: [51],
      question: 'Can two frameworks share the same nodes?',
      place: route('mesos', 'mesos-remainder'),
    },
    {
      rows: ['M4'],
      slides: 'slide 52',
      slideRange: [52],
      question: 'Why do short tasks make a cluster easier to share?',
      place: route('mesos', 'grain'),
    },
    {
      rows: ['M10'],
      slides: 'slide 53',
      slideRange: [53],
      question: 'Does Mesos scale to hundreds of nodes?',
      place: route('mesos', 'mesos-200-agents'),
    },
    {
      rows: ['M5', 'M6'],
      slides: 'slides 54 to 57',
      slideRange: [54, 57],
      question: 'Which is better: a global or a two-level scheduler?',
      place: route('mesos', 'four', 'slow'),
    },
    {
      rows: ['M7'],
      slides: 'slides 58, 60',
      slideRange: [58, 60],
      question: 'How do resource offers work?',
      place: route('mesos', 'mesos-two-frameworks'),
    },
    {
      rows: ['M7'],
      slides: 'after slide 60',
      slideRange: [60],
      question: 'How can frameworks share CPU and memory fairly?',
      place: route('mesos', 'mesos-drf-contended'),
    },
    {
      rows: ['M8'],
      slides: 'slide 61',
      slideRange: [61],
      question: 'Should a framework decline offers to get data locality?',
      place: route('mesos', 'mesos-blue-file'),
    },
    {
      rows: ['M9'],
      slides: 'slide 62',
      slideRange: [62],
      question: 'How do frameworks share 100 nodes over time?',
      place: route('mesos', 'sharing'),
    },
  ],
}

/** Cloud computing, MapReduce and HDFS. */
const lecture2: Lecture = {
  ...LECTURE_2,
  stops: [
    {
      rows: ['K1'],
      chapter: 'Cloud',
      question: 'Is it cheaper to own servers or to rent them?',
      place: route('tiers', 'rent'),
    },
    {
      rows: ['K2'],
      question: 'How does a request pass through the tiers of a cloud?',
      place: route('tiers', 'tiers-request'),
    },
    {
      rows: ['K2'],
      question: 'What happens when the caches are empty?',
      place: route('tiers', 'tiers-cold-cache'),
    },
    {
      rows: ['K3'],
      question: 'How are keys spread evenly over machines?',
      place: route('chord', 'chord-virtual-nodes'),
    },
    {
      rows: ['K3'],
      question: 'What if most requests ask for the same key?',
      place: route('tiers', 'tiers-hot-key'),
    },
    {
      rows: ['K3'],
      question: 'Is data lost when a cache shard crashes?',
      place: route('tiers', 'tiers-lost-shard'),
    },
    {
      rows: ['K4'],
      question: 'Why does one slow service delay the whole request?',
      place: route('tiers', 'tiers-fan-out'),
    },
    {
      rows: ['K4'],
      question: 'Does it help to send the request to a second replica too?',
      place: route('tiers', 'tiers-hedged'),
      isPair: true,
    },
    {
      rows: ['K4'],
      question: 'If a web page needs 100 services, how often is it slow?',
      place: route('tiers', 'tiers-hundred'),
    },
    { rows: ['K4'], question: 'Must an update wait for every replica?', place: route('tiers', 'tiers-update') },
    {
      rows: ['K3'],
      question: 'What if an update does not wait for the replicas?',
      place: route('tiers', 'tiers-stale'),
      isPair: true,
    },
    {
      rows: ['K5'],
      chapter: 'Replication',
      question: 'Do all replicas apply updates in the same order?',
      place: route('quorum', 'quorum-order-lost'),
    },
    {
      rows: ['K5'],
      question: 'Do version numbers keep the updates in order?',
      place: route('quorum', 'quorum-order-kept'),
      isPair: true,
    },
    {
      rows: ['K5'],
      question: 'Is a write lost if the leader replies and then crashes?',
      place: route('quorum', 'quorum-leader-lost'),
    },
    {
      rows: ['K5'],
      question: 'What if the leader waits for a follower before it replies?',
      place: route('quorum', 'quorum-leader-kept'),
      isPair: true,
    },
    {
      rows: ['K5'],
      question: 'Does Raft lose a write when the leader crashes?',
      place: route('raft', 'raft-leader-kept'),
    },
    {
      rows: ['K6'],
      question: 'CAP: can we stay consistent during a network partition?',
      place: route('quorum', 'quorum-cap-stock'),
    },
    {
      rows: ['K6'],
      question: 'What if we choose availability during the partition?',
      place: route('quorum', 'quorum-cap-views'),
      isPair: true,
    },
    {
      rows: ['K7', 'R3'],
      chapter: 'MapReduce',
      question: 'How can many machines count the words of one text?',
      place: route('mapreduce', 'mapreduce-word-count'),
    },
    {
      rows: ['K8'],
      question: 'Two threads each add 1 to a counter. Is the result 2?',
      place: route('threads', 'threads-counter'),
    },
    {
      rows: ['K8'],
      question: 'What if the two threads use a lock?',
      place: route('threads', 'threads-counter-lock'),
      isPair: true,
    },
    {
      rows: ['K8'],
      question: 'Can the five dining philosophers deadlock?',
      place: route('threads', 'threads-philosophers'),
    },
    {
      rows: ['K8'],
      question: 'What if one philosopher takes the right-hand fork first?',
      place: route('threads', 'threads-philosophers-right'),
      isPair: true,
    },
    {
      rows: ['K8'],
      question: 'Can a race condition occur without shared memory?',
      place: route('threads', 'threads-master'),
    },
    {
      rows: ['R1'],
      question: 'How does the shuffle group values by key?',
      place: route('mapreduce', 'mapreduce-pairs'),
    },
    {
      rows: ['R2'],
      question: 'What changes if the job uses a combiner?',
      place: route('mapreduce', 'mapreduce-pairs-combined'),
      isPair: true,
    },
    {
      rows: ['R4'],
      question: 'Which tasks must run again when a worker crashes?',
      place: route('mapreduce', 'mapreduce-worker-crash'),
    },
    {
      rows: ['R5'],
      question: 'When can a reducer start?',
      place: route('mapreduce', 'mapreduce-text-file'),
    },
    {
      rows: ['R6'],
      question: 'What are the six steps of a MapReduce job?',
      place: route('mapreduce', 'mapreduce-overview'),
    },
    {
      rows: ['R7'],
      question: 'When is a sequential scan faster than random access?',
      place: route('mapreduce', 'scan'),
    },
    {
      rows: ['H1'],
      chapter: 'HDFS',
      question: 'Where does HDFS place the three replicas of a block?',
      place: route('mapreduce', 'mapreduce-hdfs-write'),
    },
    {
      rows: ['H2'],
      question: 'How does a client read a file from HDFS?',
      place: route('mapreduce', 'mapreduce-hdfs-read'),
    },
    {
      rows: ['H3'],
      question: 'When datanodes crash, which block does HDFS copy first?',
      place: route('mapreduce', 'mapreduce-hdfs-silent'),
    },
    {
      rows: ['H4'],
      question: 'Which processes run on each machine of a Hadoop cluster?',
      place: route('mapreduce', 'mapreduce-hdfs-cluster'),
    },
    {
      rows: ['H4', 'R4'],
      chapter: 'The whole stack',
      question: 'How does each layer react when a machine crashes?',
      place: route('stack', 'stack-machine-dies'),
    },
  ],
}

export const lectures: readonly Lecture[] = [lecture1, lecture2]

/** Returns the URL path of a lecture stop. */
export function formatStopPath({ place }: Pick<LectureStopSpec, 'place'>): string {
  return ['', place.lab, place.name, ...(place.rest ? [place.rest] : [])].join('/')
}

import { LECTURE_1, LECTURE_2 } from './lectureTitles.ts'

/** The definition of a lecture item, also called a stop: one run or lab page that illustrates a part of the lecture. */
export interface LectureItemSpec {
  /** The IDs of the lecture figures that this item illustrates, such as "Q1". docs/lectures.md lists the IDs. */
  readonly rows: readonly string[]
  /** A label for the matching slides, such as "slide 13". Absent if the slides are not numbered. */
  readonly slides?: string
  /** The first and last slide number in `slides`. The command palette uses them to find this item by slide number. */
  readonly slideRange?: readonly [first: number, last: number]
  /** The title of the chapter that begins with this item. */
  readonly chapter?: string
  readonly question: string
  /**
   * The built-in scenario or lab page to open. For a page, `rest` limits the item to some of the page's key steps:
   * those whose URL state starts with `rest`.
   */
  readonly place: { readonly lab: string; readonly name: string; readonly rest?: string }
}

export interface Lecture {
  readonly id: string
  readonly title: string
  readonly about: string
  readonly stops: readonly LectureItemSpec[]
}

/**
 * One lecture item in the tables below. `rows` is a comma-separated list of figure IDs, such as "Q2,Q3". `path` is
 * `lab/name` or `lab/page/rest`.
 */
type StopRow = readonly [rows: string, path: string, question: string, slides?: string]

/** Converts the table rows of a chapter to lecture items. Only the first item gets the chapter's title. */
function chapter(title: string, stops: readonly StopRow[]): LectureItemSpec[] {
  return stops.map(([rows, path, question, slides], i) => {
    const [lab = '', name = '', rest] = path.split('/')
    return {
      rows: rows.split(','),
      question,
      place: { lab, name, ...(rest && { rest }) },
      ...(i === 0 && { chapter: title }),
      ...(slides && { slides, slideRange: parseSlideRange(slides) }),
    }
  })
}

/** Reads the slide numbers of a label such as "slides 15 to 28". Numbers after a colon or in a formula do not count. */
function parseSlideRange(label: string): LectureItemSpec['slideRange'] {
  const [first, last = first] = label.replace(/[:=].*/, '').match(/\d+/g) ?? []
  return first === undefined ? undefined : [Number(first), Number(last)]
}

/** Quorums, directories, Chord and Mesos, in the order of the slides. */
const LECTURE_1_STOPS = [
  ...chapter('Quorums', [
    ['Q1', 'quorum/quorum-sliders', 'How large must the write and read quorums be?', 'slide 3'],
    ['Q1', 'quorum/quorum-overlap', 'Does every read see the latest write?', 'slide 3'],
    ['Q4', 'quorum/quorum-lost-copy', 'What if a replica loses its data after a write?', 'slide 3: W + R = N + 1'],
    [
      'Q4',
      'quorum/quorum-lost-copy-overlap',
      'Can a write be lost if quorums overlap in two replicas?',
      'W + R = N + 2',
    ],
    ['Q2,Q3', 'quorum/quorum-put-k14', 'Replica N3 rejects a write. Does the write still succeed?', 'slides 4, 5'],
    ['Q3', 'quorum/quorum-n3-alone-nil', 'Is it safe to read from only one replica?', 'slide 5'],
  ]),
  ...chapter('Directories', [
    ['D1,D2', 'chord/directory', 'How many keys must move when a node joins?', 'slides 8, 9'],
    ['D3', 'chord/chord-key-mapping', 'Which node stores key 14?', 'slide 10'],
    ['D4', 'chord/chord-64-nodes', 'Can we find a key if no node knows all the others?', 'slides 11, 12'],
    ['D5', 'overlays/compare', 'How many hops does a lookup take with 1,000 nodes?', 'slide 12'],
    ['D5', 'overlays/overlays-can-lookup', 'How does CAN route to a point in a 2-D space?', 'slide 12: CAN'],
    ['D5', 'overlays/overlays-pastry-lookup', 'How does Pastry route by ID prefix?', 'slide 12: Pastry'],
    [
      'D5',
      'overlays/overlays-tapestry-lookup',
      'How does Tapestry find the server that stores an object?',
      'slide 12: Tapestry',
    ],
    ['D5', 'overlays/overlays-kademlia-lookup', 'How does Kademlia route by XOR distance?', 'slide 12: Kademlia'],
  ]),
  ...chapter('Chord', [
    ['C1', 'chord/chord-lookup-37', 'How does a lookup find the node that stores key 37?', 'slide 13'],
    ['C2', 'chord/chord-lost-notify', 'How does stabilization repair the ring?', 'slide 14'],
    ['C3', 'chord/chord-join-50', 'How does node 50 join the ring?', 'slides 15 to 28'],
    ['C4', 'chord/chord-fingers-80', 'How does a finger table speed up lookups?', 'slide 29'],
    ['C5', 'chord/chord-half-fails', 'Do lookups still succeed if half of the nodes crash?', 'slide 30'],
    ['C6,C7', 'chord/chord-replicas-15', 'Does key 14 survive when node 15 crashes?', 'slides 31, 32'],
  ]),
  ...chapter('Big data', [
    ['S1', 'tiers/deluge', 'What if data grows faster than Moore’s law?', 'slides 35 to 38'],
    ['S2', 'tiers/stacks', 'How is the big-data software stack layered?', 'slides 41 to 46'],
  ]),
  ...chapter('Mesos', [
    ['M1', 'mesos/four/bursts', 'How much of a cluster is idle with static partitioning?', 'slides 48 to 50'],
    ['M3', 'mesos/mesos-jobs-and-tasks', 'Which scheduler decides where a job’s tasks run?', 'slide 49'],
    ['M2', 'mesos/mesos-remainder', 'Can two frameworks share the same nodes?', 'slide 51'],
    ['M4', 'mesos/grain', 'Why do short tasks make a cluster easier to share?', 'slide 52'],
    ['M10', 'mesos/mesos-200-agents', 'Does Mesos scale to hundreds of nodes?', 'slide 53'],
    ['M5,M6', 'mesos/four/slow', 'Which is better: a global or a two-level scheduler?', 'slides 54 to 57'],
    ['M7', 'mesos/mesos-two-frameworks', 'How do resource offers work?', 'slides 58, 60'],
    ['M7', 'mesos/mesos-drf-contended', 'How can frameworks share CPU and memory fairly?', 'after slide 60'],
    ['M8', 'mesos/mesos-blue-file', 'Should a framework decline offers to get data locality?', 'slide 61'],
    ['M9', 'mesos/sharing', 'How do frameworks share 100 nodes over time?', 'slide 62'],
  ]),
]

/** Cloud computing, MapReduce and HDFS. */
const LECTURE_2_STOPS = [
  ...chapter('Cloud', [
    ['K1', 'tiers/rent', 'Is it cheaper to own servers or to rent them?'],
    ['K2', 'tiers/tiers-request', 'How does a request pass through the tiers of a cloud?'],
    ['K2', 'tiers/tiers-cold-cache', 'What happens when the caches are empty?'],
    ['K3', 'chord/chord-virtual-nodes', 'How are keys spread evenly over machines?'],
    ['K3', 'tiers/tiers-hot-key', 'What if most requests ask for the same key?'],
    ['K3', 'tiers/tiers-lost-shard', 'Is data lost when a cache shard crashes?'],
    ['K4', 'tiers/tiers-fan-out', 'Why does one slow service delay the whole request?'],
    ['K4', 'tiers/tiers-hedged', 'Does it help to send the request to a second replica too?'],
    ['K4', 'tiers/tiers-hundred', 'If a web page needs 100 services, how often is it slow?'],
    ['K4', 'tiers/tiers-update', 'Must an update wait for every replica?'],
    ['K3', 'tiers/tiers-stale', 'What if an update does not wait for the replicas?'],
  ]),
  ...chapter('Replication', [
    ['K5', 'quorum/quorum-order-lost', 'Do all replicas apply updates in the same order?'],
    ['K5', 'quorum/quorum-order-kept', 'Do version numbers keep the updates in order?'],
    ['K5', 'quorum/quorum-leader-lost', 'Is a write lost if the leader replies and then crashes?'],
    ['K5', 'quorum/quorum-leader-kept', 'What if the leader waits for a follower before it replies?'],
    ['K5', 'raft/raft-leader-kept', 'Does Raft lose a write when the leader crashes?'],
    ['K6', 'quorum/quorum-cap-stock', 'CAP: can we stay consistent during a network partition?'],
    ['K6', 'quorum/quorum-cap-views', 'What if we choose availability during the partition?'],
  ]),
  ...chapter('MapReduce', [
    ['K7,R3', 'mapreduce/mapreduce-word-count', 'How can many machines count the words of one text?'],
    ['K8', 'threads/threads-counter', 'Two threads each add 1 to a counter. Is the result 2?'],
    ['K8', 'threads/threads-counter-lock', 'What if the two threads use a lock?'],
    ['K8', 'threads/threads-philosophers', 'Can the five dining philosophers deadlock?'],
    ['K8', 'threads/threads-philosophers-right', 'What if one philosopher takes the right-hand fork first?'],
    ['K8', 'threads/threads-master', 'Can a race condition occur without shared memory?'],
    ['R1', 'mapreduce/mapreduce-pairs', 'How does the shuffle group values by key?'],
    ['R2', 'mapreduce/mapreduce-pairs-combined', 'What changes if the job uses a combiner?'],
    ['R4', 'mapreduce/mapreduce-worker-crash', 'Which tasks must run again when a worker crashes?'],
    ['R5', 'mapreduce/mapreduce-text-file', 'When can a reducer start?'],
    ['R6', 'mapreduce/mapreduce-overview', 'What are the six steps of a MapReduce job?'],
    ['R7', 'mapreduce/scan', 'When is a sequential scan faster than random access?'],
  ]),
  ...chapter('HDFS', [
    ['H1', 'mapreduce/mapreduce-hdfs-write', 'Where does HDFS place the three replicas of a block?'],
    ['H2', 'mapreduce/mapreduce-hdfs-read', 'How does a client read a file from HDFS?'],
    ['H3', 'mapreduce/mapreduce-hdfs-silent', 'When datanodes crash, which block does HDFS copy first?'],
    ['H4', 'mapreduce/mapreduce-hdfs-cluster', 'Which processes run on each machine of a Hadoop cluster?'],
  ]),
  ...chapter('The whole stack', [
    ['H4,R4', 'stack/stack-machine-dies', 'How does each layer react when a machine crashes?'],
  ]),
]

export const lectures: readonly Lecture[] = [
  { ...LECTURE_1, stops: LECTURE_1_STOPS },
  { ...LECTURE_2, stops: LECTURE_2_STOPS },
]

/** Returns the URL path of a lecture item, such as `/chord/chord-join-50`. */
export function formatLectureItemPath({ place }: Pick<LectureItemSpec, 'place'>): string {
  return ['', place.lab, place.name, ...(place.rest ? [place.rest] : [])].join('/')
}

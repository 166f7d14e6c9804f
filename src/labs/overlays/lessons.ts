import type { LabLessons, Lesson, LessonLink, LessonSuggestion } from '../lesson.ts'

const scenarioPath = (name: string) => `/overlays/overlays-${name}`
const createDestination = (title: string, name: string): LessonLink => ({ title, path: scenarioPath(name) })

const RAFT: LessonLink = { title: 'Raft', path: '/raft' }

const CAN_PAPER = 'Ratnasamy et al., 2001'
const PASTRY_PAPER = 'Rowstron and Druschel, 2001'
const TAPESTRY_PAPER = 'Zhao et al., 2004'
const KADEMLIA_PAPER = 'Maymounkov and Mazières, 2002'

const compareLarge = (question: string): LessonSuggestion => ({
  question,
  label: 'Compare with 1,000 nodes',
  path: '/overlays/compare/nodes=1000&key=rose',
})

const crashHalf = (dht: string): LessonSuggestion => ({
  question: `How many ${dht} lookups still succeed if half of the nodes crash?`,
  label: 'Crash half of 1,000 nodes',
  path: '/overlays/compare/nodes=1000&fail=50&key=rose',
})

const byScenario: Readonly<Record<string, Lesson>> = {
  'overlays-can-lookup': {
    subject: 'Routing in CAN',
    source: 'slide 12',
    summary:
      'Each CAN node owns one zone and knows only its neighbors. A lookup moves from zone to zone, so the routing tables are small but the paths are long.',
    suggestion: {
      question: 'Where does a new node get its zone?',
      label: 'Add node 27',
      path: scenarioPath('can-join'),
    },
    next: createDestination('Pastry', 'pastry-lookup'),
  },
  'overlays-can-join': {
    subject: 'Joining CAN',
    source: CAN_PAPER,
    summary:
      'A new node takes half of an existing zone, with the keys in that half. Only the nodes around that zone update their neighbor lists.',
    suggestion: compareLarge('How long do the paths in CAN get when many more nodes join?'),
    next: createDestination('A crash in CAN', 'can-failure'),
  },
  'overlays-can-failure': {
    subject: 'A crash in CAN',
    source: CAN_PAPER,
    summary:
      'A lookup can avoid a crashed node by using another neighbor. The zone of the crashed node has no owner until a neighbor takes it over.',
    suggestion: crashHalf('CAN'),
    next: createDestination('Pastry', 'pastry-lookup'),
  },
  'overlays-pastry-lookup': {
    subject: 'Routing in Pastry',
    source: 'slide 12',
    summary:
      'Each hop in Pastry matches one more digit of the key, so a lookup takes O(log N) hops. The leaf set finds the numerically closest node at the end.',
    suggestion: {
      question: 'What if node 29, the first hop, has crashed?',
      label: 'Crash node 29',
      path: scenarioPath('pastry-failure'),
    },
    next: createDestination('Tapestry', 'tapestry-lookup'),
  },
  'overlays-pastry-join': {
    subject: 'Joining Pastry',
    source: PASTRY_PAPER,
    summary:
      'A new node routes a message to its own ID. It copies routing table rows from the nodes on that path, and gets its leaf set from the last node.',
    suggestion: compareLarge('How large does a Pastry routing table get when many more nodes join?'),
    next: createDestination('A crash in Pastry', 'pastry-failure'),
  },
  'overlays-pastry-failure': {
    subject: 'A crash in Pastry',
    source: PASTRY_PAPER,
    summary:
      'If a routing table entry has crashed, Pastry uses another node that is closer to the key. Later, repair replaces the entry with a live node.',
    suggestion: crashHalf('Pastry'),
    next: createDestination('Tapestry', 'tapestry-lookup'),
  },
  'overlays-tapestry-lookup': {
    subject: 'Locating objects in Tapestry',
    source: 'slide 12',
    summary:
      'In Tapestry, an object stays on its server. The server leaves pointers on the path to the object’s root, and a read follows the first pointer that it meets.',
    suggestion: {
      question: 'Can a read still find an object after its root crashes?',
      label: 'Crash a root',
      path: scenarioPath('tapestry-failure'),
    },
    next: createDestination('Kademlia', 'kademlia-lookup'),
  },
  'overlays-tapestry-join': {
    subject: 'Joining Tapestry',
    source: TAPESTRY_PAPER,
    summary:
      'A new node can become the root of existing objects. It receives the pointers to these objects, but the objects stay on their servers.',
    suggestion: compareLarge('How many hops does Tapestry need when many more nodes join?'),
    next: createDestination('A crash in Tapestry', 'tapestry-failure'),
  },
  'overlays-tapestry-failure': {
    subject: 'A crash in Tapestry',
    source: TAPESTRY_PAPER,
    summary:
      'When a root crashes, its pointers are lost but the objects are not. Reads succeed again after the server republishes the object to the new root.',
    suggestion: crashHalf('Tapestry'),
    next: createDestination('Kademlia', 'kademlia-lookup'),
  },
  'overlays-kademlia-lookup': {
    subject: 'Routing in Kademlia',
    source: 'slide 12',
    summary:
      'A Kademlia node queries several nodes in parallel and learns of nodes ever closer to the key by XOR distance. It stores the key on the k closest nodes.',
    suggestion: {
      question: 'Can key 20 still be read if one of its two replicas is lost?',
      label: 'Crash node 21',
      path: scenarioPath('kademlia-failure'),
    },
    next: RAFT,
  },
  'overlays-kademlia-join': {
    subject: 'Joining Kademlia',
    source: KADEMLIA_PAPER,
    summary:
      'Kademlia needs no join message. The new node fills its k-buckets with ordinary lookups, and the nodes that it queries learn about it.',
    suggestion: compareLarge('How many contacts does a Kademlia node keep when many more nodes join?'),
    next: createDestination('A crash in Kademlia', 'kademlia-failure'),
  },
  'overlays-kademlia-failure': {
    subject: 'A crash in Kademlia',
    source: KADEMLIA_PAPER,
    summary:
      'Replicas and parallel queries let a read succeed without waiting for the crashed node. Republishing then restores k replicas of the key.',
    suggestion: crashHalf('Kademlia'),
    next: RAFT,
  },
}

export const overlayLessons: LabLessons = {
  byScenario,
  fallback: { suggestion: compareLarge('Which DHT needs the fewest hops in a large network?'), next: RAFT },
}

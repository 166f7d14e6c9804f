import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import type { ChordConfig } from '../../protocols/chord/config.ts'
import { usePlayer } from '../../store/player/player.ts'
import { performAction } from '../../store/session/performAction.ts'
import type { LabLessons, LessonLink } from '../lesson.ts'
import { editConfigAndShowOutcome } from '../showOutcome.ts'
import { editChordScenario } from './typedRun.ts'

const scenario = (title: string, name: string): LessonLink => ({ title, path: `/chord/chord-${name}` })
const FINGER_TABLES = scenario('Finger tables', 'fingers-80')
const MESOS: LessonLink = { title: 'Mesos', path: '/mesos' }

const play =
  (...actions: ScenarioAction[]) =>
  () => {
    if (performAction(actions)) usePlayer.getState().play()
  }

const BREAK_THE_RING = {
  question: 'Can you break a ring that has successor lists with a single crash?',
  label: 'Start the challenge',
  path: '/chord/chord-challenge-no-ring',
}

export const chordLessons: LabLessons = {
  byScenario: {
    'chord-key-mapping': {
      subject: 'Consistent hashing',
      source: 'slide 10',
      summary:
        'Each key is stored on the first node at or after the key’s identifier. Every node applies this rule, so Chord needs no central directory.',
      suggestion: {
        question: 'Which of the two keys moves if node 63 joins?',
        label: 'Add node 63',
        run: play({ do: 'join', node: 63, via: 58 }, { do: 'stabilize', node: 63 }, { do: 'stabilize', node: 58 }),
      },
      next: scenario('Lookups', 'lookup-37'),
    },
    'chord-lookup-37': {
      subject: 'Lookups',
      source: 'slide 13',
      summary:
        'A lookup follows successor pointers until it reaches the key’s owner. This is correct but slow, because each hop advances by only one node.',
      suggestion: {
        question: 'How many hops does the same lookup take with shortcuts, called fingers?',
        label: 'Repeat with fingers',
        run: play({ do: 'lookup', from: 4, key: 37, routing: 'finger' }),
      },
      next: scenario('Joining the ring', 'join-50'),
    },
    'chord-join-50': {
      subject: 'Joining the ring',
      source: 'slides 15 to 28',
      summary: 'A new node only has to find its successor. Periodic stabilization then corrects the other pointers.',
      suggestion: {
        question: 'If notify(50) is lost, does node 58 ever learn about node 50?',
        label: 'Replay with a lost message',
        path: '/chord/chord-lost-notify',
      },
      next: FINGER_TABLES,
    },
    'chord-lost-notify': {
      subject: 'Stabilization',
      source: 'slide 14',
      summary: 'Every node repeats stabilization periodically. A lost notify message therefore only delays the join.',
      suggestion: {
        question: 'Can you drop messages so that node 58 does not learn about node 50?',
        label: 'Start the challenge',
        path: '/chord/chord-challenge-unheard',
      },
      next: FINGER_TABLES,
    },
    'chord-fingers-80': {
      subject: 'Finger tables',
      source: 'slide 29',
      summary:
        'Each finger starts twice as far from its node as the previous finger. A few fingers therefore reach across the whole ring.',
      suggestion: {
        question: 'Which finger does node 80 use to look up key 42?',
        label: 'Look up key 42',
        run: play({ do: 'lookup', from: 80, key: 42 }),
      },
      next: scenario('Fast lookups', 'lookup-54'),
    },
    'chord-lookup-54': {
      subject: 'Lookups with fingers',
      source: 'Stoica et al. 2003',
      summary:
        'Each node forwards a lookup to its closest finger before the key. The remaining distance shrinks quickly, so the lookup needs only 3 hops.',
      suggestion: {
        question: 'Which nodes does the same lookup visit without fingers?',
        label: 'Repeat without fingers',
        run: play({ do: 'lookup', from: 8, key: 54, routing: 'successor' }),
      },
      next: scenario('Fingers vs. successors', 'lookup-42'),
    },
    'chord-lookup-42': {
      subject: 'Fingers vs. successors',
      source: 'slide 29',
      summary:
        'Both lookups find node 45. Successor pointers make a lookup correct, and fingers make it faster: 3 hops instead of 5.',
      suggestion: {
        question: 'How many hops does node 96 need to reach key 60, almost a full circle away?',
        label: 'Look up key 60',
        run: play({ do: 'lookup', from: 96, key: 60, routing: 'finger' }),
      },
      next: scenario('A large ring', '4096-nodes'),
    },
    'chord-64-nodes': {
      subject: 'Lookups without fingers',
      source: 'slides 11 and 12',
      summary:
        'With successor pointers only, a lookup visits half of the nodes on average. This lookup took 37 hops in a ring of 64 nodes.',
      suggestion: {
        question: 'How many hops does the same lookup take with shortcuts, called fingers?',
        label: 'Repeat with fingers',
        run: play({ do: 'lookup', from: 15, key: 600, routing: 'finger' }),
      },
      next: FINGER_TABLES,
    },
    'chord-4096-nodes': {
      subject: 'Lookups in a large ring',
      source: 'Stoica et al. 2003',
      summary:
        'Each hop roughly halves the distance to the key, so 7 hops are enough among 4,096 nodes. If a finger has crashed, the lookup uses another finger.',
      suggestion: {
        question: 'How does the number of hops grow with the number of nodes?',
        label: 'Open the experiments',
        path: '/chord/experiments',
      },
      next: scenario('Successor lists', 'half-fails'),
    },
    'chord-half-fails': {
      subject: 'Successor lists',
      source: 'slide 30',
      summary:
        'A node stays connected while one node in its successor list is alive. With lists of 10 nodes, both lookups succeed after half of the nodes crash.',
      suggestion: {
        question: 'How many lookups still succeed if each node keeps only 2 successors?',
        label: 'Use 2 successors',
        run: () => editConfigAndShowOutcome<ChordConfig>('the successor list', { successors: 2 }),
      },
      next: scenario('Replication', 'replicas-15'),
    },
    'chord-successor-lists': {
      subject: 'Successor lists',
      source: 'slide 30',
      summary:
        'A node builds its successor list from its successor’s list. Stabilization therefore removes a crashed node from every list.',
      suggestion: {
        question: 'How long must the lists be if half of the nodes crash?',
        label: 'Compare list lengths',
        path: '/chord/lookup-success',
      },
      next: scenario('Replication', 'replicas-15'),
    },
    'chord-replicas-15': {
      subject: 'Replication',
      source: 'slides 31 and 32',
      summary:
        'A key is replicated on its owner’s successors. When the owner crashes, the next node already has the key and creates a new replica.',
      suggestion: {
        question: 'Can key 14 still be read if its new owner, node 20, crashes too?',
        label: 'Crash node 20 and read',
        run: play({ do: 'crash', node: 20 }, { do: 'get', from: 4, key: 14 }),
      },
      next: scenario('Virtual nodes', 'virtual-nodes'),
    },
    'chord-virtual-nodes': {
      subject: 'Virtual nodes',
      source: 'Stoica et al. 2003',
      summary:
        'Each machine runs several virtual nodes, so it owns several small key ranges. More virtual nodes spread the keys more evenly.',
      suggestion: {
        question: 'Machine A has 72 of the 200 keys. How many does it have with 16 virtual nodes per machine?',
        label: 'Use 16 virtual nodes',
        // Restart at step 0. At the end of the run, the lesson's summary would appear and push the "Keys per machine"
        // chart out of the sidebar.
        run: () =>
          editChordScenario('virtual nodes', (old) => ({ ...old, config: { ...old.config, virtualNodes: 16 } }), 0),
      },
      next: MESOS,
    },
    'chord-broken-two-rings': {
      subject: 'Bugs in the original protocol',
      source: 'Zave 2012',
      summary:
        'In the original protocol, a join can push a live node out of a successor list. Two crashes then split the ring into two rings.',
      suggestion: {
        question: 'Can more stabilization merge the two rings?',
        label: 'Stabilize all nodes',
        run: play({ do: 'maintain', rounds: 1 }),
      },
      next: scenario('The corrected protocol', 'broken-two-rings-corrected'),
    },
    'chord-broken-two-rings-corrected': {
      subject: 'The corrected protocol',
      source: 'Zave 2017',
      summary:
        'A node rebuilds its whole successor list whenever its successor changes. Nodes 25 and 60 stay in each other’s lists, so the ring does not split.',
      suggestion: {
        question: 'Nodes 25 and 60 still point to crashed nodes. Does stabilization correct that?',
        label: 'Stabilize all nodes',
        run: play({ do: 'maintain', rounds: 2 }),
      },
      next: scenario('A second bug', 'broken-no-ring'),
    },
    'chord-broken-no-ring': {
      subject: 'Bugs in the original protocol',
      source: 'Zave 2012',
      summary:
        'In the original protocol, a node accepts a new successor without checking that it is alive. A single crash can therefore break the ring.',
      suggestion: BREAK_THE_RING,
      next: scenario('The corrected protocol', 'broken-no-ring-corrected'),
    },
    'chord-broken-no-ring-corrected': {
      subject: 'The corrected protocol',
      source: 'Zave 2017',
      summary:
        'A node contacts a new successor before accepting it. A crashed node does not reply, so the ring survives.',
      suggestion: {
        question: 'Where do the three versions of Chord behave differently?',
        label: 'Compare the versions',
        path: '/chord/variants',
      },
      next: MESOS,
    },
  },
  fallback: { suggestion: BREAK_THE_RING, next: FINGER_TABLES },
}

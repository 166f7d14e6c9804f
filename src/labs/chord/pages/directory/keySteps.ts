import { computeDirectoryPageFacts } from '../../../../experiments/chord/pages/directory/facts.ts'
import { checksFromExpectedValues } from '../../../expectFacts.ts'
import type { LabPageKeySteps } from '../../../lab.ts'

/**
 * The key steps of the directory page. They show which keys move when a node joins or leaves, and what happens when a
 * central directory crashes.
 */
export const directoryPageKeySteps: LabPageKeySteps = {
  beats: [
    {
      rest: 'keys/32/1/14/0/+50-15',
      claim:
        'On the left, *modulo hashing* picks a node from key mod M, for M nodes. On the right, consistent hashing places the keys on a ring.',
      check: checksFromExpectedValues({ nodes: 8, keys: 32, 'modulo.node': 7 }),
      question: 'How many of the 32 keys must move when a ninth node joins?',
    },
    {
      rest: 'keys/32/1/14/1/+50-15',
      claim: 'A ninth node joins. Modulo hashing moves 27 of the 32 keys, but *consistent hashing moves only 4*.',
      check: checksFromExpectedValues({ nodes: 9, 'modulo.moved': 27, 'ring.moved': 4 }),
      notes:
        'When the number of nodes changes, the remainder of almost every key changes. On the ring, the new node takes keys only from its successor.',
    },
    {
      rest: 'keys/32/1/14/2/+50-15',
      claim:
        'One node leaves. Modulo hashing again moves 27 keys, but consistent hashing moves *only that node’s 2 keys*.',
      check: checksFromExpectedValues({ 'modulo.moved': 27, 'ring.moved': 2 }),
    },
    {
      rest: 'keys/64/1/14/1/+50-15',
      claim:
        'Now there are 64 keys, and a node joins. Modulo hashing moves 56 keys, but *consistent hashing moves only 6*.',
      check: checksFromExpectedValues({ keys: 64, 'modulo.moved': 56, 'ring.moved': 6 }),
    },
    {
      rest: 'queries/8/directory/none',
      claim: 'A central directory lists all 256 nodes. Every query must contact it, so it is a *hot spot*.',
      check: checksFromExpectedValues({ 'directory.entries': 256, 'directory.busiest': 1 }),
      question: 'What happens if the directory crashes?',
    },
    {
      rest: 'queries/8/directory/crashed',
      claim:
        'The directory is a *single point of failure*: when it crashes, no query is answered, although all nodes are up.',
      check: checksFromExpectedValues({ 'directory.answered': 0 }),
      notes:
        'The lookup service must therefore be distributed. Ask the class how many other nodes each node needs to know.',
    },
    {
      rest: 'queries/8/fingers/none',
      claim:
        'With finger tables, an average query takes only 4.8 hops among 256 nodes. For M nodes, it takes *O(log M) hops*.',
      check: checksFromExpectedValues({
        'directory.entries': 256,
        'successors.steps': 127,
        'fingers.entries': 8.6,
        'fingers.steps': 4.8,
      }),
      question: 'How do these numbers change with twice as many nodes?',
      notes:
        'With 256 nodes, a node has 8.6 routing entries on average. Doubling the number of nodes adds only one entry and half a hop. There is no hot spot: the busiest node handles 8% of the queries. With successors only, a query takes 127 hops.',
    },
  ],
  draw: async (...of) => (await import('./drawThumbnail.tsx')).drawDirectoryThumbnail(...of),
  facts: computeDirectoryPageFacts,
}

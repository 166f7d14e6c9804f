import { computeDhtComparisonFacts } from '../../../../experiments/overlays/pages/compare/facts.ts'
import { dhtComparisonUrlCodec } from '../../../../experiments/overlays/pages/compare/urlState.ts'
import { checksFromExpectedValues } from '../../../expectFacts.ts'
import type { LabPageKeySteps } from '../../../lab.ts'

/** A step number beyond the end of any lookup. It is clamped to the last step. */
const LAST_STEP = 9999

/**
 * The steps of the guided tour through the comparison page: first what the five DHTs have in common, then the costs of
 * each.
 */
export const dhtComparisonKeySteps: LabPageKeySteps = {
  beats: [
    {
      rest: dhtComparisonUrlCodec.formatWith({}),
      claim: 'Five DHTs have the same 16 nodes and look up key 40. Each DHT *arranges the IDs in its own way*.',
      check: checksFromExpectedValues({ 'chord.key': '40', 'pastry.key': '220', 'kademlia.key': '101000' }),
      notes: 'Key 40 is the hash of “tulip”. In all five DHTs, a node knows only some of the other nodes.',
    },
    {
      rest: dhtComparisonUrlCodec.formatWith({ step: 1 }),
      claim: 'Each lookup moves to a node that is closer to the key, but *each DHT measures distance differently*.',
      check: checksFromExpectedValues({
        'chord.distance': 15,
        'can.distance': 13,
        'pastry.distance': 1,
        'kademlia.distance': 6,
      }),
      question: 'Will all five lookups end at the same node?',
    },
    {
      rest: dhtComparisonUrlCodec.formatWith({ step: LAST_STEP }),
      claim:
        'Four lookups end at node 43, but *the CAN lookup ends at node 12*. All are correct: each DHT assigns keys by its own rule.',
      check: checksFromExpectedValues({
        'chord.owner': 43,
        'pastry.owner': 43,
        'tapestry.owner': 43,
        'kademlia.owner': 43,
        'can.owner': 12,
        'can.isRight': true,
      }),
      question: 'How many hops will a lookup take with 1,000 nodes?',
    },
    {
      rest: dhtComparisonUrlCodec.formatWith({ nodes: 1000, key: 'rose', step: LAST_STEP }),
      claim:
        'With 1,000 nodes, a lookup takes about *13 hops* in CAN and *2 hops* in Kademlia, where each node knows many more nodes.',
      check: checksFromExpectedValues({
        'can.mean.entries': 5,
        'can.mean.hops': 13,
        'kademlia.mean.entries': 63,
        'kademlia.mean.hops': 2,
      }),
      notes:
        'On average, a CAN node knows 5 nodes and a Kademlia node knows 63. Larger routing tables give shorter paths. However, Kademlia queries several nodes per hop, so compare the message counts too.',
    },
    {
      rest: dhtComparisonUrlCodec.formatWith({ nodes: 1000, fail: 50, key: 'rose', step: LAST_STEP }),
      claim:
        'Half of the nodes crash. Before any repair, *98%* of the lookups are correct in Chord, but only *3%* in CAN.',
      check: checksFromExpectedValues({ 'chord.mean.right': 98, 'can.mean.right': 3 }),
      notes:
        'About half of CAN’s space now has no owner. Most lookups for keys in the other half also fail. A CAN node has few neighbors, so often no live neighbor is closer to the key. The CAN paper describes remedies, but these lookups do not use them.',
    },
  ],
  facts: computeDhtComparisonFacts,
  draw: async (...of) => (await import('./drawThumbnail.tsx')).drawDhtComparisonThumbnail(...of),
}

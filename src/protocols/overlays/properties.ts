import {
  holdsUnless,
  NOT_APPLICABLE,
  type Property,
  type PropertySuite,
  propertySuite,
  type Verdict,
  vacuous,
} from '../../engine/explore/property.ts'
import type { Answer } from '../dht/answers.ts'
import { ascending, type Id } from '../dht/identifiers.ts'
import { OVERLAYS } from './byName.ts'
import { Census, censusOf } from './census.ts'
import type { OverlayName } from './config.ts'
import { isWrong } from './judge.ts'
import { milestones } from './milestones.ts'
import type { TableProperty } from './overlay.ts'
import type { Peer } from './peer.ts'

const OF_TABLES: readonly (Property & { readonly name: TableProperty })[] = [
  {
    name: 'ZonesTile',
    label: 'Each point has one owner',
    meaning: 'Every point lies in the zone of exactly one live node (Ratnasamy et al. 2001, section 2).',
    kind: 'eventually',
  },
  {
    name: 'NeighboursAgree',
    label: 'Neighbor lists are correct',
    meaning:
      'Every node lists exactly the live nodes whose zones border its own, and knows their current zones.',
    kind: 'eventually',
    restored: milestones.neighborsRepaired(),
  },
  {
    name: 'LeafSetsRight',
    label: 'Leaf sets are correct',
    meaning:
      'Every leaf set contains the numerically closest live nodes on both sides (Rowstron and Druschel 2001, section 2.1).',
    kind: 'eventually',
    restored: milestones.leafSetsRepaired(),
  },
  {
    name: 'NoFalseHoles',
    label: 'No table entry is missing',
    meaning:
      'A routing table entry has no live node only if no live node has that entry’s prefix (Zhao et al. 2004, section III).',
    kind: 'eventually',
    restored: milestones.tablesRepaired(),
  },
  {
    name: 'OneRoot',
    label: 'Each object has one root',
    meaning: 'Routing toward an object’s ID ends at the same root node, wherever it starts.',
    kind: 'eventually',
  },
  {
    name: 'BucketsInRange',
    label: 'Contacts are in the right bucket',
    meaning:
      'Bucket i holds only contacts at an XOR distance of at least 2^i and less than 2^(i+1), and at most k of them unless it is in the nearest subtree (Maymounkov and Mazières 2002, sections 2.2 and 2.4).',
    kind: 'always',
  },
  {
    name: 'BucketsCover',
    label: 'Buckets cover all ranges',
    meaning:
      'Every bucket has a live contact if its ID range contains a live node, so a lookup can always get one bit closer to the key.',
    kind: 'eventually',
    restored: milestones.bucketsRepaired(),
  },
  {
    name: 'NearestSubtreeKnown',
    label: 'Nearest subtree is known',
    meaning:
      'Every node knows all live nodes in the smallest subtree around it that has at least k nodes (Maymounkov and Mazières 2002, section 2.4).',
    kind: 'eventually',
  },
]

/** A property by the nodes that stand in its way, or by why there is no verdict. */
type Judged = Property & { readonly against: (census: Census) => ReadonlySet<Id> | Verdict }

const NOBODY = vacuous('no live nodes')

const PROPERTIES: readonly Judged[] = [
  ...OF_TABLES.map(
    (property): Judged => ({
      ...property,
      against(census) {
        if (!census.overlay.properties.includes(property.name)) return NOT_APPLICABLE
        if (property.name === 'OneRoot' && !census.stored.hasKeys) return vacuous('no objects')
        return census.members.size === 0 ? NOBODY : census.faulty(property.name)
      },
    }),
  ),
  {
    name: 'NoDeadEntries',
    label: 'Tables list only live nodes',
    meaning: 'No routing table contains a node that has crashed or is not a member.',
    kind: 'eventually',
    against: (census) => (census.members.size === 0 ? NOBODY : census.faulty('NoDeadEntries')),
  },
  {
    name: 'KeysAtOwners',
    offenderNoun: 'key',
    label: 'Keys are at their owners',
    meaning: 'For every key stored on a live node, the responsible node has the key or a pointer to it.',
    kind: 'eventually',
    against: (census) => (census.stored.hasKeys ? new Set(census.stored.strays) : vacuous('no keys')),
  },
  {
    name: 'KeysReplicated',
    offenderNoun: 'key',
    label: 'Keys are on k closest nodes',
    meaning:
      'Each of the k live nodes closest to a stored key has its latest value (Maymounkov and Mazières 2002, section 2.5).',
    kind: 'eventually',
    against({ truth, stored }) {
      if (truth.holdersOf === undefined) return NOT_APPLICABLE
      return stored.hasKeys ? new Set(stored.missingReplicas) : vacuous('no keys')
    },
  },
  {
    name: 'NoKeyLost',
    offenderNoun: 'key',
    label: 'No key is lost',
    meaning:
      'Every stored key is still on a live node; repair cannot restore a key that only crashed nodes have.',
    kind: 'eventually',
    against: ({ stored: { hasKeys, missed } }) =>
      hasKeys || missed.length > 0 ? new Set(missed) : vacuous('no keys'),
  },
  {
    name: 'AnswersRight',
    label: 'Lookups are correct',
    meaning:
      'Every lookup returns the live node that is responsible for the key when the reply arrives; in Tapestry and Kademlia, a read may end at any replica.',
    kind: 'always',
    isViolationPermanent: true,
    against({ world: { operations } }) {
      const hasAnswers = operations.some(
        ({ result }) => result !== undefined && (result as Answer).owner !== null,
      )
      return hasAnswers
        ? new Set(operations.filter(isWrong).map((one) => one.node as Id))
        : vacuous('no lookups yet')
    },
  },
]

export const overlayProperties: PropertySuite<Peer> = propertySuite(
  (world) => new Census(world),
  PROPERTIES.map(({ against, ...property }) => ({
    ...property,
    check(census: Census) {
      const found = against(census)
      return 'holds' in found ? found : holdsUnless(ascending(found))
    },
  })),
  (world) => ({
    sent() {},
    ended() {},
    verdicts() {
      const census = censusOf(world)
      return PROPERTIES.map(({ against }) => against(census)).map((found) =>
        'holds' in found ? found : { holds: found.size === 0 },
      )
    },
  }),
)

/** The properties that belong to the other overlays. */
export const foreignProperties = (overlay: OverlayName): string[] => [
  ...OF_TABLES.map(({ name }) => name).filter((name) => !OVERLAYS[overlay].properties.includes(name)),
  ...(overlay === 'kademlia' ? [] : ['KeysReplicated']),
]

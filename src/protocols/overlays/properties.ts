import {
  createPropertySuite,
  holdsUnless,
  type Property,
  type PropertySuite,
  type PropertyVerdict,
  VERDICT_NOT_APPLICABLE,
  vacuousVerdict,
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
      'The neighbor list of every node contains exactly the live nodes whose zones touch its own zone, with up-to-date zone borders.',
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
      'If any live node has the prefix of a routing table entry, that entry contains a live node (Zhao et al. 2004, section III).',
    kind: 'eventually',
    restored: milestones.tablesRepaired(),
  },
  {
    name: 'OneRoot',
    label: 'Each object has one root',
    meaning: 'All routes toward an object’s ID end at the same node, the root, no matter where they start.',
    kind: 'eventually',
  },
  {
    name: 'BucketsInRange',
    label: 'Contacts are in the right bucket',
    meaning:
      'Every contact in bucket i has an XOR distance of at least 2^i and less than 2^(i+1). A bucket holds at most k contacts, except for the buckets closest to the node’s own ID (Maymounkov and Mazières 2002, sections 2.2 and 2.4).',
    kind: 'always',
  },
  {
    name: 'BucketsCover',
    label: 'Buckets cover all ranges',
    meaning:
      'If the ID range of a bucket contains a live node, the bucket has a live contact. A lookup can then always get one bit closer to the key.',
    kind: 'eventually',
    restored: milestones.bucketsRepaired(),
  },
  {
    name: 'NearestSubtreeKnown',
    label: 'Nodes know their nearest subtree',
    meaning:
      'Every node knows all live nodes in its nearest subtree. This is the smallest part of the ID tree around the node with at least k nodes (Maymounkov and Mazières 2002, section 2.4).',
    kind: 'eventually',
  },
]

/**
 * A property with a check, `against`, that returns the violating nodes or a verdict that says why the property does not
 * apply.
 */
type Judged = Property & { readonly against: (census: Census) => ReadonlySet<Id> | PropertyVerdict }

const NOBODY = vacuousVerdict('no live nodes')

const PROPERTIES: readonly Judged[] = [
  ...OF_TABLES.map(
    (property): Judged => ({
      ...property,
      against(census) {
        if (!census.overlay.properties.includes(property.name)) return VERDICT_NOT_APPLICABLE
        if (property.name === 'OneRoot' && !census.keyStatus.hasKeys) return vacuousVerdict('no objects')
        return census.members.size === 0 ? NOBODY : census.violatorsOf(property.name)
      },
    }),
  ),
  {
    name: 'NoDeadEntries',
    label: 'Tables list only live nodes',
    meaning: 'No routing table contains a node that has crashed or is not a member.',
    kind: 'eventually',
    against: (census) => (census.members.size === 0 ? NOBODY : census.violatorsOf('NoDeadEntries')),
  },
  {
    name: 'KeysAtOwners',
    offenderNoun: 'key',
    label: 'Keys are on the responsible nodes',
    meaning: 'If a key exists on any live node, the node responsible for that key has the key or a pointer to it.',
    kind: 'eventually',
    against: (census) =>
      census.keyStatus.hasKeys ? new Set(census.keyStatus.misplacedKeyHolders) : vacuousVerdict('no keys'),
  },
  {
    name: 'KeysReplicated',
    offenderNoun: 'key',
    label: 'Keys are on the k closest nodes',
    meaning:
      'Each of the k live nodes closest to a stored key has its latest value (Maymounkov and Mazières 2002, section 2.5).',
    kind: 'eventually',
    against({ groundTruth, keyStatus }) {
      if (groundTruth.holdersOf === undefined) return VERDICT_NOT_APPLICABLE
      return keyStatus.hasKeys ? new Set(keyStatus.missingReplicas) : vacuousVerdict('no keys')
    },
  },
  {
    name: 'NoKeyLost',
    offenderNoun: 'key',
    label: 'No key is lost',
    meaning:
      'Every stored key is still on at least one live node. If all nodes with a key crash, repair cannot restore it.',
    kind: 'eventually',
    against: ({ keyStatus: { hasKeys, lostKeyHolders } }) =>
      hasKeys || lostKeyHolders.length > 0 ? new Set(lostKeyHolders) : vacuousVerdict('no keys'),
  },
  {
    name: 'AnswersRight',
    label: 'Lookups are correct',
    meaning:
      'Every lookup returns the live node that is responsible for the key at the time of the reply. In Tapestry and Kademlia, a read may return any replica.',
    kind: 'always',
    isViolationPermanent: true,
    against({ world: { operations } }) {
      const hasAnswers = operations.some(({ result }) => result !== undefined && (result as Answer).owner !== null)
      return hasAnswers
        ? new Set(operations.filter(isWrong).map((one) => one.node as Id))
        : vacuousVerdict('no lookups yet')
    },
  },
]

export const overlayProperties: PropertySuite<Peer> = createPropertySuite(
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

/** Returns the names of the properties that apply only to other overlays. */
export const foreignProperties = (overlay: OverlayName): string[] => [
  ...OF_TABLES.map(({ name }) => name).filter((name) => !OVERLAYS[overlay].properties.includes(name)),
  ...(overlay === 'kademlia' ? [] : ['KeysReplicated']),
]

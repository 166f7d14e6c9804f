import {
  createPropertySuite,
  createVerdictFromViolations,
  nothingToCheckVerdict,
  type Property,
  type PropertySuite,
  type PropertyVerdict,
  VERDICT_NOT_APPLICABLE,
} from '../../engine/checker/property.ts'
import { namesOfItems, withoutItems } from '../../engine/text/collections.ts'
import { type DhtId, sortIdsAscending } from '../dht/identifiers.ts'
import type { DhtLookupResult } from '../dht/lookupResults.ts'
import { hasWrongOverlayLookupResult } from './checkAnswer.ts'
import type { OverlayName } from './config.ts'
import { GlobalViewOfOverlay, getOverlayGlobalView } from './globalView.ts'
import type { RoutingTableInvariantName } from './overlay.ts'
import { OVERLAYS_BY_NAME } from './overlaysByName.ts'
import type { OverlayNodeState } from './peer.ts'

const TABLE_PROPERTIES: readonly (Property & { readonly name: RoutingTableInvariantName })[] = [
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
  },
  {
    name: 'LeafSetsRight',
    label: 'Leaf sets are correct',
    meaning:
      'Every leaf set contains the numerically closest live nodes on both sides (Rowstron and Druschel 2001, section 2.1).',
    kind: 'eventually',
  },
  {
    name: 'NoFalseHoles',
    label: 'No table entry is missing',
    meaning:
      'If any live node has the prefix of a routing table entry, that entry contains a live node (Zhao et al. 2004, section III).',
    kind: 'eventually',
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
    violationLabel: 'A bucket is too full or has a wrong contact',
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
 * A property with its check. `checkView` returns the nodes that violate the property, or a verdict that says why the
 * property cannot be checked.
 */
type CheckedProperty = Property & {
  readonly checkView: (view: GlobalViewOfOverlay) => ReadonlySet<DhtId> | PropertyVerdict
}

const NO_LIVE_NODES = nothingToCheckVerdict('no live nodes')
const NO_KEYS = nothingToCheckVerdict('no keys')

const PROPERTIES: readonly CheckedProperty[] = [
  ...TABLE_PROPERTIES.map(
    (property): CheckedProperty => ({
      ...property,
      checkView(view) {
        if (!view.overlay.properties.includes(property.name)) return VERDICT_NOT_APPLICABLE
        if (property.name === 'OneRoot' && !view.keyStatus.hasKeys) return nothingToCheckVerdict('no objects')
        return view.members.size === 0 ? NO_LIVE_NODES : view.violatorsOf(property.name)
      },
    }),
  ),
  {
    name: 'NoDeadEntries',
    label: 'Tables list only live nodes',
    meaning: 'No routing table contains a node that has crashed or is not a member.',
    kind: 'eventually',
    checkView: (view) => (view.members.size === 0 ? NO_LIVE_NODES : view.violatorsOf('NoDeadEntries')),
  },
  {
    name: 'KeysAtOwners',
    offenderNoun: 'key',
    label: 'Keys are on the responsible nodes',
    meaning: 'If a key exists on any live node, the node responsible for that key has the key or a pointer to it.',
    kind: 'eventually',
    checkView: (view) => (view.keyStatus.hasKeys ? new Set(view.keyStatus.misplacedKeyHolders) : NO_KEYS),
  },
  {
    name: 'KeysReplicated',
    offenderNoun: 'key',
    label: 'Keys are on the k closest nodes',
    meaning:
      'Each of the k live nodes closest to a stored key has its latest value (Maymounkov and Mazières 2002, section 2.5).',
    kind: 'eventually',
    checkView({ groundTruth, keyStatus }) {
      if (groundTruth.holdersOf === undefined) return VERDICT_NOT_APPLICABLE
      return keyStatus.hasKeys ? new Set(keyStatus.missingReplicas) : NO_KEYS
    },
  },
  {
    name: 'NoKeyLost',
    offenderNoun: 'key',
    label: 'No key is lost',
    meaning:
      'Every stored key is still on at least one live node. If all nodes with a key crash, repair cannot restore it.',
    kind: 'eventually',
    checkView: ({ keyStatus: { hasKeys, lostKeyHolders } }) =>
      hasKeys || lostKeyHolders.length > 0 ? new Set(lostKeyHolders) : NO_KEYS,
  },
  {
    name: 'AnswersRight',
    label: 'Lookups are correct',
    violationLabel: 'A lookup returned the wrong node',
    meaning:
      'Every lookup returns the live node that is responsible for the key at the time of the reply. In Tapestry and Kademlia, a read may return any replica.',
    kind: 'always',
    isViolationPermanent: true,
    checkView({ world: { operations } }) {
      const hasAnswers = operations.some(
        ({ result }) => result !== undefined && (result as DhtLookupResult).owner !== null,
      )
      return hasAnswers
        ? new Set(operations.filter(hasWrongOverlayLookupResult).map((operation) => operation.node as DhtId))
        : nothingToCheckVerdict('no lookups yet')
    },
  },
]

export const overlayProperties: PropertySuite<OverlayNodeState> = createPropertySuite(
  (world) => new GlobalViewOfOverlay(world),
  PROPERTIES.map(({ checkView, ...property }) => ({
    ...property,
    check(view: GlobalViewOfOverlay) {
      const found = checkView(view)
      return 'holds' in found ? found : createVerdictFromViolations(sortIdsAscending(found))
    },
  })),
  (world) => ({
    sent() {},
    ended() {},
    verdicts() {
      const view = getOverlayGlobalView(world)
      return PROPERTIES.map(({ checkView }) => checkView(view)).map((found) =>
        'holds' in found ? found : { holds: found.size === 0 },
      )
    },
  }),
)

/** Returns the names of the properties that apply only to other overlays. */
export const inapplicableOverlayProperties = (overlay: OverlayName): string[] => [
  ...withoutItems(namesOfItems(TABLE_PROPERTIES), OVERLAYS_BY_NAME[overlay].properties),
  ...(overlay === 'kademlia' ? [] : ['KeysReplicated']),
]

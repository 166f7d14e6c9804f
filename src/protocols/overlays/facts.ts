import type { FactUnionFromTable, FactWithoutFields } from '../../engine/kernel/fact.ts'
import type { DhtFact } from '../dht/facts.ts'
import type { DhtContext } from '../dht/forwardingContext.ts'
import type { DhtId } from '../dht/identifiers.ts'
import type { DhtLookupResult } from '../dht/lookupResults.ts'
import type { DhtRequestTimeout } from '../dht/pendingRequests.ts'
import type { DhtNextHop } from '../dht/simulateLookup.ts'
import type { CanPoint, CanZone } from './can/zones.ts'
import type { OverlayName } from './config.ts'
import type { OverlayMessage, OverlayMessageOf } from './messages.ts'
import type { OverlayKeyOperation } from './peer.ts'
import type { IdDigitFormat } from './prefix/digits.ts'

type Ids = readonly DhtId[]

/**
 * Why a node probes other nodes: they are in its own tables (`known`), a reply named them (`candidates`), or they may
 * border a part of the CAN space whose owner is unknown (`fartherAway`).
 */
export type OverlayProbeReason = 'known' | 'candidates' | 'fartherAway'

/** The event that makes a CAN node send its zones to other nodes. */
export type ZoneUpdateCause = 'join' | 'split' | 'takeover' | 'conflict' | 'correction'

/** How a Pastry or Tapestry node has learned that another node is alive. */
export type EvidenceThatNodeIsAlive = 'probe' | 'probeReply' | 'pastryArrival' | 'tapestryInsertion'

/** The list of nodes from which a joining Pastry or Tapestry node copies entries. */
export type SourceOfCopiedTableEntries = 'tableRows' | 'leafSet' | 'surrogateTable' | 'multicast'

/** The facts that several overlays report, mostly about queries that are forwarded hop by hop. */
export type FactCommonToOverlays = FactUnionFromTable<{
  nothingChanged: FactWithoutFields
  refusedBeforeJoin: { input: OverlayMessage | OverlayKeyOperation | 'repair' }
  joinRequested: { via: DhtId }
  queryForwarded: { task: OverlayKeyOperation; to: DhtId }
  hopAcknowledged: { from: DhtId }
  hopTimedOut: { to: DhtId }
  valueStored: { value: string }
  valueRead: { value: string | null }
  answerSent: { message: OverlayMessageOf<'answer'>; to: DhtId }
  answerTimedOut: FactWithoutFields
  queryFinished: { task: OverlayKeyOperation; answer: DhtLookupResult }
  lateReplyIgnored: { from: DhtId; reply: 'answer' | 'zone' | 'view' | 'alive' | 'reached' }
  keysHandedOver: { keys: Ids }
  handedOverKeyDeleted: FactWithoutFields
  repairStarted: { overlay: OverlayName }
  repairAlreadyRunning: FactWithoutFields
  probesSent: { to: Ids; reason: OverlayProbeReason }
}>

export type CanOverlayFact = FactUnionFromTable<{
  canHopChosen: { task: OverlayKeyOperation; point: CanPoint; hop: DhtNextHop | null }
  /** `splitAxis` is undefined if the node gives away a whole zone. */
  zoneGiven: { to: DhtId; splitAxis: number | undefined }
  zoneReceived: { zone: CanZone }
  zoneUpdateSent: { to: Ids; cause: ZoneUpdateCause }
  zonesOfNodeChecked: { other: DhtId; wasNeighbor: boolean; isNeighbor: boolean; hasChanged: boolean }
  sharedAreaYielded: { to: DhtId }
  canProbeAnswered: FactWithoutFields
  canProbeTimedOut: { to: DhtId }
  repairPostponed: FactWithoutFields
  takeoverRequested: { zone: CanZone; newOwner: DhtId }
  takeoverRefused: { zone: CanZone }
  zoneTakenOver: { zone: CanZone }
  deadNeighborsRemoved: { dead: Ids }
}>

/** The facts of Pastry and Tapestry, which both route by prefix. */
export type PastryOrTapestryFact = FactUnionFromTable<{
  probeAnswered: FactWithoutFields
  probeTimedOut: { to: DhtId; isRemoved: boolean }
  probingFinished: FactWithoutFields
  /** `row` is the routing table row to which the contact was added. It is undefined if the table did not change. */
  liveContactLearned: { contact: DhtId; source: EvidenceThatNodeIsAlive; isAdded: boolean; row: number | undefined }
  entriesCopied: { from: DhtId; source: SourceOfCopiedTableEntries; added: Ids }
  tableBuilt: FactWithoutFields
  arrivalAnnounced: { to: Ids }

  pastryHopChosen: {
    task: OverlayKeyOperation
    hop: DhtNextHop & { readonly by: 'leaves' | 'table' | 'rare' }
    leafRange: Ids | undefined
    digits: IdDigitFormat
  }
  tableRowsSent: { to: DhtId }
  leafSetAndTableSent: { to: DhtId }

  tapestryHopChosen: { task: OverlayKeyOperation; hop: DhtNextHop; digits: IdDigitFormat }
  surrogateReached: FactWithoutFields
  objectPublished: { key: DhtId; value: string }
  objectsRepublished: { keys: Ids }
  objectFound: { key: DhtId }
  pointerFound: { key: DhtId; server: DhtId }
  pointerStored: { key: DhtId; server: DhtId }
  pointersSent: { keys: Ids }
  pointersReceived: { keys: Ids; from: DhtId }
  multicastSent: { children: Ids }
  multicastAckReceived: { newcomer: DhtId; reached: Ids }
  multicastTimedOut: { to: DhtId }
  multicastAckSent: { parent: DhtId }
  multicastFinished: { newcomer: DhtId }
}>

export type KademliaOverlayFact = FactUnionFromTable<{
  kademliaJoinStarted: { via: DhtId }
  kademliaOperationStarted: { task: OverlayKeyOperation }
  /** `before` and `after` are all k-buckets of the node, before and after it added the contact. */
  contactAdded: { contact: DhtId; before: readonly Ids[]; after: readonly Ids[]; k: number }
  spareRecorded: { contact: DhtId }
  /** If the contact is removed from its bucket, `spare` is the node from the replacement cache that takes its place. */
  contactTimedOut: { to: DhtId; wasPinged: boolean; isEvicted: boolean; spare: DhtId | undefined }
  pingsSent: { to: Ids }
  pingAnswered: { from: DhtId }
  pongReceived: { from: DhtId }

  candidatesChosen: { closest: Ids }
  candidatesAsked: { request: 'find_node' | 'find_value'; key: DhtId; asked: Ids }
  /** `learned` lists the closest candidates that came from this reply. */
  candidatesMerged: { from: DhtId; closest: Ids; learned: Ids }
  valueReturned: { key: DhtId; value: string; to: DhtId }
  contactsReturned: { key: DhtId; contacts: Ids }
  /** `read` is set if the lookup has already received the key's value from another node. It is that value. */
  lookupReplyIgnored: { from: DhtId; read: string | undefined }
  lookupFinished: { task: OverlayKeyOperation; answer: DhtLookupResult }

  ownReplicaStored: { key: DhtId }
  ownReplicaDeleted: FactWithoutFields
  storesSent: { key: DhtId; closest: Ids; to: Ids }
  storeReceived: { key: DhtId; value: string; isStored: boolean }
  storeConfirmed: { key: DhtId; from: DhtId }
  replicasShared: { keys: Ids; to: DhtId }

  ownIdRefreshed: FactWithoutFields
  bucketRefreshed: { id: DhtId }
  keyRepublished: { key: DhtId }
}>

export type OverlayFact = DhtFact | FactCommonToOverlays | CanOverlayFact | PastryOrTapestryFact | KademliaOverlayFact

export type OverlayContext = DhtContext<OverlayMessage, DhtRequestTimeout, OverlayFact>

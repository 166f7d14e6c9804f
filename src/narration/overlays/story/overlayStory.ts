import type { Frame } from '../../../engine/record/frame.ts'
import type { OverlayConfig } from '../../../protocols/overlays/config.ts'
import { GlobalViewOfOverlay } from '../../../protocols/overlays/globalView.ts'
import { formatOverlayMessage, type OverlayMessage } from '../../../protocols/overlays/messages.ts'
import type { OverlayNodeState } from '../../../protocols/overlays/peer.ts'
import { concludeDhtRun } from '../../dht/story/conclusion.ts'
import { type DhtStoryRules, describeDhtJoins } from '../../dht/story/dhtRun.ts'
import { createReplicaGuarantee, describeDhtGuarantees } from '../../dht/story/guarantees.ts'
import { describeDhtKeyDamage, measureDhtKeys } from '../../dht/story/keyFindings.ts'
import { chooseDhtKeySteps, DHT_HOP_LABEL } from '../../dht/story/keySteps.ts'
import { describeDhtRequestResults, measureFeaturedDhtRequest } from '../../dht/story/requestFindings.ts'
import { suggestNextDhtChange } from '../../dht/story/suggestion.ts'
import type { LabStory } from '../../story/labStory.ts'
import { findOutdatedOverlayNodes, findUnfinishedOverlayWork } from '../stuckWork.ts'
import { explainOverlayTables, type FinishedOverlayRun } from './tableFindings.ts'

const PRINCIPLES = {
  can: {
    ownership: 'Each key is a point, and belongs to the node whose zone contains that point',
    routing: 'each node forwards it to the neighbor whose zone is closest to the key',
  },
  pastry: {
    ownership: 'Each key belongs to the node whose ID is numerically closest to it',
    routing: 'each hop matches a longer prefix of the key or gets numerically closer to it',
  },
  tapestry: {
    ownership: 'Each object has a root node, which keeps a pointer to the node that stores the object',
    routing: 'each hop resolves more digits of the key, on the way to its root or to a pointer',
  },
  kademlia: {
    ownership: 'Each key belongs to the k nodes with the smallest XOR distance to it',
    routing: 'the asking node keeps querying the nodes with the smallest XOR distance to the key',
  },
}

const KEY_STEP_LABELS = {
  hopTimedOut: 'Timeout',
  contactTimedOut: 'Timeout',
  zoneTakenOver: 'Takeover',
  zoneGiven: 'Split zone',
  zoneReceived: 'New zone',
  surrogateReached: 'Surrogate',
  tableBuilt: 'Table built',
  storesSent: 'Store replicas',
  valueReturned: 'Value found',
  pointerFound: 'Pointer found',
  canHopChosen: DHT_HOP_LABEL,
  pastryHopChosen: DHT_HOP_LABEL,
  tapestryHopChosen: DHT_HOP_LABEL,
  candidatesMerged: 'Closer nodes',
  probeTimedOut: 'Detect crash',

  replicasShared: 'Keys move',
}

function describeCanDimensions(now: OverlayConfig, before = now): string | undefined {
  if (now.overlay !== 'can' || before.overlay !== 'can' || now.dimensions === before.dimensions) return undefined
  return now.dimensions > before.dimensions
    ? 'More dimensions tend to give a node more neighbors, and so shorter paths'
    : 'Fewer dimensions tend to give a node fewer neighbors, and so longer paths'
}

const rulesOf = (run: FinishedOverlayRun, { scenario, originalScenario } = run): DhtStoryRules => ({
  guarantees: scenario.config.overlay === 'kademlia' ? [createReplicaGuarantee(run, 'k')] : [],
  settingEffect: describeCanDimensions(scenario.config, originalScenario?.config),
  formatMessage: (message) => formatOverlayMessage(message as OverlayMessage),
  findOwner: (frame, key) => new GlobalViewOfOverlay(frame as Frame<OverlayNodeState>).groundTruth.ownerOf(key),
  describeRouting: () => PRINCIPLES[scenario.config.overlay].routing,
  withoutRetry: scenario.without?.includes('route.retry') ? 'the edited code does not retry' : undefined,
})

export const overlayStory = {
  keySteps: (run) =>
    chooseDhtKeySteps(run, rulesOf(run), PRINCIPLES[run.scenario.config.overlay].ownership, KEY_STEP_LABELS),
  conclude: (run) => concludeDhtRun(run, rulesOf(run), (one) => explainOverlayTables(one, rulesOf(one))),
  outcome(run) {
    const view = new GlobalViewOfOverlay(run.end)
    const repairs = findOutdatedOverlayNodes(view).map((id) => ({
      id: `nodes repair ${id}`,
      says: `the routing table or the keys of node ${id} are out of date`,
      otherwise: `node ${id} needs no repair`,
    }))
    const joins = describeDhtJoins(run, (id) => view.members.has(id))
    const size = `${view.members.size}`
    return [
      ...describeDhtRequestResults(run),
      ...joins.filter(({ value }) => !value),
      ...describeDhtKeyDamage(run),
      ...repairs,
      { id: 'nodes count', says: `the number of live nodes is ${size}`, value: size },
      // A join that a lost message has cut short ends sooner, which matters less than the damage.
      ...joins.filter(({ value }) => value),
      ...describeDhtGuarantees(run, rulesOf(run)),
    ]
  },
  measure(run) {
    const outdated = findOutdatedOverlayNodes(new GlobalViewOfOverlay(run.end))
    const tables = { label: 'Nodes that need repair', value: `${outdated.length}`, isBad: outdated.length > 0 }
    return [...measureFeaturedDhtRequest(run), ...measureDhtKeys(run), tables]
  },
  suggest: (run) => suggestNextDhtChange(run, rulesOf(run), findUnfinishedOverlayWork(run.end, run.scenario)),
} satisfies LabStory<FinishedOverlayRun>

import type { Frame } from '../../../engine/record/frame.ts'
import { GlobalViewOfOverlay } from '../../../protocols/overlays/globalView.ts'
import { formatOverlayMessage, type OverlayMessage } from '../../../protocols/overlays/messages.ts'
import type { OverlayNodeState } from '../../../protocols/overlays/peer.ts'
import { type DhtStoryRules, type DhtValue, listLatestDhtCommands } from '../../dht/story/dhtRun.ts'
import { createReplicaGuarantee, measureDhtGuarantees } from '../../dht/story/guarantees.ts'
import { measureDhtJoinTime } from '../../dht/story/joinValues.ts'
import { chooseDhtKeySteps, DHT_HOP_LABEL } from '../../dht/story/keySteps.ts'
import { measureDhtKeyDamage, measureDhtReplicas } from '../../dht/story/keyValues.ts'
import { measureDhtRequests } from '../../dht/story/requestValues.ts'
import { suggestNextDhtChange } from '../../dht/story/suggestion.ts'
import type { LabStory } from '../../story/labStory.ts'
import { findUnfinishedOverlayWork } from '../stuckWork.ts'
import { type FinishedOverlayRun, measureOutdatedOverlayNodes, measureOverlayJoin } from './overlayValues.ts'

const OWNERSHIP_RULES = {
  can: 'Each key is a point, and belongs to the node whose zone contains that point',
  pastry: 'Each key belongs to the node whose ID is numerically closest to it',
  tapestry: 'Each object has a root node, which keeps a pointer to the node that stores the object',
  kademlia: 'Each key belongs to the k nodes with the smallest XOR distance to it',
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

const rulesOf = (run: FinishedOverlayRun, { scenario } = run): DhtStoryRules => ({
  guarantees: scenario.config.overlay === 'kademlia' ? [createReplicaGuarantee(run, 'k')] : [],
  routingStateMeasure: 'repair',
  formatMessage: (message) => formatOverlayMessage(message as OverlayMessage),
  findOwner: (frame, key) => new GlobalViewOfOverlay(frame as Frame<OverlayNodeState>).groundTruth.ownerOf(key),
  withoutRetry: scenario.without?.includes('route.retry') ? 'the edited code does not retry' : undefined,
})

/** "Every key can be read" must not be all that a conclusion says after a crash. */
const isNoNews = ({ id, isBad }: DhtValue) => id === 'unavailableKeys' && !isBad

function measureOverlayOutcome(run: FinishedOverlayRun): DhtValue[] {
  const rules = rulesOf(run)
  const joins = listLatestDhtCommands(run, 'join')
  const structure = [...joins.map((join) => measureOverlayJoin(run, rules, join)), ...measureDhtKeyDamage(run)]
  const repair = measureOutdatedOverlayNodes(run, rules)
  const { results, costs } = measureDhtRequests(run, rules, structure)
  const replicas = measureDhtReplicas(run, rules.guarantees.length > 0 ? run.scenario.config.k : undefined)
  return [
    ...results.filter((value) => !isNoNews(value)),
    ...measureDhtGuarantees(run, rules),
    ...costs,
    // Without replication, a second replica is left over from a transfer, and would seem to be a gain.
    ...(rules.guarantees.length > 0 ? [...replicas, repair] : [repair, ...replicas]),
    ...results.filter(isNoNews),
    ...joins.flatMap((join) => measureDhtJoinTime<OverlayNodeState>(run, join, ({ isMember }) => isMember)),
  ]
}

export const overlayStory = {
  keySteps: (run) =>
    chooseDhtKeySteps(run, rulesOf(run), OWNERSHIP_RULES[run.scenario.config.overlay], KEY_STEP_LABELS),
  outcome: measureOverlayOutcome,
  workloadSettings: ['keys'],
  suggest: (run) => suggestNextDhtChange(run, rulesOf(run), findUnfinishedOverlayWork(run.end, run.scenario)),
} satisfies LabStory<FinishedOverlayRun>

import type { ModelCheckBounds, ModelCheckReduction } from '../../../engine/checker/modelCheckSpec.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import type { QuorumMessage, QuorumNodeState, QuorumTimer } from '../messages.ts'
import { createQuorumAmpleSet } from './ampleSet.ts'
import {
  canonicalQuorumState,
  canQuorumMessageHaveEffect,
  isQuorumOrderRelevant,
  relevantQuorumResult,
} from './equivalentStates.ts'
import { findRedundantGets } from './redundantGets.ts'
import { haveAllGetsReturned } from './returnedGets.ts'
import type { QuorumSearchTraits } from './scenarioTraits.ts'
import { findReplicaSymmetryClasses } from './symmetricReplicas.ts'

type QuorumReduction = ModelCheckReduction<QuorumNodeState, QuorumMessage, QuorumTimer>

/** These actions refer to the time or to a message number of one run. A state of the search has neither. */
const IGNORED_ACTIONS = ['advance', 'delay', 'drop']

/** Returns the rules that make a search smaller and are sound for this scenario, property and bounds. */
export function createQuorumReduction(
  scenario: Scenario,
  bounds: ModelCheckBounds,
  traits: QuorumSearchTraits,
): QuorumReduction {
  const hasOptionalActions = (scenario.may ?? []).length > 0
  const getCount = scenario.actions.filter((action) => action.do === 'get').length
  const checksOnlyReads = !traits.checks('EveryPutOnWReplicas', 'ReplicasAgree')
  const isFaultFree = bounds.duplicates + bounds.timeouts === 0 && !hasOptionalActions
  const redundantGets = isFaultFree && traits.isStrict ? findRedundantGets(traits) : new Set()
  const canCountGets = checksOnlyReads && !hasOptionalActions && redundantGets.size === 0
  const common: QuorumReduction = {
    triesRandomRuns: true,
    hasNoEffect: (action) => IGNORED_ACTIONS.includes(action.do) || redundantGets.has(action),
    ...(canCountGets && { isDecided: (world) => haveAllGetsReturned(world, getCount) }),
  }
  // Leaders, fallback nodes and hints depend on the order of the replicas and of their acks.
  if (!traits.isStrict) return common
  return {
    ...common,
    ...(!hasOptionalActions && canDeliverEarly(bounds, traits) && { ampleSet: createQuorumAmpleSet(traits) }),
    // A late write can hide that a put returned too early, so each state before it must be checked.
    hasVisibleAmpleEvents: traits.checks('EveryPutOnWReplicas'),
    symmetryClasses: findReplicaSymmetryClasses(traits),
    canonicalState: (state) => canonicalQuorumState(state, traits),
    isMessageRelevant: (message, _sender, receiver, isDone) =>
      canQuorumMessageHaveEffect(message, receiver, isDone, traits),
    relevantResult: (operation, history) => relevantQuorumResult(operation, history, traits),
    isOrderRelevant: (earlier, later) => isQuorumOrderRelevant(earlier, later, traits),
  }
}

/**
 * Whether the arguments for the ample sets apply. They assume that a replica replies once to each request, that clients
 * do not crash, and that no timer fires while the reply is in flight or starts periodic work.
 */
function canDeliverEarly(
  { duplicates, crashes, timeouts }: ModelCheckBounds,
  { quorum, actions }: QuorumSearchTraits,
): boolean {
  const canClientCrash = actions.some(
    (action) => (action.do === 'crash' || action.do === 'fail') && !quorum.nodes.includes(action.node as string),
  )
  return duplicates + crashes + timeouts === 0 && !canClientCrash && quorum.antiEntropy_us === undefined
}

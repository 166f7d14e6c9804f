import type { ModelCheckBounds, StateSpaceReductionRules } from '../../../engine/checker/modelCheckSpec.ts'
import type { UserOperation } from '../../../engine/kernel/world.ts'
import type { QuorumAction, QuorumRequestAction, QuorumScenario } from '../config.ts'
import { isQuorumRequestAction } from '../config.ts'
import { isPutRequest } from '../invariants/checkOperation.ts'
import type { QuorumMessage, QuorumNodeState, QuorumTimer } from '../messages.ts'
import { createQuorumAmpleSetFinder } from './ampleSet.ts'
import {
  canOperationOrderAffectVerdict,
  canonicalQuorumState,
  canQuorumMessageHaveEffect,
  extractResultFieldsUsedByInvariants,
} from './equivalentStates.ts'
import type { QuorumScenarioTraits } from './scenarioTraits.ts'
import { findReplicaSymmetryClasses } from './symmetricReplicas.ts'

const isTimed = ({ at_step, at_ms }: QuorumAction): boolean => at_step !== undefined || at_ms !== undefined

/**
 * Returns the gets that the search can omit. A get without repair changes no replica, and without message loss it can
 * finish at once. It therefore matters only if the property or a later put uses its result.
 */
function findRedundantGets(traits: QuorumScenarioTraits): ReadonlySet<QuorumAction> {
  const { quorum, actions, checks, hasRepair, canLoseMessages } = traits
  if (hasRepair || canLoseMessages || checks('Linearizable', 'ReplicasAgree')) return new Set()
  // With vector clocks, a client's next put builds on the result of its get.
  const canAffectVersion = (get: QuorumRequestAction, index: number): boolean =>
    quorum.versions !== 'timestamp' &&
    actions.some(
      (put, i) => put.do === 'put' && put.client === get.client && (i > index || isTimed(put) || isTimed(get)),
    )
  const gets = actions.flatMap((action, i) => (action.do === 'get' && !canAffectVersion(action, i) ? action : []))
  if (checks('EveryPutOnWReplicas')) return new Set(gets)
  // If a client only reads and repeats a get, its last such get is enough. That get can start at any moment at which an
  // earlier one could, with the same result.
  const isUntimedGet = (action: QuorumAction): boolean => action.do === 'get' && !isTimed(action)
  const onlyReads = (client: unknown): boolean =>
    actions.every(
      (action) => (isQuorumRequestAction(action) ? action.client : action.node) !== client || isUntimedGet(action),
    )
  const requests = gets.map(({ client, key, from, r }) => JSON.stringify([client, key, from, r]))
  return new Set(gets.filter((get, i) => onlyReads(get.client) && requests.includes(requests[i] as string, i + 1)))
}

type QuorumReduction = StateSpaceReductionRules<QuorumNodeState, QuorumMessage, QuorumTimer, QuorumAction>

/**
 * The search ignores these actions. They refer to a time or to a message number, and the search's states have neither.
 */
const IGNORED_ACTIONS = ['advance', 'delay', 'drop']

const isReturnedGet = (operation: UserOperation): boolean =>
  operation.returned_us !== undefined && !isPutRequest(operation)

/** Returns the rules that make a search smaller and are sound for this scenario, property and bounds. */
export function createQuorumModelCheckReduction(
  scenario: QuorumScenario,
  bounds: ModelCheckBounds,
  traits: QuorumScenarioTraits,
): QuorumReduction {
  const hasOptionalActions = (scenario.may ?? []).length > 0
  const getCount = scenario.actions.filter((action) => action.do === 'get').length
  const checksOnlyReads = !traits.checks('EveryPutOnWReplicas', 'ReplicasAgree')
  const isFaultFree = bounds.duplicates + bounds.timeouts === 0 && !hasOptionalActions
  const redundantGets = isFaultFree && traits.isStrict ? findRedundantGets(traits) : new Set()
  // Once all gets have returned, no property of reads can become false, because every remaining put can be ordered
  // after all gets. The search can then stop.
  const canCountGets = checksOnlyReads && !hasOptionalActions && redundantGets.size === 0
  const common: QuorumReduction = {
    triesRandomRuns: true,
    hasNoEffect: (action) => IGNORED_ACTIONS.includes(action.do) || redundantGets.has(action),
    ...(canCountGets && { isDecided: ({ operations }) => operations.filter(isReturnedGet).length === getCount }),
  }
  // The remaining reductions need a strict quorum, because leaders, fallback nodes and hints depend on the order of the
  // replicas and of their acks.
  if (!traits.isStrict) return common
  return {
    ...common,
    ...(!hasOptionalActions && canDeliverEarly(bounds, traits) && { ampleSet: createQuorumAmpleSetFinder(traits) }),
    // A put may return before W replicas have stored it. A write that arrives later would hide this violation, so the
    // model checker must also check the state before each write that it delivers early.
    hasVisibleAmpleEvents: traits.checks('EveryPutOnWReplicas'),
    symmetryClasses: findReplicaSymmetryClasses(traits),
    canonicalState: (state) => canonicalQuorumState(state, traits),
    isMessageRelevant: (message, _sender, receiver, isDone) =>
      canQuorumMessageHaveEffect(message, receiver, isDone, traits),
    relevantResult: (operation, history) => extractResultFieldsUsedByInvariants(operation, history, traits),
    isOrderRelevant: (earlier, later) => canOperationOrderAffectVerdict(earlier, later, traits),
  }
}

/**
 * Whether the model checker may deliver a message early without hiding a violation. This requires that there are no
 * duplicated messages, no crashes chosen by the search, no client crashes, no early timeouts and no periodic
 * anti-entropy.
 */
function canDeliverEarly(
  { duplicates, crashes, timeouts }: ModelCheckBounds,
  { quorum, actions }: QuorumScenarioTraits,
): boolean {
  const canClientCrash = actions.some((action) => action.do === 'crash' && !quorum.nodes.includes(action.node))
  return duplicates + crashes + timeouts === 0 && !canClientCrash && quorum.antiEntropy_us === undefined
}

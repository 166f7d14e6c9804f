import type { ModelCheckBounds, ModelCheckSpec, TimerCategory } from '../../engine/checker/modelCheckSpec.ts'
import { compareNumbers, minOverItems } from '../../engine/text/collections.ts'
import { mapRecordValues } from '../collections.ts'
import { mesosProperties } from './invariants/properties.ts'
import { MESOS_HEARTBEAT_KINDS, type MesosMessage, type MesosTimer } from './messages.ts'
import { chooseMesosAmpleSet } from './model-check/ampleSet.ts'
import { findWhyLivenessIsUndecided } from './model-check/livenessLimits.ts'
import {
  MAX_ALLOCATION_LEAD_IN_STATE_KEY,
  stateKeyIfNodesAgreeWithMaster,
  stateKeyIgnoringRoundCounters,
} from './model-check/stateKeys.ts'
import { doAllNodesAgreeWithMaster, isOneMasterScenarioWithoutFaults } from './model-check/steadyCluster.ts'
import type { MesosAction, MesosScenario } from './scenario/config.ts'
import {
  type AgentState,
  type FrameworkState,
  isTaskActive,
  type MesosMasterState,
  type MesosNodeState,
} from './state.ts'

const TIMINGS: Readonly<Record<MesosTimer['kind'], TimerCategory>> = {
  taskEnds: 'work',
  thought: 'work',
  patience: 'work',
  filterEnds: 'work',
  decided: 'work',
  allocateNow: 'work',
  offerTimeout: 'work',
  failoverEnds: 'work',
  register: 'timeout',
  registrationTimeout: 'timeout',
  allocate: 'periodic',
  report: 'watch',
  watch: 'watch',
  session: 'watch',
}

const ALLOCATION_LEAD_ASSUMPTION = `and that a framework’s lead in offers received matters only up to ${MAX_ALLOCATION_LEAD_IN_STATE_KEY} offers`
const ALLOCATION_LEAD_RULE = `If two shares are equal, the framework that has had fewer offers goes first. The search does not distinguish a lead of ${MAX_ALLOCATION_LEAD_IN_STATE_KEY} offered agents from a larger lead.`

export function mesosModelCheckSpec(
  scenario: MesosScenario,
  property: string | undefined,
  { losses, duplicates, crashes, timeouts }: ModelCheckBounds,
): ModelCheckSpec<MesosNodeState, MesosMessage, MesosTimer, MesosAction> {
  // After an early timeout, a node sends a message again, which has the same effect as a duplicate.
  const isReliable = losses + duplicates + timeouts === 0
  // A waiting task may need many allocation rounds before it runs. To check a liveness property, the search must
  // therefore not limit the number of rounds.
  const hasUnlimitedRounds = isReliable && isLiveness(property) && hasFinitelyManyKeys(scenario)
  const frameworkCount = countFrameworks(scenario)
  const isFaultless = isReliable && crashes === 0 && isOneMasterScenarioWithoutFaults(scenario)
  return {
    ...(hasUnlimitedRounds && {
      hasUnlimitedRounds,
      stateKey: stateKeyIgnoringRoundCounters,
      restrictions: [ALLOCATION_LEAD_ASSUMPTION],
    }),
    findLivenessLimit: (world) => findWhyLivenessIsUndecided(world, property, hasUnlimitedRounds),
    ...(isFaultless && {
      reduction: {
        ampleSet: chooseMesosAmpleSet,
        hasVisibleAmpleEvents: true,
        areFailureDetectorsIdle: doAllNodesAgreeWithMaster,
        stateKey: (context) =>
          stateKeyIfNodesAgreeWithMaster(
            context,
            hasUnlimitedRounds ? MAX_ALLOCATION_LEAD_IN_STATE_KEY : Number.POSITIVE_INFINITY,
          ),
      },
    }),
    ignoresOperations: true,
    classifyTimer: ({ kind }) => TIMINGS[kind],
    isHeartbeat: ({ kind }) => MESOS_HEARTBEAT_KINDS.has(kind),
    canonicalState: (state) => canonicalState(state, isReliable, frameworkCount),
    arrivesImmediately: (message) => isReliable && isConfirmation(message),
    allows: ({ do: verb, node }, world) => verb !== 'crash' || world.state(node as string)?.role === 'agent',
    rules: [
      'Only agents can crash; masters and frameworks cannot.',
      `There is no limit on how often agents send reports or the master checks for failed agents.${isReliable ? ' Acknowledgments and other confirmations are delivered immediately.' : ''}`,
      ...(hasUnlimitedRounds ? [ALLOCATION_LEAD_RULE] : []),
    ],
  }
}

const isLiveness = (property: string | undefined): boolean =>
  mesosProperties.properties.some(({ name, kind }) => name === property && kind === 'eventually')

/**
 * Whether the scenario has finitely many states once `stateKeyIgnoringRoundCounters` has removed the growing counters. This
 * holds only for the Mesos architecture with a single role.
 */
function hasFinitelyManyKeys({ config }: MesosScenario): boolean {
  const { scheduler, frameworks } = config
  return scheduler === 'mesos' && new Set(frameworks.map(({ role }) => role)).size <= 1
}

/** Counts the frameworks that exist from the start or that an action adds. */
function countFrameworks({ config, actions, may = [] }: MesosScenario): number {
  const added = [...actions, ...may].filter((action) => action.do === 'addFramework')
  return config.frameworks.length + added.length
}

/** Returns whether a message only confirms an expected result, so its delivery time does not matter. */
function isConfirmation(message: MesosMessage): boolean {
  switch (message.kind) {
    case 'agentRegistered':
    case 'acknowledge':
      return true
    case 'frameworkRegistered':
      return message.scheduler !== 'global'
    case 'statusUpdate':
      return message.update.state === 'running'
    default:
      return false
  }
}

function canonicalState(state: MesosNodeState, isReliable: boolean, frameworkCount: number): MesosNodeState {
  switch (state.role) {
    case 'master':
      return canonicalMaster(state, isReliable, frameworkCount)
    case 'agent':
      return canonicalAgent(state)
    case 'framework':
      return canonicalFramework(state, isReliable)
  }
}

/** Clears the fields that the master keeps only for narration and for deciding when a run ends. */
function canonicalMaster(m: MesosMasterState, isReliable: boolean, frameworkCount: number): MesosMasterState {
  // The order in which agents registered affects the master's behavior, so states with different orders must not be
  // treated as equal. The field `operation` is irrelevant to the search, so it is reused for each agent's position.
  const agents = mapRecordValues(m.agents, (entry, index) => ({
    ...entry,
    operation: index,
    executors: entry.executors.toSorted(),
    silent: entry.state === 'active' ? entry.silent : 0,
  }))
  const entries = Object.values(m.frameworks)
  // A framework's number of allocations only breaks ties between equal shares. With a single role, only the differences
  // matter: the counts (5, 7) behave like (0, 2). So the smallest count is subtracted from all counts. A framework that
  // has not registered yet has the count 0.
  const isOneRole = new Set(entries.map(({ group }) => group)).size === 1
  const least =
    isOneRole && entries.length >= frameworkCount ? minOverItems(entries, ({ allocations }) => allocations) : 0
  const frameworks = mapRecordValues(m.frameworks, (entry) => ({
    ...entry,
    allocations: entry.allocations - least,
    silent: entry.state === 'active' && entry.connected ? entry.silent : 0,
  }))
  return {
    ...m,
    agents,
    frameworks,
    ledger: [],
    fruitless: 0,
    accepted: isReliable ? [] : m.accepted.toSorted(compareNumbers),
  }
}

/** Resets the counters of how often unacknowledged messages were sent. */
function canonicalAgent(a: AgentState): AgentState {
  return { ...a, tries: 0, updates: a.updates.map((update) => ({ ...update, sent: 1 })) }
}

/** Clears the record of answered offers, which a framework needs only if messages can be lost or duplicated. */
function canonicalFramework(f: FrameworkState, isReliable: boolean): FrameworkState {
  return {
    ...f,
    tries: 0,
    tasks: mapRecordValues(f.tasks, (task) => (isTaskActive(task) ? task : { ...task, agent: null, offer: null })),
    ...(isReliable && f.offers.length === 0 ? { seen: [], answers: [] } : { seen: f.seen.toSorted(compareNumbers) }),
  }
}

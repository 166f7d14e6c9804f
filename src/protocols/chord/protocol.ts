import type { KernelInstruction } from '../../engine/kernel/instruction.ts'
import type { World } from '../../engine/kernel/world.ts'
import type { LabProtocol } from '../../engine/run/protocol.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { judgedLookup } from '../dht/answers.ts'
import { SEQUENCE_FIELDS, withDuplicateSuppression } from '../dht/duplicateSuppression.ts'
import type { Id } from '../dht/identifiers.ts'
import { liveNodes, targets, toMany } from '../dht/liveNodes.ts'
import { legend } from '../dht/names.ts'
import { objections } from '../dht/objections.ts'
import { skipsMaintenance } from '../dht/skipsMaintenance.ts'
import { trialOf } from '../dht/trial.ts'
import { withAwaitedMaintenance } from './awaitedMaintenance.ts'
import type { ChordAction, ChordConfig } from './config.ts'
import { exploring } from './exploring.ts'
import { fieldLabels } from './fieldLabels.ts'
import { chordFormat } from './format.ts'
import { isRightOwner } from './judge.ts'
import { listing, usesOf } from './listing.ts'
import { lossMeans } from './loss.ts'
import { type ChordCommand, type ChordMessage, type ChordState, type ChordTimer, label } from './messages.ts'
import { parameters } from './parameters.ts'
import { population } from './population.ts'
import { chordProperties } from './properties.ts'
import { forgetRequests, isPeriodicMaintenance, isRelayed } from './requests.ts'
import { chordNode } from './role.ts'
import { roundOf, settingsOf } from './settings.ts'
import { emptyState, successorsOf } from './state.ts'
import { stuck } from './stuck.ts'

export type ChordProtocol = LabProtocol<ChordState, ChordMessage, ChordTimer, ChordCommand>

/** The protocol definition of Chord. */
export const chord: ChordProtocol = {
  lab: 'chord',
  format: chordFormat,
  recordedSteps: 600_000,
  suite: chordProperties,
  bookkeeping: ['waiting', 'unanswered', 'requests', 'deferred', 'periodic', 'nextFinger', ...SEQUENCE_FIELDS],
  fieldLabels,
  listing: (scenario) => listing(settingsOf(scenario), usesOf(scenario.actions)),
  parameters,
  behavior(scenario) {
    const settings = settingsOf(scenario)
    let role = chordNode(settings)
    if (settings.periods !== undefined) role = withAwaitedMaintenance(role)
    if (scenario.network.duplication > 0) role = withDuplicateSuppression(role, isRelayed)
    return {
      role: () => role,
      ...(settings.periods === undefined ? {} : { isBackground: isPeriodicMaintenance }),
      spawn: (_, { do: verb }) => (verb === 'join' || verb === 'create' ? emptyState() : undefined),
    }
  },
  initialNodes: (scenario, workload) => population(scenario.config as ChordConfig, workload),
  *startupInstructions(scenario, world) {
    if (settingsOf(scenario).periods === undefined) return
    for (const node of world.addresses) yield { do: 'command', node, command: { do: 'start' } }
  },
  instructions: (action, world, scenario) => instructions(action as unknown as ChordAction, world, scenario),
  checkPreconditions: (action, world) => objections(action, world, (n) => n.successor !== null, 'ring'),
  skipsAction: (action, world) => skipsMaintenance(action, world, (n) => n.successor !== null),
  evaluateResult: (operation, world) => ({ ok: isRightOwner(operation, world) }),
  label,
  explainLoss: lossMeans,
  modelCheckSpec: exploring,
  stuck(world, scenario) {
    const config = scenario.config as ChordConfig
    const onCommand = { ...scenario, config: { ...config, maintenance: 'manual' } }
    return stuck(world, config, trialOf(chord, world, onCommand, forgetRequests))
  },
  legend,
  result,
}

function* instructions(
  action: ChordAction,
  world: World<ChordState>,
  scenario: Scenario,
): Generator<KernelInstruction<ChordCommand>> {
  const command = (node: Id, command: ChordCommand): KernelInstruction<ChordCommand> => ({
    do: 'command',
    node,
    command,
  })
  switch (action.do) {
    case 'join':
    case 'create': {
      if (world.status(action.node) === 'crashed') yield { do: 'recover', node: action.node }
      yield command(action.node, action.do === 'join' ? { do: 'join', via: action.via } : { do: 'create' })
      return
    }
    case 'stabilize':
    case 'reconcile':
    case 'update':
    case 'fixFingers':
    case 'checkPredecessor':
    case 'leave':
      for (const node of targets(action.node, world)) yield command(node, { do: action.do })
      return
    case 'crash':
    case 'fail':
    case 'recover':
    case 'failPart':
      yield* toMany(action, world)
      return
    case 'maintain': {
      const parts = roundOf(settingsOf(scenario))
      for (let i = 0; i < action.rounds; i++) {
        for (const part of parts) {
          for (const node of liveNodes(world)) {
            for (const verb of part) yield command(node, { do: verb })
          }
        }
      }
      return
    }
    case 'lookup': {
      const { key, routing } = action
      yield command(action.from, { do: 'lookup', key, ...(routing === undefined ? {} : { routing }) })
      return
    }
    case 'get':
      yield command(action.from, { do: 'get', key: action.key })
      return
    case 'put':
      yield command(action.from, { do: 'put', key: action.key, value: action.value })
  }
}

function result(world: World<ChordState>): Record<string, unknown> {
  const ids = [...(world.addresses as readonly Id[])].sort((a, b) => a - b)
  return {
    nodes: ids.map((id) => {
      const state = world.state(id) as ChordState
      const { successor, predecessor, fingers, keys } = state
      const alive = world.status(id) === 'up'
      return {
        id,
        alive,
        successor,
        predecessor,
        successors: successorsOf(state),
        fingers,
        keys,
      }
    }),
    operations: world.operations.map(judgedLookup),
  }
}

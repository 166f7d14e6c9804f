import type { KernelInstruction } from '../../engine/kernel/instruction.ts'
import type { World } from '../../engine/kernel/world.ts'
import type { LabProtocol } from '../../engine/run/protocol.ts'
import { judgedLookup } from '../dht/answers.ts'
import { SEQUENCE_FIELDS } from '../dht/duplicateSuppression.ts'
import { ascending, type Id } from '../dht/identifiers.ts'
import { targets, toMany } from '../dht/liveNodes.ts'
import { legend } from '../dht/names.ts'
import { objections } from '../dht/objections.ts'
import type { Timeout } from '../dht/requests.ts'
import { skipsMaintenance } from '../dht/skipsMaintenance.ts'
import { trialOf } from '../dht/trial.ts'
import { OVERLAYS } from './byName.ts'
import type { OverlayAction, OverlayConfig } from './config.ts'
import { duplicatesMessages, RECEIVE, suppressingDuplicates } from './duplicates.ts'
import { FIELD_LABELS } from './fieldLabels.ts'
import { overlayFormat } from './format.ts'
import { judge, remark } from './judge.ts'
import { label, type OverlayCommand, type OverlayMessage } from './messages.ts'
import { monitors } from './monitors.ts'
import { forgetWork, type Peer } from './peer.ts'
import { population } from './population.ts'
import { overlayProperties } from './properties.ts'
import { behaviourOf } from './role.ts'
import { rulesOf } from './rules.ts'
import { stuck } from './stuck.ts'

export type OverlayProtocol = LabProtocol<Peer, OverlayMessage, Timeout, OverlayCommand>

/** The protocol definition for CAN, Pastry, Tapestry and Kademlia. `config.overlay` selects which one runs. */
export const overlays: OverlayProtocol = {
  lab: 'overlays',
  format: overlayFormat,
  suite: overlayProperties,
  monitors,
  fieldLabels: FIELD_LABELS,
  bookkeeping: ['rules', 'requests', 'waiting', 'upkeep', 'underWay', 'version', 'spares', ...SEQUENCE_FIELDS],
  listing(scenario) {
    const { listing } = OVERLAYS[rulesOf(scenario).overlay]
    return duplicatesMessages(scenario) ? [...listing, RECEIVE] : listing
  },
  parameters(scenario) {
    const rules = rulesOf(scenario)
    const overlay = OVERLAYS[rules.overlay]
    const { nodes } = scenario.config as OverlayConfig
    const count = Array.isArray(nodes) ? nodes.length : nodes.count
    return {
      overlay: overlay.title,
      bits: `${rules.bits} bits`,
      nodes: `${count} ${count === 1 ? 'node' : 'nodes'}`,
      ...overlay.parameters(rules),
    }
  },
  behavior(scenario) {
    const behaviour = behaviourOf(rulesOf(scenario))
    return duplicatesMessages(scenario) ? suppressingDuplicates(behaviour) : behaviour
  },
  initialNodes: population,
  instructions: (action, world) => instructions(action as unknown as OverlayAction, world),
  checkPreconditions: (action, world) => objections(action, world, (n) => n.isMember, 'overlay'),
  skipsAction: (action, world) => skipsMaintenance(action, world, (n) => n.isMember),
  evaluateResult: judge,
  remark,
  label,
  // The loss of a maintenance message is routine, because the timeout that follows is narrated.
  isLossRoutine: (message) =>
    message.kind === 'find_node' ? message.isUpkeep : ['probe', 'survey', 'ping'].includes(message.kind),
  modelCheckSpec: () => ({ arrivesImmediately: ({ kind }) => kind === 'ack' }),
  stuck: (world, scenario) => stuck(world, trialOf(overlays, world, scenario, forgetWork)),
  legend,
  result,
}

function* instructions(action: OverlayAction, world: World<Peer>): Generator<KernelInstruction<OverlayCommand>> {
  const to = (node: Id, command: OverlayCommand): KernelInstruction<OverlayCommand> => ({
    do: 'command',
    node,
    command,
  })
  switch (action.do) {
    case 'join':
      if (world.status(action.node) === 'crashed') yield { do: 'recover', node: action.node }
      // A script may retry a join that turns out to have succeeded.
      else if (world.state(action.node)?.isMember) return
      return yield to(action.node, { do: 'join', via: action.via })
    case 'repair':
      for (const node of targets(action.node, world)) yield to(node, { do: 'repair', via: action.via })
      return
    case 'maintain':
      for (let i = 0; i < action.rounds; i++) yield* instructions({ do: 'repair', node: 'all' }, world)
      return
    case 'lookup':
    case 'get':
      return yield to(action.from, { do: action.do, key: action.key })
    case 'put':
      return yield to(action.from, { do: 'put', key: action.key, value: action.value })
    default:
      yield* toMany(action, world)
  }
}

function result(world: World<Peer>): Record<string, unknown> {
  return {
    nodes: ascending(world.addresses as readonly Id[]).map((id) => {
      const n = world.state(id) as Peer
      const overlay = OVERLAYS[n.rules.overlay]
      const keys = Object.fromEntries(Object.entries(n.keys).map(([key, { value }]) => [key, value]))
      return {
        id,
        alive: world.status(id) === 'up',
        member: n.isMember,
        entries: overlay.contacts(n).length,
        ...overlay.tables(n),
        keys,
      }
    }),
    operations: world.operations.map(judgedLookup),
  }
}

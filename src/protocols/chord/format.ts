import { RandomStream } from '../../engine/kernel/random.ts'
import { formatDocumentPath, type ValidationError, validationError } from '../../engine/scenario/fault.ts'
import type { ScenarioFormat } from '../../engine/scenario/parse.ts'
import { SCENARIO_LIMITS, scenarioSchema } from '../../engine/scenario/schema.ts'
import { beyond, keyFaults, nodeFaults, type Sound, scriptFaults } from '../dht/faults.ts'
import type { Id } from '../dht/identifiers.ts'
import { nameWarnings } from '../dht/nameWarnings.ts'
import { resolveIdentifiers } from '../dht/resolveIdentifiers.ts'
import { bends } from './bends.ts'
import { type ChordConfig, chordActionSchema, chordConfigSchema } from './config.ts'
import { identifiers } from './population.ts'
import { chordProperties } from './properties.ts'

/** The format of Chord scenarios: the schema, and the constraints between fields. */
export const chordFormat: ScenarioFormat = {
  schema: scenarioSchema('chord', chordConfigSchema, chordActionSchema),
  resolve: resolveIdentifiers,
  warnings: nameWarnings,
  mutations: bends,
  properties: chordProperties.properties.map((property) => property.name),
  nodeCount({ config }) {
    const { nodes, virtualNodes } = config as ChordConfig
    return Array.isArray(nodes) ? nodes.length : (nodes as { count: number }).count * virtualNodes
  },
  check(document, sound) {
    if (!sound(['config', 'bits']) || typeof document.config !== 'object' || document.config === null) return []
    const config = document.config as ChordConfig
    if (typeof config.bits !== 'number') return []
    return [...configFaults(config, sound), ...actionFaults(document, config, sound)]
  },
}

function configFaults(config: ChordConfig, sound: Sound): ValidationError[] {
  const size = 2 ** config.bits
  const faults: ValidationError[] = []
  const range = (path: readonly (string | number)[], found: number) => {
    faults.push(...beyond(size, path, found))
  }
  const machines = machineCount(config, sound)
  const virtual = sound(['config', 'virtualNodes']) ? (config.virtualNodes ?? 1) : 1
  if (machines !== undefined && Array.isArray(config.nodes)) faults.push(...nodeFaults(config.nodes, size))
  else if (machines !== undefined && machines * virtual > size) {
    const words = virtual === 1 ? '' : `, including ${virtual} virtual nodes per machine`
    faults.push(validationError('config.nodes.count', `at most ${size} nodes (one per identifier)${words}`, machines))
  }
  if (machines !== undefined && machines * virtual > SCENARIO_LIMITS.nodes) {
    faults.push(
      validationError(
        'config.virtualNodes',
        `at most ${SCENARIO_LIMITS.nodes} virtual nodes in total`,
        machines * virtual,
      ),
    )
  }
  faults.push(...tableFaults(config, (machines ?? 0) * virtual, sound))
  if (sound(['config', 'state']) && config.state !== undefined) faults.push(...stateFaults(config, sound, range))
  if (sound(['config', 'keys'])) faults.push(...keyFaults(config.keys ?? {}, size, 'ring'))
  return faults
}

type Range = (path: readonly (string | number)[], found: number) => void

/** Returns the number of machines in the scenario, or undefined if `nodes` is missing or invalid. */
function machineCount(config: ChordConfig, sound: Sound): number | undefined {
  if (!sound(['config', 'nodes']) || config.nodes === undefined) return undefined
  return Array.isArray(config.nodes) ? config.nodes.length : (config.nodes as { count: number }).count
}

/** The limit on all pointers of a ring together. More would exhaust the page's memory. */
const MAX_POINTERS = 40_000_000

function tableFaults(config: ChordConfig, count: number, sound: Sound): ValidationError[] {
  const faults: ValidationError[] = []
  const successors = sound(['config', 'successors']) ? (config.successors ?? 1) : 1
  if (count * (config.bits + successors) > MAX_POINTERS) {
    const most = Math.floor(MAX_POINTERS / count) - config.bits
    faults.push(validationError('config.successors', `at most ${most} for a ring of this size`, successors))
  }
  const replicas = sound(['config', 'replicas']) ? (config.replicas ?? 1) : 1
  if (replicas > successors + 1) {
    const most = successors + 1
    faults.push(
      validationError(
        'config.replicas',
        `at most ${most} (the owner plus a successor list of length ${successors})`,
        replicas,
      ),
    )
  }
  if (sound(['config', 'virtualNodes']) && (config.virtualNodes ?? 1) > 1 && Array.isArray(config.nodes)) {
    faults.push(validationError('config.virtualNodes', '1 when `nodes` is a list of identifiers', config.virtualNodes))
  }
  if (config.variant === 'corrected' && successors < 2) {
    faults.push(validationError('config.successors', 'at least 2 when `variant` is "corrected"', successors))
  }
  const { maintenance } = config
  if (!sound(['config', 'maintenance']) || typeof maintenance !== 'object' || maintenance === null) return faults
  for (const [field, interval] of Object.entries(maintenance)) {
    if (typeof interval === 'object' && interval.min > interval.max) {
      faults.push(validationError(`config.maintenance.${field}`, 'min to be no greater than max', interval))
    }
  }
  return faults
}

/** Checks that each entry of `config.state` belongs to a node of the ring and fits the successor list length. */
function stateFaults(config: ChordConfig, sound: Sound, range: Range): ValidationError[] {
  const faults: ValidationError[] = []
  const length = sound(['config', 'successors']) ? (config.successors ?? 1) : undefined
  const named = Array.isArray(config.nodes) ? new Set<Id>(config.nodes as readonly Id[]) : undefined
  for (const [node, { successors, predecessor }] of Object.entries(config.state ?? {})) {
    const path = ['config', 'state', node] as const
    if (sound(['config', 'nodes']) && named?.has(Number(node)) !== true) {
      faults.push(validationError(formatDocumentPath(path), 'a node that is listed in `nodes`', Number(node)))
    }
    if (length !== undefined && successors.length > length) {
      faults.push(
        validationError(formatDocumentPath([...path, 'successors']), `at most ${length} successors`, successors),
      )
    }
    successors.forEach((successor, i) => {
      range([...path, 'successors', i], successor)
    })
    if (typeof predecessor === 'number') range([...path, 'predecessor'], predecessor)
  }
  return faults
}

type Fields = Record<string, unknown>

function actionFaults(document: Fields, config: ChordConfig, sound: Sound): ValidationError[] {
  if (!Array.isArray(document.actions) || document.actions.length === 0) return []
  const actions = document.actions as Fields[]
  const size = 2 ** config.bits
  const count = machineCount(config, sound)
  const isClear =
    count !== undefined &&
    sound(['config', 'virtualNodes']) &&
    sound(['seed']) &&
    count * (config.virtualNodes ?? 1) <= Math.min(size, SCENARIO_LIMITS.nodes)
  const seed = (document.seed as number | undefined) ?? 1
  const first = isClear ? identifiers(config, new RandomStream(seed, 'workload')) : undefined
  return [...scriptFaults(actions, { size, first, whole: 'ring' }, sound), ...roundFaults(actions, config, sound)]
}

/** The limit on maintenance rounds × nodes. More would keep the page busy for hours. */
const MAX_NODE_ROUNDS = 10_000_000

function roundFaults(actions: readonly Fields[], config: ChordConfig, sound: Sound): ValidationError[] {
  const nodes = machineCount(config, sound) ?? 0
  const virtual = sound(['config', 'virtualNodes']) ? (config.virtualNodes ?? 1) : 1
  const most = Math.floor(MAX_NODE_ROUNDS / Math.max(1, nodes * virtual))
  return actions.flatMap((action, i) => {
    if (action?.do !== 'maintain' || !sound(['actions', i])) return []
    const rounds = action.rounds as number
    return rounds > most
      ? [
          validationError(
            formatDocumentPath(['actions', i, 'rounds']),
            `at most ${most} for a ring of this size`,
            rounds,
          ),
        ]
      : []
  })
}

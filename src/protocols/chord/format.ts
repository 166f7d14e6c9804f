import { RandomStream } from '../../engine/kernel/random.ts'
import type { CodeMutation } from '../../engine/scenario/codeMutations.ts'
import type { ScenarioFormat } from '../../engine/scenario/parse.ts'
import { SCENARIO_LIMITS, scenarioSchema } from '../../engine/scenario/schema.ts'
import {
  type DocumentPath,
  type IsValidAtPath,
  type ValidationError,
  validationError,
} from '../../engine/scenario/validationError.ts'
import type { DhtId } from '../dht/identifiers.ts'
import { warningsForNamesResemblingIds } from '../dht/nameWarnings.ts'
import { convertIdentifiersToNumbers } from '../dht/resolveIdentifiers.ts'
import { validateDhtActions, validateDhtKeys, validateDhtNodes, validateIdRange } from '../dht/validation.ts'
import { chordProperties } from './checks/properties.ts'
import { type ChordConfig, chordActionSchema, chordConfigSchema } from './config.ts'
import { initialRingIdentifiers } from './initialNodes.ts'

/**
 * The lines of Chord's pseudocode that the user can disable or replace. The model checker finds what breaks as a
 * result.
 */
const chordMutations: readonly CodeMutation[] = [
  // With this mutation, x = n passes the test. On a correct ring x is always n, so the node becomes its own successor
  // and forms a separate ring.
  { line: 'stabilize.if', instead: { withSelf: 'if x ∈ [n, succ)' } },
  { line: 'stabilize.adopt', canDisable: true },
  { line: 'stabilize.notify', canDisable: true },
  { line: 'notify.if', instead: { nilOnly: 'if pred = nil' } },
  { line: 'notify.transfer', canDisable: true },
  { line: 'check.nil', canDisable: true },
  { line: 'left.successor', canDisable: true },
  { line: 'rectify.query', canDisable: true },
]

/** The format of Chord scenarios: the schema, and the constraints between fields. */
export const chordScenarioFormat: ScenarioFormat = {
  schema: scenarioSchema('chord', chordConfigSchema, chordActionSchema),
  resolve: convertIdentifiersToNumbers,
  warnings: warningsForNamesResemblingIds,
  mutations: chordMutations,
  properties: chordProperties.properties.map((property) => property.name),
  nodeCount({ config }) {
    const { nodes, virtualNodes } = config as ChordConfig
    return Array.isArray(nodes) ? nodes.length : (nodes as { count: number }).count * virtualNodes
  },
  check(document, isValid) {
    if (!isValid(['config', 'bits']) || typeof document.config !== 'object' || document.config === null) return []
    const config = document.config as ChordConfig
    if (typeof config.bits !== 'number') return []
    return [...validateConfig(config, isValid), ...validateActions(document, config, isValid)]
  },
}

function validateConfig(config: ChordConfig, isValid: IsValidAtPath): ValidationError[] {
  const size = 2 ** config.bits
  const errors: ValidationError[] = []
  const checkRange = (path: DocumentPath, found: number) => {
    errors.push(...validateIdRange(size, path, found))
  }
  const machines = machineCount(config, isValid)
  const virtual = isValid(['config', 'virtualNodes']) ? (config.virtualNodes ?? 1) : 1
  if (machines !== undefined && Array.isArray(config.nodes)) errors.push(...validateDhtNodes(config.nodes, size))
  else if (machines !== undefined && machines * virtual > size) {
    const detail = virtual === 1 ? '' : `, including ${virtual} virtual nodes per machine`
    errors.push(validationError('config.nodes.count', `at most ${size} nodes (one per identifier)${detail}`, machines))
  }
  if (machines !== undefined && machines * virtual > SCENARIO_LIMITS.nodes) {
    const expected = `at most ${SCENARIO_LIMITS.nodes} virtual nodes in total`
    errors.push(validationError('config.virtualNodes', expected, machines * virtual))
  }
  errors.push(...validateTablesAndTimers(config, (machines ?? 0) * virtual, isValid))
  if (isValid(['config', 'state']) && config.state !== undefined)
    errors.push(...validateInitialPointers(config, isValid, checkRange))
  if (isValid(['config', 'keys'])) errors.push(...validateDhtKeys(config.keys ?? {}, size, 'ring'))
  return errors
}

type CheckRange = (path: DocumentPath, found: number) => void

/** Returns the number of machines in the scenario, or undefined if `nodes` is missing or invalid. */
function machineCount(config: ChordConfig, isValid: IsValidAtPath): number | undefined {
  if (!isValid(['config', 'nodes']) || config.nodes === undefined) return undefined
  return Array.isArray(config.nodes) ? config.nodes.length : (config.nodes as { count: number }).count
}

/**
 * The limit on the total number of fingers and successors, summed over all nodes. More would exhaust the page's memory.
 */
const MAX_POINTERS = 40_000_000

function validateTablesAndTimers(config: ChordConfig, count: number, isValid: IsValidAtPath): ValidationError[] {
  const errors: ValidationError[] = []
  const successors = isValid(['config', 'successors']) ? (config.successors ?? 1) : 1
  if (count * (config.bits + successors) > MAX_POINTERS) {
    const limit = Math.floor(MAX_POINTERS / count) - config.bits
    errors.push(validationError('config.successors', `at most ${limit} for a ring of this size`, successors))
  }
  const replicas = isValid(['config', 'replicas']) ? (config.replicas ?? 1) : 1
  if (replicas > successors + 1) {
    const expected = `at most ${successors + 1} (the owner plus a successor list of length ${successors})`
    errors.push(validationError('config.replicas', expected, replicas))
  }
  if (isValid(['config', 'virtualNodes']) && (config.virtualNodes ?? 1) > 1 && Array.isArray(config.nodes)) {
    errors.push(validationError('config.virtualNodes', '1 when `nodes` is a list of identifiers', config.virtualNodes))
  }
  if (config.variant === 'corrected' && successors < 2) {
    errors.push(validationError('config.successors', 'at least 2 when `variant` is "corrected"', successors))
  }
  const { maintenance } = config
  if (!isValid(['config', 'maintenance']) || typeof maintenance !== 'object' || maintenance === null) return errors
  for (const [field, interval] of Object.entries(maintenance)) {
    if (typeof interval === 'object' && interval.min > interval.max) {
      errors.push(validationError(`config.maintenance.${field}`, 'min to be no greater than max', interval))
    }
  }
  return errors
}

/** Checks that each entry of `config.state` belongs to a node of the ring and fits the successor list length. */
function validateInitialPointers(
  config: ChordConfig,
  isValid: IsValidAtPath,
  checkRange: CheckRange,
): ValidationError[] {
  const errors: ValidationError[] = []
  const length = isValid(['config', 'successors']) ? (config.successors ?? 1) : undefined
  const named = Array.isArray(config.nodes) ? new Set<DhtId>(config.nodes as readonly DhtId[]) : undefined
  for (const [node, { successors, predecessor }] of Object.entries(config.state ?? {})) {
    const path = ['config', 'state', node] as const
    if (isValid(['config', 'nodes']) && named?.has(Number(node)) !== true) {
      errors.push(validationError(path, 'a node that is listed in `nodes`', Number(node)))
    }
    if (length !== undefined && successors.length > length) {
      errors.push(validationError([...path, 'successors'], `at most ${length} successors`, successors))
    }
    successors.forEach((successor, i) => {
      checkRange([...path, 'successors', i], successor)
    })
    if (typeof predecessor === 'number') checkRange([...path, 'predecessor'], predecessor)
  }
  return errors
}

type Fields = Record<string, unknown>

function validateActions(document: Fields, config: ChordConfig, isValid: IsValidAtPath): ValidationError[] {
  if (!Array.isArray(document.actions) || document.actions.length === 0) return []
  const actions = document.actions as Fields[]
  const size = 2 ** config.bits
  const count = machineCount(config, isValid)
  const areNodesKnown =
    count !== undefined &&
    isValid(['config', 'virtualNodes']) &&
    isValid(['seed']) &&
    count * (config.virtualNodes ?? 1) <= Math.min(size, SCENARIO_LIMITS.nodes)
  const seed = (document.seed as number | undefined) ?? 1
  const first = areNodesKnown ? initialRingIdentifiers(config, new RandomStream(seed, 'workload')) : undefined
  return [
    ...validateDhtActions(actions, { size, first, whole: 'ring' }, isValid),
    ...validateRounds(actions, config, isValid),
  ]
}

/** The limit on maintenance rounds × nodes. More would keep the page busy for hours. */
const MAX_NODE_ROUNDS = 10_000_000

function validateRounds(actions: readonly Fields[], config: ChordConfig, isValid: IsValidAtPath): ValidationError[] {
  const nodes = machineCount(config, isValid) ?? 0
  const virtual = isValid(['config', 'virtualNodes']) ? (config.virtualNodes ?? 1) : 1
  const limit = Math.floor(MAX_NODE_ROUNDS / Math.max(1, nodes * virtual))
  return actions.flatMap((action, i) => {
    if (action?.do !== 'maintain' || !isValid(['actions', i])) return []
    const rounds = action.rounds as number
    return rounds > limit
      ? [validationError(['actions', i, 'rounds'], `at most ${limit} for a ring of this size`, rounds)]
      : []
  })
}

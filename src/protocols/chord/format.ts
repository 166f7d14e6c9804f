import { RandomStream } from '../../engine/kernel/random.ts'
import type { MutablePseudocodeLine } from '../../engine/scenario/codeMutations.ts'
import {
  createExpectedGotError,
  type IsValidAtPath,
  type ValidationError,
} from '../../engine/scenario/createExpectedGotError.ts'
import type { ScenarioParsingRules } from '../../engine/scenario/parse.ts'
import { SCENARIO_LIMITS, scenarioSchema } from '../../engine/scenario/schema.ts'
import { isObject } from '../../engine/scenario/schemaHelpers.ts'
import { namesOfItems } from '../../engine/text/collections.ts'
import type { UnvalidatedScenarioObject } from '../dht/nameValidation.ts'
import { warnAboutNamesResemblingIds } from '../dht/nameWarnings.ts'
import { convertIdentifiersToNumbers } from '../dht/resolveIdentifiers.ts'
import { validateDhtActions, validateDhtKeys, validateDhtNodes, validateIdRange } from '../dht/validation.ts'
import { validateAtMost } from '../formatChecks.ts'
import { chordProperties } from './checks/properties.ts'
import type { ChordScenario } from './config.ts'
import { type ChordConfig, chordActionSchema, chordConfigSchema } from './config.ts'
import { initialRingIdentifiers } from './initialNodes.ts'

/**
 * The lines of Chord's pseudocode that the user can disable or replace. The model checker can then show which invariant
 * the change breaks.
 */
const chordMutations: readonly MutablePseudocodeLine[] = [
  // In stabilize, x is the predecessor of node n's successor, so x = n on a correct ring. This mutation lets x = n pass
  // the test. The node then becomes its own successor and forms a separate ring.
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
export const chordScenarioFormat: ScenarioParsingRules<ChordScenario> = {
  schema: scenarioSchema('chord', chordConfigSchema, chordActionSchema),
  resolve: convertIdentifiersToNumbers,
  warnings: warnAboutNamesResemblingIds,
  mutations: chordMutations,
  properties: namesOfItems(chordProperties.properties),
  nodeCount({ config }) {
    const { nodes, virtualNodes } = config
    return Array.isArray(nodes) ? nodes.length : nodes.count * virtualNodes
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
  const machines = machineCount(config, isValid)
  const virtual = countOrOne('virtualNodes', config, isValid)
  const count = (machines ?? 0) * virtual
  if (machines !== undefined && Array.isArray(config.nodes)) errors.push(...validateDhtNodes(config.nodes, size))
  else if (count > size) {
    const detail = virtual === 1 ? '' : `, including ${virtual} virtual nodes per machine`
    errors.push(
      createExpectedGotError('config.nodes.count', `at most ${size} nodes (one per identifier)${detail}`, machines),
    )
  }
  errors.push(
    ...validateAtMost('config.virtualNodes', SCENARIO_LIMITS.nodes, 'virtual nodes in total', count),
    ...validateTablesAndTimers(config, count, isValid),
  )
  if (isValid(['config', 'state'])) errors.push(...validateInitialPointers(config, isValid))
  if (machines !== undefined && isValid(['config', 'joinedNode'])) errors.push(...validateJoinedNode(config))
  if (isValid(['config', 'keys'])) errors.push(...validateDhtKeys(config.keys ?? {}, size, 'ring'))
  return errors
}

/** Returns the value of a field, or its default of 1 if the field is missing or invalid. */
const countOrOne = (
  field: 'virtualNodes' | 'successors' | 'replicas',
  config: ChordConfig,
  isValid: IsValidAtPath,
): number => (isValid(['config', field]) ? (config[field] ?? 1) : 1)

/** Returns the number of machines in the scenario, or undefined if `nodes` is missing or invalid. */
function machineCount(config: ChordConfig, isValid: IsValidAtPath): number | undefined {
  if (!isValid(['config', 'nodes']) || config.nodes === undefined) return undefined
  return Array.isArray(config.nodes) ? config.nodes.length : config.nodes.count
}

/**
 * The limit on the total number of fingers and successors, summed over all nodes. More would exhaust the page's memory.
 */
const MAX_POINTERS = 40_000_000

function validateTablesAndTimers(config: ChordConfig, count: number, isValid: IsValidAtPath): ValidationError[] {
  const errors: ValidationError[] = []
  const successors = countOrOne('successors', config, isValid)
  const maxSuccessors = Math.floor(MAX_POINTERS / count) - config.bits
  errors.push(...validateAtMost('config.successors', maxSuccessors, 'for a ring of this size', successors))
  const replicas = countOrOne('replicas', config, isValid)
  const holders = `(the owner plus a successor list of length ${successors})`
  errors.push(...validateAtMost('config.replicas', successors + 1, holders, replicas))
  if (countOrOne('virtualNodes', config, isValid) > 1 && Array.isArray(config.nodes)) {
    errors.push(
      createExpectedGotError('config.virtualNodes', '1 when `nodes` is a list of identifiers', config.virtualNodes),
    )
  }
  if (config.variant === 'corrected' && successors < 2) {
    errors.push(createExpectedGotError('config.successors', 'at least 2 when `variant` is "corrected"', successors))
  }
  const { maintenance } = config
  if (!isValid(['config', 'maintenance']) || !isObject(maintenance)) return errors
  for (const [field, interval] of Object.entries(maintenance)) {
    if (typeof interval === 'object' && interval.min > interval.max) {
      errors.push(createExpectedGotError(`config.maintenance.${field}`, 'min to be no greater than max', interval))
    }
  }
  return errors
}

function validateJoinedNode({ joinedNode, nodes }: ChordConfig): ValidationError[] {
  return joinedNode === undefined || (Array.isArray(nodes) && nodes.length > 1 && nodes.includes(joinedNode))
    ? []
    : [createExpectedGotError('config.joinedNode', 'one of several nodes that are listed in `nodes`', joinedNode)]
}

/** Checks that each entry of `config.state` belongs to a node of the ring and fits the successor list length. */
function validateInitialPointers(config: ChordConfig, isValid: IsValidAtPath): ValidationError[] {
  const errors: ValidationError[] = []
  const size = 2 ** config.bits
  const length = isValid(['config', 'successors']) ? (config.successors ?? 1) : undefined
  const named = Array.isArray(config.nodes) ? new Set(config.nodes) : undefined
  for (const [node, { successors, predecessor }] of Object.entries(config.state ?? {})) {
    const path = ['config', 'state', node] as const
    if (isValid(['config', 'nodes']) && named?.has(Number(node)) !== true) {
      errors.push(createExpectedGotError(path, 'a node that is listed in `nodes`', Number(node)))
    }
    if (length !== undefined && successors.length > length) {
      errors.push(createExpectedGotError([...path, 'successors'], `at most ${length} successors`, successors))
    }
    errors.push(...successors.flatMap((successor, i) => validateIdRange(size, [...path, 'successors', i], successor)))
    if (typeof predecessor === 'number') errors.push(...validateIdRange(size, [...path, 'predecessor'], predecessor))
  }
  return errors
}

function validateActions(
  document: UnvalidatedScenarioObject,
  config: ChordConfig,
  isValid: IsValidAtPath,
): ValidationError[] {
  if (!Array.isArray(document.actions) || document.actions.length === 0) return []
  const actions = document.actions as UnvalidatedScenarioObject[]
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

function validateRounds(
  actions: readonly UnvalidatedScenarioObject[],
  config: ChordConfig,
  isValid: IsValidAtPath,
): ValidationError[] {
  const nodes = machineCount(config, isValid) ?? 0
  const virtual = countOrOne('virtualNodes', config, isValid)
  const limit = Math.floor(MAX_NODE_ROUNDS / Math.max(1, nodes * virtual))
  return actions.flatMap((action, i) => {
    if (action?.do !== 'maintain' || !isValid(['actions', i])) return []
    return validateAtMost(`actions[${i}].rounds`, limit, 'for a ring of this size', action.rounds as number)
  })
}

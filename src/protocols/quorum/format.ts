import type { MutablePseudocodeLine } from '../../engine/scenario/codeMutations.ts'
import {
  createExpectedGotError,
  formatValueForError,
  type IsValidAtPath,
  type ValidationError,
} from '../../engine/scenario/createExpectedGotError.ts'
import type { ScenarioParsingRules } from '../../engine/scenario/parse.ts'
import { scenarioSchema } from '../../engine/scenario/schema.ts'
import { namesOfItems } from '../../engine/text/collections.ts'
import { validateAtMost, validateNameIsKnown, validateUnique } from '../formatChecks.ts'
import type { QuorumAction, QuorumScenario } from './config.ts'
import { QUORUM_LIMITS, type QuorumConfig, quorumActionSchema, quorumConfigSchema } from './config.ts'
import { quorumProperties } from './invariants/properties.ts'
import { validateQuorumActions } from './validation/validateActions.ts'
import { validateQuorumSize, validateReplicaVotes } from './validation/validateVotes.ts'

/**
 * The lines of quorum consensus that the user can disable or replace. The model checker can then find the resulting
 * violations.
 */
const quorumMutations: readonly MutablePseudocodeLine[] = [
  { line: 'put.wait', instead: { oneLess: 'wait for W − 1 acks' } },
  { line: 'get.wait', instead: { oneLess: 'wait for R − 1 responses' } },
  { line: 'get.return', instead: { first: 'return the first response' } },
  { line: 'get.repair', canDisable: true },
  { line: 'get.acks', canDisable: true },
  { line: 'write.if', canDisable: true },
]

/** The default values of the configuration fields that `check` reads. They repeat the defaults of the schema. */
const DEFAULTS = { placement: {}, scheme: 'quorum', ackAfter: 0, merkleDepth: 3, versions: 'timestamp' } as const

/** The scenario format of the quorum lab: the schema and the checks that involve several fields. */
export const quorumScenarioFormat: ScenarioParsingRules<QuorumScenario> = {
  schema: scenarioSchema('quorum', quorumConfigSchema, quorumActionSchema),
  properties: namesOfItems(quorumProperties.properties),
  mutations: quorumMutations,
  check(document, isValidAt) {
    const given = document.config as Partial<QuorumConfig> | undefined
    if (!isValidAt(['config', 'nodes']) || !Array.isArray(given?.nodes)) return []
    // Apply the defaults here, because the schema does not apply them if the document has an error in another field.
    const config = { ...DEFAULTS, ...given } as QuorumConfig
    const errors = validateConfig(config, isValidAt)
    if (!Array.isArray(document.actions)) return errors
    const actions = document.actions as readonly QuorumAction[]
    // The placement of keys can be computed only if the whole configuration is valid.
    const isConfigValid = errors.length === 0 && isValidAt(['config'])
    return [
      ...errors,
      ...validateWorkload(actions, config, isValidAt),
      ...validateQuorumActions(actions, config, isConfigValid, isValidAt),
    ]
  },
}

function validateConfig(config: QuorumConfig, isValidAt: IsValidAtPath): ValidationError[] {
  const { nodes, n } = config
  const errors = validateUnique(nodes, (i) => ['config', 'nodes', i], 'a replica that is not already in the list')
  if (!isCount(n, 'n', isValidAt)) return errors
  if (n > nodes.length)
    errors.push(createExpectedGotError('config.n', `at most ${nodes.length}, the number of nodes`, n))
  if (isValidAt(['config', 'votes'])) {
    errors.push(...validateReplicaVotes(config))
    for (const field of ['w', 'r'] as const)
      if (isCount(config[field], field, isValidAt))
        errors.push(...validateQuorumSize(config[field], ['config', field], config))
  }
  return [...errors, ...validatePlacement(config, isValidAt), ...validatePolicies(config, isValidAt)]
}

/** Rejects options that the chosen scheme does not support. */
function validatePolicies(config: QuorumConfig, isValidAt: IsValidAtPath): ValidationError[] {
  const { scheme, ackAfter } = config
  const errors: ValidationError[] = []
  if (!isValidAt(['config', 'scheme'])) return errors
  if (scheme !== 'leader' && ackAfter > 0)
    errors.push(createExpectedGotError('config.ackAfter', '0 unless the scheme is "leader"', ackAfter))
  if (scheme === 'quorum') return errors
  for (const [field, requiredValue] of Object.entries(NON_QUORUM_VALUES)) {
    const found = config[field as keyof typeof NON_QUORUM_VALUES]
    if (found !== undefined && found !== requiredValue && isValidAt(['config', field])) {
      const expected = `${formatValueForError(requiredValue)} when the scheme is ${formatValueForError(scheme)}`
      errors.push(createExpectedGotError(`config.${field}`, expected, found))
    }
  }
  return errors
}

/** The only allowed value of each option in the schemes that do not use quorums. */
const NON_QUORUM_VALUES = {
  read: 'none',
  sloppy: false,
  hintedHandoff: false,
  versions: 'timestamp',
  unreachable: 'refuse',
  antiEntropy_s: undefined,
} as const

const isCount = (value: unknown, field: string, isValidAt: IsValidAtPath): value is number =>
  typeof value === 'number' && isValidAt(['config', field])

function validatePlacement({ nodes, n, placement }: QuorumConfig, isValidAt: IsValidAtPath): ValidationError[] {
  if (!isValidAt(['config', 'placement']) || placement === undefined) return []
  const entries = Object.entries(placement)
  if (entries.length > QUORUM_LIMITS.keys)
    return [createExpectedGotError('config.placement', `at most ${QUORUM_LIMITS.keys} keys`, entries.length)]
  return entries.flatMap(([key, replicas]) => {
    const path = ['config', 'placement', key]
    const unknownNodeErrors = replicas.flatMap((name, i) =>
      validateNameIsKnown([...path, i], name, nodes, `one of ${formatNameList(nodes)}`),
    )
    if (unknownNodeErrors.length > 0) return unknownNodeErrors
    if (replicas.length !== n) return [createExpectedGotError(path, `exactly n = ${n} replicas`, replicas)]
    return validateUnique(replicas, (i) => [...path, i], 'a replica that is not already in the list')
  })
}

/**
 * Checks the limits on a run's size. Several limits apply to a product. For example, each operation contacts N
 * replicas, so the number of steps grows with operations × N.
 */
function validateWorkload(
  actions: readonly QuorumAction[],
  config: QuorumConfig,
  isValidAt: IsValidAtPath,
): ValidationError[] {
  const { n, nodes, sloppy } = config
  const validActions = actions.filter((_, i) => isValidAt(['actions', i]))
  const requests = validActions.filter((action) => action.do === 'put' || action.do === 'get')
  const count = requests.length
  const keys = new Set(requests.map(({ key }) => key)).size
  const comparisons = validActions.filter((action) => action.do === 'antiEntropy').length
  const { operations, work, copies, compared, concurrent } = QUORUM_LIMITS
  const tooMany = (limit: number, noun: string, found: number) => validateAtMost('actions', limit, noun, found)
  const first = tooMany(operations, 'reads and writes', count)
  if (first.length > 0) return first
  const leaves = isValidAt(['config', 'merkleDepth']) ? 2 ** config.merkleDepth : 0
  const hashed = leaves + keys
  const found = [
    ...tooMany(compared, 'for the product: antiEntropy actions × (Merkle tree leaves + keys)', comparisons * hashed),
    ...(config.antiEntropy_s === undefined
      ? []
      : tooMany(QUORUM_LIMITS.hashed, 'Merkle leaves and keys in total when antiEntropy_s is set', hashed)),
  ]
  if (found.length > 0 || !isCount(n, 'n', isValidAt)) return found
  const reached = sloppy === true ? nodes.length : n
  const factorName = sloppy === true ? 'nodes' : 'n'
  const tooLong = tooMany(work, `for the product: number of operations × ${factorName}`, count * reached)
  if (tooLong.length > 0) return tooLong
  const siblings = config.versions === 'vectorClock' ? getMaxPutsPerKey(requests) * n : 0
  const tooConcurrent = tooMany(
    concurrent,
    'for the product: writes to one key × n (a limit for vector clocks)',
    siblings,
  )
  return [...tooConcurrent, ...tooMany(copies, 'for the product: number of keys × n', keys * n)]
}

/** Returns the largest number of puts to a single key. */
function getMaxPutsPerKey(actions: readonly QuorumAction[]): number {
  const puts = actions.filter((action) => action.do === 'put')
  return Math.max(0, ...Array.from(Map.groupBy(puts, ({ key }) => key).values(), ({ length }) => length))
}

/** Formats names as "N1, N2, N3", and abbreviates a long list. */
function formatNameList(names: readonly string[]): string {
  return names.length <= 8 ? names.join(', ') : `${names.slice(0, 7).join(', ')} … ${names.at(-1)}`
}

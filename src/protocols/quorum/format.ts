import {
  formatDocumentPath,
  formatValueForError,
  type ValidationError,
  validationError,
} from '../../engine/scenario/fault.ts'
import type { ScenarioFormat } from '../../engine/scenario/parse.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { scenarioSchema } from '../../engine/scenario/schema.ts'
import { actionFaults } from './actionFaults.ts'
import { bends } from './bends.ts'
import { QUORUM_LIMITS, type QuorumConfig, quorumActionSchema, quorumConfigSchema } from './config.ts'
import { quorumProperties } from './properties.ts'

type Path = readonly (string | number)[]
type Sound = (path: Path) => boolean

/** The defaults that the validation below depends on. */
const DEFAULTS = {
  placement: {},
  scheme: 'quorum',
  ackAfter: 0,
  merkleDepth: 3,
  versions: 'timestamp',
} as const

/** The scenario format of the quorum lab: the schema and the checks that involve several fields. */
export const quorumFormat: ScenarioFormat = {
  schema: scenarioSchema('quorum', quorumConfigSchema, quorumActionSchema),
  properties: quorumProperties.properties.map((property) => property.name),
  mutations: bends,
  check(document, sound) {
    const given = document.config as Partial<QuorumConfig> | undefined
    if (!sound(['config', 'nodes']) || !Array.isArray(given?.nodes)) return []
    // If the document has a schema error elsewhere, the defaults may not have been applied.
    const config = { ...DEFAULTS, ...given } as QuorumConfig
    const faults = configFaults(config, sound)
    if (!Array.isArray(document.actions)) return faults
    const actions = document.actions as readonly ScenarioAction[]
    // The placement of keys can be computed only if the whole configuration is valid.
    const isConfigRight = faults.length === 0 && sound(['config'])
    return [...faults, ...tooMuchWork(actions, config, sound), ...actionFaults(actions, config, isConfigRight, sound)]
  },
}

function configFaults(config: QuorumConfig, sound: Sound): ValidationError[] {
  const { nodes, n } = config
  const faults = repeated(nodes, ['config', 'nodes'], 'a replica that is not already in the list')
  if (!isCount(n, 'n', sound)) return faults
  if (n > nodes.length) faults.push(validationError('config.n', `at most ${nodes.length}, the number of nodes`, n))
  for (const field of ['w', 'r'] as const) {
    const found = config[field]
    if (isCount(found, field, sound) && found > n)
      faults.push(validationError(`config.${field}`, `a number from 1 to n = ${n}`, found))
  }
  return [...faults, ...placementFaults(config, sound), ...policyFaults(config, sound)]
}

/** Rejects options that the chosen scheme does not support. */
function policyFaults(config: QuorumConfig, sound: Sound): ValidationError[] {
  const { scheme, ackAfter } = config
  const faults: ValidationError[] = []
  if (!sound(['config', 'scheme'])) return faults
  if (scheme !== 'leader' && ackAfter > 0)
    faults.push(validationError('config.ackAfter', '0 unless the scheme is "leader"', ackAfter))
  if (scheme === 'quorum') return faults
  for (const [field, only] of Object.entries(ONLY_IN_QUORUMS)) {
    const found = config[field as keyof typeof ONLY_IN_QUORUMS]
    if (found !== undefined && found !== only && sound(['config', field]))
      faults.push(
        validationError(
          `config.${field}`,
          `${formatValueForError(only)} when the scheme is ${formatValueForError(scheme)}`,
          found,
        ),
      )
  }
  return faults
}

/** The only allowed value of each option in the schemes that do not use quorums. */
const ONLY_IN_QUORUMS = {
  read: 'none',
  sloppy: false,
  hintedHandoff: false,
  versions: 'timestamp',
  unreachable: 'refuse',
  antiEntropy_s: undefined,
} as const

const isCount = (value: unknown, field: string, sound: Sound): value is number =>
  typeof value === 'number' && sound(['config', field])

function placementFaults({ nodes, n, placement }: QuorumConfig, sound: Sound): ValidationError[] {
  if (!sound(['config', 'placement']) || placement === undefined) return []
  const known = new Set(nodes)
  const entries = Object.entries(placement)
  if (entries.length > QUORUM_LIMITS.keys)
    return [validationError('config.placement', `at most ${QUORUM_LIMITS.keys} keys`, entries.length)]
  return entries.flatMap(([key, replicas]) => {
    const path = ['config', 'placement', key]
    const strangers = replicas.flatMap((name, i) =>
      known.has(name)
        ? []
        : [validationError(formatDocumentPath([...path, i]), `one of ${listed(nodes)}`, name, nodes)],
    )
    if (strangers.length > 0) return strangers
    if (replicas.length !== n) return [validationError(formatDocumentPath(path), `exactly n = ${n} replicas`, replicas)]
    return repeated(replicas, path, 'a replica that is not already in the list')
  })
}

function repeated(names: readonly string[], path: Path, expected: string): ValidationError[] {
  return names.flatMap((name, i) =>
    names.indexOf(name) < i ? [validationError(formatDocumentPath([...path, i]), expected, name)] : [],
  )
}

/**
 * Checks the limits on a run's size. Each operation sends to N replicas, or to all nodes, so the number of steps grows
 * with both factors.
 */
function tooMuchWork(actions: readonly ScenarioAction[], config: QuorumConfig, sound: Sound): ValidationError[] {
  const { n, nodes, sloppy } = config
  const whole = actions.filter((_, i) => sound(['actions', i]))
  const asking = whole.filter((action) => action.do === 'put' || action.do === 'get')
  const count = asking.length
  const keys = new Set(asking.map(({ key }) => key)).size
  const comparisons = whole.filter((action) => action.do === 'antiEntropy').length
  const { operations, work, copies, compared, concurrent } = QUORUM_LIMITS
  const tooMany = (most: number, of: string, got: number): ValidationError[] =>
    got > most ? [validationError('actions', `at most ${most} ${of}`, got)] : []
  const first = tooMany(operations, 'reads and writes', count)
  if (first.length > 0) return first
  const leaves = sound(['config', 'merkleDepth']) ? 2 ** config.merkleDepth : 0
  const hashed = leaves + keys
  const found = [
    ...tooMany(compared, 'for the product: antiEntropy actions × (Merkle tree leaves + keys)', comparisons * hashed),
    ...(config.antiEntropy_s === undefined
      ? []
      : tooMany(QUORUM_LIMITS.hashed, 'Merkle leaves and keys in total when antiEntropy_s is set', hashed)),
  ]
  if (found.length > 0 || !isCount(n, 'n', sound)) return found
  const reached = sloppy === true ? nodes.length : n
  const words = sloppy === true ? 'nodes' : 'n'
  const tooLong = tooMany(work, `for the product: number of operations × ${words}`, count * reached)
  if (tooLong.length > 0) return tooLong
  const tooConcurrent =
    config.versions === 'vectorClock'
      ? tooMany(concurrent, 'for the product: writes to one key × n (a limit for vector clocks)', mostPuts(asking) * n)
      : []
  return [...tooConcurrent, ...tooMany(copies, 'for the product: number of keys × n', keys * n)]
}

/** Returns the largest number of puts to a single key. */
function mostPuts(actions: readonly ScenarioAction[]): number {
  const counts = new Map<unknown, number>()
  for (const action of actions) if (action.do === 'put') counts.set(action.key, (counts.get(action.key) ?? 0) + 1)
  return Math.max(0, ...counts.values())
}

/** Formats names as "N1, N2, N3", and abbreviates a long list. */
function listed(names: readonly string[]): string {
  return names.length <= 8 ? names.join(', ') : `${names.slice(0, 7).join(', ')} … ${names.at(-1)}`
}

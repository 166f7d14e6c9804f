import { getHeapStatistics } from 'node:v8'
import { createModelCheckQuery } from '../engine/checker/createQuery.ts'
import { MemoryLimitError } from '../engine/checker/memoryBudget.ts'
import { DEFAULT_MODEL_CHECK_BOUNDS, type ModelCheckBounds } from '../engine/checker/modelCheckSpec.ts'
import { runModelCheck } from '../engine/checker/runModelCheck.ts'
import type { ValidationError } from '../engine/scenario/validationError.ts'
import { getLoadedProtocol } from '../protocols/registry.ts'
import { type CliOptionSpec, type CliOptionValues, formatDidYouMean } from './arguments.ts'
import { InputError, loadScenarioFromText } from './input.ts'
import { writeJsonLine } from './output.ts'
import { CliProgressReporter } from './progress.ts'

const BYTES_PER_MB = 2 ** 20
/** V8 counts the young generation in its heap limit, but long-lived objects cannot use that part. */
const YOUNG_GENERATION_BYTES = 48 * BYTES_PER_MB
/**
 * The share of the free heap that a search plans to use. The rest is for the garbage collector: when the heap is nearly
 * full, the collector runs constantly and then aborts the process.
 */
const PLANNED_SHARE = 0.7
const MAX_SHARE = 0.9
const CALLS_PER_MEASUREMENT = 256

const capacityOf = (heapLimit: number) => heapLimit - YOUNG_GENERATION_BYTES

/** Returns how many MB a search may use, in addition to the memory that the process already uses. */
function availableHeapMegabytes(): number {
  const { heap_size_limit, used_heap_size } = getHeapStatistics()
  return Math.max(0, Math.floor((PLANNED_SHARE * (capacityOf(heap_size_limit) - used_heap_size)) / BYTES_PER_MB))
}

/** Returns a function that throws when the heap is nearly full, in case the search's own estimate is too low. */
function createHeapGuard(): () => void {
  let calls = 0
  return () => {
    if (++calls % CALLS_PER_MEASUREMENT !== 0) return
    const { heap_size_limit, used_heap_size } = getHeapStatistics()
    if (used_heap_size > MAX_SHARE * capacityOf(heap_size_limit)) throw new MemoryLimitError()
  }
}

const MAX_BOUNDS: Readonly<ModelCheckBounds> = {
  depth: 1_000_000,
  states: 20_000_000,
  memory: 1_000_000,
  losses: 255,
  duplicates: 255,
  crashes: 255,
  rounds: 255,
  timeouts: 255,
}

const BOUND_DESCRIPTIONS: Readonly<Record<keyof ModelCheckBounds, string>> = {
  depth: 'maximum number of steps (transitions) in each run that is checked',
  states: 'maximum number of states to check',
  memory: 'memory limit of the search in MB, capped by the Node.js heap size',
  losses: 'maximum number of lost messages',
  duplicates: 'maximum number of duplicated messages',
  crashes: 'maximum number of node crashes',
  rounds: 'maximum number of times that periodic timers fire, counted over all nodes',
  timeouts: 'maximum number of timers that fire early, while messages are still in flight',
}

export const modelCheckCliOptions: Readonly<Record<string, CliOptionSpec>> = {
  property: { description: 'the invariant to check; by default, all safety invariants' },
  ...Object.fromEntries(
    Object.entries(BOUND_DESCRIPTIONS).map(([name, description]) => [
      name,
      name === 'memory'
        ? { description }
        : { default: String(DEFAULT_MODEL_CHECK_BOUNDS[name as keyof ModelCheckBounds]), description },
    ]),
  ),
}

/**
 * `check FILE`: runs the model checker on every order of events. Exits with status 1 if an order violates a property.
 */
export async function runModelCheckCommand(source: string, options: CliOptionValues): Promise<number> {
  const progress = new CliProgressReporter()
  const scenario = await loadScenarioFromText(source)
  const protocol = getLoadedProtocol(scenario.lab)
  const { property, settle: _settle, plain: _plain, ...limits } = options
  const errors = [
    ...validatePropertyName(
      property,
      protocol.suite.properties.map(({ name }) => name),
    ),
    ...validateLimits(limits),
  ]
  if (errors.length > 0) throw new InputError(errors)
  const bounds = Object.fromEntries(Object.entries(limits).map(([name, value]) => [name, Number(value)]))
  const question = createModelCheckQuery(protocol, scenario, 0, {
    bounds,
    ...('settle' in options && { settles: true }),
    ...('plain' in options && { isPlain: true }),
    ...(property !== undefined && { property }),
  })
  const memory = Math.min(bounds.memory ?? MAX_BOUNDS.memory, availableHeapMegabytes())
  const checkHeap = createHeapGuard()
  const found = runModelCheck({ ...question, bounds: { ...bounds, memory } }, ({ states, depth }) => {
    checkHeap()
    progress.report(() => `${states.toLocaleString('en')} states checked, search depth ${depth}`)
  })
  progress.end()
  await writeJsonLine(found)
  return found.outcome === 'violated' ? 1 : 0
}

function validatePropertyName(property: string | undefined, names: readonly string[]): ValidationError[] {
  if (property === undefined || names.includes(property)) return []
  const text = `this lab has no such invariant. ${formatDidYouMean(property, names) ?? `The invariants are ${names.join(', ')}.`}`
  return [{ path: property, text }]
}

function validateLimits(limits: CliOptionValues): ValidationError[] {
  return Object.entries(limits).flatMap(([name, value = '']) => {
    const max = MAX_BOUNDS[name as keyof ModelCheckBounds]
    const isValid = /^\d{1,9}$/.test(value) && Number(value) <= max
    return isValid ? [] : [{ path: `--${name}`, text: `expected an integer from 0 to ${max}, got ${value}` }]
  })
}

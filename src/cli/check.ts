import { runModelCheck } from '../engine/explore/check.ts'
import { DEFAULT_MODEL_CHECK_BOUNDS, type ModelCheckBounds } from '../engine/explore/exploring.ts'
import { createModelCheckQuery } from '../engine/explore/questionAt.ts'
import type { ValidationError } from '../engine/scenario/fault.ts'
import { getLoadedProtocol } from '../protocols/registry.ts'
import { meant, type Option, type Options } from './arguments.ts'
import { availableHeapMegabytes, heapGuard } from './heap.ts'
import { InputError, scenarioFrom } from './input.ts'
import { writeLine } from './output.ts'
import { Progress } from './progress.ts'

const MOST: Readonly<ModelCheckBounds> = {
  depth: 10_000,
  states: 20_000_000,
  memory: 1_000_000,
  losses: 255,
  duplicates: 255,
  crashes: 255,
  rounds: 255,
}

const MEANINGS: Readonly<Record<keyof ModelCheckBounds, string>> = {
  depth: 'maximum number of steps (transitions) in each run that is checked',
  states: 'maximum number of states to check',
  memory: 'memory limit of the search in MB, capped by the Node.js heap size',
  losses: 'maximum number of lost messages',
  duplicates: 'maximum number of duplicated messages',
  crashes: 'maximum number of node crashes',
  rounds: 'maximum number of times that periodic timers fire, counted over all nodes',
}

export const checkOptions: Readonly<Record<string, Option>> = {
  property: { description: 'the invariant to check; by default, all safety invariants' },
  ...Object.fromEntries(
    Object.entries(MEANINGS).map(([name, means]) => [
      name,
      name === 'memory'
        ? { means }
        : { default: String(DEFAULT_MODEL_CHECK_BOUNDS[name as keyof ModelCheckBounds]), means },
    ]),
  ),
}

/**
 * `check FILE`: runs the model checker on every order of events. Exits with status 1 if an order violates a property.
 */
export async function check(source: string, options: Options): Promise<number> {
  const progress = new Progress()
  const scenario = await scenarioFrom(source)
  const protocol = getLoadedProtocol(scenario.lab)
  const { property, settle: _settle, ...limits } = options
  const faults = [
    ...propertyFaults(
      property,
      protocol.suite.properties.map(({ name }) => name),
    ),
    ...limitFaults(limits),
  ]
  if (faults.length > 0) throw new InputError(faults)
  const bounds = Object.fromEntries(Object.entries(limits).map(([name, value]) => [name, Number(value)]))
  const question = createModelCheckQuery(protocol, scenario, 0, {
    bounds,
    ...('settle' in options && { settles: true }),
    ...(property !== undefined && { property }),
  })
  const memory = Math.min(bounds.memory ?? MOST.memory, availableHeapMegabytes())
  const checkHeap = heapGuard()
  const found = runModelCheck({ ...question, bounds: { ...bounds, memory } }, ({ states, depth }) => {
    checkHeap()
    progress.report(() => `${states.toLocaleString('en')} states checked, search depth ${depth}`)
  })
  progress.end()
  await writeLine(found)
  return found.outcome === 'violated' ? 1 : 0
}

function propertyFaults(property: string | undefined, names: readonly string[]): ValidationError[] {
  if (property === undefined || names.includes(property)) return []
  const text = `this lab has no such invariant. ${meant(property, names) ?? `The invariants are ${names.join(', ')}.`}`
  return [{ path: property, text }]
}

function limitFaults(limits: Options): ValidationError[] {
  return Object.entries(limits).flatMap(([name, value = '']) => {
    const most = MOST[name as keyof ModelCheckBounds]
    const isRight = /^\d{1,9}$/.test(value) && Number(value) <= most
    return isRight ? [] : [{ path: `--${name}`, text: `expected an integer from 0 to ${most}, got ${value}` }]
  })
}

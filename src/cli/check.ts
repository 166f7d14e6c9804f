import { DEFAULT_MODEL_CHECK_BOUNDS, type ModelCheckBounds } from '../engine/checker/modelCheckSpec.ts'
import { formatWithSeparators } from '../engine/text/plural.ts'
import { loadScenarioFromText } from '../library/loadScenario.ts'
import { modelCheckScenario } from '../library/modelCheckScenario.ts'
import type { CliOptionSpecs, CliOptionValues } from './arguments.ts'
import { writeJsonLine } from './output.ts'
import { CliProgressReporter } from './progress.ts'

const BOUND_DESCRIPTIONS: Readonly<Record<keyof ModelCheckBounds, string>> = {
  depth: 'maximum number of steps (transitions) in each run that is checked',
  states: 'maximum number of states to check',
  memory: 'memory limit of the search in MB, capped by the Node.js heap size',
  losses: 'maximum number of lost messages',
  duplicates: 'maximum number of duplicated messages',
  crashes: 'maximum number of node crashes',
  rounds: 'maximum number of times that periodic timers fire, counted over all nodes',
  timeouts:
    'maximum number of timers that fire early, while messages are still in flight; in your own protocol, every timer counts and the default is 2',
  repeats: 'in your own protocol, how often each command may run at each node; the default is 1',
}

export const modelCheckCliOptions: CliOptionSpecs = {
  property: { description: 'the invariant to check; by default, all safety invariants and end conditions' },
  ...Object.fromEntries(
    Object.entries(BOUND_DESCRIPTIONS).map(([name, description]) => [
      name,
      name === 'memory' || name === 'repeats'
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
  const { property, settle: _settle, plain: _plain, ...limits } = options
  const request = { property, limits, settle: 'settle' in options, plain: 'plain' in options, limitPrefix: '--' }
  const found = modelCheckScenario(scenario, request, ({ states, depth }) =>
    progress.report(() => `${formatWithSeparators(states)} states checked, search depth ${depth}`),
  )
  progress.end()
  for (const warning of found.warnings ?? []) console.error(`Warning: ${warning}`)
  await writeJsonLine(found)
  return found.outcome === 'violated' ? 1 : 0
}

import { createPropertySuite, type PropertySuite, VERDICT_HOLDS } from '../../engine/checker/property.ts'
import { Kernel } from '../../engine/kernel/kernel.ts'
import { defineMilestones } from '../../engine/kernel/milestone.ts'
import type { World } from '../../engine/kernel/world.ts'
import type { SandboxWorkBudget } from '../../sandbox/failures.ts'
import { checkProtocolInvariants, createProtocolWorkBudget } from './runtime/protocolSandbox.ts'
import type { ProtocolModule } from './runtime/types.ts'
import type { CustomNodeState } from './state.ts'

const milestones = defineMilestones({ violated: (invariant: string) => `${invariant} is violated` })

const suites = new WeakMap<ProtocolModule, PropertySuite<CustomNodeState>>()
const runBudgets = new WeakMap<object, SandboxWorkBudget>()

/** Returns the invariants of a user's module. The same module gives the same object, so views can memoize on it. */
export function customPropertySuite(module: ProtocolModule): PropertySuite<CustomNodeState> {
  const suite = suites.get(module) ?? createSuite(module)
  suites.set(module, suite)
  return suite
}

function createSuite(module: ProtocolModule): PropertySuite<CustomNodeState> {
  // Callers ask for the invariants one by one, but a single call of the sandbox evaluates all of them.
  let last: { readonly statesJson: string; readonly results: readonly boolean[] } | undefined
  function evaluate(world: World<CustomNodeState>): readonly boolean[] {
    if (module.invariants.length === 0) return []
    const states = module.nodes.map((node) => world.state(node) as CustomNodeState)
    const statesJson = JSON.stringify(states)
    if (last?.statesJson !== statesJson)
      last = { statesJson, results: checkProtocolInvariants(module, states, budgetOf(world)) }
    return last.results
  }
  return createPropertySuite(
    evaluate,
    module.invariants.map(({ name, lines }, i) => ({
      name,
      label: name,
      meaning: `This invariant is defined in line ${lines.from} of the protocol’s code.`,
      kind: 'always',
      lost: () => milestones.violated(name),
      check: (results) => (results[i] ? VERDICT_HOLDS : { holds: false }),
    })),
  )
}

/** Only a real run has a total limit. The model checker has bounds of its own. */
function budgetOf(world: World<CustomNodeState>): SandboxWorkBudget | undefined {
  if (!(world instanceof Kernel)) return undefined
  const budget = runBudgets.get(world) ?? createProtocolWorkBudget()
  runBudgets.set(world, budget)
  return budget
}

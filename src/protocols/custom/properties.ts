import { createPropertySuite, type PropertySuite, VERDICT_HOLDS } from '../../engine/checker/property.ts'
import type { World } from '../../engine/kernel/world.ts'
import { toJsonWithInfinity } from '../../sandbox/jsonScript.ts'
import { cacheByIdentity } from '../collections.ts'
import { checkProtocolInvariants } from './runtime/protocolSandbox.ts'
import type { ProtocolModule } from './runtime/types.ts'
import type { CustomNodeState } from './state.ts'

type InvariantCheck = ReturnType<typeof checkProtocolInvariants> & { readonly statesJson: string }
/**
 * The latest result for each module. It is cached because callers ask for one invariant at a time, whereas a single
 * call into the sandbox evaluates all of them.
 */
const lastChecks = new WeakMap<ProtocolModule, InvariantCheck>()

export function checkCustomInvariants(module: ProtocolModule, world: World<CustomNodeState>): InvariantCheck {
  const states = module.invariants.length === 0 ? [] : module.nodes.map((node) => world.state(node) as CustomNodeState)
  const crashed = module.invariants.at(-1)?.isEndCondition
    ? module.nodes.filter((node) => world.status(node) === 'crashed')
    : []
  const statesJson = toJsonWithInfinity([states, crashed])
  const last = lastChecks.get(module)
  const check =
    last?.statesJson === statesJson ? last : { statesJson, ...checkProtocolInvariants(module, states, crashed) }
  lastChecks.set(module, check)
  return check
}

/** Returns the invariants of a user's module. The same module gives the same object, so views can memoize on it. */
export const customPropertySuite = cacheByIdentity(
  (module: ProtocolModule): PropertySuite<CustomNodeState> =>
    createPropertySuite(
      (world: World<CustomNodeState>) => checkCustomInvariants(module, world).results,
      module.invariants.map(({ name, lines, isEndCondition }, i) => ({
        name,
        label: name,
        meaning: `${isEndCondition ? 'This end condition must hold when nothing more can happen. It' : 'This invariant'} is defined in line ${lines.from} of the protocol’s code.`,
        kind: isEndCondition ? 'eventually' : 'always',
        ...(isEndCondition && { isEndCondition }),
        check: (results) => (results[i] ? VERDICT_HOLDS : { holds: false }),
      })),
    ),
)

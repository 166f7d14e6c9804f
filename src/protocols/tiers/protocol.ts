import type { KernelInstruction } from '../../engine/kernel/instruction.ts'
import { type Address, type Behavior, errorSegment, say } from '../../engine/kernel/role.ts'
import type { LabProtocol } from '../../engine/run/protocol.ts'
import { codeVariantOf } from '../../engine/scenario/bends.ts'
import { validationError } from '../../engine/scenario/fault.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { type TiersAction, type TiersConfig, USERS } from './config.ts'
import { copyOf } from './copy.ts'
import { exploring } from './exploring.ts'
import { fieldLabels } from './fieldLabels.ts'
import { tiersFormat } from './format.ts'
import { balancer, user } from './front.ts'
import { listing } from './listing.ts'
import {
  label,
  type TiersCommand,
  type TiersMessage,
  type TiersRole,
  type TiersState,
  type TiersTimer,
} from './messages.ts'
import { BALANCER, DATABASE, INDEX, JOBS, WEBS } from './names.ts'
import { parameters } from './parameters.ts'
import { population } from './population.ts'
import { isStale, judgeStale, tiersProperties } from './properties.ts'
import { latencyOf, result } from './result.ts'
import { database, index, jobs } from './secondTier.ts'
import { stuck } from './stuck.ts'
import { transitOf } from './times.ts'
import { webOf } from './web.ts'

/** The protocol definition of the cloud tiers lab. */
export const tiers: LabProtocol<TiersState, TiersMessage, TiersTimer, TiersCommand> = {
  lab: 'tiers',
  format: tiersFormat,
  suite: tiersProperties,
  fieldLabels,
  listing: ({ config }) => listing(config as TiersConfig),
  parameters,
  behavior: behaviour,
  initialNodes: ({ config }) => population(config as TiersConfig),
  instructions: (action) => instructions(action as TiersAction),
  checkPreconditions(action, world) {
    const who = action.do === 'rebuild' ? JOBS : ((action.user as Address | undefined) ?? action.node)
    const needed = action.do === 'recover' ? 'crashed' : 'up'
    return who === undefined || world.status(who) === needed
      ? []
      : [validationError('node', needed === 'up' ? 'a node that is running' : 'a node that has crashed', who)]
  },
  evaluateResult: judgeStale,
  remark: (one) =>
    say` after ${Math.round(latencyOf(one) ?? 0)} ms${isStale(one) ? say`. This is ${errorSegment('a stale read')}: a newer version was confirmed before the request` : ''}`,
  modelCheckSpec: () => exploring,
  stuck,
  label,
  result,
}

export function behaviour(
  scenario: Pick<Scenario, 'config' | 'without'>,
): Behavior<TiersState, TiersMessage, TiersTimer, TiersCommand> {
  const config = scenario.config as TiersConfig
  const code = codeVariantOf(scenario)
  const [web, copy] = [webOf(config, code), copyOf(config, code)]
  const roles = new Map<Address, TiersRole<TiersState>>([
    ...USERS.map((name) => [name, user] as const),
    ...WEBS.map((name) => [name, web] as const),
    [BALANCER, balancer],
    [INDEX, index],
    [DATABASE, database],
    [JOBS, jobs],
  ])
  return { role: (address) => roles.get(address) ?? copy, spawn: () => undefined, transit: transitOf(config) }
}

function instructions(action: TiersAction): KernelInstruction<TiersCommand>[] {
  if (action.do === 'request' || action.do === 'update')
    return [{ do: 'command', node: action.user, command: { do: action.do, key: action.key } }]
  return [{ do: 'command', node: action.do === 'rebuild' ? JOBS : action.node, command: { do: action.do } }]
}

import { callSegment, nodeSegment, say } from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import type { StuckWork } from '../../engine/run/protocol.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { judgedLookup } from '../dht/answers.ts'
import { ascending, type Id } from '../dht/identifiers.ts'
import { liveNodes } from '../dht/liveNodes.ts'
import { Census } from './census.ts'
import type { Peer } from './peer.ts'
import { nodesInWords } from './words.ts'

type Trial = (actions: readonly ScenarioAction[]) => World<Peer> | undefined

/**
 * In a larger overlay, repair is suggested without simulating it first, because that would block the page for too long.
 */
const MOST_TRIED = 32
const MOST_ROUNDS = 4

/** Returns the work that is unfinished at the end of a run, with suggested remedies. */
export function stuck(world: World<Peer>, trial: Trial): StuckWork[] {
  const census = new Census(world)
  const [member] = ascending(census.members.keys())
  if (member === undefined)
    return [
      {
        says: say`All member nodes have crashed`,
        remedy: { label: 'Recover all', actions: [{ do: 'recover', node: 'all' }] },
      },
    ]
  const outside = liveNodes(world).filter((id) => !census.members.has(id))
  const behind = outOfDate(census)
  const found: StuckWork[] = [
    ...(behind.length === 0 ? [] : [unrepaired(census, behind, member, trial)]),
    ...outside.map((id) => ({
      says: say`Node ${nodeSegment(id)} has not joined`,
      remedy: { label: `Retry the join of node ${id}`, actions: [{ do: 'join', node: id, via: member }] },
    })),
    ...unanswered(census, member),
  ]
  if (found.length === 0 || world.networkPartition === undefined) return found
  return [
    {
      says: say`The network is partitioned`,
      remedy: { label: 'Heal the network', actions: [{ do: 'heal' }] },
    },
  ]
}

function outOfDate(census: Census): Id[] {
  const properties = [...census.overlay.properties, 'NoDeadEntries' as const]
  return ascending(
    new Set([
      ...properties.flatMap((name) => [...census.violatorsOf(name)]),
      ...census.keyStatus.misplacedKeyHolders,
      ...census.keyStatus.missingReplicas,
    ]),
  )
}

function unrepaired(census: Census, behind: readonly Id[], via: Id, trial: Trial): StuckWork {
  const says = say`Routing tables or keys are out of date at ${nodesInWords(behind)}`
  const repair: ScenarioAction = { do: 'repair', node: 'all' }
  if (census.members.size > MOST_TRIED) return { says, remedy: { label: 'Repair all', actions: [repair] } }
  for (const [label, action] of [
    ['Repair all', repair],
    [`Repair all via node ${via}`, { ...repair, via }],
  ] as const) {
    for (let actions: ScenarioAction[] = [action]; actions.length <= MOST_ROUNDS; actions = [...actions, action]) {
      const after = trial(actions)
      if (after !== undefined && outOfDate(new Census(after)).length === 0) return { says, remedy: { label, actions } }
    }
  }
  return { says }
}

/** Returns the requests that got no answer, except those that were repeated later. */
function unanswered({ world, members }: Census, member: Id): StuckWork[] {
  const latest = new Map(world.operations.map(judgedLookup).map((one) => [`${one.do}(${one.key})`, one]))
  return [...latest].flatMap(([words, { do: verb, key: asked, from, owner }]) => {
    if (owner !== null) return []
    const says = say`${callSegment(words)} from node ${nodeSegment(from)} got no reply`
    // Offer no retry for a put, because the user must enter the value again.
    return verb === 'put'
      ? { says }
      : {
          says,
          remedy: {
            label: 'Retry',
            actions: [{ do: verb, key: asked, from: members.has(from) ? from : member }],
          },
        }
  })
}

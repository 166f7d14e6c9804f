import { RandomStream } from '../../../../src/engine/kernel/random.ts'
import { toScenarioDocument } from '../../../../src/engine/scenario/scenario.ts'
import { buildQuorumNodeMenu } from '../../../../src/labs/quorum/actions/nodeActions.ts'
import { buildQuorumRequestItems } from '../../../../src/labs/quorum/actions/requestActions.ts'
import { narratedQuorumProtocol as protocol } from '../../../../src/narration/quorum/protocol.ts'
import type { QuorumScenario } from '../../../../src/protocols/quorum/config.ts'
import { listGestures, locateGestures } from '../../../../src/scene/builder/gestures.ts'
import { publicScenario, read, recorded } from '../../../support/scenarios.ts'

export const crash = (node: string) => ({ do: 'crash', node })
export const recover = (node: string) => ({ do: 'recover', node })
export const WRITE = { do: 'put', client: 'writer', key: 'K14', value: 'v2' }
export const READ = { do: 'get', client: 'reader', key: 'K14' }

/** The steps of the opening write and read. */
export const OPENING_STEPS = 14

/** Records "Build your own" with the user's actions. An action without `at_step` waits until the system has settled. */
export function buildSystem(actions: readonly object[], config: object = {}) {
  const builtIn = publicScenario('quorum-build') as QuorumScenario
  const scenario = read({
    ...toScenarioDocument(builtIn),
    config: { ...builtIn.config, ...config },
    actions: [...builtIn.actions, ...actions],
  }) as QuorumScenario
  const recording = recorded(protocol, scenario)
  const gestures = locateGestures(listGestures(scenario, builtIn), recording)
  return { protocol, scenario, recording, gestures, end: recording.frame(recording.length) }
}

const CONFIGS = [
  {},
  { w: 3, r: 1 },
  { w: 1, r: 1, read: 'asyncRepair' },
  { read: 'writeBack' },
  { unreachable: 'answerLocal' },
  { versions: 'vectorClock', hintedHandoff: true },
  { nodes: ['N1', 'N2', 'N3', 'N4'], sloppy: true, hintedHandoff: true },
  { scheme: 'leader', ackAfter: 1 },
  { scheme: 'everyone' },
]

/** Builds a system from the items of the nodes' menus and from partitions, at random steps. */
export function buildRandomSystem(seed: number) {
  const random = new RandomStream(seed, 'workload')
  const pick = <Item>(items: readonly Item[]) => items[random.below(items.length)]
  const config = CONFIGS[seed % CONFIGS.length]
  const actions: object[] = []
  let built = buildSystem(actions, config)
  let step = OPENING_STEPS
  for (let count = 2 + random.below(6); count > 0; count--) {
    const { recording, scenario } = built
    step = Math.min(recording.length, step + pick([1, 1, 2, 4, 100]))
    const frame = recording.frame(step)
    const node = String(pick(frame.addresses))
    const requests = buildQuorumRequestItems(node, frame, scenario).map(({ action }) => action)
    const faults = buildQuorumNodeMenu(node, frame, scenario.config).map(({ action }) => action)
    const side = frame.addresses.filter((name) => name === node || name === 'N3')
    const groups = [side, frame.addresses.filter((name) => !side.includes(name))]
    const network = frame.networkPartition ? { do: 'heal' } : { do: 'partition', groups }
    const moment = step < recording.length ? { at_step: step } : { at_ms: frame.now_us / 1000 }
    actions.push({ ...pick([...requests, ...requests, ...faults, network]), ...moment })
    built = buildSystem(actions, config)
  }
  return built
}
